"""What a page edition is made from: rendered pixels as pictures, and regions a person drew."""

from collections.abc import Sequence
from dataclasses import dataclass

from PIL import Image

from services.redaction.domain import records
from services.redaction.domain.reading.model import Page, Reading, Spot, Word
from services.redaction.editions.pdfs.writer import Placed
from services.redaction.imaging.pixels import tinted
from services.redaction.readers.host.client import RenderedPage
from shared.domain.errors import Invalid

REMOVED = "Removed"
_SLACK_PX = 2
_SLIVER, _EDGE = 0.1, 0.25  # of a word's height: what a box may take of its ends, and of its top


@dataclass(frozen=True, slots=True)
class Region:
    """A box a person drew on a page, in points from the top left; everything in it is covered."""

    page: int
    x0: float
    y0: float
    x1: float
    y1: float
    label: str = ""

    def is_inside(self, other: Region) -> bool:
        """Whether a larger box of the same page covers all of it."""
        room = self.x0 - other.x0, self.y0 - other.y0, other.x1 - self.x1, other.y1 - self.y1
        return min(room) >= 0 and any(room)

    def meets(self, box: Region | Placed | Word | Spot) -> bool:
        """Whether it overlaps another box of the same page."""
        return self.x0 < box.x1 and box.x0 < self.x1 and self.y0 < box.y1 and box.y0 < self.y1

    def cuts(self, word: Word) -> bool:
        """Whether it hides so much of a word that this might be misread, or all of it."""
        across, down = _measure_core(word)
        within = self.x0 < word.x1 - across and word.x0 + across < self.x1
        return within and self.y0 < word.y1 - down and word.y0 + down < self.y1

    def hides(self, word: Word) -> bool:
        """Whether it leaves no more than the edges of a word."""
        across, down = _measure_core(word)
        within = self.x0 <= word.x0 + across and word.x1 - across <= self.x1
        return within and self.y0 <= word.y0 + down and word.y1 - down <= self.y1


def _measure_core(word: Word) -> tuple[float, float]:
    """How far inside a word's box, across and down, the part begins that it is read by."""
    wide, high = word.x1 - word.x0, word.y1 - word.y0
    return _SLIVER * min(high, wide), _EDGE * min(high, wide)


def as_image(pixels: RenderedPage, page: Page) -> Image.Image:
    """The pixels as a picture of its own, without any metadata, grey unless there is colour.

    Raises:
        Invalid: ``pages-do-not-match`` when number, size or amount of pixels is not the page's.
    """
    wide, high = page.width * pixels.dpi / 72, page.height * pixels.dpi / 72
    size = pixels.width_px, pixels.height_px
    if (
        pixels.number != page.number
        or abs(pixels.width_px - wide) > _SLACK_PX
        or abs(pixels.height_px - high) > _SLACK_PX
        or len(pixels.pixels) not in {size[0] * size[1], 3 * size[0] * size[1]}
    ):
        raise Invalid(
            "pages-do-not-match", "A rendered page is not the page that was read.", page=page.number
        )
    image = Image.frombytes(pixels.mode, size, pixels.pixels)
    return image if pixels.mode == "L" or tinted(image) else image.convert("L")


def cover_spot(spot: Spot | records.Spot) -> Region:
    """A box over a region that nobody has looked at, labelled with its kind."""
    return Region(spot.page, spot.x0, spot.y0, spot.x1, spot.y1, spot.kind.capitalize())


def _shows_picture(reading: Reading, page: Page, regions: Sequence[Region]) -> bool:
    """Whether a page has pictures, unless they were offered as regions and are all covered."""
    if not page.has_images:
        return False
    boxes = [region for region in regions if region.page == page.number]
    spots = [spot for spot in reading.spots if spot.page == page.number]
    if not spots:
        return True
    return not all(_is_under_a_box(spot, boxes) for spot in spots)


def _is_under_a_box(spot: Spot, boxes: Sequence[Region]) -> bool:
    for box in boxes:
        holds_across = box.x0 <= spot.x0 and spot.x1 <= box.x1
        holds_down = box.y0 <= spot.y0 and spot.y1 <= box.y1
        if holds_across and holds_down:
            return True
    return False
