"""The tasks of a case in the order a partnership works, and the one that is next."""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass, field, replace
from datetime import date
from enum import StrEnum
from typing import Protocol

from services.intake.domain.deadlines.clocks import (
    INFORMATION_REQUESTS,
    ClockCode,
    ClockState,
    ClockView,
    headline,
)
from services.intake.domain.deadlines.facts import FactKind, Timeline
from services.intake.domain.deadlines.history import DONE_ELSEWHERE, CaseStep, Done, was_done
from services.intake.domain.decision.decisions import DecisionState
from services.intake.domain.documents.accepted import WorkStage
from services.intake.domain.panel_answers import ANSWERS, LOCAL, Exchange
from shared.domain.calendar import in_words
from shared.domain.copies.audience import AudienceKind


class Place(StrEnum):
    """The part of the case page where the step is done."""

    CLOCKS = "clocks"
    REQUESTS = "requests"
    DOCUMENTS = "documents"
    DECISION = "decision"
    NOWHERE = ""


class Named(Protocol):
    """A seat."""

    @property
    def called(self) -> str:
        """What people call it."""
        ...


@dataclass(frozen=True, slots=True)
class OpenQuestion:
    """A question about a copy that is published, is to be sent, or answered a request."""

    document: str
    reference: str
    audience: str

    @property
    def holds_pack(self) -> bool:
        """Whether the Panel's pack waits for the answer."""
        return self.audience == AudienceKind.PANEL


@dataclass(frozen=True, slots=True)
class CaseNow:
    """What the tasks depend on. ``lacks`` names those that are either done or not, and are not.

    ``in_hand`` counts documents that are being read or wait for approval, ``review`` is how far
    redaction is with the rapid review, ``over`` why the case has ended. ``unapproved`` names the
    documents of a signed pack whose copy for the Panel waits for a person.
    """

    clocks: tuple[ClockView, ...]
    requests: int = 0
    waiting: int = 0
    overdue: int = 0
    troubled: int = 0
    to_redact: int = 0
    decision: DecisionState | None = None
    seats_missing: tuple[Named, ...] = ()
    annex_gone: bool = False
    destroyed: bool = False
    lacks: frozenset[str] = frozenset()
    questions: int = 0
    documents: int = 0
    in_hand: int = 0
    review: WorkStage | None = None
    parked: int = 0
    over: str = ""
    unapproved: tuple[str, ...] = ()
    questioned: tuple[OpenQuestion, ...] = ()
    has_unsent_pack: bool = False
    """Whether the newest signed pack has not left, although an earlier one may have."""
    is_sending_taken_back: bool = False
    """Whether that pack was recorded as sent, and the record was taken back."""
    words_block_pack: bool = False
    """Whether a signed pack has not left, and its own text now shows something that is hidden."""
    messages: int = 0
    unanswered: int = 0
    panel: Exchange = field(default_factory=Exchange)
    decided_since: bool = False
    """Whether the partners have signed a decision since the Panel's last answer."""
    on_hold: bool = False
    to_approve: int = 0
    safety_due: tuple[date, ...] = ()
    """When each immediate safety action that is not done is due."""
    days_since_pack: int = 0
    """Working days since the rapid review was sent to the Panel."""
    held_files: int = 0
    """How many files wait for the manager, because they may be about the wrong child."""
    to_choose: int = 0
    """How many documents that are sent on wait for an officer to choose a relative's passages."""
    times: Timeline = field(default_factory=lambda: Timeline(()))
    not_needed: int = 0
    """How many documents are not redacted because nobody is to get them. ``to_redact`` has none."""

    def clock(self, code: ClockCode) -> ClockView:
        """One of the case's clocks; one that it has not got has not started."""
        absent = ClockView(code, ClockState.NOT_STARTED, applies=False)
        return next((one for one in self.clocks if one.code is code), absent)

    def done(self, code: ClockCode) -> bool:
        """Whether that clock has stopped."""
        return self.clock(code).state is ClockState.STOPPED


@dataclass(frozen=True, slots=True)
class Step:
    """The next step in words, where it is done, and whether it waits for somebody else."""

    words: str
    place: Place
    waits: bool = False
    task: str = ""


class Status(StrEnum):
    """Where a task stands, in the words of the list."""

    URGENT = "Needs attention"
    TO_DO = "To do"
    WAITING = "Waiting"
    OPTIONAL = "Not done"
    IF_NEEDED = "If needed"
    LATER = "Not due yet"
    DONE = "Completed"
    INCOMPLETE = "Incomplete"
    """It can be worked on now, but does not hold up the next step."""


@dataclass(frozen=True, slots=True)
class Task:
    """One task by its name. ``words`` say what is to be done, or what it waits for."""

    name: str
    status: Status
    words: str = ""
    place: Place = Place.CLOCKS


_DUTIES = (Status.URGENT, Status.TO_DO, Status.WAITING)


def next_step(now: CaseNow) -> Step:
    """Return the manager's next step: what is overdue, what she can do, or what she waits for."""
    if now.destroyed:
        return Step("Nothing to do: the records were destroyed", Place.NOWHERE, waits=True)
    duties = [one for one in tasks(now) if one.status in _DUTIES]
    if not duties:
        return Step(f"Nothing to do: {now.over or 'every task is done'}", Place.NOWHERE, waits=True)
    task = min(duties, key=rank_duty)
    return Step(task.words, task.place, task.status is Status.WAITING, task.name)


def rank_duty(task: Task) -> tuple[bool, bool, int]:
    """Return the sort key of a task that is urgent, to do or awaited: the lowest comes first."""
    # Even a problem with redaction must not displace immediate safety or a statutory deadline.
    return task.status is Status.WAITING, task.name == "redact", _DUTIES.index(task.status)


def tasks(now: CaseNow) -> tuple[Task, ...]:
    """Every task that applies to the case."""
    national = now.clock(ClockCode.C10).national
    found = list(_national(now) if national else _start(now))
    if not national and not now.clock(ClockCode.C3).applies:
        found += [*_gathering(now), *_review(now), *_afterwards(now), *_panel(now)]
    if now.clock(ClockCode.C10).state is not ClockState.NOT_STARTED:
        found.append(_local_review(now))
    if now.over:
        found = [replace(one, status=Status.OPTIONAL) if _is_due(one) else one for one in found]
    found = [_apply_history(task, now.times) for task in found]
    if now.messages:  # a reader is owed an answer also when the case is over
        words = f"Answer {_count(now.unanswered, 'message')} from readers"
        found.append(Task("messages", Status.URGENT if now.unanswered else Status.DONE, words))
    found = [*_breaches(now), *found, *_list_information_requests(now)]
    return (*found, _apply_history(_closing(now, found), now.times))


_STEP_OF_TASK = {
    "aware": CaseStep.BECAME_AWARE,
    "threshold": CaseStep.NOTIFIED,
    "notification": CaseStep.NOTIFIED,
    "notify": CaseStep.NOTIFIED,
    "tell": CaseStep.PARTNERS_TOLD,
    "ask": CaseStep.AGENCIES_ASKED,
    "review": CaseStep.RAPID_REVIEW_SENT,
    "decision": CaseStep.DECIDED,
    "sign": CaseStep.DECIDED,
    "pack": CaseStep.RAPID_REVIEW_SENT,
    "panel-answer": CaseStep.PANEL_ANSWERED,
    "publish": CaseStep.REVIEW_FINISHED,
    "close": CaseStep.CLOSED,
}


def _apply_history(task: Task, times: Timeline) -> Task:
    """Return a task as it stands in a case whose earlier steps were done elsewhere."""
    if task.status in {Status.URGENT, Status.WAITING}:
        return task  # Something is under way here, such as a further decision.
    step = _STEP_OF_TASK.get(task.name)
    if step and was_done(step, times) is Done.ELSEWHERE:
        unsigned = ". Lockgate holds no signature for it" if task.name == "sign" else ""
        return replace(task, status=Status.DONE, words=DONE_ELSEWHERE + unsigned)
    is_history = was_done(CaseStep.RAPID_REVIEW_SENT, times) is Done.ELSEWHERE
    if is_history and task.status is Status.OPTIONAL:
        # Nobody has said whether it was done then, so it is called neither done nor not done.
        return replace(task, status=Status.IF_NEEDED)
    return task


def _breaches(now: CaseNow) -> Iterator[Task]:
    """Their hours run also when the case is over, and come before everything else."""
    clocks = [one for one in now.clocks if one.code is ClockCode.C15]
    if first := next((one for one in clocks if one.is_open), None):
        words = f"Report the data breach to the ICO, or record why not. {headline(first)}"
        if now.held_files:
            words += f". Also close or release {_count(now.held_files, 'held file')}"
        yield Task("breaches", Status.URGENT, words)
    elif now.held_files:
        words = f"Close or release {_count(now.held_files, 'held file')}"
        yield Task("breaches", Status.URGENT, words)
    elif clocks:
        yield Task("breaches", Status.DONE)


def _list_information_requests(now: CaseNow) -> Iterator[Task]:
    """One task for all of them, which is due also when the case is over."""
    titles = {one.state: one.title for one in now.clocks if one.code in INFORMATION_REQUESTS}
    urgent = titles.get(ClockState.LATE) or titles.get(ClockState.DUE_TODAY, "")
    running = titles.get(ClockState.RUNNING, "")
    if titles:
        yield _first(
            "information",
            Place.CLOCKS,
            (urgent, Status.URGENT, urgent),
            (running, Status.TO_DO, running),
            (ClockState.NOT_STARTED in titles, Status.WAITING, "Waiting for clarification"),
            (titles, Status.DONE, ""),
        )


def _panel(now: CaseNow) -> Iterator[Task]:
    """The Panel's answer, which a review that is commissioned does not wait for."""
    clock, panel = now.clock(ClockCode.C8), now.panel
    if clock.state is ClockState.NOT_STARTED:
        return
    commissioned = now.clock(ClockCode.C10).state is not ClockState.NOT_STARTED
    if panel.queries:
        words = "Reply to what the Panel asks"
        yield Task("panel-query", Status.URGENT if panel.open_queries else Status.DONE, words)
    yield _first(
        "panel-answer",
        Place.DECISION,
        (panel.answer or clock.ended == FactKind.PANEL_ANSWERED, Status.DONE, ""),
        (commissioned or clock.needless, Status.OPTIONAL, ""),
        (clock.state, Status.WAITING, "Waiting for the Panel's answer"),
    )
    if panel.answer == LOCAL and (now.decided_since or not commissioned):
        words = f"{ANSWERS[LOCAL]}: write and sign a further decision under regulation 11(d)"
        status = Status.DONE if now.decided_since else Status.URGENT
        yield Task("further", status, words, Place.DECISION)


def _is_due(task: Task) -> bool:
    return task.status in _DUTIES or task.status in {Status.LATER, Status.INCOMPLETE}


def _task(name: str, words: str, *, done: bool, due: bool = True, past: bool = False) -> Task:
    """A task that is done or not. It is a duty once it is ``due``, until its time is ``past``."""
    if done:
        return Task(name, Status.DONE)
    if past or not due:
        return Task(name, Status.OPTIONAL if past else Status.LATER)
    return Task(name, Status.TO_DO, words)


def _lacked(now: CaseNow, name: str, words: str, *, due: bool = True, past: bool = False) -> Task:
    return _task(name, words, done=name not in now.lacks, due=due, past=past)


def _notifying(now: CaseNow) -> ClockView:
    death = now.clock(ClockCode.C3)
    return death if death.applies else now.clock(ClockCode.C1)


def _notified(now: CaseNow) -> bool:
    return _notifying(now).state is ClockState.STOPPED and not _notifying(now).needless


def _settled(now: CaseNow) -> bool:
    """Whether the decision has left its authors' hands, so that what led up to it is past."""
    return now.done(ClockCode.C5) or now.decision not in {None, DecisionState.DRAFT}


def _start(now: CaseNow) -> Iterator[Task]:
    clock, sent = _notifying(now), _notified(now)
    aware, duty = clock.state is not ClockState.NOT_STARTED, clock.code.called
    yield _task("aware", "Record when the local authority became aware", done=aware)
    if clock.code is ClockCode.C1:
        yield _lacked(now, "threshold", f"{duty}: first decide on the threshold", past=sent)
    yield _lacked(now, "notification", f"{duty}: first prepare the notification", past=sent)
    yield _task("notify", f"{duty}, then record the reference and the time", done=sent, due=aware)


def _national(now: CaseNow) -> Iterator[Task]:
    """A national review needs a team. It may have a register and requests of its own."""
    yield _lacked(now, "team", "Add a redaction officer and a second reader")
    for task in _gathering(now):
        if task.name in {"register", "ask"} and task.status is not Status.DONE:
            yield replace(task, status=Status.OPTIONAL)
        elif task.name in {"register", "ask", "returns", "redact"}:
            yield task


def _gathering(now: CaseNow) -> Iterator[Task]:
    due, past, told = _notified(now), _settled(now), now.clock(ClockCode.C2)
    ask = _task("ask", "Ask agencies for their records", done=now.requests > 0, due=due, past=past)
    yield _lacked(now, "register", "Add the people to the register", due=due, past=past)
    yield replace(ask, place=Place.REQUESTS)
    yield _lacked(
        now, "seats", "Name who signs for each partner", due=due, past=now.done(ClockCode.C5)
    )
    if told.applies:
        done = now.done(ClockCode.C2) and not told.needless
        yield _task("tell", "Tell the safeguarding partners", done=done, due=due, past=past)
    yield _lacked(now, "team", "Add a redaction officer and a second reader", due=due, past=past)
    yield _first(
        "returns",
        Place.REQUESTS,
        (now.questions, Status.URGENT, f"Answer {_count(now.questions, 'question')} from agencies"),
        (now.overdue, Status.URGENT, f"Chase {_count(now.overdue, 'overdue return')}"),
        (now.waiting, Status.WAITING, f"Waiting for {_count(now.waiting, 'return')} from agencies"),
        (now.requests, Status.DONE, ""),
    )
    yield _redaction(now)


def _redaction(now: CaseNow) -> Task:
    """Return the task of redacting what somebody is to get. The manager only waits for it."""
    under_way = Status.OPTIONAL if now.done(ClockCode.C5) else Status.WAITING
    unfinished = now.to_redact + now.in_hand
    passages = f"Waiting for a relative's passages in {_count(now.to_choose, 'document')}"
    return _first(
        "redact",
        Place.DOCUMENTS,
        (now.troubled, Status.URGENT, f"Check {_count(now.troubled, 'document')} with a problem"),
        (unfinished, under_way, f"Waiting for the redaction of {_count(unfinished, 'document')}"),
        (now.to_choose, under_way, passages),
        (now.not_needed, Status.IF_NEEDED, ""),
        (now.documents, Status.DONE, ""),
    )


def _first(name: str, place: Place, *rows: tuple[object, Status, str]) -> Task:
    """The task as the first row that applies has it; without one it is not due yet."""
    return next(
        (Task(name, status, words, place) for applies, status, words in rows if applies),
        Task(name, Status.LATER, place=place),
    )


_ANEW = {DecisionState.OPEN: "Edit the decision", DecisionState.COMPLETE: "Write a new decision"}
_UNACKNOWLEDGED = "The pack is sent: record the acknowledgement when it comes"
_NEW_PACK = "Waiting for the Panel's receipt of the new pack"
_CHASE_PANEL = "The Panel has not acknowledged the pack: ask whether it arrived"
_ONLY_PRACTICE = "The Panel does not have the pack: it went only to the practice receiver"
_NEVER_SENT = "The Panel does not have the signed pack: say whether Lockgate is to send it"
_ACKNOWLEDGEMENT_DAYS = 2
_COVER = "Everybody has signed: the cover of the pack is being checked"
_CHECKED = "The rapid review is with the redaction officer and the second reader"


def _review(now: CaseNow) -> Iterator[Task]:
    state, past, sent = now.decision, _settled(now), now.done(ClockCode.C5)
    has_asked = now.requests > 0 or was_done(CaseStep.AGENCIES_ASKED, now.times)
    ripe = _notified(now) and has_asked and not now.waiting
    if now.safety_due:
        yield Task("safety", Status.INCOMPLETE, f"{_count(len(now.safety_due), 'action')} not done")
    else:
        yield _lacked(now, "safety", "Record what is done for immediate safety", past=past)
    # A case that ended before any decision, such as a duplicate, has had no rapid review.
    is_in_decision = past and not (state is None and now.clock(ClockCode.C5).needless)
    yield _first(
        "review",
        Place.DECISION,
        (now.review is WorkStage.PROVED or (is_in_decision and not now.review), Status.DONE, ""),
        (sent, Status.OPTIONAL, ""),
        (now.review, Status.WAITING, _CHECKED),
        (ripe and state is None, Status.TO_DO, "Write the rapid review"),
        (now.clock(ClockCode.C5).is_open, Status.INCOMPLETE, ""),
    )
    anew = _ANEW.get(state) if state and now.annex_gone else ""  # nobody can sign it, or send it
    yield _first(
        "decision",
        Place.DECISION,
        (sent, Status.OPTIONAL if now.clock(ClockCode.C5).needless else Status.DONE, ""),
        (anew, Status.URGENT, f"{anew}: an annex was withdrawn or replaced"),
        (
            state is DecisionState.BLOCKED,
            Status.URGENT,
            "Remove the identifying details from the decision, or have a second reader pass them",
        ),
        (
            state is DecisionState.CHECKING,
            Status.WAITING,
            "The decision is being checked for identifying details",
        ),
        (state is DecisionState.WAITING, Status.WAITING, _CHECKED),
        (
            state is DecisionState.DRAFT,
            Status.TO_DO,
            "Finish the decision and send it for checking",
        ),
        (state, Status.DONE, ""),
        (now.review, Status.TO_DO, "Write the decision"),
    )
    if _is_signed_on_hold(now):
        yield Task("hold", Status.URGENT, "Send the signed pack: it is on hold", Place.DECISION)
    elif now.on_hold:
        yield Task("hold", Status.WAITING, "The pack is on hold", Place.DECISION)
    seats = ", ".join(seat.called for seat in now.seats_missing)
    yield _first(
        "sign",
        Place.DECISION,
        (_is_signed_on_hold(now), Status.DONE, ""),
        (
            state is DecisionState.OPEN and not sent,
            Status.WAITING,
            f"Waiting for signatures: {seats}" if seats else _COVER,
        ),
        (state is DecisionState.COMPLETE, Status.DONE, ""),
        (sent and "signed" not in now.lacks, Status.DONE, ""),
        (sent, Status.OPTIONAL, ""),
    )


def _is_signed_on_hold(now: CaseNow) -> bool:
    return now.on_hold and now.decision is DecisionState.OPEN and not now.seats_missing


def _afterwards(now: CaseNow) -> Iterator[Task]:
    review, complete = now.clock(ClockCode.C5), now.decision is DecisionState.COMPLETE
    sent = now.done(ClockCode.C5) and not review.needless
    unheard = sent and "acknowledged" in now.lacks
    held = f"The signed pack cannot be sent: get {', '.join(now.unapproved)} approved"
    paused = ", ".join(question.reference for question in now.questioned if question.holds_pack)
    yield _first(
        "pack",
        Place.DECISION,
        # These also hold for a corrected pack, although the first one stopped the clock.
        (now.words_block_pack, Status.URGENT, "The signed pack waits: see the highlighted words"),
        (paused, Status.URGENT, f"The pack waits for a second reader's answer about {paused}"),
        (now.unapproved, Status.URGENT, f"{held} for the Panel"),
        (
            complete and now.parked and (now.has_unsent_pack or not sent),
            Status.URGENT,
            "Check the correspondence that could not be sent",
        ),
        (now.is_sending_taken_back and not review.needless, Status.URGENT, _NEVER_SENT),
        (sent and now.has_unsent_pack, Status.WAITING, _NEW_PACK),
        (unheard and now.days_since_pack >= _ACKNOWLEDGEMENT_DAYS, Status.URGENT, _CHASE_PANEL),
        (unheard, Status.WAITING, _UNACKNOWLEDGED),
        (sent, Status.DONE, ""),
        (review.needless, Status.OPTIONAL, ""),
        (complete and now.times.fact(FactKind.PACK_REHEARSED), Status.URGENT, _ONLY_PRACTICE),
        (complete, Status.WAITING, "Waiting for the Panel's receipt"),
    )
    words = "Tell the family why, or record why not yet"
    yield _lacked(now, "family", words, due=sent, past=review.needless)


def _local_review(now: CaseNow) -> Task:
    """The review as one task, in the words of what it needs next; its own list has the steps."""
    clock = now.clock(ClockCode.C10)
    if clock.due is None or not clock.is_open:
        return Task("publish", Status.OPTIONAL if clock.needless else Status.DONE)
    notice, copies, check = map(now.clock, (ClockCode.C9, ClockCode.C11, ClockCode.C16))
    pressing = {ClockState.LATE, ClockState.DUE_TODAY}
    urgent = next((one.title for one in (copies, notice, check) if one.state in pressing), "")
    to_set_up = "reviewer" in now.lacks and (clock.national or now.done(ClockCode.C5))
    which = "national" if clock.national else "local"
    words = f"Complete and publish the {which} review by {in_words(clock.due.due_on)}"
    return _first(
        "publish",
        Place.CLOCKS,
        (clock.state is ClockState.LATE, Status.URGENT, words),
        (urgent, Status.URGENT, urgent),
        (copies.is_open, Status.TO_DO, copies.title),
        (notice.is_open, Status.WAITING, "Waiting for the notices about the reviewer to be sent"),
        (to_set_up, Status.TO_DO, "Agree terms of reference and appoint a reviewer"),
        (clock.state, Status.WAITING, words),
    )


def _closing(now: CaseNow, others: Sequence[Task]) -> Task:
    due = not any(one.status in _DUTIES for one in others)
    return _lacked(now, "close", "Close the case", due=due)


def _count(number: int, what: str) -> str:
    return f"{number} {what}{'' if number == 1 else 's'}"
