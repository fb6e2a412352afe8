"""Regions of a page that hold no words a machine can read, offered to a person.

Text detection says where writing is, and what it could not read is offered. Of the other ink, at
one pixel to the point, what is larger than a tick and no rule is a picture, and a compact patch in
a colour of skin within it may be a face. Nothing here hides anything.
"""

from bisect import bisect_left
from collections.abc import Iterable, Iterator, Sequence
from itertools import accumulate, groupby
from operator import attrgetter, sub
from statistics import median
from typing import cast

from PIL import Image, ImageChops, ImageDraw, ImageFilter, ImageStat

from services.redaction.domain.reading.model import SpotKind
from services.redaction.imaging.components import find_components
from services.redaction.imaging.pixels import (
    above,
    below,
    closed,
    dark_on_light,
    ground_of,
    grown,
    opened,
)
from services.redaction.readers.base.assemble import Found
from services.redaction.readers.base.lines import Line, RawWord, around
from services.redaction.readers.marks.mark import get_box, is_option, pad_box
from services.redaction.readers.recognition.background import (
    A_TEXT,
    as_plain_paper,
    draw_paper,
    paper_of,
    without_panels,
)
from services.redaction.readers.recognition.ocr import TICK
from services.redaction.readers.recognition.regions.photographed_sheets import (
    draw_loose_ink,
    is_dim,
)
from services.redaction.readers.recognition.regions.signature_prompts import is_asked_for

Box = tuple[float, float, float, float]

DPI = 72
"""Pages are looked at with one pixel to the point."""

_CELL = 4
_INK, _PALE = 50, 8
_DENSE = 30  # of 255: as much of a square as letters take
_RULE = 24
_WHOLE = 250
_WORD_MARGIN = 2.0
_DOUBT, _SURE, _LEAST_LETTERS = 40.0, 80.0, 3
_MOST_INK = 0.15  # of the area of a text: loose ink on its paper
_LEAST_WIDE, _LEAST_HIGH, _LEAST_CELLS = 20, 8, 8
_LETTER_GAP = 3  # to either side: letters stand closer, boxes to tick do not
_THREAD = 2 * _CELL
_TOP_BAND, _BOTTOM_BAND, _LOGO_SHARE = 0.16, 0.9, 0.08
_LOW_ON_PAGE = 0.7
_TICKS = frozenset("\u221a\u2713\u2714")
_SHADES, _SOLID = 0.3, 0.45
_MIDDLE = (70, 200)
_PHOTO_WORDS = 0.05
_ONE_SHADE = 8
_FACE_LEAST, _FACE_SHARE, _FACE_FILL = 12, 0.004, 0.5
_FACE_SHAPE = (0.6, 2.4)
_MOST_CELLS, _MOST_CURVES = 250_000, 50


class _Patch:
    """Cells of ink that touch each other, and the box round them in points."""

    def __init__(self, cells: list[tuple[int, int]]) -> None:
        self.cells = cells
        across, down = zip(*cells, strict=True)
        self.box: tuple[int, int, int, int] = (
            min(across) * _CELL, min(down) * _CELL,
            (max(across) + 1) * _CELL, (max(down) + 1) * _CELL,
        )  # fmt: skip


def find_spots(
    page: Image.Image, words: Sequence[RawWord], images: Iterable[Box] = ()
) -> list[Found]:
    """Regions of a page drawn in colour, one pixel to the point.

    ``words`` are all that were read; ``images`` are boxes of pictures known to the file, of which
    one that fills the page is the page itself.
    """
    size = page.width, page.height
    words = [w for w in words if not (_may_be_ticks(page, w) or _may_be_picture(page, w))]
    pictures = list_pictures(images, size)
    found: list[Found] = [(box, _pictured(box, size)) for box in pictures]
    found += [(box, SpotKind.TEXT) for box in _turned(words) if not _within(box, pictures)]
    read = [word for word in words if word.sure >= _SURE and len(word.text) >= _LEAST_LETTERS]
    plain = as_plain_paper(page, read)
    bare = plain or without_panels(page, read, _skin)
    if not pictures and (_is_under_ink(bare, read) or is_dim(page, read)):
        bare = draw_loose_ink(page, read) or bare
    ink = _loose_ink(bare, words, pictures)
    patches, frames = _unframed(ink, read) if plain else (_patches(ink), [])
    found += [(box, SpotKind.PICTURE) for box in frames]
    writing = [one for one in find_writing(words) if not _within(one[0], pictures)]
    found += [(_add_strokes(box, patches), kind) for box, kind in writing]
    for box in (patch.box for patch in patches if _is_more_than_marks(ink, patch)):
        if is_shaded(page, box):
            found.append((box, SpotKind.PICTURE))
        elif is_asked_for(box, words):
            found.append((box, SpotKind.SIGNATURE))
        elif not _is_frame(ink, box, read):
            found.append((box, SpotKind.PICTURE))
    known = [box for box, _ in found]
    small = _find_small_pictures(page, bare, words)
    found += [(box, SpotKind.PICTURE) for box in small if not _within(box, known)]
    has_no_text = not pictures and len(read) < A_TEXT  # it may have a date on it
    if has_no_text and (_is_close_up(page) or _is_scene(bare, found, words)):
        found = [((0, 0, *size), SpotKind.PICTURE)]
    faces = [
        face
        for box, kind in found
        if kind in {SpotKind.PICTURE, SpotKind.LOGO}
        for face in _faces(page, box)
    ]
    return found + faces


def list_pictures(images: Iterable[Box], size: tuple[float, float]) -> list[Box]:
    """Return those of a file's images that are offered: not specks, and not the page itself."""
    return [box for box in images if _sane(box, size)]


def _may_be_ticks(page: Image.Image, word: RawWord) -> bool:
    """Whether it was read as ticks, or down a column across the rules between its rows."""
    if not word.recognised or not (word.turned or word.unread):
        return False
    x0, y0, x1, y1 = pad_box(get_box(word), 0)
    if _TICKS.issuperset(word.text) or y1 - y0 < 1.5 * (x1 - x0):
        return _TICKS.issuperset(word.text)
    beside = page.crop((x0 - _RULE, y0 + _CELL, x1 + _RULE, max(y1 - _CELL, y0 + _RULE))).convert(
        "L"
    )
    across = below(beside, ImageStat.Stat(beside).median[0] - _INK // 2).reduce((beside.width, 1))
    rules = len(find_components(above(across, 0.6 * 255)))
    return rules > 0 and len(word.text) <= rules + 2 and (y1 - y0) / (rules + 1) < 2 * TICK


def _may_be_picture(page: Image.Image, word: RawWord) -> bool:
    """Whether a few signs were read where no shade is common enough to be their ground."""
    x0, y0, x1, y1 = box = pad_box(get_box(word), 0)
    if not word.recognised or word.text[3:] or min(x1 - x0, y1 - y0) <= _FACE_LEAST + 2:
        return False
    if x1 - x0 > 3 * (y1 - y0):
        return False  # a smeared line
    counts = page.crop(box).convert("L").histogram()
    paper = ground_of(page.crop(pad_box(box, 2)).convert("L"), (2, 2, x1 - x0 + 2, y1 - y0 + 2), 1)
    if 5 * sum(counts[max(paper - _INK // 2, 0) : paper + _INK // 2]) > sum(counts):
        return False  # large letters, with the paper between them
    return 3 * max(sum(counts[at : at + _INK // 3]) for at in range(256)) < sum(counts)


def _add_rest_of_scrawl(box: Box, words: Sequence[RawWord]) -> Box:
    """Unread writing with the outsize small letters that were read into it: half a signature."""
    tall = 1.5 * median(word.y1 - word.y0 for word in words)
    rest = (w for w in words if w.y1 - w.y0 > tall and w.text.islower() and not w.unread)
    near = (pad_box(get_box(w), _WORD_MARGIN) for w in rest if box[1] < (w.y0 + w.y1) / 2 < box[3])
    return around([box, *(one for one in near if one[0] <= box[2] and box[0] <= one[2])])


def _is_under_ink(grey: Image.Image, read: Sequence[RawWord]) -> bool:
    """Whether the ground of many words would be taken for ink."""
    dim = paper_of(grey) - _INK
    grounds = (ground_of(grey, pad_box(get_box(word), 0), 1) for word in read)
    return len(read) >= A_TEXT and sum(one < dim for one in grounds) > _MOST_INK * len(read)


def _is_frame(ink: Image.Image, box: tuple[int, int, int, int], read: Sequence[RawWord]) -> bool:
    """Whether ink only goes round some words. A photocopied portrait has more than its caption."""
    inside = pad_box(box, -min(box[2] - box[0], box[3] - box[1]) / 5)
    holds = any(_within(_find_middle(word), [box]) for word in read)
    return holds and ImageStat.Stat(ink.crop(inside)).mean[0] < 255 * _MOST_INK


def _find_small_pictures(
    page: Image.Image, bare: Image.Image, words: Sequence[RawWord]
) -> Iterator[Box]:
    """Solid patches of many shades, of a tick's size. Recognition may have read one as a sign."""
    filled = below(bare, paper_of(bare) - _INK // 2)
    for word in (one for one in words if one.text[1:] and not one.unread):
        filled.paste(0, pad_box(get_box(word), 1))
    solid = opened(filled, (2, 2))
    for patch in find_components(closed(filled, (1, 1))) if solid.getbbox() else ():
        x0, y0, x1, y1 = patch.box
        if all(_FACE_LEAST + 2 < side <= 2 * TICK for side in (x1 - x0, y1 - y0)):
            inside = pad_box(patch.box, -3)
            is_solid = ImageStat.Stat(solid.crop(inside)).mean[0] > 255 * _SOLID
            if is_solid and _spread_of(page.crop(inside).convert("L").histogram()) > _INK / 2:
                yield pad_box(patch.box, 1)


def find_writing(words: Sequence[RawWord]) -> Iterator[Found]:
    """Runs of words that could not be read, and handwriting where a signature is asked for."""
    for (_, unread, by_hand), same in groupby(words, attrgetter("group", "unread", "handwritten")):
        for run in Line(list(same)).segments() if unread or by_hand else ():
            x0, y0, x1, y1 = Line(run).box
            m = _WORD_MARGIN / 2
            box = (x0 - m, y0 - m, x1 + m, y1 + m)
            if all(map(_is_tick, run)):
                continue
            if by_hand and is_asked_for(box, words):
                yield box, SpotKind.SIGNATURE
            elif unread:
                yield _add_rest_of_scrawl(box, words), SpotKind.UNREAD


def drawn_by_pen(
    curves: Sequence[Box], words: Sequence[RawWord], size: tuple[float, float]
) -> list[Found]:
    """Curves the file draws itself: a signature, or writing by hand; very many are one region."""
    boxes = curves if len(curves) <= _MOST_CURVES else [around(curves)]
    return [(box, _written(box, words, size)) for box in boxes]


def has_faint_marks(page: Image.Image, found: Iterable[Found], words: Sequence[RawWord]) -> bool:
    """Whether a page holds something like writing that is too pale to be read or offered."""
    grey = dark_on_light(page.convert("L"))
    ground = grey.filter(ImageFilter.BoxBlur(_CELL))
    depth = ImageChops.subtract(ground, grey)
    ink = grown(above(depth, _INK), (_CELL, _CELL))
    marks = ImageChops.subtract(above(depth, _PALE), ink)
    known = [(w.x0, w.y0, w.x1, w.y1) for w in words] + [box for box, _ in found]
    for x0, y0, x1, y1 in known:
        marks.paste(0, (int(x0) - 2, int(y0) - 2, int(x1) + 3, int(y1) + 3))
    for reach in ((_RULE // 2, 0), (0, _RULE // 2)):
        marks = ImageChops.subtract(marks, grown(opened(marks, reach), (2, 2)))
    dense = marks.reduce(2 * _CELL).histogram()[_DENSE:]
    return sum(dense) >= _LEAST_CELLS


def is_unread(page: Image.Image, found: Iterable[Found], words: Sequence[RawWord]) -> bool:
    """Whether what the page shows is a region rather than words: then no machine has read it.

    A box of one shade has nothing in it to read. A lone sign on a face is the face, read as "O".
    """
    found = list(found)
    faces = [box for box, kind in found if kind is SpotKind.FACE]
    lone = (one for one in words if len(one.text) == 1)
    on_faces = [w for w in lone if any(_gap((w.x0, w.y0, w.x1, w.y1), box) < 0 for box in faces)]
    if any(not word.doubtful and word not in on_faces for word in words):
        return False
    area = sum(
        (b[2] - b[0]) * (b[3] - b[1])
        for b, kind in found
        if kind not in {SpotKind.FACE, SpotKind.UNREAD} and not _is_one_shade(page, b)
    )
    return area > _PHOTO_WORDS * page.width * page.height


def _turned(words: Sequence[RawWord]) -> list[Box]:
    """Boxes round the words that lie turned; one for those that stand close together."""
    boxes: list[Box] = []
    for word in (word for word in words if word.turned):
        m = _WORD_MARGIN
        box = (word.x0 - m, word.y0 - m, word.x1 + m, word.y1 + m)
        near = [one for one in boxes if _gap(one, box) < _THREAD]
        boxes = [*(one for one in boxes if one not in near), around([box, *near])]
    return boxes


def _gap(one: Box, other: Box) -> float:
    return max(one[0] - other[2], other[0] - one[2], one[1] - other[3], other[1] - one[3])


def _within(box: Box, pictures: Sequence[Box]) -> bool:
    m = _WORD_MARGIN
    return any(
        x0 - m <= box[0] and y0 - m <= box[1] and box[2] <= x1 + m and box[3] <= y1 + m
        for x0, y0, x1, y1 in pictures
    )


def _is_one_shade(page: Image.Image, box: Box) -> bool:
    edge = 2 * _CELL
    inner = (int(box[0]) + edge, int(box[1]) + edge, int(box[2]) - edge, int(box[3]) - edge)
    if inner[0] >= inner[2] or inner[1] >= inner[3]:
        return False
    low, high = cast("tuple[int, int]", page.crop(inner).convert("L").getextrema())
    return high - low <= _ONE_SHADE


def _sane(box: Box, size: tuple[float, float]) -> bool:
    """Whether a picture is on the page, more than a speck, and less than the page itself."""
    across = min(box[2], size[0]) - max(box[0], 0)
    down = min(box[3], size[1]) - max(box[1], 0)
    speck = across < _LEAST_WIDE or down < _LEAST_HIGH
    return not speck and across * down < 0.8 * size[0] * size[1]


def _pictured(box: Box, size: tuple[int, int]) -> SpotKind:
    share = (box[2] - box[0]) * (box[3] - box[1]) / (size[0] * size[1])
    banded = box[3] <= _TOP_BAND * size[1] or box[1] >= _BOTTOM_BAND * size[1]
    return SpotKind.LOGO if banded and share < _LOGO_SHARE else SpotKind.PICTURE


def _written(box: Box, words: Sequence[RawWord], size: tuple[float, float]) -> SpotKind:
    """A signature stands by a word that asks for one, or wide and alone low on the page."""
    if is_asked_for(box, words):
        return SpotKind.SIGNATURE
    wide = box[2] - box[0] > 1.5 * (box[3] - box[1])
    low = box[1] > _LOW_ON_PAGE * size[1] and not any(word.y0 > box[3] for word in words)
    return SpotKind.SIGNATURE if wide and low else SpotKind.HANDWRITING


def _add_strokes(box: Box, patches: Sequence[_Patch]) -> Box:
    """A box round writing with the loose strokes that go on from it, such as a signature's."""
    most = 1.5 * min(box[2] - box[0], box[3] - box[1])
    own = [
        patch.box
        for patch in patches
        if _gap(patch.box, box) < _WORD_MARGIN and len(patch.cells) >= _LEAST_CELLS
        if max(map(abs, map(sub, around([patch.box, box]), box))) < most
    ]
    return around([box, *own])


def _is_tick(word: RawWord) -> bool:
    """Whether a word is a lone small sign, or the answer that is printed beside a box."""
    small = word.x1 - word.x0 <= TICK or word.y1 - word.y0 < _CELL
    return is_option(word) or (small and sum(map(str.isalnum, word.text)) <= 1)


def _is_more_than_marks(ink: Image.Image, patch: _Patch) -> bool:
    """Whether a patch is more than ticks, boxes, specks, and the rest of a rule."""
    x0, y0, x1, y1 = patch.box
    thin, long = sorted((x1 - x0, y1 - y0))
    if long <= TICK or (thin <= _THREAD and long > 6 * _THREAD):
        return False
    m = 2 * _LETTER_GAP + 1
    roomy = (x0 - m, y0 - m, x1 + m, y1 + m)
    sides = (
        sorted((one.box[2] - one.box[0], one.box[3] - one.box[1]))
        for one in find_components(closed(ink.crop(roomy), (_LETTER_GAP,) * 2))
    )
    return any(long > TICK and short > 1.5 * _CELL for short, long in sides)


def _find_middle(word: RawWord) -> Box:
    x, y = (word.x0 + word.x1) / 2, (word.y0 + word.y1) / 2
    return x, y, x, y


def _unframed(ink: Image.Image, read: Sequence[RawWord]) -> tuple[list[_Patch], list[Box]]:
    """The patches of ink, but for one that goes round a text: of that, what lies on each side.

    A scanner's dark edge or the table under a photographed sheet would else cover the whole page.
    """
    patches = _patches(ink)
    for patch in patches:
        held = [word for word in read if _within((word.x0, word.y0, word.x1, word.y1), [patch.box])]
        if len(held) < A_TEXT:
            continue
        text = Line(held).box
        if ImageStat.Stat(ink.crop(text)).mean[0] <= 255 * _MOST_INK:  # else they are on a picture
            sides, rest = _sides(patch, text), ink.copy()
            for side in sides:
                rest.paste(0, side.box)
            return _patches(rest), [side.box for side in sides]
    return patches, []


def _sides(patch: _Patch, text: Box) -> list[_Patch]:
    """What of a patch lies outside a box, each cell with the nearest edge that it is outside at."""
    left, top, right, bottom = (edge // _CELL for edge in text)
    x0, y0, x1, y1 = (edge // _CELL for edge in patch.box)
    sides: dict[int, list[tuple[int, int]]] = {}
    for x, y in patch.cells:
        ways = ((x < left, x - x0), (y < top, y - y0), (x > right, x1 - x), (y > bottom, y1 - y))
        if near := [(far, side) for side, (outside, far) in enumerate(ways) if outside]:
            sides.setdefault(min(near)[1], []).append((x, y))
    return list(map(_Patch, sides.values()))


def _loose_ink(grey: Image.Image, words: Sequence[RawWord], pictures: Sequence[Box]) -> Image.Image:
    """White where there is ink that is no word, no rule and no picture known already."""
    paper = paper_of(grey)
    ink = below(grey, paper - _INK)
    rules = ImageChops.lighter(_whole(ink, (_RULE, 1)), _whole(ink, (1, _RULE)))
    solid = _whole(ink, (_CELL, _CELL))  # so thick that it is no rule
    ink = ImageChops.subtract(ink, ImageChops.subtract(rules, solid))
    pen = ImageDraw.Draw(ink)
    m = _WORD_MARGIN
    known = [(w.x0 - m, w.y0 - m, w.x1 + m, w.y1 + m) for w in words if _is_found(w)]
    for box in (*known, *pictures):
        if box[0] <= box[2] and box[1] <= box[3]:
            pen.rectangle(box, fill=0)
    return ink


def _is_found(word: RawWord) -> bool:
    """Whether a word accounts for its ink: it was read, or is known not to have been."""
    return word.sure >= _DOUBT or word.doubtful


def _whole(ink: Image.Image, cell: tuple[int, int]) -> Image.Image:
    """White where whole cells are ink, and one cell further: lines do not end where cells do."""
    whole = ink.reduce(cell).point(lambda level: 255 if level >= _WHOLE else 0)
    return _spread(whole.filter(ImageFilter.MaxFilter(3)), cell, ink)


def _spread(cells: Image.Image, cell: tuple[int, int], over: Image.Image) -> Image.Image:
    size = (cells.width * cell[0], cells.height * cell[1])
    return cells.resize(size, Image.Resampling.NEAREST).crop((0, 0, over.width, over.height))


def _patches(ink: Image.Image) -> list[_Patch]:
    """Ink gathered into patches; cells next to each other, also over a gap of one, are one."""
    cells = ink.reduce(_CELL)
    wide = cells.width
    raw = cells.tobytes()
    left = {at for at, level in enumerate(raw) if level > 12}  # noqa: PLR2004 - a faint stroke
    if len(left) > _MOST_CELLS:  # too many to tell apart: all of it is one, known by its outline
        across = [(x, y) for x in range(wide) for y in (0, cells.height - 1)]
        return [_Patch(across)]
    steps = [down * wide + across for down in range(-2, 3) for across in range(-2, 3)]
    patches = []
    while left:
        held = [left.pop()]
        for at in held:  # which grows meanwhile
            x = at % wide
            for step in steps:
                near = at + step
                if near in left and abs(near % wide - x) <= 2:  # noqa: PLR2004 - not round the edge
                    left.remove(near)
                    held.append(near)
        patches.append(_Patch([(at % wide, at // wide) for at in held]))
    return sorted(patches, key=lambda patch: (patch.box[1], patch.box[0]))


def is_shaded(page: Image.Image, box: tuple[int, int, int, int]) -> bool:
    """Whether a region is filled rather than drawn with a pen: many shades, or mostly ink."""
    shades = page.crop(box).convert("L").histogram()
    total = max(sum(shades), 1)
    return sum(shades[slice(*_MIDDLE)]) > _SHADES * total or sum(shades[:128]) > _SOLID * total


def _is_close_up(page: Image.Image) -> bool:
    """Whether most of a page is skin, which would pass for paper; tinted paper has one shade."""
    skin = ImageStat.Stat(page.convert("L"), _skin(page))
    return skin.count[0] > page.width * page.height / 2 and _spread_of(skin.h) > _ONE_SHADE


def _is_scene(bare: Image.Image, found: Sequence[Found], words: Sequence[RawWord]) -> bool:
    """Return whether most of a page is pictures, and the rest is more than words on paper.

    The rest is then the light parts of the same photograph, which were taken for paper.
    """
    pictured = draw_boxes(bare.size, (box for box, kind in found if kind is SpotKind.PICTURE))
    if 2 * pictured.histogram()[255] <= bare.width * bare.height:
        return False
    writing = draw_boxes(bare.size, map(get_box, words))
    paper = ImageChops.subtract(draw_paper(bare), pictured)
    explained = ImageChops.lighter(ImageChops.lighter(pictured, writing), paper)
    return paper.getbbox() is None or explained.histogram()[0] > writing.histogram()[255]


def draw_boxes(size: tuple[int, int], boxes: Iterable[Box]) -> Image.Image:
    """Return a mask of some boxes with their soft edges, one pixel to the point."""
    mask = Image.new("L", size)
    for box in boxes:
        mask.paste(255, pad_box(box, _WORD_MARGIN))
    return mask


def _spread_of(shades: list[int]) -> int:
    """How many shades the middle half of some pixels takes."""
    so_far = list(accumulate(shades))
    return bisect_left(so_far, 0.75 * so_far[-1]) - bisect_left(so_far, 0.25 * so_far[-1])


def _skin(picture: Image.Image) -> Image.Image:
    """White where a picture has a colour of skin."""
    bright, blue, red = picture.convert("YCbCr").split()
    return ImageChops.darker(
        bright.point(lambda level: 255 if level > 50 else 0),  # noqa: PLR2004
        ImageChops.darker(
            blue.point(lambda level: 255 if 77 <= level <= 127 else 0),  # noqa: PLR2004
            red.point(lambda level: 255 if 133 <= level <= 180 else 0),  # noqa: PLR2004
        ),
    )


def _faces(page: Image.Image, box: Box) -> Iterator[Found]:
    """Compact patches in colours of skin within a picture."""
    left, top, right, bottom = (round(value) for value in box)
    crop = page.crop((max(left, 0), max(top, 0), min(right, page.width), min(bottom, page.height)))
    if crop.width < _FACE_LEAST or crop.height < _FACE_LEAST:
        return
    dense = _skin(crop).reduce(_CELL).point(lambda v: 255 if v > 127 else 0)  # noqa: PLR2004
    for patch in _patches(_spread(dense, (_CELL, _CELL), crop)):
        x0, y0, x1, y1 = patch.box
        across, down = x1 - x0, y1 - y0
        fill = len(patch.cells) / ((across // _CELL) * (down // _CELL))
        shaped = _FACE_SHAPE[0] <= down / across <= _FACE_SHAPE[1]
        large = min(across, down) >= _FACE_LEAST
        share = across * down / (crop.width * crop.height)
        if shaped and large and fill >= _FACE_FILL and share >= _FACE_SHARE:
            corner = max(left, 0), max(top, 0)
            yield (
                (corner[0] + x0, corner[1] + y0, corner[0] + x1, corner[1] + y1),
                SpotKind.FACE,
            )
