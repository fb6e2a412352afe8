"""Says which partners have yet to sign a decision."""

from collections.abc import Iterable

from services.intake.domain.decision.decisions import CaseSeat, Seat, Signature, unsigned


def missing_seats(signatures: Iterable[Signature]) -> tuple[Seat, ...]:
    """The partners whose first seat has no signature that stands and is checked."""
    firsts = [CaseSeat("", "", partner) for partner in Seat]
    return tuple(one.partner for one in unsigned(firsts, signatures))
