"""A checklist with a tick in each row, in every format that has tables."""

import io
from collections.abc import Callable
from random import Random

from reportlab.platypus import SimpleDocTemplate, Table

from tests.builders import files
from tests.builders import marked_files as made

Rows = list[list[str]]
_WORDS = "child seen home school visit meals sleep clean warm calm play told safe".split()


def make_pair(seed: int) -> tuple[Rows, Rows]:
    """Two checklists of over 100 words, which differ in the column of one tick."""
    rng = Random(seed)
    rows = [["Question", "Yes", "No", "Unsure"]]
    rows += [[" ".join(rng.choices(_WORDS, k=3)), *rng.sample(["X", "", ""], 3)] for _ in range(26)]
    moved, at, step = list(rows), rng.randrange(1, len(rows)), rng.choice((2, 3))
    moved[at] = [rows[at][0], *rows[at][step:], *rows[at][1:step]]
    return rows, moved


def _join(rows: Rows, between: str, line: str = "{}\n") -> str:
    return "".join(line.format(between.join(row)) for row in rows)


def _write_html(rows: Rows) -> str:
    return f"<html><table>{_join(rows, '</td><td>', '<tr><td>{}</td></tr>')}</table></html>"


def _write_slide(rows: Rows) -> bytes:
    cell = "<a:tc><a:txBody><a:p><a:r><a:t>{}</a:t></a:r></a:p></a:txBody></a:tc>"
    body = _join([[cell.format(one) for one in row] for row in rows], "", "<a:tr>{}</a:tr>")
    frame = f"<graphicFrame><a:graphic><a:graphicData><a:tbl>{body}</a:tbl></a:graphicData></a:graphic></graphicFrame>"
    return made.slide(frames=frame)


def _draw_grid(rows: Rows) -> bytes:
    out = io.BytesIO()
    table = Table(rows, (200, 60, 60, 60), style=[("GRID", (0, 0), (-1, -1), 0.5, "black")])
    SimpleDocTemplate(out).build([table])
    return out.getvalue()


def _align(rows: Rows) -> str:
    return _join([[row[0].ljust(24), *(one.ljust(8) for one in row[1:])] for row in rows], "")


FORMATS: dict[str, Callable[[Rows], bytes]] = {
    "docx": lambda rows: files.docx(made.table(rows)),
    "docx with tabs": lambda rows: files.docx(
        _join(rows, "</w:t><w:tab/><w:t>", "<w:p><w:r><w:t>{}</w:t></w:r></w:p>")
    ),
    "xlsx": made.sheet,
    "pptx": _write_slide,
    "csv": lambda rows: _join(rows, ",").encode(),
    "html": lambda rows: _write_html(rows).encode(),
    "eml": lambda rows: files.eml("", html=_write_html(rows)),
    "msg with tabs": lambda rows: files.msg("Checklist", _join(rows, "\t")),
    "txt with spaces": lambda rows: _align(rows).encode(),
    "pdf": files.pdf_table,
    "pdf with rules": lambda rows: files.pdf_ruled_table(rows, (60, 260, 320, 380, 440)),
    "pdf with a grid": _draw_grid,
}
