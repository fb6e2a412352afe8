"""A reading cut up for showing: blocks, and in them what is proposed, decided or plain."""

import re
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from itertools import pairwise

from services.redaction.domain.copies.comparison import apply_within
from services.redaction.domain.copies.guesses import join_notes, replace_guesses
from services.redaction.domain.marks.looks import Look
from services.redaction.domain.reading.model import Block, Reading
from services.redaction.domain.reading.pagination import Pagination
from services.redaction.domain.records import Proposal
from services.redaction.domain.spans import Replacement

Withheld = tuple[int, int, Look]
"""The start, the end and the look of a withheld passage."""


@dataclass(frozen=True, slots=True)
class Piece:
    """A stretch of text; ``proposal`` when something is proposed for it."""

    text: str
    proposal: Proposal | None = None
    look: Look | None = None
    """Without a proposal, the look of the withheld passage that it lies in."""


@dataclass(frozen=True, slots=True)
class Shown:
    """One block with its pieces; a table row has several cells."""

    kind: str
    level: int
    cells: tuple[tuple[Piece, ...], ...]


def screens(reading: Reading) -> int:
    """In how many pages a reading is shown."""
    return len(Pagination(reading).pages)


def _blocks(reading: Reading, screen: int) -> Sequence[Block]:
    pages = Pagination(reading).pages
    return pages[screen - 1].blocks if 1 <= screen <= len(pages) else ()


def shown_blocks(
    reading: Reading, proposals: Sequence[Proposal], screen: int, withheld: Sequence[Withheld] = ()
) -> tuple[Shown, ...]:
    """The blocks of one page (from 1), with proposals in place; none of a printed page."""
    blocks = _blocks(reading, screen)
    if not blocks:
        return ()
    near = [p for p in proposals if p.end > blocks[0].start and p.start < blocks[-1].end]
    return shown(reading, blocks, near, withheld)


def shown(
    reading: Reading,
    blocks: Sequence[Block],
    proposals: Sequence[Proposal],
    withheld: Sequence[Withheld] = (),
) -> tuple[Shown, ...]:
    """Some blocks of a reading, with proposals in place."""
    return tuple(_shown(block, reading.text, proposals, withheld) for block in blocks)


def on_screen(reading: Reading, proposals: Sequence[Proposal], screen: int) -> list[Proposal]:
    """The proposals that begin or end on one page."""
    at = Pagination(reading).number_at
    return [p for p in proposals if screen in {at(p.start), at(p.end - 1)}]


def _shown(
    block: Block, text: str, proposals: Sequence[Proposal], withheld: Sequence[Withheld]
) -> Shown:
    ranges = block.cells or ((block.start, block.end),)
    cells = tuple(tuple(_pieces(text, start, end, proposals, withheld)) for start, end in ranges)
    return Shown(str(block.kind), block.level, cells)


def _pieces(
    text: str, start: int, end: int, proposals: Sequence[Proposal], withheld: Sequence[Withheld]
) -> Iterator[Piece]:
    at = start
    for proposal in proposals:
        if proposal.end <= at or proposal.start >= end:
            continue
        if proposal.start > at:
            yield from _cut_at_passages(text, at, proposal.start, withheld)
        stop = min(proposal.end, end)
        if stop <= max(at, proposal.start):
            continue
        yield Piece(text[max(at, proposal.start) : stop], proposal)
        at = stop
    if at < end:
        yield from _cut_at_passages(text, at, end, withheld)


def _cut_at_passages(
    text: str, start: int, end: int, withheld: Sequence[Withheld]
) -> Iterator[Piece]:
    """Yield a stretch without proposals, cut where a withheld passage begins or ends."""
    edges = {edge for passage in withheld for edge in passage[:2] if start < edge < end}
    for first, last in pairwise(sorted({start, end, *edges})):
        looks = [look for begins, ends, look in withheld if begins <= first < ends]
        strictest = Look.HIDDEN if Look.HIDDEN in looks else next(iter(looks), None)
        yield Piece(text[first:last], look=strictest)


def previewed(reading: Reading, made: Sequence[Replacement]) -> str:
    """The text as the recipient will read it."""
    parts, at = [], 0
    for item in replace_guesses(reading, made):
        parts += [reading.text[at : item.start], item.text]
        at = item.end
    return join_notes("".join([*parts, reading.text[at:]]))


def context_of(reading: Reading, proposal: Proposal, around: int = 40) -> tuple[str, str, str]:
    """What stands before, in and after a proposal, on one line, cut between words."""
    return around_of(reading, proposal.start, proposal.end, around=around)


def page_of(reading: Reading, start: int) -> int:
    """The number of the page where a place of the text stands; 0 where there are no pages."""
    return next((page.number for page in reading.pages if page.start <= start < page.end), 0)


def top_of(reading: Reading, number: int) -> int:
    """Where the text of a page begins."""
    pages = Pagination(reading).pages
    return pages[number - 1].start if 1 <= number <= len(pages) else 0


def number_of(reading: Reading, start: int) -> int:
    """The page on which a place of the text is shown."""
    return Pagination(reading).number_at(start)


def around_of(
    reading: Reading,
    start: int,
    end: int,
    made: Sequence[Replacement] = (),
    around: int = 40,
) -> tuple[str, str, str]:
    """The same for any place of the text, as a recipient reads it after ``made``."""
    text = reading.text
    first, last = max(0, start - around), min(len(text), end + around)
    before, after = (_flat(apply_within(text, made, *one)) for one in ((first, start), (end, last)))
    if first and not text[first - 1].isspace() and " " in before:
        before = before.partition(" ")[2]
    if last < len(text) and not text[last].isspace() and " " in after:
        after = after.rpartition(" ")[0]
    return (
        f"…{before}" if first else before.lstrip(),
        _flat(apply_within(text, made, start, end)),
        f"{after}…" if last < len(text) else after.rstrip(),
    )


def _flat(text: str) -> str:
    return re.sub(r"\s+", " ", text)
