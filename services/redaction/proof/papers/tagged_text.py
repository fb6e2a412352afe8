"""Reads what the pages of a tagged PDF draw, paragraph by paragraph, in the order of its tags.

The tags give only order and grouping. Every character comes from a page's content.
"""

import unicodedata
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, field
from functools import cache, cached_property, partial
from itertools import groupby
from typing import Any, NamedTuple

from services.redaction.proof.pdfs.content_stream import Piece, _follow_marks
from services.redaction.proof.pdfs.document import _ROOT, PdfBytes
from services.redaction.proof.pdfs.fonts import Font, font
from services.redaction.proof.pdfs.values import Ref

_CONTAINERS = frozenset(b"Document Div Sect L Table THead TBody TR TOC".split())
_BULLETS = ("\u2022", "\u2013")
_NOT_IN_HEBREW = ("L", "AL", "EN", "AN")  # Unicode's classes of other letters, and of figures
_TOUCHING = 0.3  # points
_DEEPEST = 100  # tags inside each other


class _Place(NamedTuple):
    """Where text begins. Places sort in the order in which an eye meets them."""

    page: int
    downwards: float


class _Glyph(NamedTuple):
    """What a glyph says, or a cluster of them. Those of one ``run`` were drawn in one go.

    ``left`` and ``right`` are the edges of the marked text to which it belongs.
    """

    text: str
    run: int
    place: _Place
    left: float
    right: float


@dataclass
class _Paragraph:
    """A paragraph, heading, list entry, cell, note or diagram, with its tag as ``kind``.

    ``row`` tells apart the rows of tables, and ``table_head`` the headings of tables.
    """

    kind: bytes
    row: int | None = None
    table_head: int | None = None
    glyphs: list[_Glyph] = field(default_factory=list)

    @cached_property
    def text(self) -> str:
        """What it says, once all its glyphs are known."""
        return _spell(self.glyphs)

    @property
    def top(self) -> _Place:
        """Where its highest glyph is. It must have one."""
        return min(glyph.place for glyph in self.glyphs)


@dataclass(slots=True)
class _TaggedText:
    """All text of a file. ``untagged`` is by page: artifacts, and whatever no tag leads to."""

    paragraphs: list[_Paragraph] = field(default_factory=list)
    untagged: list[str] = field(default_factory=list)


class _BrokenTags(Exception):
    """The tags do not describe what the pages draw."""


def _is_right_to_left(text: str) -> bool:
    """Whether any letter is of a script that runs from the right."""
    if text.isascii():
        return False
    return any(unicodedata.bidirectional(letter) in {"R", "AL"} for letter in set(text))


def _read_tagged_text(file: PdfBytes) -> _TaggedText:
    """Read a file's text.

    Raises:
        _BrokenTags: for a file without tags, or with text that this cannot put in order.
        Undecodable: when a page's content cannot be decoded.
    """
    roots = _ROOT.findall(file.data)
    tree = file.entry(Ref(int(roots[-1])), b"StructTreeRoot") if roots else None
    if not isinstance(tree, dict):
        raise _BrokenTags
    reader = _TagReader(file)
    reader.read_children(tree, None, _Paragraph(b"Document"), depth=0)
    return reader.finish()


class _TagReader:
    """Hands each piece of marked content to the one tag that names it."""

    def __init__(self, file: PdfBytes) -> None:
        self._file = file
        self._pages = file.pages()
        self._load_font = cache(partial(font, file))
        self._page_numbers = {
            repr(page.get(b"Contents")): number for number, page in enumerate(self._pages)
        }
        self._unclaimed = [self._read_page(number) for number in range(len(self._pages))]
        self._paragraphs: list[_Paragraph] = []
        self._seen: set[int] = set()

    def finish(self) -> _TaggedText:
        """Return the paragraphs, and the text that no tag has claimed."""
        untagged = ["".join(map(_spell, page.values())) for page in self._unclaimed]
        return _TaggedText(self._paragraphs, untagged)

    def _read_page(self, number: int) -> dict[int | None, list[_Glyph]]:
        """Return a page's glyphs by the id of their marked content, which artifacts lack."""
        page = self._pages[number]
        resources = page.get(b"Resources")
        self._refuse_forms(resources)
        fonts = self._file.entry(resources, b"Font") or {}

        def find_font(name: bytes) -> Font:
            if not isinstance(fonts.get(name), Ref):
                raise _BrokenTags
            return self._load_font(fonts[name])

        glyphs: dict[int | None, list[_Glyph]] = {}
        for drawn in _follow_marks(self._file.page_content(page), find_font):
            place = _Place(number, -drawn.pieces[0].across)
            texts = _list_glyph_texts(drawn.pieces) if drawn.actual is None else [drawn.actual]
            marked = glyphs.setdefault(drawn.content_id, [])
            left, right = drawn.pieces[0].along, drawn.pieces[-1].end
            marked.extend(_Glyph(text, drawn.run, place, left, right) for text in texts)
        return glyphs

    def _refuse_forms(self, resources: Any) -> None:
        """The typesetter makes none, and the text of one would not be read."""
        for reference in (self._file.entry(resources, b"XObject") or {}).values():
            if self._file.entry(reference, b"Subtype") != b"Image":
                raise _BrokenTags

    def read_children(
        self, element: dict[bytes, Any], page: Any, within: _Paragraph, depth: int
    ) -> None:
        """Read all below an element. ``within`` is its paragraph, or the container around it."""
        if depth > _DEEPEST or id(element) in self._seen:
            raise _BrokenTags
        self._seen.add(id(element))
        page = element.get(b"Pg", page)
        children = self._file.value(element.get(b"K", []))
        for reference in children if isinstance(children, list) else [children]:
            child = self._file.value(reference)
            if isinstance(child, float):
                self._claim(page, int(child), within)
            elif isinstance(child, dict) and b"MCID" in child:
                self._claim(child.get(b"Pg", page), int(child[b"MCID"]), within)
            elif isinstance(child, dict) and b"S" in child:
                self.read_children(child, page, self._enter(child, within), depth + 1)
                is_marker = child[b"S"] == b"Lbl" and within.kind == b"LI"
                if is_marker and _spell(within.glyphs) in _BULLETS:
                    within.glyphs.clear()

    def _enter(self, element: dict[bytes, Any], within: _Paragraph) -> _Paragraph:
        """Return the paragraph or container to which an element's content belongs."""
        kind = bytes(element[b"S"])
        if within.kind not in _CONTAINERS and kind not in {b"Note", b"LI"}:
            return within
        entered = _Paragraph(
            kind,
            row=id(element) if kind == b"TR" else within.row,
            table_head=id(element) if kind == b"THead" else within.table_head,
        )
        if kind not in _CONTAINERS:
            self._paragraphs.append(entered)
        return entered

    def _claim(self, page: Any, content_id: int, paragraph: _Paragraph) -> None:
        contents = (self._file.value(page) or {}).get(b"Contents")
        number = self._page_numbers.get(repr(contents))
        if number is None:
            raise _BrokenTags
        glyphs = self._unclaimed[number].pop(content_id, [])
        if not glyphs:
            return
        if paragraph.kind in _CONTAINERS:
            paragraph = _Paragraph(b"P", paragraph.row, paragraph.table_head)
            self._paragraphs.append(paragraph)
        paragraph.glyphs += glyphs


def _list_glyph_texts(pieces: Sequence[Piece]) -> Iterator[str]:
    """Yield the text of the pieces, glyph by glyph wherever they may have to be turned round."""
    for piece in pieces:
        if not _is_right_to_left(piece.text):
            yield piece.text
            continue
        for code in piece.codes:
            yield piece.font.read(code.encode("utf-16-be", "surrogatepass"))[1]


def _spell(glyphs: Sequence[_Glyph]) -> str:
    """Return the text in reading order. A run is drawn from the left, whatever its script."""
    runs: list[list[_Glyph]] = []
    for _, grouped in groupby(glyphs, lambda glyph: (glyph.place.page, glyph.run)):
        run = list(grouped)
        if runs and _continues_hebrew(runs[-1], run):
            runs[-1] += run
        else:
            runs.append(run)
    spelled: list[str] = []
    for run in runs:
        texts = [glyph.text for glyph in run]
        spelled += reversed(texts) if _is_right_to_left("".join(texts)) else texts
    return "".join(spelled)


def _continues_hebrew(before: Sequence[_Glyph], after: Sequence[_Glyph]) -> bool:
    """Whether both are parts of one run of Hebrew, which a sign in another font has parted."""
    last, first = before[-1], after[0]
    on_one_line = abs(first.place.downwards - last.place.downwards) < _TOUCHING
    if not on_one_line or abs(first.left - last.right) > _TOUCHING:
        return False
    added = "".join(glyph.text for glyph in after)
    has_bracket = any(unicodedata.category(sign) in {"Ps", "Pe"} for sign in added)
    if has_bracket and not _is_right_to_left(added):
        return False  # a pair of brackets can run from the left between two runs from the right
    text = "".join(glyph.text for glyph in before) + added
    directions = set(map(unicodedata.bidirectional, text))
    return "R" in directions and directions.isdisjoint(_NOT_IN_HEBREW)
