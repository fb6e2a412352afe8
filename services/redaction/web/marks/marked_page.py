"""Draws the four looks on the picture of a page, for the list that works without JavaScript."""

from collections.abc import Sequence

from PIL import Image, ImageChops, ImageDraw, ImageOps

from services.redaction.domain.marks.looks import Look

Edges = tuple[int, int, int, int]
"""The left, top, right and bottom of an area, in pixels."""

# These are the colours and the shapes of the looks in redaction.css.
_INK = (11, 12, 12)
_TINTS = {Look.SOME: "#e8f1f8", Look.KEPT: "#e6f1ec", Look.OPEN: "#ffdd00"}
_LINE = 2
_DASH, _DOT, _GAP = 6, 2, 3


def draw_looks(page: Image.Image, areas: Sequence[tuple[Edges, Look]]) -> Image.Image:
    """Return the page with each area in its look. The words in every area stay readable."""
    # One mask for all, so that an area under two marks is not turned back to white.
    hidden = Image.new("1", page.size)
    tints = Image.new("RGB", page.size, "white")
    for edges, look in areas:
        if look is Look.HIDDEN:
            ImageDraw.Draw(hidden).rectangle(edges, fill=1)
        else:
            ImageDraw.Draw(tints).rectangle(edges, fill=_TINTS[look])
    marked = Image.composite(ImageOps.invert(page), ImageChops.multiply(page, tints), hidden)

    draw = ImageDraw.Draw(marked)
    for edges, look in areas:
        if look is Look.HIDDEN:
            continue
        left, top, right, bottom = edges
        if look is Look.SOME:
            draw.rectangle(edges, outline=_INK, width=_LINE)
        elif look is Look.KEPT:
            _draw_across(draw, left, right, bottom, _DOT)
        else:
            _draw_across(draw, left, right, top, _DASH)
            _draw_across(draw, left, right, bottom, _DASH)
            _draw_down(draw, top, bottom, left)
            _draw_down(draw, top, bottom, right)
    return marked


def _draw_across(draw: ImageDraw.ImageDraw, left: int, right: int, y: int, stroke: int) -> None:
    for x in range(left, right, stroke + _GAP):
        draw.rectangle((x, y - 1, min(x + stroke - 1, right), y), fill=_INK)


def _draw_down(draw: ImageDraw.ImageDraw, top: int, bottom: int, x: int) -> None:
    for y in range(top, bottom, _DASH + _GAP):
        draw.rectangle((x - 1, y, x, min(y + _DASH - 1, bottom)), fill=_INK)
