"""Whether anybody still waits for the answer to a request."""

from services.intake.domain.deadlines.clocks import is_over
from services.intake.domain.requests.asking import AgencyRequest, RequestState
from services.intake.handlers.deadlines import timeline
from shared.ports.unit_of_work import UnitOfWork


def is_awaited(request: AgencyRequest, uow: UnitOfWork) -> bool:
    """Whether it is open, on a case that is neither closed nor below the threshold."""
    return request.state is RequestState.OPEN and not is_over(timeline(request.case, uow))
