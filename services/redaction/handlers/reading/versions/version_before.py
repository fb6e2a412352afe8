"""Finds the version before a document, and what people did there that the new version keeps."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, replace

from services.redaction.domain.marks.decisions import places_of
from services.redaction.domain.marks.regions import (
    carried_regions,
    list_pages_lying_alike,
    same_pages,
)
from services.redaction.domain.records import (
    Item,
    ItemPrint,
    Proposal,
    ProposalState,
    Region,
    Review,
    Spot,
)
from services.redaction.domain.repeats.carried_decisions import list_pages_with_lost_words
from services.redaction.domain.spans import BY_HAND, Category, Reason, Span
from services.redaction.domain.withholding.withheld import Passage
from services.redaction.handlers.documents.case_files import open_text
from services.redaction.handlers.documents.reviews import open_reading
from services.redaction.handlers.reading.file_tree import READER, ReadItem
from services.redaction.handlers.reading.versions.carried_passages import carried_passages
from shared.ports.unit_of_work import UnitOfWork, UnitOfWorkFactory
from shared.ports.vault import Vault
from shared.web.titles import DocumentTitle, titles_of


@dataclass(frozen=True, slots=True)
class ByHand:
    """Words that a person took out of an earlier version, and under what label."""

    words: str
    category: Category
    label: str
    reason: Reason

    def spans(self, text: str) -> list[Span]:
        """Return where these words are in another text."""
        return [
            Span(start, end, self.category, self.label, self.reason, BY_HAND, 1.0, self.label)
            for start, end in places_of(text, self.words)
        ]


def find_earlier_items(review: Review, uow: UnitOfWork) -> list[Item]:
    """Return the files of the nearest earlier version that was read, however far back that is."""
    own_items = uow.find(Item, document=review.id, order_by="path")
    items = [item for item in own_items if item.version < review.version]
    if not items and review.replaces:
        items = _find_by_replacement(review, uow) or _find_by_reference(review, uow)

    # An attempt to read a document again that failed has no decisions to give.
    failed = set()
    for item in items:
        if item.sent_version and item.path == "0" and not item.reading:
            failed.add(_rank_version(item))
    items = [item for item in items if _rank_version(item) not in failed]

    newest = max(map(_rank_version, items), default=None)
    return [item for item in items if _rank_version(item) == newest]


def _rank_version(file: Item | Review) -> tuple[int, int]:
    """Order versions by what the agency sent, then by how often that was read again."""
    return file.sent_version or file.version, file.version


def _find_by_replacement(review: Review, uow: UnitOfWork) -> list[Item]:
    """Follow what each version replaces, and return the files of the first that has any."""
    visited = {review.id}
    document = review.replaces
    while document and document not in visited:
        visited.add(document)
        items = uow.find(Item, document=document, order_by="path")
        if items:
            return items
        known = uow.find(Review, id=document)
        document = known[0].replaces if known else ""
    return []


def _find_by_reference(review: Review, uow: UnitOfWork) -> list[Item]:
    """Return the files of earlier versions, by the reference that all versions share.

    A version that still waits in the queue has not said yet which one it replaces.
    """
    reference = titles_of([review.id], uow)[review.id].reference
    if not reference:
        return []
    titles = uow.find(DocumentTitle, case=review.case, reference=reference)
    if not titles:
        return []
    items = uow.find(Item, document=tuple(title.id for title in titles), order_by="path")
    return [item for item in items if _rank_version(item) < _rank_version(review)]


def list_added_by_hand(review: Review, units: UnitOfWorkFactory, vault: Vault) -> list[ByHand]:
    """Return the words that people added to the version before. No detector would propose them."""
    with units() as uow:
        marks_by_item = {
            item: uow.find(Proposal, item=item.id, detector=BY_HAND, state=ProposalState.ACCEPTED)
            for item in find_earlier_items(review, uow)
        }
    added = []
    for item, marks in marks_by_item.items():
        if not marks:
            continue
        text = open_text(item, vault, READER)
        for mark in marks:
            words = text[mark.start : mark.end]
            added.append(ByHand(words, Category(mark.category), mark.label, Reason(mark.reason)))
    return list(dict.fromkeys(added))


def find_withheld_before(
    review: Review, files: Sequence[ReadItem], units: UnitOfWorkFactory, vault: Vault
) -> list[Passage]:
    """Return the passages that were withheld in the version before, at their places in this one."""
    with units() as uow:
        earlier = find_earlier_items(review, uow)
    texts = [(file.item, file.reading.text if file.reading else "") for file in files]
    return carried_passages(
        earlier, texts, units=units, text_of=lambda item: open_reading(item, vault, READER).text
    )


def compare_with_last_reading(
    review: Review, files: list[ReadItem], units: UnitOfWorkFactory, vault: Vault
) -> list[ReadItem]:
    """Note, in the files of a document that was read again, how each differs from its last reading.

    A file learns on which pages its boxes still fit, and warns of the pages on which words that a
    person took out are read differently now.
    """
    if not review.sent_version:
        return files
    with units() as uow:
        earlier = {item.path: item for item in find_earlier_items(review, uow) if item.reading}
        earlier_ids = tuple(item.id for item in earlier.values())
        added = uow.find(Proposal, item=earlier_ids, detector=BY_HAND, state=ProposalState.ACCEPTED)
    compared = []
    for file in files:
        before = earlier.get(file.item.path)
        if before is None or file.reading is None or not file.reading.pages:
            compared.append(file)
            continue
        last_reading = open_reading(before, vault, READER)
        places = [(mark.start, mark.end) for mark in added if mark.item == before.id]
        lost_pages = list_pages_with_lost_words(last_reading, places, file.reading)
        warnings = [f"take-out-your-words-again-on-page-{page}" for page in lost_pages]
        item = replace(file.item, warnings=(*file.item.warnings, *warnings))
        unmoved_pages = list_pages_lying_alike(last_reading, file.reading)
        compared.append(replace(file, item=item, same_pages=unmoved_pages))
    return compared


def carry_boxes(
    file: ReadItem,
    spots: Sequence[Spot],
    before: Item,
    prints: Mapping[str, ItemPrint],
    uow: UnitOfWork,
) -> Item:
    """Store a file's spots, with the boxes that people drew on the version before.

    A box is carried if its page has the same words at the same places. Any other must be drawn
    again, and the item that is returned warns of its page.
    """
    old_prints = uow.find(ItemPrint, id=before.id)
    new_print = prints.get(file.item.id)
    if file.same_pages is not None:
        unchanged_pages = file.same_pages
    elif old_prints and new_print:
        unchanged_pages = same_pages(old_prints[0].pages, new_print.pages)
    else:
        unchanged_pages = frozenset()

    old_spots = uow.find(Spot, item=before.id)
    old_boxes = uow.find(Region, item=before.id, order_by="id")
    carried = carried_regions(file.item, spots, old_spots, old_boxes, unchanged_pages)
    for record in (*carried.spots, *carried.regions):
        uow.add(record)
    warnings = [f"draw-the-box-again-on-page-{page}" for page in carried.lost]
    return replace(file.item, warnings=(*file.item.warnings, *warnings))
