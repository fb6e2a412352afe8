"""A case's merged chronology as tables, in the fullest words that are left of it.

That is with names, and with what was withheld. Once the source documents are destroyed, it is in
the words of the redacted copies of one audience.
"""

from collections.abc import Iterator, Mapping
from dataclasses import dataclass, field

from services.commands.export.rows import (
    DESTROYED,
    CaseRows,
    Row,
    UnreadableError,
    detect_unreadable,
)
from services.commands.export.twins import Twins
from services.intake.domain.documents.accepted import DocumentName
from services.intake.people.records import Agency
from services.redaction.chronology.copies import Copy
from services.redaction.chronology.dating import Dating
from services.redaction.chronology.export import COLUMNS, as_row
from services.redaction.chronology.listing import list_unused
from services.redaction.chronology.merged import Source, merged
from services.redaction.domain.chronology_records import ChronologyCopy, ChronologyFile, RowMark
from services.redaction.domain.records import UNDER_REVIEW, Edition, EditionState, Item, Review
from services.redaction.domain.register.entries import Register
from services.redaction.handlers.chronology.files import (
    is_outdated,
    lines_context,
    open_rows,
)
from services.redaction.handlers.documents.reviews import edition_context
from services.storage.domain.key_sets import sources_of
from services.storage.domain.records import CaseKey, KeyState
from shared.domain.copies.audience import Audience, AudienceKind
from shared.ports.vault import Actor, ObjectContext, Vault

_WITH_NAMES = Audience(AudienceKind.OWN)
_FULLEST_FIRST = (AudienceKind.PARTNER, AudienceKind.REVIEWER, AudienceKind.PANEL)
_Places = Mapping[str, tuple[str, ObjectContext]]
"""By the id of a file, the object that holds its lines, and what that is bound to."""


@dataclass(frozen=True, slots=True)
class Chronology:
    """The tables that have rows, by name. ``copies_for`` is empty where they are with names."""

    tables: Mapping[str, list[Row]] = field(default_factory=dict)
    copies_for: str = ""


def merge_chronology(rows: CaseRows, register: Register, vault: Vault, actor: Actor) -> Chronology:
    """Merge the files in force. Each that cannot be merged is added to the omissions."""
    files = _find_current_files(rows)
    audience, places = _choose_lines(rows, files)
    sources = list(_open_sources(rows, files, places, vault, actor))
    dating = Dating(audience, register, (one.copy.dates for one in sources))
    episodes = {one.id: one.episode for one in rows.find(RowMark)}
    tables: dict[str, list[Row]] = {
        "chronology": [
            dict(zip(COLUMNS, as_row(one, dating, episodes.get(one.row.key, 0)), strict=True))
            for one in merged(sources, dating)
        ],
        "chronology-not-taken": [
            {"reference": one.reference, "reason": one.reason, "text": one.words}
            for one in list_unused(sources, dating)
        ],
    }
    copies_for = "" if audience == _WITH_NAMES else audience.called
    return Chronology({name: table for name, table in tables.items() if table}, copies_for)


def _find_current_files(rows: CaseRows) -> list[ChronologyFile]:
    """In the order in which their documents came. Intake is the first to know of a withdrawal."""
    reviews = {
        (one.id, one.version): one.number
        for one in rows.find(Review)
        if one.state in UNDER_REVIEW and one.id not in rows.withdrawn
    }
    twins = Twins(rows)
    closed = {item.id for item in rows.find(Item) if twins.is_twin(item)}
    files = [
        file
        for file in rows.find(ChronologyFile)
        if (file.document, file.version) in reviews and file.id not in closed
    ]
    return sorted((it for it in files if it.rows), key=lambda it: reviews[it.document, it.version])


def _choose_lines(rows: CaseRows, files: list[ChronologyFile]) -> tuple[Audience, _Places]:
    """The lines with names while they exist, else those of the audience that has most files."""
    keys = list(rows.find_anywhere(CaseKey, sources_of(rows.case)))
    if all(one.state is KeyState.ACTIVE for one in keys):
        return _WITH_NAMES, {one.id: (one.object, lines_context(one)) for one in files}
    by_id = {one.id: one for one in files}
    copies = {one.id: one for one in rows.find(ChronologyCopy) if one.object}
    proved = [
        one
        for one in rows.find(Edition)
        if one.state is EditionState.PROVED and one.id in copies and one.item in by_id
        if not is_outdated(copies[one.id], by_id[one.item])
    ]
    offers = {
        Audience(kind): {
            one.item: (copies[one.id].object, edition_context(one))
            for one in proved
            if one.audience == kind
        }
        for kind in _FULLEST_FIRST
    }
    return max(offers.items(), key=lambda offer: len(offer[1]))


def _open_sources(
    rows: CaseRows, files: list[ChronologyFile], places: _Places, vault: Vault, actor: Actor
) -> Iterator[Source]:
    references = {one.id: one.reference for one in rows.find(DocumentName)}
    agencies = {one.id: one.name for one in rows.find_anywhere(Agency)}
    paths = {one.id: one.path for one in rows.find(Item)}
    for file in files:
        inside = paths[file.id].partition(".")[2]
        cited = references.get(file.document, "Document") + f", file {inside}" * bool(inside)
        what = f"Rows of {cited} in the chronology"
        if file.id not in places:
            rows.omissions.add((what, DESTROYED))
        elif not file.confirmed:
            rows.omissions.add((what, "nobody confirmed its columns; see the original"))
        else:
            try:
                with detect_unreadable(what):
                    lines = Copy.from_bytes(vault.read(*places[file.id], actor))
                    events = open_rows(file, vault)
            except UnreadableError as error:
                rows.omissions.add((what, error.reason))
            else:
                yield Source(file.id, agencies[file.agency], cited, events, lines)
