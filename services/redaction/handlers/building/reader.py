"""What a case's manager and partners may read of a document, checked anew at every request.

With names only where the case allows it and nothing in the document is withheld from the partners;
else, or when they ask for it, a redacted copy that was approved and checked. A document that is
withdrawn, replaced or held back does not open at all.
"""

import io
from collections.abc import Callable
from dataclasses import dataclass, replace
from enum import StrEnum

from PIL import Image

from services.redaction.domain.copies.file_titles import sort_files
from services.redaction.domain.copies.guesses import make_quoter
from services.redaction.domain.reading.model import Block, BlockKind, Reading
from services.redaction.domain.records import (
    UNDER_REVIEW,
    Edition,
    EditionState,
    Item,
    Review,
    ReviewState,
)
from services.redaction.editions.typeset.fixed_width.finding import with_fixed_lines
from services.redaction.handlers.building.case_reading import allows_names
from services.redaction.handlers.deciding.withholding.passages import is_withheld
from services.redaction.handlers.documents.reviews import (
    current_items,
    edition_context,
    open_reading,
    source_context,
)
from services.redaction.readers.host.client import render_pages
from shared.domain.copies.audience import AudienceKind
from shared.domain.errors import Invalid
from shared.domain.purposes import REDACTED_COPY, WITH_NAMES
from shared.ports.sandbox import Sandbox
from shared.ports.source import Source
from shared.ports.unit_of_work import UnitOfWork
from shared.ports.vault import Actor, Vault
from shared.reader.released import released_picture, released_screen
from shared.reader.screens import PAGES_AT_ONCE, Passage, Screen, Section, screen_of
from shared.web.titles import DocumentTitle, titles_of

_BLOCKS_AT_ONCE = 200
_DPI = 120
_Quote = Callable[[int, int], str]


class View(StrEnum):
    """How a document is read; the values stand in addresses."""

    NAMES = "names"
    PARTNERS = "partners"
    PANEL = "panel"


AUDIENCES = {View.PARTNERS: str(AudienceKind.PARTNER), View.PANEL: str(AudienceKind.PANEL)}


@dataclass(frozen=True, slots=True)
class Offer:
    """A document as it can be read now. ``review`` is None until its reading has begun.

    ``item`` is the file asked for, if the document opens; ``edition`` is its copy for the view,
    checked or still being made; ``newer`` the document that replaced this one; ``withheld``
    says that something in it is withheld from the partners.
    """

    title: DocumentTitle
    review: Review | None
    names_allowed: bool
    view: View
    items: tuple[Item, ...] = ()
    item: Item | None = None
    edition: Edition | None = None
    newer: str = ""
    withheld: bool = False
    purpose: str = REDACTED_COPY
    """Why the copy is opened, for the log."""

    @property
    def opens(self) -> bool:
        """Whether anything of it may be shown."""
        checked = self.edition is not None and self.edition.state is EditionState.PROVED
        return self.item is not None and (self.view is View.NAMES or checked)


def case_of(document: str, uow: UnitOfWork) -> str:
    """Its case, known by its name before its turn to be read. Raises Invalid ``…-missing``."""
    known = uow.find(Review, id=document)
    return known[0].case if known else uow.get(DocumentTitle, document).case


def offer(document: str, view: View, item: str, uow: UnitOfWork) -> Offer:
    """What there is for this view; names give way to the partners' copy in a restricted case.

    Raises Invalid ``item-missing`` for a file that is not a readable one of this document.
    """
    review = next(iter(uow.find(Review, id=document)), None)
    withheld = review is not None and is_withheld(review, AUDIENCES[View.PARTNERS], uow)
    names = allows_names(case_of(document, uow), uow) and not withheld
    view = View.PARTNERS if view is View.NAMES and not names else view
    title = titles_of([document], uow)[document]
    if review is None or review.state not in UNDER_REVIEW:
        replaced = review is not None and review.state is ReviewState.SUPERSEDED
        newer = uow.find(Review, replaces=document, order_by="received_at") if replaced else []
        return Offer(title, review, names, view, newer=newer[-1].id if newer else "")
    items = sort_files(current_items(review, uow))
    chosen = next((one for one in items if one.state == "read" and item in {"", one.id}), None)
    if chosen is None and item:
        raise Invalid("item-missing", "There is no such file in this document.")
    edition = _copy(chosen, view, uow) if chosen and view in AUDIENCES else None
    return Offer(title, review, names, view, tuple(items), chosen, edition, withheld=withheld)


def _copy(item: Item, view: View, uow: UnitOfWork) -> Edition | None:
    found = uow.find(
        Edition,
        item=item.id,
        audience=AUDIENCES[view],
        state=(EditionState.PROVED, EditionState.APPROVED),
    )
    return min(found, key=lambda one: one.state is not EditionState.PROVED, default=None)


def open_screen(
    offered: Offer, number: int, person: str, *, vault: Vault, sandbox: Sandbox
) -> Screen:
    """One screen; the opening is on the log first. Raises Invalid ``item-missing``."""
    item = _opened(offered)
    if offered.edition:
        source = _open_copy(offered.edition, Actor(person, offered.purpose), vault)
        return released_screen(sandbox, source, offered.edition.file_type, number)
    return open_source_screen(item, number, person, vault)


def open_source_screen(item: Item, number: int, person: str, vault: Vault) -> Screen:
    """One screen of a file as it was sent, with names; the opening is on the log first."""
    if not item.pages:
        return _flowing(open_reading(item, vault, Actor(person, WITH_NAMES)), number)
    number, count, pages = screen_of(number, item.pages, PAGES_AT_ONCE)
    shown = f"{pages.start + 1}-{pages.stop}" if count > 1 else ""
    reading = open_reading(item, vault, Actor(person, WITH_NAMES, shown))
    return Screen(number, count, _paged(reading, pages))


def screen_with(page: int, block: int) -> int:
    """The screen that shows a page; in a file without pages (``page`` 0), a block."""
    return (page - 1) // PAGES_AT_ONCE + 1 if page else block // _BLOCKS_AT_ONCE + 1


def open_picture(
    offered: Offer, page: int, person: str, *, vault: Vault, sandbox: Sandbox
) -> bytes:
    """One page as a PNG, on the log first. Raises Invalid ``item-missing`` or ``page-missing``."""
    item = _opened(offered)
    if offered.edition and offered.edition.file_type == "pdf":
        return released_picture(
            sandbox, _open_copy(offered.edition, Actor(person, offered.purpose), vault), page
        )
    if offered.edition or not 1 <= page <= item.pages:
        raise Invalid("page-missing", "There is no such page.")
    actor = Actor(person, WITH_NAMES, str(page))
    source = vault.open(item.object, source_context(item), actor)
    [drawn] = render_pages(sandbox, source, _DPI, (page,))
    drawn = drawn.upright(open_reading(item, vault, actor).pages[page - 1])
    out = io.BytesIO()
    Image.frombytes(drawn.mode, (drawn.width_px, drawn.height_px), drawn.pixels).save(out, "PNG")
    return out.getvalue()


def _opened(offered: Offer) -> Item:
    if offered.item is None or not offered.opens:
        raise Invalid("item-missing", "There is no such file in this document.")
    return offered.item


def _open_copy(edition: Edition, actor: Actor, vault: Vault) -> Source:
    """Logged as a whole: the pages of a copy need not be those of its source."""
    return vault.open(edition.object, edition_context(edition), actor)


def _flowing(reading: Reading, asked: int) -> Screen:
    number, count, wanted = screen_of(asked, len(reading.blocks), _BLOCKS_AT_ONCE)
    blocks = reading.blocks[wanted.start : wanted.stop]
    before = reading.blocks[: wanted.start]
    heads = [one for one in before if one.header and one.table == blocks[0].table][:1]
    quote = make_quoter(reading)
    fixed, layouts = with_fixed_lines(replace(reading, blocks=(*heads, *blocks)), [])
    leads = {start: style.lead for start, style in reading.formatting.paragraphs}
    passages: list[Passage] = []
    for block in fixed.blocks:
        if block.start in layouts:
            line = leads.get(block.start, "") + quote(block.start, block.end)
            passages.append(Passage("fixed-line", (line.expandtabs(),), block.table))
        else:
            passages += _passages(quote, [block])
    return Screen(number, count, (Section(0, tuple(passages)),))


def _paged(reading: Reading, wanted: range) -> tuple[Section, ...]:
    """These pages; the last one is followed by what stands on none, such as comments."""
    sections, quote = [], make_quoter(reading)
    for page in reading.pages[wanted.start : wanted.stop]:
        blocks = [one for one in reading.blocks if page.start <= one.start < page.end]
        sections.append(Section(page.number, _passages(quote, blocks), picture=True))
    if wanted.stop == len(reading.pages):
        first, last = reading.pages[0].start, max(page.end for page in reading.pages)
        rest = _passages(quote, [one for one in reading.blocks if not first <= one.start < last])
        sections += [Section(0, rest)] if rest else []
    return tuple(sections)


def _passages(quote: _Quote, blocks: list[Block]) -> tuple[Passage, ...]:
    found = (_passage(quote, block) for block in blocks)
    return tuple(one for one in found if any(map(str.strip, one.cells)))


def _passage(quote: _Quote, block: Block) -> Passage:
    if block.kind is BlockKind.ROW:
        cells = tuple(quote(start, end) for start, end in block.cells)
        return Passage("head-row" if block.header else "row", cells, block.table)
    said = quote(block.start, block.end)
    if block.kind is BlockKind.LIST_ITEM:
        said = said.removeprefix("• ")
    return Passage("heading" if block.kind is BlockKind.PART else str(block.kind), (said,))
