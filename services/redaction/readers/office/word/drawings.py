"""The drawings of a Word part, and the paragraphs and pictures that each may lie over.

A file does not say where its lines fall. So each paragraph or table row gets a least and a greatest
height, and counts as lying under a shape if it does so for any heights between the two.
"""

from collections.abc import Iterator
from dataclasses import dataclass, field
from xml.etree.ElementTree import Element

from services.redaction.readers.base.pictures_inside import find_flat_colour
from services.redaction.readers.office.drawings import (
    EMU,
    Drawings,
    Shape,
    Theme,
    find_child,
    find_shapes,
    parse_measure,
)
from services.redaction.readers.office.word.extents import Extents
from shared.office.colours import Colour, is_black
from shared.office.xml_tree import WORD

HOLDERS = frozenset(f"{WORD}{name}" for name in ("drawing", "pict", "object"))
_PAGE, _MARGIN, _OVERHANG = 842.0, 72.0, 5.0  # points
_LONG_LINE, _SHORT_LINE = 115, 75  # characters
_IN_TEXT = frozenset(("paragraph", "line", "text"))


@dataclass(slots=True)
class _Frame:
    """Where a drawing lies: ``top`` is in points below its ``origin``, which is empty in a line."""

    size: tuple[float, float]
    top: float = 0.0
    origin: str = ""
    behind: bool = False
    wrapped: bool = False
    anchor: int = 0
    reach: set[int] = field(default_factory=set)
    beside: set[int] = field(default_factory=set)

    def may_cover(self, other: _Frame) -> bool:
        """Whether this drawing may lie on another."""
        if not self.origin or not self.reach & other.reach or (self.behind and not other.behind):
            return False
        if (self.origin, self.anchor) == (other.origin, other.anchor):
            return -self.size[1] < self.top - other.top < other.size[1]
        return bool(other.origin) or not self.wrapped


class Overlays:
    """``shapes`` by the element that holds them, and what they do to the rest.

    ``covered`` are paragraphs and pictures that a shape may hide. ``grounds`` are the colours that
    shapes put behind paragraphs, None for a picture; ``inks`` their automatic colour of text.
    """

    def __init__(
        self, root: Element, theme: Theme, drawings: Drawings, extents: Extents | None = None
    ) -> None:
        self.shapes: dict[Element, list[Shape]] = {}
        self.floating: set[Element] = set()
        self.covered: set[Element] = set()
        self.grounds: dict[Element, Colour | None] = {}
        self.inks: dict[Element, Colour | None] = {}
        if all(next(root.iter(tag), None) is None for tag in HOLDERS):
            return
        self._units = list(_find_units(root))
        self._heights = [_estimate_height(unit) for unit in self._units]
        lying: list[tuple[Shape, _Frame]] = []
        for at, unit in enumerate(self._units):
            for holder in _find_holders(unit):
                frame = _read_frame(holder)
                if frame.origin:
                    self.floating.add(holder)
                frame.anchor, frame.reach = at, self._find_reach(at, frame, holder)
                frame.beside = self._find_beside(frame, holder, extents) if extents else set()
                self.shapes[holder] = list(find_shapes(holder, theme, frame.size))
                lying += [(shape, frame) for shape in self.shapes[holder]]
        pushed = {at for _, frame in lying if frame.wrapped for at in frame.reach}
        filled = [(at, *one) for at, one in enumerate(lying) if one[0].link or one[0].text]
        for at, (shape, frame) in enumerate(lying):
            if shape.link and frame.origin:
                shape.fill = find_flat_colour(drawings.read_picture(shape))
            frame.beside -= pushed
            self._lay_on_text(shape, frame)
            inside = set(shape.element.iter())
            for its_place, other, its_frame in filled if shape.is_opaque else ():
                above = its_place < at if its_frame is frame else frame.may_cover(its_frame)
                if above and other.element not in inside:
                    self._lay_on_shape(shape, other, grouped=its_frame is frame)

    def _find_beside(self, frame: _Frame, holder: Element, extents: Extents) -> set[int]:
        """Those in its reach whose words surely end before it, or begin after it."""
        free = {at for at in frame.reach if self._units[at].tag == f"{WORD}p"}
        if frame.anchor not in free or not frame.origin:
            return set()
        return {at for at in free if extents.is_beside(holder, self._units[at])}

    def _lay_on_text(self, shape: Shape, frame: _Frame) -> None:
        for paragraph in shape.element.iter(f"{WORD}p"):
            self.grounds[paragraph], self.inks[paragraph] = shape.fill, shape.ink
        if not frame.origin or frame.wrapped:
            return
        reach = frame.reach if is_black(shape.fill) else frame.reach - frame.beside
        under = [one for at in reach for one in _find_units(self._units[at : at + 1], rows=False)]
        if frame.behind and (shape.is_opaque or shape.link):
            self.grounds.update(dict.fromkeys(under, shape.fill))
        elif shape.hides_words:
            self.covered.update(under)

    def _lay_on_shape(self, shape: Shape, other: Shape, *, grouped: bool) -> None:
        self.covered.add(other.element)
        if shape.hides_words and not shape.text and (is_black(shape.fill) or not grouped):
            self.covered.update(other.element.iter(f"{WORD}p"))

    def _find_reach(self, anchor: int, frame: _Frame, holder: Element) -> set[int]:
        """The paragraphs and rows on whose height a drawing may lie; its own is always one."""
        if not frame.origin:
            return {anchor}
        inset = min(_OVERHANG, frame.size[1] / 2)
        top, bottom = frame.top + inset, frame.top + frame.size[1] - inset
        if frame.origin in _IN_TEXT:
            first = next(self._units[anchor].iter(f"{WORD}p"))
            cells = self._units[anchor].iterfind(f"{WORD}tc/{WORD}p[1]")
            if frame.origin == "line" or not any(holder in one.iter() for one in (first, *cells)):
                bottom += self._heights[anchor][1]
        else:
            least, most = self._estimate_depth(anchor)
            margin = 0 if frame.origin == "margin" else _MARGIN
            top, bottom = top - most - margin, bottom - least - margin / 2
        reach = {anchor}
        ways = (range(anchor, len(self._units)), top, bottom), (range(anchor)[::-1], -bottom, -top)
        for places, near, far in ways:
            least = most = 0.0
            for at in places:
                if least >= min(far, _PAGE):
                    break
                least, most = least + self._heights[at][0], most + self._heights[at][1]
                if most > near:
                    reach.add(at)
        return reach

    def _estimate_depth(self, anchor: int) -> tuple[float, float]:
        """How far below the top margin of its page a paragraph begins, at least and at most."""
        least = most = 0.0
        for at in range(anchor)[::-1]:
            noted = self._units[at + 1].find(f".//{WORD}lastRenderedPageBreak") is not None
            if noted or self._units[at].find(f".//{WORD}br[@{WORD}type='page']") is not None:
                break
            least, most = least + self._heights[at][0], most + self._heights[at][1]
            if most > _PAGE - 2 * _MARGIN:
                return 0.0, _PAGE
        return least, most


def _find_units(parent: Element | list[Element], *, rows: bool = True) -> Iterator[Element]:
    """Paragraphs outside text boxes; with ``rows`` a table's rows in place of theirs."""
    for child in parent:
        if child.tag == f"{WORD}p" or (rows and child.tag == f"{WORD}tr"):
            yield child
        else:
            yield from _find_units(child, rows=rows)


def _find_holders(parent: Element) -> Iterator[Element]:
    for child in parent[:1] if parent.tag.endswith("}AlternateContent") else parent:
        if child.tag in HOLDERS:
            yield child
        yield from _find_holders(child)


def _estimate_height(unit: Element, columns: int = 1) -> tuple[float, float]:
    if unit.tag == f"{WORD}tr":
        cells = unit.findall(f"{WORD}tc")
        each = [[_estimate_height(one, len(cells)) for one in _find_units(cell)] for cell in cells]
        fixed = parse_measure(find_child(unit, f"*/{WORD}trHeight").get(f"{WORD}val")) / 20
        least, most = (max([fixed, *(sum(one[at] for one in c) for c in each)]) for at in (0, 1))
        return least, most
    runs = [*unit.iterfind(f"{WORD}r"), *unit.iterfind(f"*/{WORD}r")]
    letters = sum(len(one.text or "") for run in runs for one in run.iterfind(f"{WORD}t"))
    lines = 1 + sum(len(run.findall(f"{WORD}br")) for run in runs)
    sizes = [parse_measure(one.get(f"{WORD}val")) / 2 for one in unit.iter(f"{WORD}sz")]
    frames = map(_read_frame, _find_holders(unit))
    inline = max((one.size[1] for one in frames if not one.origin), default=0.0)
    least = max(lines, 1 + letters // _LONG_LINE) * 1.15 * min([10.0, *sizes])
    most = (lines + letters * columns // _SHORT_LINE) * 2 * max([12.0, *sizes]) + 12
    return max(least, inline, 1.0), most + inline


def _read_frame(holder: Element) -> _Frame:
    if holder.tag == f"{WORD}drawing":
        placed = find_child(holder, "*")
        extent, down = find_child(placed, "{*}extent"), find_child(placed, ".//{*}positionV")
        size = parse_measure(extent.get("cx")) / EMU, parse_measure(extent.get("cy")) / EMU
        if not placed.tag.endswith("}anchor"):
            return _Frame(size)
        top = parse_measure(down.findtext("{*}posOffset")) / EMU
        wrapped = any("}wrap" in one.tag and not one.tag.endswith("None") for one in placed)
        behind = placed.get("behindDoc") in {"1", "true"}
        return _Frame(size, top, down.get("relativeFrom", "paragraph"), behind, wrapped)
    placed = find_child(holder, "*[@style]")
    pairs = (one.partition(":") for one in placed.get("style", "").split(";"))
    style = {name.strip(): value.strip() for name, _, value in pairs}
    size = parse_measure(style.get("width")), parse_measure(style.get("height"))
    if style.get("position") != "absolute":
        return _Frame(size)
    return _Frame(
        size,
        parse_measure(style.get("margin-top")) + parse_measure(style.get("top")),
        style.get("mso-position-vertical-relative", "text"),
        style.get("z-index", "").startswith("-"),
        find_child(placed, "{*}wrap").get("type", "none") != "none",
    )
