"""The Panel pack: what must be in it, what each file is called, and when it is complete.

A pack holds the rapid review, the partners' decision with rationale and national-review view, the
signatures, the redacted annexes with their certificates, a checkpoint of the transparency log and a
manifest of hashes. Names are neutral. Source for the three parts: Working Together, rapid reviews;
the pack is sent as soon as the last partner has signed.
"""

import hashlib
import re
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, replace

from services.notification.domain.records import (
    Draft,
    Pack,
    PackState,
    PanelEdition,
    ProvedDocument,
)

_REFERENCED = re.compile(r"[A-Z]+-\d+\b")
_PRACTICE, _REAL = ".practice", ".real"
_MEDIA_TYPES = {
    "pdf": "application/pdf",
    "xlsx": "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet",
    "csv": "text/csv",
    "json": "application/json",
    "zip": "application/zip",
}


@dataclass(frozen=True, slots=True)
class Annex:
    """One annex file: its neutral name and the edition it is."""

    name: str
    edition: PanelEdition


@dataclass(frozen=True, slots=True)
class Enclosure:
    """A document as people meet it in a pack; ``edition`` is None while it is not proved.

    One that ``is_review`` is bound into the pack's PDF instead of being a file of its own.
    """

    name: str
    title: str
    edition: PanelEdition | None
    is_review: bool = False


def pack_id(decision: str, version: int) -> str:
    """One pack for one version of a decision, whatever happens in between."""
    return "pack-" + hashlib.sha256(f"{decision}|{version}".encode()).hexdigest()[:32]


def text_id(text: str, version: int) -> str:
    """One version of a text that partners sign: a decision, or the reasons of a dissent."""
    return f"{text}.{version}"


def as_pack(draft: Draft) -> Pack:
    """The pack that a draft becomes; it is never stored."""
    return Pack(
        id=pack_id(draft.decision, draft.version),
        case=draft.id,
        decision=draft.decision,
        version=draft.version,
        content=draft.content,
        signatures=draft.signatures,
        content_hash=draft.content_hash,
        sin_reference=draft.sin_reference,
        sealed_reference=draft.sealed_reference,
        annexes=draft.annexes,
        state=PackState.WAITING,
        created_at=draft.created_at,
    )


def unsealed(pack: Pack) -> Pack:
    """The pack as it waits to be put together, anew if it was before."""
    return replace(pack, state=PackState.WAITING, reason="", object="", sha256="", size=0)


def annexes(
    pack: Pack, proved: Mapping[str, ProvedDocument], editions: Mapping[str, PanelEdition]
) -> tuple[Annex, ...] | None:
    """The pack's annexes in order, or None while any of them is not proved for the Panel."""
    if missing_annexes(pack, proved, editions):
        return None
    return proved_annexes(pack, proved, editions)


def proved_annexes(
    pack: Pack, proved: Mapping[str, ProvedDocument], editions: Mapping[str, PanelEdition]
) -> tuple[Annex, ...]:
    """Those of the pack's annexes that are proved for the Panel, in order."""
    found: list[Annex] = []
    for number, document in enumerate(pack.annexes, start=1):
        parts = _editions_of(document, proved, editions) or ()
        for part, edition in enumerate(parts, start=1):
            suffix = f"-{part}" if len(parts) > 1 else ""
            name = f"annex-{number:02}{suffix}.{edition.file_type}"
            found.append(Annex(name, edition))
    return tuple(found)


def enclosures(
    pack: Pack, ready: Sequence[Annex], titles: Mapping[str, str], review_document: str
) -> list[Enclosure]:
    """The pack's documents under their short references: ``H-03-health-return.pdf``.

    One without a reference among ``titles`` keeps its number.
    """
    found: list[Enclosure] = []
    for number, document in enumerate(pack.annexes, start=1):
        title, is_review = titles.get(document) or f"Annex {number}", document == review_document
        parts = [annex for annex in ready if annex.edition.document == document]
        if not parts:
            found.append(Enclosure("", title, None, is_review))
        for part, annex in enumerate(parts, start=1):
            called = f"{title}, part {part}" if len(parts) > 1 else title
            reference, _, rest = called.partition(" ")
            kind = annex.edition.file_type
            name = _plain(f"{reference} {rest.lower()}") + f".{kind}"
            name = name if _REFERENCED.match(title) else annex.name
            found.append(Enclosure(name, called, annex.edition, is_review and kind == "pdf"))
    return found


def pdf_name(reference: str, *, draft: bool) -> str:
    """What the pack's one PDF is called."""
    return _plain(f"{'DRAFT' if draft else ''} {reference} rapid-review") + ".pdf"


def zip_name(reference: str, *, draft: bool) -> str:
    """What all files of a pack are called together."""
    return _plain(f"{'DRAFT' if draft else ''} {reference} pack") + ".zip"


def media_type(name: str) -> str:
    """The media type of a file of a pack."""
    return _MEDIA_TYPES.get(name.rpartition(".")[2], "application/octet-stream")


def _plain(words: str) -> str:
    return "-".join(re.findall(r"[A-Za-z0-9]+", words))


def composition(ready: Sequence[Annex], signatures: str = "") -> str:
    """A short hash of which objects a pack is made from: its annexes and its signatures."""
    listed = "\n".join(
        f"{annex.name}|{annex.edition.object}|{annex.edition.sha256}" for annex in ready
    )
    return hashlib.sha256((listed + signatures).encode()).hexdigest()[:16]


def pack_object(pack: Pack, ready: Sequence[Annex], *, practice: bool = False) -> str:
    """The vault id of a pack made from these annexes.

    An attempt that died after sealing leaves an object; when an annex has changed since, it must
    not be taken for the pack. Nor must an object that was made for the practice receiver, or with
    a signature that has lapsed.
    """
    name = f"{pack.id}.{composition(ready, pack.signatures)}{_PRACTICE if practice else _REAL}"
    return f"{name}.files" if pack.by_mail else name


def is_made_from(pack: Pack, ready: Sequence[Annex]) -> bool:
    """Return whether the pack's sealed object holds exactly these annexes."""
    # Up to 0.7.0 an object was named after its annexes alone.
    hashes = (composition(ready, pack.signatures), composition(ready))
    return pack.object.startswith(tuple(f"{pack.id}.{digest}" for digest in hashes))


def has_practice_mark(pack: Pack) -> bool:
    """Return whether the pack's sealed object says that it comes from a practice site."""
    return _PRACTICE in pack.object


def left_with_old_cover(pack: Pack) -> bool:
    """Return whether the pack was made by 0.6.0 or before, and has left as it was then made."""
    has_left = pack.state in {PackState.SENT, PackState.RECEIVED}
    is_named_as_today = _PRACTICE in pack.object or _REAL in pack.object
    return has_left and bool(pack.object) and not is_named_as_today


def receipt_id(pack: str, receipt: bytes) -> str:
    """Return the vault id of a pack's receipt, which follows the receipt's content."""
    return f"{pack}.receipt.{hashlib.sha256(receipt).hexdigest()[:16]}"


def missing_annexes(
    pack: Pack, proved: Mapping[str, ProvedDocument], editions: Mapping[str, PanelEdition]
) -> int:
    """How many of the pack's documents are not proved for the Panel."""
    return sum(_editions_of(document, proved, editions) is None for document in pack.annexes)


def _editions_of(
    document: str, proved: Mapping[str, ProvedDocument], editions: Mapping[str, PanelEdition]
) -> Sequence[PanelEdition] | None:
    if document not in proved:
        return None
    parts = [editions[key] for key in proved[document].editions if key in editions]
    complete = len(parts) == len(proved[document].editions) and parts
    return parts if complete and not any(part.withdrawn for part in parts) else None
