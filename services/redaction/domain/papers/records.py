"""What is stored about one of the partnership's own papers, besides its marks."""

from dataclasses import dataclass
from datetime import datetime

from shared.ports.records import Record

REWORDING = "redaction-rewording"
"""The purpose for which a typed wording is sealed."""


@dataclass(frozen=True, slots=True)
class Rewording:
    """The words that an officer typed for a marked place. They count while it is taken out."""

    id: str
    case: str
    document: str
    item: str
    start: int
    end: int
    sealed: bytes
    has_detail: bool
    """Whether they hold a name, a place or an exact day of their own. Both readers are told."""
    typed_by: str
    revision: int = 0


def name_rewording(item: str, start: int, end: int) -> str:
    """Return the id of the wording for a place."""
    return f"{item}:{start}-{end}"


@dataclass(frozen=True, slots=True)
class SecretsReading:
    """The ids of the withheld passages that one draft was read for, and who last said so."""

    id: str
    case: str
    document: str
    secrets: tuple[str, ...]
    read_by: str
    read_at: datetime
    revision: int = 0


@dataclass(frozen=True, slots=True)
class AskedAgencies:
    """The sealed names and kinds of the agencies that the case ``id`` has asked."""

    id: str
    sealed: bytes
    sequence: int


PAPER_RECORDS = (
    Record(AskedAgencies, "asked_agencies"),
    Record(Rewording, "rewording", indexed=(("document",),)),
    Record(SecretsReading, "secrets_reading", indexed=(("case",),)),
)
