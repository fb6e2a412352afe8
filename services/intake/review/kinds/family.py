"""Why a relative, or the whole family, is not told yet; and when to look at that again."""

from dataclasses import replace
from datetime import date

from services.intake.domain.case_records import Field, FieldType, Values, WrongFields
from services.intake.handlers.case_records import Kind, Notice, Recording
from services.intake.review.handlers.family.letters import NOT_TOLD, relatives_of
from shared.domain.access.policy import Action, Role

_FAMILY = "family"
_WHO = Field(
    "who",
    "Who is not to be told yet?",
    FieldType.CHOICE,
    "Choose who is not to be told yet",
    options=((_FAMILY, "The whole family"),),
)
_REST = (
    Field(
        "reason",
        "Why not?",
        FieldType.TEXT,
        "Enter why they are not told yet",
        hint="For example, the police have asked for time, or it would put someone at risk",
    ),
    Field(
        "again",
        "When will you look at this again?",
        FieldType.DAY,
        "Enter when you will look at this again",
        ahead=True,
    ),
)


def _asks(at: Recording) -> tuple[Field, ...]:
    people = {
        person: f"{name} ({one.label})"
        for one in relatives_of(at)
        for person, name in one.people.items()
    }
    return (replace(_WHO, options=(*_WHO.options, *people.items())), *_REST)


def _check(values: Values, at: Recording) -> None:
    if date.fromisoformat(values["again"]) <= at.desk.today():
        raise WrongFields({"again": "The date must be in the future"})


KINDS = (
    Kind(
        NOT_TOLD,
        "Why the family is not told yet",
        "The family should be told what was decided and why. If that must wait, record the "
        "reason. The manager is reminded on the date that you give.",
        (_WHO, *_REST),
        writes=Action.REVIEW_WRITE,
        reads=Action.REVIEW_WRITE,
        button="Save the reason",
        done="The reason is saved. A reminder will come on that date.",
        due="again",
        reminds=Notice("family-not-told", (Role.MANAGER,)),
        asks=_asks,
        about=lambda values, _: "" if values["who"] == _FAMILY else values["who"],
        check=_check,
        shown_on="/family",
    ),
)
