"""Headings, rows and paragraphs as an accessible PDF. Their text goes in as data, not as code."""

from __future__ import annotations

import json
import re
from collections.abc import Sequence
from functools import cache
from typing import Any

import typst

from shared.domain.errors import Invalid

_TEMPLATE = rb"""
#let d = json(bytes(sys.inputs.content))
#set document(title: d.title, author: "Lockgate", date: datetime(year: 2000, month: 1, day: 1))
#set text(font: "Libertinus Serif", size: 11pt, lang: "en", region: "GB", ligatures: false)
#set page(paper: "a4", margin: 24mm, footer: context align(center, text(size: 9pt)[
  #d.part, page #counter(page).display() of #counter(page).final().first()
]))
#show heading: set block(above: 1.3em, below: 0.7em)
#show heading.where(level: 1): set text(size: 20pt)
#show heading.where(level: 1): set block(below: 1em)
#show heading.where(level: 3): set text(fill: rgb("144e81"))
#show heading.where(level: 3): set block(above: 2em, below: 1.1em)
#let lines(words) = words.split("\n").map(line => [#line]).join(linebreak())
#heading(level: 1, d.title)
#for section in d.sections {
  if section.heading != "" { heading(level: int(section.level), section.heading) }
  if section.rows.len() > 0 {
    grid(
      columns: (62mm, 1fr), column-gutter: 4mm, row-gutter: 1.1em,
      ..section.rows.map(row => (strong(lines(row.at(0))), lines(row.at(1)))).flatten(),
    )
  }
  for paragraph in section.paragraphs { par(lines(paragraph)) }
}
"""
_UNUSUAL = re.compile("[^\n -~\u00a0-\u017f\u2010-\u2022\u2026\u20ac]+")


def section(
    heading: str,
    paragraphs: Sequence[str] = (),
    rows: Sequence[tuple[str, Any]] = (),
    level: int = 2,
) -> dict[str, Any]:
    """A heading (or none), then rows of a label and its text, then paragraphs."""
    return {"heading": heading, "paragraphs": paragraphs, "rows": rows, "level": str(level)}


@cache
def fonts() -> Any:
    """The typesetter's own fonts, which are the same on every machine."""
    return typst.Fonts(include_system_fonts=False)


def typeset(title: str, part: str, sections: list[dict[str, Any]]) -> bytes:
    """A sign that the font lacks does not stop the PDF: a remark stands for it."""
    content = {"title": title, "part": part, "sections": sections}
    for text in (content, _usual(content)):
        try:
            made = typst.compile(
                _TEMPLATE,
                format="pdf",
                font_paths=fonts(),
                ignore_system_fonts=True,
                sys_inputs={"content": json.dumps(text, ensure_ascii=False)},
                pdf_standards=["ua-1"],
                timestamp=0,
            )
        except typst.TypstError:
            continue  # its message quotes the text, and must not travel with an error
        return bytes(made)
    raise Invalid("text-not-typesettable", "The text could not be typeset.")


def _usual(content: Any) -> Any:
    if isinstance(content, str):
        return _UNUSUAL.sub("<not shown>", re.sub(r"[^\S\n]", " ", content.replace("\r", "")))
    if isinstance(content, dict):
        return {key: _usual(value) for key, value in content.items()}
    return [_usual(value) for value in content]
