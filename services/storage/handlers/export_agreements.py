"""Two people's agreement to one export. Its only record is its entries on the log.

An agreement is for one case, or for every case if ``case`` is empty. The log is serial, so of two
steps taken at once one is tried again and sees the other.
"""

from dataclasses import dataclass
from datetime import datetime, timedelta
from enum import StrEnum

from services.storage.domain.records import LogLeaf
from services.storage.transparency.log import Log, read_facts
from shared.crypto.age import parse_recipient
from shared.domain.errors import Conflict, Refused
from shared.domain.ids import new_id
from shared.ports.unit_of_work import UnitOfWork
from shared.ports.vault import LogEntry

LIFETIME = timedelta(days=7)
_OPERATOR = "operator"


class State(StrEnum):
    """How far an export is. Each state but EXPIRED has an entry ``export.<state>``."""

    PROPOSED = "proposed"
    CONFIRMED = "confirmed"
    STARTED = "started"
    FINISHED = "finished"
    WITHDRAWN = "withdrawn"
    EXPIRED = "expired"


_OPEN = frozenset({State.PROPOSED, State.CONFIRMED, State.STARTED})


@dataclass(frozen=True, slots=True)
class Agreement:
    """``recipient`` is an age public key or empty; ``folder`` and ``manifest`` are SHA-256."""

    id: str
    case: str
    recipient: str
    state: State
    proposed_by: str
    confirmed_by: str
    expires_at: datetime
    folder: str
    manifest: str
    damaged: int

    @property
    def is_open(self) -> bool:
        """Whether it can still lead to an export."""
        return self.state in _OPEN


def find_agreement(case: str, *, uow: UnitOfWork, log: Log) -> Agreement | None:
    """The newest agreement for this scope; no earlier one is open."""
    newest = uow.find(
        LogLeaf, case=case, entry_kind="export.proposed", order_by="id", descending=True, limit=1
    )
    if not newest:
        return None
    export, expires_at = read_facts(newest[0])["export"], newest[0].at + LIFETIME
    leaves = uow.find(LogLeaf, entry=[f"{export}:{state}" for state in State], order_by="id")
    actors = {State(leaf.entry.rpartition(":")[2]): leaf.actor for leaf in leaves}
    facts = {name: fact for leaf in leaves for name, fact in read_facts(leaf).items()}
    state = list(actors)[-1]
    return Agreement(
        id=export,
        case=case,
        recipient=facts["recipient"],
        state=State.EXPIRED if state in _OPEN and log.clock.now() >= expires_at else state,
        proposed_by=actors[State.PROPOSED],
        confirmed_by=actors.get(State.CONFIRMED, ""),
        expires_at=expires_at,
        folder=facts.get("folder", ""),
        manifest=facts.get("sha256", ""),
        damaged=facts.get("damaged", 0),
    )


def get_open_agreement(case: str, export: str, *, uow: UnitOfWork, log: Log) -> Agreement:
    """The agreement with this id; raises Conflict ``export-closed`` unless it is open."""
    found = find_agreement(case, uow=uow, log=log)
    if found is None or found.id != export or not found.is_open:
        raise Conflict("export-closed", "This export was withdrawn, has expired or is finished.")
    return found


def propose_export(case: str, recipient: str, actor: str, *, uow: UnitOfWork, log: Log) -> None:
    """Raises Invalid ``age-recipient``, and Conflict ``export-open`` while another is open."""
    if recipient:
        parse_recipient(recipient)
    earlier = find_agreement(case, uow=uow, log=log)
    if earlier and earlier.is_open:
        raise Conflict("export-open", "An export is already proposed. Withdraw it first.")
    log.append(uow, _build_entry(case, new_id("exp"), State.PROPOSED, actor, recipient=recipient))
    _announce(case, actor, uow, log, waits=True)


def _announce(case: str, actor: str, uow: UnitOfWork, log: Log, *, waits: bool) -> None:
    """Tell intake whether a second person is awaited, so that it can ask those who can be it."""
    body = {"by": [actor], "waits": waits, "until": (log.clock.now() + LIFETIME).isoformat()}
    uow.emit("export.awaited", case=case, aggregate=f"{case or 'all'}.export", body=body)


def confirm_export(case: str, export: str, actor: str, *, uow: UnitOfWork, log: Log) -> None:
    """Agree as the second person; raises Refused ``export-same-person`` for the proposer."""
    found = get_open_agreement(case, export, uow=uow, log=log)
    if actor == found.proposed_by:
        raise Refused("export-same-person", "Another person has to confirm your proposal.")
    if found.state is State.PROPOSED:
        log.append(uow, _build_entry(case, export, State.CONFIRMED, actor))
        uow.emit("export.agreed", case="", aggregate=export, body={"person": found.proposed_by})
        _announce(case, actor, uow, log, waits=False)


def withdraw_export(case: str, export: str, actor: str, *, uow: UnitOfWork, log: Log) -> None:
    """Close an open agreement, even if its export has started."""
    get_open_agreement(case, export, uow=uow, log=log)
    log.append(uow, _build_entry(case, export, State.WITHDRAWN, actor))
    _announce(case, actor, uow, log, waits=False)


def start_export(case: str, export: str, folder: str, *, uow: UnitOfWork, log: Log) -> None:
    """Spend the agreement on a folder, or resume there; else raises Refused ``export-spent``."""
    found = get_open_agreement(case, export, uow=uow, log=log)
    if found.state is State.CONFIRMED:
        log.append(uow, _build_entry(case, export, State.STARTED, _OPERATOR, folder=folder))
    elif found.folder == folder:
        facts = {"actor": _OPERATOR, "export": export}
        log.append(uow, LogEntry(new_id("exp"), "export.resumed", case, facts))
    else:
        raise Refused(
            "export-spent",
            "This export was started in another folder. Resume it there, or agree a new one.",
        )


def log_included_case(agreement: Agreement, case: str, *, uow: UnitOfWork, log: Log) -> None:
    """Say on a case's own log that it is about to be written, if the agreement is still open."""
    get_open_agreement(agreement.case, agreement.id, uow=uow, log=log)
    facts = {
        "actor": agreement.proposed_by,
        "second": agreement.confirmed_by,
        "export": agreement.id,
    }
    log.append(uow, LogEntry(f"{agreement.id}:{case}", "export.case-included", case, facts))


def finish_export(
    case: str, export: str, manifest: str, damaged: int, *, uow: UnitOfWork, log: Log
) -> None:
    """Close an open agreement with the SHA-256 of the manifest and the number of damaged items."""
    get_open_agreement(case, export, uow=uow, log=log)
    entry = _build_entry(case, export, State.FINISHED, _OPERATOR, sha256=manifest, damaged=damaged)
    log.append(uow, entry)


def _build_entry(case: str, export: str, state: State, actor: str, **more: str | int) -> LogEntry:
    facts = {"actor": actor, "export": export, **more}
    return LogEntry(f"{export}:{state}", f"export.{state}", case, facts)
