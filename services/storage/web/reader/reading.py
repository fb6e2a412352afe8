"""Reading a release in the browser: contents, pages, search, the key to the labels, the place.

Everything comes from the released editions, and access is checked anew by every method. No page
and no snippet of one is given out before its opening is on the log.
"""

import re
from collections import Counter
from collections.abc import Callable, Iterator, Sequence
from dataclasses import dataclass, field, replace
from itertools import accumulate

from services.storage.domain.citations import OF_THE_COPY
from services.storage.domain.reader_records import IndexState, ReadingPlace, SearchIndex
from services.storage.domain.records import ItemState, ReleaseItem
from services.storage.domain.search import Piece, Query, citation_in
from services.storage.handlers import search_index
from services.storage.handlers.reader.label_key import Label, blank_example, list_labels
from services.storage.handlers.reader.reading import (
    ReleaseView,
    edition_context,
    list_files_beside,
)
from services.storage.handlers.search_index import PAGE_END, IndexedText, Indexer
from services.storage.sealing import objects
from services.storage.web.desk import Desk
from shared.domain.access.policy import Subject
from shared.domain.errors import Invalid, Refused
from shared.domain.ids import new_id
from shared.ports.source import Source
from shared.ports.unit_of_work import UnitOfWork
from shared.ports.vault import RELEASE_READ, Actor
from shared.reader.pages import Box, Page
from shared.reader.released import released_page, released_picture
from shared.text.folding import fold_case
from shared.web.pages.layout import uk_date

HITS_AT_ONCE = 20
_PATIENCE = 10.0  # seconds for which a search indexes what is not indexed yet
_RANGE = re.compile(r"(?i)pages (\d+) to \d+$")


@dataclass(frozen=True, slots=True)
class Hit:
    """A page that was found; if ``guessed``, only by what a machine made of its handwriting."""

    item: ReleaseItem
    page: int
    citation: str
    pieces: list[Piece]
    guessed: bool = False

    @property
    def snippet(self) -> str:
        """The words around what was found."""
        return "".join(text for text, _ in self.pieces)

    @property
    def place(self) -> str:
        """Its citation without the file: ``page 4``."""
        return self.citation.rpartition(", ")[2]


@dataclass(frozen=True, slots=True)
class Found:
    """Some hits of ``total``, how many each item has, and the items that were not all searched."""

    total: int = 0
    hits: Sequence[Hit] = ()
    by_item: Counter[str] = field(default_factory=Counter)
    unsearched: Sequence[ReleaseItem] = ()


@dataclass(frozen=True, slots=True)
class Reader:
    """The reader over storage's desk; ``called`` names a person for the watermark."""

    desk: Desk
    called: Callable[[str], str] = str

    def page_counts(self, view: ReleaseView) -> dict[str, int]:
        """By item, for those that are counted by now."""
        return {item.id: index.pages for item, index in self._indexes(view) if index.pages}

    def find_repeats(self, view: ReleaseView) -> dict[str, ReleaseItem]:
        """By item, the first file of this release whose copy has the same words as its own."""
        indexes = self._indexes(view)
        items = {index.id: item for item, index in indexes}
        found = self._indexer.find_repeats([index for _, index in indexes]) if indexes else {}
        return {items[edition].id: items[first] for edition, first in found.items()}

    def page(self, view: ReleaseView, item: ReleaseItem, number: int, *, words: bool) -> Page:
        """One page, with its ``words`` in their places if asked.

        Raises Refused ``download-only`` and Invalid ``page-missing``.
        """
        source = self._opened(view, item, number)
        return released_page(self._indexer.sandbox, source, item.file_type, number, words=words)

    def picture(self, view: ReleaseView, item: ReleaseItem, number: int) -> bytes:
        """One page of a PDF as a PNG with the watermark in it; raises as ``page``."""
        if item.file_type != "pdf":
            raise _no_page()
        source = self._opened(view, item, number)
        return released_picture(self._indexer.sandbox, source, number, self.watermark(view))

    def watermark(self, view: ReleaseView) -> str:
        """Who reads, and when."""
        return f"{self.called(view.release.person)}, {uk_date(self.desk.clock.now())}"

    def check_page(self, view: ReleaseView, item: ReleaseItem, number: int) -> None:
        """Raise as ``page`` unless it can be shown, so that the log names no other page."""
        if not self.desk.shows(view.release, item):
            raise _download_only()
        if not 1 <= number <= (self.page_count(view, item) or 1):
            raise _no_page()

    def page_count(self, view: ReleaseView, item: ReleaseItem) -> int:
        """How many pages a file has, counted now if need be; 0 if it cannot be read."""
        for _, index in self._indexes(view, item):
            if index.pages:
                return index.pages
            self._indexer.work([replace(index, state=IndexState.WAITING)], 0)  # also if it failed
        return sum(index.pages for _, index in self._indexes(view, item))

    def _opened(self, view: ReleaseView, item: ReleaseItem, number: int) -> Source:
        self.check_page(view, item, number)
        actor = Actor(view.release.person, RELEASE_READ, str(number))
        return self.desk.vault.open(item.object, edition_context(view.release, item), actor)

    def taken_back(self, view: ReleaseView, item_id: str) -> ReleaseItem | None:
        """The file, if it was in the release and is no longer."""
        gone = self.desk.read(
            lambda uow: uow.find(
                ReleaseItem, id=item_id, release=view.release.id, state=ItemState.WITHDRAWN
            )
        )
        return next(iter(gone), None)

    def successor(self, view: ReleaseView, item_id: str) -> ReleaseItem | None:
        """What took the place of a file that was made again, so that links to it go on working.

        None where the document has several files: any of them could be the one.
        """
        old = self.taken_back(view, item_id)
        files = [one for one in view.items if old and one.document == old.document]
        return files[0] if old and len(files) == 1 and files[0].number > old.number else None

    def cited(self, view: ReleaseView, typed: str) -> tuple[ReleaseItem, int] | None:
        """The file, and the page of its copy, that a typed citation means, if the bundle has it."""
        words = " ".join(typed.lower().split())
        plain = _RANGE.sub(r"page \1", words.removesuffix(OF_THE_COPY))
        reference, file, page = citation_in(plain) or ("", 0, 0)
        files = [one for one in view.items if view.reference_of(one).lower() == reference]
        item = next((shared for shared in files if view.file_numbers[shared.id] == file), None)
        if item is None:
            return None
        if page > 1 and not words.endswith(OF_THE_COPY):
            if self.desk.shows(view.release, item):
                self.page_count(view, item)  # so that its marks are read
            page = view.get_original(item).locate(page)
        return (item, page) if page else None

    # --- search ---------------------------------------------------------------------------------

    def search(self, view: ReleaseView, query: Query, skip: int = 0, within: str = "") -> Found:
        """The pages that hold the words, in the bundle's order; ``within`` keeps to one item."""
        if not query:
            return Found()
        indexes, hits, total = self._ready(view), [], 0
        by_item: Counter[str] = Counter()
        for item, (text, guesses, notes) in self._texts(indexes):
            pages, own = text.split(PAGE_END), query.passing_over(notes)
            for number, plain in enumerate(fold_case(blank_example(text)).split(PAGE_END), start=1):
                typed = own.finds(plain)
                guess = guesses[number - 1] if not typed and number <= len(guesses) else ""
                if not typed and not (guess and own.finds(f"{plain} | {fold_case(guess)}")):
                    continue
                by_item[item.id] += 1
                total += within in {"", item.id}
                if within in {"", item.id} and skip < total <= skip + HITS_AT_ONCE:
                    pieces = own.snippet(pages[number - 1]) if typed else []
                    spans = own.spans(blank_example(pages[number - 1])) if typed else []
                    between = (spans[0][0], spans[-1][0]) if spans else (None, 0)
                    cited = view.citation(item, number, *between)
                    hits.append(Hit(item, number, cited, pieces, not typed))
        self._record(view, hits)
        return Found(total, hits, by_item, _unsearched(view, indexes))

    def labels(self, view: ReleaseView) -> tuple[list[Label], list[ReleaseItem]]:
        """The labels in the bundle by name and number, and the items that were not all read."""
        indexes = self._ready(view)
        texts = ((item, text.pages) for item, text in self._texts(indexes))
        return list_labels(view, texts), _unsearched(view, indexes)

    def _record(self, view: ReleaseView, hits: Sequence[Hit]) -> None:
        def work(uow: UnitOfWork) -> None:
            stored = {key: objects.find(uow, key) for key in {hit.item.object for hit in hits}}
            entries = [
                objects.opening(
                    new_id("open"),
                    stored[hit.item.object],
                    Actor(view.release.person, RELEASE_READ, str(hit.page)),
                )
                for hit in hits
            ]
            self.desk.log.append_many(uow, entries)

        if hits:
            self.desk.write(work)

    @property
    def _indexer(self) -> Indexer:
        if self.desk.sandbox is None:
            raise _download_only()
        return Indexer(self.desk.units, self.desk.vault, self.desk.sandbox)

    def _ready(self, view: ReleaseView) -> list[tuple[ReleaseItem, SearchIndex]]:
        if view.release.recipient_key:
            raise _download_only()
        indexes = self._indexes(view)
        if all(index.state is not IndexState.WAITING for _, index in indexes):
            return indexes
        self._indexer.work([index for _, index in indexes], _PATIENCE)
        return self._indexes(view)

    def _texts(
        self, indexes: Sequence[tuple[ReleaseItem, SearchIndex]]
    ) -> Iterator[tuple[ReleaseItem, IndexedText]]:
        """Yield the files of which some pages are indexed, each with its text."""
        begun = {item: index for item, index in indexes if index.done}
        if begun:
            yield from zip(begun, self._indexer.open_texts([*begun.values()]), strict=True)

    def _indexes(
        self, view: ReleaseView, *only: ReleaseItem
    ) -> list[tuple[ReleaseItem, SearchIndex]]:
        """Of the files that are shown; one that was released without an index is queued."""
        items = [one for one in only or view.in_order if self.desk.shows(view.release, one)]
        editions = [one.edition for one in items]

        def queued(uow: UnitOfWork) -> list[SearchIndex]:
            for item in uow.find(ReleaseItem, id=[one.id for one in items], state=ItemState.ACTIVE):
                search_index.queue(item.edition, item.case, uow)
            return uow.find(SearchIndex, id=editions)

        found = self.desk.read(lambda uow: uow.find(SearchIndex, id=editions)) if items else []
        if len(found) < len(items):
            found = self.desk.write(queued)
        by_edition = {one.id: one for one in found}
        return [(one, by_edition[one.edition]) for one in items if one.edition in by_edition]

    # --- the place ------------------------------------------------------------------------------

    def places(self, view: ReleaseView) -> dict[str, ReadingPlace]:
        """Where the recipient stopped in each file that they began, the latest first."""
        found = self.desk.read(
            lambda uow: uow.find(
                ReadingPlace, release=view.release.id, order_by="kept_at", descending=True
            )
        )
        there = {one.id for one in view.items}
        return {one.id: one for one in found if one.id in there}

    def keep_place(self, view: ReleaseView, item: ReleaseItem, page: int, passage: int) -> None:
        """Remember it; raises as ``page``."""
        self.check_page(view, item, page)
        place = ReadingPlace(item.id, view.release.id, page, passage, self.desk.clock.now())

        def keep(uow: UnitOfWork) -> None:
            if uow.count(ReadingPlace, id=item.id):
                uow.save_after_commit(place, "page", "passage", "kept_at")
            else:
                uow.add(place)

        self.desk.write(keep)


def open_to(desk: Desk, release: str, item: str, who: Subject) -> tuple[ReleaseView, ReleaseItem]:
    """A release and one of its files, if ``who`` may read them now."""
    view = desk.readable(release, who)
    return view, view.item(item)


def open_for_page(
    desk: Desk, release: str, item: str, who: Subject
) -> tuple[ReleaseView, ReleaseItem]:
    """As ``open_to``, but the view has only the files that a page without the contents needs."""
    files = desk.read(lambda uow: list_files_beside(item, who.person, uow))
    view = desk.readable(release, who, only=files)
    return view, view.item(item)


def highlights(page: Page, query: Query) -> list[Box]:
    """The words of a page that a search finds."""
    spans = query.spans(" ".join(word.text for word in page.words))
    ends = accumulate(len(word.text) + 1 for word in page.words)
    return [
        word
        for word, end in zip(page.words, ends, strict=True)
        if any(left < end - 1 and right > end - 1 - len(word.text) for left, right in spans)
    ]


def _unsearched(
    view: ReleaseView, indexes: Sequence[tuple[ReleaseItem, SearchIndex]]
) -> list[ReleaseItem]:
    done = {item.id for item, index in indexes if index.state is IndexState.DONE}
    return [item for item in view.in_order if item.id not in done]


def _no_page() -> Invalid:
    return Invalid("page-missing", "There is no such page.")


def _download_only() -> Refused:
    return Refused("download-only", "This can only be downloaded.")
