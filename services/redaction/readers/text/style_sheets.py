"""The CSS that holds for an element, and the format that it gives to text.

Rules for some screens only are passed by. Capitals count for nothing, as in a mail program.
"""

import re
from collections.abc import Iterable, Mapping, Sequence
from functools import lru_cache
from typing import NamedTuple

from cssselect2 import ElementWrapper, Matcher
from tinycss2 import parse_blocks_contents, parse_stylesheet, serialize
from tinycss2.ast import Node

from services.redaction.domain.reading.formatting import (
    ALIGNMENTS,
    ALL_SIDES,
    BOTTOM,
    LEFT,
    RIGHT,
    TOP,
)
from services.redaction.readers.text.selectors import compile_selectors
from shared.office.colours import Colour, parse_colour
from shared.office.formatting import Format

_EVERYWHERE = re.compile(r"\s*(?:only\s+)?(?:screen|all)\s*")
_VALUE = re.compile(r"[\w#]+(?:\([^()]*\))?")
_VARIABLE = re.compile(r"var\(\s*(--[\w-]+)[^()]*\)")
_BORDER = re.compile(r"(?!.*(?<![\w.])0(?:p[xt]|cm|in)?(?:\s|$)).*(?:solid|double|dashed|dotted)")
_SIDES = {TOP: "top", RIGHT: "right", BOTTOM: "bottom", LEFT: "left"}
_WIDTH = re.compile(r"(\d{1,5}(?:\.\d{1,9})?)(px|pt|cm|in|%|)")
_POINTS = {"": 0.75, "px": 0.75, "pt": 1, "cm": 28.35, "in": 72, "%": 4.7}
_SAME = {"background-color": "background", "mso-highlight": "background"}


class _Declaration(NamedTuple):
    name: str
    value: str
    is_important: bool


class StyleSheet:
    """The rules of one page, from the text of its style elements."""

    def __init__(self, sheets: Iterable[str]) -> None:
        self.has_rules = False
        self._matcher = Matcher()
        self._variables: dict[str, str] = {}
        for sheet in sheets:
            self._add_rules(sheet.casefold())

    def _add_rules(self, sheet: str | Sequence[Node]) -> None:
        for rule in parse_stylesheet(sheet, skip_comments=True):
            if rule.type == "qualified-rule":
                self._add_rule(rule)
            elif rule.type == "at-rule" and _is_for_every_screen(rule):
                self._add_rules(rule.content or ())

    def _add_rule(self, rule: Node) -> None:
        declarations = _parse_declarations(rule.content)
        self._variables |= {declaration.name: declaration.value for declaration in declarations}
        for selector in compile_selectors(rule.prelude):
            self._matcher.add_selector(selector.steps[-1].compiled, (selector, declarations))
            self.has_rules = True

    def find_style(self, element: ElementWrapper | None, own: str) -> dict[str, str]:
        """Return the properties that the rules give an element, with its ``own`` style."""
        declarations = [] if element is None else self._list_declarations(element)
        declarations += _parse_own_style(own)
        style = {}
        for name, written, _ in sorted(declarations, key=lambda said: said.is_important):
            value = _VARIABLE.sub(lambda used: self._variables.get(used[1], ""), written).strip()
            if value:
                style[_SAME.get(name, name)] = value
        return style

    def _list_declarations(self, element: ElementWrapper) -> list[_Declaration]:
        """Return what the rules declare for an element, with the weakest rule first."""
        rules = sorted(
            (selector.specificity, order, declarations)
            for _, order, _, (selector, declarations) in self._matcher.match(element)
            if selector.fits_ancestors(element)
        )
        return [declaration for _, _, declarations in rules for declaration in declarations]


def _is_for_every_screen(rule: Node) -> bool:
    return rule.at_keyword == "media" and bool(_EVERYWHERE.fullmatch(serialize(rule.prelude)))


@lru_cache(maxsize=1024)  # Word writes the same few styles on every paragraph and cell
def _parse_own_style(style: str) -> tuple[_Declaration, ...]:
    return _parse_declarations(style.casefold())


def _parse_declarations(style: str | Sequence[Node]) -> tuple[_Declaration, ...]:
    return tuple(
        _Declaration(node.name, serialize(node.value), node.important)
        for node in parse_blocks_contents(style, skip_comments=True)
        if node.type == "declaration"
    )


def find_fill(style: Mapping[str, str], values: Mapping[str, str]) -> Colour | None:
    """An element's own background colour."""
    written = [*_VALUE.findall(style.get("background", "")), values.get("bgcolor", "")]
    return next(filter(None, map(parse_colour, written)), None)


def find_borders(style: Mapping[str, str], *, ruled: bool = False) -> int:
    """The sides on which an element has a line; a cell of a ``ruled`` table has all by default."""
    around = style.get("border")
    usual = ALL_SIDES * (ruled if around is None else bool(_BORDER.match(around)))
    kinds = style.get("border-style", "").split()
    borders = 0
    for at, (side, name) in enumerate(_SIDES.items()):
        own = style.get(f"border-{name}") or (kinds and kinds[at % len(kinds)])
        borders |= side * bool(_BORDER.match(own)) if own else side & usual
    return borders


def find_alignment(
    outer: str, tag: str, style: Mapping[str, str], values: Mapping[str, str]
) -> str:
    """How an element's lines are aligned; where a table stands says nothing of its cells."""
    if tag == "table":
        return ""
    own = style.get("text-align") or values.get("align", "center" * (tag == "center")).casefold()
    return (own if own in ALIGNMENTS else "") if own else outer


def find_width(style: Mapping[str, str], values: Mapping[str, str]) -> float:
    """The width that an element asks for in points, or 0."""
    found = _WIDTH.fullmatch(style.get("width") or values.get("width", ""))
    return float(found[1]) * _POINTS[found[2]] if found else 0.0


def apply_style(
    outer: Format, tag: str, style: Mapping[str, str], values: Mapping[str, str], *, inline: bool
) -> Format:
    """The format of an element's text within one of the ``outer`` format."""
    written = style.get("color") or values.get("text" if tag == "body" else "color", "")
    ink = parse_colour(written) or outer.ink
    fill = find_fill(style, values) or parse_colour("yellow" * (tag == "mark"))
    behind = style.get("background", "") + style.get("background-image", "")
    if "currentcolor" in behind:
        fill = ink or (0, 0, 0)
    link = tag == "a" and "href" in values
    slanted = outer.italic or tag in {"i", "em", "cite"}
    look = outer._replace(
        ink=ink,
        italic=style["font-style"] != "normal" if "font-style" in style else slanted,
        underlined=outer.underlined
        or tag == "u"
        or "underline" in style.get("text-decoration", ""),
        boxed=outer.boxed or (inline and not link and bool(_BORDER.match(style.get("border", "")))),
        styled=outer.styled or link or tag in {"h1", "h2", "h3"},
        covered=written == "transparent" if written else outer.covered,
    )
    if fill and inline and not look.styled:
        return look._replace(highlight=fill)
    if fill or "url(" in behind or "gradient(" in behind or values.get("background"):
        return look._replace(ground=fill, highlight=None)
    return look
