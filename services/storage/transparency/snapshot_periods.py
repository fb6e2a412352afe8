"""How long snapshots of the keyring's mirror outlive a key that was erased or replaced.

The log records each change of the setting. A snapshot that was made under a longer period is
therefore still counted after the period has been shortened.
"""

from datetime import UTC, date, datetime, timedelta

from services.storage.domain.records import LogLeaf
from services.storage.transparency.log import Log, read_facts
from shared.domain.ids import new_id
from shared.ports.unit_of_work import UnitOfWork
from shared.ports.vault import LogEntry

_SET = "keyring.snapshots-set"


def find_snapshot_days(uow: UnitOfWork) -> int:
    """Return for how many days a snapshot that is made now lasts, or 0 if none are made."""
    changes = _list_changes(uow)
    return changes[-1][1] if changes else 0


def record_snapshot_days(days: int, uow: UnitOfWork, log: Log) -> None:
    """Put the setting on the log, if it has changed."""
    if days != find_snapshot_days(uow):
        log.append(uow, LogEntry(new_id("snapshots"), _SET, "", {"days": days}))


def find_last_expiry(moment: datetime, uow: UnitOfWork) -> date | None:
    """Return the day at whose start every snapshot from before ``moment`` has expired.

    None means that no snapshot was left at that moment.
    """
    expiries = []
    period_end = moment
    for changed_at, days in reversed(_list_changes(uow)):
        if changed_at > moment:
            continue
        if days:
            # A bucket rounds each expiry up to the next midnight in UTC.
            expiries.append(period_end.astimezone(UTC).date() + timedelta(days=days + 1))
        period_end = changed_at
    return max((day for day in expiries if day > moment.astimezone(UTC).date()), default=None)


def _list_changes(uow: UnitOfWork) -> list[tuple[datetime, int]]:
    leaves = uow.find(LogLeaf, case="", entry_kind=_SET, order_by="id")
    return [(leaf.at, int(str(read_facts(leaf)["days"]))) for leaf in leaves]
