"""What a withheld passage takes from an edition besides its words.

On a page it takes the room between and beside its lines, where handwriting, a drawing or words that
no machine read may stand. In typeset text it takes its table rows, which would tell its length.
"""

from collections.abc import Iterator, Sequence
from dataclasses import replace
from itertools import groupby
from operator import attrgetter

from services.redaction.domain.passages.running_margins import RunningMargins
from services.redaction.domain.ranges import Covered
from services.redaction.domain.reading.model import Block, BlockKind, Page, Reading, Word
from services.redaction.domain.spans import Replacement
from services.redaction.domain.withholding.withheld import WITHHELD
from services.redaction.editions.pages.drawing.pixels import REMOVED, Region

NOTHING_SHOWN = "The whole of this file is withheld from this copy."
NOT_CHOSEN = WITHHELD.strip("[]")
"""The label of the box over a picture that nobody chose."""
_NO_MARGINS = RunningMargins()
_CLEAR = 1.5  # points between a cover and a word that stays


def in_place_of_all(reading: Reading, mark: str) -> tuple[Reading, list[Replacement]]:
    """The text and the label of an edition that shows nothing of its source."""
    text = f"{mark} {NOTHING_SHOWN}"
    blocks = (Block(BlockKind.PARAGRAPH, 0, len(text)),)
    return Reading(reading.file_type, text, blocks), [Replacement(0, len(mark), mark)]


def without_blocks(reading: Reading, withheld: Sequence[Replacement]) -> Reading:
    """The reading without the blocks that lie inside a passage, after its first visible one.

    A passage without a mark needs no block to hold one.
    """
    text = reading.text
    ranges = []
    for passage in withheld:
        first_character = passage.end - len(text[passage.start : passage.end].lstrip())
        ranges.append((first_character + 1 if passage.text else passage.start, passage.end))
    gone = Covered(ranges)
    blocks = [block for block in reading.blocks if not gone.holds(block.start, block.end)]
    return replace(reading, blocks=tuple(blocks))


def with_covers(
    reading: Reading,
    withheld: Sequence[Replacement],
    drawn: Sequence[Region],
    chosen_pictures: Sequence[Region] | None = None,
    margins: RunningMargins = _NO_MARGINS,
) -> list[Region]:
    """The boxes that people drew, and covers over the passages; a box under one loses its label.

    A cover over a passage keeps clear of the ``chosen_pictures``. One that hides nothing but
    the running ``margins`` has no label.
    """
    running = Covered(margins.blocks)
    covers = [
        box
        for passage in withheld
        for page in reading.pages
        for box in _covers(page, passage, chosen_pictures, running)
    ]
    logos = [box for box in drawn if is_over_logo(box, margins)]
    boxes = []
    for box in drawn:
        above = [cover for cover in covers if cover.page == box.page and cover.meets(box)]
        if box.label == NOT_CHOSEN:
            # A picture that reaches into a footer is still a gap, and something must say so.
            above = [cover for cover in above if cover.label]
        is_in_logo = any(logo.page == box.page and box.is_inside(logo) for logo in logos)
        is_unlabelled = above or box in logos or is_in_logo
        boxes.append(replace(box, label="" if is_unlabelled else box.label or REMOVED))
    return [*boxes, *covers]


def is_over_logo(box: Region, margins: RunningMargins) -> bool:
    """Return whether a box hides a running logo that nobody chose."""
    return any(
        box == Region(logo.page, logo.x0, logo.y0, logo.x1, logo.y1, NOT_CHOSEN)
        for logo in margins.logos
    )


def _covers(
    page: Page, passage: Replacement, chosen_pictures: Sequence[Region] | None, running: Covered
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
        if not all(running.holds(word.start, word.end) for word in run):
            yield from _fitted(run, page, passage, staying)
        elif chosen_pictures is None:
            yield from _fitted(run, page, replace(passage, text=""), staying)
        else:
            # All that nobody chose is erased anyway. A cover from the last line down to the footer
            # would look as if it hid half a page.
            start, end = min(word.start for word in run), max(word.end for word in run)
            yield from _fitted(run, page, Replacement(start, end, ""), staying)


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
