"""What waits for the signed-in person, in all their roles and across cases."""

from collections import defaultdict
from collections.abc import Callable, Iterator
from dataclasses import dataclass, replace
from datetime import date, datetime
from functools import partial
from urllib.parse import urlencode

from services.intake.domain.case_records import CaseRecord
from services.intake.domain.cases import Case, CaseState
from services.intake.domain.deadlines import due_dates
from services.intake.domain.deadlines.clocks import INFORMATION_REQUESTS, ClockCode, ClockState
from services.intake.domain.decision.decisions import DecisionState
from services.intake.domain.messages import Message
from services.intake.domain.next_step import CaseNow, Status, rank_duty, tasks
from services.intake.domain.requests.asking import RequestState
from services.intake.domain.start.earlier_steps import CONFIRMATION
from services.intake.front import actor
from services.intake.handlers.case_records import Recording, holding, values_of
from services.intake.handlers.thresholds import list_thresholds
from services.intake.review.handlers.decision.marks import doubts_of, has_doubts
from services.intake.review.handlers.decision.page import listed
from services.intake.review.handlers.holds import find_unconfirmed_decision
from services.intake.review.handlers.information_requests.on_record import list_requests
from services.intake.review.handlers.learning import recommendations_and_themes as learning
from services.intake.review.handlers.local_review import fact_checks
from services.intake.review.handlers.local_review.report_drafts import latest_report
from services.intake.review.handlers.messages.agency_questions import UNDECIDED
from services.intake.review.handlers.overview.board import (
    ROWS,
    BoardRow,
    ShownClock,
    agency_requests,
)
from services.intake.review.handlers.overview.progress import AGENCY, owed_answers
from services.intake.review.handlers.panel.panel_cases import panel_cases
from services.intake.review.handlers.panel.unsent_packs import UnsentPack, find_unsent_packs
from services.intake.review.handlers.second_answers import list_second_answers
from services.intake.review.handlers.start.cases import PARTNER_VIEW
from services.intake.review.handlers.start.partners import speakers
from services.intake.review.handlers.start.referrals import REFERRAL
from services.intake.review.handlers.start.register_differences import find_differences
from services.intake.views.calls import Call, list_calls
from services.intake.views.case_list import CaseList
from services.intake.views.destructions import list_awaited_destructions
from services.intake.views.restore_holds import load_own_holds
from services.intake.views.review_tasks import list_steps
from services.intake.views.slips import list_slips
from shared.domain.access.policy import Action, Role, Target
from shared.domain.calendar import local_date
from shared.domain.copies.audience import name_audiences
from shared.records.restore_holds import HoldKind
from shared.sealed.sealed_text import ignore_destroyed_key
from shared.web.access.guard import may, subject

_HELD_PEOPLE = {
    HoldKind.PERSON: "Confirm the case's people after the restore",
    HoldKind.LINK: "Check the links that a deactivated account made",
}
_AFTER_THE_REPORT = frozenset({"publication", "learning"})
_OVERVIEWS = ("/drafts", "/publishing")
"""Pages of a review whose status repeats that of one of its steps."""


@dataclass(frozen=True, slots=True)
class Duty:
    """One thing to do, at an ``address`` or on the page of a ``task`` of the case's list."""

    words: str
    address: str = ""
    status: Status = Status.TO_DO
    due_on: date | None = None
    task: str = ""
    caution: str = ""
    quotes_from: str = ""
    """Where the page fetches the words of a record that the duty is about."""


_LATE_PACK = Duty("The signed pack has not gone to the Panel", status=Status.URGENT, task="sign")


@dataclass(frozen=True, slots=True)
class CaseDuties:
    """A person's duties on one case. Recommendations have no ``case``: owners may not know it."""

    case: Case | None
    duties: list[Duty]
    clock: ShownClock | None = None
    heading: str = "A recommendation"
    """What stands in place of a case's reference."""

    @property
    def waits(self) -> bool:
        """Whether only other people can act."""
        return all(one.status is Status.WAITING for one in self.duties)

    def rank(self, today: date) -> tuple[date, str]:
        """The sort key: the nearest date, which for anything urgent is today at the latest."""
        days = [one.due_on for one in self.duties if one.due_on]
        days += [today for one in self.duties if one.status is Status.URGENT]
        days += [self.clock.view.due.due_on] if self.clock and self.clock.view.due else []
        return min(days, default=date.max), self.case.reference if self.case else ""


def list_duties(cases: CaseList) -> list[CaseDuties]:
    """Everything that waits for the signed-in person, most urgent first."""
    found = [*_list_own_cases(cases), *_list_recommendations(cases)]
    found = _add_held_people(_add_second_answers(found, cases), cases)
    if may(Action.CASE_OPEN):
        found += cases.snapshot.load("unmanaged", lambda: list(_list_unmanaged(cases)))
    if may(Action.REQUEST_SEE, Target(agency=subject().agency)):
        found += _list_requests(cases)
    if may(Action.PACK_COLLECT):
        found += _list_unanswered_packs(cases)
    today = cases.desk.today()
    return sorted((one for one in found if one.duties), key=lambda one: one.rank(today))


def find_next_duty(cases: CaseList, row: BoardRow) -> Duty | None:
    """Return the signed-in person's own next step on a case, or None if they have none.

    A manager always has one, although it may be to wait.
    """
    if row.now is None:
        return None
    case = row.case.id
    roles = {Role(held.role) for held in subject().memberships if held.case == case}
    managers_step = None
    if Role.MANAGER in roles:
        status = next(
            (task.status for task in tasks(row.now) if task.name == row.next.task), Status.WAITING
        )
        managers_step = Duty(row.next.words, status=status, task=row.next.task)
        if not row.next.waits:
            return managers_step
    other_roles = roles - {Role.MANAGER}
    if not other_roles:
        return managers_step
    at = Recording(case, actor(), cases.uow, cases.desk, subject=subject())
    read = partial(_list_case_duties, row, row.now, at, other_roles)
    duties = cases.snapshot.load((find_next_duty, case, at.subject), read)
    return next((duty for duty in duties if duty.status is not Status.WAITING), managers_step)


def _list_own_cases(cases: CaseList) -> Iterator[CaseDuties]:
    roles = defaultdict[str, set[Role]](set)
    for held in subject().memberships:
        roles[held.case].add(held.role)
    managed = tuple(one for one in roles if Role.MANAGER in roles[one])
    late = _find_late_packs(cases, managed)
    calls = cases.snapshot.load((Call, managed), lambda: list_calls(managed, cases.uow, cases.desk))
    rows = list(cases.load_rows(roles))
    live = {one.case.id for one in rows if one.now and not (one.now.over or one.now.destroyed)}
    compared = tuple(one for one in managed if one in live)
    differences = cases.snapshot.load(
        (find_differences, compared), lambda: find_differences(compared, cases.uow, cases.desk)
    )
    slips = cases.snapshot.load(
        (list_slips, managed), lambda: list_slips(managed, cases.uow, cases.desk.vault)
    )
    destructions = cases.snapshot.load(
        (list_awaited_destructions, subject()),
        lambda: list_awaited_destructions(subject(), cases.uow),
    )
    for row in rows:
        if row.now is None:
            continue
        at = Recording(row.case.id, actor(), cases.uow, cases.desk, subject=subject())
        read = partial(_list_case_duties, row, row.now, at, roles[at.case])
        clock = row.nearest_clock if may(Action.CASE_SEE, Target(case=at.case)) else None
        duties = cases.snapshot.load((Duty, at.case, at.subject), read)
        first = [_LATE_PACK] if at.case in late else []
        page = f"/cases/{at.case}/notification-pack"
        first += [Duty(one, page, Status.URGENT) for one in differences.get(at.case, ())]
        first += [_describe_call(one) for one in calls if one.guest.case == at.case]
        urgent = [slip for slip in slips if slip.case == at.case and slip.is_urgent]
        if not row.now.destroyed:
            first += [Duty(slip.words, slip.address, Status.URGENT) for slip in urgent]
            first += [Duty(words, link) for case, words, link in destructions if case == at.case]
        if first:
            duties = [*first, *(one for one in duties if one.status is not Status.WAITING)]
        yield CaseDuties(row.case, duties, clock)


def _add_second_answers(found: list[CaseDuties], cases: CaseList) -> list[CaseDuties]:
    """Put first the answers for which a colleague waits, also on a case that is over."""
    own_cases = sorted({held.case for held in subject().memberships})
    asked = defaultdict[str, list[Duty]](list)
    for answer in list_second_answers(subject().person, own_cases, cases.uow, cases.desk):
        asked[answer.case].append(Duty(answer.words, answer.address))
    rows = [CaseDuties(None, asked[""], heading="Every case")] if "" in asked else []
    for row in found:
        if row.case and row.case.id in asked and row.case.state is not CaseState.DESTROYED:
            others = [duty for duty in row.duties if duty.status is not Status.WAITING]
            rows.append(replace(row, duties=[*asked[row.case.id], *others]))
        else:
            rows.append(row)
    return rows


def _add_held_people(found: list[CaseDuties], cases: CaseList) -> list[CaseDuties]:
    """Put first the people who wait for this manager. On a case that goes on, that is urgent."""
    holds = [hold for hold in load_own_holds(cases) if hold.what in _HELD_PEOPLE]
    held = {hold.case: hold.what for hold in holds}
    rows = {row.case.id: row for row in found if row.case and row.case.id in held}
    added = []
    for on_board in cases.load_rows(held) if held else ():
        case = on_board.case
        is_live = on_board.now is not None and not on_board.now.over
        status = Status.URGENT if is_live else Status.TO_DO
        duty = Duty(_HELD_PEOPLE[held[case.id]], f"/after-restore#{case.id}", status)
        row = rows.get(case.id, CaseDuties(case, []))
        others = [other for other in row.duties if other.status is not Status.WAITING]
        added.append(replace(row, duties=[duty, *others]))
    return [*(row for row in found if not row.case or row.case.id not in held), *added]


def _describe_call(call: Call) -> Duty:
    """A call with a safe time is not marked urgent, which would press for it at any time."""
    return Duty(
        f"Ring {call.whom} with a code",
        f"/cases/{call.guest.case}/guests/{call.guest.id}",
        Status.TO_DO if call.safe_time else Status.URGENT,
        caution=call.safe_time and f"Only at their safe times: {call.safe_time}",
    )


def _find_late_packs(cases: CaseList, managed: tuple[str, ...]) -> set[str]:
    """The cases with one. Lateness is never cached: a pack becomes late while nothing changes."""
    packs = cases.snapshot.load(
        (UnsentPack, managed), lambda: find_unsent_packs(cases.uow, managed)
    )
    return {one.decision.case for one in packs if one.is_late(cases.desk.clock.now())}


def _list_case_duties(row: BoardRow, now: CaseNow, at: Recording, roles: set[Role]) -> list[Duty]:
    found = list(_list_for_manager(row, now)) if Role.MANAGER in roles else []
    found = [_add_deadline(duty, at) if duty.task == "aware" else duty for duty in found]
    if Role.MANAGER in roles and now.unanswered and not now.destroyed:
        questions = _list_questions_to_pass_on(at)
        has_others = len(questions) < now.unanswered
        found = [*(one for one in found if has_others or one.task != "messages"), *questions]
    asked = not now.destroyed and any(
        one.code in INFORMATION_REQUESTS and not one.stopped_on for one in now.clocks
    )
    if asked:
        found += _list_information_requests(at)
    if asked and now.over:
        for role in sorted(roles & {Role.REDACTION_OFFICER, Role.REDACTION_APPROVER}):
            found += _BY_ROLE[role](now, at)
    found = [*_list_open_questions(now, at, roles), *found]
    if not now.over:
        found += [one for role, find in _BY_ROLE.items() if role in roles for one in find(now, at)]
        found += _list_review_steps(now, at)
    return [one for one in found if one.status is not Status.WAITING] or found


def _list_open_questions(now: CaseNow, at: Recording, roles: set[Role]) -> Iterator[Duty]:
    """Yield them for all who can act, also after the case is over: a report stays online."""
    redacts = not roles.isdisjoint({Role.REDACTION_OFFICER, Role.REDACTION_APPROVER})
    if redacts and now.unapproved and not now.over:
        words = f"The Panel's pack waits for {', '.join(now.unapproved)} to be approved"
        yield Duty(words, f"/redaction/cases/{at.case}/board", Status.URGENT)
    for question in sorted(now.questioned, key=lambda question: not question.holds_pack):
        document, quotes_from = f"/redaction/documents/{question.document}", ""
        if question.holds_pack:
            if not redacts:
                continue  # The manager has it as the pack's own task.
            words = f"The Panel's pack waits: {question.reference} shows words that are now hidden"
            quotes_from = f"{document}/pausing-words"
        elif redacts or Role.MANAGER in roles:
            whom = name_audiences([question.audience])
            words = f"There is a new question about the copy of {question.reference} for {whom}"
        else:
            continue
        address = f"/redaction/cases/{at.case}/board"
        if Role.REDACTION_APPROVER in roles:
            query = urlencode({"audience": question.audience})
            address = f"{document}/release?{query}"
        elif redacts:
            address = document  # An officer cannot answer, but there she can redact the words.
        yield Duty(words, address, Status.URGENT, quotes_from=quotes_from)


def _list_for_manager(row: BoardRow, now: CaseNow) -> Iterator[Duty]:
    if row.mail_blocked:
        yield Duty("Emails are not being sent: see why", "/deliveries/", Status.URGENT)
    elif row.failed_deliveries:
        # No email can tell her of this.
        address = f"/deliveries/cases/{row.case.id}"
        yield Duty("An email or notice has not been sent: see why", address, Status.URGENT)
    due = [
        task for task in tasks(now) if task.status is Status.URGENT or task.name == row.next.task
    ]
    for task in sorted(due, key=rank_duty):
        if task.name == "information":
            continue  # each request has a line of its own
        # The five days may be running, though no clock can show it yet.
        status = Status.URGENT if task.name == "aware" else task.status
        yield Duty(task.words, status=status, task=task.name)
    if now.safety_due and not now.over:
        yield Duty("Follow up the safety actions", due_on=min(now.safety_due), task="safety")


def _list_questions_to_pass_on(at: Recording) -> list[Duty]:
    return [
        Duty(
            f"Pass on or decline the reviewer\u2019s question about {one.citation}",
            f"/questions/{one.id}",
            Status.URGENT,
        )
        for one in at.uow.find(Message, case=at.case, state=UNDECIDED, order_by="sent_at")
        if one.passage
    ]


def _list_information_requests(at: Recording) -> Iterator[Duty]:
    for one in (one for one in list_requests(at) if not one.clock.stopped_on):
        due_on = one.clock.due.due_on if one.clock.due else None
        if at.manages:
            status = Status.TO_DO if due_on else Status.WAITING
            yield Duty(one.clock.title, status=status, due_on=due_on, task="information")
        if due_on and one.may_get_documents and may(Action.REDACTION_SEE, Target(case=at.case)):
            query = urlencode({"request": one.id, "audience": one.audience})
            yield Duty(
                f"Prepare the documents for {one.title.lower()}",
                f"/redaction/cases/{at.case}/schedule?{query}",
                Status.WAITING if one.schedule else Status.TO_DO,
                due_on,
            )


def _list_for_partner(now: CaseNow, at: Recording) -> Iterator[Duty]:
    if _is_asked_for_view(at):
        yield Duty("Give your view on the threshold", task="threshold", status=Status.URGENT)
    unconfirmed = find_unconfirmed_decision(at.case, at.uow)
    if unconfirmed and unconfirmed.recorded_by != at.by:
        yield Duty("Confirm the earlier decision", f"/cases/{at.case}/{CONFIRMATION}")
    if now.decision is DecisionState.OPEN and any(
        one.to_sign for one in listed([at.case], at.by, at.uow, at.desk)
    ):
        yield Duty("Read and sign the decision", task="sign", status=Status.URGENT)


def _is_asked_for_view(at: Recording) -> bool:
    """Whether views were asked for, and neither this seat's view nor a decision has come since."""
    asked = holding("views-wanted", at.case, at.uow)
    seat = speakers(at.case, at.uow, at.desk).get(at.by) if asked else None
    if seat is None:
        return False
    answered = [one.recorded_at for one in holding(PARTNER_VIEW, at.case, at.uow, about=seat.value)]
    answered += [one.recorded_at for one in list_thresholds(at.case, at.uow)]
    return all(one < asked[-1].recorded_at for one in answered)


def _list_for_officer(now: CaseNow, at: Recording) -> Iterator[Duty]:
    board = f"/redaction/cases/{at.case}/board"
    if now.troubled:
        yield Duty(f"Check documents with a problem ({now.troubled})", board, Status.URGENT)
    if now.to_redact:
        yield Duty(f"Redact documents ({now.to_redact})", board)
    if now.to_choose:
        yield Duty(f"Choose passages for relatives ({now.to_choose})", board)


def _list_for_approver(now: CaseNow, at: Recording) -> Iterator[Duty]:
    if has_doubts(at.case, at.uow):
        address = f"/cases/{at.case}/decision/second-reading"
        duty = Duty("Check the highlighted words", address, Status.URGENT)
        if now.words_block_pack:
            doubts = doubts_of(at.case, by=at.by, uow=at.uow, desk=at.desk)
            quoted = ", ".join(dict.fromkeys(f"\u201c{doubt.words}\u201d" for doubt in doubts))
            duty = replace(duty, caution=f"The Panel's pack waits for your answer about {quoted}")
        yield duty
    if now.to_approve:
        yield Duty(
            f"Approve redacted documents ({now.to_approve})", f"/redaction/cases/{at.case}/board"
        )


_BY_ROLE: dict[Role, Callable[[CaseNow, Recording], Iterator[Duty]]] = {
    Role.SIGNATORY: _list_for_partner,
    Role.REDACTION_OFFICER: _list_for_officer,
    Role.REDACTION_APPROVER: _list_for_approver,
}


def _list_review_steps(now: CaseNow, at: Recording) -> Iterator[Duty]:
    target = Target(case=at.case)
    commissioned = now.clock(ClockCode.C10).state is not ClockState.NOT_STARTED
    if not commissioned or not may(Action.REVIEW_SEE, target):
        return
    reported = latest_report(at.case, at.uow)
    for step in list_steps(at, target):
        early = step.section in _AFTER_THE_REPORT and not reported
        due = step.status is Status.TO_DO and not early and not step.address.endswith(_OVERVIEWS)
        if step.section != "panel" and (due or step.status is Status.URGENT):
            yield Duty(step.title, step.address, Status.TO_DO if due else Status.URGENT)


def _list_unmanaged(cases: CaseList) -> Iterator[CaseDuties]:
    found = cases.find_cases("unmanaged")[:ROWS]
    referred = cases.uow.tally(CaseRecord, ("case",), case=found, record_kind="referral")
    for row in cases.load_rows(found):
        if row.now and not row.now.over:
            words = (
                "Read the referral"
                if (row.case.id,) in referred
                else "Assign this case to a manager"
            )
            duty = Duty(words, f"/cases/{row.case.id}/take-on", Status.URGENT)
            if row.nearest_clock is None:
                duty = _add_deadline(duty, Recording(row.case.id, actor(), cases.uow, cases.desk))
            yield CaseDuties(row.case, [duty], row.nearest_clock)


def _add_deadline(duty: Duty, at: Recording) -> Duty:
    """Give a duty the last day for notifying the Panel, as far as the case's referral shows it.

    The days run from when the local authority knew, whether or not anybody has recorded that.
    """
    with ignore_destroyed_key():
        for record in holding(REFERRAL.name, at.case, at.uow):
            (referral,) = values_of([record], at.desk)
            if referral.get("aware_at"):
                aware_at = datetime.fromisoformat(referral["aware_at"])
                counted = "from when the referral says that the local authority was told."
            else:
                aware_at = record.recorded_at
                counted = "from the referral. It is sooner if the local authority knew earlier."
            due = due_dates.notification(local_date(aware_at), at.desk.calendar(at.uow))
            caution = f"This is the deadline for notifying the Panel, counted {counted}"
            return replace(duty, due_on=due.due_on, caution=caution)
    return duty


def _list_requests(cases: CaseList) -> Iterator[CaseDuties]:
    uow = cases.uow
    listed = agency_requests(subject().agency, uow=uow, desk=cases.desk)
    shown = [asked for asked in listed if asked.request.state is not RequestState.CANCELLED]
    ids = tuple({one.request.case for one in shown})
    live = {one.id: one for one in uow.find(Case, id=ids, state=CaseState.OPEN)}
    questions = uow.find(
        CaseRecord, case=ids, record_kind="question", holds=True, order_by="recorded_at"
    )
    owed = owed_answers(questions, uow)
    checked = uow.tally(CaseRecord, ("case",), case=ids, record_kind=fact_checks.ASKED)
    for one in (one for one in shown if one.request.case in live):
        at = Recording(one.request.case, actor(), uow, cases.desk, one.request.id)
        address, is_open = f"/requests/{at.request}", one.request.state is RequestState.OPEN
        what = (
            "a question about your document" if one.request.question else "the request for records"
        )
        duties = [Duty(f"Answer {what}", address)] if is_open else []
        if owed.get(at.request) == AGENCY:
            duties.append(Duty("Answer a question", f"{address}/question", Status.URGENT))
        check = fact_checks.fact_check(at) if (at.case,) in checked else None
        replies = fact_checks.replies(check, at) if check else []
        if check and check.files and not any(r.confirmed or r.comments for r in replies):
            duties.append(Duty("Check the draft report", f"{address}/draft", due_on=check.due_on))
        yield CaseDuties(live[at.case], duties, one.clock if is_open else None)


def _list_unanswered_packs(cases: CaseList) -> Iterator[CaseDuties]:
    packs = {one.id: one.exchange for one in panel_cases(cases.uow) if not one.exchange.answer}
    for case in cases.uow.find(Case, id=tuple(packs)):
        duty = Duty("Give the Panel's answer", f"/cases/{case.id}/panel-answer")
        if packs[case.id].open_queries:
            duty = Duty(packs[case.id].in_words, f"/cases/{case.id}/panel-query", Status.WAITING)
        yield CaseDuties(case, [duty])


def _list_recommendations(cases: CaseList) -> Iterator[CaseDuties]:
    uow, person = cases.uow, subject().person
    own = uow.find(CaseRecord, record_kind=learning.RECOMMENDATION, outcome=person, holds=True)
    live = uow.find(Case, id=tuple({one.case for one in own}), state=CaseState.OPEN)
    for one in learning.recommendations(uow, case=[case.id for case in live]):
        if one.owner == person and one.state is learning.State.OPEN:
            address = f"/recommendations/{one.record.id}"
            yield CaseDuties(None, [Duty("Report your progress", address, due_on=one.due_on)])
