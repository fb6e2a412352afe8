"""How a decision's states, annexes and marked words read on its pages."""

from collections.abc import Iterable

from markupsafe import Markup, escape

from services.intake.domain.decision.decisions import DecisionState
from services.intake.review.handlers.decision.annexes import PanelStage
from shared.contracts.marks import (
    HIDDEN_SINCE,
    LIKE_WITHHELD,
    PROFESSIONAL,
    REGISTERED,
    WITHHELD,
    Mark,
)

STATES = {
    DecisionState.DRAFT: ("Draft", "govuk-tag--grey"),
    DecisionState.CHECKING: ("Being checked for identifying details", "govuk-tag--blue"),
    DecisionState.BLOCKED: ("Identifying details found", "govuk-tag--red"),
    DecisionState.WAITING: ("Waiting for the rapid review", "govuk-tag--blue"),
    DecisionState.OPEN: ("Ready to sign", "govuk-tag--yellow"),
    DecisionState.COMPLETE: ("Signed by every partner", "govuk-tag--green"),
}
STAGES = {
    PanelStage.WAITING: "The Panel's copy is not approved yet",
    PanelStage.STOPPED: "The Panel's copy is held up: a redaction officer must look at it",
    PanelStage.APPROVED: "The Panel's copy is approved",
    PanelStage.GONE: "Withdrawn or replaced",
}
_LOOKS_LIKE = {
    REGISTERED: "matches this case's register: write a label",
    WITHHELD: "is withheld in this case: leave it out",
    LIKE_WITHHELD: "may retell something that is withheld in this case",
    PROFESSIONAL: "is redacted in this case, and may be a professional's: write their role",
    HIDDEN_SINCE: "has been redacted or withheld in this case since this text was checked, and "
    "may give away a person, an informant or a secret",
    "person": "looks like a name",
    "staff": "looks like a professional's name: write their role",
    "date": "is an exact date: write the month and year",
    "date-of-birth": "looks like a date of birth",
    "address": "looks like part of an address",
    "postcode": "looks like a postcode",
    "place": "looks like a place",
    "phone": "looks like a telephone number",
    "email": "looks like an email address",
    "organisation": "looks like the name of an organisation",
    "school": "looks like the name of a school",
    "health-provider": "looks like the name of a practice or hospital",
}
_MARK = Markup("<mark>{}</mark>")


def why(mark: Mark) -> str:
    """What is wrong with marked words, to follow them in a sentence."""
    if mark.category.endswith("-number"):
        return "looks like a reference number"
    return _LOOKS_LIKE.get(mark.category, "may identify somebody")


def paragraphs(text: str, marks: Iterable[Mark] = ()) -> list[Markup]:
    """A text's paragraphs as escaped HTML, with its marks."""
    pieces, at = [], 0
    for mark in sorted(marks):
        lines = text[max(at, mark.start) : mark.end].split("\n")
        pieces += [escape(text[at : mark.start]), Markup("\n").join(map(_MARK.format, lines))]
        at = max(at, mark.end)
    whole = Markup().join([*pieces, escape(text[at:])])
    return [one for one in whole.split("\n") if one.strip()]
