"""What a page's annotations mean beyond their look: comments, and marks for redaction."""

from collections.abc import Iterator
from itertools import batched
from typing import Any

from services.redaction.readers.marks import mark
from services.redaction.readers.marks.mark import Mark
from services.redaction.readers.pdfs.pdf_shapes import box_of

ICON, TYPED, LINK = "icon", "typed", "link"
"""Not marks, but places: of a note's sign, of words that an annotation shows, and of a link."""
_SILENT = frozenset(("/Popup", "/Widget"))
_ICONS = frozenset(("/Text", "/FileAttachment"))
_DRAWN_BY_PDFIUM = frozenset(
    ("/Circle", "/Highlight", "/Ink", "/Square", "/Squiggly", "/StrikeOut", "/Underline")
)
_HIDDEN = 2
_FAR = 20_000.0  # points: off any page


def describe_annotation(note: Any) -> Iterator[Mark]:
    """The marks of an annotation that pikepdf has opened, in the page's own coordinates."""
    kind, flags = str(note.get("/Subtype", "")), note.get("/F")
    if kind in _SILENT:
        return
    points = _read_points(note, "/QuadPoints") or _read_points(note, "/Rect")
    boxes = [box_of(corners) for corners in batched(points, 4, strict=False)]
    if kind == "/Redact":
        yield from (Mark(mark.REDACTION, box, on_words=True) for box in boxes)
    elif kind == "/Link":
        yield from (Mark(LINK, box) for box in boxes)
    elif boxes and not (isinstance(flags, int) and flags & _HIDDEN):
        if kind in _ICONS:
            yield Mark(ICON, boxes[-1])
        if kind == "/FreeText" and "/AP" in note:
            yield Mark(TYPED, boxes[-1])
        elif note.get("/Contents", "") != "" or "/RC" in note:
            yield Mark(mark.COMMENT, boxes[-1])
        elif "/AP" not in note and kind not in _DRAWN_BY_PDFIUM | _ICONS:
            yield Mark(mark.DRAWING, boxes[-1])


def _read_points(note: Any, key: str) -> list[tuple[float, float]]:
    try:
        numbers = [min(max(float(one), -_FAR), _FAR) for one in note.get(key, ())]
    except TypeError, ValueError:  # it has no place on the page
        return []
    return list(zip(numbers[::2], numbers[1::2], strict=False))
