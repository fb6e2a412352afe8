"""Opens what a pack is made from, and refuses whatever is not what was signed or proved."""

import hashlib
import json
from collections.abc import Callable, Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from typing import Any

from services.notification.domain.packs import Annex, Enclosure, enclosures
from services.notification.domain.records import Pack, PanelEdition
from shared.domain.errors import Corrupt
from shared.ports.source import Source
from shared.ports.vault import ObjectContext
from shared.sealed.edition_titles import read_title

OpenObject = Callable[[str, ObjectContext], Source]
Listing = dict[str, dict[str, str | int]]
"""For each file by its name, ``sha256`` and ``size``."""


@dataclass(frozen=True, slots=True)
class Signed:
    """A decision and its signatures, as bytes and as read. A draft has no signatures yet."""

    content: bytes
    decision: Mapping[str, Any]
    signed: bytes
    signatures: Mapping[str, Any]

    @property
    def cover(self) -> Mapping[str, Any]:
        """References, dates, seats and titles; empty where the signatures came without them."""
        return self.signatures.get("cover") or {}

    @property
    def review_document(self) -> str:
        """The document that is the rapid review; empty where that is a text of the decision."""
        return str(self.decision.get("review_document") or "")


def open_signed(pack: Pack, opened: OpenObject) -> Signed:
    """Raises Corrupt ``pack-content`` when the decision is not the one that was signed."""
    context = ObjectContext(pack.case, pack.decision, pack.version, "decision")
    content = _all(opened(pack.content, context))
    if hashlib.sha256(content).hexdigest() != pack.content_hash:
        raise Corrupt("pack-content", "The decision is not the one that was signed.", pack=pack.id)
    signed = _signatures(pack, opened)
    return Signed(content, _json(content, pack), signed, _json(signed, pack))


def list_enclosures(
    pack: Pack, annexes: Sequence[Annex], signed: Signed, opened: OpenObject
) -> list[Enclosure]:
    """The pack's documents under their editions' titles, which never enter a file's name."""
    return [
        replace(one, title=read_title(pack.case, one.edition.object, opened) or one.title)
        if one.edition
        else one
        for one in enclosures(
            pack, annexes, signed.cover.get("annexes", {}), signed.review_document
        )
    ]


def signature_ids(pack: Pack, opened: OpenObject) -> list[str]:
    """The ids of the signatures in a pack, which are those of the reasons of dissents as well."""
    return [one["id"] for one in _json(_signatures(pack, opened), pack)["signatures"]]


def read_reference(pack: Pack, opened: OpenObject) -> str:
    """The notification's reference, from a pack's cover."""
    return str(_json(_signatures(pack, opened), pack)["cover"]["sin_reference"])


def edition_context(edition: PanelEdition) -> ObjectContext:
    """What a sealed edition is bound to."""
    return ObjectContext(
        edition.case, edition.document, edition.version, "edition", edition.audience
    )


def edition_chunks(edition: PanelEdition, opened: OpenObject) -> Iterator[bytes]:
    """An edition's bytes; at their end Corrupt ``pack-content`` unless they are those proved."""
    digest = hashlib.sha256()
    for piece in opened(edition.object, edition_context(edition)).chunks():
        digest.update(piece)
        yield piece
    if digest.hexdigest() != edition.sha256:
        raise Corrupt("pack-content", "An annex is not the one that was proved.")


def noted(name: str, pieces: Iterator[bytes], listing: Listing) -> Iterator[bytes]:
    """The pieces of a file, which is listed when the last has passed."""
    digest, size = hashlib.sha256(), 0
    for piece in pieces:
        digest.update(piece)
        size += len(piece)
        yield piece
    listing[name] = {"sha256": digest.hexdigest(), "size": size}


def _signatures(pack: Pack, opened: OpenObject) -> bytes:
    context = ObjectContext(pack.case, pack.decision, pack.version, "receipt")
    return _all(opened(pack.signatures, context))


def _json(content: bytes, pack: Pack) -> dict[str, Any]:
    try:
        found = json.loads(content)
    except ValueError as error:
        raise _not_announced(pack) from error
    if not isinstance(found, dict):
        raise _not_announced(pack)
    return found


def _not_announced(pack: Pack) -> Corrupt:
    return Corrupt("pack-content", "A part of the pack is not what was announced.", pack=pack.id)


def _all(source: Source) -> bytes:
    return b"".join(source.chunks())
