"""The form controls that lie on a sheet, each put into the cell it lies in.

Boxes and round buttons to tick are read. Any other control that may hold an answer leaves a note.
They are kept in VML, which Excel does not always write as well-formed XML.
"""

import re
from collections.abc import Iterator, Sequence
from html import unescape

from services.redaction.readers.office.controls.activex import note_unread_control
from shared.office.symbol_fonts import TICKED, UNTICKED

_SHAPE = re.compile(r"<\w+:shape\s")
_KIND = re.compile(r"ObjectType=[\"'](\w+)[\"']")
_TO_TICK = frozenset(("Checkbox", "Radio"))
_UNREAD = frozenset(("Drop", "Edit", "List", "Scroll", "Spin"))
_ANCHOR = re.compile(r":Anchor>\s*" + r"\s*,\s*".join([r"(-?\d{1,7})"] * 8))
_TICKED = re.compile(r":Checked>\s*1\s*<")
_HIDDEN = re.compile(r"visibility:\s*hidden|:UIObj\b")  # the second is the arrow of a filter
_CAPTION = re.compile(r":textbox[^<>]*>(.*?)</\w+:textbox>", re.DOTALL)
_TAG = re.compile(r"<[^<>]*>")
_ROW_PIXELS, _COLUMN_PIXELS = 20, 64


def ticks(
    drawing: str, states: Sequence[bool] = (), *, has_activex: bool = False
) -> Iterator[tuple[int, int, str]]:
    """Yield the row and column, from 1, and the text of each control that is shown.

    ``states`` say which boxes are ticked, in the order of the sheet's own list of controls.
    LibreOffice writes that only there. An ActiveX control is drawn as a picture.
    """
    shapes = [
        (named[1], shape) for shape in _SHAPE.split(drawing)[1:] if (named := _KIND.search(shape))
    ]
    box_count = sum(kind in _TO_TICK for kind, _ in shapes)
    lacks_states = any(states) and not _TICKED.search(drawing)
    listed_states = iter(states)
    for kind, shape in shapes:
        is_listed_as_ticked = kind in _TO_TICK and next(listed_states, False)
        anchor = _ANCHOR.search(shape)
        if anchor is None or _HIDDEN.search(shape):
            continue
        row, column = find_cell([int(number) for number in anchor.groups()])
        if kind in _UNREAD or (kind == "Pict" and has_activex):
            yield row, column, note_unread_control()
        elif kind in _TO_TICK:
            if not lacks_states:
                sign = TICKED if _TICKED.search(shape) else UNTICKED
            elif len(states) == box_count:
                sign = TICKED if is_listed_as_ticked else UNTICKED
            else:
                sign = note_unread_control()  # some box is ticked, and nothing says which
            caption = found[1] if (found := _CAPTION.search(shape)) else ""
            words = unescape(_TAG.sub("", caption.replace("<br", " <br"))).split()
            yield row, column, " ".join([sign, *words])


def find_cell(anchor: Sequence[int]) -> tuple[int, int]:
    """Return the row and column, from 1, of a control whose anchor has offsets in pixels."""
    left, inset, top, down, right, _, bottom, reach = anchor
    # A box is often dropped a little before the cell that it is meant for.
    row = top + (bottom > top and (bottom > top + 1 or reach > _ROW_PIXELS - down) and down > 0)
    column = left + (right > left and inset > _COLUMN_PIXELS * 3 // 4)
    return max(row, 0) + 1, max(column, 0) + 1
