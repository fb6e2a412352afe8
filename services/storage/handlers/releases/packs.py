"""What the Panel's secretariat may read: the annexes of a pack that is ready."""

from services.storage.domain.reader_records import PackFact
from services.storage.handlers.releases.lifecycle import settle
from services.storage.transparency.log import Log
from shared.contracts.envelope import Event
from shared.ports.clock import Clock
from shared.ports.unit_of_work import UnitOfWork
from shared.records.newest import keep_newest


def on_pack_readable(event: Event, uow: UnitOfWork, log: Log, clock: Clock) -> None:
    """Release these documents to the Panel and no others; the newest word on a pack counts."""
    heard = PackFact(event.body["pack"], event.case, tuple(event.body["documents"]), event.sequence)
    keep_newest(heard, uow)
    settle(event.case, uow=uow, log=log, clock=clock)
