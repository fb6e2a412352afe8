"""Announces that a recipient's copies of a document are complete."""

from services.redaction.domain.copies.file_titles import sort_files
from services.redaction.domain.records import Edition, EditionState, Review
from services.redaction.handlers.documents.reviews import current_items
from shared.ports.unit_of_work import UnitOfWork


def announce_if_proved(review: Review, audience: str, uow: UnitOfWork) -> None:
    """Announce the document, if every readable file of it is now proved for this audience."""
    files = sort_files(current_items(review, uow))
    readable = {item.id for item in files if item.state == "read"}
    proved = uow.find(
        Edition,
        document=review.id,
        version=review.version,
        audience=audience,
        state=EditionState.PROVED,
        order_by="item",
    )
    if readable - {edition.item for edition in proved}:
        return
    places = {item.id: place for place, item in enumerate(files)}
    proved.sort(key=lambda edition: places.get(edition.item, len(files)))
    uow.emit(
        "document.proved",
        case=review.case,
        aggregate=review.id,
        body={
            "document": review.id,
            "version": review.version,
            "audience": audience,
            "editions": [edition.id for edition in proved],
        },
    )
