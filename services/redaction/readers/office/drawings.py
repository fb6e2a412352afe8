"""Shapes, pictures and theme colours as Word, Excel and PowerPoint store them (DrawingML, VML)."""

import re
from collections.abc import Iterator, Mapping
from dataclasses import dataclass
from functools import cached_property
from xml.etree.ElementTree import Element

from services.redaction.readers.base.assemble import Assembly
from services.redaction.readers.base.package import Package
from services.redaction.readers.base.pictures_inside import Placement, place_picture
from shared.office import colours
from shared.office.colours import BLACK, WHITE, Colour, parse_colour
from shared.office.formatting import Format
from shared.office.notes import write_note
from shared.ports.program import ProgramRefusal

A = "{http://schemas.openxmlformats.org/drawingml/2006/main}"
VML = "{urn:schemas-microsoft-com:vml}"
EMU = 12_700  # to the point
Box = tuple[float, float, float, float]
"""Left, top, right and bottom."""

_R = "{http://schemas.openxmlformats.org/officeDocument/2006/relationships}"
_WHOLE = 100_000
_ALIASES = {
    "tx1": "dk1", "tx2": "dk2", "bg1": "lt1", "bg2": "lt2", "text1": "dk1", "text2": "dk2",
    "background1": "lt1", "background2": "lt2", "dark1": "dk1", "dark2": "dk2", "light1": "lt1",
    "light2": "lt2",
}  # fmt: skip
_KINDS = (
    ("arrow", "arrow"), ("ellipse|oval|donut|flowchartconnector", "ring"),
    ("rect|process", "box"), ("^line|connector", "line"),
)  # fmt: skip
_VML_SHAPES = {
    VML + one for one in "shape rect roundrect oval line polyline curve arc image".split()
}
_MEASURE = re.compile(r"\s*(-?\d{0,12}\.?\d{1,20})([a-z%]*)")
_UNITS = {"in": 72, "cm": 28.35, "mm": 2.835, "px": 0.75, "f": 1 / 65_536, "%": 0.01}
_SAYS_REMOVED = re.compile(r"redact|removed|withheld|third.party", re.IGNORECASE)
_OPAQUE = 0.8
_THIN, _TICK_BOX, _RULE = 4, 24, 300  # points
_SOME_COLOUR: Colour = (68, 114, 196)  # of a fill that is no single colour


def parse_measure(text: str | None, otherwise: float = 0.0) -> float:
    """A number; a length with a unit in points, and a percentage as a share."""
    found = _MEASURE.match(text or "")
    return float(found[1]) * _UNITS.get(found[2], 1) if found else otherwise


def find_child(element: Element | None, path: str) -> Element:
    """The first element at a path, or an empty one whose tag is empty."""
    found = None if element is None else element.find(path)
    return Element("") if found is None else found


def do_overlap(one: Box, other: Box) -> bool:
    """Whether two boxes have an area in common."""
    return one[0] < other[2] and other[0] < one[2] and one[1] < other[3] and other[1] < one[3]


class Theme:
    """The named colours of the theme that a part points to, read when one is first needed."""

    def __init__(
        self, package: Package | None = None, part: str = "", names: Mapping[str, str] | None = None
    ) -> None:
        self._package, self._part = package, part
        self._aliases = {**_ALIASES, **(names or {})}

    @cached_property
    def _colours(self) -> dict[str, Colour | None]:
        found: dict[str, Colour | None] = {"dk1": BLACK, "lt1": WHITE}
        for link in self._package.relations(self._part) if self._package else ():
            if self._package and link.kind == "theme" and (name := self._package.find(link.target)):
                for one in find_child(self._package.xml(name), f".//{A}clrScheme"):
                    value = find_child(one, "*")
                    written = value.get("lastClr") or value.get("val", "")
                    found[one.tag.removeprefix(A)] = parse_colour(written)
        return found

    def find_colour(self, name: str) -> Colour | None:
        """The colour of a name such as "accent1"."""
        return self._colours.get(self._aliases.get(name, name)) if name else None

    def read_colour(self, holder: Element | None) -> Colour | None:
        """The colour in an element such as ``solidFill``; None if one can see through it."""
        one = find_child(holder, "*")
        value = one.get("lastClr", one.get("val", ""))
        colour = self.find_colour(value) if one.tag == f"{A}schemeClr" else parse_colour(value)
        if one.tag == f"{A}scrgbClr":
            red, green, blue = (round(255 * _parse_share(one.get(key))) for key in "rgb")
            colour = parse_colour(f"rgb({red},{green},{blue})")
        said = {child.tag.removeprefix(A): _parse_share(child.get("val")) for child in one}
        if colour is None or said.get("alpha", 1) < _OPAQUE:
            return None
        factor = said.get("lumMod", 1) * said.get("shade", 1) * said.get("tint", 1)
        offset = said.get("lumOff", 0) + 1 - said.get("tint", 1)
        return colours.change_lightness(colour, factor, offset)

    def read_fill(self, shape: Element) -> Colour | None:
        """The opaque fill of a shape: its own, or that of its style."""
        for one in find_child(shape, "{*}spPr"):
            if one.tag in {f"{A}noFill", f"{A}solidFill"}:
                return self.read_colour(one)
            if one.tag.endswith("Fill"):
                return self.read_colour(one.find(f".//{A}gs")) or _SOME_COLOUR
        styled = find_child(shape, f"{{*}}style/{A}fillRef")
        return None if styled.get("idx", "0") == "0" else self.read_colour(styled) or _SOME_COLOUR

    def read_format(self, run: Element, around: Format) -> Format:
        """The format of a run in a shape or on a slide."""
        style = find_child(run, f"{A}rPr")
        ink = self.read_colour(style.find(f"{A}solidFill")) or around.ink
        return around._replace(
            ink=ink,
            ground=around.ground if ink else None,  # an inherited colour is made to be read
            highlight=self.read_colour(style.find(f"{A}highlight")),
            bold=style.get("b") in {"1", "true"},
            italic=style.get("i") in {"1", "true"},
            underlined=style.get("u", "none") != "none",
            styled=around.styled or style.find(f"{A}hlinkClick") is not None,
        )


def _parse_share(text: str | None) -> float:
    return parse_measure(text) / (1 if text and text.endswith("%") else _WHOLE)


@dataclass(slots=True)
class Shape:
    """One thing that is drawn. ``size`` is in points; a picture has a ``link`` to its part."""

    element: Element
    kind: str
    size: tuple[float, float]
    fill: Colour | None = None
    ink: Colour | None = None
    link: str = ""
    crop: tuple[float, ...] = ()

    @property
    def text(self) -> str:
        """The words in it, run together."""
        art = find_child(self.element, f"{VML}textpath").get("string", "")
        return art + "".join(one.text or "" for one in self.element.iterfind(".//{*}t")).strip()

    @property
    def is_opaque(self) -> bool:
        """Whether it could hide part of a picture."""
        return self.fill is not None and self.kind != "arrow" and not 0 < min(self.size) < _THIN

    @property
    def hides_words(self) -> bool:
        """Whether it may have been put over words: it is no box to tick or ordinary text box."""
        if not self.is_opaque or colours.is_black(self.fill):
            return self.is_opaque
        if self.text:
            return bool(_SAYS_REMOVED.search(self.text))
        return not 0 < self.size[0] <= _TICK_BOX


def find_shapes(holder: Element, theme: Theme, size: tuple[float, float]) -> Iterator[Shape]:
    """The shapes at or below an element, from the back; ``size`` is that of all together."""
    name = holder.tag.rpartition("}")[2]
    if holder.tag in _VML_SHAPES:
        yield _read_vml(holder, size)
    elif name in {"sp", "wsp", "cxnSp", "pic"} or holder.find(f"{A}blip") is not None:
        yield _read_shape(holder, theme, size)
    elif name == "contentPart":
        # Pen strokes. Their course is not read, so they count as filling their whole frame.
        yield Shape(holder, "shape", size, _SOME_COLOUR)
    else:
        for child in holder[:1] if name == "AlternateContent" else holder:
            yield from find_shapes(child, theme, size)


def _read_shape(element: Element, theme: Theme, size: tuple[float, float]) -> Shape:
    kind = _name_kind(find_child(element, f"{{*}}spPr/{A}prstGeom").get("prst", ""))
    for holder in (element, *element.iterfind("{*}blipFill"), *element.iterfind("*/{*}blipFill")):
        if (blip := holder.find(f"{A}blip")) is not None:
            crop = tuple(_parse_share(find_child(holder, f"{A}srcRect").get(at)) for at in "ltrb")
            return Shape(element, kind, size, link=blip.get(f"{_R}embed") or "-", crop=crop)
    line = find_child(element, f"{{*}}spPr/{A}ln")
    fill = None if kind == "line" else theme.read_fill(element)
    if any(end.get("type", "none") != "none" for end in line):
        kind = "arrow"
    elif kind in {"line", "shape"} and (width := parse_measure(line.get("w")) / EMU) > _THIN:
        fill = fill or theme.read_colour(line.find(f"{A}solidFill")) or _SOME_COLOUR
        size = size[0] + width, size[1] + width
    ink = theme.read_colour(element.find(f"{{*}}style/{A}fontRef"))
    return Shape(element, kind, size, fill, ink)


def _read_vml(element: Element, size: tuple[float, float]) -> Shape:
    kind = _name_kind(element.tag.removeprefix(VML))
    picture = find_child(element, f"{VML}imagedata")
    if link := picture.get(f"{_R}id"):
        sides = ("cropleft", "croptop", "cropright", "cropbottom")
        crop = tuple(parse_measure(picture.get(side)) for side in sides)
        return Shape(element, kind, size, link=link, crop=crop)
    if {"endarrow", "startarrow"} & set(find_child(element, f"{VML}stroke").keys()):
        return Shape(element, "arrow", size)
    how = find_child(element, f"{VML}fill")
    clear = element.get("filled", how.get("on", "t")).startswith("f") or kind == "line"
    if element.find("{*}ink") is not None:  # pen strokes, as Office stored them until 2010
        return Shape(element, "shape", size, _SOME_COLOUR)
    if clear or parse_measure(how.get("opacity"), 1) < _OPAQUE:
        return Shape(element, kind, size)
    fill = parse_colour(element.get("fillcolor", "white").partition(" ")[0])
    return Shape(element, kind, size, fill or _SOME_COLOUR)


def _name_kind(geometry: str) -> str:
    return next((kind for sign, kind in _KINDS if re.search(sign, geometry.lower())), "shape")


class Drawings:
    """Marks the places of one part's shapes and pictures, and hands the pictures out."""

    def __init__(self, assembly: Assembly, package: Package | None = None, part: str = "") -> None:
        self._assembly, self._package, self._part = assembly, package, part

    @cached_property
    def _targets(self) -> dict[str, str]:
        links = self._package.relations(self._part) if self._package else ()
        return {one.id: one.target for one in links if not one.external}

    def read_picture(self, shape: Shape) -> bytes:
        """The bytes of a picture; none for one that is missing, damaged or kept elsewhere."""
        name = self._package and self._package.find(self._targets.get(shape.link, ""))
        try:
            return self._package.read(name) if self._package and name else b""
        except ProgramRefusal:
            return b""

    def mark_shape(self, shape: Shape, *, covered: bool = False, margin: bool = False) -> str:
        """The note for its place; none for a text box, a rule, or a shape of a letterhead."""
        if shape.link:
            placed = Placement(shape.size, shape.crop, shape.kind == "ring", covered, margin)
            return place_picture(self._assembly, self.read_picture(shape), placed)
        width, height = shape.size
        rule = height < _THIN and shape.kind != "arrow" and (width > _RULE or height > width == 0)
        if rule or margin or shape.text:
            return ""
        self._assembly.warn("drawn-shapes")
        # After "Yes No", a bare "[ring]" would seem to pick the word before it.
        return write_note(f"[drawn {shape.kind}, position not shown]")
