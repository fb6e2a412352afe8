"""The program that reads a draft's Word file into the document model; in the sandbox only.

``TextReader`` says what a paragraph shows, as it does for agencies' files. What is hidden or
blacked out is left out, since no officer could tell it from the rest.
"""

import re
from collections.abc import Iterator, Mapping
from difflib import SequenceMatcher
from itertools import groupby
from typing import IO, Any, cast
from xml.etree.ElementTree import Element

import docx

from services.intake.domain.rapid_review.rich_text import (
    Node,
    append_item,
    dump_document,
    make_line,
    make_table,
)
from shared.office.colours import Colour
from shared.office.crossed_out import WHOLLY, replace_struck
from shared.office.formatting import Format, replace_blacked, strip_signs, tag_run
from shared.office.word_styles import Styles
from shared.office.word_text import (
    DELETED,
    TextReader,
    count_places,
    find_below,
    is_deleted_row,
    is_merged,
    list_children,
)
from shared.office.xml_tree import WORD, parse_xml
from shared.ports.program import Emit, ProgramSource

_DRAWN = frozenset(WORD + name for name in ("drawing", "pict", "object"))
_LEFT_OUT = "[picture or object left out]"
_NOTES = ("comments", "footnotes", "endnotes", "header", "footer")
_PIECE = re.compile(r"\w+|\W")


def main(_request: Mapping[str, Any], source: ProgramSource, emit: Emit) -> None:
    """Emit the file's ``properties``, and its ``passages``: each a heading and a document."""
    document = docx.Document(cast("IO[bytes]", source.file()))
    parts = [
        (name, parse_xml(one.target_part.blob))
        for one in document.part.rels.values()
        if (name := one.reltype.rpartition("/")[2]) in {*_NOTES, "numbering", "styles"}
    ]
    named = dict(parts)
    reader = _Reader(Styles(named.get("styles")), named.get("numbering", Element("")))
    passages: list[tuple[str, list[Node]]] = [("", [])]
    for block in reader.read_part(parse_xml(document.part.blob)):
        if block.type == "section":
            passages.append((block.words, []))
        else:
            passages[-1][1].append(block)
    notes = [(name, reader.read_part(root, in_cell=True)) for name, root in parts if name in _NOTES]
    for name, blocks in (*notes, *(("text box", one) for one in reader.read_boxes())):
        if any(one.words.strip() for one in blocks):
            passages.append(("", [make_line(name.capitalize(), "heading"), *blocks]))
    properties = {
        one.get("name"): "".join(one.itertext()).strip()
        for link in document.part.package.rels.values()
        if link.reltype.endswith("/custom-properties")
        for one in parse_xml(link.target_part.blob)
    }
    emit({
        "passages": [[heading, dump_document(blocks)] for heading, blocks in passages],
        "properties": properties,
    })  # fmt: skip


def _find(element: Element, *names: str) -> Iterator[Element]:
    """The outermost descendants with these names, through controls and insertions."""
    for child in list_children(element):
        if child.tag.removeprefix(WORD) in names:
            yield child
        elif child.tag not in DELETED:
            yield from _find(child, *names)


def _get_value(path: str, *elements: Element) -> str:
    """The value of the first element that sets this property."""
    for element in elements:
        found = element.find("/".join(WORD + name for name in path.split("/")))
        if found is not None:
            return found.get(f"{WORD}val", "")
    return ""


def _select(root: Element, name: str, attribute: str, value: str) -> list[Element]:
    return [one for one in _find(root, name) if one.get(WORD + attribute) == value]


class _StoredColours:
    """No theme: Word stores each colour of one beside its name."""

    def find_colour(self, name: str) -> Colour | None:  # noqa: ARG002
        return None


class _Reader(TextReader):
    """Reads blocks with the styles and numbering of one file."""

    def __init__(self, styles: Styles, numbering: Element) -> None:
        super().__init__(styles, _StoredColours())
        self._numbering = numbering
        self._counts: dict[str, dict[int, int]] = {}
        self._runs: list[tuple[str, bool]] = []  # of the paragraph: text, and whether bold

    def read_part(self, root: Element, *, in_cell: bool = False) -> list[Node]:
        """The blocks of a part. A top-level heading has the type ``section``."""
        self._begin_page(root)
        return self._read_blocks(root, in_cell=in_cell)

    def read_boxes(self) -> Iterator[list[Node]]:
        """The blocks of each text box that was met, on a fill that is not known."""
        while self._boxes:
            self._around = Format(ground=None)
            yield self._read_blocks(self._boxes.pop(0), in_cell=True)

    def _read_blocks(self, parent: Element, *, in_cell: bool) -> list[Node]:
        blocks: list[Node] = []
        for one in _find(parent, "p", "tbl", "altChunk"):
            if one.tag == f"{WORD}p":
                self._add_paragraph(blocks, one, in_cell=in_cell)
            elif one.tag == f"{WORD}altChunk":
                blocks.append(make_line(_LEFT_OUT))
            elif in_cell:
                blocks += [block for row in self._read_rows(one) for cell in row for block in cell]
            else:
                blocks.append(make_table(self._read_rows(one)))
        return blocks

    def _read_rows(self, table: Element) -> list[list[list[Node]]]:
        rows: list[list[list[Node]]] = []
        outer = self._around
        kept = [one for one in find_below(table, f"{WORD}tr") if not is_deleted_row(one)]
        for at, row in enumerate(kept):
            cells: list[list[Node]] = [[]] * count_places(row.find(f"{WORD}trPr"), "gridBefore", 0)
            looks, _ = self._format_cells(table, row, (at, len(kept)))
            for cell, look in zip(find_below(row, f"{WORD}tc"), looks, strict=True):
                self._around = look
                above = rows[-1][len(cells) : len(cells) + 1] if rows and is_merged(cell) else []
                cells += above or [self._read_blocks(cell, in_cell=True)]
                cells += [[]] * (count_places(cell.find(f"{WORD}tcPr"), "gridSpan", 1) - 1)
            self._around = outer
            rows.append(cells)
        return rows

    def _add_paragraph(self, blocks: list[Node], paragraph: Element, *, in_cell: bool) -> None:
        styles = [paragraph, *self._styles.list_bases(_get_value("pPr/pStyle", paragraph))]
        lines = [one for one in self._read_lines(paragraph) if one.words.strip()]
        if not lines:
            return
        name, key = _get_value("name", *styles).lower(), _get_value("pPr/numPr/numId", *styles)
        if name.startswith("heading") and not in_cell:
            kind = "section" if name == "heading 1" else "heading"
            blocks.append(make_line(lines[0].words, kind))
        elif key not in {"", "0"}:
            level = int(_get_value("pPr/numPr/ilvl", *styles) or 0)
            append_item(blocks, lines[0], level, self._count_item(key, level))
        else:
            blocks.append(lines[0])
        blocks += lines[1:]

    def _read_lines(self, paragraph: Element) -> list[Node]:
        self._runs = []
        text = strip_signs(replace_blacked(self._read_text(paragraph)))
        text = replace_struck(text, lambda words: f"{WHOLLY}{words}]").replace("\u00ad", "")
        lines: list[list[Node]] = [[]]
        for words, bold in _restore_bold(text, self._runs):
            first, *rest = (Node("text", (), one, bold) for one in words.split("\n"))
            lines[-1].append(first)
            lines += [[one] for one in rest]
        return [Node("paragraph", tuple(line)) for line in lines]

    def _tag_run(self, text: str, look: Format) -> str:
        return tag_run(text, look._replace(bold=False))  # a draft shows bold, and needs no note

    def _meet_element(self, element: Element) -> str:
        return _LEFT_OUT if element.tag in _DRAWN else ""

    def _end_run(self, run: Element, text: str, look: Format | None) -> str:
        if look:
            self._runs.append((text, look.bold))
        elif unseen := set(run.iter(f"{WORD}txbxContent")):
            self._boxes = [one for one in self._boxes if one not in unseen]
        return ""

    def _count_item(self, key: str, level: int) -> int | None:
        """The number of a list's next item, or None for a bullet."""
        overrides, levels = [], []
        for one in _select(self._numbering, "num", "numId", key):
            overrides += _select(one, "lvlOverride", "ilvl", str(level))
            shared = _get_value("abstractNumId", one)
            for root in (one, *_select(self._numbering, "abstractNum", "abstractNumId", shared)):
                levels += _select(root, "lvl", "ilvl", str(level))
        start = int(_get_value("startOverride", *overrides) or _get_value("start", *levels) or 1)
        counts = {at: count for at, count in self._counts.get(key, {}).items() if at <= level}
        counts[level] = counts.get(level, start - 1) + 1
        self._counts[key] = counts
        return None if _get_value("numFmt", *levels) in {"", "bullet", "none"} else counts[level]


def _restore_bold(text: str, runs: list[tuple[str, bool]]) -> Iterator[tuple[str, bool]]:
    """A paragraph in stretches of one weight; it may have gained notes and signs since its runs."""
    weights = [bold for letters, bold in runs for _ in letters]
    written = "".join(letters for letters, _ in runs)
    if written != text:
        own, weights = weights, [any(weights) and all(weights)] * len(text)
        if any(own) and not all(own):
            old, new = list(_PIECE.finditer(written)), list(_PIECE.finditer(text))
            matcher = SequenceMatcher(None, [one[0] for one in old], [one[0] for one in new])
            for there, here, count in matcher.get_matching_blocks():
                for step in range(count):
                    weights[slice(*new[here + step].span())] = own[slice(*old[there + step].span())]
    for bold, alike in groupby(zip(text, weights, strict=True), lambda one: one[1]):
        yield "".join(letter for letter, _ in alike), bold
