"""What publishing today would give the public, for the manager to see first."""

from services.intake.handlers.case_records import Recording
from services.intake.review.handlers.holds import require_no_hold
from services.intake.review.handlers.publication.public_reviews import (
    PUBLIC,
    PublicReview,
    content,
    find_published,
    standing,
)
from services.intake.review.handlers.publication.publishing import candidate, draft_publication
from shared.domain.errors import Conflict
from shared.ports.vault import Actor


def open_preview(at: Recording) -> tuple[PublicReview, bytes]:
    """The review as it is or would be published, and its PDF, opened in the name of who asks.

    Raises Conflict ``nothing-to-publish`` or ``copy-held`` with what to do, and as ``content``.
    """
    review = next(iter(find_published(at.uow, id=at.case)), None) or _draft_review(at)
    require_no_hold(at.case, PUBLIC, at.uow, [review.edition.file.id])
    at.uow.commit()
    return review, content(review.edition, at.desk.vault, Actor(at.by, "preview-publication"))


def _draft_review(at: Recording) -> PublicReview:
    found = candidate(at)
    editions = standing(at.uow, id=found.edition.id) if found.edition else []
    if not editions:
        raise Conflict("nothing-to-publish", found.lacking or "Try again shortly.")
    return PublicReview(draft_publication(editions[0].file.id, at), editions[0])
