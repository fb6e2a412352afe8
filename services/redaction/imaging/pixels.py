"""Thresholds, masks and shades of a page's pixels."""

from bisect import bisect_right
from collections.abc import Iterable, Iterator
from itertools import accumulate
from operator import sub
from typing import cast

from PIL import Image, ImageChops, ImageStat

DARK_GROUND = 100
"""The shade below which a ground carries light letters."""
_GROUND = 2.0  # points around a word in which its ground shows
_LIGHT, _A_SHEET = 128, 0.1  # a shade; of a dark page: so much that is light and wide is paper
_GLANCE, _STROKES, _FURTHEST = 4, 300, 100  # pixels to one; strokes along a page; pixels
_WHITE = 254  # what rounding may leave of it
_TINT = 12  # channel difference below which a scan counts as grey


def tinted(image: Image.Image) -> bool:
    """Whether an RGB picture has colour that an eye would see."""
    red, green, blue = image.split()
    return any(_most(ImageChops.difference(red, other)) > _TINT for other in (green, blue))


def _most(band: Image.Image) -> int:
    _, most = band.getextrema()
    return int(cast("int", most))


def ground_of(image: Image.Image, box: tuple[int, int, int, int], scale: float) -> int:
    """The shade that a word stands on; its box in pixels, of which ``scale`` make a point."""
    darker = list(accumulate(shades_around(image, box, _GROUND * scale)))
    return bisect_right(darker, darker[-1] // 2) if darker[-1] else 255  # the median


def find_dark_grounds(
    image: Image.Image, boxes: Iterable[tuple[int, int, int, int]], scale: float
) -> Iterator[bool]:
    """For each word whether ``ground_of`` it is dark; quicker for all the words of a page."""
    return find_rings_below(image, boxes, _GROUND * scale, DARK_GROUND)


def find_rings_below(
    image: Image.Image, boxes: Iterable[tuple[float, float, float, float]], reach: float, level: int
) -> Iterator[bool]:
    """For each box whether the median of ``shades_around`` it is darker than a level."""
    dark = below(image.convert("L"), level)
    for box in boxes:
        outer, inner = (_cut_around(dark, box, off).tobytes() for off in (reach, 0.0))
        yield outer.count(255) - inner.count(255) > (len(outer) - len(inner)) // 2


def dark_on_light(page: Image.Image) -> Image.Image:
    """The page itself, or the negative of one in light letters, as a screen in its dark mode.

    A sheet photographed on a dark table is dark too, but what is light in it is wider than letters.
    """
    if ImageStat.Stat(page.reduce(_GLANCE).convert("L")).median[0] >= DARK_GROUND:
        return page
    light = above(page.convert("L"), _LIGHT)
    reach = min(max(max(page.size) // _STROKES, 1), _FURTHEST)
    wide = opened(light, (reach, reach)).histogram()[255]
    return page if wide > _A_SHEET * page.width * page.height else ImageChops.invert(page)


def shades_around(
    image: Image.Image, box: tuple[float, float, float, float], reach: float
) -> list[int]:
    """How many pixels of each shade of grey lie in a ring round a box; all in pixels."""
    outer, inner = (_cut_around(image, box, off).convert("L").histogram() for off in (reach, 0.0))
    return list(map(sub, outer, inner))


def _cut_around(
    image: Image.Image, box: tuple[float, float, float, float], off: float
) -> Image.Image:
    left, top = max(int(box[0] - off), 0), max(int(box[1] - off), 0)
    right = min(int(box[2] + off) + 1, image.width)
    bottom = min(int(box[3] + off) + 1, image.height)
    return image.crop((left, top, max(right, left), max(bottom, top)))


def above(grey: Image.Image, level: float) -> Image.Image:
    """White where a grey picture is lighter than a level, black elsewhere."""
    return grey.point(lambda shade: 255 * (shade > level))


def below(grey: Image.Image, level: float) -> Image.Image:
    """White where a grey picture is darker than a level, black elsewhere."""
    return grey.point(lambda shade: 255 * (shade < level))


def opened(mask: Image.Image, reach: tuple[int, int]) -> Image.Image:
    """White where a box that reaches so far to either side fits into the white."""
    cells = mask.reduce((reach[0] + 1, reach[1] + 1))  # any such box holds one of them whole
    if _most(cells) < _WHITE:
        return Image.new("L", mask.size)
    return _spread(mask, reach, eroded_first=True)


def closed(mask: Image.Image, reach: tuple[int, int]) -> Image.Image:
    """White also in the gaps that such a box does not fit into."""
    return ImageChops.invert(opened(ImageChops.invert(mask), reach))


def grown(mask: Image.Image, reach: tuple[int, int]) -> Image.Image:
    """White so many pixels further to either side, and up and down."""
    return _spread(mask, reach) if any(reach) and mask.getbbox() else mask


def _spread(
    mask: Image.Image, reach: tuple[int, int], *, eroded_first: bool = False
) -> Image.Image:
    """Dilate a mask as one long integer, a bit to a pixel: a reader's sandbox has no OpenCV."""
    row = (mask.width + 2 * reach[0]) // 8 + 1  # bytes, with a margin that parts it from the next
    inside = int.from_bytes((2**mask.width - 1).to_bytes(row, "little") * mask.height, "little")

    def dilate(bits: int) -> int:
        for far, unit in zip(reach, (1, 8 * row), strict=True):
            done = 0
            while step := min(done + 1, 2 * far - done):
                bits |= bits << step * unit
                done += step
            bits >>= far * unit
        return bits & inside

    packed = Image.frombytes("1", mask.size, mask.tobytes(), "raw", "1;8").tobytes(
        "raw", "1;R", row
    )
    bits = int.from_bytes(packed, "little") & inside
    bits = dilate(inside ^ dilate(inside ^ bits) if eroded_first else bits)
    spread = bits.to_bytes(row * mask.height, "little")
    return Image.frombytes("1", mask.size, spread, "raw", "1;R", row).convert("L")
