"""An agency's list of requests, for its page and for the API."""

from services.intake.front import Front
from services.intake.review.handlers.overview import board
from shared.domain.access.policy import Action
from shared.web.access.guard import may, subject


def visible_requests(front: Front) -> list[board.ShownRequest]:
    """The requests to the agency of whoever asks, as far as they may see them."""
    with front.units() as uow:
        found = board.agency_requests(subject().agency, uow=uow, desk=front.desk)
    return [
        one
        for one in found
        if may(Action.REQUEST_SEE, front.of_request({"request_id": one.request.id}))
    ]
