"""Which documents hold a chronology, as intake and storage know it from redaction's events."""

from collections.abc import Collection
from dataclasses import dataclass

from shared.contracts.envelope import Event
from shared.ports.records import Record
from shared.ports.unit_of_work import UnitOfWork
from shared.records.newest import keep_newest


@dataclass(frozen=True, slots=True)
class ChronologyFact:
    """The rows found in the document ``id``, and how many of them have something to mend."""

    id: str
    case: str
    rows: int
    flagged: int
    confirmed: bool
    sequence: int


RECORDS: tuple[Record, ...] = (Record(ChronologyFact, "chronology_fact", indexed=(("case",),)),)


def on_chronology_read(event: Event, uow: UnitOfWork) -> None:
    """Keep the newest that was heard of a document, in whatever order it is heard."""
    body = event.body
    heard = ChronologyFact(
        body["document"],
        event.case,
        body["rows"],
        body["flagged"],
        body["confirmed"],
        event.sequence,
    )
    keep_newest(heard, uow)


def chronologies_in(documents: Collection[str], uow: UnitOfWork) -> dict[str, ChronologyFact]:
    """By id, for those of the documents that hold one."""
    known = uow.find(ChronologyFact, id=tuple(documents)) if documents else []
    return {one.id: one for one in known if one.rows}
