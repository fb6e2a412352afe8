"""Gives the copies of a page the decisions on it, once its own document is submitted.

Both readers still look at each copy, since a name that was missed once would be missed twice.
"""

from collections import defaultdict
from collections.abc import Sequence

from services.redaction.domain.marks.regions import carried_regions
from services.redaction.domain.marks.term_records import FOR_CASE
from services.redaction.domain.marks.workbench_records import PageCopy
from services.redaction.domain.papers.authorship import PARTNERSHIP
from services.redaction.domain.records import (
    UNDER_REVIEW,
    Item,
    Proposal,
    Region,
    Review,
    ReviewState,
    Spot,
    SpotState,
)
from services.redaction.domain.repeats.carried_decisions import DecidedFile
from services.redaction.handlers.reading.repeats.repeated_pages import OpenWords
from services.redaction.handlers.rules.reconciling import ask_worker, compare_copies
from shared.ports.unit_of_work import UnitOfWork, UnitOfWorkFactory
from shared.ports.vault import Vault


def open_copied_files(document: str, units: UnitOfWorkFactory, vault: Vault) -> OpenWords:
    """The files that submitting a document will compare, opened outside any transaction."""
    with units() as uow:
        copies = uow.find(PageCopy, source_document=document)
        wanted = {key for one in copies for key in (one.item, one.source_item)}
        reviews = uow.find(Review, id=tuple({one.document for one in copies}), state=UNDER_REVIEW)
        live = {document, *(one.id for one in reviews)}
        items = [one for one in uow.find(Item, id=tuple(wanted)) if one.document in live]
    words = OpenWords(vault)
    for item in items:
        words.open(item)
    return words


def carry_over(copies: Sequence[PageCopy], words: OpenWords, uow: UnitOfWork) -> None:
    """Decide these copies as their sources were, where those are submitted and they are not."""
    pairs: dict[tuple[str, str], list[PageCopy]] = defaultdict(list)
    for one in copies:
        pairs[one.item, one.source_item].append(one)
    changed: dict[str, set[str]] = defaultdict(set)
    for keys, pages in pairs.items():
        item, source = (uow.get(Item, key) for key in keys)
        own, theirs = uow.get(Review, item.document), uow.get(Review, source.document)
        current = (own.version, theirs.version) == (item.version, source.version)
        if not current or (own.state, theirs.state) != (
            ReviewState.PROPOSED,
            ReviewState.SUBMITTED,
        ):
            continue
        if PARTNERSHIP in {own.agency, theirs.agency}:
            continue  # what is kept in a letter is kept for the one person whom it is to
        file, other = _load_decided(item, words, uow), _load_decided(source, words, uow)
        if file and other:
            _carry_marks(file, other, pages, uow)
            if pages[0].identical:
                _carry_boxes(item, source, uow)
        changed[own.case].add(own.id)
    for case, documents in changed.items():
        compare_copies(case, documents, uow)
        ask_worker(case, documents, uow)


def _load_decided(item: Item, words: OpenWords, uow: UnitOfWork) -> DecidedFile | None:
    opened = words.open(item) if item.state == "read" else None
    return DecidedFile(item, opened, uow.find(Proposal, item=item.id)) if opened else None


def _carry_marks(
    file: DecidedFile, source: DecidedFile, pages: Sequence[PageCopy], uow: UnitOfWork
) -> None:
    runs = (run for page in pages for run in page.list_runs())
    changes = [change for run in runs for change in file.take_decisions(source, run)]
    new = {one.id for one, is_new in changes if is_new}
    for mark in {one.id: one for one, _ in changes}.values():
        if mark.id not in new:
            uow.save(mark)
        elif not uow.count(Proposal, id=mark.id):
            uow.add(mark)


def _carry_boxes(item: Item, source: Item, uow: UnitOfWork) -> None:
    """Give an identical file the boxes and the decisions on pictures, unless it has its own."""
    spots = uow.find(Spot, item=item.id)
    boxes = uow.find(Region, item=item.id)
    own = (one for one in spots if one.state is not SpotState.OPEN and one.decided_by != FOR_CASE)
    if any(one.drawn_by != FOR_CASE for one in boxes) or any(own):
        return
    for box in boxes:  # they only follow the case, and come again with their spots
        uow.remove(Region, box.id)
    known, drawn = uow.find(Spot, item=source.id), uow.find(Region, item=source.id, order_by="id")
    carried = carried_regions(item, spots, known, drawn, range(1, item.pages + 1))
    for spot in set(carried.spots) - set(spots):
        uow.save(spot)
    uow.add_all(carried.regions)
