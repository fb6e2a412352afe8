"""What a withheld passage takes from an edition besides its words.

On a page it takes the room between and beside its lines, where handwriting, a drawing or words that
no machine read may stand. In typeset text it takes its table rows, which would tell its length.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import replace
from itertools import groupby
from operator import attrgetter

from services.redaction.domain.decisions import Covered
from services.redaction.domain.reading import Block, BlockKind, Page, Reading, Word
from services.redaction.domain.spans import Replacement
from services.redaction.editions.pixels import REMOVED, Region

NOTHING_SHOWN = "The whole of this file is withheld from this copy."
_CLEAR = 1.5  # points between a cover and a word that stays


def in_place_of_all(reading: Reading, mark: str) -> tuple[Reading, list[Replacement]]:
    """The text and the label of an edition that shows nothing of its source."""
    text = f"{mark} {NOTHING_SHOWN}"
    blocks = (Block(BlockKind.PARAGRAPH, 0, len(text)),)
    return Reading(reading.file_type, text, blocks), [Replacement(0, len(mark), mark)]


def without_blocks(reading: Reading, withheld: Sequence[Replacement]) -> Reading:
    """The reading without the blocks that lie inside a passage, after its first visible one."""
    text = reading.text
    after_first_character = Covered(
        (passage.end - len(text[passage.start : passage.end].lstrip()) + 1, passage.end)
        for passage in withheld
    )
    blocks = [b for b in reading.blocks if not after_first_character.holds(b.start, b.end)]
    return replace(reading, blocks=tuple(blocks))


def with_covers(
    reading: Reading,
    withheld: Sequence[Replacement],
    drawn: Sequence[Region],
    chosen_pictures: Sequence[Region] | None = None,
) -> list[Region]:
    """The boxes that people drew, and covers over the passages; a box under one loses its label.

    A cover over a passage keeps clear of the ``chosen_pictures``.
    """
    covers = [
        box
        for passage in withheld
        for page in reading.pages
        for box in _covers(page, passage, chosen_pictures)
    ]
    boxes = [
        replace(box, label="")
        if any(c.page == box.page and c.meets(box) for c in covers)
        else replace(box, label=box.label or REMOVED)
        for box in drawn
    ]
    return [*boxes, *covers]


def _covers(
    page: Page, passage: Replacement, chosen_pictures: Sequence[Region] | None
) -> Iterator[Region]:
    if page.end < passage.start or passage.end < page.start:
        return
    words = sorted(page.words, key=attrgetter("line"))
    inside = {word for word in words if passage.start <= word.start and word.end <= passage.end}
    staying = [word for word in words if word not in inside]
    # A chosen picture stays as a word does.
    pictures = [picture for picture in chosen_pictures or () if picture.page == page.number]
    staying += [Word(-1, -1, box.x0, box.y0, box.x1, box.y1, -1) for box in pictures]
    if not staying and (inside or passage.start < page.start <= page.end < passage.end):
        yield Region(page.number, 0, 0, page.width, page.height, passage.text)
        return
    runs: list[list[Word]] = []
    for _, group in groupby(words, attrgetter("line")):
        line = list(group)
        if not inside.issuperset(line):
            continue
        if runs and _free(_around(page, runs[-1] + line, ""), staying):
            runs[-1] += line
        else:
            runs.append(line)
    for run in runs:
        yield from _fitted(run, page, passage, staying)


def _around(page: Page, parts: Sequence[Word], label: str) -> Region:
    x0, y0 = min(one.x0 for one in parts), min(one.y0 for one in parts)
    x1, y1 = max(one.x1 for one in parts), max(one.y1 for one in parts)
    return Region(page.number, max(0, x0), max(0, y0), x1, y1, label)


def _free(box: Region, staying: Sequence[Word]) -> bool:
    """Whether no word that stays is level with the box and in it: lines may touch."""
    return not any(
        box.y0 < (word.y0 + word.y1) / 2 < box.y1 and box.x0 < word.x1 and word.x0 < box.x1
        for word in staying
    )


def _fitted(
    run: Sequence[Word],
    page: Page,
    passage: Replacement,
    staying: Sequence[Word],
) -> Iterator[Region]:
    """From edge to edge where no word stays beside it, and clear of the lines above and below.

    A passage that began before these lines, or goes on after, takes all up to the nearest word:
    an answer may be written by hand there.
    """
    close = _around(page, run, passage.text)
    wide = replace(close, x0=0, x1=page.width)
    box = wide if _free(wide, staying) else close
    near = [word for word in staying if box.x0 < word.x1 and word.x0 < box.x1]
    middle = (box.y0 + box.y1) / 2
    above = max((w.y1 + _CLEAR for w in near if w.y0 + w.y1 < 2 * middle), default=0)
    below = min((w.y0 - _CLEAR for w in near if w.y0 + w.y1 >= 2 * middle), default=page.height)
    first, last = min(word.start for word in run), max(word.end for word in run)
    top = above if passage.start < first - 1 else max(above, box.y0 - _CLEAR)
    bottom = below if last + 1 < passage.end else min(below, box.y1 + _CLEAR)
    if top < bottom and box.x0 < box.x1:
        yield replace(box, y0=top, y1=bottom)
