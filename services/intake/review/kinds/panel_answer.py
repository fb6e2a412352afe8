"""The Panel's answer to a rapid review, its queries, and the partnership's replies.

The secretariat enters them, or the manager records them from the Panel's letter.
"""

from dataclasses import replace

from services.intake.domain import panel_answers
from services.intake.domain.case_records import (
    CaseRecord,
    Field,
    FieldType,
    Values,
)
from services.intake.domain.deadlines.facts import WITH_THE_PANEL, FactKind
from services.intake.domain.next_step import Status
from services.intake.domain.panel_answers import ANSWERS, LOCAL, Exchange
from services.intake.handlers.case_records import Kind, Recording, holding
from services.intake.handlers.deadlines import timeline
from services.intake.handlers.record_dates import Dated
from services.intake.notices import send_notice
from shared.domain.access.policy import Action
from shared.domain.document_names import PANEL_LETTER

_DAY = Field("answered_on", "What is its date?", FieldType.DAY, "Enter the date")
_LETTER = Field("letter", "The Panel's letter", FieldType.FILE, purpose=PANEL_LETTER)


def _manages(at: Recording) -> bool:
    return at.by in at.desk.staff.managers(at.case, at.uow)


def _with_letter(fields: tuple[Field, ...], at: Recording) -> tuple[Field, ...]:
    """The manager has to show the letter; the secretariat speaks for itself."""
    if _manages(at):
        return (*fields[:-1], replace(_LETTER, missing="Choose the file of the Panel's letter"))
    return fields


def _not_sent(at: Recording) -> str:
    if timeline(at.case, at.uow).first(WITH_THE_PANEL):
        return ""
    return "The pack has not been sent yet. If it went another way, record that first."


def _tell_partnership(record: CaseRecord, _values: Values, at: Recording) -> None:
    partners = dict(at.desk.staff.signatories(at.case, at.uow))
    people = {*at.desk.staff.managers(at.case, at.uow), *partners} - {at.by}
    notice = "panel-suggests-review" if record.outcome == LOCAL else record.record_kind
    send_notice(notice, at.case, record.id, at.uow, people=people)


def _tell_who_asked(record: CaseRecord, _: Values, at: Recording) -> None:
    asked = at.uow.get(CaseRecord, record.about).recorded_by
    if asked not in at.desk.staff.managers(at.case, at.uow):
        send_notice(record.record_kind, at.case, record.id, at.uow, people=[asked])


def _answer(at: Recording) -> Status:
    if holding(panel_answers.ANSWER, at.case, at.uow):
        return Status.DONE
    return Status.LATER if _not_sent(at) else Status.WAITING if _manages(at) else Status.TO_DO


def _queries(at: Recording) -> Status:
    kinds = panel_answers.KINDS
    found = Exchange.of(at.uow.find(CaseRecord, case=at.case, record_kind=kinds, holds=True))
    if found.open_queries:
        return Status.URGENT
    return Status.DONE if found.queries else Status.IF_NEEDED


ANSWER: Kind = Kind(
    panel_answers.ANSWER,
    "The Panel's answer",
    "Record the Panel's response to the rapid review. If it suggests a local review, the "
    "partners must "
    "consider that and make a further decision (regulation 11(d)).",
    (
        Field(
            "answer",
            "What is the answer?",
            FieldType.CHOICE,
            "Choose the Panel's answer",
            options=tuple(ANSWERS.items()),
        ),
        _DAY,
        Field(
            "words", "The Panel's reasons or comments", FieldType.TEXT, hint="Do not name anybody."
        ),
        _LETTER,
    ),
    writes=Action.PANEL_ANSWER,
    reads=Action.PANEL_ANSWER_SEE,
    many=True,
    button="Record the answer",
    done="The answer has been recorded. The partnership is told by email.",
    again="Record a later answer",
    outcome="answer",
    asks=lambda at: _with_letter(ANSWER.fields, at),
    barred=_not_sent,
    dates=(Dated(FactKind.PANEL_ANSWERED, _DAY.name),),
    then=_tell_partnership,
    section="panel",
    order=1,
    status=_answer,
)

QUERY: Kind = Kind(
    panel_answers.QUERY,
    "Queries from the Panel",
    "These are the questions that the Panel asks before it answers, with the partnership's "
    "replies.",
    (
        Field(
            "words",
            "What does the Panel ask?",
            FieldType.TEXT,
            "Enter what the Panel asks",
            hint="Use labels such as Child A instead of names.",
        ),
        _DAY,
        _LETTER,
    ),
    writes=Action.PANEL_ANSWER,
    reads=Action.PANEL_ANSWER_SEE,
    many=True,
    button="Record the query",
    done="The query has been recorded. The partnership is told by email.",
    again="Record another query",
    asks=lambda at: _with_letter(QUERY.fields, at),
    barred=_not_sent,
    dates=(Dated(FactKind.PANEL_ANSWERED, _DAY.name),),
    then=_tell_partnership,
    section="panel",
    order=2,
    status=_queries,
)

REPLY = Kind(
    panel_answers.REPLY,
    "Reply to a query from the Panel",
    "The secretariat can read your reply here once Lockgate has checked that it does not "
    "identify anybody. If the query "
    "came by letter, send your reply the same way as well.",
    (
        Field(
            "words",
            "What is your reply?",
            FieldType.TEXT,
            "Enter your reply",
            hint="Use labels such as Child A instead of names.",
        ),
    ),
    stands="The secretariat can already read it. Change it, or send another reply.",
    writes=Action.REVIEW_WRITE,
    reads=Action.PANEL_ANSWER_SEE,
    many=True,
    button="Send the reply",
    done="Your reply has been recorded.",
    answers=QUERY.name,
    then=_tell_who_asked,
)

KINDS = (ANSWER, QUERY, REPLY)
