"""A document that was accepted, its receipt, and what other rooms report about it."""

from dataclasses import dataclass
from datetime import datetime
from enum import StrEnum

from services.intake.domain.documents.uploads import Channel
from shared.domain.document_names import title_of
from shared.domain.wrong_child import FileAccess

PARTNERSHIP = "partnership"
"""Stands for the agency of a document that the partnership wrote or uploaded; it has no request."""
OWN_RECORDS = "partnership-records"
"""Stands for the agency of a brought-in record that the partnership keeps itself, such as minutes.

It has no request either. It is not ``PARTNERSHIP``, so it is redacted as an agency's record is.
"""
OWN_RECORDS_NAME = "The partnership's own records"


class DocumentState(StrEnum):
    """Whether the document may be worked with. A withdrawn one is quarantined at once."""

    ACCEPTED = "accepted"
    WITHDRAWN = "withdrawn"
    REPLACED = "replaced"


class WithdrawReason(StrEnum):
    """Why a document is pulled back."""

    WRONG_CHILD = "wrong-child"
    WRONG_DOCUMENT = "wrong-document"
    NOT_RELEVANT = "not-relevant"
    SENT_TWICE = "sent-twice"
    REPLACED = "replaced"

    @property
    def called(self) -> str:
        """The reason for people."""
        return _CALLED[self]


_CALLED = {
    WithdrawReason.WRONG_CHILD: "It is about the wrong child",
    WithdrawReason.WRONG_DOCUMENT: "It is the wrong document",
    WithdrawReason.NOT_RELEVANT: "It is not relevant to the request",
    WithdrawReason.SENT_TWICE: "It was sent twice",
    WithdrawReason.REPLACED: "A corrected version replaces it",
}


@dataclass(frozen=True, slots=True)
class Document:
    """One accepted file. ``object`` is its sealed original; ``sealed_name`` its name as sent.

    ``version`` counts along the chain of ``replaces``. ``duplicate_of`` is an earlier document of
    the same case with the same bytes: flagged, not refused.
    """

    id: str
    case: str
    agency: str
    request: str
    upload: str
    person: str
    version: int
    object: str
    sha256: str
    size: int
    file_type: str
    accepted_at: datetime
    sealed_name: bytes
    receipt: str
    log_index: int
    findings: tuple[str, ...] = ()
    replaces: str = ""
    duplicate_of: str = ""
    state: DocumentState = DocumentState.ACCEPTED
    withdrawn_at: datetime | None = None
    withdrawn_by: str = ""
    withdraw_reason: str = ""
    revision: int = 0
    channel: Channel | None = None
    deleted_at: datetime | None = None

    @property
    def is_brought_in(self) -> bool:
        """Whether a manager brought it in with a folder, so that no agency has sent it."""
        return self.channel is Channel.FOLDER


@dataclass(frozen=True, slots=True)
class TwinNote:
    """What redaction last said of a file that has the bytes of a wrong child's, or is inside one.

    ``id`` is redaction's for the file, and ``sha256`` is the hash of the wrong child's file.
    """

    id: str
    case: str
    document: str
    path: str
    sha256: str
    access: FileAccess
    sequence: int


@dataclass(frozen=True, slots=True)
class OwnDocument:
    """What the partnership made a document for, and for whom; there from the start of its upload.

    ``id`` is the document's, ``purpose`` one of ``shared.domain.document_names``.
    """

    id: str
    case: str
    purpose: str
    audience: str
    upload: str


@dataclass(frozen=True, slots=True)
class DocumentName:
    """What people call a document; ``id`` is the document's."""

    id: str
    case: str
    letter: str
    number: int
    purpose: str

    @property
    def reference(self) -> str:
        """``H-03``."""
        return f"{self.letter}-{self.number:02d}"

    @property
    def called(self) -> str:
        """``H-03 Health return``."""
        return f"{self.reference} {title_of(self.purpose)}"


@dataclass(frozen=True, slots=True)
class SkippedReferences:
    """After a restore, new documents of the case ``id`` get numbers above ``number``."""

    id: str
    number: int


@dataclass(frozen=True, slots=True)
class Receipt:
    """A signed receipt as given to the agency: ids, hashes and the log's proof, nothing to read."""

    id: str
    case: str
    agency: str
    about: str
    issued_at: datetime
    body: bytes


class WorkStage(StrEnum):
    """How far redaction is with a document, as this board shows it."""

    WAITING = "waiting"
    READING = "reading"
    PROPOSED = "proposed"
    SUBMITTED = "submitted"
    APPROVED = "approved"
    PROVED = "proved"
    BLOCKED = "blocked"
    QUARANTINED = "quarantined"

    @property
    def is_sent_on(self) -> bool:
        """Whether an officer has sent the document on, and nothing has stopped it since."""
        return self in {WorkStage.SUBMITTED, WorkStage.APPROVED, WorkStage.PROVED}

    @property
    def called(self) -> str:
        """The stage for people."""
        return _STAGES[self]


_STAGES = {
    WorkStage.WAITING: "Waiting to be read",
    WorkStage.READING: "Being read",
    WorkStage.PROPOSED: "Ready for redaction",
    WorkStage.SUBMITTED: "Waiting for approval",
    WorkStage.APPROVED: "Approved: the redacted copy is being made",
    WorkStage.PROVED: "Redacted and checked",
    WorkStage.BLOCKED: "Failed the final check: needs a redaction officer",
    WorkStage.QUARANTINED: "Held back: needs a redaction officer",
}


@dataclass(frozen=True, slots=True)
class DocumentProgress:
    """What redaction last said about a document; ``id`` is the document's.

    Events may come in any order; ``told_at`` is when the newest one applied had happened.
    """

    id: str
    case: str
    stage: WorkStage
    told_at: datetime
    done: int = 0
    total: int = 0
    proposals: int = 0
    reason: str = ""
    wanted: bool | None = None
    """Whether a chosen recipient lacks it, if that was told since it was sent on or approved."""
    wanted_told_at: datetime | None = None
    to_choose: bool | None = None
    """Whether an officer is to choose a relative's passages. It is told with ``wanted``."""


@dataclass(frozen=True, slots=True)
class NeedNote:
    """What redaction last said of whether anybody is to get the document ``id``.

    A document without a note counts as needed.
    """

    id: str
    case: str
    needed: bool
    sequence: int


def adjust_stage(stage: WorkStage, *, wanted: bool | None) -> WorkStage:
    """The stage at which a document counts: it waits for approval while a recipient lacks it."""
    if wanted and stage in {WorkStage.APPROVED, WorkStage.PROVED}:
        return WorkStage.SUBMITTED
    return WorkStage.PROVED if wanted is False and stage is WorkStage.SUBMITTED else stage


class EditionState(StrEnum):
    """Whether an edition may go out."""

    PROVED = "proved"
    BLOCKED = "blocked"
    WITHDRAWN = "withdrawn"


@dataclass(frozen=True, slots=True)
class EditionNote:
    """One edition of a document for one audience, as redaction reported it."""

    id: str
    case: str
    document: str
    audience: str
    state: EditionState
    told_at: datetime
    reason: str = ""


@dataclass(frozen=True, slots=True)
class PauseNote:
    """Whether the edition ``id`` is paused, by redaction's event with the number ``sequence``."""

    id: str
    case: str
    document: str
    audience: str
    is_paused: bool
    sequence: int


@dataclass(frozen=True, slots=True)
class EditionFile:
    """Where a proved edition rests; ``id`` is its note's, which says whether it may go out."""

    id: str
    case: str
    version: int
    object: str
    sha256: str
    file_type: str


@dataclass(frozen=True, slots=True)
class ReleaseNote:
    """One release of a case: who could open what since when, and whether it was recalled."""

    id: str
    case: str
    person: str
    audience: str
    items: int
    opened_at: datetime
    expires_at: datetime
    recalled_at: datetime | None = None
    reason: str = ""


@dataclass(frozen=True, slots=True)
class DeliveryNote:
    """A delivery that failed and waits for a person; without a reason, no longer."""

    id: str
    case: str
    reason: str
    attempts: int
    failed_at: datetime
