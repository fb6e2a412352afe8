"""What the redaction service keeps. Values from documents and registers are sealed or absent.

A *review* follows one document; its *items* are the files in it (the document itself, then what
was attached or zipped inside); *proposals* are spans in an item's reading with what people decided;
*editions* are outputs, one per item and audience. A *print* is what an item is recognised by, a
*spot* a region that waits for a person's eye, a *risk answer* what the approver said about what
remains visible.
"""

from dataclasses import dataclass
from datetime import datetime
from enum import StrEnum

from shared.version import __version__


class ReviewState(StrEnum):
    """Where a document stands.

    WAITING for its reading, PROPOSED to the redaction officer, SUBMITTED to the second reader,
    QUARANTINED with a reason, WITHDRAWN by its agency, SUPERSEDED by a newer version.
    """

    WAITING = "waiting"
    PROPOSED = "proposed"
    SUBMITTED = "submitted"
    QUARANTINED = "quarantined"
    WITHDRAWN = "withdrawn"
    SUPERSEDED = "superseded"


UNDER_REVIEW = (ReviewState.PROPOSED, ReviewState.SUBMITTED)
"""Read, and neither held back nor over."""


class ProposalState(StrEnum):
    """What a person decided about a span."""

    OPEN = "open"
    ACCEPTED = "accepted"
    REJECTED = "rejected"


class EditionState(StrEnum):
    """An edition's way: approved by a person, proved by the verifier, or stopped."""

    APPROVED = "approved"
    PROVED = "proved"
    BLOCKED = "blocked"
    WITHDRAWN = "withdrawn"


class SpotState(StrEnum):
    """What a person made of a region that a machine could not read."""

    OPEN = "open"
    COVERED = "covered"
    LEFT = "left"


@dataclass(frozen=True, slots=True)
class CaseRegister:
    """A case's identity register: the version in force and the sealed secrets of the case.

    ``sealed_salt`` keys the fingerprints of values; ``sealed_labels`` holds the numbering of
    people and places that nobody registered. ``reference`` is the case's public reference, empty
    until its opening is heard of. ``entries`` counts the case's own; in a national review's
    register, copies of the linked cases' follow them.
    """

    id: str
    version: int
    object: str
    entries: int
    sealed_salt: bytes
    sealed_labels: bytes
    changed_by: str
    changed_at: datetime
    revision: int = 0
    reference: str = ""
    listed: bool | None = True
    """None until intake was told the people of a register that an earlier release kept."""
    relatives: tuple[str, ...] | None = None
    """``Register.relatives`` of this version; None for one that an earlier release saved."""
    copies_checked: bool | None = True
    """None until the copies that an earlier release made were held to today's rules."""
    rules_checked: bool | None = True
    """None while its decisions are as release 0.4.0 stored them; False until all files follow."""
    labels_version: int | None = None
    """How often a label that was handed out has changed. A new label does not count."""
    dates_as_written: bool | None = None
    """Whether relatives read the days and ages in records. None in a case of 0.5.0 or earlier."""
    passages_checked: bool | None = True
    """None until staff were told what choosing passages asks of them in an older case."""
    sealed_linked_incidents: bytes | None = None
    """In a national review, its cases' incident days. None until they are first copied."""
    exact_dates: bool | None = None
    """Whether the case was opened to give the Panel and the partners dates and ages as written."""
    release: str | None = __version__
    """The release of Lockgate that opened the case or last converted it; None up to 0.7.0."""
    converting_since: datetime | None = None
    """When a conversion that has not ended was first tried."""
    conversion_failure: str | None = None
    """The code of the error that keeps the case from being converted."""
    telling_labels: str | None = None
    """A keyed hash of the register's labels that hold words which the case hides, if any do."""
    earlier_objects: tuple[str, ...] | None = None
    """The objects of the versions before this one, oldest first. Up to 0.7.0, none were noted."""

    @property
    def is_converted(self) -> bool:
        """Whether the case is stored as this release stores it. Nothing works on it until then."""
        return self.release == __version__

    def explain_conversion(self) -> str:
        """Return what people are told while the case is not converted."""
        if not self.conversion_failure:
            return (
                "Lockgate has been upgraded, and is bringing this case up to date. Try again in a "
                "few minutes."
            )
        return (
            "Lockgate has been upgraded, and could not bring this case up to date. The "
            "administrator has been told. Until that is mended, nobody can redact its documents, "
            "and its copies are paused. Its deadlines still run."
        )


@dataclass(frozen=True, slots=True)
class Review:
    """One document on its way through redaction. ``id`` is the document's id."""

    id: str
    case: str
    agency: str
    version: int
    object: str
    sha256: str
    file_type: str
    state: ReviewState
    reason: str
    number: int
    register_version: int
    replaces: str
    submitted_by: str
    submitted_at: datetime | None
    received_at: datetime
    pages_done: int = 0
    pages_total: int = 0
    revision: int = 0
    carried_from: str | None = None
    """The earlier document whose decisions it took over when it was read."""
    sent_version: int | None = None
    """The version that its agency sent, once reading it again has counted ``version`` on."""


@dataclass(frozen=True, slots=True)
class Item:
    """One file of a document: ``path`` is ``0`` for the document, ``0.2`` for its second part."""

    id: str
    document: str
    case: str
    version: int
    path: str
    object: str
    kind: str
    reading: str
    file_type: str
    edition: str
    pages: int
    warnings: tuple[str, ...]
    unread_pages: tuple[int, ...]
    state: str
    reason: str
    handwritten_pages: tuple[int, ...] | None = None
    sent_version: int | None = None
    """As in its ``Review``."""

    @property
    def pages_to_check(self) -> tuple[int, ...]:
        """The pages that an officer must confirm: those with handwriting, and those not read."""
        return tuple(sorted({*self.unread_pages, *(self.handwritten_pages or ())}))


@dataclass(frozen=True, slots=True)
class Proposal:
    """One span of an item's reading and its decision.

    ``fingerprint`` is a keyed hash of the value, equal for equal values across the case;
    ``anchor`` one of the value with its surroundings, for carrying decisions to a new version.
    ``candidates`` are the register labels of the people whom an ambiguous name fits; its ``entry``
    is empty until an officer chooses one of them.
    """

    id: str
    item: str
    document: str
    case: str
    start: int
    end: int
    category: str
    label: str
    entry: str
    reason: str
    detector: str
    confidence: float
    fingerprint: str
    anchor: str
    state: ProposalState
    decided_by: str
    decided_at: datetime | None
    revision: int = 0
    candidates: tuple[str, ...] = ()
    from_all: bool | None = None
    """Whether the case hides its words even from those whom the policy lets read their kind."""


@dataclass(frozen=True, slots=True)
class Region:
    """A box a person drew on a page, in points from the top left; ``label`` is written on it.

    ``entry`` is the register label of whom it hides. A box with a ``mark`` covers that proposal in
    place of the boxes of its words. ``domain.boxes`` says what either means for an audience.
    """

    id: str
    item: str
    document: str
    case: str
    page: int
    x0: float
    y0: float
    x1: float
    y1: float
    label: str
    drawn_by: str
    drawn_at: datetime
    entry: str | None = None
    mark: str | None = None


@dataclass(frozen=True, slots=True)
class PageCheck:
    """An officer confirmed one of an item's ``pages_to_check``. ``id`` is ``item:page``."""

    id: str
    item: str
    document: str
    page: int
    checked_by: str
    checked_at: datetime


@dataclass(frozen=True, slots=True)
class ItemPrint:
    """What an item is recognised by without its text: keyed hashes, meaningless without the salt.

    ``shingles`` are hashes of runs of words (see ``domain.likeness``), ``pages`` one mark a page
    over its words and their places. ``digest`` is equal for identical files that were read alike.
    """

    id: str
    document: str
    case: str
    shingles: bytes
    pages: tuple[str, ...]
    digest: str | None = None


@dataclass(frozen=True, slots=True)
class Spot:
    """A region of a page without words, offered to be covered or left.

    ``picture`` is a keyed hash of a picture's pixels; up to release 0.3.0 none was made.
    """

    id: str
    item: str
    document: str
    case: str
    page: int
    x0: float
    y0: float
    x1: float
    y1: float
    kind: str
    state: SpotState
    decided_by: str
    decided_at: datetime | None
    revision: int = 0
    picture: str | None = None


@dataclass(frozen=True, slots=True)
class RiskAnswer:
    """What an approver said about one residual risk for one audience. Ids and codes only.

    ``risk`` is the risk's id, which changes when what remains visible changes; ``sealed_note`` is
    what the approver wrote beside the reason, if anything. ``passages`` are the keys of what the
    audience read there (``engine.passage_keys``); an answer of release 0.3.0 has none.
    ``carried_from`` is the document in which it was given, if it was given for a copy of them.
    """

    id: str
    document: str
    case: str
    version: int
    audience: str
    risk: str
    kind: str
    answer: str
    sealed_note: bytes
    answered_by: str
    answered_at: datetime
    revision: int = 0
    passages: tuple[str, ...] | None = None
    carried_from: str | None = None


@dataclass(frozen=True, slots=True)
class CheckedText:
    """A text of the partners that was cleared, to be checked again when the register changes."""

    id: str
    case: str
    version: int
    object: str
    content_hash: str
    register_version: int
    revision: int = 0
    is_blocked: bool | None = None
    """Whether something has been found in it since. It is then checked only when somebody asks."""


@dataclass(frozen=True, slots=True)
class Edition:
    """One output for one audience. ``decisions`` is the hash of what was decided and approved.

    ``places`` says where the verifier stopped it: place codes and pages, never a value. ``answers``
    is the hash of what the approver answered about residual risks, empty when there were none.
    """

    id: str
    case: str
    document: str
    version: int
    item: str
    audience: str
    state: EditionState
    reason: str
    approver: str
    approved_at: datetime
    decisions: str
    register_version: int
    object: str = ""
    certificate: str = ""
    sha256: str = ""
    file_type: str = ""
    places: tuple[str, ...] = ()
    revision: int = 0
    answers: str = ""
    withdrawn_for: str = ""
    """The passage whose withholding withdrew it, by the id of the one that a person chose."""
    sealed_title: bytes | None = None
    """The typed title that it went out with, to be checked again when the case changes."""
    pictures: tuple[str, ...] | None = None
    """The editions whose pixels it shows. It is withdrawn with any of them."""
    sealed_stops: bytes | None = None
    """Where in the source the verifier stopped it, and for which words. Only officers see them."""
