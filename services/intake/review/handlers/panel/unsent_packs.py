"""Packs that every partner has signed and that have not left, found from present state.

Between the last signature and the Panel lie several events, and any of them can be given up. So a
timer asks again for what such a pack waits for, and pages and metrics look without any worker.
"""

from collections.abc import Collection
from dataclasses import dataclass, field
from datetime import datetime, timedelta

from services.intake.domain.cases import Case, CaseState
from services.intake.domain.deadlines.clocks import is_over
from services.intake.domain.deadlines.facts import (
    WITH_THE_PANEL,
    ClockFact,
    Timeline,
    find_taken_back,
)
from services.intake.domain.decision.decisions import Decision, DecisionState, Signature, unsigned
from services.intake.domain.documents.accepted import Document, DocumentState
from services.intake.handlers.desk import Desk
from services.intake.review.handlers.decision.completing import announce_completed, check_cover_anew
from services.intake.review.handlers.decision.decisions import current_version
from services.intake.review.handlers.overview.progress import by
from services.intake.review.handlers.seats import seats_by_case
from shared.domain.errors import LockgateError
from shared.observe.log import logger
from shared.ports.unit_of_work import UnitOfWork, UnitOfWorkFactory

LATE_AFTER = timedelta(minutes=5)
_FIRST_PAUSE, _LONGEST_PAUSE = timedelta(minutes=2), timedelta(hours=1)
_SIGNABLE = (DecisionState.OPEN, DecisionState.COMPLETE)


@dataclass(frozen=True, slots=True)
class UnsentPack:
    """A case's newest fully signed decision, and since when its pack could have left."""

    decision: Decision
    since: datetime

    def is_late(self, now: datetime) -> bool:
        """Whether it has waited so long that a person must look."""
        return now - self.since >= LATE_AFTER


def find_unsent_packs(uow: UnitOfWork, cases: Collection[str] | None = None) -> list[UnsentPack]:
    """The unsent packs of these cases, or of all, with a fixed number of queries.

    Left out are a pack on the manager's hold, and a case that is over or no longer notified.
    """
    among = {} if cases is None else {"case": tuple(cases)}
    unreceived = uow.tally(Decision, ("case",), state=_SIGNABLE, receipt="", **among)
    live = uow.find(Case, id=tuple(case for (case,) in unreceived), state=CaseState.OPEN)
    ids = tuple(one.id for one in live)
    newest = {one.decision.case: one for one in _list_signed(ids, uow)}
    facts = by("case", uow.find(ClockFact, case=tuple(newest)))
    return [one for case, one in newest.items() if _is_due(one, facts.get(case, []))]


def _list_signed(cases: tuple[str, ...], uow: UnitOfWork) -> list[UnsentPack]:
    """Every fully signed decision that is not on hold, oldest first."""
    decisions = uow.find(Decision, case=cases, state=_SIGNABLE, order_by="made_at")
    opened = [one for one in decisions if one.state is DecisionState.OPEN and not one.held_at]
    signatures = by("decision", uow.find(Signature, decision=[one.id for one in opened]))
    seats = seats_by_case({one.case for one in opened}, uow)
    since = {one.id: one.completed_at for one in decisions if one.completed_at}
    for one in opened:
        given = [each for each in signatures.get(one.id, []) if each.version == one.version]
        if not unsigned(seats[one.case], given):
            since[one.id] = max(each.signed_at for each in given)
    return [UnsentPack(one, since[one.id]) for one in decisions if one.id in since]


def _is_due(pack: UnsentPack, facts: list[ClockFact]) -> bool:
    # A rehearsed pack has left too: nothing is lost on its way, and it waits for the manager.
    taken_back = find_taken_back(facts)
    sendings = [
        fact
        for fact in facts
        if fact.kind in WITH_THE_PANEL and not (fact.is_from_elsewhere or fact.id in taken_back)
    ]
    left = any(sending.recorded_at >= pack.since for sending in sendings)
    times = Timeline.of(facts)
    return not (left or pack.decision.receipt or times.withdrawal() or is_over(times))


@dataclass(slots=True)
class PackResumer:
    """The timer. Its pauses double from two minutes to an hour, and begin anew with the process.

    A worker that has just started waits first: the answer may lie in its queue, and a new request
    would void it.
    """

    units: UnitOfWorkFactory
    desk: Desk
    _next: dict[str, datetime] = field(default_factory=dict)
    _started_at: datetime = field(init=False)

    def __post_init__(self) -> None:
        """Note the start."""
        self._started_at = self.desk.clock.now()

    def resume_packs(self) -> None:
        """One transaction a pack. One that fails stops no other; its error is raised last."""
        with self.units() as uow:
            packs = find_unsent_packs(uow)
        now, errors = self.desk.clock.now(), []
        for pack in packs:
            first = max(pack.since, self._started_at) + _FIRST_PAUSE
            if now < self._next.get(pack.decision.id, first):
                continue
            try:
                with self.units() as uow:
                    for still in find_unsent_packs(uow, [pack.decision.case]):
                        _resume(still.decision, uow, self.desk)
                    uow.commit()
            except LockgateError as error:
                errors.append(error)
            else:
                self._next[pack.decision.id] = now + min(now - pack.since, _LONGEST_PAUSE)
        if errors:
            raise errors[0]


def _resume(decision: Decision, uow: UnitOfWork, desk: Desk) -> None:
    """Repeat the last step, unless the pack must not leave: notification may not have heard why."""
    annexes = current_version(decision, uow).annexes
    standing = uow.count(Document, id=annexes, state=DocumentState.ACCEPTED) if annexes else 0
    if decision.must_change or standing < len(annexes):
        return
    logger().warning("pack-unsent", case=decision.case, reason=decision.state.value)
    if decision.state is DecisionState.OPEN:
        check_cover_anew(decision, uow, desk)
    else:
        announce_completed(decision, uow)
