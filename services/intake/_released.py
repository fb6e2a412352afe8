"""Functions that only programs written against earlier releases call (``shared._moved``)."""

from __future__ import annotations

from collections.abc import Iterable

from services.intake.domain.decision.decisions import CaseSeat, Seat, Signature, unsigned
from services.intake.handlers.desk import Desk
from services.intake.review.handlers import projections
from shared.contracts.envelope import Event
from shared.ports.unit_of_work import UnitOfWork


def missing_seats(signatures: Iterable[Signature]) -> tuple[Seat, ...]:
    """The partners whose first seat has no signature that stands and is checked."""
    firsts = [CaseSeat("", "", partner) for partner in Seat]
    return tuple(one.partner for one in unsigned(firsts, signatures))


def on_release_recalled(event: Event, uow: UnitOfWork, desk: Desk) -> None:  # noqa: ARG001
    """Forwards to ``projections.release_recalled``, for callers of 0.2.0."""
    projections.release_recalled(event, uow)
