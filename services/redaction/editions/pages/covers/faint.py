"""Takes out of a scanned page what is too faint to have been read or offered to a person.

The back of a sheet shows through, mirrored and pale, with every name on it. Text recognition passes
over it and so does the search for regions, but an eye reads it. What nobody has looked at must not
go out: it is replaced by the ground it stands on. A word or spot that the reader found stays,
however pale.
"""

from collections.abc import Iterable, Sequence
from statistics import median
from typing import TYPE_CHECKING

from PIL import Image, ImageChops

from services.redaction.domain.reading.model import Page, Spot
from services.redaction.imaging.pixels import dark_on_light, find_dark_grounds

if TYPE_CHECKING:
    from services.redaction.editions.pages.drawing.ink import Mask, Shades

_FAINT, _MOST = 0.45, 80  # of the contrast of the page's words, and in shades at most
_GRAIN = 1.5  # points; five of them are wider than any stroke
_HALO = 0.5  # points of soft edge round what stays
_RULE = 20  # points to either side: a pale line so long is no writing
_SMEAR = 6.0  # points round light letters in which they lighten the ground that is found
_POINT = 2.5  # points of height: no letter is so low
_Place = tuple[slice, slice]
_SEEN = 12  # shades
_INKED, _BEYOND = 0.5, 2.0  # of the columns of a word in dark ink; points round a pale word


def without_faint(image: Image.Image, dpi: float, page: Page, spots: Iterable[Spot]) -> Image.Image:
    """A recognised page with only its ink, its rules and its ``spots``, which a person decides."""
    printed = dark_on_light(image)
    clean = _without_faint(printed, dpi, page, spots)
    return clean if printed is image else ImageChops.invert(clean)


def _without_faint(
    image: Image.Image, dpi: float, page: Page, spots: Iterable[Spot]
) -> Image.Image:
    import numpy as np  # noqa: PLC0415 - only for commands that see a scan

    from services.redaction.editions.pages.drawing.ink import grow_mask  # noqa: PLC0415

    scale = dpi / 72
    ground = _ground(image, max(round(_GRAIN * scale), 1))
    grey = np.asarray(image.convert("L"))
    depth = np.asarray(ImageChops.difference(ground.convert("L"), image.convert("L")))

    def pixels(x0: float, y0: float, x1: float, y1: float) -> tuple[int, int, int, int]:
        return int(x0 * scale), int(y0 * scale), int(x1 * scale) + 1, int(y1 * scale) + 1

    def at(box: tuple[int, int, int, int], off: int = 0) -> tuple[slice, slice]:
        left, top = max(box[0] - off, 0), max(box[1] - off, 0)
        return slice(top, max(box[3] + off, 0)), slice(left, max(box[2] + off, 0))

    boxes = [pixels(word.x0, word.y0, word.x1, word.y1) for word in page.words]
    deepest = [int(depth[at(box)].max(initial=0)) for box in boxes]
    faint = min(_FAINT * median(deepest or [255]), _MOST)
    halo, run = max(round(_HALO * scale), 1), round(_RULE * scale)
    stays, unseen = depth > int(faint), depth <= _SEEN
    level, upright = (grow_mask(~grow_mask(unseen, *way), *way) for way in ((run, 0), (0, run)))
    strokes = stays & ~level
    for box, most, dark in zip(boxes, deepest, find_dark_grounds(image, boxes, scale), strict=True):
        if dark or _is_light(grey[at(box, halo)]):  # light letters are not told from their ground
            stays[at(box, round(_SMEAR * scale))] = True
        elif np.count_nonzero(strokes[at(box)].any(axis=0)) < _INKED * (box[2] - box[0]):  # pencil
            stays[at(box, round(_BEYOND * scale))] = True
        elif most < faint / _FAINT:  # in a shadow, or printed in grey
            stays[at(box)] |= depth[at(box)] > _FAINT * most
    stays = grow_mask(stays, halo, halo) | level | upright
    _restore_words(stays, depth, [(at(box, halo), at(box, run // 2)) for box in boxes], scale)
    for spot in spots:
        stays[at(pixels(spot.x0, spot.y0, spot.x1, spot.y1))] = True
    return Image.composite(image, ground, Image.fromarray(stays))


def _is_light(shades: Shades) -> bool:
    """Whether a word's letters are lighter than the edge of its box."""
    if not shades.size:
        return False
    edge = median([*shades[0].tolist(), *shades[-1].tolist()])
    return bool(int(shades.max()) - edge > max(edge - int(shades.min()), 3 * _SEEN))


def _restore_words(
    stays: Mask, depth: Shades, words: Sequence[tuple[_Place, _Place]], scale: float
) -> None:
    """Let the pale parts of words stay, each of which is given with its surroundings.

    That is all which is darker than what shows through around the word, and any point or dash.
    """
    import cv2  # noqa: PLC0415 - as above

    ghosts = depth * ~stays
    for box, _ in words:
        ghosts[box] = 0
    for box, near in words:
        if (depth[box] * ~stays[box]).max(initial=0) <= _SEEN:
            continue
        ghost = int(ghosts[near].max(initial=0))
        stays[box] |= depth[box] > max(ghost + _SEEN, 2 * _SEEN)
        inked = (depth[box] > max(ghost // 2, 2 * _SEEN)).view("uint8")
        _, labels, stats, _ = cv2.connectedComponentsWithStats(inked)
        stays[box] |= (stats[:, cv2.CC_STAT_HEIGHT] <= _POINT * scale).take(labels.astype(int))


def _ground(image: Image.Image, grain: int) -> Image.Image:
    """The page without its strokes: paper, shadows and shaded cells."""
    closed = image.reduce(grain)
    for pick in (ImageChops.lighter, ImageChops.darker):  # a rank filter takes ten times as long
        for x, y in ((1, 0), (0, 1)) * 2:
            closed = pick(closed, pick(*(ImageChops.offset(closed, n * x, n * y) for n in (1, -1))))
    whole = (0, 0, image.width / grain, image.height / grain)
    return closed.resize(image.size, Image.Resampling.BILINEAR, whole)
