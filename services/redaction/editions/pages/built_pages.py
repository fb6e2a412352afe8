"""A finished page of a page edition, in a form that can be kept, and what decides it."""

import hashlib
import json
from collections.abc import Collection, Container, Sequence
from dataclasses import astuple, dataclass
from itertools import chain
from typing import Protocol, Self, cast

from services.redaction.domain.copies.page_changes import Move, PageChanges, Written
from services.redaction.domain.reading.model import Page, Reading, Words
from services.redaction.domain.spans import Replacement
from services.redaction.editions.pages.drawing.pixels import Region
from services.redaction.editions.pages.lines.segments import Segmenter
from services.redaction.editions.pdfs.encode import EncodedImage
from services.redaction.editions.pdfs.writer import Placed, Tags


class BuildCache(Protocol):
    """What was built of one reading before, by a hash of all else that decides it."""

    def fetch(self, keys: Collection[str]) -> Collection[str]:
        """Those of the keys that ``get`` can give. The caller builds the others."""
        ...

    def get(self, key: str) -> bytes:
        """What was built under a key that was fetched."""
        ...

    def put(self, key: str, built: bytes) -> None:
        """Offer what was built under a key that was not."""
        ...


@dataclass(frozen=True, slots=True)
class BuiltPage:
    """A page's picture, its text layer by paragraph with their tags, and what was changed."""

    image: EncodedImage
    paragraphs: Sequence[Sequence[Placed]]
    tags: Sequence[Tags]
    changes: PageChanges

    def dump(self) -> bytes:
        """One line of JSON, and then the picture's bytes."""
        image, done = self.image, self.changes
        said = (
            astuple(image)[1:], self.paragraphs, self.tags,
            done.number, done.covers, done.moves, done.written, done.shades, done.foot,
        )  # fmt: skip
        return b"%b\n%b" % (json.dumps(said).encode(), image.data)

    @classmethod
    def load(cls, dumped: bytes) -> Self:
        """The page that ``dump`` wrote."""
        said, _, data = dumped.partition(b"\n")
        image, paragraphs, tags, number, covers, moves, written, shades, foot = json.loads(said)
        changes = PageChanges(
            number,
            tuple(map(tuple, covers)),
            tuple(Move(tuple(box), *shift) for box, *shift in moves),
            tuple(Written(tuple(box), text) for box, text in written),
            tuple(shades),
            foot,
        )
        return cls(
            EncodedImage(data, *image),
            [list(map(Placed._make, words)) for words in paragraphs],
            [tuple(map(tuple, own)) for own in tags],
            changes,
        )


def hash_inputs(*inputs: object) -> str:
    """A key for a ``BuildCache``, of values whose ``repr`` says all that is in them."""
    return hashlib.sha256(ascii(inputs).encode()).hexdigest()


def hash_pages(
    reading: Reading,
    replacements: Sequence[Replacement],
    segmenter: Segmenter,
    regions: Sequence[Region],
    *,
    is_figure: bool,
    chosen_areas: Sequence[Region] | None = None,
    typed: Container[int] = (),
    marking: str = "",
) -> dict[int, str]:
    """By number, the key of each page: of its replacements, and the boxes that could meet them.

    A label is shown once, so a box on another page decides where one that runs over both stands.
    ``typed`` are the pages that have a ground.
    """
    ranges = {page.number: _find_range(page) for page in reading.pages}
    keys = {}
    for number, (start, end) in ranges.items():
        own = [replacements[index] for index in segmenter.touching(start, end)]
        first, last = (own[0].start, own[-1].end) if own else (0, 0)
        boxes = [
            box
            for box in regions
            if box.page == number or (ranges[box.page][0] < last and first < ranges[box.page][1])
        ]
        areas = chosen_areas and [area for area in chosen_areas if area.page == number]
        chosen = chosen_areas is not None, areas
        keys[number] = hash_inputs(
            "page", number, own, boxes, is_figure, chosen, number in typed, marking
        )
    return keys


def _find_range(page: Page) -> tuple[int, int]:
    """The part of the text that a page and its words have."""
    edges = [page.start, page.end, *chain.from_iterable(cast("Words", page.words).ranges())]
    return min(edges), max(edges)
