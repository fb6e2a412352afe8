"""The wording from which a letter to a relative begins. It blames nobody and uses no jargon."""

from dataclasses import dataclass

from services.intake.domain.deadlines.facts import FactKind, Timeline
from services.intake.domain.deadlines.history import CaseStep, was_done
from services.intake.domain.decision.decisions import Content, NationalView, Outcome

_WHY_WE_WRITE = "Why we are writing"
_DECIDED = "What we decided"
_REASONS = "Our reasons"
_NEXT = "What happens next"
_CONTACT = "Who you can talk to"
HEADINGS = (_WHY_WE_WRITE, _DECIDED, _REASONS, _NEXT, _CONTACT)
"""A line of a letter that is one of these becomes a heading."""

CONFIDENTIAL = "Private and confidential"
"""A first line that this follows is the letterhead."""

NAME = "[name]"
TELEPHONE = "[telephone number]"
_YOUR_REASONS = "[your reasons]"
GAPS = (NAME, TELEPHONE, _YOUR_REASONS)
"""What the writer must fill in."""

UNDECIDED = "We have not yet decided whether to hold a longer review."
"""What a letter must not say once the decision is taken."""

_SORRY = (
    "We are very sorry about what has happened. We know that this letter may be hard to read. You "
    "may like to have someone with you."
)
_WHO_WE_ARE = (
    "We are {partnership}: the council, the health service and the police, working together to "
    "keep children safe. When a child dies or is seriously harmed, we look at how services worked "
    "with the child and their family. This is called a rapid review. It is about learning. It is "
    "not about blaming anyone."
)
_DECISIONS: dict[Outcome | None, str] = {
    None: UNDECIDED,
    Outcome.COMMISSION: "We decided to look more closely, in a longer review. It is called a local "
    "child safeguarding practice review.",
    Outcome.NO_REVIEW: "We decided not to hold a longer review. This does not mean that what "
    "happened matters any less.",
    Outcome.OTHER_LEARNING: "We decided not to hold a longer review. We did find things that "
    "services can learn from, and we will work on them in another way.",
}
_STEPS: dict[Outcome | None, str] = {
    None: "We will write to you again when we have decided, and tell you our reasons.",
    Outcome.COMMISSION: "We will ask a reviewer to find out what services can learn. We aim to "
    "finish within six months. We would like to hear from you, and will ask how you would like to "
    "take part. You do not have to. The report is usually published. It will not name you or your "
    "family, and we will talk to you first.",
    Outcome.NO_REVIEW: "We will share what we have learned with the services that work with "
    "children.",
    Outcome.OTHER_LEARNING: "We will share what we have learned with the services that work with "
    "children, and check that they act on it.",
}
_NATIONAL_REVIEW = (
    "The national panel of experts decided to look more closely, in a longer review of its own."
)
_UNDER_WAY = (
    "We have asked a reviewer to find out what services can learn. We would like to hear from you, "
    "and will ask how you would like to take part. You do not have to. The report is usually "
    "published. It will not name you or your family, and we will talk to you first."
)
_PUBLISHED = "The review is finished. The report has been published."
_NOT_PUBLISHED = "The review is finished. We decided not to publish the report."
_RING = (
    "You can ring {contact} on {telephone} with any question, or to tell us what you think. Please "
    "tell us if you would like this letter in another language, or would like someone to go "
    "through it with you."
)
_PANEL = (
    "A national panel of experts reads every rapid review. If its advice changes our decision, "
    "we will tell you."
)
_NATIONAL = "We think that the panel may want to hold a review of its own."


@dataclass(frozen=True, slots=True)
class Letterhead:
    """Who writes to whom; what is not known is empty."""

    partnership: str
    relative: str
    contact: str


def _find_outcome(signed: Content | None, times: Timeline) -> Outcome | None:
    """Return what was decided, whether it was signed here or only recorded."""
    if was_done(CaseStep.REVIEW_COMMISSIONED, times):
        return Outcome.COMMISSION
    if signed:
        return signed.outcome
    return Outcome.NO_REVIEW if was_done(CaseStep.DECIDED, times) else None


def _describe_next(outcome: Outcome | None, times: Timeline) -> str:
    if was_done(CaseStep.REVIEW_PUBLISHED, times):
        return _PUBLISHED
    if was_done(CaseStep.REVIEW_FINISHED, times):
        return _NOT_PUBLISHED
    if outcome is Outcome.COMMISSION and times.fact(FactKind.REVIEWER_APPOINTED):
        return _UNDER_WAY
    return _STEPS[outcome]


def suggested(head: Letterhead, signed: Content | None, times: Timeline | None = None) -> str:
    """Return a letter that says how far the case has come, by its facts and its signed decision.

    The reasons of a decision that was not signed here are a gap for the writer to fill.
    """
    times = times or Timeline(())
    partnership = head.partnership or "your local safeguarding children partnership"
    outcome, contact = _find_outcome(signed, times), head.contact or NAME
    decided = _NATIONAL_REVIEW if times.fact(FactKind.NATIONAL_REVIEW) else _DECISIONS[outcome]
    reasons = signed.rationale if signed and signed.outcome is outcome else _YOUR_REASONS
    may_change = signed and not was_done(CaseStep.REVIEW_FINISHED, times)
    national = f" {_NATIONAL}" if signed and signed.national_view is NationalView.NATIONAL else ""
    return "\n\n".join(
        (
            *((f"{head.partnership}\n{CONFIDENTIAL}",) if head.partnership else ()),
            f"Dear {head.relative or NAME},",
            _SORRY,
            _WHY_WE_WRITE,
            _WHO_WE_ARE.format(partnership=partnership),
            _DECIDED,
            decided,
            *((_REASONS, reasons) if outcome else ()),
            _NEXT,
            _describe_next(outcome, times),
            *((_PANEL + national,) if may_change else ()),
            _CONTACT,
            _RING.format(contact=contact, telephone=TELEPHONE),
            f"Yours sincerely,\n{contact}\nOn behalf of {partnership}",
        )
    )
