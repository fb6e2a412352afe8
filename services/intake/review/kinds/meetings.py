"""Meetings and practitioner events, with their papers and actions."""

from dataclasses import replace
from datetime import datetime

from services.intake.domain.case_records import (
    CaseRecord,
    Field,
    FieldType,
    Values,
    WrongFields,
)
from services.intake.domain.next_step import Status
from services.intake.handlers.case_records import (
    Kind,
    Notice,
    Recording,
    holding,
    unanswered,
    values_of,
)
from services.intake.notices import send_notice
from services.intake.review.handlers.learning.owners import (
    ACTION,
    ACTION_DONE,
    check_owner,
    on_case,
    owner_field,
)
from services.intake.review.handlers.local_review.commissioned import not_commissioned
from shared.domain.access.policy import Action, Role
from shared.domain.calendar import in_words, local_date
from shared.domain.document_names import MEETING_PAPER

_MEETING = "meeting"
_TEAM = (Role.MANAGER, Role.SIGNATORY, Role.REVIEWER)
_LABELS = "Use roles and labels instead of names."
_SORT = Field(
    "sort",
    "What sort of meeting?",
    FieldType.CHOICE,
    "Choose the sort of meeting",
    options=(
        ("review-meeting", "Review meeting"),
        ("practitioner-event", "Practitioner event"),
        ("other", "Other meeting"),
    ),
)
_WHICH = Field("meeting", "Which meeting?", FieldType.CHOICE, "Choose the meeting")
_PAPER = Field(
    "paper",
    "The document",
    FieldType.FILE,
    "Choose a file",
    hint="For example, the agenda or the notes.",
    purpose=MEETING_PAPER,
)
_WHAT = Field("what", "What must be done?", FieldType.TEXT, "Enter what must be done", _LABELS)
_OWNER = Field("owner", "Who owns it?", FieldType.CHOICE, "Choose who owns the action")
_DUE = Field("due", "By when?", FieldType.DAY, "Enter the date for the action", ahead=True)


def _which(at: Recording) -> Field:
    """A meeting is called by its sort and day, and keeps its first id when it is changed."""
    found = at.uow.find(CaseRecord, case=at.case, record_kind=_MEETING, order_by="recorded_at")
    before = {one.id: one.replaces for one in found}
    held = [one for one in found if one.holds]
    options = []
    for record, values in zip(held, values_of(held, at.desk), strict=True):
        first = record.id
        while before[first]:
            first = before[first]
        day = in_words(local_date(datetime.fromisoformat(values["held_at"])))
        options.append((first, f"{_SORT.words(values['sort'])}, {day}"))
    return replace(_WHICH, options=options)


def _no_meeting(at: Recording) -> str:
    return not_commissioned(at) or (
        "" if holding(_MEETING, at.case, at.uow) else "Add the meeting first."
    )


def _tell_owner(record: CaseRecord, _: Values, at: Recording) -> None:
    if record.outcome != at.by:
        to = [record.outcome]
        send_notice(
            "meeting-action-given", at.case, record.id, at.uow, people=to, due_on=record.due_on
        )


def _check_done(values: Values, at: Recording) -> None:
    owner = at.uow.get(CaseRecord, values["to"]).outcome
    if at.by not in {owner, *on_case(at, Role.MANAGER)}:
        raise WrongFields({"to": "Only its owner or the manager can say that an action is done"})


def _actions(at: Recording) -> Status:
    waiting = unanswered(ACTION, ACTION_DONE, at.case, at.uow)
    if any(one.due_on and one.due_on < at.desk.today() for one in waiting):
        return Status.URGENT
    if waiting:
        return Status.TO_DO if any(one.outcome == at.by for one in waiting) else Status.WAITING
    return Status.DONE if holding(ACTION, at.case, at.uow) else Status.IF_NEEDED


KINDS = (
    Kind(
        _MEETING,
        "Meetings and practitioner events",
        "The manager, the partners and the reviewer are told by email. Invite practitioners "
        "through their agencies. They come to learn, without fear of blame.",
        (
            _SORT,
            Field("held_at", "When?", FieldType.INSTANT, "Enter when it is held", ahead=True),
            Field("place", "Where?", hint="For example, online."),
            Field("purpose", "What is it for?", FieldType.TEXT, "Enter what it is for", _LABELS),
            Field("invited", "Who takes part?", FieldType.TEXT, hint="Roles, and not names."),
        ),
        writes=Action.REVIEW_CONDUCT,
        reads=Action.REVIEW_SEE,
        many=True,
        button="Save the meeting",
        done="The meeting is saved.",
        again="Add another meeting",
        outcome="sort",
        tells=Notice("meeting-arranged", _TEAM),
        barred=not_commissioned,
        section="work",
        order=30,
    ),
    Kind(
        MEETING_PAPER,
        "Documents for meetings",
        "Each document is redacted and approved in the usual way. Then its readers find it with "
        "their other documents.",
        (_WHICH, _PAPER),
        stands="Its file is a document now. Upload a new version, or withdraw the document.",
        writes=Action.REVIEW_CONDUCT,
        reads=Action.REVIEW_SEE,
        many=True,
        button="Upload the document",
        done="The document has been sent for redaction.",
        again="Upload another document",
        asks=lambda at: (_which(at), _PAPER),
        barred=_no_meeting,
        section="work",
        order=31,
        status=lambda at: (
            Status.DONE if holding(MEETING_PAPER, at.case, at.uow) else Status.IF_NEEDED
        ),
    ),
    Kind(
        ACTION,
        "Actions from meetings",
        "The owner is told by email. If it is not done, they and the manager are reminded on its "
        "date.",
        (_WHICH, _WHAT, _OWNER, _DUE),
        writes=Action.REVIEW_CONDUCT,
        reads=Action.REVIEW_SEE,
        many=True,
        button="Save the action",
        done="The action is saved.",
        again="Add another action",
        outcome="owner",
        due="due",
        asks=lambda at: (
            _which(at),
            _WHAT,
            owner_field(_OWNER, ACTION, on_case(at, *_TEAM), at),
            _DUE,
        ),
        barred=_no_meeting,
        check=lambda values, at: check_owner(values, on_case(at, *_TEAM)),
        then=_tell_owner,
        section="work",
        order=32,
        status=_actions,
    ),
    Kind(
        ACTION_DONE,
        "Say that an action is done",
        "The action's owner or the manager can record this. The reminders then stop.",
        (Field("note", "What was done", FieldType.TEXT, hint=_LABELS),),
        writes=Action.REVIEW_SEE,
        reads=Action.REVIEW_SEE,
        button="Record as done",
        done="The action is recorded as done.",
        check=_check_done,
        answers=ACTION,
    ),
)
