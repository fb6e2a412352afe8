"""Typesets editions and reports. Text goes in as data, never as code, and is not kept."""

import json
import re
import unicodedata
from collections.abc import Callable, Iterator, Sequence
from contextlib import contextmanager
from functools import cache
from typing import Any, cast

import typst

from shared.domain.errors import Invalid
from shared.pdf.fonts import CHINESE, FONT_FILES, SHAPED, find_script_font
from shared.pdf.glyphs import can_draw, drawable
from shared.pdf.script_rules import EMOJI_RULE, OUTLINES_TEMPLATE, PDF_RULES, PICTURE_RULES
from shared.system.heap import give_back

# The library remembers what its last ten runs worked out, with the texts in it and about a
# megabyte a page. Empty runs make it forget.
_REMEMBERED = 11
_LONG = 50_000  # characters that are worth the time to hand memory back
_LONGEST_WORD = 64  # a SHA-256 digest stays whole
_MOST_TRIED = 300  # rare characters in one report; each costs a run of the library
_TEMPLATE = rb"""
#let d = json(bytes(sys.inputs.content))
#set document(title: d.title, author: "Lockgate", date: datetime(year: 2000, month: 1, day: 1))
// Fonts are named: the library's own fallback misses glyphs beside those of another font.
#set text(font: ("Libertinus Serif", "DejaVu Sans Mono", "New Computer Modern Math"), size: 11pt)
#set text(fallback: false, lang: "en", region: "GB", ligatures: false)
#let compact = d.at("compact", default: false)
#set text(size: 10pt) if compact
#set page(paper: "a4", margin: if compact { (x: 24mm, y: 18mm) } else { 24mm })
#set page(footer: context align(center, text(size: 9pt)[
  #d.part, page #counter(page).display() of #counter(page).final().first()
]))
#show heading: set block(above: 1.3em, below: 0.7em)
#show heading.where(level: 1): set text(size: 20pt)
#show heading.where(level: 1): set block(below: 1em)
#show heading.where(level: 3): set text(fill: rgb("144e81"))
#show heading.where(level: 3): set block(above: 2em, below: 1.1em)
#let lines(words) = words.split("\n").map(line => [#line]).join(linebreak())
#let (navy, rule) = (rgb("12355b"), 0.4pt + luma(185))
#let sender = d.at("sender", default: "")
#show heading: set text(fill: navy) if sender != ""
#set grid(column-gutter: 4mm, row-gutter: 1.1em) if sender == ""
#set grid(inset: (y: 1.9mm, right: 3mm), stroke: (bottom: rule)) if sender != ""
#set grid(inset: (y: 1.3mm, right: 3mm)) if compact
#set grid.cell(breakable: false) if sender != ""
#if d.at("notice", default: "") != "" {
  let red = rgb("b10e1e")
  block(width: 100%, stroke: 1.5pt + red, inset: 3mm, par(text(red, weight: "bold", d.notice)))
}
#if sender != "" {
  block(width: 100%, fill: navy, inset: 5mm, par(text(15pt, white, weight: "bold", sender)))
}
#heading(level: 1, d.title)
#for section in d.sections {
  if section.heading != "" { heading(level: int(section.level), section.heading) }
  if section.rows.len() > 0 {
    grid(
      columns: (62mm, 1fr),
      ..section.rows.map(row => (strong(lines(row.at(0))), lines(row.at(1)))).flatten(),
    )
  }
  if "table" in section {
    let (head, ..body) = section.table
    table(
      columns: (1fr,) * head.len(), inset: if compact { 1.4mm } else { 2mm },
      stroke: (_, _) => (bottom: rule),
      fill: (_, y) => if y == 0 { navy.lighten(90%) },
      table.header(..head.map(strong)), ..body.flatten(),
    )
  }
  for paragraph in section.paragraphs { par(lines(paragraph)) }
}
"""


def section(
    heading: str,
    paragraphs: Sequence[str] = (),
    rows: Sequence[tuple[str, Any]] = (),
    level: int = 2,
    table: Sequence[Sequence[str]] = (),
) -> dict[str, Any]:
    """A heading (or none), rows of a label and its text, a table with a header, paragraphs."""
    parts = {"heading": heading, "paragraphs": paragraphs, "rows": rows, "level": str(level)}
    return {**parts, "table": table} if table else parts


def typeset(
    title: str,
    part: str,
    sections: list[dict[str, Any]],
    *,
    sender: str = "",
    notice: str = "",
    compact: bool = False,
) -> bytes:
    """A report as an accessible PDF. A character that no font has prints as ``<not shown>``.

    With a ``sender`` it has a letterhead and ruled rows. A ``notice`` stands in a box at the top of
    the first page. ``compact`` sets it closer, in smaller type.
    """
    tried: dict[str, bool] = {}

    def has_glyph(character: str) -> bool:
        # Only signs and cased letters are tried: no font has further scripts or Word's codes.
        if can_draw(character) or unicodedata.category(character).startswith(("Lo", "M", "C")):
            return can_draw(character)
        if character not in tried and len(tried) < _MOST_TRIED:
            tried[character] = _try_glyph(character)
        return tried.get(character, False)

    report = {"title": title, "part": part, "sections": sections, "sender": sender}
    content = _make_drawable({**report, "notice": notice}, has_glyph) | {"compact": compact}
    return typeset_pdf(_TEMPLATE, json.dumps(content, ensure_ascii=False), ["ua-1"])


def _make_drawable(content: Any, has_glyph: Callable[[str], bool]) -> Any:
    if isinstance(content, str):
        return drawable(content, _LONGEST_WORD, has_glyph=has_glyph, remark="<not shown>")[0]
    if isinstance(content, dict):
        return {key: _make_drawable(value, has_glyph) for key, value in content.items()}
    return [_make_drawable(value, has_glyph) for value in content]


def _try_glyph(character: str) -> bool:
    content = json.dumps({"title": f"a{character}", "part": character, "sections": []})
    try:
        _compiler(_TEMPLATE, content).compile(_TEMPLATE, format="pdf", pdf_standards=["ua-1"])
    except typst.TypstError:  # the accessible standard refuses a missing glyph
        return False
    return True


def typeset_pdf(template: bytes, content: str, standards: Sequence[str]) -> bytes:
    """The file that a template makes of its content, which arrives as JSON.

    Guarantees that the library does not keep the text in memory, whether it succeeds or not.

    Raises:
        Invalid: ``text-not-typesettable`` when the typesetter refuses.
    """
    how: dict[str, Any] = {"format": "pdf", "pdf_standards": list(standards), "timestamp": 0}
    try:
        with _refusing():
            if "[emoji: " in content:
                template = EMOJI_RULE + template
            if _needs_script_fonts(content):
                template, outlines = PDF_RULES + template, _draw_outlines(content)
                compiler = _compiler(template, content, "scripts", "layer", outlines=outlines)
            else:
                compiler = _compiler(template, content)
            return cast("bytes", compiler.compile(template, **how))
    finally:
        forget()
        if len(content) >= _LONG:
            give_back()


def typeset_picture(template: bytes, content: str, dpi: float) -> tuple[bytes, Any]:
    """The one page of a template as a PNG file, and its one ``metadata``.

    Raises like ``typeset_pdf``. Small runs in a row: whoever makes them calls ``forget`` after the
    last one.
    """
    folders = ["faces"]
    if _needs_script_fonts(content):
        template, folders = PICTURE_RULES + template, ["faces", "scripts"]
    with _refusing():
        compiler = _compiler(template, content, *folders)
        said = compiler.query("metadata", field="value", one=True)
        made = compiler.compile(template, format="png", ppi=dpi, timestamp=0)
    return cast("bytes", made), json.loads(said)


def _needs_script_fonts(content: str) -> bool:
    return not content.isascii() and any(
        find_script_font(hit[0]) for hit in re.finditer(f"[{SHAPED}{CHINESE}]", content)
    )


def _draw_outlines(content: str) -> str:
    """As JSON, each word of a joining script with its SVG picture, width in ems and letters."""
    found = set(re.findall(f"[{SHAPED}]+", content))
    words = sorted(found.union(*found))
    asked = json.dumps([(word, find_script_font(word[0]) or "DejaVu Sans Mono") for word in words])
    made: Any = _compiler(OUTLINES_TEMPLATE, asked, "scripts").compile(
        OUTLINES_TEMPLATE, format="svg"
    )
    outlines = {}
    for word, page in zip(words, made if isinstance(made, list) else [made], strict=bool(words)):
        svg = page.decode()
        ems = float(svg.partition('viewBox="')[2].split(maxsplit=3)[2]) / 10 - 2
        outlines[word] = (svg, max(ems, 0.1), list(word))
    return json.dumps(outlines)


@cache
def _load_fonts(folders: tuple[str, ...]) -> typst.Fonts:
    """The bundled fonts and those installed in these folders."""
    paths: list[Any] = [FONT_FILES / folder for folder in folders]
    return typst.Fonts(include_system_fonts=False, font_paths=paths)


def _compiler(template: bytes, content: str, *folders: str, **inputs: str) -> typst.Compiler:
    return typst.Compiler(
        template,
        font_paths=_load_fonts(folders) if folders else bundled_fonts(),
        ignore_system_fonts=True,
        sys_inputs={"content": content, **inputs},
    )


@contextmanager
def _refusing() -> Iterator[None]:
    try:
        yield
    except RuntimeError:  # of a query; ``TypstError`` is one too
        # The typesetter's message quotes the text: it must not travel with the error.
        raise Invalid("text-not-typesettable", "The text could not be typeset.") from None


@cache
def bundled_fonts() -> typst.Fonts:
    """The fonts inside the typesetting library and no others, whatever the machine has."""
    return typst.Fonts(include_system_fonts=False)


def forget() -> None:
    """Make the library forget the texts of its last runs."""
    nothing = typst.Compiler(b"", font_paths=bundled_fonts(), ignore_system_fonts=True)
    for _ in range(_REMEMBERED):
        nothing.compile(b"", format="svg")  # an eighth of the work of an empty PDF
