"""The pack as ordinary files, for a mailbox and for the manager: docs/formats/panel-pack.md."""

from collections.abc import Iterable, Iterator

from cryptography.hazmat.primitives.asymmetric.ed25519 import Ed25519PrivateKey

from services.notification.domain.packs import pdf_name
from services.notification.pack.pack_content import PackParts, described
from services.notification.pack.pack_parts import (
    Listing,
    OpenObject,
    edition_chunks,
    list_enclosures,
    noted,
    open_signed,
)
from services.notification.pack.pack_pdf import pack_pdf
from shared.contracts.envelope import canonical
from shared.crypto.keys import signing_key_id
from shared.files.zip_stream import stream_zip

FORMAT = "lockgate-panel-files/1"
MANIFEST, SIGNATURE = "manifest.json", "manifest.sig"


def build_files(
    parts: PackParts, opened: OpenObject, key: Ed25519PrivateKey | None
) -> Iterator[bytes]:
    """A ZIP of the one PDF, the annexes, the manifest and its signature, in pieces.

    Without a key it is a draft: marked so, of the annexes there are, and with no manifest. Raises
    Corrupt ``pack-content`` when the decision or an annex is not what was announced.
    """
    pack, draft = parts.pack, key is None
    signed = open_signed(pack, opened)
    enclosed = list_enclosures(pack, parts.annexes, signed, opened)
    reference = signed.cover.get("case_reference") or parts.reference
    pdf = pack_pdf(pack, signed, enclosed, opened, reference, draft=draft, practice=parts.practice)
    files: Listing = {}

    def listed() -> Iterator[tuple[str, Iterable[bytes]]]:
        name = pdf_name(reference, draft=draft)
        yield name, noted(name, iter([pdf]), files)
        for one in enclosed:
            if one.edition and not one.is_review:
                yield one.name, noted(one.name, edition_chunks(one.edition, opened), files)
        if key is not None:
            manifest = canonical(
                {
                    **described(parts),
                    "format": FORMAT,
                    "case_reference": reference,
                    "checkpoint": parts.checkpoint,
                    "key": signing_key_id(key.public_key()),
                    "files": files,
                }
            )
            yield MANIFEST, [manifest]
            # All else that this key signs begins with a label, and no label begins with a brace.
            yield SIGNATURE, [key.sign(manifest)]

    return stream_zip(listed())
