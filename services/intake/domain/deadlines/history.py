"""Whether a step of a case was done, in Lockgate or before the case was brought in.

Tasks, letters, notices and the dashboard all ask ``was_done``. A step that was done elsewhere
rests on the manager's word: it sends nothing, and it is never a signature.
"""

from enum import Enum, auto

from services.intake.domain.deadlines.facts import FactKind, Timeline


class CaseStep(Enum):
    """A step of a case, with the facts of which any one shows that it was done."""

    BECAME_AWARE = (FactKind.AWARE,)
    NOTIFIED = (FactKind.SIN_SENT,)
    PARTNERS_TOLD = (FactKind.PARTNERS_TOLD,)
    AGENCIES_ASKED = (FactKind.REQUESTS_ISSUED,)
    # A rapid review cannot go to the Panel, nor a local review begin, without a decision.
    DECIDED = (
        FactKind.SIGNED_OFF,
        FactKind.PANEL_SENT,
        FactKind.PANEL_RECEIVED,
        FactKind.LCSPR_DECIDED,
    )
    RAPID_REVIEW_SENT = (FactKind.PANEL_SENT, FactKind.PANEL_RECEIVED)
    PANEL_ANSWERED = (FactKind.PANEL_ANSWERED,)
    REVIEW_COMMISSIONED = (FactKind.LCSPR_DECIDED,)
    REVIEW_PUBLISHED = (FactKind.LCSPR_PUBLISHED,)
    REVIEW_FINISHED = (FactKind.LCSPR_PUBLISHED, FactKind.NOT_PUBLISHED)
    CLOSED = (FactKind.CASE_CLOSED,)


class Done(Enum):
    """Where a step was done."""

    HERE = auto()
    ELSEWHERE = auto()


DONE_ELSEWHERE = "Done before the case was brought in"
"""What a task list says under such a step."""


def was_done(step: CaseStep, times: Timeline) -> Done | None:
    """Return where a step was first done, or None if it has not been done."""
    fact = times.first(step.value)
    if fact is None:
        return None
    return Done.ELSEWHERE if fact.is_from_elsewhere else Done.HERE
