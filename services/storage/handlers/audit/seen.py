"""Who saw a document, or a page of it, and when: one question, from the log's openings.

A document is opened as it was sent, as its parts and readings (``<document>.<path>``), and as
editions of it; all of these count. An opening that names no pages was of everything. What the
services open for their own work counts only if it is asked for.
"""

import csv
import io
from collections import Counter
from collections.abc import Iterable, Iterator
from dataclasses import dataclass
from datetime import datetime
from typing import Any

from services.storage.domain.records import LogLeaf, StoredObject
from services.storage.handlers.audit.logbook import Line, harmless, line_of
from shared.ports.unit_of_work import StartsWith, UnitOfWork
from shared.web.access.projection import MembershipFact
from shared.web.titles import titles_of

OPENED, ORIGINAL = "object.opened", "original"
PERSON = "per-"
COLUMNS = (
    "index",
    "at",
    "actor",
    "purpose",
    "document",
    "version",
    "pages",
    "object_kind",
    "audience",
    "object",
    "entry",
    "leaf_hash",
    "token",
)


@dataclass(frozen=True, slots=True)
class Sought:
    """Whose openings are sought. Empty fields ask for all; times are half-open, from first on."""

    case: str
    document: str
    page: int = 0
    person: str = ""
    since: datetime | None = None
    before: datetime | None = None
    services: bool = False


def documents_of(case: str, *, uow: UnitOfWork) -> list[str]:
    """The documents of a case, in the order in which they came."""
    originals = uow.find(StoredObject, case=case, kind=ORIGINAL, order_by="created_at")
    return list(dict.fromkeys(root_of(original.document) for original in originals))


def documents_called(case: str, *, uow: UnitOfWork) -> dict[str, str]:
    """The same with their names; those that share a reference are told apart by version."""
    documents = documents_of(case, uow=uow)
    titles = titles_of(documents, uow)
    versions = Counter(titles[document].reference for document in documents)
    called, so_far = {}, Counter[str]()
    for number, document in enumerate(documents, start=1):
        title = titles[document]
        so_far[title.reference] += 1
        version = f", version {so_far[title.reference]}" if versions[title.reference] > 1 else ""
        called[document] = title.called + version if title.reference else f"Document {number}"
    return called


def actors_of(case: str, *, uow: UnitOfWork) -> set[str]:
    """Whoever opened anything of a case, and whoever has or had a place on it."""
    opened = uow.tally(LogLeaf, ("actor",), case=case, entry_kind=OPENED)
    placed = uow.find(MembershipFact, case=case)
    return {actor for (actor,) in opened} | {one.person for one in placed}


def root_of(document: str) -> str:
    """The document that a part or reading belongs to."""
    return document.partition(".")[0]


def who_saw(sought: Sought, *, uow: UnitOfWork) -> list[Line]:
    """Every opening that is sought, newest first."""
    if root_of(sought.document) != sought.document:
        return []  # A part is asked about through its document.
    parts = uow.tally(
        StoredObject, ("document",), case=sought.case, document=StartsWith(f"{sought.document}.")
    )
    person: dict[str, Any] = {"actor": sought.person} if sought.person else {}
    # Asked without the case, so that the index of documents is used.
    found = uow.find(
        LogLeaf,
        document=[sought.document, *(part for (part,) in parts)],
        entry_kind=OPENED,
        order_by="id",
        descending=True,
        **person,
    )
    lines = (line_of(leaf) for leaf in found if leaf.case == sought.case)
    return [line for line in lines if _counts(line, sought)]


def _counts(line: Line, sought: Sought) -> bool:
    in_time = (sought.since is None or line.at >= sought.since) and (
        sought.before is None or line.at < sought.before
    )
    by_person = sought.services or line.actor.startswith(PERSON)
    return in_time and by_person and shows(str(line.facts.get("pages", "")), sought.page)


def shows(pages: str, page: int) -> bool:
    """Whether an opening of these pages (``3``, ``1-4``, or all) shows this one (0: any)."""
    if not pages or not page:
        return True
    first, _, last = pages.partition("-")
    return int(first) <= page <= int(last or first)


def to_rows(lines: Iterable[Line]) -> Iterator[dict[str, str]]:
    """The openings, each as texts by column."""
    for line in lines:
        yield {column: line.cell(column) for column in COLUMNS}


def to_csv(lines: Iterable[Line]) -> bytes:
    """The openings as CSV, header first; no cell that a spreadsheet would run."""
    out = io.StringIO()
    writer = csv.writer(out)
    writer.writerow(COLUMNS)
    for row in to_rows(lines):
        writer.writerow([harmless(cell) for cell in row.values()])
    return out.getvalue().encode()
