"""What a live copy hid when it was approved, kept so that it can be compared with today's rules.

It holds places, codes and keyed hashes, and no words.
"""

import json
from dataclasses import dataclass
from enum import StrEnum
from typing import NamedTuple

from shared.ports.records import Record


class WithheldRange(NamedTuple):
    """A passage that is left out of a document. For the whole document, ``item`` is empty."""

    item: str
    start: int
    end: int
    secret: str
    """The id of the passage that a person first chose."""

    def holds(self, other: WithheldRange) -> bool:
        """Return whether all of the other passage lies in this one."""
        if not self.item:
            return True
        return self.item == other.item and self.start <= other.start and other.end <= self.end


class HiddenMark(NamedTuple):
    """A mark that is taken out, with the ``treatment`` that the policy gives it for one reader."""

    start: int
    end: int
    category: str
    by_hand: bool
    treatment: str


class Shows(StrEnum):
    """What a copy has in the place of some words."""

    NOTHING = "nothing"
    LABEL = "label"
    BROADER = "broader"
    """A part of the value, such as the month of a date or the area of a postcode."""


class Replaced(NamedTuple):
    """A range of a file's text that a copy does not show as it is written."""

    start: int
    end: int
    shows: str
    label_hash: str
    """Empty unless it shows a label, and if the file's text could not be opened."""


class Cover(NamedTuple):
    """A box on a page. It ``hides`` nothing from a reader whose own details lie under it."""

    page: int
    x0: float
    y0: float
    x1: float
    y1: float
    hides: bool
    label_hash: str

    @property
    def place(self) -> tuple[int, float, float, float, float]:
        """The page and the edges."""
        return self.page, self.x0, self.y0, self.x1, self.y1


@dataclass(frozen=True, slots=True)
class CopyContents:
    """What one reader's copy of one file leaves out."""

    passages: list[WithheldRange]
    """Those of all files of the document, since a passage takes its repeats in the others."""
    marks: list[HiddenMark]
    replaced: list[Replaced]
    covers: list[Cover]
    chosen_labels: list[tuple[int, int]]
    """The places of the names of which a person said who is meant."""
    spots: list[str]
    """The ids of the regions of its pages that were put to an officer."""
    held_back: list[str]
    """The ids of the document's files that could not be read."""
    questions: list[str]
    """A key for each place that a person was asked about."""

    def to_bytes(self) -> bytes:
        """Return the form in which it is stored."""
        fields = {
            "passages": self.passages,
            "marks": self.marks,
            "replaced": self.replaced,
            "covers": self.covers,
            "chosen_labels": self.chosen_labels,
            "spots": self.spots,
            "held_back": self.held_back,
            "questions": self.questions,
        }
        return json.dumps(fields, separators=(",", ":")).encode()

    @classmethod
    def from_bytes(cls, stored: bytes) -> CopyContents:
        """Return the contents that ``to_bytes`` stored."""
        fields = json.loads(stored)
        return cls(
            passages=[WithheldRange(*values) for values in fields["passages"]],
            marks=[HiddenMark(*values) for values in fields["marks"]],
            replaced=[Replaced(*values) for values in fields["replaced"]],
            covers=[Cover(*values) for values in fields["covers"]],
            chosen_labels=[(start, end) for start, end in fields["chosen_labels"]],
            spots=fields["spots"],
            held_back=fields["held_back"],
            questions=fields["questions"],
        )


@dataclass(frozen=True, slots=True)
class ApprovedCopy:
    """The record of the live edition ``id``. It is removed when that edition ends."""

    id: str
    case: str
    document: str
    contents: bytes
    """Its ``CopyContents``."""
    for_requester: bool
    """Whether it answers a subject access request, and so shows more than a relative's copy."""
    release: str
    """The release of Lockgate that worked out the contents. Another may ask other questions."""
    register_version: int
    register_object: str
    """The register with which it was last compared."""
    read_with: int
    """The version of the register with which its document had been read by then."""
    case_stamp: str
    document_stamp: str
    """The state of its case and its document then. While both last, it is not compared again."""
    open_questions: tuple[str, ...] = ()
    """The ids of the questions that arose after approval, and that have not closed it."""
    failed_check: str = ""
    """The ``ClosingReason`` that one of a worker's slow checks found."""
    revision: int = 0
    pause: str | None = None
    """The ``Pause`` that keeps it from its reader."""


APPROVED_COPY = Record(
    ApprovedCopy,
    "approved_copy",
    indexed=(("document",), ("case", "release", "case_stamp")),
)
