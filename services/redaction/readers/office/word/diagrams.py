"""Diagrams drawn with Word's shapes, such as a genogram, as outlines that can be drawn again.

A diagram is a group, a canvas, or the floating shapes of a paragraph and of the empty ones after
it, with at least one line among them. If any of its shapes or places is not understood, it is none.
"""

import math
import re
from collections.abc import Callable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from xml.etree.ElementTree import Element

from services.redaction.domain.reading.formatting import LONGEST, MOST_SHAPES, DrawnShape
from services.redaction.readers.office.drawings import EMU, A, Theme, find_child, parse_measure
from shared.office.colours import BLACK, write_colour
from shared.office.word_styles import Styles, find_first, read_size
from shared.office.word_text import list_children
from shared.office.xml_tree import WORD, value_of

Point = tuple[float, float]
_Move = Callable[[Point], Point]
_Outline = tuple[DrawnShape, Sequence[Point], Element | None]
"""A shape without its points, those in points, and the box of its words."""

_BOX = ((0, 0), (1, 0), (1, 1), (0, 1))
_GEOMETRIES: tuple[tuple[str, str, Sequence[Point]], ...] = (
    ("(round)?rect|flowchart(alternate)?process", "polygon", _BOX),
    ("ellipse|flowchartconnector", "ellipse", _BOX),
    ("triangle|flowchartextract", "polygon", ((0.5, 0), (1, 1), (0, 1))),
    ("diamond|flowchartdecision", "polygon", ((0.5, 0), (1, 0.5), (0.5, 1), (0, 0.5))),
    ("line|straightconnector1", "line", ((0, 0), (1, 1))),
    ("bentconnector2", "line", ((0, 0), (1, 0), (1, 1))),
)
_SHAPES = frozenset(("wsp", "pic", "contentPart", "graphicFrame"))
_MOST_DIAGRAMS = 99
_TWIPS, _SINGLE, _DEGREE = 20, 240, 60_000
_LINE = 90  # characters


class _NotUnderstoodError(Exception):
    """A shape or a place that cannot be drawn as Word draws it."""


@dataclass(slots=True)
class _Diagram:
    outlines: Mapping[Element, Sequence[_Outline]]
    number: int = 0
    shown: list[_Outline] = field(default_factory=list)


class Diagrams:
    """The diagrams outside tables in the main text. Only shapes that the reader meets are kept."""

    def __init__(
        self,
        root: Element,
        theme: Theme,
        styles: Styles,
        defaults: Element,
        *,
        worded: bool = False,
    ) -> None:
        """With ``worded``, two shapes must hold words: a ring and an arrow on a form are none."""
        self._theme, self._styles, self._defaults = theme, styles, defaults
        margins = find_child(root, f".//{WORD}pgMar")
        self._margins = [_read_twips(margins, side) for side in ("left", "top")]
        self._by_holder: dict[Element, _Diagram] = {}
        self._met: list[_Diagram] = []
        self._words: dict[Element | None, tuple[int, int]] = {}
        for holders in self._group_holders(root):
            try:
                outlines = self._read_holders(holders)
            except _NotUnderstoodError:
                continue
            boxes = [box for some in outlines.values() for *_, box in some if box is not None]
            if worded and not [one for one in boxes if "".join(one.itertext()).strip()][1:]:
                continue
            kinds = [shape.kind for some in outlines.values() for shape, _, _ in some]
            if "line" in kinds and set(kinds) != {"line"} and len(kinds) <= MOST_SHAPES:
                self._by_holder |= dict.fromkeys(outlines, _Diagram(outlines))

    def meet(self, holder: Element) -> int | None:
        """Keep a drawing's shapes. The number of its diagram the first time, then 0; else None."""
        diagram = self._by_holder.get(holder)
        if diagram is None or (not diagram.number and len(self._met) == _MOST_DIAGRAMS):
            return None
        diagram.shown += diagram.outlines[holder]
        if diagram.number:
            return 0
        self._met.append(diagram)
        diagram.number = len(self._met)
        return diagram.number

    def place_words(self, box: Element, start: int, end: int) -> None:
        """Note the range of the text that a text box became."""
        if start < end:
            self._words[box] = (start, end)

    def finish(self) -> list[tuple[DrawnShape, ...]]:
        """The shapes of each diagram that was met, measured from its top left."""
        return [tuple(self._finish(one.shown)) for one in self._met]

    def _finish(self, outlines: Sequence[_Outline]) -> Iterator[DrawnShape]:
        every = [point for _, points, _ in outlines for point in points]
        corner = [min((point[at] for point in every), default=0) for at in (0, 1)]
        for shape, points, box in outlines:
            flat = (min(round(one[at] - corner[at]), LONGEST) for one in points for at in (0, 1))
            start, end = self._words.get(box, (0, 0))
            yield shape._replace(points=tuple(flat), start=start, end=end)

    def _group_holders(self, root: Element) -> Iterator[list[tuple[Element, float]]]:
        """Drawings that belong together, each with how far down its paragraph begins."""
        floating: list[tuple[Element, float]] = []
        depth = 0.0
        for block in _list_blocks(root):
            runs = [*block.iterfind(f"{WORD}r"), *block.iterfind(f"*/{WORD}r")]
            letters = sum(len(one.text or "") for run in runs for one in run.iterfind(f"{WORD}t"))
            if floating and (block.tag != f"{WORD}p" or any(map(_shows_words, runs))):
                yield floating
                floating, depth = [], 0.0
            for holder in (one for run in runs for one in list_children(run)):
                if holder.find("{*}anchor") is not None:
                    floating.append((holder, depth))
                elif holder.tag == f"{WORD}drawing":
                    yield [(holder, 0.0)]
            depth += self._measure_height(block, 1 + letters // _LINE) if floating else 0
        yield floating

    def _measure_height(self, paragraph: Element, lines: int) -> float:
        own = find_child(paragraph, f"{WORD}pPr")
        bases = [*self._styles.list_bases(value_of(own, "pStyle")), *self._styles.usual]
        size = (read_size(find_first([own, *bases], "rPr", "sz")) or self._styles.usual_size) / 2
        fonts = find_first([own, *bases], "rPr", "rFonts")
        is_tall = fonts is not None and re.search("(?i)calibri|aptos|minor", str(fonts.attrib))
        spacing = Element("")
        for holder in (self._defaults, *bases[::-1], paragraph):
            spacing.attrib |= find_child(holder, f"{WORD}pPr/{WORD}spacing").attrib
        line = _read_twips(spacing, "line")
        if spacing.get(f"{WORD}lineRule", "auto") == "auto":
            line = size * (1.22 if is_tall else 1.15) * (line * _TWIPS / _SINGLE or 1)
        return lines * line + max(_read_twips(spacing, "before"), _read_twips(spacing, "after"))

    def _read_holders(
        self, holders: Sequence[tuple[Element, float]]
    ) -> dict[Element, list[_Outline]]:
        outlines, in_text = {}, set()
        for holder, depth in holders:
            left = top = 0.0
            if len(holders) > 1:
                across, left = self._read_position(holder, 0)
                down, top = self._read_position(holder, 1)
                if across == "character":
                    raise _NotUnderstoodError
                in_text.add(down in {"paragraph", "line"})
                top += depth if down in {"paragraph", "line"} else 0
            drawn = find_child(holder, f"*/{A}graphic/{A}graphicData")
            off = find_child(drawn, f"*/*/{A}xfrm/{A}off") if drawn.find("{*}wpc") is None else None
            x, y = _read_pair(Element("") if off is None else off, "x", "y")
            shift = left * EMU - x, top * EMU - y
            hidden = find_child(holder, "*/{*}docPr").get("hidden") in {"1", "true"}
            outlines[holder] = [] if hidden else list(self._read_shapes(drawn, _make_shift(shift)))
        if len(in_text) > 1:
            raise _NotUnderstoodError
        return outlines

    def _read_position(self, holder: Element, axis: int) -> tuple[str, float]:
        position = find_child(holder, f"*/{{*}}position{'HV'[axis]}")
        origin, offset = position.get("relativeFrom", ""), position.findtext("{*}posOffset")
        if offset is None or origin.endswith("Margin"):
            raise _NotUnderstoodError
        return origin, parse_measure(offset) / EMU - self._margins[axis] * (origin == "page")

    def _read_shapes(self, parent: Element, move: _Move) -> Iterator[_Outline]:
        for child in list_children(parent):
            name = child.tag.rpartition("}")[2]
            if name in _SHAPES:
                if find_child(child, "{*}cNvPr").get("hidden") not in {"1", "true"}:
                    yield self._read_shape(child, move)
            elif name in {"wgp", "grpSp"}:
                frame = find_child(child, f"{{*}}grpSpPr/{A}xfrm")
                yield from self._read_shapes(child, _enter_group(frame, move))
            elif name == "wpc":
                yield from self._read_shapes(child, move)

    def _read_shape(self, shape: Element, move: _Move) -> _Outline:
        properties = find_child(shape, "{*}spPr")
        if not shape.tag.endswith("}wsp") or properties.find(f"{A}blipFill") is not None:
            raise _NotUnderstoodError
        kind, corners = _read_geometry(find_child(properties, f"{A}prstGeom"))
        frame, line = find_child(properties, f"{A}xfrm"), find_child(properties, f"{A}ln")
        styled = find_child(shape, f"{{*}}style/{A}lnRef")
        is_lined = line.find(f"{A}noFill") is None and (len(line) or styled.get("idx", "0") != "0")
        read = self._theme.read_colour
        ink = read(line.find(f"{A}solidFill")) or read(styled) or BLACK
        fill = None if kind == "line" else self._theme.read_fill(shape)
        ends = (find_child(line, f"{A}{end}End").get("type", "none") for end in ("head", "tail"))
        drawn = DrawnShape(
            kind,
            ink=write_colour(ink) if is_lined else "",
            fill=write_colour(fill) if fill else "",
            dashed=find_child(line, f"{A}prstDash").get("val", "solid") != "solid",
            arrows=sum(bit for bit, end in enumerate(ends, 1) if end != "none"),
        )
        points = [move(_place(frame, corner)) for corner in corners]
        if not all(abs(one) <= LONGEST for point in points for one in point):
            raise _NotUnderstoodError
        return drawn, points, shape.find(f"{{*}}txbx/{WORD}txbxContent")


def _list_blocks(parent: Element) -> Iterator[Element]:
    for child in parent:
        if child.tag in {f"{WORD}p", f"{WORD}tbl"}:
            yield child
        else:
            yield from _list_blocks(child)


def _shows_words(run: Element) -> bool:
    return any((one.text or "").strip() for one in run.iterfind(f"{WORD}t"))


def _read_geometry(geometry: Element) -> tuple[str, Sequence[Point]]:
    name = geometry.get("prst", "").casefold()
    if name == "bentconnector3":
        adjusted = find_child(geometry, f"{A}avLst/{A}gd").get("fmla", "").removeprefix("val ")
        bend = parse_measure(adjusted, 50_000) / 100_000
        return "line", ((0, 0), (bend, 0), (bend, 1), (1, 1))
    for names, kind, corners in _GEOMETRIES:
        if re.fullmatch(names, name):
            return kind, corners
    raise _NotUnderstoodError


def _place(frame: Element, share: Point) -> Point:
    """Where a point lies that is given as shares of a frame, which may be flipped and turned."""
    x, y = _read_pair(find_child(frame, f"{A}off"), "x", "y")
    wide, high = _read_pair(find_child(frame, f"{A}ext"), "cx", "cy")
    flips = [-1 if frame.get(name) in {"1", "true"} else 1 for name in ("flipH", "flipV")]
    across, down = (share[0] - 0.5) * wide * flips[0], (share[1] - 0.5) * high * flips[1]
    angle = math.radians(parse_measure(frame.get("rot")) / _DEGREE)
    sine, cosine = math.sin(angle), math.cos(angle)
    return (
        x + wide / 2 + across * cosine - down * sine,
        y + high / 2 + across * sine + down * cosine,
    )


def _enter_group(frame: Element, move: _Move) -> _Move:
    x, y = _read_pair(find_child(frame, f"{A}chOff"), "x", "y")
    wide, high = _read_pair(find_child(frame, f"{A}chExt"), "cx", "cy")
    return lambda at: move(_place(frame, ((at[0] - x) / (wide or 1), (at[1] - y) / (high or 1))))


def _make_shift(shift: Point) -> _Move:
    return lambda at: ((at[0] + shift[0]) / EMU, (at[1] + shift[1]) / EMU)


def _read_pair(element: Element, first: str, second: str) -> Point:
    return parse_measure(element.get(first)), parse_measure(element.get(second))


def _read_twips(element: Element, name: str) -> float:
    return parse_measure(element.get(WORD + name)) / _TWIPS
