"""What is kept of the second reading of a document, and of the deadlines that it works to."""

from dataclasses import dataclass
from datetime import date, datetime
from enum import StrEnum
from typing import NamedTuple

from shared.ports.records import Record


@dataclass(frozen=True, slots=True)
class Approval:
    """For whom a document was last approved; ``id`` is the document's.

    It ``stands`` until the document is sent on again. ``is_return`` is false for the partnership's
    own documents, whose recipients say nothing about those of the next document.
    """

    id: str
    case: str
    audiences: tuple[str, ...]
    is_return: bool
    stands: bool
    approved_at: datetime
    revision: int = 0


@dataclass(frozen=True, slots=True)
class SendBack:
    """The last time a document was sent back; ``id`` is the document's.

    It is ``answered`` once the document was sent on again.
    """

    id: str
    case: str
    sealed_note: bytes
    sent_by: str
    sent_at: datetime
    answered: bool = False
    revision: int = 0


class NamedPlace(NamedTuple):
    """Words of a file by their offsets, or else one of its pages, from 1."""

    item: str
    start: int = 0
    end: int = 0
    page: int = 0


class Why(StrEnum):
    """What opened a document again. A copy that was stopped holds its own reason."""

    SECOND_READER = "second-reader"
    REGISTER = "register"
    REPEATED_PAGE = "repeated-page"
    NEAR_COPY = "near-copy"
    CASE = "case"
    NAMESAKE = "namesake"
    UNDO = "undo"
    UNDO_WAITS = "undo-waits"
    RELEASED = "released"


@dataclass(frozen=True, slots=True)
class Reopening:
    """Why a document is open again, until it is next sent on; ``id`` is the document's.

    ``reasons`` hold codes and offsets, never words. ``visited`` are the ids of those places that
    an officer has looked at. A document that stays sent on has one only after an Undo: it then
    holds the places that the second reader is shown, until they approve.
    """

    id: str
    case: str
    reasons: tuple[str, ...]
    visited: tuple[str, ...]
    revision: int = 0


@dataclass(frozen=True, slots=True)
class Look:
    """The decisions as one second reader last saw them, and as they saw them ``before``.

    Both hold places, never words. ``before`` is empty at a first look.
    """

    id: str
    document: str
    case: str
    person: str
    seen: tuple[str, ...]
    before: tuple[str, ...]
    looked_at: datetime
    revision: int = 0


@dataclass(frozen=True, slots=True)
class PassageAnswer:
    """An index entry: the id of a ``RiskAnswer`` that a person gave, under one of its keys."""

    id: str
    case: str
    passage: str
    answer: str


@dataclass(frozen=True, slots=True)
class SecondView:
    """The last time a second reader was shown a page; ``id`` is ``item:page``.

    ``start`` and ``end`` are its range of the text, and ``decisions`` what was hidden on it then.
    """

    id: str
    case: str
    document: str
    item: str
    page: int
    start: int
    end: int
    decisions: tuple[str, ...]
    seen_by: str
    seen_at: datetime


@dataclass(frozen=True, slots=True)
class CopyConfirmation:
    """What second readers have confirmed of one recipient's copy of one file."""

    id: str
    case: str
    document: str
    readers: tuple[str, ...] = ()
    words: tuple[str, ...] = ()
    """Each range as ``start:end``."""
    others: tuple[str, ...] = ()
    covers: tuple[str, ...] = ()
    """Each as ``page:box``."""
    revision: int = 0


@dataclass(frozen=True, slots=True)
class Holder:
    """Who last opened a document to work on it, and in which ``state``; ``id`` is its own."""

    id: str
    case: str
    person: str
    state: str


@dataclass(frozen=True, slots=True)
class Deadline:
    """One clock of a case as the front desk last told it; ``due_on`` is None unless it runs."""

    id: str
    case: str
    code: str
    due_on: date | None
    sequence: int


@dataclass(frozen=True, slots=True)
class Requester:
    """Whose copies answer a subject access request, and whether it is open; ``id`` is its own."""

    id: str
    case: str
    audience: str
    open: bool
    sequence: int


@dataclass(frozen=True, slots=True)
class EditionSummary:
    """The ways, each a ``TakenOut``, in which the edition ``id`` differs from its original."""

    id: str
    case: str
    taken_out: tuple[str, ...]


RECORDS = (
    Record(EditionSummary, "edition_summary", indexed=(("case",),)),
    Record(Approval, "approval", indexed=(("case",),)),
    Record(SendBack, "send_back", indexed=(("case",),)),
    Record(Reopening, "reopening", indexed=(("case",),)),
    Record(Look, "last_look", indexed=(("case",),)),
    Record(PassageAnswer, "passage_answer", indexed=(("case", "passage"),)),
    Record(SecondView, "second_view", indexed=(("case",), ("item",))),
    Record(CopyConfirmation, "copy_confirmation", indexed=(("case",),)),
    Record(Holder, "holder", indexed=(("case",),)),
    Record(Deadline, "deadline", indexed=(("case",),)),
    Record(Requester, "requester", indexed=(("case",),)),
)
