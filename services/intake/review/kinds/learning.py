"""Learning: a briefing, recommendations with their progress, and a case's themes.

A rapid review has learning too, so none of these waits until a review is commissioned.
"""

from dataclasses import replace
from math import ceil

from services.intake.domain.case_records import (
    CaseRecord,
    Field,
    FieldType,
    Values,
    WrongFields,
    check_values,
)
from services.intake.domain.next_step import Status
from services.intake.handlers.case_records import Kind, Link, Recording, add_record, holding
from services.intake.handlers.desk import Desk
from services.intake.handlers.national import linked
from services.intake.notices import send_notice
from services.intake.review.handlers.learning.briefing import HEADINGS
from services.intake.review.handlers.learning.own_recommendations import AUDIENCE, one_owned
from services.intake.review.handlers.learning.owners import (
    accounts_with,
    check_owner,
    on_case,
    owner_field,
)
from services.intake.review.handlers.learning.recommendations_and_themes import (
    CASE_THEMES,
    PROGRESS,
    RECOMMENDATION,
    THEMES,
    State,
    recommendations,
)
from services.intake.review.handlers.local_review.shared_texts import BRIEFING_TEXT
from shared.domain.access.policy import Action, Role
from shared.domain.document_names import BRIEFING
from shared.domain.errors import Conflict
from shared.ports.unit_of_work import UnitOfWork

PAGE_LINES, LINE_LENGTH = 25, 80
"""What fits on one page of an edition, even in capitals; a paragraph ends with half a line."""

_LABELS = "Use labels such as Child A instead of names."
_BEFORE = (
    Field("what", "What should change?", FieldType.TEXT, "Enter what should change", _LABELS),
    Field(
        "for_children",
        "What will be better for children?",
        FieldType.TEXT,
        "Enter what will be better for children",
    ),
)
_OWNER = Field(
    "owner",
    "Who owns it?",
    FieldType.CHOICE,
    "Choose who owns it",
    hint="They see this recommendation, and nothing else of the case.",
)
_AFTER = (
    Field("due", "By when?", FieldType.DAY, "Enter the date for it", ahead=True),
    Field(
        "measure",
        "What evidence will show that it has worked?",
        FieldType.TEXT,
        "Enter what evidence will show that it has worked",
    ),
)
STATE = Field(
    "state",
    "Where does it stand?",
    FieldType.CHOICE,
    "Choose where it stands",
    options=(
        (State.OPEN.value, "Under way"),
        (State.DONE.value, "Done"),
        (State.DROPPED.value, "No longer needed"),
    ),
)
_UPDATE = (
    Field(
        "evidence",
        "What was done, and what is the evidence?",
        FieldType.TEXT,
        "Enter what was done",
        hint="Do not name a child, a relative or a member of staff.",
    ),
    Field(
        "impact",
        "What difference has it made for children?",
        FieldType.TEXT,
        hint="You must answer this when it is done. You can add more later.",
    ),
)
OWNERS_FIELDS = (replace(STATE, options=STATE.options[:2]), *_UPDATE)
"""An owner cannot drop a recommendation."""


def _check_page(values: Values, _: Recording) -> None:
    paragraphs = [line for name in HEADINGS for line in values[name].splitlines() if line.strip()]
    over = ceil(sum(ceil(len(one) / LINE_LENGTH) + 0.5 for one in paragraphs) - PAGE_LINES)
    if over > 0:
        longest = max(HEADINGS, key=lambda name: len(values[name]))
        lines = "1 line" if over == 1 else f"{over} lines"
        raise WrongFields(
            {longest: f"A briefing must fit on one page. Shorten it by about {lines}"}
        )


def _may_own(at: Recording) -> set[str]:
    theirs = (at.desk.staff.signatories(one.id, at.uow) for one in linked(at.case, at.uow))
    team = on_case(at, Role.MANAGER, Role.SIGNATORY) | {p for one in theirs for p, _ in one}
    return team | accounts_with(Role.AGENCY_OFFICER, at.uow)


def _check_progress(values: Values, _: Recording) -> None:
    if values["state"] == State.DONE and not values["impact"]:
        raise WrongFields({"impact": "Enter what difference it has made for children"})


def _tell_owner(record: CaseRecord, _: Values, at: Recording) -> None:
    if record.outcome != at.by:
        to = [record.outcome]
        send_notice(
            "recommendation-given", at.case, record.id, at.uow, people=to, due_on=record.due_on
        )


def _tell_managers(record: CaseRecord, _: Values, at: Recording) -> None:
    to = on_case(at, Role.MANAGER) - {at.by}
    send_notice("recommendation-updated", at.case, record.id, at.uow, people=to)


def _status(at: Recording) -> Status:
    found = recommendations(at.uow, case=at.case)
    waiting = [one for one in found if one.state is State.OPEN]
    if any(one.due_on < at.desk.today() for one in waiting):
        return Status.URGENT
    return Status.WAITING if waiting else Status.DONE if found else Status.TO_DO


RECOMMENDATION_PROGRESS = Kind(
    PROGRESS,
    "Progress on a recommendation",
    "The owner can add this under Recommendations. You can add it for them here.",
    (STATE, *_UPDATE),
    writes=Action.REVIEW_WRITE,
    reads=Action.REVIEW_WRITE,
    many=True,
    button="Save the update",
    done="The update is saved.",
    outcome="state",
    check=_check_progress,
    then=_tell_managers,
    answers=RECOMMENDATION,
)


def report(recommendation: str, untrusted: Values, *, by: str, uow: UnitOfWork, desk: Desk) -> None:
    """Keep an owner's update.

    Raises Invalid ``recommendation-missing``, WrongFields, Conflict ``recommendation-not-open``.
    """
    owned = one_owned(recommendation, by, uow, desk)
    if owned.state is State.DROPPED or not owned.words:
        raise Conflict(
            "recommendation-not-open", "You cannot update this now. Ask the partnership's manager."
        )
    values = check_values(OWNERS_FIELDS, untrusted, desk.clock.now())
    at = Recording(uow.get(CaseRecord, recommendation).case, by, uow, desk)
    add_record(RECOMMENDATION_PROGRESS, {**values, "to": recommendation}, at)


KINDS = (
    Kind(
        BRIEFING,
        "Write the learning briefing",
        "One page of about 250 words, so that people can act on the learning before there is a "
        f"report. {_LABELS}",
        (
            Field("happened", HEADINGS["happened"], FieldType.TEXT, "Enter what happened"),
            Field("learned", HEADINGS["learned"], FieldType.TEXT, "Enter what you have learned"),
            Field("to_do", HEADINGS["to_do"], FieldType.TEXT, "Enter what people should do now"),
        ),
        stands="It is a text with versions. Write a new one.",
        writes=Action.REVIEW_WRITE,
        reads=Action.REVIEW_WRITE,
        done="The briefing is saved. It is not shared until it is sent and approved.",
        check=_check_page,
        shown_on="/briefing",
    ),
    Kind(
        RECOMMENDATION,
        "Recommendations",
        "Each recommendation has an owner, who is told by email and reports on progress. They "
        "are reminded a week before it is due, even if the case is closed.",
        (*_BEFORE, _OWNER, *_AFTER),
        writes=Action.REVIEW_WRITE,
        reads=Action.REVIEW_SEE,
        many=True,
        button="Save the recommendation",
        done="The recommendation is saved. Its owner sees it once it is checked for names.",
        again="Add another recommendation",
        outcome="owner",
        due="due",
        asks=lambda at: (*_BEFORE, owner_field(_OWNER, RECOMMENDATION, _may_own(at), at), *_AFTER),
        check=lambda values, at: check_owner(values, _may_own(at)),
        then=_tell_owner,
        checked_for=(AUDIENCE,),
        reader="Its owner",
        section="learning",
        order=20,
        status=_status,
    ),
    RECOMMENDATION_PROGRESS,
    Kind(
        CASE_THEMES,
        "Themes",
        "Every case chooses from the same list, so that you can see what comes up again. The list "
        "is local practice.",
        (
            Field(
                "themes",
                "Which themes does this case have?",
                FieldType.CHOICES,
                "Choose at least one theme",
                options=tuple(THEMES.items()),
            ),
        ),
        writes=Action.REVIEW_WRITE,
        reads=Action.REVIEW_SEE,
        done="The themes are saved.",
        then=lambda record, values, at: at.uow.save(
            replace(record, outcome=" ".join(values["themes"]))
        ),
        section="learning",
        order=30,
    ),
)
LINKS = (
    Link(
        "Learning briefing",
        "/cases/{}/briefing",
        Action.REVIEW_WRITE,
        "learning",
        10,
        lambda at: (
            BRIEFING_TEXT.status(at) if holding(BRIEFING, at.case, at.uow) else Status.IF_NEEDED
        ),
    ),
)
