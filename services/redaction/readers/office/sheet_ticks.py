"""Boxes and round buttons to tick that lie on a sheet, each put into the cell it lies in.

They are kept in VML, which Excel does not always write as well-formed XML.
"""

from __future__ import annotations

import re
from collections.abc import Iterator
from html import unescape

from shared.office.symbol_fonts import TICKED, UNTICKED

_SHAPE = re.compile(r"<\w+:shape\s")
_TO_TICK = re.compile(r"ObjectType=[\"'](?:Checkbox|Radio)[\"']")
_ANCHOR = re.compile(r":Anchor>\s*" + r"\s*,\s*".join([r"(\d{1,7})"] * 8))
_TICKED = re.compile(r":Checked>\s*1\s*<")
_HIDDEN = re.compile(r"visibility:\s*hidden")
_CAPTION = re.compile(r":textbox[^<>]*>(.*?)</\w+:textbox>", re.DOTALL)
_TAG = re.compile(r"<[^<>]*>")
_ROW_PIXELS, _COLUMN_PIXELS = 20, 64


def ticks(drawing: str) -> Iterator[tuple[int, int, str]]:
    """Row and column, from 1, and the sign with the words beside it, of each that is shown."""
    for shape in _SHAPE.split(drawing)[1:]:
        anchor = _ANCHOR.search(shape)
        if anchor is None or not _TO_TICK.search(shape) or _HIDDEN.search(shape):
            continue
        left, inset, top, down, right, _, bottom, reach = map(int, anchor.groups())
        # A box is often dropped a little before the cell that it is meant for.
        row = top + (bottom > top and (bottom > top + 1 or reach > _ROW_PIXELS - down) and down > 0)
        column = left + (right > left and inset > _COLUMN_PIXELS * 3 // 4)
        caption = found[1] if (found := _CAPTION.search(shape)) else ""
        words = unescape(_TAG.sub("", caption.replace("<br", " <br"))).split()
        yield row + 1, column + 1, " ".join([TICKED if _TICKED.search(shape) else UNTICKED, *words])
