"""The agencies' files that a reader of the chronology can open now."""

from collections.abc import Sequence
from dataclasses import dataclass

from services.redaction.domain.papers.authorship import PARTNERSHIP
from services.redaction.domain.records import UNDER_REVIEW, Edition, EditionState, Item, Review
from services.redaction.handlers.building.reader import AUDIENCES, View
from services.redaction.handlers.deciding.withholding.passages import is_withheld
from services.redaction.handlers.documents.wrong_child import list_twin_items
from shared.domain.copies.audience import Audience
from shared.domain.document_names import sender_of
from shared.ports.releases import Released
from shared.ports.unit_of_work import UnitOfWork
from shared.web.titles import DocumentTitle, titles_of


@dataclass(frozen=True, slots=True)
class ReadableFile:
    """A file, what its reader cites it as, the kind of agency that sent it, and where it opens.

    ``is_in_view`` is false where staff can open it only in another way than they have chosen.
    """

    item: Item
    cited: str
    sender: str
    address: str
    is_in_view: bool = True


def cite_file(item: Item, title: DocumentTitle) -> str:
    """Return what staff cite a file as: ``H-03``, or ``H-03, file 2`` for an attachment."""
    reference = title.reference or "Document"
    return reference if item.path == "0" else f"{reference}, file {item.path[2:]}"


def list_released_files(
    case: str, audience: Audience, released: Released, uow: UnitOfWork
) -> list[ReadableFile]:
    """Return the files of which a recipient's open release has a copy."""
    editions = uow.find(Edition, case=case, audience=str(audience), state=EditionState.PROVED)
    copies = {edition.item: edition.id for edition in editions if edition.id in released.items}
    items = _list_agency_files(_find_agency_documents(case, uow), case, uow)
    titles = titles_of({item.document for item in items}, uow)
    files = []
    for item in items:
        if item.id in copies:
            released_item, cited = released.items[copies[item.id]]
            address = f"/library/bundles/{released.release}/read/{released_item}"
            sender = sender_of(titles[item.document].purpose)
            files.append(ReadableFile(item, cited, sender, address))
    return files


def list_staff_files(
    case: str, chosen: View, views: Sequence[View], uow: UnitOfWork
) -> list[ReadableFile]:
    """Return the files that the manager or a partner can open in at least one of their views."""
    reviews = _find_agency_documents(case, uow)
    items = _list_agency_files(reviews, case, uow)
    editions = uow.find(
        Edition, case=case, audience=tuple(AUDIENCES.values()), state=EditionState.PROVED
    )
    opens = {
        view: {edition.item for edition in editions if edition.audience == audience}
        for view, audience in AUDIENCES.items()
    }
    if View.NAMES in views:
        partners = AUDIENCES[View.PARTNERS]
        whole = {review.id for review in reviews if not is_withheld(review, partners, uow)}
        opens[View.NAMES] = {item.id for item in items if item.document in whole}

    titles = titles_of({item.document for item in items}, uow)
    files = []
    for item in items:
        view = next((view for view in (chosen, *views) if item.id in opens[view]), None)
        if view is None:
            continue
        title = titles[item.document]
        address = f"/redaction/documents/{item.document}/read?as={view}&item={item.id}"
        cited, sender = cite_file(item, title), sender_of(title.purpose)
        files.append(ReadableFile(item, cited, sender, address, is_in_view=view is chosen))
    return files


def _find_agency_documents(case: str, uow: UnitOfWork) -> list[Review]:
    """Return those in force. The partnership's own papers are not records of events."""
    reviews = uow.find(Review, case=case, state=UNDER_REVIEW)
    return [review for review in reviews if review.agency != PARTNERSHIP]


def _list_agency_files(reviews: Sequence[Review], case: str, uow: UnitOfWork) -> list[Item]:
    """Return the documents' readable files, with attachments, in the order in which they came."""
    numbers = {(review.id, review.version): review.number for review in reviews}
    twins = list_twin_items(case, uow)
    items = [
        item
        for item in uow.find(Item, case=case, state="read")
        if (item.document, item.version) in numbers and item.id not in twins
    ]

    def place(item: Item) -> list[int]:
        return [numbers[item.document, item.version], *map(int, item.path.split("."))]

    return sorted(items, key=place)
