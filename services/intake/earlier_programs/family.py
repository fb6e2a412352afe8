"""Hears that what was released to a relative has been recalled."""

from services.intake.handlers.desk import Desk
from services.intake.review.handlers import projections
from shared.contracts.envelope import Event
from shared.ports.unit_of_work import UnitOfWork


def on_release_recalled(event: Event, uow: UnitOfWork, desk: Desk) -> None:  # noqa: ARG001
    """Forwards to ``projections.release_recalled``, for callers of 0.2.0."""
    projections.release_recalled(event, uow)
