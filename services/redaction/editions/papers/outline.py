"""What each block of a paper's source is in a publication, and the account of what is left out.

Every block has a role or a reason to be left out. Only the source's text is asked, so a reading
that an earlier release stored, or one of a PDF, is understood as well as a new one.
"""

import re
from collections import Counter
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, replace
from enum import Enum, auto
from itertools import groupby, pairwise

from services.redaction.domain.papers.publications import Opening, Paper
from services.redaction.domain.ranges import Covered
from services.redaction.domain.reading.model import Block, BlockKind, Reading
from services.redaction.domain.reading.reader_notes import list_notes
from services.redaction.domain.spans import Replacement
from services.redaction.editions.apply import is_withheld

NOTE_NUMBER = re.compile(r"\[(\d{1,4})\]")
DESCRIPTION = re.compile(r"\[description of ((?:picture, part|diagram) \d{1,3})\]")
PARAGRAPH_NUMBER = re.compile(r"(\d{1,3}(?:\.\d{1,3})+\.?)\s+")
ORNAMENT = re.compile(r"\[(?:small picture|drawn \w+, position not shown)\]")

_RUNNING = "the running header and footer"
_OWN_CONTENTS = "the author's list of contents, for which a new one is made"
_ASIDE = {
    "Header": _RUNNING,
    "Footer": _RUNNING,
    "Comment": "comments",
    "Annotation": "comments",
    "Hidden text": "hidden text",
    "Bookmark": "bookmarks",
    "Link": "the addresses of links",
    "Document properties": "the file's properties",
}
_CONTENTS = re.compile(r"(?:table of )?contents?(?: page)?:?(?:\s+page\S*)?", re.IGNORECASE)
_ENTRY = re.compile(r"(?s)(.*?\S)(?: ?\t| ?[.\u2026]{3})[\s.\u2026]*(?:\d{1,3}|[ivx]{1,4})")
_LEADING_NUMBER = re.compile(r"\A[\d.\s]+")
_CITED_PAGE = re.compile(r"\b(?:on|see|at) pages? \d", re.IGNORECASE)
_COVER, _ON_COVER, _HEADING, _ENTRY_LENGTH = 1_200, 500, 200, 400  # characters at most
_SEVERAL = 3
_TEXTS = frozenset((BlockKind.PARAGRAPH, BlockKind.LIST_ITEM))


class Role(Enum):
    """Where a block goes."""

    COVER = auto()
    TITLE = auto()
    BODY = auto()
    FOOTNOTE = auto()
    ENDNOTE = auto()
    DESCRIPTION = auto()


@dataclass(frozen=True, slots=True)
class Outline:
    """The blocks that are shown, in order, and in words what is not."""

    blocks: Sequence[tuple[Block, Role]]
    left_out: Sequence[str]
    had_contents: bool
    cites_pages: bool


def make_outline(reading: Reading, paper: Paper, written: Sequence[Replacement]) -> Outline:
    """The outline of one edition, in which ``written`` stands in place of what is taken out."""
    return _Outliner(reading, paper, written).make()


def measure_type(reading: Reading, block: Block) -> int:
    """The size of a block's largest letters, in percent of the file's usual ones."""
    styles = reading.formatting.styles
    sizes = (one.size for start, end, one in styles if start < block.end and block.start < end)
    return max(sizes, default=100)


class _Outliner:
    def __init__(self, reading: Reading, paper: Paper, written: Sequence[Replacement]) -> None:
        self._reading, self._paper = reading, paper
        self._withheld = Covered((one.start, one.end) for one in written if is_withheld(one))
        self._notes = dict(list_notes(reading))
        self._left_out: dict[str, None] = {}

    def make(self) -> Outline:
        parts = list(self._split_parts())
        main = [one for name, blocks in parts if name is None for one in blocks]
        placed = list(self._place_main(self._drop_furniture(main)))
        for name, blocks in parts:
            if name is not None:
                placed += self._place_part(name, blocks)
        cites = any(_CITED_PAGE.search(self._read(one)) for one, _ in placed)
        return Outline(placed, list(self._left_out), _OWN_CONTENTS in self._left_out, cites)

    def _read(self, block: Block) -> str:
        return self._reading.text[block.start : block.end]

    def _read_lead(self, block: Block) -> str:
        """The reader's note with which a block begins, if any."""
        return self._reading.text[block.start : self._notes.get(block.start, block.start)]

    def _split_parts(self) -> Iterator[tuple[Block | None, list[Block]]]:
        """The blocks under each part's name; the main text has none."""
        name, blocks = None, list[Block]()
        for block in self._reading.blocks:
            if block.kind is BlockKind.PART:
                yield name, blocks
                name, blocks = None if self._read(block) == "Main text" else block, []
            else:
                blocks.append(block)
        yield name, blocks

    def _place_part(self, name: Block, blocks: list[Block]) -> list[tuple[Block, Role]]:
        called = self._read(name)
        if called in _ASIDE and not self._paper.whole:
            self._left_out[_ASIDE[called]] = None
            return []
        if called not in {"Footnote", "Endnote"}:
            heading = replace(name, kind=BlockKind.HEADING, level=1)
            return [(one, Role.BODY) for one in (heading, *blocks)]
        gone = {
            self._reading.text[start:end]
            for start, end in self._notes.items()
            if end <= name.start and self._withheld.touches(start, end)
        }
        shown = [one for one in blocks if self._read_lead(one) not in gone]
        if len(shown) < len(blocks):
            self._left_out["the notes to withheld passages"] = None
        return [(one, Role[called.upper()]) for one in shown]

    def _drop_furniture(self, blocks: list[Block]) -> list[Block]:
        """Without the first or last line of a page that most pages have, but for its digits."""
        pages = self._reading.pages
        edges: dict[Block, str] = {}
        for page in pages if len(pages) >= _SEVERAL else ():
            own = [one for one in blocks if page.start <= one.start < page.end]
            short = (one for one in (*own[:1], *own[-1:]) if one.end - one.start < _HEADING)
            edges |= {b: re.sub(r"\d+", "0", self._read(b)) for b in short if b.kind in _TEXTS}
        counts = Counter(edges.values())
        running = {one for one, said in edges.items() if 2 * counts[said] > len(pages)}
        if running:
            self._left_out[_RUNNING] = None
        return [one for one in blocks if one not in running]

    def _place_main(self, blocks: list[Block]) -> Iterator[tuple[Block, Role]]:
        is_letter = self._paper.opening is Opening.LETTER
        first, last = (0, 0) if is_letter else self._find_contents(blocks)
        listed = {self._make_key(one) for one in blocks[first:last] if self._is_entry(one)}
        after = self._mark_headings(blocks[last:], listed)
        if last and any(one.kind is BlockKind.HEADING for one in after):
            self._left_out[_OWN_CONTENTS] = None
            before = blocks[:first]
        else:
            before = blocks[:last]
        blocks = [*before, *after]
        count = 0 if is_letter else self._count_cover(blocks, first if last else len(blocks))
        doubled = [one for one in blocks[: count or 1] if self._names_publisher(one)]
        cover = [_as_paragraph(one) for one in blocks[:count] if one not in doubled]
        body = [one for one in blocks[count:] if one not in doubled]
        title = self._choose_title(cover) if count else self._find_title(body)
        if any(ORNAMENT.search(self._read(one)) for one in cover):
            self._left_out["small pictures and shapes on the cover"] = None
        for role, some in ((Role.COVER, cover), (Role.BODY, body)):
            for one in some:
                described = DESCRIPTION.fullmatch(self._read_lead(one))
                yield one, Role.DESCRIPTION if described else Role.TITLE if one is title else role

    def _names_publisher(self, block: Block) -> bool:
        """Whether a line says only what the letterhead does."""
        words = self._read(block).casefold()
        name = self._paper.publisher.name.casefold()
        is_said = words == name or (" " in words and f" {words} " in f" {name} ")
        return is_said and not self._withheld.touches(block.start, block.end)

    def _is_entry(self, block: Block) -> bool:
        is_short = block.end - block.start <= _ENTRY_LENGTH
        return is_short and bool(_ENTRY.fullmatch(self._read(block)))

    def _make_key(self, block: Block) -> str:
        """The words of a heading, or of its entry in the contents, without numbers."""
        entry = self._is_entry(block) and _ENTRY.fullmatch(self._read(block))
        words = _LEADING_NUMBER.sub("", entry[1] if entry else self._read(block))
        return re.sub(r"\W+", "", words.casefold())

    def _find_contents(self, blocks: Sequence[Block]) -> tuple[int, int]:
        """The first lines that end in page numbers, under "Contents" or naming later lines."""
        at = 0
        for are_entries, some in groupby(blocks, self._is_entry):
            run = list(some)
            first, at = at, at + len(run)
            if not are_entries or len(run) == 1:
                continue
            if first and run[0].table >= 0 and blocks[first - 1].table == run[0].table:
                first -= 1  # the row that names its columns
            for heading in (first - 1, first):
                if heading >= 0 and _CONTENTS.fullmatch(self._read(blocks[heading])):
                    return heading, at
            if len(run) >= _SEVERAL and run[0].table < 0:
                later = {self._make_key(one) for one in blocks[at:] if not self._is_entry(one)}
                if 2 * sum(self._make_key(one) in later for one in run) > len(run):
                    return first, at
        return 0, 0

    def _mark_headings(self, blocks: Sequence[Block], listed: set[str]) -> list[Block]:
        """Authors use heading styles to number paragraphs, and bold lines for headings."""
        bold = set(self._reading.bold)
        short = [one for one in blocks if one.kind in _TEXTS and one.end - one.start <= _HEADING]
        headings = {one for one in short if self._make_key(one) in listed - {""}}
        if not headings and sum(one.kind is BlockKind.HEADING for one in blocks) <= 1:
            is_bold = {one: (one.start, one.end) in bold for one in blocks}
            leading = {one for one, then in pairwise(blocks) if is_bold[one] and not is_bold[then]}
            lines = {one for one in short if one in leading and self._read(one)[-1].isalnum()}
            headings = lines if len(lines) >= _SEVERAL else headings
        marked = []
        for one in blocks:
            if one in headings:
                level = 2 if PARAGRAPH_NUMBER.match(self._read(one)) else 1
                marked.append(replace(one, kind=BlockKind.HEADING, level=level))
            elif one.kind is BlockKind.HEADING and one.end - one.start > _HEADING:
                marked.append(replace(one, kind=BlockKind.PARAGRAPH, level=0))
            else:
                marked.append(one)
        return marked

    def _count_cover(self, blocks: Sequence[Block], before_contents: int) -> int:
        """How many blocks are on a first page that has only a few lines; else 0."""
        reading = self._reading
        breaks = [page.start for page in reading.pages[1:]] or reading.page_breaks
        end = next((at for at in breaks if blocks and at > blocks[0].start), len(reading.text))
        cover = [one for one in blocks[:before_contents] if one.start < end]
        lengths = [one.end - one.start for one in cover]
        is_text = any(
            one.kind is BlockKind.LIST_ITEM or PARAGRAPH_NUMBER.match(self._read(one))
            for one in cover
        )
        is_short = sum(lengths) <= _COVER and max(lengths, default=0) <= _ON_COVER
        return len(cover) if is_short and not is_text and len(cover) < len(blocks) else 0

    def _measure_type(self, block: Block) -> int:
        return measure_type(self._reading, block)

    def _choose_title(self, cover: Sequence[Block]) -> Block | None:
        """The line in the largest type."""
        lines = [
            one
            for one in cover
            if one.kind is not BlockKind.ROW
            and not self._read_lead(one)
            and one.end - one.start <= _HEADING
        ]
        return max(lines, key=lambda one: (self._measure_type(one), one.level), default=None)

    def _find_title(self, body: Sequence[Block]) -> Block | None:
        """A first heading that is larger than all others."""
        headings = [one for one in body if one.kind is BlockKind.HEADING]
        if not headings or headings[0] is not body[0] or self._paper.opening is Opening.LETTER:
            return None
        others = map(self._measure_type, headings[1:])
        size = self._measure_type(headings[0])
        return headings[0] if len(headings) > 1 and all(one < size for one in others) else None


def _as_paragraph(block: Block) -> Block:
    """A line of a cover, which Word's own designs hold in tables of one column."""
    if block.kind is BlockKind.ROW and len(block.cells) > 1:
        return block
    level = int(block.kind is BlockKind.HEADING)
    return Block(BlockKind.HEADING if level else BlockKind.PARAGRAPH, block.start, block.end, level)
