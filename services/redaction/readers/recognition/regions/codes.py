"""Bar codes and square codes on a page. Any telephone reads the number in one, so it goes whole."""

from collections.abc import Iterator, Sequence

from PIL import Image, ImageChops, ImageStat

from services.redaction.imaging.components import find_components
from services.redaction.imaging.pixels import below, closed, opened
from services.redaction.readers.base.lines import Box
from services.redaction.readers.marks.mark import pad_box
from services.redaction.readers.recognition.ocr import GreyImage, recognise

_INK = 70  # shades below the paper
_BAND, _GAP, _LEAST, _QUIET = 4, 4, 14, 2  # points; the gap reaches to either side
_BARS, _CELLS = 12, 3.5  # dark runs in a row of a bar code, and in the usual row of a square one
_ALIKE, _INKED = 0.01, 0.42  # of a bar code's pixels: those that differ at most, ink at least
_SOLID, _SQUARE, _DARK = 0.85, 1.2, (0.3, 0.75)

Pixels = tuple[int, int, int, int]


def find_codes(
    page: Image.Image, dpi: float, *, ocr: bool = True, blocks: Sequence[Box] = ()
) -> list[Box]:
    """The boxes of the codes on a grey page, in points, with their quiet zones.

    ``blocks`` are the boxes of typed signs of which a square code may be made.
    """
    scale = dpi / 72
    ink = below(page, ImageStat.Stat(page).median[0] - _INK)
    sideways = _find_bars(ink.transpose(Image.Transpose.TRANSPOSE), scale)
    found = [*_find_bars(ink, scale), *((y0, x0, y1, x1) for x0, y0, x1, y1 in sideways)]
    if ocr:
        found = [box for box in found if not _is_print(page.crop(pad_box(box, scale)), dpi)]
    return [
        (x0 / scale - _QUIET, y0 / scale - _QUIET, x1 / scale + _QUIET, y1 / scale + _QUIET)
        for x0, y0, x1, y1 in (*found, *_find_squares(ink, scale, blocks))
    ]


def _is_print(cut: Image.Image, dpi: float) -> bool:
    """Whether upright strokes read as words after all, as capitals with serifs can."""
    words = recognise(GreyImage.of(cut), dpi) or []
    read = "".join(word.text for word in words if not word.doubtful)
    return len(set(filter(str.isalpha, read)) - set("Il")) > 1


def _find_bars(ink: Image.Image, scale: float) -> Iterator[Pixels]:
    """Many upright strokes side by side, alike from top to bottom as no letters are."""
    band = max(round(_BAND * scale), 1)
    whole = ink.reduce((1, band)).point(lambda share: 255 * (share > 240))  # noqa: PLR2004
    tall = ImageChops.darker(whole, ImageChops.offset(whole, 0, -1))
    blocks = opened(closed(tall, (round(_GAP * scale), 0)), (round(_LEAST * scale), 0))
    for block in find_components(blocks) if blocks.getbbox() else ():
        left, top, right, bottom = block.box
        cut = ink.crop((left, top * band, right, (bottom + 1) * band))
        row = cut.resize((cut.width, 1), Image.Resampling.BOX).point(lambda v: 255 * (v > 127))  # noqa: PLR2004
        if _count_runs(row) < _BARS:
            continue
        box = _follow_bars(ink, row, (left, top * band, right, (bottom + 1) * band), band)
        if _are_straight(ink.crop(box)):
            yield box


def _are_straight(strokes: Image.Image) -> bool:
    """Whether strokes are bars: half is ink, and each row is like one further down.

    Letters have rows in which their strokes bend, join or end.
    """
    wide, high = strokes.size
    rim, step = high // 10 + 1, max(high // 5, 1)
    upper = strokes.crop((0, rim, wide, high - rim - step))
    apart = ImageChops.difference(upper, strokes.crop((0, rim + step, wide, high - rim)))
    joins = opened(apart, (1, 0))  # the side of a bar may be ragged
    heavy = ImageStat.Stat(strokes).mean[0] >= 255 * _INKED
    return heavy and ImageStat.Stat(joins).mean[0] <= 255 * _ALIKE


def _follow_bars(ink: Image.Image, row: Image.Image, box: Pixels, reach: int) -> Pixels:
    """The box up and down to where the bars end."""
    left, top, right, bottom = box

    def goes_on(y: int) -> bool:
        return ImageStat.Stat(ink.crop((left, y, right, y + 1)), row).mean[0] > 255 / 2

    above = next((y for y in range(top, top - 2 * reach, -1) if not goes_on(y - 1)), top - reach)
    under = next((y for y in range(bottom, bottom + 2 * reach) if not goes_on(y)), bottom + reach)
    return left, above, right, under


def _find_squares(ink: Image.Image, scale: float, typed: Sequence[Box]) -> Iterator[Pixels]:
    """Squares that are chequered all over."""
    step = max(round(scale), 1)
    small = ink.reduce(step).point(lambda share: 255 * (share > 0))
    for box in typed:  # a drawn code with wide gaps is still a picture, but a typed one is nothing
        small.paste(255, pad_box([edge * scale / step for edge in box], _GAP // 2))
    blocks = opened(closed(small, (_GAP // 2,) * 2), (_LEAST // 2,) * 2)
    for block in find_components(blocks) if blocks.getbbox() else ():
        around = pad_box([edge * step for edge in block.box], _GAP * step)  # for its ragged edge
        left, top, right, bottom = ink.crop(around).getbbox() or (0, 0, 0, 0)
        x0, y0, x1, y1 = around[0] + left, around[1] + top, around[0] + right, around[1] + bottom
        short, long = sorted((x1 - x0, y1 - y0))
        if block.density < _SOLID or long > _SQUARE * short:
            continue
        cut = ink.crop((x0, y0, x1, y1))
        ways = (cut, cut.transpose(Image.Transpose.TRANSPOSE))
        chequered = all(
            _count_runs(way) >= _CELLS * way.height and all(way.getprojection()[1][step:-step])
            for way in ways
        )
        if chequered and _DARK[0] <= ImageStat.Stat(cut).mean[0] / 255 <= _DARK[1]:
            yield x0, y0, x1, y1


def _count_runs(ink: Image.Image) -> int:
    return ink.tobytes().count(b"\0\xff")
