"""What lies over and under each shape of a slide, with what its layout and master give to it."""

from collections.abc import Iterator, Sequence
from xml.etree.ElementTree import Element

from services.redaction.readers.base.pictures_inside import find_flat_colour
from services.redaction.readers.office.drawings import (
    EMU,
    A,
    Box,
    Drawings,
    Shape,
    Theme,
    do_overlap,
    find_child,
    find_shapes,
    parse_measure,
)
from shared.office.colours import WHITE, Colour, is_black
from shared.office.formatting import Format

_TREE = "{*}cSld/{*}spTree"
_ANYWHERE: Box = (0, 0, 10_000, 10_000)
_INSET = 4  # points between the edge of a shape and its text
_Scale = tuple[float, float]
"""The factor and offset that lead from a group's coordinates to points on the slide."""


def find_layers(
    roots: Sequence[Element], theme: Theme, drawings: Drawings
) -> Iterator[tuple[Shape, Format, bool]]:
    """Each shape, the format that it gives to its text, and whether anything opaque is over it.

    ``roots`` are the slide, its layout and its master.
    """
    lying = list(_place_shapes(find_child(roots[0], _TREE), roots[1:], theme))
    design = [
        one for root in roots[:0:-1] for one in _place_shapes(find_child(root, _TREE), (), theme)
    ]
    for shape, _ in lying:
        if shape.link:
            shape.fill = find_flat_colour(drawings.read_picture(shape))
    paper = _read_background(roots, theme)
    for at, (shape, box) in enumerate(lying):
        inner = (box[0] + _INSET, box[1] + _INSET, box[2] - _INSET, box[3] - _INSET)
        above = [one for one, its in lying[at + 1 :] if do_overlap(inner, its) and one.is_opaque]
        below = [one for one, its in (*design, *lying[:at]) if do_overlap(inner, its)]
        fills = [one.fill for one in (*below, shape) if one.link or one.fill]
        on_black = bool(fills) and is_black(fills[-1])
        ground = fills[-1] if on_black or shape.fill else None if fills else paper
        inherits = shape.element.find("*/*/{*}ph") is not None and not is_black(shape.fill)
        ink = shape.ink or (None if inherits else theme.find_colour("tx1"))
        covered = any(one.hides_words for one in above)
        yield shape, Format(ink, ground, covered=covered), bool(above)


def locate_shapes(roots: Sequence[Element], theme: Theme) -> dict[Element, Box]:
    """The box of each shape with words whose place is known."""
    lying = _place_shapes(find_child(roots[0], _TREE), roots[1:], theme)
    return {shape.element: box for shape, box in lying if shape.text and box != _ANYWHERE}


def _read_background(roots: Sequence[Element], theme: Theme) -> Colour | None:
    for root in roots:
        if (own := root.find("{*}cSld/{*}bg/*")) is not None:
            return theme.read_colour(own if own.get("idx") == "1001" else own.find(f"{A}solidFill"))
    return WHITE


def _place_shapes(
    group: Element,
    behind: Sequence[Element],
    theme: Theme,
    scales: Sequence[_Scale] = ((1 / EMU, 0), (1 / EMU, 0)),
) -> Iterator[tuple[Shape, Box]]:
    for member in group[:1] if group.tag.endswith("}AlternateContent") else group:
        name, frame = member.tag.rpartition("}")[2], _find_frame(member, behind)
        spans, inner = [], []
        for way, (factor, offset) in zip("xy", scales, strict=True):
            start, length, its_start, its_length = (
                parse_measure(find_child(frame, A + tag).get(prefix + way))
                for tag, prefix in (("off", ""), ("ext", "c"), ("chOff", ""), ("chExt", "c"))
            )
            spans.append((start * factor + offset, length * factor))
            within = factor * length / its_length if its_length else factor
            inner.append((within, start * factor + offset - its_start * within))
        (left, width), (top, height) = spans
        if name in {"grpSp", "AlternateContent", "Choice"}:
            yield from _place_shapes(member, behind, theme, inner if name == "grpSp" else scales)
            continue
        shape = next(find_shapes(member, theme, (width, height)), Shape(member, "", (0, 0)))
        shape.element = member
        yield shape, _ANYWHERE if frame is None else (left, top, left + width, top + height)


def _find_frame(shape: Element, behind: Sequence[Element]) -> Element | None:
    """A shape's place: its own, or that of its placeholder in the layout or the master."""
    alike = [shape]
    if (held := shape.find("*/*/{*}ph")) is not None:
        for root, (key, usual) in zip(behind, (("idx", "0"), ("type", "body")), strict=False):
            for one in find_child(root, _TREE):
                its = one.find("*/*/{*}ph")
                if its is not None and its.get(key, usual) == held.get(key, usual):
                    alike.append(one)
    paths = ("{*}xfrm", f"*/{A}xfrm")
    return next((found for one in alike for path in paths for found in one.iterfind(path)), None)
