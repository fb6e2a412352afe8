"""Which files of a case share their text or a page, and the words by which two are compared."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, replace

from services.redaction.domain.closed_items import ClosedItem
from services.redaction.domain.marks.workbench_records import PageCopy
from services.redaction.domain.reading.model import Reading
from services.redaction.domain.reading.pagination import Pagination
from services.redaction.domain.records import Item, ItemPrint, Proposal, Review
from services.redaction.domain.repeats.likeness import NEAR, Compared, Sample
from services.redaction.handlers.documents.by_document import derive_from_documents
from services.redaction.handlers.documents.reviews import current_items
from services.redaction.handlers.documents.wrong_child import find_twin_names
from shared.ports.unit_of_work import UnitOfWork


@dataclass(frozen=True, slots=True)
class CaseFile:
    """One file of the case with what is decided in it."""

    review: Review
    item: Item
    proposals: tuple[Proposal, ...]
    pages: frozenset[int] | None = None
    """The only pages to compare, where it shares no more than these with another file."""
    parts: tuple[Item, ...] = ()
    """In a pair of near copies, the files of its document if any is a wrong child's."""


def find_near_copies(
    review: Review, mine: Sequence[CaseFile], files: Sequence[CaseFile], uow: UnitOfWork
) -> list[tuple[CaseFile, CaseFile]]:
    """Each file of the document with each other file of the case that shares its text or a page."""
    prints = _load_prints(review.case, uow)
    copied = _list_copied(review, uow)
    pairs = []
    for number, one in enumerate(mine):
        later = {file.item.id for file in mine[: number + 1]}  # a pair inside a document is one
        for other in (file for file in files if file.item.id not in later):
            if _alike(one.item.id, other.item.id, prints):
                pairs.append((one, other))
            elif copies := copied.get((one.item.id, other.item.id)):
                here = frozenset(copy.page for copy in copies)
                there = frozenset(page for copy in copies for page in copy.source_pages)
                pairs.append((replace(one, pages=here), replace(other, pages=there)))
    return _add_parts(pairs, review.case, uow)


def _add_parts(
    pairs: Sequence[tuple[CaseFile, CaseFile]], case: str, uow: UnitOfWork
) -> list[tuple[CaseFile, CaseFile]]:
    with_twins = uow.tally(ClosedItem, ("document",), case=case) if pairs else ()

    def add(file: CaseFile) -> CaseFile:
        if (file.review.id,) not in with_twins:
            return file
        return replace(file, parts=tuple(current_items(file.review, uow)))

    return [(add(own_file), add(near_copy)) for own_file, near_copy in pairs]


def _load_prints(case: str, uow: UnitOfWork) -> Mapping[str, Sample]:
    """By file, the sample of its text."""

    def load(documents: Sequence[str]) -> dict[str, dict[str, Sample]]:
        found: dict[str, dict[str, Sample]] = {}
        for one in uow.find(ItemPrint, case=case, document=documents):
            found.setdefault(one.document, {})[one.id] = Sample(one.shingles)
        return found

    def join(by_document: Mapping[str, dict[str, Sample]]) -> dict[str, Sample]:
        return {key: one for its in by_document.values() for key, one in its.items()}

    return derive_from_documents(case, uow, "prints", load, join)


def _list_copied(review: Review, uow: UnitOfWork) -> dict[tuple[str, str], list[PageCopy]]:
    """By pair of files, this document's first, the pages that have the same words in both."""
    found: dict[tuple[str, str], list[PageCopy]] = {}
    for one in uow.find(PageCopy, document=review.id):
        if not one.differences:
            found.setdefault((one.item, one.source_item), []).append(one)
    return found


def _alike(one: str, two: str, prints: Mapping[str, Sample]) -> bool:
    if one not in prints or two not in prints:
        return False
    return prints[one].compare(prints[two]) >= NEAR


def make_compared(file: CaseFile, reading: Reading) -> Compared:
    """A file's text and marks, with blanks in place of the pages that are not compared."""
    # No copy has the name of a wrong child's attachment, so nobody can fill in a gap from it.
    left_out = tuple(find_twin_names(file.item, file.parts, lambda _: reading))
    if file.pages is None:
        return Compared(reading.text, file.proposals, left_out)
    letters = [" "] * len(reading.text)
    for page in Pagination(reading).pages:
        if page.number in file.pages:
            letters[page.start : page.end] = reading.text[page.start : page.end]
    return Compared("".join(letters), file.proposals, left_out)
