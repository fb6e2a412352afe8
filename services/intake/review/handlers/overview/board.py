"""What the board shows: clocks that explain themselves, who is late, what is next.

A board is read a page at a time, and a page with a fixed number of questions to the database,
however many cases and documents there are.
"""

import threading
import time
from collections import Counter
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import date
from typing import Any

from services.intake.domain.cases import Case, CaseState
from services.intake.domain.deadlines.clocks import (
    INFORMATION_REQUESTS,
    MAIN,
    STATUTORY,
    ClockCode,
    ClockState,
    ClockView,
    Explanation,
    explain,
    headline,
    is_over,
)
from services.intake.domain.deadlines.doubts import Doubt
from services.intake.domain.deadlines.facts import (
    WITH_THE_PANEL,
    ClockFact,
    FactKind,
    Timeline,
    drop_taken_back,
    find_taken_back,
)
from services.intake.domain.decision.decisions import (
    CaseSeat,
    Decision,
    DecisionState,
    DecisionVersion,
    Signature,
    unsigned,
    version_id,
)
from services.intake.domain.documents.accepted import (
    DeliveryNote,
    Document,
    DocumentProgress,
    DocumentState,
    NeedNote,
    WorkStage,
    adjust_stage,
)
from services.intake.domain.messages import UNANSWERED, MessageState
from services.intake.domain.next_step import CaseNow, OpenQuestion, Step, next_step
from services.intake.domain.panel_answers import Exchange
from services.intake.domain.requests.asking import AgencyRequest, RequestState
from services.intake.handlers.deadlines import implied_facts, reckoned, return_clock
from services.intake.handlers.desk import Desk
from services.intake.handlers.documents.naming import names_of
from services.intake.handlers.handed_questions import list_doubts
from services.intake.handlers.snapshot_cache import SnapshotCache
from services.intake.review.handlers.decision.annexes import waiting_for_people
from services.intake.review.handlers.overview.progress import Progress, by
from services.intake.review.handlers.publication.questioned_copies import (
    QuestionedCopy,
    list_questioned_copies,
)
from services.intake.review.handlers.seats import open_body, seats_by_case
from shared.domain.calendar import Calendar
from shared.domain.copies.audience import AudienceKind
from shared.domain.wrong_child import FileAccess, WrongFile
from shared.ports.mail import ACCOUNT_FAULTS
from shared.ports.unit_of_work import UnitOfWork, UnitOfWorkFactory

ROWS = 25
_LATE = frozenset({ClockState.LATE, ClockState.LATE_EXPLAINED})
_TROUBLE = (WorkStage.BLOCKED, WorkStage.QUARANTINED)
_TO_CHOOSE = "to-choose"
_NOT_NEEDED = "not-needed"
_IN_HAND = (WorkStage.WAITING, WorkStage.READING, WorkStage.SUBMITTED, WorkStage.APPROVED)
_SET_ASIDE = (DocumentState.WITHDRAWN, DocumentState.REPLACED)


@dataclass(frozen=True, slots=True)
class ShownClock:
    """A clock with its words."""

    view: ClockView

    @property
    def title(self) -> str:
        """What it is called."""
        return self.view.title

    @property
    def headline(self) -> str:
        """What it says."""
        return headline(self.view)

    @property
    def words(self) -> Explanation:
        """What it says, and why."""
        return explain(self.view)


@dataclass(frozen=True, slots=True)
class ShownRequest:
    """A request with its agency's name and its clock."""

    request: AgencyRequest
    agency: str
    clock: ShownClock

    @property
    def is_late(self) -> bool:
        """Whether the agency is past its date and has not answered."""
        return self.clock.view.state in _LATE


@dataclass(frozen=True, slots=True, eq=False)
class BoardRow:
    """One case on the board, as it was read once: no other reading equals it."""

    case: Case
    clocks: tuple[ShownClock, ...]
    late: tuple[ShownRequest, ...]
    requests: int
    answered: int
    documents: int
    troubled: int
    failed_deliveries: int
    next: Step
    managed: bool
    now: CaseNow | None = None
    mail_blocked: bool = False
    """Whether a delivery waits because of a fault of the sending account."""

    @property
    def all_clocks(self) -> tuple[ShownClock, ...]:
        """Every clock that applies to the case; ``clocks`` are C1, C5 and C10."""
        return tuple(ShownClock(one) for one in self.now.clocks if one.applies) if self.now else ()

    @property
    def pressing(self) -> tuple[ShownClock, ...]:
        """The clocks that the board shows: those of the law once started, others while late."""
        return tuple(
            one
            for one in self.all_clocks
            if one.view.state in _LATE
            or (one.view.due and one.view.code in STATUTORY and not _is_settled(one.view))
        )

    @property
    def nearest_clock(self) -> ShownClock | None:
        """Of the pressing clocks that are open, the one that is due first."""
        running = [(c.view.due.due_on, c) for c in self.pressing if c.view.is_open and c.view.due]
        return min(running, key=lambda one: one[0])[1] if running else None


def _is_settled(clock: ClockView) -> bool:
    return clock.code in {ClockCode.C11, ClockCode.C15, *INFORMATION_REQUESTS} and not clock.is_open


@dataclass(frozen=True, slots=True)
class BoardPage:
    """One page of the board. ``number`` counts from 1, ``pages`` is 1 for an empty board."""

    rows: tuple[BoardRow, ...]
    number: int
    pages: int
    cases: int


def board(*, uow: UnitOfWork, desk: Desk, page: int = 1, size: int = ROWS) -> BoardPage:
    """Cases by their most urgent open clock; those with nothing due come last.

    A page past the end is the last one.
    """
    cases = uow.count(Case)
    pages = max(1, -(-cases // size))
    number = min(max(page, 1), pages)
    found = uow.find(
        Case, order_by=("urgent_on", "reference"), limit=size, skip=(number - 1) * size
    )
    return BoardPage(board_rows(found, uow=uow, desk=desk), number, pages, cases)


@dataclass(frozen=True, slots=True)
class _Reading:
    """The first page as read: since when, and the database's word and the day that it holds for."""

    began: float
    as_of: tuple[str, date]
    page: BoardPage


class FirstPage:
    """The page that everybody opens: always as it is now, and read once for all who wait for it.

    While the database holds the same it is not read again. It says the same to all who may see the
    board: what each of them may open is no part of it. Its rows go into ``cache`` for other pages.
    """

    def __init__(
        self, units: UnitOfWorkFactory, desk: Desk, cache: SnapshotCache | None = None
    ) -> None:
        self._units, self._desk, self._cache = units, desk, cache
        self._turn = threading.Lock()
        self._last: _Reading | None = None

    def read(self) -> BoardPage:
        """The first page of the board, with everything that was committed before the call."""
        came = time.monotonic()
        with self._turn:
            if self._last is None or self._last.began <= came:
                self._last = self._after(self._last)
            return self._last.page

    def _after(self, last: _Reading | None) -> _Reading:
        began = time.monotonic()
        with self._units() as uow:
            as_of = uow.as_of(), self._desk.today()
            if last and as_of[0] and as_of == last.as_of:
                return replace(last, began=began)
            snapshot = self._cache.open_snapshot(uow, as_of[1]) if self._cache else None
            page = board(uow=uow, desk=self._desk)
            if snapshot:
                snapshot.entries.update({(BoardRow, row.case.id): row for row in page.rows})
            return _Reading(began, as_of, page)


def case_called(reference: str, *, uow: UnitOfWork) -> Case | None:
    """The case with this reference, however it is written."""
    found = uow.find(Case, reference=reference.strip().upper())
    return found[0] if found else None


def board_row(case: Case, *, uow: UnitOfWork, desk: Desk) -> BoardRow:
    """One case as the board shows it."""
    return board_rows([case], uow=uow, desk=desk)[0]


def board_rows(cases: Sequence[Case], *, uow: UnitOfWork, desk: Desk) -> tuple[BoardRow, ...]:
    """Cases as the board shows them, in their order."""
    gathered = _gather([case.id for case in cases], uow, desk)
    return tuple(_row(case, gathered, desk) for case in cases)


@dataclass(frozen=True, slots=True)
class _Gathered:
    """What rows are made of, by case. ``annexes_gone`` are decisions that lost an annex."""

    today: date
    calendar: Calendar
    facts: Mapping[str, list[ClockFact]]
    doubts: Mapping[str, list[Doubt]]
    requests: Mapping[str, list[AgencyRequest]]
    names: Mapping[str, str]
    stages: Mapping[tuple[Any, ...], int]
    deliveries: Mapping[str, Mapping[str, int]]
    decisions: Mapping[str, list[Decision]]
    signatures: Mapping[str, list[Signature]]
    annexes_gone: frozenset[str]
    managed: frozenset[str]
    seats: Mapping[str, Sequence[CaseSeat]]
    progress: Progress
    unapproved: Mapping[str, tuple[str, ...]]
    questioned: Mapping[str, list[QuestionedCopy]]
    annexes: Mapping[str, Sequence[str]]
    held_files: Mapping[tuple[Any, ...], int]

    def in_stage(self, case: str, *stages: WorkStage) -> int:
        """How many standing documents of the case are at one of these stages."""
        return sum(self.stages.get((case, stage), 0) for stage in stages)


def _gather(ids: Sequence[str], uow: UnitOfWork, desk: Desk) -> _Gathered:
    calendar, today = desk.calendar(uow), desk.today()
    requests = uow.find(AgencyRequest, case=ids, order_by="issued_at")
    decisions = uow.find(Decision, case=ids, order_by="made_at", descending=True)
    signed = [one.id for one in decisions]
    signing = {one.case for one in decisions if one.state is DecisionState.OPEN}
    current = [version_id(one.id, one.version) for one in decisions]
    aside = [one.id for one in uow.find(Document, case=ids, state=_SET_ASIDE)]
    facts, versions = uow.find(ClockFact, case=ids), uow.find(DecisionVersion, id=current)
    return _Gathered(
        today,
        calendar,
        facts=by("case", facts),
        doubts=by("case", list_doubts(ids, uow)),
        requests=by("case", requests),
        names=desk.staff.agency_names({one.agency for one in requests}, uow),
        stages=_stages(ids, aside, uow),
        deliveries=_failed_deliveries(ids, uow),
        decisions=by("case", decisions),
        signatures=by("decision", uow.find(Signature, decision=signed, order_by="signed_at")),
        annexes_gone=frozenset(
            one.decision for one in versions if not set(aside).isdisjoint(one.annexes)
        ),
        managed=desk.staff.managed(ids, uow),
        seats={
            case: tuple(open_body(one, desk) for one in seats) if case in signing else seats
            for case, seats in seats_by_case(ids, uow).items()
        },
        progress=Progress.of(ids, set(aside), uow).discount_handed_children(uow, desk),
        unapproved=_unapproved(decisions, versions, facts, uow),
        questioned=by("case", list_questioned_copies(ids, uow)),
        annexes={version.decision: version.annexes for version in versions},
        held_files=uow.tally(WrongFile, ("case",), case=ids, access=FileAccess.HELD),
    )


def _unapproved(
    decisions: Iterable[Decision],
    versions: Iterable[DecisionVersion],
    facts: Iterable[ClockFact],
    uow: UnitOfWork,
) -> Mapping[str, tuple[str, ...]]:
    """Return, for each signed decision whose pack has not left, the annexes that hold it up."""
    facts_by_case = by("case", facts)
    signed = {decision.id for decision in decisions if _has_unsent_pack(decision, facts_by_case)}
    annexes = {one.decision: one.annexes for one in versions if one.decision in signed}
    waiting = waiting_for_people([one for ids in annexes.values() for one in ids], uow)
    references = {key: name.reference for key, name in names_of(waiting, uow).items()}
    return {
        decision: tuple(references.get(annex, "a document") for annex in ids if annex in waiting)
        for decision, ids in annexes.items()
    }


def _list_questioned(
    case: str, decision: Decision | None, gathered: _Gathered
) -> tuple[OpenQuestion, ...]:
    """Return the questions that cannot wait. The Panel's copy counts only if it holds up a pack."""
    unsent_annexes: Sequence[str] = ()
    if decision and not _has_left(decision, gathered.facts.get(case, [])):
        unsent_annexes = gathered.annexes.get(decision.id, ())
    return tuple(
        OpenQuestion(copy.document, copy.reference, copy.audience)
        for copy in gathered.questioned.get(case, ())
        if copy.audience != AudienceKind.PANEL or copy.document in unsent_annexes
    )


def _has_unsent_pack(
    decision: Decision | None, facts_by_case: Mapping[str, Sequence[ClockFact]]
) -> bool:
    if decision is None or decision.state is not DecisionState.COMPLETE:
        return False
    return not _has_left(decision, facts_by_case.get(decision.case, []))


def _was_sending_taken_back(decision: Decision | None, facts: Sequence[ClockFact]) -> bool:
    signed_at, taken_back = decision and decision.completed_at, find_taken_back(facts)
    return any(
        fact.kind is FactKind.PANEL_SENT and signed_at and fact.recorded_at >= signed_at
        for fact in facts
        if fact.id in taken_back
    )


def _has_left(decision: Decision, facts: Iterable[ClockFact]) -> bool:
    """Return whether this decision's pack has gone. That of an earlier decision does not count."""
    if decision.completed_at is None:
        return False
    return bool(decision.receipt) or any(
        fact.kind in WITH_THE_PANEL and fact.recorded_at >= decision.completed_at
        for fact in drop_taken_back(facts)
    )


def _stages(
    ids: Sequence[str], aside: Sequence[str], uow: UnitOfWork
) -> Mapping[tuple[Any, ...], int]:
    """How many documents of each case are at each stage, without those that were set aside.

    One whose passages wait for an officer is also counted under ``_TO_CHOOSE``, and one that
    is not redacted and that nobody is to get under ``_NOT_NEEDED``.
    """
    found = Counter[tuple[Any, ...]]()
    columns = ("case", "stage", "wanted", "to_choose")
    standing = Counter(uow.tally(DocumentProgress, columns, case=ids))
    standing.subtract(uow.tally(DocumentProgress, columns, id=aside))
    for (case, stage, wanted, to_choose), count in standing.items():
        found[case, adjust_stage(WorkStage(stage), wanted=wanted)] += count
        if to_choose and WorkStage(stage).is_sent_on:
            found[case, _TO_CHOOSE] += count
    for_nobody = {key for (key,) in uow.tally(NeedNote, ("id",), case=ids, needed=False)}
    unredacted = uow.tally(
        DocumentProgress, ("case",), id=tuple(for_nobody - set(aside)), stage=WorkStage.PROPOSED
    )
    for (case,), count in unredacted.items():
        found[case, _NOT_NEEDED] = count
    return found


def _failed_deliveries(ids: Sequence[str], uow: UnitOfWork) -> Mapping[str, Mapping[str, int]]:
    """How many deliveries wait for a person, by case and reason."""
    found: dict[str, dict[str, int]] = {}
    for (case, reason), count in uow.tally(DeliveryNote, ("case", "reason"), case=ids).items():
        if reason:
            found.setdefault(case, {})[reason] = count
    return found


def _row(case: Case, gathered: _Gathered, desk: Desk) -> BoardRow:
    gone = case.state is CaseState.DESTROYED
    requests, decisions = gathered.requests.get(case.id, []), gathered.decisions.get(case.id, [])
    facts = [*gathered.facts.get(case.id, []), *implied_facts(requests, decisions)]
    doubts = gathered.doubts.get(case.id, [])
    clocks, times = reckoned(case, facts, doubts, gathered.calendar, desk), Timeline.of(facts)
    asked = [one for one in requests if one.state is not RequestState.CANCELLED]
    over = (
        ("the case is closed" if times.fact(FactKind.CASE_CLOSED) else "the threshold is not met")
        if is_over(times)
        else ""
    )
    late = () if gone or over else tuple(_late(asked, gathered))
    decision, seats = next(iter(decisions), None), gathered.seats[case.id]
    panel = Exchange.of(gathered.progress.records.get(case.id, []))
    signed = [one.completed_at for one in decisions if one.completed_at and not one.is_correction]
    undelivered = gathered.deliveries.get(case.id, {})
    sent_on = next((one.stopped_on for one in clocks if one.code is ClockCode.C5), None)
    not_needed = gathered.stages.get((case.id, _NOT_NEEDED), 0)
    has_unsent_pack = _has_unsent_pack(decision, gathered.facts)
    now = CaseNow(
        not_needed=not_needed,
        days_since_pack=gathered.calendar.working_days(sent_on, gathered.today) if sent_on else 0,
        held_files=gathered.held_files.get((case.id,), 0),
        panel=panel,
        decided_since=bool(signed and panel.answered_at and max(signed) > panel.answered_at),
        clocks=clocks,
        times=times,
        requests=len(asked),
        waiting=sum(one.state is RequestState.OPEN for one in asked),
        overdue=len(late),
        troubled=gathered.in_stage(case.id, *_TROUBLE),
        to_redact=gathered.in_stage(case.id, WorkStage.PROPOSED) - not_needed,
        to_approve=gathered.in_stage(case.id, WorkStage.SUBMITTED),
        to_choose=gathered.stages.get((case.id, _TO_CHOOSE), 0),
        safety_due=gathered.progress.list_safety_dates(case.id),
        decision=_stage(decision),
        on_hold=bool(decision and decision.held_at),
        seats_missing=_missing(decision, seats, gathered) if decision else (),
        annex_gone=decision is not None and decision.id in gathered.annexes_gone,
        destroyed=gone,
        lacks=frozenset(gathered.progress.lacks(case.id, times, seats)),
        questions=gathered.progress.questions({one.id for one in asked}),
        documents=gathered.in_stage(case.id, *WorkStage),
        in_hand=gathered.in_stage(case.id, *_IN_HAND),
        review=gathered.progress.review(case.id),
        parked=sum(undelivered.values()),
        over=over,
        messages=gathered.progress.messages(case.id, *MessageState),
        unanswered=gathered.progress.messages(case.id, *UNANSWERED),
        unapproved=gathered.unapproved.get(decision.id, ()) if decision else (),
        questioned=() if gone else _list_questioned(case.id, decision, gathered),
        has_unsent_pack=has_unsent_pack,
        is_sending_taken_back=has_unsent_pack and _was_sending_taken_back(decision, facts),
        words_block_pack=bool(has_unsent_pack and decision and decision.must_change),
    )
    return BoardRow(
        case=case,
        clocks=() if gone else tuple(ShownClock(one) for one in clocks if one.code in MAIN),
        late=late,
        requests=len(asked),
        answered=sum(one.state.is_answer for one in asked),
        documents=now.documents,
        troubled=now.troubled,
        failed_deliveries=now.parked,
        next=next_step(now),
        managed=gone or case.id in gathered.managed,
        now=None if gone else now,
        mail_blocked=not gone and not ACCOUNT_FAULTS.isdisjoint(undelivered),
    )


def _late(asked: Iterable[AgencyRequest], gathered: _Gathered) -> Iterator[ShownRequest]:
    """The requests without an answer in time; a clock that an answer stopped is not asked."""
    for one in asked:
        if one.state is RequestState.OPEN:
            view = return_clock(one, gathered.today, gathered.calendar)
            if view.state in _LATE:
                yield ShownRequest(one, gathered.names[one.agency], ShownClock(view))


def _stage(decision: Decision | None) -> DecisionState | None:
    """Where it stands for the next step: a complete one that must change is blocked.

    One that the Panel holds is past; a clock that runs all the same is a later notification's.
    """
    if decision is None or decision.receipt:
        return None
    return DecisionState.BLOCKED if decision.must_change else decision.state


def _missing(
    decision: Decision, seats: Sequence[CaseSeat], gathered: _Gathered
) -> tuple[CaseSeat, ...]:
    signed = gathered.signatures.get(decision.id, [])
    return unsigned(seats, [one for one in signed if one.version == decision.version])


# --- requests -------------------------------------------------------------------------------------
def requests_of(case: str, *, uow: UnitOfWork, desk: Desk) -> tuple[ShownRequest, ...]:
    """The requests of a case, oldest first, with their clocks."""
    found = uow.find(AgencyRequest, case=case, order_by="issued_at")
    return shown_requests(found, uow=uow, desk=desk)


def shown_request(request: AgencyRequest, *, uow: UnitOfWork, desk: Desk) -> ShownRequest:
    """One request ready to be shown."""
    return shown_requests([request], uow=uow, desk=desk)[0]


def agency_requests(agency: str, *, uow: UnitOfWork, desk: Desk) -> tuple[ShownRequest, ...]:
    """Return what an agency was asked for, newest first.

    A withdrawn request stays, because the agency's receipt and files are reached through it.
    """
    found = uow.find(AgencyRequest, agency=agency, order_by="issued_at", descending=True)
    known = [request for request in found if request.is_known_to_agency]
    return shown_requests(known, uow=uow, desk=desk)


def shown_requests(
    requests: Sequence[AgencyRequest], *, uow: UnitOfWork, desk: Desk
) -> tuple[ShownRequest, ...]:
    """Requests with their agencies' names and their clocks, in their order."""
    names = desk.staff.agency_names({one.agency for one in requests}, uow)
    calendar, today = desk.calendar(uow), desk.today()
    return tuple(
        ShownRequest(one, names[one.agency], ShownClock(return_clock(one, today, calendar)))
        for one in requests
    )
