"""A legal hold on a duplicate passes to the case that continues. The duplicate keeps its own."""

from services.storage.domain.records import CaseKey, KeyState, LogLeaf
from services.storage.handlers.retention.lifecycle import stop
from services.storage.sealing import case_keys
from services.storage.transparency.log import Log, read_facts
from shared.contracts.envelope import Event
from shared.ports.unit_of_work import UnitOfWork


def on_duplicate_closed(event: Event, uow: UnitOfWork, log: Log) -> None:
    """``duplicate.closed``: set the hold for the same reason, in the name of who closed it."""
    duplicate = event.body["duplicate"]
    if not uow.count(CaseKey, id=duplicate, held=True):
        return
    if not uow.count(CaseKey, id=event.case, state=KeyState.ACTIVE):
        return
    newest = uow.find(
        LogLeaf, case=duplicate, entry_kind="case.held", order_by="id", descending=True, limit=1
    )
    reason = str(read_facts(newest[0]).get("reason", "")) if newest else ""
    case_keys.hold(uow, log, event.case, held=True, person=event.body["by"], reason=reason)
    stop(event.case, uow=uow, log=log)
