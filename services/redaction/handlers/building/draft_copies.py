"""One recipient's copy of one file before it is approved, made by the code that builds copies.

A draft is not signed, proved or stored. Whatever is still undecided is hidden in it.
"""

import hashlib
from collections.abc import Callable
from dataclasses import dataclass, replace
from datetime import timedelta
from functools import cached_property, partial
from typing import Any

from services.redaction.cache import Cache
from services.redaction.domain.papers.publications import Publisher
from services.redaction.domain.reading.model import Reading
from services.redaction.domain.records import Item, Review
from services.redaction.domain.withholding.withheld import is_everything
from services.redaction.editions.pages.drawing.pixels import Region
from services.redaction.engine.copies import pipeline
from services.redaction.engine.copies.proved_pictures import ProvedPictures, find_places
from services.redaction.engine.proving.grounds import list_typed_pages
from services.redaction.handlers.building.editions import build_draft, plan_draft, reserved_labels
from services.redaction.handlers.documents.reviews import current_items, open_reading
from shared.domain.copies.audience import Audience
from shared.domain.errors import Invalid
from shared.ports.sandbox import Sandbox
from shared.ports.source import BytesSource
from shared.ports.unit_of_work import UnitOfWorkFactory
from shared.ports.vault import Actor, Vault
from shared.reader.pages import Page
from shared.reader.released import released_pages, released_picture

_BYTES_FOR_A_WORD = 250
_TYPED_AT_ONCE = 10  # as many pages as a second reader is shown at once
_ROOM = 96 * 1024 * 1024


def _measure(value: bytes | list[Page]) -> int:
    if isinstance(value, bytes):
        return len(value)
    return sum(len(page.words) * _BYTES_FOR_A_WORD + len(page.text) for page in value)


def make_cache() -> Cache[Any]:
    """A page, its picture and its confirmation are separate requests, and need the same file."""
    return Cache(None, timedelta(minutes=5), _ROOM, _measure, sliding=True)


@dataclass(frozen=True, slots=True)
class Drafter:
    """The dependencies of drafting. Each opening is logged as the ``actor``'s."""

    units: UnitOfWorkFactory
    vault: Vault
    sandbox: Sandbox
    publisher: Publisher
    actor: Actor
    cache: Cache[Any]


class DraftCopy:
    """A file's copy as it would be built now. Building raises what ``pipeline.build`` raises.

    A copy that keeps the source's pages can be long and slow to paint, so those *printed* pages are
    built only when they are asked for. Its other pages, or all the pages of a typeset copy, are
    built together.
    """

    def __init__(self, item: Item, audience: Audience, drafter: Drafter) -> None:
        self.item, self.audience, self._drafter = item, audience, drafter
        units, vault = drafter.units, drafter.vault
        # The reading is opened every time, so the cache serves nobody who may not open the file.
        self.reading: Reading = open_reading(item, vault, drafter.actor)
        self.wanted = plan_draft(
            item, self.reading, audience, drafter.publisher, units, vault, drafter.actor
        )
        self.labeller = reserved_labels(item.case, self.reading, self.wanted, units, vault)
        self.written = pipeline.written(self.reading, self.wanted, self.labeller)
        self.file_type = pipeline.edition_type(self.reading, self.wanted)
        self.is_paged = pipeline.is_paged(self.reading, self.wanted)
        self.printed_count = len(self.reading.pages) if self.is_paged else 0

    @property
    def is_withheld_whole(self) -> bool:
        """Whether it has nothing of its source."""
        return is_everything(self.wanted.withheld)

    @cached_property
    def figures(self) -> dict[int, DraftCopy]:
        """By part, the drafts of the pictures that stand in its text."""
        parts = set(pipeline.list_picture_parts(self.reading, self.wanted))
        parts &= find_places(self.reading, self.written).keys()
        if not parts:
            return {}
        with self._drafter.units() as uow:
            items = current_items(uow.get(Review, self.item.document), uow)
        readable = {item.path: item for item in items if item.state == "read"}
        figures = {}
        for part in sorted(parts):
            picture = readable.get(f"{self.item.path}.{part}")
            if picture is None:
                continue
            draft = DraftCopy(picture, self.audience, self._drafter)
            if not draft.is_withheld_whole:
                figures[part] = draft
        return figures

    def prints_all_figures(self) -> bool:
        """Return whether its pages, as they are built, have every one of its ``figures``.

        One may stand in a part that the copy leaves out, such as a paper's running header.
        """
        paper = self.wanted.paper
        logos = 1 if paper and paper.publisher.logo else 0
        printed = {digest for page in self.typeset_pages for digest in page.pictures}
        return len(printed) >= len(self.figures) + logos

    @cached_property
    def fingerprint(self) -> str:
        """What is the same for two drafts, also of two recipients, only if they are one copy."""
        wanted = self.wanted
        as_printed = pipeline.write_as_published(self.reading, wanted, self.labeller)
        inputs = (
            (self.item.id, self.reading.text, self.file_type),
            (self.written, as_printed, wanted.kept, wanted.withheld),
            (wanted.title, wanted.paper, wanted.held_back, wanted.is_chosen),
            (wanted.regions, wanted.reviewed, wanted.chosen_pictures, wanted.chosen_areas),
            (wanted.is_figure, wanted.has_comments),
            [figure.fingerprint for figure in self.figures.values()],
        )
        return hashlib.sha256(ascii(inputs).encode()).hexdigest()

    def list_areas(self, number: int) -> list[Region] | None:
        """Return the areas to which a printed page is cut down, or None if it is shown whole."""
        wanted = self.wanted
        if wanted.chosen_areas is None:
            return None
        areas = [*wanted.chosen_areas, *(wanted.chosen_pictures or ())]
        return [area for area in areas if area.page == number]

    # --- its pages ------------------------------------------------------------------------------
    @cached_property
    def typeset_pages(self) -> list[Page]:
        """All the pages of a typeset copy or a sheet, or those that follow the printed pages."""
        pages = self._keep("typeset pages", lambda: self._read(self.build_typeset()))
        return [self._renumber(page, self.printed_count + page.number) for page in pages]

    @property
    def page_count(self) -> int:
        """How many pages it has."""
        return self.printed_count + len(self.typeset_pages)

    def read_page(self, number: int) -> Page:
        """Return the words of a page. Raises Invalid ``page-missing``."""
        self._require_page(number)
        if number > self.printed_count:
            return self.typeset_pages[number - self.printed_count - 1]
        run = self._list_built_with(number)
        pages = self._keep(f"words {run}", lambda: self._read(self._build_printed(run), len(run)))
        return self._renumber(pages[run.index(number)], number)

    def draw_page(self, number: int) -> bytes:
        """Return a page of a PDF as a PNG. Raises Invalid ``page-missing``."""
        if self.file_type != "pdf":
            raise Invalid("page-missing", "There is no such page.")
        self._require_page(number)
        if number > self.printed_count:
            built, number = self.build_typeset(), number - self.printed_count
        else:
            run = self._list_built_with(number)
            built, number = self._build_printed(run), run.index(number) + 1
        return released_picture(self._drafter.sandbox, BytesSource(built), number)

    def _require_page(self, number: int) -> None:
        is_printed = 1 <= number <= self.printed_count
        if not is_printed and not 1 <= number <= self.page_count:
            raise Invalid("page-missing", "There is no such page.")

    def _read(self, built: bytes, last: int = 0) -> list[Page]:
        if not built:
            return []
        source, sandbox = BytesSource(built), self._drafter.sandbox
        pages = released_pages(sandbox, source, self.file_type, 1, last, words=True, figures=True)
        return list(pages)

    @staticmethod
    def _renumber(page: Page, number: int) -> Page:
        return replace(page, section=replace(page.section, page=number))

    # --- building -------------------------------------------------------------------------------
    def build_typeset(self) -> bytes:
        """Return a typeset copy, or the pages that follow the printed ones, which may be none."""
        if self.is_paged:
            build = partial(pipeline.build_closing, self.reading, self.wanted, self.labeller)
            return self._keep("closing", build)
        return self._keep("whole", self._build_with_pictures)

    def _list_built_with(self, number: int) -> tuple[int, ...]:
        """Return the printed pages that are built along with one, and that page itself.

        A scanned page is painted alone. Most of a typed page's cost lies in opening its file and
        its fonts, so typed pages share that with their neighbours.
        """
        first = number - (number - 1) % _TYPED_AT_ONCE
        typed = (page.number for page in list_typed_pages(self.reading))
        run = tuple(other for other in typed if first <= other < first + _TYPED_AT_ONCE)
        return run if number in run else (number,)

    def _build_printed(self, numbers: tuple[int, ...]) -> bytes:
        """Return a file that begins with these printed pages."""
        return self._keep(f"pages {numbers}", partial(self._build, numbers))

    def _build_with_pictures(self) -> bytes:
        has_logo = self.wanted.paper and self.wanted.paper.publisher.logo
        if not (pipeline.list_picture_parts(self.reading, self.wanted) or has_logo):
            return self._build()
        with ProvedPictures() as pictures:
            for part, figure in self.figures.items():
                pictures.add(part, figure._build_printed((1,)))  # noqa: SLF001 - another draft
            return self._build(pictures=pictures)

    def _build(self, pages: tuple[int, ...] = (), pictures: ProvedPictures | None = None) -> bytes:
        drafter = self._drafter
        grounds_key = (self.item.id, self.item.reading, "grounds", pages)
        return build_draft(
            self.item,
            self.reading,
            self.wanted,
            self.labeller,
            vault=drafter.vault,
            sandbox=drafter.sandbox,
            actor=drafter.actor,
            pages=pages,
            pictures=pictures,
            keep_grounds=partial(drafter.cache.get, grounds_key),
        )

    def _keep[T](self, what: str, make: Callable[[], T]) -> T:
        kept: T = self._drafter.cache.get((self.fingerprint, what), make)
        return kept
