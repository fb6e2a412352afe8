"""A file's tables as one audience may read them, by the decisions that made its edition."""

from __future__ import annotations

import json
import re
from bisect import bisect_left
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass, field, replace

from services.redaction import pipeline
from services.redaction.chronology.tables import Line, row_blocks
from services.redaction.chronology.when import read_when
from services.redaction.domain.decisions import Covered
from services.redaction.domain.labels import Labeller
from services.redaction.domain.passages import is_everything, with_withheld
from services.redaction.domain.reading import Reading
from services.redaction.domain.spans import BY_HAND, Category, Replacement
from services.redaction.editions.apply import edited_blocks
from services.redaction.editions.table_edition import shown_cell

HIDDEN, BIRTH = "hidden", "birth"
COVERED = "[Covered]"
_OPENING = 40  # letters by which a row is known on a page


@dataclass(frozen=True, slots=True)
class Copy:
    """A line for each line of the file; one that is withheld whole has no cells.

    ``guarded`` has, by "line column", the cells whose date or time must not be worked out: they
    are ``HIDDEN``, or a ``BIRTH``. ``kept`` has, by line, the words that people decided to leave.
    """

    lines: Sequence[Line]
    guarded: dict[str, str] = field(default_factory=dict)
    kept: dict[str, list[str]] = field(default_factory=dict)

    def to_bytes(self) -> bytes:
        """For sealing."""
        return json.dumps([self.lines, self.guarded, self.kept], ensure_ascii=False).encode()

    @classmethod
    def from_bytes(cls, data: bytes) -> Copy:
        """What ``to_bytes`` was given."""
        lines, guarded, kept = json.loads(data)
        return cls(list(map(Line._make, lines)), guarded, kept)


def copy_of(
    reading: Reading, lines: Sequence[Line], wanted: pipeline.Wanted, labeller: Labeller
) -> Copy:
    """The ``lines`` of the reading, without what its edition takes out, withholds or covers."""
    if is_everything(wanted.withheld):
        return Copy([line._replace(cells=()) for line in lines])
    covers = list(_covered(reading, wanted))
    made = with_withheld(reading.text, pipeline.written(reading, wanted, labeller), covers)
    blocks = row_blocks(reading)
    withheld = Covered((one.start, one.end) for one in wanted.withheld)
    by_hand = [(one.start, one.end) for one in wanted.spans if one.detector == BY_HAND]
    hidden = Covered([*by_hand, *((one.start, one.end) for one in (*wanted.withheld, *covers))])
    births = Covered((s.start, s.end) for s in wanted.spans if s.category is Category.DATE_OF_BIRTH)
    kept, copy = sorted(wanted.kept), Copy([])
    edited = edited_blocks(replace(reading, blocks=tuple(blocks)), made)
    shown = []
    for at, (line, block, cut) in enumerate(zip(lines, blocks, edited, strict=True)):
        stays = any(p.text.strip() for cell in cut.cells for p in cell if not p.label)
        gone = not stays and withheld.touches(block.start, block.end)
        shown.append(
            line._replace(cells=[] if gone else [shown_cell(c).strip() for c in cut.cells])
        )
        for column, (start, end) in enumerate(block.cells):
            if end > start and hidden.touches(start, end):
                copy.guarded[f"{at} {column}"] = HIDDEN
            elif births.touches(start, end) and read_when(line.cells[column]).start:
                copy.guarded[f"{at} {column}"] = BIRTH
        own = kept[bisect_left(kept, (block.start, 0)) : bisect_left(kept, (block.end, 0))]
        if own and not gone:
            left = " ".join(shown[-1].cells)
            words = (reading.text[start:end] for start, end in own)
            copy.kept[str(at)] = [one for one in words if one in left]
    return replace(copy, lines=shown)


def _covered(reading: Reading, wanted: pipeline.Wanted) -> Iterator[Replacement]:
    """The words under the boxes that were drawn on pages; neighbours as one."""
    under = sorted(
        (word.start, word.end)
        for box in wanted.regions
        for page in reading.pages[box.page - 1 : box.page]
        for word in page.words
        if word.x0 < box.x1 and box.x0 < word.x1 and word.y0 < box.y1 and box.y0 < word.y1
    )
    first, last = under[0] if under else (0, 0)
    for start, end in under:
        if start > last and reading.text[last:start] != " ":
            yield Replacement(first, last, COVERED)
            first = start
        last = max(last, end)
    if under:
        yield Replacement(first, last, COVERED)


def on_pages(copy: Copy, pages: Iterable[str]) -> Copy:
    """The copy with each line's page in an edition that was laid out anew, by the pages' text.

    Lines are looked for in their order; one that is not found is put with the line before it.
    """
    ends, texts = [0], []
    for page in pages:
        texts.append(_letters(page))
        ends.append(ends[-1] + len(texts[-1]))
    whole, at, lines = "".join(texts), 0, []
    for line in copy.lines:
        letters = _letters("".join(line.cells))
        # A page may end inside a row, and then its first cell is all that stands together.
        first = _letters(next(filter(None, line.cells), ""))
        reach = at + max(map(len, texts[:3]), default=0) * 4 + 4 * len(letters)
        found = whole.find(letters[:_OPENING], at, reach) if letters else -1
        for opening, end in ((first[:_OPENING], reach), (letters[:_OPENING], len(whole))):
            found = whole.find(opening, at, end) if found < 0 and opening else found
        at = found + 1 if found >= 0 else at
        lines.append(line._replace(page=max(1, bisect_left(ends, at))))
    return replace(copy, lines=lines)


def _letters(text: str) -> str:
    return re.sub(r"[\W_]+", "", text)
