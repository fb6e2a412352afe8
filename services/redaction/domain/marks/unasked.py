"""Says which marks need no decision, because taking them out changes no chosen recipient's copy.

Such a mark stays open, so that choosing another recipient can make it a decision again. When its
document is sent on, it is taken out in nobody's name. This module does no I/O.
"""

from collections.abc import Collection

from services.redaction.domain.recipients.policy import Treatment, treatment
from services.redaction.domain.register.entries import Register
from services.redaction.domain.spans import Span
from shared.domain.copies.audience import Audience, AudienceKind

_USUAL_RECIPIENTS = (
    Audience(AudienceKind.REVIEWER),
    Audience(AudienceKind.PARTNER),
    Audience(AudienceKind.PANEL),
)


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
