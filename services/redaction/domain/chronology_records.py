"""What is kept of a case's chronology. Dates and words are sealed."""

from dataclasses import dataclass
from datetime import datetime

from shared.ports.records import Record


@dataclass(frozen=True, slots=True)
class ChronologyFile:
    """The chronology in the item ``id``; ``object`` holds the lines of its tables, with names.

    It is ``confirmed`` once a person has confirmed the columns of every table that is taken. One
    without ``rows`` that is not confirmed has dated messages, which nobody has looked at.
    """

    id: str
    document: str
    case: str
    version: int
    agency: str
    request: str
    object: str
    sealed_rows: bytes
    rows: int
    flagged: int
    confirmed: bool
    revision: int = 0


@dataclass(frozen=True, slots=True)
class ColumnMapping:
    """What the columns under one agency's headings hold; none if the table is no chronology.

    ``id`` is a keyed hash of the agency and the headings. With a file's place after it, the record
    says only whether the table is left out of that file.
    """

    id: str
    case: str
    columns: tuple[str, ...]
    confirmed_by: str
    confirmed_at: datetime


@dataclass(frozen=True, slots=True)
class ChronologyCopy:
    """The lines for the audience of the edition ``id``: proved in ``object``, or else why not."""

    id: str
    case: str
    object: str
    reason: str


@dataclass(frozen=True, slots=True)
class RowMark:
    """The row with the key ``id`` belongs to a key practice episode."""

    id: str
    case: str
    episode: int
    marked_by: str
    marked_at: datetime


@dataclass(frozen=True, slots=True)
class RowNote:
    """What a person noted of a row, for themselves alone."""

    id: str
    case: str
    person: str
    row: str
    sealed_text: bytes


@dataclass(frozen=True, slots=True)
class AskedServices:
    """The services that were asked for records in the case ``id``, as last heard."""

    id: str
    codes: tuple[str, ...]
    sequence: int


RECORDS = (
    Record(ChronologyFile, "chronology_file", indexed=(("case",), ("document",))),
    Record(ColumnMapping, "column_mapping", indexed=(("case",),)),
    Record(ChronologyCopy, "chronology_copy", indexed=(("case",),)),
    Record(RowMark, "row_mark", indexed=(("case",),)),
    Record(RowNote, "row_note", indexed=(("case", "person"),)),
    Record(AskedServices, "asked_services"),
)
