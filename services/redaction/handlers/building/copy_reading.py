"""A second reader's reading of the copies themselves, which an approval needs.

``require_read`` is the one check: no copy may show anything that she has not confirmed.
"""

import hmac
from collections.abc import Collection, Iterable, Sequence
from dataclasses import replace
from functools import cached_property

from services.redaction.domain.case_table.terms import derive_id
from services.redaction.domain.copies.file_titles import sort_files
from services.redaction.domain.ranges import Covered
from services.redaction.domain.reading.model import Page as PrintedPage
from services.redaction.domain.recipients.policy import POLICY_VERSION
from services.redaction.domain.records import Edition, Item, Review
from services.redaction.domain.second_reading import copy_confirmations
from services.redaction.domain.second_reading.copy_confirmations import (
    PageContents,
    is_read_as_copy,
)
from services.redaction.domain.second_reading.records import CopyConfirmation
from services.redaction.domain.spans import Replacement
from services.redaction.domain.withholding.withheld import WITHHELD
from services.redaction.editions.apply import is_withheld
from services.redaction.editions.pages.drawing.pixels import Region
from services.redaction.engine.copies import pipeline
from services.redaction.engine.second_reading.copy_words import list_words, trace_pages
from services.redaction.handlers.building.contents_entries import choose_draft_title
from services.redaction.handlers.building.draft_copies import DraftCopy, Drafter
from services.redaction.handlers.documents.copies.withdrawals import LIVE
from services.redaction.handlers.documents.papers.authorship import writers_of
from services.redaction.handlers.documents.papers.own_papers import is_paper_file
from services.redaction.handlers.documents.register.stored_register import open_salt
from services.redaction.handlers.documents.reviews import current_items, document_authors
from services.redaction.handlers.documents.second_reading.decision_hashes import (
    is_for_requester,
    item_decisions,
)
from shared.domain.copies.audience import Audience
from shared.domain.errors import Conflict
from shared.ports.unit_of_work import UnitOfWork

_HASH_LETTERS = 16
_LABELS_THAT_SAY_NOTHING = frozenset({"", WITHHELD.strip("[]")})


class CopyToRead:
    """The draft of one file, which is the same for all its ``audiences``, and what is on it."""

    def __init__(self, draft: DraftCopy, drafter: Drafter) -> None:
        self.draft, self.item, self.audiences = draft, draft.item, [draft.audience]
        with drafter.units() as uow:
            self._salt = open_salt(self.item.case, uow, drafter.vault)
        self.title, self._is_title_typed = choose_draft_title(
            self.item, draft.reading, draft.wanted, draft.labeller, drafter.units, drafter.vault
        )

    def describe_pages(self) -> dict[int, PageContents]:
        """Return what each page shows, by its number. The first call builds the typeset pages."""
        return self._pages

    @cached_property
    def _pages(self) -> dict[int, PageContents]:
        draft = self.draft
        printed = draft.reading.pages[: draft.printed_count]
        pages = [*map(self._describe_printed, printed), *self._describe_typeset()]
        if self._is_title_typed:
            # Any other title is made of the copy's own words. It is shown above every page.
            title = {self._hash("title", self.title)}
            pages = [
                page._replace(others=page.others | title) if page.words or page.others else page
                for page in pages
            ]
        return {page.number: page for page in pages}

    def make_receipt(self, number: int, audience: Audience) -> str:
        """Return what a form carries for a page, so that nobody confirms another than she saw."""
        page = self._pages[number]
        return self._hash(
            "page", str(audience), number, page.words, sorted(page.others | page.covers)
        )

    def list_unconfirmed(self, uow: UnitOfWork) -> list[int]:
        """Return the numbers of the pages that a second reader has yet to confirm."""
        numbers: set[int] = set()
        for audience in self.audiences:
            if not _has_approved_copy(self.item, audience, uow):
                confirmation = self._load(audience, uow)
                numbers.update(
                    copy_confirmations.list_unconfirmed(self._pages.values(), confirmation)
                )
        return sorted(numbers)

    def confirm(self, receipts: Collection[str], person: str, uow: UnitOfWork) -> None:
        """Store that a second reader has confirmed the pages with these receipts.

        A page that has changed since she was shown it has another receipt, and stays unconfirmed.
        """
        for audience in self.audiences:
            pages = [
                page
                for page in self._pages.values()
                if self.make_receipt(page.number, audience) in receipts
            ]
            if pages:
                confirmation = copy_confirmations.add_pages(self._load(audience, uow), pages)
                readers = tuple(sorted({*confirmation.readers, person}))
                _store(replace(confirmation, readers=readers), uow)

    def forget_the_rest(self, uow: UnitOfWork) -> None:
        """Keep a confirmation of this copy alone. What was left out of it needs a new look."""
        for audience in self.audiences:
            confirmation = self._load(audience, uow)
            if not copy_confirmations.list_unconfirmed(self._pages.values(), confirmation):
                _store(copy_confirmations.keep_only(confirmation, self._pages.values()), uow)

    def _load(self, audience: Audience, uow: UnitOfWork) -> CopyConfirmation:
        item = self.item
        for_request = is_for_requester(item, str(audience), uow)
        key = derive_id(item.id, str(audience), for_request)
        nothing = CopyConfirmation(key, item.case, item.document)
        for stored in uow.find(CopyConfirmation, id=key):
            review = uow.get(Review, item.document)
            authors = document_authors(review, uow) | writers_of(review.id, uow)
            # Whoever has worked on the document since is no longer a second person.
            if authors.isdisjoint(stored.readers):
                return stored
            return replace(nothing, revision=stored.revision)
        return nothing

    @cached_property
    def _covers(self) -> list[Region]:
        return pipeline.list_covers(self.draft.reading, self.draft.wanted, self.draft.written)

    def _describe_printed(self, page: PrintedPage) -> PageContents:
        """Return what a printed page shows. That is known without painting it."""
        draft, number = self.draft, page.number
        areas = draft.list_areas(number)
        if areas == []:
            return PageContents(number, (), frozenset())
        written = [
            place for place in draft.written if place.start < page.end and page.start < place.end
        ]
        gaps = Covered((place.start, place.end) for place in written).list_gaps(
            page.start, page.end
        )
        boxes = [box for box in self._covers if box.page == number]
        others = self._hash_replacements(place for place in written if not is_withheld(place))
        labels = {box.label for box in boxes if box in draft.wanted.regions}
        others |= {self._hash("label", label) for label in labels - _LABELS_THAT_SAY_NOTHING}
        if areas is None:
            others.add(self._hash("whole page", number))
        else:
            others |= {self._hash("area", area) for area in areas}
        return PageContents(
            number=number,
            words=[gap for gap in gaps if draft.reading.text[slice(*gap)].strip()],
            others=frozenset(others),
            covers=frozenset(
                f"{box.x0:.1f},{box.y0:.1f},{box.x1:.1f},{box.y1:.1f}" for box in boxes
            ),
        )

    def _describe_typeset(self) -> list[PageContents]:
        """Return what the typeset pages show, as it is read from the built file."""
        draft = self.draft
        reading, pages = draft.reading, draft.typeset_pages
        printed = Covered((page.start, page.end) for page in reading.pages[: draft.printed_count])
        fixed_words = set(list_words(" ".join(pipeline.list_fixed_words(reading, draft.wanted))))
        fixed_words.update(str(number) for number in range(draft.page_count + 1))
        traced_pages = trace_pages(
            [" ".join(word.text for word in page.words) or page.text for page in pages],
            reading.text,
            printed.list_gaps(0, len(reading.text)),
            draft.written,
            fixed_words,
        )
        described = []
        for page, traced in zip(pages, traced_pages, strict=True):
            others = self._hash_replacements(traced.replacements)
            others |= {self._hash("word", word) for word in traced.untraced}
            others |= {self._hash("picture", digest) for digest in page.pictures}
            others |= {self._hash("description", words) for words in page.descriptions}
            described.append(PageContents(page.number, traced.source, frozenset(others)))
        return described

    def _hash_replacements(self, replacements: Iterable[Replacement]) -> set[str]:
        return {
            self._hash("replacement", place.start, place.end, place.text) for place in replacements
        }

    def _hash(self, *facts: object) -> str:
        said = b"copy\0" + ascii((self.item.id, facts)).encode()
        return hmac.digest(self._salt, said, "sha256").hex()[:_HASH_LETTERS]


def list_copies(document: str, audiences: Sequence[Audience], drafter: Drafter) -> list[CopyToRead]:
    """Return the copies that a second reader must read before she approves for these audiences.

    A file that is the same for several of them is listed once. A picture is read in its place.
    """
    with drafter.units() as uow:
        review = uow.get(Review, document)
        items = [item for item in current_items(review, uow) if item.state == "read"]
        own_files = {item.id for item in items if is_paper_file(item, uow)}
    items = sort_files(items)

    copies: dict[tuple[str, str], CopyToRead] = {}
    for audience in audiences:
        in_place: set[str] = set()
        for item in items:
            if item.id in in_place or not is_read_as_copy(audience, is_paper=item.id in own_files):
                continue
            draft = DraftCopy(item, audience, drafter)
            if draft.is_withheld_whole:
                continue
            if draft.figures and draft.prints_all_figures():
                # Each picture also leaves as a file, of which the text has only the first page.
                figures = draft.figures.values()
                in_place |= {figure.item.id for figure in figures if figure.printed_count == 1}
            copy = CopyToRead(draft, drafter)
            if known := copies.get((draft.fingerprint, copy.title)):
                known.audiences.append(audience)
            else:
                copies[draft.fingerprint, copy.title] = copy
    return list(copies.values())


def require_read(copies: Sequence[CopyToRead], uow: UnitOfWork) -> None:
    """Raise Conflict ``copy-unread`` unless all that these copies show has been confirmed.

    Call it in the transaction that approves them.
    """
    count = sum(len(copy.list_unconfirmed(uow)) for copy in copies)
    if count:
        pages_have = "page has" if count == 1 else "pages have"
        raise Conflict(
            "copy-unread",
            f"Read the copy itself before you approve it. {count} {pages_have} something that you "
            "have not been shown.",
            pages=count,
        )
    for copy in copies:
        copy.forget_the_rest(uow)


def _has_approved_copy(item: Item, audience: Audience, uow: UnitOfWork) -> bool:
    """Return whether approving would make no new copy, because today's is approved already."""
    editions = uow.find(Edition, item=item.id, audience=str(audience), state=LIVE)
    if not editions:
        return False
    review = uow.get(Review, item.document)
    decisions = item_decisions(item, review, POLICY_VERSION, uow, str(audience))
    return any(edition.decisions == decisions for edition in editions)


def _store(confirmation: CopyConfirmation, uow: UnitOfWork) -> None:
    if uow.count(CopyConfirmation, id=confirmation.id):
        uow.save(confirmation)
    else:
        uow.add(confirmation)
