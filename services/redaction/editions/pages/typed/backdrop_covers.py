"""The cover over a picture that has typed words on it. On a typed page they are set over it."""

from collections.abc import Sequence
from dataclasses import asdict, dataclass

from PIL import Image

from services.redaction.domain.reading.backdrops import find_words_on_backdrop, list_words_of_lines
from services.redaction.domain.reading.model import Reading, Spot, Word
from services.redaction.domain.reading.recognised import overlaps
from services.redaction.domain.reading.typed_page import Decoration, Run, TypedWords
from services.redaction.domain.spans import Replacement
from services.redaction.editions.apply import is_withheld
from services.redaction.editions.pages.covers.in_place import DARK_COVER
from services.redaction.editions.pages.covers.regions import locate_region
from services.redaction.editions.pages.drawing.pixels import Region
from services.redaction.editions.pages.typed.pieces import BLACK
from services.redaction.editions.pages.typed.typesetting import GroundsOfFile
from services.redaction.editions.pdfs.writer import Placed

_WHITE = 0xFFFFFF
_LIGHT = 160  # the level of a colour's green above which it cannot be read on white
_ABOVE, _BELOW = 0.86, 0.24  # ems from the base line to the edges of a plate


@dataclass(frozen=True, slots=True)
class BackdropCover(Region):
    """A box that does not touch the words whose starts are ``spared``."""

    spared: frozenset[int] = frozenset()

    def meets(self, box: Region | Placed | Word | Spot) -> bool:
        """Return whether it overlaps a box that is no spared word."""
        is_spared = isinstance(box, Word) and box.start in self.spared
        return not is_spared and Region.meets(self, box)

    def cuts(self, word: Word) -> bool:
        """Return whether it hides much of a word that is not spared."""
        return word.start not in self.spared and Region.cuts(self, word)

    def hides(self, word: Word) -> bool:
        """Return whether it hides all of a word that is not spared."""
        return word.start not in self.spared and Region.hides(self, word)


def spare_words(
    reading: Reading,
    replacements: Sequence[Replacement],
    regions: Sequence[Region],
    grounds: GroundsOfFile,
) -> list[Region]:
    """Return the boxes of a copy as they are on its typed pages."""
    withheld = [(place.start, place.end) for place in replacements if is_withheld(place)]
    covers: list[Region] = []
    for box in regions:
        staying = find_words_on_backdrop(reading, box) if box.page in grounds else frozenset()
        near = list_words_of_lines(reading, box) if staying else ()
        # A caption may tell what a withheld picture shows.
        is_picture_withheld = any(overlaps(withheld, word.start, word.end) for word in near)
        # Words that are in the ground go with it, and the others could mislead without them.
        if staying and not is_picture_withheld and staying <= grounds.load_words(box.page).keys():
            covers.append(BackdropCover(**asdict(box), spared=staying))
        else:
            covers.append(box)
    return covers


def clear_backdrops(grey: Image.Image, boxes: Sequence[Region], dpi: float) -> Image.Image:
    """Return a ground as the spared words will stand on it: their pictures are plain."""
    covers = [box for box in boxes if isinstance(box, BackdropCover)]
    cleared = grey.copy() if covers else grey
    for cover in covers:
        cleared.paste(DARK_COVER, locate_region(cover, dpi))
    return cleared


def add_plates(runs: TypedWords, boxes: Sequence[Region]) -> TypedWords:
    """Return a page's runs with a plate behind the spared words, since a cover is grey."""
    plated = dict(runs)
    for cover in boxes:
        for start in cover.spared if isinstance(cover, BackdropCover) else ():
            plated[start] = tuple(map(_add_plate, runs[start]))
    return plated


def _add_plate(run: Run) -> Run:
    _, green, _ = run.colour.to_bytes(3)
    plate = Decoration(-_ABOVE * run.size, _BELOW * run.size, BLACK if green > _LIGHT else _WHITE)
    is_highlighted = any(top <= plate.top / 2 < 0 <= bottom for top, bottom, _ in run.decorations)
    return run if is_highlighted else run._replace(decorations=(plate, *run.decorations))
