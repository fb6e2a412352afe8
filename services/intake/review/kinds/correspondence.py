"""Parallel proceedings, delay notices, and a notice that a person sent another way."""

from dataclasses import replace
from datetime import date, datetime

from services.intake.domain.case_records import (
    CaseRecord,
    Field,
    FieldType,
    Values,
    WrongFields,
)
from services.intake.domain.cases import Case
from services.intake.domain.deadlines.clocks import ClockCode
from services.intake.domain.deadlines.facts import FactKind
from services.intake.domain.dispatch import UNSENT, Dispatch, DispatchState
from services.intake.domain.next_step import Status
from services.intake.domain.step_order import Step, place_after
from services.intake.handlers.case_records import Kind, Link, Notice, Recording, holding, values_of
from services.intake.handlers.deadlines import clocks_of, timeline
from services.intake.handlers.record_dates import Dated
from services.intake.review.handlers.correspondence.dispatch import (
    call_off,
    dispatch,
    stand,
    take_back_sending,
    went_another_way,
)
from services.intake.review.handlers.holds import (
    BOTH,
    CONCLUDED,
    FAMILY,
    NOTHING,
    PROCEEDINGS,
    PROCEEDINGS_TYPES,
    PUBLICATION,
    announce_holds,
)
from services.intake.review.handlers.local_review.commissioned import not_commissioned
from shared.domain.access.policy import Action, Role
from shared.domain.calendar import add_months, local_date
from shared.domain.organisations.bodies import Body

_DELAY = "delay-notice"
_MONTHS_TO_THE_NEXT = 3


def _in_words(day: date) -> str:
    return f"{day.day} {day:%B %Y}"


def _concluded_holds_nothing(values: Values, _: Recording) -> None:
    if values["status"] == CONCLUDED and values["holds"] != NOTHING:
        raise WrongFields({"holds": "Proceedings that have concluded cannot hold anything back"})


def _holding_back(at: Recording) -> Status:
    found = holding(PROCEEDINGS, at.case, at.uow)
    if any(one.outcome != NOTHING for one in found):
        return Status.WAITING
    return Status.DONE if found else Status.IF_NEEDED


def _nothing_to_delay(at: Recording) -> str:
    if timeline(at.case, at.uow).first((FactKind.LCSPR_PUBLISHED, FactKind.NOT_PUBLISHED)):
        return "The review has ended, so there is no delay to explain."
    return not_commissioned(at)


def _due_on(at: Recording) -> date | None:
    clocks = clocks_of(at.uow.get(Case, at.case), at.uow, at.desk)
    return next((one.due.due_on for one in clocks if one.code is ClockCode.C10 and one.due), None)


def _check_delay(values: Values, at: Recording) -> None:
    today, due_on, errors = at.desk.today(), _due_on(at), {}
    forecast = date.fromisoformat(values["forecast_on"])
    if forecast <= today:
        errors["forecast_on"] = "The date must be in the future"
    elif due_on and forecast <= due_on:
        errors["forecast_on"] = f"The date must be after {_in_words(due_on)}, when it is due"
    if values["again"] and date.fromisoformat(values["again"]) <= today:
        errors["again"] = "The date must be in the future"
    if errors:
        raise WrongFields(errors)


def _send_delay(record: CaseRecord, values: Values, at: Recording) -> None:
    """Only the newest notice still goes, and only it leads to a reminder."""
    for one in at.uow.find(CaseRecord, case=at.case, record_kind=_DELAY):
        if one.id == record.id:
            usual = add_months(at.desk.today(), _MONTHS_TO_THE_NEXT)
            at.uow.save(replace(one, due_on=one.due_on or usual))
        else:
            at.uow.save(replace(one, reminded=True))
            call_off(one.id, at)
    details = {name: values[name] for name in ("reason", "forecast_on")} | {"due_on": _due_on(at)}
    to = (Body.PANEL, Body.DFE)
    dispatch(_DELAY, to, at, about=record.id, details=details, fact=FactKind.DELAY_NOTICE)


def _delayed(at: Recording) -> Status:
    sent = holding(_DELAY, at.case, at.uow)
    if _nothing_to_delay(at):
        return Status.DONE if sent else Status.IF_NEEDED
    if not sent:
        due_on = _due_on(at)
        return Status.URGENT if due_on and due_on < at.desk.today() else Status.IF_NEEDED
    if sent[-1].due_on and sent[-1].due_on <= at.desk.today():
        return Status.TO_DO
    return (
        Status.WAITING if at.uow.count(Dispatch, about=sent[-1].id, state=UNSENT) else Status.DONE
    )


def _unsent(at: Recording) -> list[Dispatch]:
    found = at.uow.find(Dispatch, case=at.case, state=UNSENT, order_by="created_at")
    return [one for one in found if stand(one.editions, at.case, one.body, at.uow)]


_NOTICES = Field("notices", "Which did you send?", FieldType.CHOICES, "Choose what you sent")
HOW_SENT = (
    Field("sent_at", "When was it sent?", FieldType.INSTANT, "Enter when it was sent"),
    Field(
        "way",
        "How was it sent?",
        FieldType.CHOICE,
        "Choose how it was sent",
        options=(
            ("email", "By secure email"),
            ("file-transfer", "By a secure file transfer or portal"),
            ("post", "By post or in person"),
        ),
    ),
)


def _asks_which(at: Recording) -> tuple[Field, ...]:
    options = [
        (one.id, f"{one.title}: {one.body.called}", _in_words(local_date(one.created_at)))
        for one in _unsent(at)
    ]
    return (replace(_NOTICES, options=options), *HOW_SENT)


def _list_writing(values: Values, at: Recording) -> list[Step]:
    page = f"/cases/{at.case}/correspondence"
    notices = at.uow.find(Dispatch, id=values["notices"])
    return [Step("The notice was written", notice.created_at, page) for notice in notices]


def _sent(_: CaseRecord, values: Values, at: Recording) -> None:
    when = place_after(datetime.fromisoformat(values["sent_at"]), _list_writing(values, at))
    went_another_way(at.uow.find(Dispatch, id=values["notices"]), when, at)


def _take_back_sent(record: CaseRecord, at: Recording) -> None:
    (values,) = values_of([record], at.desk)
    take_back_sending(at.uow.find(Dispatch, id=values["notices"]), at, is_still_owed=True)


def _all_gone(at: Recording) -> Status:
    states = {state for (state,) in at.uow.tally(Dispatch, ("state",), case=at.case)}
    if DispatchState.STUCK in states:
        return Status.URGENT
    if DispatchState.WAITING in states:
        return Status.WAITING
    return Status.DONE if states else Status.LATER


KINDS = (
    Kind(
        PROCEEDINGS,
        "Parallel proceedings",
        "A trial, an inquest or a family court case can hold back publication, or anything new "
        "for the family. Relatives keep what they have and are not told why. To lift a hold, "
        "change its entry. A hold does not pause the six months: send a delay notice. Until they "
        "have concluded, proceedings also hold the destruction of the case's records.",
        (
            Field(
                "type",
                "What kind of proceedings?",
                FieldType.CHOICE,
                "Choose the kind of proceedings",
                options=tuple(PROCEEDINGS_TYPES.items()),
            ),
            Field(
                "contact",
                "Who is the contact?",
                missing="Enter who the contact is",
                hint="For example, the senior investigating officer and their phone number.",
            ),
            Field(
                "status",
                "Where do they stand?",
                FieldType.CHOICE,
                "Choose where the proceedings stand",
                options=(
                    ("ongoing", "Ongoing"),
                    ("adjourned", "Adjourned"),
                    (CONCLUDED, "Concluded"),
                ),
            ),
            Field(
                "holds",
                "What do they hold back?",
                FieldType.CHOICE,
                "Choose what the proceedings hold back",
                options=(
                    (NOTHING, "Nothing"),
                    (FAMILY, "Anything new for the family", "This includes letters to them."),
                    (
                        PUBLICATION,
                        "Publication",
                        "This includes a published review, and freedom of information.",
                    ),
                    (BOTH, "Publication, and anything new for the family"),
                ),
            ),
            Field(
                "restriction",
                "What must not be disclosed, and who asked for this?",
                FieldType.TEXT,
                hint="For example, a reporting restriction, or a request from the police.",
            ),
        ),
        lifts="What only these proceedings held back can then go to the family or the public.",
        writes=Action.CASE_MANAGE,
        reads=Action.DECISION_SEE,
        many=True,
        done="The proceedings have been recorded.",
        again="Add other proceedings",
        outcome="holds",
        check=_concluded_holds_nothing,
        then=lambda _record, _values, at: announce_holds(at),
        section="publication",
        order=10,
        status=_holding_back,
    ),
    Kind(
        _DELAY,
        "Delay notices",
        "If the review will not be published within six months, tell the Panel and the Secretary "
        "of State why. Lockgate emails them the reason that you choose and the new date. The "
        "review still counts as late, with your reason beside it.",
        (
            Field(
                "reason",
                "Why is it delayed?",
                FieldType.CHOICE,
                "Choose why it is delayed",
                options=(
                    ("criminal-proceedings", "Criminal proceedings"),
                    ("inquest", "Inquest"),
                    ("family-court-proceedings", "Family court proceedings"),
                    ("other-investigation", "Other investigation"),
                    ("change-of-reviewer", "Change of reviewer"),
                    ("complexity-of-the-review", "Complexity of the review"),
                ),
            ),
            Field(
                "forecast_on",
                "When do you now expect to publish?",
                FieldType.DAY,
                "Enter when you now expect to publish",
                ahead=True,
            ),
            Field(
                "evidence",
                "What shows this?",
                FieldType.TEXT,
                hint="For example, the trial date. This is kept here and is not sent.",
            ),
            Field(
                "again",
                "When should we remind you of the next notice?",
                FieldType.DAY,
                hint="Leave this empty for three months from today, which is local practice.",
                ahead=True,
            ),
        ),
        stands="Lockgate emails this notice. Send another to put it right.",
        writes=Action.CASE_MANAGE,
        reads=Action.DECISION_SEE,
        many=True,
        button="Send the delay notice",
        done="The delay notice is being sent. Correspondence shows when it has gone.",
        again="Send another delay notice",
        outcome="reason",
        due="again",
        reminds=Notice("delay-notice-due", (Role.MANAGER,)),
        reminds_while=lambda at: not _nothing_to_delay(at),
        barred=_nothing_to_delay,
        check=_check_delay,
        then=_send_delay,
        section="publication",
        order=11,
        status=_delayed,
    ),
    Kind(
        "sent-another-way",
        "Record that a notice went another way",
        "Lockgate will not send what you record here. A deadline is met once every organisation "
        "has its notice.",
        (_NOTICES, *HOW_SENT),
        writes=Action.CASE_MANAGE,
        reads=Action.DECISION_SEE,
        button="Record as sent",
        done="Lockgate has recorded that this went another way.",
        outcome="way",
        asks=_asks_which,
        about=lambda values, _: values["notices"][0],
        barred=lambda at: "" if _unsent(at) else "No notice is waiting to be sent.",
        dates=(Dated(None, "sent_at", follows=_list_writing),),
        causes=(FactKind.COPIES_SENT, FactKind.NOT_PUBLISHED),
        then=_sent,
        taken_back=_take_back_sent,
        shown_on="/correspondence",
    ),
)
LINKS = (
    Link(
        "Correspondence with national bodies",
        "/cases/{}/correspondence",
        Action.DECISION_SEE,
        "publication",
        order=90,
        status=_all_gone,
    ),
)
