"""Opening a PDF with pdfium, drawing its pages, and what is drawn on them."""

import ctypes
from collections.abc import Collection, Iterable, Iterator
from contextlib import contextmanager
from dataclasses import dataclass, field
from itertools import pairwise
from math import dist
from typing import Any, BinaryIO, cast

import pypdfium2
import pypdfium2.raw as pdfium
from PIL import Image

from services.redaction.readers.pdfs.pdf_answers import MOST_FIELDS, with_answers_drawn
from services.redaction.readers.pdfs.pdf_shapes import Shapes, ToView, is_hollow, is_rectilinear
from services.redaction.readers.recognition.ocr import GreyImage
from shared.ports.program import ProgramRefusal, ProgramSource

MAX_PAGES = 5_000
MAX_PIXELS = 20_000_000
_MAX_POINTS = 14_400.0
_THIN = 2.0
_SAME_PLACE = 0.1  # points: pdfium keeps fewer decimal places than the file
_BENDS, _SEGMENTS = 18, 500
_BOX, _ROUND_BOX = 5, 17  # points of a box, and of one with round corners; a disc has fewer
_ELLIPSE = 14  # points at most
_DETOUR, _FILLS = 1.01, 0.88  # of the way round a box, and of its area; a disc has 0.79
_BULLET, _HEADING = 6.0, 36.0  # points
_LEAST_WALL, _MOST_WALLS = 6.0, 2_000
_DEEPEST = 8  # forms in forms; what lies deeper counts as a picture, to be safe

Box = tuple[float, float, float, float]


def open_pdf(source: ProgramSource) -> Any:
    """The document. Raises ProgramRefusal for a password, damage, no pages or too many."""
    try:
        document = pypdfium2.PdfDocument(source.file())
    except pypdfium2.PdfiumError as error:
        code = pdfium.FPDF_GetLastError()
        locked = code in {pdfium.FPDF_ERR_PASSWORD, pdfium.FPDF_ERR_SECURITY}
        raise ProgramRefusal("file-encrypted" if locked else "file-damaged") from error
    if len(document) == 0:
        raise ProgramRefusal("file-damaged")
    if len(document) > MAX_PAGES:
        raise ProgramRefusal("file-too-large")
    if pdfium.FPDF_GetFormType(document) == pdfium.FORMTYPE_NONE:
        return document
    drawn = with_answers_drawn(cast("BinaryIO", source.file()))
    return document if drawn is None else pypdfium2.PdfDocument(drawn)


def open_page(document: Any, index: int) -> Any:
    """One page with its annotations and filled fields made part of what is drawn.

    So what is read and what is drawn are the same. Raises ProgramRefusal for absurd sizes.
    """
    page = document[index]
    width, height = page.get_size()
    if not (0 < width <= _MAX_POINTS and 0 < height <= _MAX_POINTS):
        raise ProgramRefusal("file-damaged")
    if pdfium.FPDFPage_GetAnnotCount(page) > 0:
        if pdfium.FPDF_GetFormType(document) != pdfium.FORMTYPE_NONE or _has_markup(page):
            # a file may leave it to its reader to draw answers and lines; pdfium does on a drawing
            _drop_undrawn_notes(page)
            page.render(scale=1 / max(width, height), draw_annots=True).close()
        if pdfium.FPDFPage_Flatten(page, pdfium.FLAT_NORMALDISPLAY) == pdfium.FLATTEN_FAIL:
            raise ProgramRefusal("file-damaged")
        page.close()
        page = document[index]
    return page


def remove_fields(document: Any, index: int, boxes: Collection[Box]) -> None:
    """Take the fields with these boxes off a page that has not been opened to be read."""
    page, rect = document[index], pdfium.FS_RECTF()
    for at in reversed(range(pdfium.FPDFPage_GetAnnotCount(page))):
        note = pdfium.FPDFPage_GetAnnot(page, at)
        is_field = pdfium.FPDFAnnot_GetSubtype(note) == pdfium.FPDF_ANNOT_WIDGET
        pdfium.FPDFAnnot_GetRect(note, ctypes.byref(rect))
        pdfium.FPDFPage_CloseAnnot(note)
        (left, right), (bottom, top) = map(
            sorted, ((rect.left, rect.right), (rect.bottom, rect.top))
        )
        if is_field and any(dist((left, bottom, right, top), box) < _SAME_PLACE for box in boxes):
            pdfium.FPDFPage_RemoveAnnot(page, at)
    page.close()


def _drop_undrawn_notes(page: Any) -> None:
    """Keep pdfium from drawing an icon of its own over the words beside a sticky note."""
    for at in reversed(range(pdfium.FPDFPage_GetAnnotCount(page))):
        note = pdfium.FPDFPage_GetAnnot(page, at)
        sticky = pdfium.FPDFAnnot_GetSubtype(note) == pdfium.FPDF_ANNOT_TEXT
        drawn = pdfium.FPDFAnnot_HasKey(note, b"AP")
        pdfium.FPDFPage_CloseAnnot(note)
        if sticky and not drawn:
            pdfium.FPDFPage_RemoveAnnot(page, at)


def _has_markup(page: Any) -> bool:
    for at in range(pdfium.FPDFPage_GetAnnotCount(page)):
        note = pdfium.FPDFPage_GetAnnot(page, at)
        kind = pdfium.FPDFAnnot_GetSubtype(note)
        pdfium.FPDFPage_CloseAnnot(note)
        if pdfium.FPDF_ANNOT_SQUARE <= kind <= pdfium.FPDF_ANNOT_INK:
            return True
    return False


def fields_on(document: Any, index: int) -> list[Box]:
    """Where a form's fields stand: left, bottom, right and top in the page's own coordinates.

    To be asked before the page is opened to be read, which makes the answers part of it.
    """
    if pdfium.FPDF_GetFormType(document) == pdfium.FORMTYPE_NONE:
        return []
    page, found, rect = document[index], [], pdfium.FS_RECTF()
    for at in range(min(pdfium.FPDFPage_GetAnnotCount(page), MOST_FIELDS)):
        note = pdfium.FPDFPage_GetAnnot(page, at)
        if pdfium.FPDFAnnot_GetSubtype(note) == pdfium.FPDF_ANNOT_WIDGET:
            pdfium.FPDFAnnot_GetRect(note, ctypes.byref(rect))
            found.append((rect.left, rect.bottom, rect.right, rect.top))
        pdfium.FPDFPage_CloseAnnot(note)
    page.close()
    return found


def usable_dpi(width: float, height: float, dpi: float) -> float:
    """The resolution asked for, or less when the page would take too many pixels."""
    pixels = width * height * (dpi / 72) ** 2
    return dpi if pixels <= MAX_PIXELS else dpi * (MAX_PIXELS / pixels) ** 0.5


def draw(page: Any, dpi: float, *, grey: bool) -> tuple[int, int, bytes]:
    """Width and height in pixels and the pixels, grey or RGB, without row padding."""
    bitmap = page.render(
        scale=dpi / 72,
        grayscale=grey,
        rev_byteorder=True,
        may_draw_forms=False,
        draw_annots=False,
    )
    try:
        width, height, stride = bitmap.width, bitmap.height, bitmap.stride
        row = width * bitmap.n_channels
        if bitmap.n_channels != (1 if grey else 3):
            raise ProgramRefusal("file-damaged")
        view = memoryview(bitmap.buffer).cast("B")
        if stride == row:
            return width, height, bytes(view[: row * height])
        rows = (view[at * stride : at * stride + row] for at in range(height))
        return width, height, b"".join(rows)
    finally:
        bitmap.close()


def draw_grey(
    page: Any, dpi: float, without: Iterable[int] = (), *, translucent: bool = False
) -> GreyImage:
    """The page in grey, ``without`` some of its objects, which are known by their addresses.

    ``translucent`` letters are drawn in colour first: in grey pdfium makes them far too pale.
    """
    with leave_out([ctypes.cast(address, pdfium.FPDF_PAGEOBJECT) for address in without]):
        if translucent:
            width, height, pixels = draw(page, dpi, grey=False)
            return GreyImage.of(Image.frombytes("RGB", (width, height), pixels).convert("L"))
        return GreyImage(*draw(page, dpi, grey=True))


@contextmanager
def leave_out(items: list[Any]) -> Iterator[None]:
    """Have a page drawn without some of its objects meanwhile."""
    try:
        for item in items:
            pdfium.FPDFPageObj_SetIsActive(item, 0)
        yield
    finally:
        for item in items:
            pdfium.FPDFPageObj_SetIsActive(item, 1)


@dataclass(slots=True)
class Drawn:
    """What a page draws: boxes of its pictures in seen points, and how many things in all.

    ``curves`` are boxes of lines bent as only a hand or a drawing bends them, ``outlines`` those of
    other shapes that may be letters, ``walls`` those of upright lines as between cells.
    ``covering``: there is more than text and thin lines, so something may lie over the text.
    ``boxes`` are filled and ``frames`` hollow rectangles, ``figures`` all other shapes. ``texts``
    and ``ruling`` are the objects that draw words, and level or upright lines. ``large`` are
    the paths that are higher than any heading, each with its box.
    """

    images: list[Box] = field(default_factory=list)
    curves: list[Box] = field(default_factory=list)
    outlines: list[Box] = field(default_factory=list)
    walls: list[Box] = field(default_factory=list)
    shapes: Shapes = field(default_factory=Shapes)
    count: int = 0
    covering: bool = False
    boxes: list[Box] = field(default_factory=list)
    frames: list[Box] = field(default_factory=list)
    figures: list[Box] = field(default_factory=list)
    texts: list[Any] = field(default_factory=list)
    ruling: list[Any] = field(default_factory=list)
    large: list[tuple[Any, Box]] = field(default_factory=list)


def drawn_on(page: Any, to_view: Any) -> Drawn:
    """A look at every object on the page; a form object counts as one, whatever it holds."""
    drawn = Drawn(count=pdfium.FPDFPage_CountObjects(page))
    items = (pdfium.FPDFPage_GetObject(page, index) for index in range(drawn.count))
    _look_at(items, drawn, to_view.box)
    return drawn


def _look_at(items: Iterable[Any], drawn: Drawn, to_view: ToView, depth: int = 0) -> None:
    edges = [ctypes.c_float() for _ in range(4)]
    refs = [ctypes.byref(edge) for edge in edges]
    for item in items:
        kind = pdfium.FPDFPageObj_GetType(item)
        if kind == pdfium.FPDF_PAGEOBJ_TEXT:
            drawn.texts.append(item)
            continue
        bounded = pdfium.FPDFPageObj_GetBounds(item, *refs)
        left, bottom, right, top = (edge.value for edge in edges)
        thin = kind == pdfium.FPDF_PAGEOBJ_PATH and min(right - left, top - bottom) <= _THIN
        drawn.covering |= not (bounded and thin)
        if kind == pdfium.FPDF_PAGEOBJ_FORM and depth < _DEEPEST:
            _look_at(_inside(item), drawn, _through(item, to_view), depth + 1)
        elif bounded and kind in {pdfium.FPDF_PAGEOBJ_IMAGE, pdfium.FPDF_PAGEOBJ_FORM}:
            drawn.images.append(to_view(left, bottom, right, top))
        elif bounded and kind == pdfium.FPDF_PAGEOBJ_PATH:
            box = to_view(left, bottom, right, top)
            drawn.shapes.add(item, box, to_view)
            _sort_path(item, box, drawn, thin=thin)
            if not thin:
                _sort_shape(item, box, drawn)
                drawn.large += [(item, box)] * (box[3] - box[1] > _HEADING)
            elif box[3] - box[1] > _LEAST_WALL and len(drawn.walls) < _MOST_WALLS:
                drawn.walls.append(box)


def list_addresses(page: Any) -> Iterator[int]:
    """Yield the address of each object of a page; a form object counts as one."""
    for index in range(pdfium.FPDFPage_CountObjects(page)):
        yield ctypes.addressof(pdfium.FPDFPage_GetObject(page, index).contents)


def text_boxes(page: Any, to_view: ToView) -> Iterator[tuple[int, Box]]:
    """The address and the seen box of every text object, in the order they are drawn."""
    count = pdfium.FPDFPage_CountObjects(page)
    return _texts((pdfium.FPDFPage_GetObject(page, index) for index in range(count)), to_view)


def _texts(items: Iterable[Any], to_view: ToView, depth: int = 0) -> Iterator[tuple[int, Box]]:
    edges = [ctypes.c_float() for _ in range(4)]
    refs = [ctypes.byref(edge) for edge in edges]
    for item in items:
        kind = pdfium.FPDFPageObj_GetType(item)
        if kind == pdfium.FPDF_PAGEOBJ_FORM and depth < _DEEPEST:
            yield from _texts(_inside(item), _through(item, to_view), depth + 1)
        elif kind == pdfium.FPDF_PAGEOBJ_TEXT and pdfium.FPDFPageObj_GetBounds(item, *refs):
            yield ctypes.addressof(item.contents), to_view(*(edge.value for edge in edges))


def list_texts_by_form(page: Any) -> Iterator[dict[int, Box]]:
    """Yield the text objects of each drawing that ``open_page`` made of a field or an annotation.

    Each is given by its address, with its box in the page's own coordinates.
    """
    # pdfium puts them all into one form object, which it draws last.
    last = pdfium.FPDFPage_GetObject(page, pdfium.FPDFPage_CountObjects(page) - 1)
    if last and pdfium.FPDFPageObj_GetType(last) == pdfium.FPDF_PAGEOBJ_FORM:
        to_page = _through(last, lambda left, bottom, right, top: (left, bottom, right, top))
        for drawing in _inside(last):
            yield dict(_texts([drawing], to_page))


def _inside(form: Any) -> Iterator[Any]:
    count = pdfium.FPDFFormObj_CountObjects(form)
    return (pdfium.FPDFFormObj_GetObject(form, index) for index in range(count))


def _sort_path(path: Any, box: Box, drawn: Drawn, *, thin: bool) -> None:
    if thin:
        drawn.ruling.append(path)
    elif not is_rectilinear(path) and (
        pdfium.FPDFPath_CountSegments(path) <= _ELLIPSE or not _is_round_box(path)
    ):
        drawn.figures.append(box)
    elif is_hollow(path):
        drawn.ruling.append(path)
        drawn.frames.append(box)
    else:
        drawn.boxes.append(box)


def _sort_shape(path: Any, box: Box, drawn: Drawn) -> None:
    if _is_bent(path):
        shapes = drawn.curves
    elif _may_be_letters(path) and not _is_bullet(path, box[2] - box[0], box[3] - box[1]):
        shapes = drawn.outlines
    else:
        return
    if not _is_round_box(path):
        shapes.append(box)


def _is_round_box(path: Any) -> bool:
    """Whether a shape is one line once round a box, however its corners are rounded.

    It then goes no further across and down than the sides of that box, and encloses nearly all
    of it. No letter with a bend does, and nothing a pen writes.
    """
    count = pdfium.FPDFPath_CountSegments(path)
    if count > _SEGMENTS:
        return False
    x, y, points = ctypes.c_float(), ctypes.c_float(), []
    for index in range(count):
        segment = pdfium.FPDFPath_GetPathSegment(path, index)
        if index and pdfium.FPDFPathSegment_GetType(segment) == pdfium.FPDF_SEGMENT_MOVETO:
            return False
        pdfium.FPDFPathSegment_GetPoint(segment, ctypes.byref(x), ctypes.byref(y))
        points.append((x.value, y.value))
    wide, high = (max(values) - min(values) for values in zip(*points, strict=True))
    steps = list(pairwise([*points, points[0]]))
    way = sum(abs(x1 - x0) + abs(y1 - y0) for (x0, y0), (x1, y1) in steps)
    area = abs(sum(x0 * y1 - x1 * y0 for (x0, y0), (x1, y1) in steps)) / 2
    return bool(way <= 2 * _DETOUR * (wide + high) and area >= _FILLS * wide * high)


def _through(form: Any, to_view: ToView) -> ToView:
    """The way to the view from inside a form object, which may be moved, turned and scaled."""
    m = pdfium.FS_MATRIX(1, 0, 0, 1, 0, 0)
    pdfium.FPDFPageObj_GetMatrix(form, ctypes.byref(m))

    def seen(left: float, bottom: float, right: float, top: float) -> Box:
        corners = [(x, y) for x in (left, right) for y in (bottom, top)]
        across = [m.a * x + m.c * y + m.e for x, y in corners]
        up = [m.b * x + m.d * y + m.f for x, y in corners]
        return to_view(min(across), min(up), max(across), max(up))

    return seen


def _is_bent(path: Any) -> bool:
    """Whether a line that is not filled has many curves; looked at no further than needed."""
    fill, stroke = ctypes.c_int(), ctypes.c_int()
    known = pdfium.FPDFPath_GetDrawMode(path, ctypes.byref(fill), ctypes.byref(stroke))
    if not known or fill.value or not stroke.value:
        return False
    bends = 0
    for index in range(min(pdfium.FPDFPath_CountSegments(path), _SEGMENTS)):
        segment = pdfium.FPDFPath_GetPathSegment(path, index)
        bends += pdfium.FPDFPathSegment_GetType(segment) == pdfium.FPDF_SEGMENT_BEZIERTO
        if bends >= _BENDS:
            return True
    return False


def _may_be_letters(path: Any) -> bool:
    """Whether a shape has more corners or bends than a box or a disc, as nearly all letters do."""
    points, bent = 0, False
    count = pdfium.FPDFPath_CountSegments(path)
    for index in range(min(count, _SEGMENTS) if count > _BOX else 0):
        kind = pdfium.FPDFPathSegment_GetType(pdfium.FPDFPath_GetPathSegment(path, index))
        if kind == pdfium.FPDF_SEGMENT_MOVETO:
            points, bent = 0, False
        points += 1
        bent |= kind == pdfium.FPDF_SEGMENT_BEZIERTO
        if points > (_ROUND_BOX if bent else _BOX):
            return True
    return False


def _is_bullet(path: Any, across: float, down: float) -> bool:
    """Whether a small shape is round: as wide as high, and one line that only bends."""
    if across > _BULLET or abs(across - down) > _BULLET / 50:
        return False
    kinds = [
        pdfium.FPDFPathSegment_GetType(pdfium.FPDFPath_GetPathSegment(path, at))
        for at in range(min(pdfium.FPDFPath_CountSegments(path), _SEGMENTS))
    ]
    return set(kinds[1:]) == {pdfium.FPDF_SEGMENT_BEZIERTO}


def share_of_page(boxes: list[Box], width: float, height: float) -> float:
    """How much of the page the boxes cover, counting overlaps twice, at most 1."""
    area = 0.0
    for x0, y0, x1, y1 in boxes:
        area += max(min(x1, width) - max(x0, 0), 0) * max(min(y1, height) - max(y0, 0), 0)
    return min(area / (width * height), 1.0)
