"""The CSS that holds for an element, and the format that it gives to text.

Selectors of tags, classes, ids and ancestors are followed. Others, and rules for some screens only,
are passed by.
"""

import re
from collections import defaultdict
from collections.abc import Mapping, Sequence

from services.redaction.domain.reading.formatting import (
    ALIGNMENTS,
    ALL_SIDES,
    BOTTOM,
    LEFT,
    RIGHT,
    TOP,
)
from shared.office.colours import Colour, parse_colour
from shared.office.formatting import Format

Names = frozenset[str]
"""What an element can be selected by: "p", ".note", "#top"."""

_COMMENT = re.compile(r"/\*.*?(?:\*/|\Z)|<!--|-->", re.DOTALL)
_SELECTOR = re.compile(r"[\w.#*>\s-]+")
_NAME = re.compile(r"[.#]?[\w-]+|\*")
_EVERYWHERE = re.compile(r"@media\s+(?:only\s+)?(?:screen|all)")
_VALUE = re.compile(r"[\w#]+(?:\([^()]*\))?")
_VARIABLE = re.compile(r"var\(\s*(--[\w-]+)[^()]*\)")
_BORDER = re.compile(r"(?!.*(?<![\w.])0(?:p[xt]|cm|in)?(?:\s|$)).*(?:solid|double|dashed|dotted)")
_SIDES = {TOP: "top", RIGHT: "right", BOTTOM: "bottom", LEFT: "left"}
_WIDTH = re.compile(r"(\d{1,5}(?:\.\d{1,9})?)(px|pt|cm|in|%|)")
_POINTS = {"": 0.75, "px": 0.75, "pt": 1, "cm": 28.35, "in": 72, "%": 4.7}
_SAME = {"background-color": "background", "mso-highlight": "background"}


def list_names(tag: str, values: Mapping[str, str]) -> Names:
    """The names of an element with these attributes."""
    classes = (f".{one}" for one in values.get("class", "").casefold().split())
    return frozenset(("*", tag, f"#{values.get('id', '').casefold()}", *classes))


class StyleSheet:
    """The rules of one page."""

    def __init__(self) -> None:
        self._rules: dict[str, list[tuple[tuple[int, ...], list[Names], str]]] = defaultdict(list)
        self._variables: dict[str, str] = {}
        self._count = 0

    def add(self, sheet: str) -> None:
        """Take in the text of a style element."""
        heads: list[str] = []
        pieces = re.split("([{}])", _COMMENT.sub(" ", sheet))
        for text, brace in zip(pieces[::2], pieces[1::2], strict=False):
            if brace == "{":
                heads.append(text.rpartition(";")[2].strip().casefold())
            elif heads:
                selectors = heads.pop().replace(":link", "").split(",")
                if all(map(_EVERYWHERE.fullmatch, heads)):
                    self._variables |= _parse_style(text)
                    for selector in filter(_SELECTOR.fullmatch, selectors):
                        self._add_rule(selector, text)

    def _add_rule(self, selector: str, style: str) -> None:
        steps = [frozenset(_NAME.findall(one)) for one in selector.replace(">", " ").split()]
        if steps and all(steps):
            self._count += 1
            rank = (selector.count("#"), selector.count("."), len(steps), self._count)
            self._rules[min(steps[-1])].append((rank, steps, style))

    def find_style(self, path: Sequence[Names], own: str) -> dict[str, str]:
        """The properties of the last element of a path from the root, with its ``own`` style."""
        rules = sorted(rule for name in path[-1] for rule in self._rules.get(name, ()))
        style = ";".join([*(said for _, steps, said in rules if _selects(steps, path)), own])
        return _parse_style(_VARIABLE.sub(lambda one: self._variables.get(one[1], ""), style))


def _selects(steps: Sequence[Names], path: Sequence[Names]) -> bool:
    above = iter(path[:-1])
    return steps[-1] <= path[-1] and all(any(step <= one for one in above) for step in steps[:-1])


def _parse_style(style: str) -> dict[str, str]:
    ranked = sorted(style.casefold().split(";"), key=lambda one: "!important" in one)
    pairs = (map(str.strip, one.partition("!")[0].partition(":")) for one in ranked)
    return {_SAME.get(name, name): value for name, _, value in pairs if value}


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
