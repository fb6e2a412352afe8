"""A Word file of what the partnership wrote, so that it can enter like any other document."""

import html
import io
import json
import re
from collections.abc import Mapping, Sequence
from dataclasses import asdict, dataclass
from typing import Any

from services.intake.domain.drafts import fingerprint
from services.intake.domain.rapid_review.rich_text import (
    LISTS,
    MAX_LEVEL,
    Blocks,
    Node,
    make_line,
    make_paragraphs,
    make_table,
)

_WORD = "{http://schemas.openxmlformats.org/wordprocessingml/2006/main}"
_LANGUAGE = "en-GB"
_NOT_IN_XML = re.compile("[\x00-\x08\x0b\x0c\x0e-\x1f\ud800-\udfff\ufffe\uffff]")


@dataclass(frozen=True, slots=True)
class Passage:
    """A heading, its text with a paragraph to a line, and above that a table with its head.

    A ``document`` is written instead of the text.
    """

    heading: str
    text: str
    table: tuple[tuple[str, ...], ...] = ()
    document: Blocks = ()


def fingerprint_of(passages: Sequence[Passage]) -> str:
    """The same for the same words; the bytes of two Word files never are."""
    fields = [asdict(one) for one in passages]
    for one in fields:
        if not one["document"]:  # stored fingerprints of plain text must stay valid
            del one["document"]
    return fingerprint(json.dumps(fields))


def word_file(passages: Sequence[Passage], properties: Mapping[str, str] | None = None) -> bytes:
    """The passages under real headings. The file has these custom properties, and no author."""
    import docx  # noqa: PLC0415 - large, and seldom needed

    document = docx.Document()
    document.core_properties.author = document.core_properties.comments = ""
    _set_british_page(document)
    for passage in passages:
        if passage.heading:
            document.add_heading(_legal(passage.heading), level=1)
        table = [make_headed_table(passage.table)] if passage.table else []
        blocks = passage.document or make_paragraphs(passage.text)
        _add_blocks(document, [*table, *blocks])
        if properties and not blocks:
            document.add_paragraph()  # somewhere to type
    if properties:
        _add_properties(document.part.package, properties)
    made = io.BytesIO()
    document.save(made)
    return made.getvalue()


def _set_british_page(document: Any) -> None:
    """Make the library's template, which is American, A4 with British spelling."""
    from docx.shared import Mm  # noqa: PLC0415

    [section] = document.sections
    section.page_width, section.page_height = Mm(210), Mm(297)
    section.left_margin = section.right_margin = Mm(25.4)
    document.core_properties.language = _LANGUAGE
    for part, tag in ((document.styles, "lang"), (document.settings, "themeFontLang")):
        for element in part.element.iter(_WORD + tag):
            element.set(f"{_WORD}val", _LANGUAGE)


def _add_properties(package: Any, properties: Mapping[str, str]) -> None:
    from docx.opc.constants import CONTENT_TYPE, RELATIONSHIP_TYPE  # noqa: PLC0415
    from docx.opc.packuri import PackURI  # noqa: PLC0415
    from docx.opc.part import Part  # noqa: PLC0415

    office = "http://schemas.openxmlformats.org/officeDocument/2006"
    entries = "".join(
        f'<property fmtid="{{D5CDD505-2E9C-101B-9397-08002B2CF9AE}}" pid="{number}" '
        f'name="{html.escape(name)}"><vt:lpwstr>{html.escape(value)}</vt:lpwstr></property>'
        for number, (name, value) in enumerate(properties.items(), start=2)
    )
    spaces = f'xmlns="{office}/custom-properties" xmlns:vt="{office}/docPropsVTypes"'
    xml = f"<Properties {spaces}>{entries}</Properties>".encode()
    part = Part(PackURI("/docProps/custom.xml"), CONTENT_TYPE.OFC_CUSTOM_PROPERTIES, xml, package)
    package.relate_to(part, RELATIONSHIP_TYPE.CUSTOM_PROPERTIES)


def make_headed_table(rows: Sequence[Sequence[str]]) -> Node:
    """A table of plain cells whose first row is its heading."""
    return make_table(
        [make_paragraphs(cell) if at else [make_line(cell, bold=True)] for cell in row]
        for at, row in enumerate(rows)
    )


def _add_blocks(parent: Any, blocks: Sequence[Node], level: int = 0) -> None:
    for at, node in enumerate(blocks):
        if node.type == "table":
            if at and blocks[at - 1].type == "table":
                parent.add_paragraph()  # Word joins tables that touch
            _add_table(parent, node)
        elif node.type in LISTS:
            key = _add_numbering(parent.part.numbering_part.element, node)
            for item in node.content:
                line = _add_line(parent, item.content[0], "List Paragraph")
                numbering = line.paragraph_format.element.get_or_add_pPr().get_or_add_numPr()
                _add_element(numbering, "ilvl", val=min(level, MAX_LEVEL))
                _add_element(numbering, "numId", val=key)
                _add_blocks(parent, item.content[1:], level + 1)
        else:
            _add_line(parent, node, "Heading 2" if node.type == "heading" else None)


def _add_line(parent: Any, node: Node, style: str | None) -> Any:
    paragraph = parent.add_paragraph(style=style)
    for run in node.content:
        paragraph.add_run(_legal(run.text)).bold = run.bold or None
    return paragraph


def _add_table(document: Any, node: Node) -> None:
    table = document.add_table(0, len(node.content[0].content), style="Table Grid")
    for at, row in enumerate(node.content):
        added = table.add_row()
        if not at and row.is_bold:
            _add_element(added._tr.get_or_add_trPr(), "tblHeader")  # noqa: SLF001 - no public way
        for cell, content in zip(added.cells, row.content, strict=True):
            cell._tc.clear_content()  # noqa: SLF001
            _add_blocks(cell, content.content or [Node("paragraph")])


def _add_numbering(numbering: Any, node: Node) -> int:
    """Define one list's numbering, so that it counts from its own start; returns its id."""
    key, ordered = len(numbering), node.type == "ordered_list"
    definition = _add_element(numbering, "abstractNum", abstractNumId=key)
    numbering.find(f"{_WORD}num").addprevious(definition)
    for depth in range(MAX_LEVEL + 1):
        level = _add_element(definition, "lvl", ilvl=depth)
        _add_element(level, "start", val=node.start)
        _add_element(level, "numFmt", val="decimal" if ordered else "bullet")
        _add_element(level, "lvlText", val=f"%{depth + 1}." if ordered else "\u2022")
        _add_element(_add_element(level, "pPr"), "ind", left=360 * (depth + 1), hanging=360)
    return int(numbering.add_num(key).numId)


def _add_element(parent: Any, tag: str, **attributes: object) -> Any:
    child = parent.makeelement(_WORD + tag, {_WORD + k: str(v) for k, v in attributes.items()})
    parent.append(child)
    return child


def _legal(text: str) -> str:
    """Pasted text holds control characters. A space for one could hide a name from the search."""
    return _NOT_IN_XML.sub("", "\n".join(text.splitlines()))
