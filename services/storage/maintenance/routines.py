"""Noticing that backups have stopped, or that a check of the stored files has failed.

The backup and ``fsck`` run as processes of their own, perhaps on another machine, and note in
storage's database how they went. The running site does the telling. It goes by the age of the last
good backup, so it also notices a timer that never ran, and a job that died without a word.
"""

from dataclasses import replace
from datetime import datetime, timedelta

from services.storage.domain.records import Fault, Routine, ScrubFinding
from services.storage.sealing.transactions import Turns
from shared.ports.clock import Clock
from shared.ports.unit_of_work import UnitOfWork

BACKUP, FSCK, SCRUB = "backup", "fsck", "scrub"
OVERDUE = timedelta(hours=36)
"""A nightly job whose last run is older has missed a night."""
CATCHING_UP = timedelta(hours=2)
"""A machine that was switched off runs the jobs that it missed when it starts."""
REMINDER = timedelta(days=7)
_BETWEEN_FINDINGS = timedelta(days=1)
_DAMAGE = tuple(fault for fault in Fault if fault is not Fault.ORPHAN)


def note_run(name: str, now: datetime, uow: UnitOfWork, *, failed: bool = False) -> None:
    """Keep how a job went. After a good run, the next trouble is reported at once."""
    known = _find(name, uow)
    if known is None:
        uow.add(Routine(name, now, failed))
    else:
        reported_at = known.reported_at if failed else None
        uow.save(replace(known, ran_at=now, failed=failed, reported_at=reported_at))


def has_failed(name: str, uow: UnitOfWork) -> bool:
    """Return whether the job's last run failed."""
    return uow.count(Routine, id=name, failed=True) > 0


def forget_runs(uow: UnitOfWork) -> None:
    """Begin the count anew. A restored site's rows are as old as its backup."""
    for routine in uow.find(Routine):
        uow.remove(Routine, routine.id)


def _find(name: str, uow: UnitOfWork) -> Routine | None:
    return next(iter(uow.find(Routine, id=name)), None)


class RoutineWatch:
    """Sends ``backup.overdue`` and ``check.failed``: once, and each week while the trouble lasts.

    The rows remember what was reported, so a restart or a second worker does not repeat it. Only a
    live site is expected to run the nightly jobs.
    """

    def __init__(self, turns: Turns, clock: Clock, *, is_live: bool) -> None:
        self._turns, self._clock, self._is_live = turns, clock, is_live
        self._started_at = clock.now()

    def tick(self) -> None:
        """Report whatever is wrong, and has not been reported lately."""
        self._turns.write(self._look)

    def _look(self, uow: UnitOfWork) -> None:
        now = self._clock.now()
        if self._is_live and _find(BACKUP, uow) is None:
            note_run(BACKUP, now, uow)  # a new, upgraded or restored site counts from here
        for name, event in ((BACKUP, "backup.overdue"), (FSCK, "check.failed")):
            routine = _find(name, uow)
            if routine and self._needs_report(routine, now):
                uow.save(replace(routine, reported_at=now))
                uow.emit(event, case="", aggregate=name, body={})
        _report_new_damage(now, uow)

    def _needs_report(self, routine: Routine, now: datetime) -> bool:
        if routine.reported_at and now - routine.reported_at < REMINDER:
            return False
        should_have_run = self._is_live and now - self._started_at >= CATCHING_UP
        return routine.failed or (should_have_run and now - routine.ran_at > OVERDUE)


def _report_new_damage(now: datetime, uow: UnitOfWork) -> None:
    """The background check's findings can outlast their case, so each is reported only once."""
    newest = uow.find(ScrubFinding, fault=_DAMAGE, order_by="found_at", descending=True, limit=1)
    if not newest:
        return
    found_at, known = newest[0].found_at, _find(SCRUB, uow)
    if known is None or known.reported_at is None:
        uow.add(Routine(SCRUB, found_at, failed=True, reported_at=now))
    elif found_at > known.ran_at and now - known.reported_at >= _BETWEEN_FINDINGS:
        uow.save(replace(known, ran_at=found_at, reported_at=now))
    else:
        return
    uow.emit("check.failed", case="", aggregate=SCRUB, body={})
