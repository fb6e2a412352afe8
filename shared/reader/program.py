"""The program that takes a released file apart for a web page; runs inside the sandbox only.

``{"task": "text", "type": t, "screen": n}`` emits one object: that screen, from the tags of a PDF
or the rows of a workbook or CSV. ``{"task": "picture", "page": n}`` emits that page as a PNG, or
nothing if there is no such page; a ``watermark`` is drawn into it. ``{"task": "pages", "type": t,
"first": n, "last": m, "words": bool}`` emits an object for each of these pages (``last`` 0: to the
end); with ``"figures": true`` each also has its pictures' digests and descriptions.
``{"task": "publication"}`` emits a PDF in the publication layout as one object and then its
pictures, or nothing for any other PDF. It reads what Lockgate builds, and no other kind of file.
"""

import csv
import ctypes
import hashlib
import io
import re
from collections.abc import Callable, Iterator, Mapping, Sequence
from dataclasses import asdict, replace
from functools import partial
from typing import Any, NamedTuple

import pypdfium2
import pypdfium2.raw as pdfium

from shared.pdf.fonts import ARABIC
from shared.ports.program import Emit, ProgramRefusal, ProgramSource
from shared.reader.merged_cells import Cell, fill_grid, list_irregular, read_cell
from shared.reader.page_content import list_drawn, read_runs
from shared.reader.screens import PAGES_AT_ONCE, Passage, Screen, Section, screen_of
from shared.reader.watermark import watermarked

_ROWS_AT_ONCE = 200
_ROWS_TO_A_PAGE = 40
_FURTHEST_HEADING = 60  # pages; a long typeset table begins afresh, with its heading, before that
_LONGEST_SIDE = 1400  # pixels
_HYPHEN_AT_THE_END = {"\x02": "-", "\ufffe": "-"}  # as pdfium gives one that ends a line
_HYPHENS = str.maketrans(_HYPHEN_AT_THE_END)
_WRAPS_AFTER = (" ", "-", "/", "\u2013", "\u2014")
_KINDS = {"P": "paragraph", **{f"H{level}": "heading" for level in range(1, 7)}}
_PAGE_OF_ENTRY = re.compile(r" ([1-9][0-9]{0,4})\Z")
_RAISED = str.maketrans("0123456789", "\u2070\xb9\xb2\xb3\u2074\u2075\u2076\u2077\u2078\u2079")


def main(request: Mapping[str, Any], source: ProgramSource, emit: Emit) -> None:
    """Emit the screen or the picture. Raises ProgramRefusal ``file-damaged``."""
    try:
        if request["task"] == "picture":
            _picture(pypdfium2.PdfDocument(source.file()), request, emit)
        elif request["task"] == "pages":
            _pages(request, source, emit)
        elif request["task"] == "publication":
            _emit_publication(source, emit)
        elif request["type"] == "pdf":
            emit(asdict(_of_pdf(source, request["screen"])))
        else:
            emit(asdict(_of_rows(_rows(request, source), request["screen"])))
    except pypdfium2.PdfiumError as error:
        raise ProgramRefusal("file-damaged") from error


def _emit_publication(source: ProgramSource, emit: Emit) -> None:
    from shared.reader.publication_tags import read_publication  # noqa: PLC0415 - slow to load

    if paper := read_publication(source):
        emit(asdict(replace(paper, pictures=())))
        for picture in paper.pictures:
            emit(picture)


def _picture(document: Any, request: Mapping[str, Any], emit: Emit) -> None:
    if 1 <= request["page"] <= len(document):
        page, out = document[request["page"] - 1], io.BytesIO()
        picture = page.render(scale=_LONGEST_SIDE / max(page.get_size())).to_pil()
        if request.get("watermark"):
            picture = watermarked(picture, request["watermark"])
        picture.save(out, "PNG", compress_level=3)
        emit(out.getvalue())


def _pages(request: Mapping[str, Any], source: ProgramSource, emit: Emit) -> None:
    def numbers(count: int) -> range:
        return range(request["first"], min(request["last"] or count, count) + 1)

    if request["type"] != "pdf":
        rows = _rows(request, source)
        heads, count = _heads(rows), screen_of(1, len(rows), _ROWS_TO_A_PAGE)[1]
        for number in numbers(count):
            passages = _headed(rows, heads, screen_of(number, len(rows), _ROWS_TO_A_PAGE)[2])
            emit({"count": count, "section": asdict(Section(number, passages))})
        return
    document = pypdfium2.PdfDocument(source.file())
    sections = _Sections(document, source)
    for number in numbers(len(document)):
        page = document[number - 1]
        drawn = list(list_drawn(page))
        section = asdict(sections.read(page, number, drawn))
        words = list(_words(page)) if request["words"] else []
        about = {"count": len(document), "size": page.get_size(), "pixels": _hash_pictures(drawn)}
        if request.get("figures"):
            about |= _describe_figures(page, drawn)
        emit({**about, "section": section, "words": words})
        page.close()


def _describe_figures(page: Any, drawn: Sequence[Any]) -> dict[str, Any]:
    """Return a digest of each picture of a page, and the descriptions that its tags give them."""
    pictures = [shape for shape in drawn if shape.type == pdfium.FPDF_PAGEOBJ_IMAGE]
    tree = pdfium.FPDF_StructTree_GetForPage(page)
    descriptions = [words for top in _list_tops(tree) for words in _list_descriptions(top)]
    pdfium.FPDF_StructTree_Close(tree)
    return {
        "pictures": [hashlib.sha256(picture.get_data()).hexdigest() for picture in pictures],
        "descriptions": descriptions,
    }


def _list_tops(tree: Any) -> list[Any]:
    """Return the outermost tags of a page."""
    count = pdfium.FPDF_StructTree_CountChildren(tree)
    tops = [pdfium.FPDF_StructTree_GetChildAtIndex(tree, index) for index in range(count)]
    return list(filter(None, tops))


def _list_descriptions(element: Any) -> Iterator[str]:
    if words := _read_description(element):
        yield words
    for child in filter(None, _children(element)):
        yield from _list_descriptions(child)


def _read_description(element: Any) -> str:
    room = ctypes.create_string_buffer(pdfium.FPDF_StructElement_GetAltText(element, None, 0))
    pdfium.FPDF_StructElement_GetAltText(element, room, len(room))
    return room.raw.decode("utf-16-le", "replace").rstrip("\x00")


def _hash_pictures(drawn: Sequence[Any]) -> str:
    """A digest of the page's pictures as they are stored, and of its highlights and other fills.

    It is empty if the page has none.
    """
    digests = b"".join(
        hashlib.sha256(one.get_data()).digest()
        if one.type == pdfium.FPDF_PAGEOBJ_IMAGE
        else _describe_fill(one)
        for one in drawn
    )
    return hashlib.sha256(digests).hexdigest() if digests else ""


def _describe_fill(path: Any) -> bytes:
    """Its colour and place; nothing for grey, which is that of labels and lines."""
    red, green, blue, alpha = (ctypes.c_uint() for _ in range(4))
    pdfium.FPDFPageObj_GetFillColor(path, red, green, blue, alpha)
    colour = red.value, green.value, blue.value
    return (
        repr((colour, [*map(round, path.get_bounds())])).encode() if len(set(colour)) > 1 else b""
    )


def _words(page: Any) -> Iterator[tuple[str, float, float, float, float]]:
    """Each word and its box, in points from the top left."""
    text, height = page.get_textpage(), page.get_height()
    letters = "".join(chr(pdfium.FPDFText_GetUnicode(text, at)) for at in range(text.count_chars()))
    for word in re.finditer(r"[^\s\x02\ufffe]+[\x02\ufffe]?", letters):
        left, low, _, high = text.get_charbox(word.start(), loose=True)
        right = text.get_charbox(word.end() - 1, loose=True)[2]
        said = _whole(word[0][:-1] + _HYPHEN_AT_THE_END.get(word[0][-1], word[0][-1]))
        if right > left and high > low:
            yield said, left, height - high, right, height - low


def _of_pdf(source: ProgramSource, asked: int) -> Screen:
    document = pypdfium2.PdfDocument(source.file())
    number, count, pages = screen_of(asked, len(document), PAGES_AT_ONCE)
    shown = ((document[at], at + 1) for at in pages)
    sections = _Sections(document, source)
    read = (sections.read(page, at, list(list_drawn(page))) for page, at in shown)
    return Screen(number, count, tuple(read))


class _LastTable(NamedTuple):
    """A page's last table, which may go on: how many rows its body has in all, and its heading.

    The heading is None if it is on an earlier page that has not been read.
    """

    length: int
    heading: Sequence[Cell] | None


_FindHeading = Callable[[int], Sequence[Cell] | None]


class _Sections:
    """Reads the pages of one PDF.

    A typeset table's heading row is tagged only where the table begins, so reading a later page
    of it means going back there.
    """

    def __init__(self, document: Any, source: ProgramSource) -> None:
        self._document, self._source = document, source
        self._last_tables: dict[int, _LastTable | None] = {}

    def read(self, page: Any, number: int, drawn: Sequence[Any]) -> Section:
        return self._read(page, number, drawn, partial(self._find_heading, number))

    def _read(
        self, page: Any, number: int, drawn: Sequence[Any], find_heading: _FindHeading
    ) -> Section:
        pictures = [shape for shape in drawn if shape.type == pdfium.FPDF_PAGEOBJ_IMAGE]
        edges = [picture.get_bounds()[0] for picture in pictures]
        typeset = 0 not in edges  # a page edition's picture begins at its page's left edge
        marked = _marked_text(page, keep_breaks=typeset)
        if re.search(f"[{ARABIC}]", "".join(marked.values())):
            from shared.reader.drawing_order import read_marked_text  # noqa: PLC0415 - slow to load

            marked = read_marked_text(self._source.file(), number - 1, typeset=typeset)
        tags = _Tags(marked, find_heading)
        tree = pdfium.FPDF_StructTree_GetForPage(page)
        tops = _list_tops(tree)
        found = [passage for top in tops for passage in tags.passages(top) if any(passage.cells)]
        has_figure = any(map(_holds_figure, tops))
        pdfium.FPDF_StructTree_Close(tree)
        self._last_tables[number] = tags.last_table
        return Section(number, tuple(found), has_figure or (bool(edges) and not typeset))

    def _find_heading(self, number: int, length: int) -> Sequence[Cell]:
        """Return the heading of the table of so many rows that goes on into a page, if any."""
        for earlier in range(number - 1, max(0, number - 1 - _FURTHEST_HEADING), -1):
            if earlier not in self._last_tables:
                page = self._document[earlier - 1]
                self._read(page, earlier, list(list_drawn(page)), lambda _: None)
                page.close()
            table = self._last_tables[earlier]
            if table is None or table.length != length:
                break
            if table.heading is not None:
                return table.heading
        return ()


def _marked_text(page: Any, *, keep_breaks: bool) -> dict[int, str]:
    """The page's text by its marks. A typeset line that wraps ends in a space; a break does not."""
    marked: dict[int, list[str]] = {}
    runs: list[str] = []
    for mark, run in read_runs(page):
        if mark is not None:
            runs = marked.setdefault(mark, [])
            runs.append(run.translate(_HYPHENS))
            continue
        for letter in run.replace("\r", ""):
            if letter == "\n" and keep_breaks:
                runs.append("" if runs and runs[-1].endswith(_WRAPS_AFTER) else "\n")
            else:
                runs.append(" ")
    return {mark: _whole("".join(runs)) for mark, runs in marked.items()}


def _whole(text: str) -> str:
    """Halves of a character, as pdfium gives those beyond 16 bits, put together."""
    return text.encode("utf-16-le", "surrogatepass").decode("utf-16-le", "replace")


class _Tags:
    """Walks the structure of one page."""

    def __init__(self, marked: Mapping[int, str], find_heading: _FindHeading) -> None:
        self._marked, self._find_heading = marked, find_heading
        self._tables = 0
        self.last_table: _LastTable | None = None

    def passages(self, element: Any) -> Iterator[Passage]:
        """What stands under a tag. An item or a note begins with its number."""
        tag = _tag(element)
        if tag == "Table":
            yield from self._read_table(element)
        elif tag == "P" and any(child and _tag(child) == "Code" for child in _children(element)):
            yield Passage("fixed-line", (_keep_gaps(self._raw(element)),))
        elif tag in _KINDS:
            yield Passage(_KINDS[tag], (self._text(element),))
        elif tag == "TOCI":
            yield _read_entry(self._text(element))
        elif tag != "Lbl":
            first = next(iter(_children(element)), None)
            label = self._text(first) if first and _tag(first) == "Lbl" else ""
            kind = {"LBody": "list-item", "Note": "note"}.get(tag, "paragraph")
            for one in self._within(element, kind):
                if any(one.cells) and any(map(str.isalnum, label)):
                    yield replace(one, cells=(f"{label} {one.cells[0]}", *one.cells[1:]))
                    label = ""
                else:
                    yield one

    def _read_table(self, element: Any) -> list[Passage]:
        """Return the rows that a table has on this page. Tags of other pages have no element."""
        self._tables += 1
        rows = list(self._rows(element))
        cells = [row for _, row in rows]
        head_rows = [row for kind, row in rows if kind == "head-row"]
        heading: Sequence[Cell] | None = head_rows[0] if head_rows else ()

        *head_tags, body_tag = _children(element) or [None]
        length = len(_children(body_tag)) if body_tag and _tag(body_tag) == "TBody" else 0
        earlier_headings: tuple[str, ...] = ()
        if length and head_tags and not any(head_tags):
            heading = self._find_heading(length)
            earlier_headings = tuple(cell.text for cell in heading or ())
        # Which of several heading rows is a column's own cannot be told.
        self.last_table = _LastTable(length, heading) if len(head_rows) <= 1 else None

        passages = []
        irregular = list_irregular(cells, heading) if heading else [False] * len(rows)
        for (kind, _), slots, is_irregular in zip(rows, fill_grid(cells), irregular, strict=True):
            texts = tuple(slot.text for slot in slots)
            if not any(texts):
                continue
            above = tuple(slot.above for slot in slots)
            spanned = tuple(column for column, slot in enumerate(slots) if slot.continues_left)
            passage = Passage(
                kind,
                texts,
                self._tables,
                is_irregular=is_irregular,
                earlier_headings=earlier_headings,
                above=above if any(above) else (),
                spanned=spanned,
            )
            passages.append(passage)
            earlier_headings = ()
        return passages

    def _rows(self, element: Any) -> Iterator[tuple[str, list[Cell]]]:
        """The kind and the cells of each row of a table, or of its head or body."""
        children = _children(element)  # an empty cell is there without an element
        if _tag(element) == "TR":
            kind = "head-row" if any(one and _tag(one) == "TH" for one in children) else "row"
            yield kind, [read_cell(one, self._text(one)) for one in children]
        else:
            yield from (row for child in children if child for row in self._rows(child))

    def _within(self, element: Any, kind: str) -> Iterator[Passage]:
        """A container's blocks; text that stands in it directly is a passage of ``kind``.

        A heading with which the file begins is its title, and the web page has its own.
        """
        loose = ""
        for at, child in enumerate(_children(element)):
            if not child:
                loose += self._mark(element, at)
            elif _tag(child) == "Span" or (kind == "list-item" and _tag(child) != "L"):
                loose += self._raw(child)
            elif at or _tag(child) != "H1":
                yield Passage(kind, (_tidy(loose),))
                loose = ""
                yield from self.passages(child)
        yield Passage(kind, (_tidy(loose),))

    def _text(self, element: Any) -> str:
        return _tidy(self._raw(element)) if element else ""

    def _raw(self, element: Any) -> str:
        text = "".join(
            self._raw(child) if child else self._mark(element, at)
            for at, child in enumerate(_children(element))
        )
        tag = _tag(element)
        if tag == "Reference" and text.strip().isdecimal():
            return text.translate(_RAISED)
        return f" {text} " if tag in {"Note", "Lbl"} else text

    def _mark(self, element: Any, at: int) -> str:
        mark = pdfium.FPDF_StructElement_GetChildMarkedContentID(element, at)
        return self._marked.get(mark, "") if mark >= 0 else ""


def _read_entry(text: str) -> Passage:
    """Return an entry of a table of contents, which leads to the page that it ends in."""
    last_word = _PAGE_OF_ENTRY.search(text)
    return Passage("paragraph", (text,), leads_to=int(last_word[1]) if last_word else 0)


def _holds_figure(element: Any) -> bool:
    """Whether there is a picture or a diagram to see, other than the logo of a letterhead."""
    if _tag(element) != "Figure":
        return any(map(_holds_figure, filter(None, _children(element))))
    return _read_description(element) != "Logo"


def _tidy(text: str) -> str:
    return re.sub(" +", " ", text).strip()


def _keep_gaps(text: str) -> str:
    """Return a fixed-width line. Its gaps are no-break spaces, and pdfium may add plain ones."""
    return re.sub(" ?\xa0 ?", " ", re.sub("[ \n]+", " ", text).strip(" "))


def _children(element: Any) -> list[Any]:
    count = pdfium.FPDF_StructElement_CountChildren(element)
    return [pdfium.FPDF_StructElement_GetChildAtIndex(element, at) for at in range(count)]


def _tag(element: Any) -> str:
    room = ctypes.create_string_buffer(128)
    pdfium.FPDF_StructElement_GetType(element, room, len(room))
    return room.raw.decode("utf-16-le").rstrip("\x00")


def _rows(request: Mapping[str, Any], source: ProgramSource) -> list[Passage]:
    return list(_workbook_rows(source) if request["type"] == "xlsx" else _csv_rows(source))


def _of_rows(rows: list[Passage], asked: int) -> Screen:
    number, count, wanted = screen_of(asked, len(rows), _ROWS_AT_ONCE)
    return Screen(number, count, (Section(0, _headed(rows, _heads(rows), wanted)),))


def _heads(rows: list[Passage]) -> list[int]:
    return [at for at, one in enumerate(rows) if one.kind == "head-row"]


def _headed(rows: list[Passage], heads: list[int], wanted: range) -> tuple[Passage, ...]:
    """These rows, under the headings that their table had further up."""
    shown = rows[wanted.start : wanted.stop]
    above = [rows[at] for at in heads if at < wanted.start and rows[at].table == shown[0].table]
    return (*above, *shown)


def _csv_rows(source: ProgramSource) -> Iterator[Passage]:
    csv.field_size_limit(source.size + 1)
    text = io.TextIOWrapper(io.BufferedReader(source.file()), encoding="utf-8", newline="")
    return (Passage("row", tuple(row)) for row in csv.reader(text) if any(row))


def _workbook_rows(source: ProgramSource) -> Iterator[Passage]:
    import openpyxl  # noqa: PLC0415 - slow to load, and most files are PDFs

    book = openpyxl.load_workbook(source.file(), read_only=True)
    for table, sheet in enumerate(book.worksheets):
        for row in sheet.iter_rows():
            cells = tuple("" if cell.value is None else str(cell.value) for cell in row)
            if len(cells) == 1:
                yield Passage("paragraph", cells)
            elif any(cells):
                bold = any(cell.font and cell.font.b for cell in row)
                yield Passage("head-row" if bold else "row", cells, table)
