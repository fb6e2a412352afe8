"""Pictures as marks, so that the table of a case decides them as it does words.

Two spots are the same picture only if their pixels are equal. This module does no I/O.
"""

from services.redaction.domain.records import Proposal, ProposalState, Spot, SpotState

PICTURE = "picture"
"""The category and the detector of such a mark. It is never stored."""
SPOT_STATES = {
    ProposalState.OPEN: SpotState.OPEN,
    ProposalState.ACCEPTED: SpotState.COVERED,
    ProposalState.REJECTED: SpotState.LEFT,
}
MARK_STATES = {spot: mark for mark, spot in SPOT_STATES.items()}


def make_mark(spot: Spot) -> Proposal:
    """A spot as a mark with its id. The fingerprint is that of its pixels, the label its kind."""
    return Proposal(
        spot.id, spot.item, spot.document, spot.case, start=0, end=0, category=PICTURE,
        label=spot.kind, entry="", reason="", detector=PICTURE, confidence=1.0,
        fingerprint=spot.picture or "", anchor=spot.id, state=MARK_STATES[spot.state],
        decided_by=spot.decided_by, decided_at=spot.decided_at,
    )  # fmt: skip
