"""What stands in a pack for a gateway, file by file, as a stream: docs/formats/panel-pack.md."""

from collections.abc import Iterable, Iterator
from dataclasses import dataclass
from datetime import datetime

from services.notification.domain.packs import Annex, Enclosure
from services.notification.domain.records import Pack
from services.notification.pack.pack_parts import (
    Listing,
    OpenObject,
    edition_chunks,
    list_enclosures,
    noted,
    open_signed,
)
from services.notification.pack.pack_pdf import pack_pdf
from services.notification.pack.typesetting import decision_pdf
from shared.contracts.envelope import canonical
from shared.files.zip_stream import stream_zip
from shared.ports.vault import ObjectContext

FORMAT = "lockgate-panel-pack/1"


@dataclass(frozen=True, slots=True)
class PackParts:
    """Everything a pack is made from; ``checkpoint`` is the log's signed note at assembly.

    ``reference`` is what the case is called, for signatures that came without a cover.
    ``practice`` says that it is made on a practice site.
    """

    pack: Pack
    annexes: tuple[Annex, ...]
    checkpoint: str
    made_at: datetime
    reference: str = ""
    practice: bool = False


def build_content(parts: PackParts, opened: OpenObject) -> Iterator[bytes]:
    """The pack's content as a ZIP, in pieces; the manifest comes last and lists what came before.

    Raises Corrupt ``pack-content`` when the decision or an annex is not what was announced.
    """
    files: Listing = {}

    def listed() -> Iterator[tuple[str, Iterable[bytes]]]:
        for name, pieces in _files(parts, opened):
            yield name, noted(name, iter(pieces), files)
        yield "manifest.json", [canonical({**described(parts), "format": FORMAT, "files": files})]

    return stream_zip(listed())


def _files(parts: PackParts, opened: OpenObject) -> Iterator[tuple[str, Iterable[bytes]]]:
    pack = parts.pack
    signed = open_signed(pack, opened)
    names = {annex.edition: annex.name for annex in parts.annexes}
    enclosed = [
        Enclosure(names[one.edition], one.title, one.edition, one.is_review)
        for one in list_enclosures(pack, parts.annexes, signed, opened)
        if one.edition
    ]
    pdf = pack_pdf(pack, signed, enclosed, opened, parts.reference, practice=parts.practice)
    yield "rapid-review.pdf", [pdf]
    yield "decision.pdf", [decision_pdf(signed.decision, signed.signatures, pack.sin_reference)]
    yield "decision.json", [signed.content]
    yield "signatures.json", [signed.signed]
    yield "log-checkpoint.txt", [parts.checkpoint.encode()]
    for annex in parts.annexes:
        one = annex.edition
        yield annex.name, edition_chunks(one, opened)
        context = ObjectContext(one.case, one.document, one.version, "certificate", "PANEL")
        yield f"{annex.name}.certificate.json", opened(one.certificate, context).chunks()


def described(parts: PackParts) -> dict[str, str | int]:
    """What every manifest says of its pack."""
    pack = parts.pack
    return {
        "pack": pack.id,
        "case": pack.case,
        "sin_reference": pack.sin_reference,
        "decision": pack.decision,
        "decision_version": pack.version,
        "content_hash": pack.content_hash,
        "made_at": parts.made_at.isoformat(),
    }
