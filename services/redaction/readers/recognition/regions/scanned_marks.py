"""The marks on a scanned page, and the regions that neither its words nor its marks explain."""

from collections.abc import Callable, Sequence
from itertools import accumulate, zip_longest
from operator import sub
from statistics import median_high

from PIL import Image, ImageStat

from services.redaction.domain.reading.model import SpotKind
from services.redaction.readers.base.assemble import Found
from services.redaction.readers.base.lines import Box, RawWord, around
from services.redaction.readers.marks import mark
from services.redaction.readers.marks.fills import Fills, has_fills
from services.redaction.readers.marks.mark import Mark, get_box, pad_box
from services.redaction.readers.recognition.regions.unread_regions import find_spots, is_shaded

_DARK, _CONTRAST = 100, 60  # shades
_BLUR, _TINGE = 50, 12  # differences of shade: from the paper, and between red, green and blue
_LINE, _ANSWER, _RING_WIDTH = 20, 48, 120  # points: the height of a cover, and of a ring
_MOST_OPTIONS = 9
_HOLES = 0.03  # of a solid bar
_SLICE = 6  # points
_EDGE = 2  # points: print whose edges are blurred further cannot be read
_BEYOND = 2 * _SLICE  # points from a strip's edge, within which the paper shows


def find_scanned_marks(
    page: Image.Image,
    words: Sequence[RawWord],
    rings: Sequence[Mark],
    images: Sequence[Box] = (),
    cut_back: Callable[[Found], list[Found]] = lambda region: [region],
) -> tuple[list[Mark], list[Found]]:
    """The marks and the regions of a page in colour, one pixel to the point.

    ``cut_back`` gives the pieces of a region that leave out the print beside it.
    """
    grey = page.convert("L")
    codes = [one.box for one in rings if one.name == mark.CODE]
    rings, page = [one for one in rings if one.name != mark.CODE], page.copy()
    for box in codes:
        page.paste(tuple(ImageStat.Stat(page).median), pad_box(box, 1))
    read = [word for word in words if _is_read(word, grey)]
    fills = Fills(_erase_words(page, read), grey, read).find_marks() if has_fills(page) else ()
    marks = [
        *rings,
        *(one for one in fills if _is_in_line(one, read) and _is_as_named(one, page, grey)),
    ]
    explained = [
        RawWord("", *pad_box(one.box, 2 * (one.name in {mark.HIGHLIGHT, mark.REDACTION})), 0.0)
        for one in marks
        if one.name in {mark.RING, mark.HIGHLIGHT} or _is_masked(one, read)
    ]
    spots: list[Found] = [(box, SpotKind.CODE) for box in codes]
    for box, kind in find_spots(page, [*words, *explained], images):
        level = sorted(mark.find_level_words(box, read), key=lambda word: word.x0)
        options = []
        by_pen = kind is SpotKind.UNREAD or (
            kind is SpotKind.PICTURE and not is_shaded(page, pad_box(box, 0))
        )
        if level and box[3] - box[1] <= _ANSWER and by_pen:
            options = _find_options(box, level)
            if options or kind is SpotKind.PICTURE:
                marks.append(Mark(mark.UNREAD, box))
        if options:
            spots.append((around([box, *(pad_box(get_box(word), 1) for word in options)]), kind))
        else:
            spots += cut_back((box, kind))
    return marks, spots


def _is_written_answer(box: Box, words: Sequence[RawWord]) -> bool:
    """Whether a box holds a word that was read as handwriting, on a line with printed answers."""
    if not mark.find_words_under(box, [word for word in words if word.handwritten]):
        return False
    printed = [word for word in words if not (word.handwritten or word.unread)]
    level = sorted(mark.find_level_words(box, printed), key=lambda word: word.x0)
    return bool(level and box[3] - box[1] <= _ANSWER and _find_options(box, level))


def _is_masked(one: Mark, words: Sequence[RawWord]) -> bool:
    """Whether a mark goes with its line when that is set afresh, so that nothing shows through."""
    if one.name == mark.REDACTION:
        held = mark.find_words_under(one.box, words)
        return bool(held) and mark.is_within(one.box, [around(map(get_box, held))], _SLICE)
    return one.name == mark.COVER and one.box[3] - one.box[1] <= _LINE


def _is_as_named(one: Mark, page: Image.Image, grey: Image.Image) -> bool:
    """Whether a black-out is a solid bar, not heavy letters, and a highlight is no shadow."""
    x0, y0, x1, y1 = pad_box(one.box, 0)
    if one.name == mark.HIGHLIGHT:
        own = _pick_colour(page.crop((x0, y0, x1 + 1, y1 + 1)), 0.75)
        ends = ((x - _SLICE, y0, x + _SLICE, y1 + 1) for x in (x0 - _SLICE, x1 + _SLICE))
        beside = (_pick_colour(page.crop(end), 0.75) for end in ends)
        is_lit = _runs_on(page, (x0, y0, x1, y1))
        return not is_lit and any(
            max(map(abs, map(sub, own, colour))) > 2 * _TINGE for colour in beside
        )
    if one.name not in {mark.COVER, mark.REDACTION}:
        return True
    if one.on_words and not _has_ends(grey, (x0, y0, x1, y1)):
        return False
    shades = grey.crop(pad_box(one.box, -min(x1 - x0, y1 - y0) / 4)).histogram()
    ground = ImageStat.Stat(shades).median[0] if any(shades) else 0
    if not one.on_words and ground > max(_DARK, ImageStat.Stat(grey).median[0]):
        return False  # paper in a dim light
    # Words under near black were struck out, even with a soft brush, and must not be shown.
    is_struck_out = one.on_words and ground < _CONTRAST
    if not is_struck_out and not _has_sharp_edges(grey, (x0, y0, x1, y1), ground):
        return False  # a shadow
    return any(shades) and sum(shades[ground + _BLUR :]) <= _HOLES * sum(shades)


def _runs_on(page: Image.Image, box: tuple[int, int, int, int]) -> bool:
    """Whether a colour goes on beyond one of its ends, as a shaded row does into a shadow."""
    x0, y0, x1, y1 = box
    for end, step in ((x0, -_SLICE), (x1, _SLICE)):
        slices = (
            (x - _SLICE, y0, x + _SLICE, y1 + 1) for x in (end - step, end + step, end + 3 * step)
        )
        own, *beyond = (_pick_colour(page.crop(one), 0.75) for one in slices)
        if all(max(map(abs, map(sub, own, one))) < _TINGE for one in beyond):
            return True
    return False


def _has_ends(grey: Image.Image, box: tuple[int, int, int, int]) -> bool:
    """Whether a dark strip ends at lighter paper. A shaded row in a shadow goes on, or fades."""
    x0, y0, x1, y1 = box

    def measure(x: int) -> int:
        shades = sorted(grey.crop((x, y0, x + _SLICE, y1 + 1)).tobytes())
        return shades[3 * len(shades) // 4]

    ends = ((x0 - _SLICE - 1, x0 + 1), (x1 + 1, x1 - _SLICE - 1))
    return any(measure(outside) - measure(inside) > _BLUR for outside, inside in ends)


def _has_sharp_edges(grey: Image.Image, box: tuple[int, int, int, int], ground: int) -> bool:
    """Return whether a dark strip stops abruptly on two opposite sides, as a bar does.

    A shadow fades. Where it lies against the edge of a sheet, it is sharp on that side alone.
    """
    x0, y0, x1, y1 = box
    across, down = (x1 - x0) // 3, (y1 - y0) // 3
    # The middle third of each side is enough, and leaves out the round corners that a pen makes.
    # A strip may be one line of a higher bar, so its edges are looked for all across the page.
    upright = grey.crop((x0 + across, 0, x1 - across, grey.height))
    level = grey.crop((0, y0 + down, grey.width, y1 - down)).transpose(Image.Transpose.TRANSPOSE)
    for band, middle in ((upright, (y0 + y1) // 2), (level, (x0 + x1) // 2)):
        rows = (band.crop((0, y, band.width, y + 1)).tobytes() for y in range(band.height))
        shades = [sorted(row)[3 * len(row) // 4] for row in rows]  # of what lies between letters
        if all(_rises_abruptly(way, ground) for way in (shades[middle::-1], shades[middle:])):
            return True
    return False


def _rises_abruptly(shades: Sequence[int], ground: int) -> bool:
    """Return whether shades that leave a ground make most of their way to the paper in one step."""
    leaving = (index for index, shade in enumerate(shades) if shade > ground + _TINGE)
    start = next(leaving, None)
    if start is None:
        return False
    # Only the lightest shade so far counts, or a letter in a shadow would make a step.
    edge = list(accumulate(shades, max))[max(start - _EDGE, 0) : start + _BEYOND]
    steepest = max(map(sub, edge[_EDGE:], edge), default=0)
    return 2 * steepest > max(edge) - ground


def _is_in_line(one: Mark, words: Sequence[RawWord]) -> bool:
    """Whether a fill belongs to a line of words; any other is offered as a region."""
    return one.on_words or (one.name == mark.COVER and any(mark.find_neighbours(one.box, words)))


def _find_options(box: Box, line: Sequence[RawWord]) -> list[RawWord]:
    """The printed answers beside a region that may hide the chosen one: they go or stay with it."""
    if box[2] - box[0] > _RING_WIDTH:
        return []
    asked = [at for at, word in enumerate(line) if word.text[-1] in "?:"]
    if asked and line[asked[-1]].x0 < box[0] and len(line) - asked[-1] <= _MOST_OPTIONS:
        return list(line[asked[-1] + 1 :])
    return [
        word
        for word, then in zip_longest(line, line[1:])
        if mark.is_option(word) and not word.text.islower()
        if not (then and then.text.islower() and not mark.is_option(then))  # "No bruises"
    ]


def _is_read(word: RawWord, grey: Image.Image) -> bool:
    """Whether a word is more than what the engine makes of a blot."""
    middle = round((word.y0 + word.y1) / 2)
    shades = grey.crop((word.x0, middle - 2, word.x1, middle + 2)).tobytes()
    blot = bool(shades) and sum(shade < _CONTRAST for shade in shades) > 0.9 * len(shades)
    return not word.unread and not blot and any(map(str.isalnum, word.text))


def _slice_word(word: RawWord) -> list[tuple[int, int, int, int]]:
    """A word's box; in pieces for "Yes/No", whose ground may change on the way."""
    x0, y0, x1, y1 = pad_box(get_box(word), 1)
    step = _SLICE if "/" in word.text and mark.is_option(word) else x1 - x0
    return [(x, y0, min(x + step, x1), y1) for x in range(x0, x1, step)]


def _erase_words(page: Image.Image, words: Sequence[RawWord]) -> Image.Image:
    """The page with each word painted over in the colour of its ground."""
    bare = page.copy()
    for box in (box for word in words for box in _slice_word(word)):
        bare.paste(_find_ground(page, box), box)
    return bare


def _find_ground(page: Image.Image, box: tuple[int, int, int, int]) -> tuple[int, ...]:
    """The colour behind a word.

    Close letters blur into their ground and dim it. So a ground that is only a little greyer than
    the rows above and below the word has their colour, and is no mark.
    """
    cut = page.crop(box)
    if median_high(cut.convert("L").tobytes()) < _DARK:
        return _pick_colour(cut, 0.25)
    ground = _pick_colour(cut, 0.75)
    x0, y0, x1, y1 = box
    rows = (page.crop((x0, y, x1, y + 1)) for y in (y0 - 1, y1))
    beside = min((_pick_colour(row, 0.75) for row in rows), key=sum)
    least, *_, most = sorted(map(sub, beside, ground))
    return beside if least > 0 and most <= min(_BLUR, least + _TINGE) else ground


def _pick_colour(cut: Image.Image, share: float) -> tuple[int, ...]:
    """The colour of the pixel that is lighter than this share of a picture's pixels."""
    shades = cut.convert("L").tobytes()
    at = 3 * shades.index(sorted(shades)[int(len(shades) * share)])
    return tuple(cut.tobytes()[at : at + 3])
