"""Picture files as pages of pixels; words only where text recognition reads them.

Nothing of the file but its pixels is used: no metadata, thumbnail or profile goes on.
"""

import warnings
from collections.abc import Sequence
from functools import partial
from typing import IO, Any, cast

from PIL import Image, ImageOps, UnidentifiedImageError
from PIL.ExifTags import Base

from services.redaction.domain.reading.model import EditionKind, PageSource
from services.redaction.readers.base.assemble import Assembly, Found
from services.redaction.readers.base.lines import RawWord, lines_of
from services.redaction.readers.base.picture_hashes import hash_pictures
from services.redaction.readers.base.turning import Size, Turn
from services.redaction.readers.images import heif
from services.redaction.readers.images.sheet_reading import read_photographed_sheet
from services.redaction.readers.marks.mark import Mark
from services.redaction.readers.marks.wording import insert_marks, place_marked
from services.redaction.readers.pdfs.pdf_file import usable_dpi
from services.redaction.readers.recognition import ocr as recognition
from services.redaction.readers.recognition.ocr import GreyImage
from services.redaction.readers.recognition.prefetch import MOST_PIXELS, Drawing, ScanPrefetch
from services.redaction.readers.recognition.regions import unread_regions
from services.redaction.readers.recognition.regions.print_beside import PrintBeside
from services.redaction.readers.recognition.regions.scanned_marks import find_scanned_marks
from services.redaction.readers.recognition.stamps.finding import add_stamps
from shared.ports.program import Emit, ProgramRefusal, ProgramSource

_FORMATS = ("PNG", "JPEG", "TIFF", "GIF", "WEBP")
_MAX_PIXELS = 120_000_000
_MAX_PAGES = 2_000
_LONG_SIDE = 842.0
_NARROWEST, _WIDEST = 380.0, 900.0  # points: a long screenshot stays legible; wider than A3
_SCREEN_DPI = 100.0
_SIDEWAYS = (5, 6, 7, 8)  # orientations by EXIF
_SANE_DPI = (60.0, 2400.0)
_MAX_POINTS = 14_400.0


def read(source: ProgramSource, assembly: Assembly, *, ocr: bool) -> None:
    """Read every frame as one page."""
    image = _open(source)
    total = _frames(image)
    assembly.edition = EditionKind.PAGE
    assembly.warn("pages-are-images")
    if _has_further_frames(image):
        assembly.warn("further-frames")
    # A frame can be loaded only once from one opening: loading uses up its orientation.
    ahead = _open(source) if total > 1 else image
    scans = ScanPrefetch(assembly.jobs, total, partial(_draw_ahead, ahead))
    for index in range(total):
        frame = _frame(image, index, "RGB")
        size, sheet = _points(frame), None
        # Several frames come from a scanner or a fax, and not from a camera.
        if ocr and total == 1 and (photographed := read_photographed_sheet(frame, size)):
            sheet, frame = photographed.sheet, photographed.pixels
            size = sheet.measure(size)
            words, turn, marks = photographed.scan
            assembly.warn("sheet-cut-out")
        elif ocr:
            words, turn, marks = scans.read_page(index, partial(_to_read, frame))
        else:
            words, turn, marks = None, Turn(), []
        width, height = turn.size(size)
        found: list[Found] = []
        if words is not None:
            words, marks, found = _looked_over(frame, size, turn, words, marks, assembly)
        if words is None:
            assembly.warn("pages-not-read")
        else:
            draw = partial(_draw_upright, frame, size, turn, Image.Resampling.LANCZOS)
            found += add_stamps(assembly, index + 1, (width, height), draw, words, found)
        start = assembly.next_start
        lines = lines_of(insert_marks(words or [], marks))
        placed = place_marked(assembly, lines, marks, scanned=True)
        span = (start if placed else assembly.length, assembly.length)
        origin = PageSource.NONE if words is None else PageSource.OCR
        assembly.page(
            index + 1,
            (width, height),
            span,
            origin,
            placed,
            has_images=True,
            turn=turn,
            sheet=sheet,
        )
        pixels = frame.width * frame.height
        hashes = hash_pictures(found, (width, height), pixels, partial(turn.image, frame))
        assembly.spots(index + 1, (width, height), found, hashes)
        assembly.progress(index + 1, total)


def _draw_ahead(image: Image.Image, index: int) -> Drawing | None:
    image.seek(index)
    fits = image.width * image.height <= MOST_PIXELS
    return _to_read(_frame(image, index, "RGB")) if fits else None


def _draw_upright(
    frame: Image.Image, size: Size, turn: Turn, how: Image.Resampling, dpi: float
) -> Image.Image:
    """Draw a frame whose ``size`` in points is that at which its words were read."""
    pixels = (_pixels(size[0], dpi), _pixels(size[1], dpi))
    return turn.image(frame.resize(pixels, how))


def _looked_over(
    frame: Image.Image,
    size: Size,
    turn: Turn,
    words: list[RawWord],
    rings: list[Mark],
    assembly: Assembly,
) -> tuple[list[RawWord] | None, list[Mark], list[Found]]:
    """The words, None where the page counts as read by nobody after all, its marks and regions."""
    if (
        usable_dpi(*size, unread_regions.DPI) < unread_regions.DPI
    ):  # too large to be searched for regions
        return None, [], []
    draw = partial(_draw_upright, frame, size, turn, Image.Resampling.BOX)
    small = draw(unread_regions.DPI)
    beside = PrintBeside(words, size, draw)
    marks, found = find_scanned_marks(small, words, rings, cut_back=beside.cut_back)
    if unread_regions.is_unread(small, found, words):
        return None, [], found
    if unread_regions.has_faint_marks(small, found, words):
        assembly.warn("faint-marks")
    return words, marks, found


def render(source: ProgramSource, emit: Emit, dpi: int, pages: Sequence[int] | None) -> None:
    """Emit size and pixels of each frame asked for (all when None), numbers from 1.

    A frame stored without colour is sent in grey.
    """
    image = _open(source)
    total = _frames(image)
    for number in range(1, total + 1) if pages is None else pages:
        if not 1 <= number <= total:
            raise ProgramRefusal("file-damaged")
        frame = _frame(image, number - 1, "RGB" if _may_have_colour(image) else "L")
        points = _points(frame)
        usable = usable_dpi(*points, dpi)
        size = (_pixels(points[0], usable), _pixels(points[1], usable))
        drawn = frame if frame.size == size else frame.resize(size, Image.Resampling.LANCZOS)
        emit({"rendered": {"number": number, "width": size[0], "height": size[1], "dpi": usable}})
        emit(drawn.tobytes())


def _open(source: ProgramSource) -> Image.Image:
    warnings.simplefilter("ignore")
    Image.MAX_IMAGE_PIXELS = None  # our own limit is checked below, before anything is unpacked
    if source.read_at(4, 4) == b"ftyp":
        return heif.decode(source, _MAX_PIXELS)
    try:
        return Image.open(cast("IO[bytes]", source.file()), formats=_FORMATS)
    except (UnidentifiedImageError, OSError, ValueError, SyntaxError) as error:
        raise ProgramRefusal("file-damaged") from error


def _frames(image: Image.Image) -> int:
    """Only TIFF has pages; further pictures in other formats are not what a viewer shows."""
    total = int(getattr(image, "n_frames", 1)) if image.format == "TIFF" else 1
    if total > _MAX_PAGES:
        raise ProgramRefusal("file-too-large")
    return total


def _has_further_frames(image: Image.Image) -> bool:
    if image.format in {"GIF", "WEBP", "PNG"}:
        return bool(getattr(image, "is_animated", False))
    return image.format is None and image.info["pictures"] > 1


def _frame(image: Image.Image, index: int, mode: str) -> Image.Image:
    """One frame upright, on white, in the mode asked for."""
    image.seek(index)
    if image.width * image.height > _MAX_PIXELS:
        raise ProgramRefusal("file-bomb")
    # Loading turns the pixels of a TIFF and leaves its resolution; only faxes have oblong dots.
    sideways = image.format == "TIFF" and image.getexif().get(Base.Orientation) in _SIDEWAYS
    try:
        image.load()
    except OSError as error:
        code = "file-truncated" if "truncated" in str(error) else "file-damaged"
        raise ProgramRefusal(code) from error
    upright = ImageOps.exif_transpose(image)
    dpi = image.info.get("dpi")
    flat = _flat(upright).convert(mode)
    flat.info["dpi"] = tuple(dpi)[::-1] if dpi and sideways else dpi  # turning leaves it as it was
    return _square(flat)


def _square(frame: Image.Image) -> Image.Image:
    """The frame with dots as high as they are wide: a fax has half as many down as across."""
    across, down = (_dpi(frame.info["dpi"], way) for way in (0, 1))
    if not across or not down or 0.9 * across < down < 1.1 * across:
        return frame
    dpi = max(across, down)
    size = (round(frame.width * dpi / across), round(frame.height * dpi / down))
    if size[0] * size[1] > _MAX_PIXELS:
        raise ProgramRefusal("file-bomb")
    squared = frame.resize(size, Image.Resampling.BICUBIC)
    squared.info["dpi"] = (dpi, dpi)
    return squared


def _may_have_colour(image: Image.Image) -> bool:
    return not image.mode.startswith(("1", "L", "I", "F"))


def _flat(image: Image.Image) -> Image.Image:
    if image.mode.startswith(("I;16", "I", "F")):
        low, high = cast("tuple[float, float]", image.convert("F").getextrema())
        scale = 255.0 / (high - low) if high > low else 0.0
        return image.convert("F").point(lambda v: v * scale - low * scale).convert("L")
    if image.mode in {"RGBA", "LA", "PA"} or "transparency" in image.info:
        colour = image.convert("RGBA")
        white = Image.new("RGBA", colour.size, "white")
        return Image.alpha_composite(white, colour)
    return image


def _points(image: Image.Image) -> tuple[float, float]:
    """The frame's size in points, from its own resolution when that makes sense."""
    dpi = _dpi(image.info["dpi"], 0)
    shortest, longest = sorted(image.size)
    if dpi and (dpi > _SCREEN_DPI or shortest * 72 / dpi <= _WIDEST):
        scale = 72.0 / dpi
    else:  # a telephone says 72 of every photograph, which would make it a poster
        scale = max(_LONG_SIDE / longest, min(_NARROWEST / shortest, 1.0))
    scale = min(scale, _MAX_POINTS / longest)
    return max(image.width * scale, 1.0), max(image.height * scale, 1.0)


def _dpi(value: Any, way: int) -> float:
    """A frame's own resolution across (0) or down (1), or 0 where it makes no sense."""
    try:
        dpi = float(value[way])
    except TypeError, ValueError, IndexError, ZeroDivisionError:
        return 0.0
    return dpi if _SANE_DPI[0] <= dpi <= _SANE_DPI[1] else 0.0


def _pixels(points: float, dpi: float) -> int:
    return max(round(points * dpi / 72), 1)


def _to_read(frame: Image.Image) -> tuple[GreyImage, float]:
    """The frame in grey at the resolution of recognition, be it finer or coarser, and that."""
    points = _points(frame)
    dpi = usable_dpi(*points, recognition.DPI)
    size = (_pixels(points[0], dpi), _pixels(points[1], dpi))
    return GreyImage.of(frame.convert("L").resize(size, Image.Resampling.LANCZOS)), dpi
