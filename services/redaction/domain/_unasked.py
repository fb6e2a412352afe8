"""Says which marks need no decision, because taking them out changes no chosen recipient's copy.

Such a mark stays open, so that choosing another recipient can make it a decision again. When its
document is sent on, it is taken out in nobody's name. This module does no I/O.
"""

from __future__ import annotations

from collections.abc import Collection

from services.redaction.domain.decisions import is_dated_by_rule
from services.redaction.domain.policy import TABLE, Treatment, treatment
from services.redaction.domain.records import Proposal, ProposalState
from services.redaction.domain.register import Register
from services.redaction.domain.spans import BY_HAND, BY_SENDER, Span
from services.redaction.domain.terms import MarkKey
from shared.domain.audience import Audience, AudienceKind

READ_AS_WRITTEN = frozenset(
    category
    for (category, kind), treated in TABLE.items()
    if treated is Treatment.KEEP and kind is not AudienceKind.OWN
)
"""The kinds that the policy lets some recipient read. Everybody loses a mark of any other kind."""
_USUAL_RECIPIENTS = (
    Audience(AudienceKind.REVIEWER),
    Audience(AudienceKind.PARTNER),
    Audience(AudienceKind.PANEL),
)
_DECIDED_AT_ONCE = frozenset({"register", BY_SENDER, BY_HAND})


def changes_a_copy(span: Span, recipients: Collection[Audience], register: Register) -> bool:
    """Return whether one of a document's recipients loses anything if this span is taken out.

    While nobody is chosen, the professionals stand in, since they get most records.
    """
    # A relative reads her own details, but whether these are hers is for an officer to say.
    anybodys = span._replace(entry="")
    return any(
        treatment(anybodys, recipient, register) is not Treatment.KEEP
        for recipient in recipients or _USUAL_RECIPIENTS
    )


def is_unasked(mark: Proposal | MarkKey, state: ProposalState, decided_by: str) -> bool:
    """Return whether a mark was taken out only because its document was sent on."""
    if state is not ProposalState.ACCEPTED or decided_by or mark.category not in READ_AS_WRITTEN:
        return False
    if mark.detector in _DECIDED_AT_ONCE:
        return False
    return not is_dated_by_rule(mark.category, mark.confidence)
