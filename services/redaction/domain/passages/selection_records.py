"""What is stored of the passages that were chosen for relatives: places and hashes, no words."""

from dataclasses import dataclass
from enum import StrEnum

from shared.ports.records import Record


class SelectionState(StrEnum):
    """Whom a selection waits for: an officer, a second reader, or nobody."""

    CHOOSING = "choosing"
    SUBMITTED = "submitted"
    APPROVED = "approved"


@dataclass(frozen=True, slots=True)
class Selection:
    """The choices about one version of a record, for one relative.

    Her subject access request has a selection of its own, ``for_request``.

    Once it has ``officers``, her copy holds only what it shows. Without any it cannot be approved,
    and it has what was approved or answered under an earlier release, for an officer to start from.
    """

    id: str
    case: str
    document: str
    version: int
    audience: str
    for_request: bool
    state: SelectionState
    officers: tuple[str, ...] = ()
    choices: tuple[str, ...] = ()
    """Each ``Choice`` as a line."""
    was_submitted: bool = False
    """Whether it, or the one for the version before, was ever sent to a second reader."""
    changed_by: str = ""
    choices_before: tuple[str, ...] | None = None
    """What Undo gives back to ``changed_by``."""
    confirmed: tuple[str, ...] = ()
    """Keyed hashes of the passages and warnings that a second reader confirmed or left out."""
    sealed_note: bytes = b""
    """Why a second reader sent it back, until it is submitted again."""
    has_unasked: bool = False
    """Whether it shows a passage that an earlier release approved without asking anybody."""
    revision: int = 0
    approved: tuple[str, ...] | None = None
    """Each range that was ever approved for her, as a ``Choice`` whose verdict names the approval.

    What it has and ``choices`` leave out was *taken back*.
    """

    @property
    def is_sent_on(self) -> bool:
        """Whether an officer has chosen, and has handed her choices to a second reader."""
        return bool(self.officers) and self.state is not SelectionState.CHOOSING


@dataclass(frozen=True, slots=True)
class LeftOutSentences:
    """Keyed hashes of the sentences that the selection ``id`` leaves out, to find their repeats."""

    id: str
    case: str
    document: str
    audience: str
    hashes: bytes
    revision: int = 0
    taken_back: tuple[str, ...] | None = None
    """A line for each sentence that was taken back: an id of that act, and its hashes in hex."""
    labels_stamp: str | None = None
    """The state of the labels with which they were last hashed. Release 0.6.0 hashed none."""
    taken_back_passages: tuple[str, ...] | None = None
    """A line for each passage or picture taken back: an id of that act, and its blocks or hash."""


SELECTION_RECORDS = (
    Record(Selection, "selection", indexed=(("document",), ("case",))),
    Record(LeftOutSentences, "left_out_sentences", indexed=(("case", "audience"),)),
)
