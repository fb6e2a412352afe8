"""Makes the content of a web page from a PDF in the publication layout; in the sandbox only.

Words come from the tags, and a picture is drawn from its place on the page, so the web page shows
nothing that the PDF does not. Addresses of links are not taken. Where words would be lost, there
is no web page.
"""

import io
import re
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import replace
from itertools import groupby, takewhile

import pypdfium2

from shared.pdf.fonts import CHINESE
from shared.ports.program import ProgramSource
from shared.reader.drawing_order import DrawnText
from shared.reader.html_publication import STYLES, HtmlPublication, Part, walk_parts
from shared.reader.structure_tree import Element, read_structure

_Children = Iterable[Element | DrawnText]

_HEADINGS = {f"H{level}": level for level in range(1, 7)}
_INLINE = frozenset({"Span", "Strong", "Em", "Link", "Reference", "Lbl", "Note", "Code", "Quote"})
_GROUPS = frozenset({"Document", "Part", "Sect", "Art", "Div", "NonStruct"})
_DECORATIONS = {"/Underline": "u", "/LineThrough": "s"}
_WRAPS_AFTER = re.compile("[ \\-/\u2013\u2014\u200b][\u200e\u200f]*$")
_WRAPS_ANYWHERE = re.compile(rf"(://|www\.)\S*$|\S{{40}}$|[{CHINESE}]$")
_FULL_LINE = 0.7  # of the page's width
_NEXT_LINE, _SPACE = 0.7, 0.15  # ems
_PARAGRAPH_NUMBER = re.compile(r"(\d{1,3}(?:\.\d{1,3})+\.?|\d{1,3}\.) ")
_CAPTION = re.compile(r"(Table|Figure|Chart|Diagram|Picture) \d")
_BULLETS = frozenset("\u2022\u2023\u2013\u25e6\u25aa")
_CSS_PIXELS = 1.6  # to the point: text of 12 points is 19 pixels on the web page
_MOST_DPI, _LONGEST_SIDE = 220, 2000
_LARGEST_PNG = 400_000


class _WordsLostError(Exception):
    """Something that the PDF shows has no place on a web page."""


def read_publication(source: ProgramSource) -> HtmlPublication | None:
    """The paper; None if it has no title tag, or if its tags do not give all that it shows."""
    root = read_structure(source, "Title")
    if root is None:
        return None
    notes = (one for one in root.walk() if isinstance(one, Element) and one.tag == "Note")
    paper = _Paper(pypdfium2.PdfDocument(source.file()), [_split_label(one)[0] for one in notes])
    try:
        return paper.read(list(_ungroup(root.children)))
    except _WordsLostError:
        return None


def _ungroup(children: _Children) -> Iterator[Element]:
    for one in children:
        if not isinstance(one, Element):
            yield Element("P", (one,), {}, one.page)
        elif one.tag in _GROUPS and (one.holds("Title") or one.holds("TOC")):
            yield from _ungroup(one.children)
        else:
            yield one


class _Line:
    """Puts back the spaces and breaks that a PDF has only as distances between its texts."""

    def __init__(self) -> None:
        self._last: DrawnText | None = None
        self._before = ""

    def add(self, drawn: DrawnText) -> list[Part]:
        last, text = self._last, Part("text", drawn.text)
        parts = [Part("em", parts=(text,)) if drawn.is_italic else text]
        size = max(drawn.size, last.size if last else 0)
        if last and (
            last.page != drawn.page or abs(last.baseline - drawn.baseline) > _NEXT_LINE * size
        ):
            if not self._is_wrapped(last):
                parts.insert(0, Part("break"))
        elif last and max(drawn.left - last.right, last.left - drawn.right) > _SPACE * size:
            is_spaced = self._before.endswith(" ") or drawn.text.startswith(" ")
            parts[:0] = [] if is_spaced else [Part("text", " ")]
        self._last = drawn
        self._before = (self._before + "".join(one.words for one in parts))[-200:]
        return parts

    def _is_wrapped(self, last: DrawnText) -> bool:
        is_full = last.right > _FULL_LINE * last.page_width
        wrap = _WRAPS_AFTER.search(self._before) or (
            is_full and _WRAPS_ANYWHERE.search(self._before)
        )
        return bool(wrap)


def _join_text(drawn: Iterable[DrawnText]) -> str:
    line = _Line()
    return " ".join("".join(part.words for one in drawn for part in line.add(one)).split())


def _merge(parts: Iterable[Part]) -> tuple[Part, ...]:
    merged: list[Part] = []
    for one in parts:
        if merged and merged[-1].kind == one.kind and one.kind in {"text", *STYLES}:
            last = merged.pop()
            merged.append(Part(one.kind, last.text + one.text, _merge(last.parts + one.parts)))
        else:
            merged.append(one)
    return tuple(merged)


def _find_styles(element: Element) -> list[str]:
    shift = element.attributes.get("BaselineShift", 0)
    styles = (
        "strong" if element.tag == "Strong" else None,
        _DECORATIONS.get(element.attributes.get("TextDecorationType", "")),
        "sup" if shift > 0 else "sub" if shift < 0 else None,
    )
    return [one for one in styles if one]


def _is_inline(one: Element | DrawnText) -> bool:
    return not isinstance(one, Element) or (
        one.tag in _INLINE and (one.tag == "Note" or all(map(_is_inline, one.children)))
    )


def _split_label(element: Element) -> tuple[str, Sequence[Element | DrawnText]]:
    """The printed number or bullet of an item or a note, and the rest of it."""
    first = element.children[0] if element.children else None
    if isinstance(first, Element) and first.tag == "Lbl":
        return _join_text(first.drawn), element.children[1:]
    return "", element.children


def _hang_number(paragraph: Part) -> Part:
    first = paragraph.parts[0] if paragraph.kind == "paragraph" else None
    number = first and first.kind == "text" and _PARAGRAPH_NUMBER.match(first.text)
    if not (first and number):
        return paragraph
    rest = Part("text", first.text[number.end() :])
    return replace(paragraph, text=number[1], parts=(rest, *paragraph.parts[1:]))


def _attach_captions(blocks: Iterable[Part]) -> list[Part]:
    """A paragraph such as "Table 1" goes into the table below, or stays under its picture."""
    made: list[Part] = []
    for one in blocks:
        last = made[-1] if made else Part("text")
        if one.kind == "table" and _is_caption(last):
            made[-1] = replace(one, parts=(Part("caption", parts=(last,)), *one.parts))
        elif last.kind == "picture" and _is_caption(one) and not one.words.startswith("Table"):
            made.append(Part("caption", parts=(one,)))
        else:
            made.append(one)
    return made


def _is_caption(block: Part) -> bool:
    return block.kind == "paragraph" and bool(_CAPTION.match(block.words))


class _Paper:
    """Reads one PDF, and numbers its headings, tables, notes and pictures on the way."""

    def __init__(self, document: pypdfium2.PdfDocument, note_labels: Sequence[str]) -> None:
        self._document = document
        self._notes: list[Part] = []
        self._note_labels, self._referred = note_labels, set[int]()
        self._pictures: list[bytes] = []
        self._headings = self._tables = self._top_level = 0

    def read(self, blocks: list[Element]) -> HtmlPublication:
        tags = [one.tag for one in blocks]
        if "Title" not in tags:
            raise _WordsLostError
        at = tags.index("Title")
        title, rest = blocks[at], blocks[at + 1 :]
        about = list(takewhile(lambda one: _is_on_cover(one, title.page), rest))
        heading, contents, body = _split_contents(rest[len(about) :])
        whole = Element("Div", tuple(body), {}, 0)
        self._top_level = next((level for tag, level in _HEADINGS.items() if whole.holds(tag)), 1)
        sender, words = self._read_blocks(blocks[:at]), self._read_words(title.children, _Line())
        below, named = self._read_blocks(about), self._read_words(heading, _Line())
        parts = tuple(map(_hang_number, _attach_captions(self._read_blocks(body))))
        headings = [one for one in walk_parts(parts) if one.kind == "heading"]
        if len(self._notes) != len(self._note_labels):
            raise _WordsLostError
        return HtmlPublication(
            pages=len(self._document),
            sender=sender,
            title=words,
            about=below,
            contents_heading=named,
            contents=tuple(_read_entries(contents, headings)),
            body=parts,
            notes=tuple(self._notes),
            pictures=tuple(self._pictures),
        )

    def _read_blocks(self, children: _Children) -> tuple[Part, ...]:
        """Words that are in no block of their own are a paragraph."""
        blocks: list[Part] = []
        for is_inline, some in groupby(children, _is_inline):
            if not is_inline:
                blocks += (p for one in some if isinstance(one, Element) for p in self._read(one))
            elif words := self._read_words(some, _Line()):
                blocks.append(Part("paragraph", parts=words))
        return tuple(blocks)

    def _read(self, element: Element) -> Iterator[Part]:
        if element.tag == "Figure":
            yield self._draw_picture(element)
        elif element.tag == "Table":
            self._tables += 1
            yield Part("table", number=self._tables, parts=tuple(self._read_rows(element)))
        elif element.tag == "L":
            yield self._read_list(element)
        elif element.tag in {"BlockQuote", "Caption"}:
            kind = "caption" if element.tag == "Caption" else "quote"
            yield Part(kind, parts=self._read_blocks(element.children))
        elif element.tag in _HEADINGS:
            level = max(1, _HEADINGS[element.tag] - self._top_level + 1)
            for one in self._read_blocks(element.children):
                self._headings += 1
                heading = replace(one, kind="heading", number=self._headings, level=level)
                yield heading if one.kind == "paragraph" else one
        else:
            blocks = self._read_blocks(element.children)
            # A caption is tagged before its picture, and printed below it.
            captioned = [one.kind for one in blocks] == ["caption", "picture"]
            yield from reversed(blocks) if captioned else blocks

    def _read_words(self, children: _Children, line: _Line) -> tuple[Part, ...]:
        parts: list[Part] = []
        for one in children:
            if not isinstance(one, Element):
                parts += line.add(one)
            elif not _is_inline(one):
                raise _WordsLostError
            elif one.tag == "Note":
                label, rest = _split_label(one)
                blocks = self._read_blocks(rest)
                self._notes.append(Part("note", label, blocks, len(self._notes) + 1))
            elif one.tag in {"Lbl", "Reference"} and _join_text(one.drawn) in self._note_labels:
                for drawn in one.drawn:
                    line.add(drawn)
                parts.append(self._refer_to_note(_join_text(one.drawn)))
            else:
                inner = self._read_words(one.children, line)
                for style in _find_styles(one) if inner else ():
                    inner = (Part(style, parts=inner),)
                parts += inner
        return _merge(parts)

    def _refer_to_note(self, label: str) -> Part:
        """To the first note with this number that nothing refers to yet, or else to the last."""
        numbers = [at for at, one in enumerate(self._note_labels, 1) if one == label]
        number = next((one for one in numbers if one not in self._referred), numbers[-1])
        kind = "repeated-reference" if number in self._referred else "reference"
        self._referred.add(number)
        return Part(kind, label, number=number)

    def _read_list(self, element: Element) -> Part:
        items: list[Part] = []
        for one in element.children:
            if isinstance(one, Element) and one.tag == "LI":
                label, rest = _split_label(one)
                items.append(Part("item", label, self._read_blocks(rest)))
            else:  # a list within a list is tagged after its item
                last = items.pop() if items else Part("item")
                items.append(replace(last, parts=last.parts + self._read_blocks([one])))
        is_bulleted = all(one.text in _BULLETS for one in items)
        return Part("bullets" if is_bulleted else "numbered", parts=tuple(items))

    def _read_rows(self, element: Element) -> Iterator[Part]:
        for one in element.children:
            if not isinstance(one, Element):
                raise _WordsLostError
            if one.tag == "TR":
                yield Part("row", parts=tuple(map(self._read_cell, one.children)))
            elif one.tag == "Caption":
                yield from self._read(one)
            else:
                yield from self._read_rows(one)

    def _read_cell(self, cell: Element | DrawnText) -> Part:
        if not isinstance(cell, Element):
            raise _WordsLostError
        header = "row-header" if cell.attributes.get("Scope") == "/Row" else "column-header"
        size = int(cell.attributes.get("ColSpan", 1)), int(cell.attributes.get("RowSpan", 1))
        blocks = self._read_blocks(cell.children)
        return Part(header if cell.tag == "TH" else "cell", parts=blocks, size=size)

    def _draw_picture(self, figure: Element) -> Part:
        if figure.page < 0 or "BBox" not in figure.attributes:
            raise _WordsLostError
        left, bottom, right, top = figure.attributes["BBox"]
        page, size = self._document[figure.page], (right - left, top - bottom)
        if min(size) < 1:
            raise _WordsLostError
        scale = min(_MOST_DPI / 72, _LONGEST_SIDE / max(size))
        crop = (left, bottom, page.get_width() - right, page.get_height() - top)
        picture = page.render(
            scale=scale, crop=[max(0, one) for one in crop], draw_annots=False, may_draw_forms=False
        ).to_pil()
        out = io.BytesIO()
        picture.save(out, "PNG")
        if out.tell() > _LARGEST_PNG:
            picture.convert("RGB").save(out := io.BytesIO(), "JPEG", quality=88)
        self._pictures.append(out.getvalue())
        width, height = (round(one * _CSS_PIXELS) for one in size)
        alt = figure.attributes["Alt"]
        return Part("picture", alt, number=len(self._pictures), size=(width, height))


def _is_on_cover(block: Element, cover: int) -> bool:
    return block.page <= cover and block.tag not in {*_HEADINGS, "TOC"}


def _split_contents(
    blocks: list[Element],
) -> tuple[Sequence[Element | DrawnText], Sequence[Element | DrawnText], list[Element]]:
    """What the heading of the contents holds, what the contents hold, and all other blocks."""
    at = next((at for at, one in enumerate(blocks) if one.tag == "TOC"), None)
    if at is None:
        return (), (), blocks
    first = at - 1 if at and blocks[at - 1].tag in _HEADINGS else at
    heading = blocks[first].children if first < at else ()
    return heading, blocks[at].children, blocks[:first] + blocks[at + 1 :]


def _read_entries(children: _Children, headings: list[Part]) -> Iterator[Part]:
    """Each entry without its page number; ``headings`` loses those that were pointed to."""
    for one in children:
        if isinstance(one, Element) and one.tag == "TOC":
            yield from _read_entries(one.children, headings)
            continue
        text = _join_text(one.drawn if isinstance(one, Element) else [one])
        bare = "".join(text.split())
        for at, heading in enumerate(headings):
            words = "".join(heading.words.split())
            if bare.startswith(words) and bare[len(words) :].isdecimal():
                yield Part("entry", heading.words.strip(), (), heading.number, heading.level)
                del headings[: at + 1]
                break
        else:
            yield Part("entry", text, level=1)
