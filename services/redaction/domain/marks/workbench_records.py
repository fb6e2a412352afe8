"""What the workbench keeps: pages shown or repeated, decisions for the case, and changes made."""

from collections.abc import Mapping
from dataclasses import dataclass
from datetime import datetime
from typing import Any

from shared.ports.records import Record


@dataclass(frozen=True, slots=True)
class PageViews:
    """Which of a file's ``pages`` an officer was shown. ``id`` is the item's."""

    id: str
    document: str
    case: str
    pages: int
    seen: tuple[int, ...]
    revision: int = 0


@dataclass(frozen=True, slots=True)
class PageCopy:
    """A page that stands elsewhere in its case; see ``domain.repeated_pages``. Numbers only.

    ``identical`` files have the same bytes. ``runs`` are threes and ``differences`` pairs, one
    after another. ``checked_by`` submitted the other file, if a release up to 0.7.0 spared this
    page a look for that. ``stretches`` are threes
    too, of a page that is the ``same``; release 0.3.0 kept none. Of any other page they are only
    the words that two scans spell differently; releases up to 0.7.0 kept none of those.
    """

    id: str
    case: str
    document: str
    item: str
    page: int
    source_document: str
    source_version: int
    source_item: str
    source_pages: tuple[int, ...]
    identical: bool
    same: bool
    runs: tuple[int, ...]
    differences: tuple[int, ...]
    checked_by: str = ""
    stretches: tuple[int, ...] | None = None

    def list_stretches(self) -> list[tuple[int, int, int]]:
        """Each stretch of equal text: its first character here and in the source, its length."""
        flat = self.stretches or ()
        return list(zip(flat[::3], flat[1::3], flat[2::3], strict=True))

    def list_runs(self) -> list[tuple[int, int, int]]:
        """Each run of equal words: its first word here and in the source, and its length."""
        return list(zip(self.runs[::3], self.runs[1::3], self.runs[2::3], strict=True))

    def list_differences(self) -> list[tuple[int, int]]:
        """The ranges of the text that differ from the source."""
        return list(zip(self.differences[::2], self.differences[1::2], strict=True))


@dataclass(frozen=True, slots=True)
class CaseDecision:
    """A decision on a value "everywhere" as 0.4.0 stored it, until it becomes a term's.

    ``sealed_words`` are the words that a person selected, since no detector may propose them;
    ``category`` and ``label`` are then what they gave them. All three are empty otherwise.
    """

    id: str
    case: str
    fingerprint: str
    take_out: bool
    decided_by: str
    decided_at: datetime
    sealed_words: bytes = b""
    category: str = ""
    label: str = ""


@dataclass(frozen=True, slots=True)
class AppliedChange:
    """A change that took effect: its answer for a repeat, and the undo log of its rows."""

    id: str
    document: str
    case: str
    person: str
    applied_at: datetime
    changed: int
    conflicts: tuple[str, ...]
    rows: tuple[Mapping[str, Any], ...]
    closed: tuple[str, ...] | None = None
    """The editions that it withdrew."""


WORKBENCH_RECORDS = (
    Record(PageViews, "page_views", indexed=(("document",),)),
    Record(PageCopy, "page_copy", indexed=(("document",), ("source_document",))),
    Record(CaseDecision, "case_decision", indexed=(("case",),)),
    Record(AppliedChange, "applied_change", indexed=(("document",),)),
)
