"""What is stored about one of the partnership's own papers, besides its marks."""

from __future__ import annotations

from dataclasses import dataclass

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


PAPER_RECORDS = (Record(Rewording, "rewording", indexed=(("document",),)),)
