"""Taking back never sends a signed pack. One that it would let go waits for the manager's word."""

from services.intake.domain.deadlines.clocks import is_over
from services.intake.domain.decision.decisions import Decision, DecisionState
from services.intake.handlers.case_records import Recording
from services.intake.handlers.deadlines import timeline
from services.intake.review.handlers.panel.pack_hold import set_hold
from services.intake.review.handlers.panel.pack_sent import announce_notes
from services.intake.review.handlers.panel.unsent_packs import find_unsent_packs
from services.intake.review.handlers.start.register_differences import list_differences


def is_pack_free_to_leave(at: Recording) -> bool:
    """Return whether a fully signed pack has not left, and no record stands in its way."""
    if not find_unsent_packs(at.uow, [at.case]):
        return False
    return not list_differences(at.case, at.uow, at.desk)


def keep_pack(at: Recording) -> None:
    """Stop the case's signed pack until the manager says that it is to go."""
    for pack in find_unsent_packs(at.uow, [at.case]):
        if pack.decision.state is DecisionState.OPEN:
            set_hold(pack.decision.id, held=True, by=at.by, uow=at.uow, desk=at.desk)
        else:
            announce_notes(pack.decision, at.uow)


def find_page_of_waiting_pack(at: Recording) -> str:
    """Return the page on which she sends a pack that waits for her, or an empty text."""
    if is_over(timeline(at.case, at.uow)):
        return ""
    if find_unsent_packs(at.uow, [at.case]):
        return f"/deliveries/cases/{at.case}/pack"
    is_on_hold = any(
        one.held_at for one in at.uow.find(Decision, case=at.case, state=DecisionState.OPEN)
    )
    return f"/cases/{at.case}/decision" if is_on_hold else ""
