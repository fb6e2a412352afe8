"""The answers of a PDF form, and a drawing for those that the file leaves to its reader to draw."""

import io
from collections.abc import Iterator
from itertools import islice
from typing import Any, BinaryIO, NamedTuple

import pikepdf
from pikepdf import Dictionary, Name

from services.redaction.readers.base.lines import Box

MOST_FIELDS = 2_000  # on a page; no form has so many
_DEEPEST = 32
_UNSEEN = 2 | 32  # flags of an annotation: hidden, and not for the screen
_PASSWORD, _BUTTON, _COMB = 1 << 13, 1 << 16, 1 << 24  # flags of a field
_HIDE_NOTHING = (Name.Widget, Name.Link, Name.Popup, Name.Text)
_LEAST = 2.0  # points
_SHOWS_TEXT = "Tj TJ ' \" Do"


class Answer(NamedTuple):
    """What was typed or chosen in a field that is seen.

    ``box`` is left, bottom, right and top in the page's own coordinates. ``boxes`` is how many a
    comb has, else 0. ``stored``: the file holds a drawing of it.
    """

    box: Box
    text: str
    boxes: int
    stored: bool


def answers_on(page: Any) -> list[Answer]:
    """The answers on a page that pikepdf has opened."""
    answers = []
    for widget, box in _widgets(page):
        if text := _typed(widget):
            comb = _number(widget, "/Ff") & _COMB
            boxes = max(_number(widget, "/MaxLen"), 0) if comb else 0
            answers.append(Answer(box, text, boxes, _shows_text(widget)))
    return answers


def list_drawn_over(page: Any) -> list[Box]:
    """Return the boxes of the annotations with which a sender may have hidden an answer."""
    notes = page.obj.get("/Annots")
    if not isinstance(notes, pikepdf.Array):
        return []
    boxes = []
    for note in islice(notes, MOST_FIELDS):
        may_hide = isinstance(note, Dictionary) and note.get("/Subtype") not in _HIDE_NOTHING
        if may_hide and (box := _find_box(note)):
            boxes.append(box)
    return boxes


def with_answers_drawn(file: BinaryIO) -> bytes | None:
    """The form made so that pdfium draws every answer; None where it does so as it is.

    pdfium draws an answer that has no drawing at all, and only if the form asks for that. An empty
    drawing it takes at its word.
    """
    with pikepdf.open(file) as pdf:
        form = pdf.Root.get("/AcroForm")
        if not isinstance(form, Dictionary):
            return None
        changed = False
        for widget, box in (one for page in pdf.pages for one in _widgets(page)):
            if _typed(widget) and not _shows_text(widget):
                _leave_to_reader(pdf, form, widget)
                changed = True
            elif _is_ticked(widget) and _drawing(widget) is None:
                _cross(pdf, widget, box)
                changed = True
        if not changed:
            return None
        out = io.BytesIO()
        pdf.save(out, deterministic_id=not pdf.is_encrypted, fix_metadata_version=False)
        return out.getvalue()


def _leave_to_reader(pdf: pikepdf.Pdf, form: Any, widget: Any) -> None:
    """In a font that every reader has: the form's own may hold none of the letters."""
    style = str(_inherited(widget, "/DA") or form.get("/DA", "")).split()
    size = style[style.index("Tf") - 1] if "Tf" in style else "0"
    if "/AP" in widget:
        del widget["/AP"]
    if not isinstance(form.get("/DR"), Dictionary):
        form.DR = Dictionary()
    if not isinstance(form.DR.get("/Font"), Dictionary):
        form.DR.Font = Dictionary()
    form.DR.Font.Answer = _helvetica(pdf)
    form.NeedAppearances = True
    widget.DA = pikepdf.String(f"/Answer {size} Tf 0 g")


def _cross(pdf: pikepdf.Pdf, widget: Any, box: Box) -> None:
    wide, high = box[2] - box[0], box[3] - box[1]
    size = min(wide, high)
    at = f"{(wide - 0.67 * size) / 2:.2f} {(high - 0.72 * size) / 2:.2f}"
    drawing = pdf.make_stream(
        f"BT /Answer {size:.2f} Tf {at} Td (X) Tj ET".encode(),
        Subtype=Name.Form,
        BBox=[0, 0, wide, high],
        Resources=Dictionary(Font=Dictionary(Answer=_helvetica(pdf))),
    )
    widget.AP = Dictionary(N=drawing)


def _helvetica(pdf: pikepdf.Pdf) -> Any:
    font = Dictionary(
        Type=Name.Font, Subtype=Name.Type1, BaseFont=Name.Helvetica, Encoding=Name.WinAnsiEncoding
    )
    return pdf.make_indirect(font)


def _widgets(page: Any) -> Iterator[tuple[Any, Box]]:
    """The fields of a page that are meant to be seen, with their boxes."""
    notes = page.obj.get("/Annots")
    for _, note in zip(
        range(MOST_FIELDS), notes if isinstance(notes, pikepdf.Array) else (), strict=False
    ):
        if not isinstance(note, Dictionary) or note.get("/Subtype") != Name.Widget:
            continue
        flags, box = note.get("/F"), _find_box(note)
        unseen = isinstance(flags, int) and flags & _UNSEEN
        if box and not unseen and min(box[2] - box[0], box[3] - box[1]) >= _LEAST:
            yield note, box


def _find_box(note: Any) -> Box | None:
    try:
        x0, y0, x1, y1 = map(float, note.get("/Rect", ()))
    except TypeError, ValueError:  # without a place it is not seen
        return None
    return min(x0, x1), min(y0, y1), max(x0, x1), max(y0, y1)


def _typed(widget: Any) -> str:
    if _inherited(widget, "/FT") not in (Name.Tx, Name.Ch) or _number(widget, "/Ff") & _PASSWORD:
        return ""
    value = _inherited(widget, "/V")
    if isinstance(value, pikepdf.Stream):
        value = pikepdf.String(value.read_bytes())
    values = value if isinstance(value, pikepdf.Array) else (value,)
    return " ".join(str(one) for one in values if isinstance(one, pikepdf.String)).strip()


def _is_ticked(widget: Any) -> bool:
    if _inherited(widget, "/FT") != Name.Btn or _number(widget, "/Ff") & _BUTTON:
        return False
    state = widget.get("/AS", widget.get("/V"))
    return isinstance(state, Name) and state != Name.Off


def _drawing(widget: Any) -> Any:
    """The stream that draws a field as it stands, or None."""
    drawings = widget.get("/AP")
    usual = drawings.get("/N") if isinstance(drawings, Dictionary) else None
    if isinstance(usual, Dictionary):
        state = widget.get("/AS", _inherited(widget, "/V"))
        usual = usual.get(state) if isinstance(state, Name) else None
    return usual if isinstance(usual, pikepdf.Stream) else None


def _shows_text(widget: Any) -> bool:
    drawing = _drawing(widget)
    if drawing is None:
        return False
    try:
        steps = pikepdf.parse_content_stream(drawing, _SHOWS_TEXT)
    except pikepdf.PdfError:  # a damaged drawing is drawn anew
        return False
    shown = [operand for step in steps for operand in list(step.operands)[-1:]]
    pieces = [one for it in shown for one in (it if isinstance(it, pikepdf.Array) else (it,))]
    return any(
        isinstance(one, Name) or (isinstance(one, pikepdf.String) and bytes(one)) for one in pieces
    )


def _inherited(field: Any, key: str) -> Any:
    for _ in range(_DEEPEST):
        if not isinstance(field, Dictionary):
            break
        if key in field:
            return field[key]
        field = field.get("/Parent")
    return None


def _number(field: Any, key: str) -> int:
    value = _inherited(field, key)
    return value if isinstance(value, int) else 0
