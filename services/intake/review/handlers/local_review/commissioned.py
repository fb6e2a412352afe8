"""The steps of a local or national review wait until one is commissioned."""

from services.intake.domain.deadlines.facts import FactKind
from services.intake.handlers.case_records import Recording
from services.intake.handlers.deadlines import timeline


def not_commissioned(at: Recording) -> str:
    """Why no step of a review can be recorded yet; empty once it can."""
    if timeline(at.case, at.uow).fact(FactKind.LCSPR_DECIDED):
        return ""
    return "No review is commissioned. The partners must first sign a decision to commission one."
