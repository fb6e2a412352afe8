"""The stage and the dates of a case that began outside Lockgate."""

from datetime import date
from typing import NamedTuple

from services.intake.domain.case_records import Field, FieldType, Values, WrongFields
from services.intake.domain.cases import check_sin_reference
from services.intake.domain.deadlines.facts import FactKind
from shared.domain.calendar import in_words
from shared.domain.errors import Invalid

EXISTING_CASE, CONFIRMATION = "existing-case", "earlier-decision"
"""The kinds of record that hold the manager's word, and a partner's."""
FINISHED = "finished"
STAGES = {
    "not-notified": "The Panel has not been notified",
    "rapid-review": "The rapid review is under way",
    "sent": "The rapid review was sent, and no local review is commissioned",
    "local-review": "A local review is commissioned, and the case is still open",
    FINISHED: "It is finished",
}


class EarlierStep(NamedTuple):
    """A step that cannot precede the one that it ``follows``, nor be taken before ``stage``."""

    fact: FactKind
    label: str
    follows: str
    stage: str


_F = FactKind
STEPS = {
    "aware_on": EarlierStep(_F.AWARE, "The local authority became aware", "", "not-notified"),
    "notified_on": EarlierStep(_F.SIN_SENT, "The Panel was notified", "aware_on", "rapid-review"),
    "told_on": EarlierStep(_F.PARTNERS_TOLD, "The partners were told", "aware_on", "not-notified"),
    "asked_on": EarlierStep(_F.REQUESTS_ISSUED, "Agencies were asked", "aware_on", "not-notified"),
    "sent_on": EarlierStep(_F.PANEL_SENT, "The rapid review was sent", "notified_on", "sent"),
    "answered_on": EarlierStep(_F.PANEL_ANSWERED, "The Panel answered", "sent_on", "sent"),
    "decided_on": EarlierStep(
        _F.LCSPR_DECIDED, "A local review was decided", "aware_on", "local-review"
    ),
    "published_on": EarlierStep(
        _F.LCSPR_PUBLISHED, "It was published", "decided_on", "local-review"
    ),
    "unpublished_on": EarlierStep(
        _F.NOT_PUBLISHED, "It was decided not to publish", "decided_on", "local-review"
    ),
    "closed_on": EarlierStep(_F.CASE_CLOSED, "The case was closed", "sent_on", FINISHED),
}
_NEEDED = {
    "not-notified": ("aware_on",),
    "rapid-review": ("notified_on", "reference"),
    "sent": ("sent_on",),
    "local-review": ("sent_on", "decided_on"),
    FINISHED: ("closed_on",),
}
STEP_FIELDS = (
    Field(
        "stage",
        "What stage has the case reached?",
        FieldType.CHOICE,
        "Choose the stage that the case has reached",
        options=tuple(STAGES.items()),
    ),
    *(Field(name, step.label, FieldType.DAY) for name, step in STEPS.items()),
    Field(
        "reference",
        "The reference of the notification",
        hint="Needed if the rapid review is still to be sent",
    ),
)


def _list_needed(stage: str, given: set[str], *, is_correction: bool) -> set[str]:
    """Return the fields that must be answered at this stage, if these steps have a date."""
    needed = {*_NEEDED[stage], *given}
    if is_correction and stage == "local-review" and "sent_on" not in given:
        # The partners may have commissioned a review although the rapid review never went.
        needed.remove("sent_on")
        if "notified_on" in given:
            needed.add("reference")
    if stage == FINISHED and "decided_on" in given and "unpublished_on" not in given:
        needed.add("published_on")
    for name in reversed(STEPS):
        if name in needed:
            needed.add(STEPS[name].follows)
    return needed


def _find_later_date(name: str, days: dict[str, date]) -> str:
    """Return the latest step that this one must follow, and that has a later date; else nothing."""
    follows = list(days) if STEPS[name].fact is _F.CASE_CLOSED else [STEPS[name].follows]
    later = [other for other in follows if days.get(other, date.min) > days[name]]
    return max(later, key=lambda other: days[other], default="")


def check_steps(values: Values, *, is_correction: bool = False) -> None:
    """Raises WrongFields unless the dates fit the stage and each other.

    Closing stops every clock, so a finished case must say when each statutory duty was done.
    """
    stage, errors = values["stage"], dict[str, str]()
    days = {name: date.fromisoformat(values[name]) for name in STEPS if values[name]}
    needed = _list_needed(stage, set(days), is_correction=is_correction)
    for name, step in STEPS.items():
        if name not in days:
            errors |= {name: f"{step.label}: enter the date"} if name in needed else {}
        elif list(STAGES).index(step.stage) > list(STAGES).index(stage):
            errors[name] = f"{step.label}: leave this empty, or choose a later stage"
        elif earlier := _find_later_date(name, days):
            errors[name] = (
                f"{step.label}: {in_words(days[name])} cannot be before {in_words(days[earlier])} "
                f"({STEPS[earlier].label[0].lower()}{STEPS[earlier].label[1:]})"
            )
    if values["reference"] or "reference" in needed:
        try:
            check_sin_reference(values["reference"])
        except Invalid as error:
            errors["reference"] = error.message
    if errors:
        raise WrongFields(errors)
