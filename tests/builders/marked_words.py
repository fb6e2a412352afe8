"""The same paragraphs and table in each format, with any word marked in any way that it has."""

import io
import random
from collections.abc import Callable, Sequence
from html import escape
from typing import NamedTuple

import pikepdf
from openpyxl.cell.rich_text import CellRichText, TextBlock
from openpyxl.cell.text import InlineFont
from reportlab.pdfgen.canvas import Canvas

from tests.builders import files
from tests.builders import marked_files as made

Text = Sequence[tuple[str, str]]
"""Words, each with the space after it, and their marks."""


class Paper(NamedTuple):
    """Paragraphs, then a table."""

    lines: Sequence[Text]
    rows: Sequence[Sequence[Text]]


def mark_words(
    lines: Sequence[str], rows: Sequence[Sequence[str]], marks: Sequence[str], seed: int
) -> Paper:
    """A quarter of the words get one of the marks, and so does one heading of the table."""
    chance = random.Random(seed)

    def mark(text: str, share: float = 0.25) -> Text:
        words = text.split(" ")
        return [
            (word + " " * (at < len(words)), chance.choice(marks) * (chance.random() < share))
            for at, word in enumerate(words, start=1)
        ]

    picked = chance.randrange(len(rows[0]))
    head = [mark(cell, 1 if at == picked else 0.25) for at, cell in enumerate(rows[0])]
    return Paper(list(map(mark, lines)), [head, *(list(map(mark, row)) for row in rows[1:])])


def _is_filled(cell: Text) -> bool:
    return any(mark == "fill" for _, mark in cell)


_WORD = {
    "highlight": "<w:highlight w:val='yellow'/>", "red": "<w:color w:val='FF0000'/>",
    "green": "<w:color w:val='00B050'/>", "bold": "<w:b/>", "underline": "<w:u w:val='single'/>",
    "strike": "<w:strike/>", "box": "<w:bdr w:val='single' w:sz='4'/>", "fill": "",
}  # fmt: skip


def _write_word(paper: Paper) -> bytes:
    def write(text: Text) -> str:
        runs = (made.run(escape(word), _WORD.get(mark, "")) for word, mark in text)
        return f"<w:p>{''.join(runs)}</w:p>"

    rows = [[write(one) + "#FF0000" * _is_filled(one) for one in row] for row in paper.rows]
    return files.docx("".join(map(write, paper.lines)) + made.table(rows))


_HTML = {
    "highlight": "<mark>{}</mark>", "red": "<font color=red>{}</font>", "bold": "<b>{}</b>",
    "green": "<span style='color:#00b050'>{}</span>", "underline": "<u>{}</u>",
    "strike": "<s>{}</s>", "fill": "{}",
}  # fmt: skip


def _write_html(paper: Paper) -> str:
    def write(text: Text) -> str:
        return "".join(_HTML.get(mark, "{}").format(escape(word)) for word, mark in text)

    rows = (
        "".join(f"<td{' bgcolor=red' * _is_filled(one)}>{write(one)}</td>" for one in row)
        for row in paper.rows
    )
    body = "".join(f"<p>{write(one)}</p>" for one in paper.lines)
    return f"<html>{body}<table>{''.join(f'<tr>{one}</tr>' for one in rows)}</table></html>"


_SHEET = {
    "red": {"color": "FF0000"}, "green": {"color": "00B050"}, "bold": {"b": True},
    "underline": {"u": "single"}, "strike": {"strike": True}, "fill": {},
}  # fmt: skip


def _write_sheet(paper: Paper) -> bytes:
    rows = [*([one] for one in paper.lines), *paper.rows]

    def write(sheet) -> None:
        for down, row in enumerate(rows, 1):
            for across, text in enumerate(row, 1):
                runs = [TextBlock(InlineFont(**_SHEET.get(how, {})), word) for word, how in text]
                sheet.cell(down, across).value = CellRichText(runs)

    fills = [["#FF0000" * _is_filled(one) for one in row] for row in rows]
    return made.sheet(fills, change=write)


_SLIDE = {
    "highlight": "><a:highlight><a:srgbClr val='FFFF00'/></a:highlight>", "bold": " b='1'>",
    "red": "><a:solidFill><a:srgbClr val='FF0000'/></a:solidFill>", "underline": " u='sng'>",
    "strike": " strike='sngStrike'>",
}  # fmt: skip


def _write_slide(paper: Paper) -> bytes:
    def write(text: Text) -> str:
        runs = (
            f"<a:r><a:rPr{_SLIDE.get(mark, '>')}</a:rPr><a:t>{escape(word)}</a:t></a:r>"
            for word, mark in text
        )
        return f"<a:p>{''.join(runs)}</a:p>"

    rows = (
        "".join(f"<a:tc><a:txBody>{write(one)}</a:txBody></a:tc>" for one in row)
        for row in paper.rows
    )
    return made.slide(
        frames=f"<sp><spPr/><txBody>{''.join(map(write, paper.lines))}</txBody></sp>"
        "<graphicFrame><a:graphic><a:graphicData><a:tbl>"
        f"{''.join(f'<a:tr>{one}</a:tr>' for one in rows)}"
        "</a:tbl></a:graphicData></a:graphic></graphicFrame>"
    )


_PAGE = ("highlight", "ring", "strike", "underline", "comment")
_COLUMN, _PITCH = 170, 28


def _write_pdf(paper: Paper) -> bytes:
    out, comments = io.BytesIO(), []
    page = Canvas(out, pagesize=(595, 842), invariant=True)
    page.setFont("Helvetica", 10)

    def write(text: Text, x: float, y: float) -> None:
        for word, mark in text:
            wide = page.stringWidth(word.strip())
            if mark == "highlight":
                page.setFillColorRGB(1, 1, 0)
                page.rect(x - 1, y - 3, wide + 2, 12, stroke=0, fill=1)
                page.setFillColorRGB(0, 0, 0)
            elif mark == "ring":
                page.ellipse(x - 2.5, y - 6, x + wide + 2.5, y + 13)
            elif mark == "comment":
                comments.append((x, y - 3, x + wide, y + 9))
            elif mark:
                height = y + (3 if mark == "strike" else -2)
                page.line(x, height, x + wide, height)
            page.drawString(x, y, word)
            x += page.stringWidth(word)

    for at, line in enumerate(paper.lines):
        write(line, 40, 700 - at * _PITCH)
    top = 680 - len(paper.lines) * _PITCH
    page.grid(
        [40 + _COLUMN * at for at in range(len(paper.rows[0]) + 1)],
        [top - _PITCH * at for at in range(len(paper.rows) + 1)],
    )
    for down, row in enumerate(paper.rows):
        for across, cell in enumerate(row):
            write(cell, 48 + _COLUMN * across, top - 18 - _PITCH * down)
    page.save()
    with pikepdf.open(io.BytesIO(out.getvalue())) as pdf:
        pdf.pages[0].Annots = [
            pdf.make_indirect({"/Subtype": pikepdf.Name.Text, "/Rect": box, "/Contents": "see me"})
            for box in comments
        ]
        pdf.save(out := io.BytesIO())
    return out.getvalue()


FORMATS: dict[str, tuple[Callable[[Paper], bytes], Sequence[str]]] = {
    "docx": (_write_word, tuple(_WORD)),
    "xlsx": (_write_sheet, tuple(_SHEET)),
    "pptx": (_write_slide, tuple(_SLIDE)),
    "html": (lambda paper: _write_html(paper).encode(), tuple(_HTML)),
    "eml": (lambda paper: files.eml("", html=_write_html(paper)), tuple(_HTML)),
    "pdf": (_write_pdf, _PAGE),
}
"""The writer of each format, and the marks that it can make."""
