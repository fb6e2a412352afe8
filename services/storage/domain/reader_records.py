"""What the reader keeps. Text is sealed under the case's key; the rest is ids and numbers."""

from dataclasses import dataclass
from datetime import datetime
from enum import StrEnum

from shared.ports.records import Record


class IndexState(StrEnum):
    """How far an edition's text is. FAILED: the sandbox could not read it."""

    WAITING = "waiting"
    DONE = "done"
    FAILED = "failed"


@dataclass(frozen=True, slots=True)
class SearchIndex:
    """Of the edition ``id``, ``done`` of ``pages`` pages can be searched; 0 pages: not counted.

    ``sealed_digest`` is of all its words, cells and pictures, once they are read and if there are
    enough words. While it waits, it is of the pictures so far.
    """

    id: str
    case: str
    state: IndexState = IndexState.WAITING
    pages: int = 0
    done: int = 0
    revision: int = 0
    sealed_digest: bytes | None = None


@dataclass(frozen=True, slots=True)
class IndexSegment:
    """The text of some pages of an edition, from page ``first`` on."""

    id: str
    edition: str
    first: int
    sealed_text: bytes


@dataclass(frozen=True, slots=True)
class ReaderNote:
    """What a recipient noted of one page, for themselves alone; emptied, never removed."""

    id: str
    release: str
    item: str
    document: str
    page: int
    sealed_text: bytes
    saved_at: datetime
    revision: int = 0


@dataclass(frozen=True, slots=True)
class MarkedPassage:
    """``length`` words of a page from word ``first``; ``sealed`` has their digest and the note."""

    id: str
    release: str
    item: str
    document: str
    page: int
    first: int
    length: int
    sealed: bytes
    saved_at: datetime
    revision: int = 0


@dataclass(frozen=True, slots=True)
class QuestionFact:
    """A person's question about a passage, or a document that is its ``answer``.

    ``id`` is the answer's, else the question's.
    """

    id: str
    case: str
    person: str
    passage: str
    question: str
    answer: str


@dataclass(frozen=True, slots=True)
class ReadingPlace:
    """Where the recipient stopped in the item ``id``; ``passage`` counts from the page's top."""

    id: str
    release: str
    page: int
    passage: int
    kept_at: datetime


@dataclass(frozen=True, slots=True)
class DownloadRule:
    """Whether files may be downloaded; ``id`` is a release, or ``<case>/<kind of audience>``."""

    id: str
    allowed: bool


@dataclass(frozen=True, slots=True)
class PackFact:
    """The documents in the Panel's pack ``id``, as last heard; none while it is held back."""

    id: str
    case: str
    documents: tuple[str, ...]
    sequence: int


@dataclass(frozen=True, slots=True)
class FamilyHold:
    """What keeps anything new from the relatives of the case ``id``.

    ``held`` is by parallel proceedings. The whole family is not to be told yet if ``nobody_told``,
    and so are the people in ``not_told``. Both are None up to release 0.7.0.
    """

    id: str
    held: bool
    sequence: int
    nobody_told: bool | None = None
    not_told: tuple[str, ...] | None = None

    @property
    def holds_anybody(self) -> bool:
        """Whether any relative is held, for either reason."""
        return bool(self.held or self.nobody_told or self.not_told)


@dataclass(frozen=True, slots=True)
class HealthHold:
    """The ``HealthRule`` of the subject access request ``id``, with ``cleared`` as two lists."""

    id: str
    case: str
    audience: str
    since: datetime
    open: bool
    waiting: tuple[str, ...]
    harmful: tuple[str, ...]
    cleared: tuple[str, ...]
    cleared_until: tuple[str, ...]
    sequence: int


@dataclass(frozen=True, slots=True)
class AdvocateFact:
    """The guest ``id`` helps ``relative``, whose release limits theirs."""

    id: str
    relative: str


RECORDS: tuple[Record, ...] = (
    Record(AdvocateFact, "advocate_fact"),
    Record(FamilyHold, "family_hold"),
    Record(HealthHold, "health_hold", indexed=(("case",),)),
    Record(SearchIndex, "search_index", indexed=(("state",),)),
    Record(IndexSegment, "index_segment", indexed=(("edition",),)),
    Record(ReaderNote, "reader_note", indexed=(("release",),)),
    Record(MarkedPassage, "marked_passage", indexed=(("release",),)),
    Record(QuestionFact, "question_fact", indexed=(("case",),)),
    Record(ReadingPlace, "reading_place", indexed=(("release",),)),
    Record(DownloadRule, "download_rule"),
    Record(PackFact, "pack_fact", indexed=(("case",),)),
)
