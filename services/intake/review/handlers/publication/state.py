"""Where a review's publication stands, for its page and the API."""

from dataclasses import dataclass
from datetime import date

from services.intake.domain.publication import Outcome, Publication
from services.intake.handlers.case_records import Recording
from services.intake.review.handlers.publication import publishing as publication
from services.intake.review.handlers.publication.public_reviews import online


@dataclass(frozen=True, slots=True)
class PublicationState:
    """``sha256`` is of the edition that is public or planned; ``barred`` why it cannot go now."""

    outcome: Outcome | None
    sha256: str
    first_lawful_on: date | None
    barred: str
    online: bool
    publication: Publication | None


def state_of(at: Recording) -> PublicationState:
    """How things stand today."""
    public = online(at.uow, id=at.case)
    edition = public[0].edition.file if public else publication.candidate(at).edition
    copies = publication.mailing(publication.COPIES, edition.id, at) if edition else []
    return PublicationState(
        outcome=publication.planned(at),
        sha256=edition.sha256 if edition else "",
        first_lawful_on=publication.first_lawful_day(copies, at),
        barred=publication.not_publishable(at),
        online=bool(public),
        publication=publication.published(at.case, at.uow),
    )
