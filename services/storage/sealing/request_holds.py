"""Nothing of a case is destroyed while a subject access or freedom of information request is open.

The hold is kept on the log, apart from the legal hold, so that lifting one never lifts the other.
"""

from services.storage.domain.records import LogLeaf
from services.storage.domain.releases import STORAGE
from services.storage.transparency.log import Log, read_facts
from shared.contracts.envelope import Event
from shared.domain.errors import Conflict
from shared.ports.unit_of_work import UnitOfWork
from shared.ports.vault import Facts, LogEntry

_SET, _LIFTED = "request-hold.set", "request-hold.lifted"


def on_request_hold_changed(event: Event, uow: UnitOfWork, log: Log) -> None:
    """Log the change with its sequence number, since events may arrive in any order."""
    kind = _SET if event.body["held"] else _LIFTED
    facts: Facts = {"actor": STORAGE, "sequence": event.sequence}
    log.append(uow, LogEntry(f"request-hold:{event.id}", kind, event.case, facts))


def has_open_request(case: str, uow: UnitOfWork) -> bool:
    """Whether the newest change set the hold."""
    entries = uow.find(LogLeaf, case=case, entry_kind=(_SET, _LIFTED))
    newest = max(entries, key=lambda one: int(read_facts(one)["sequence"]), default=None)
    return newest is not None and newest.entry_kind == _SET


def require_no_open_request(case: str, uow: UnitOfWork) -> None:
    """Raises Conflict ``case-held`` while a request is open."""
    if has_open_request(case, uow):
        raise Conflict(
            "case-held",
            "A subject access or freedom of information request is open on this case. Nothing can "
            "be destroyed until the manager has closed it.",
        )
