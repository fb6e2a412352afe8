"""The words that a typeset copy must have, counted apart from the code that lays it out."""

import re
from collections import Counter
from collections.abc import Container, Sequence

from services.redaction.domain.copies.guesses import replace_guesses
from services.redaction.domain.ranges import merge_ranges
from services.redaction.domain.reading.model import BlockKind, Reading
from services.redaction.domain.reading.reader_notes import list_notes
from services.redaction.domain.reading.recognised import overlaps
from services.redaction.domain.spans import Replacement
from services.redaction.editions.pages.drawing.pixels import Region
from services.redaction.editions.typeset.diagrams import list_left_out
from services.redaction.engine.proving.paper_wording import RIGHT_TO_LEFT

_OTHER_SIGN = re.compile("[^\0-\x7f\xa3\xb0\u2013\u2014\u2018-\u201d]")
_WORD = re.compile("[a-z]+|[0-9]+")
_SHOWN_ONCE = frozenset(("Header", "Footer", "Text box"))


def count_expected_words(reading: Reading, written: Sequence[Replacement]) -> dict[str, int]:
    """How often each word in English letters, and each number, stands under no mark."""
    gone = [(one.start, one.end) for one in replace_guesses(reading, written)]
    gone += [(one.start, one.end) for shapes in list_left_out(reading, written) for one in shapes]
    pieces, at = [], 0
    for start, end in merge_ranges([*gone, *list_notes(reading)]):
        pieces += [reading.text[at:start], " " * (end - start)]
        at = end
    text, part = "".join([*pieces, reading.text[at:]]), ""
    counts, once = Counter[str](), set[str]()
    for block in reading.blocks:
        said = text[block.start : block.end]
        if block.kind is BlockKind.PART:
            part = said
        elif not RIGHT_TO_LEFT.search(said):
            if not said.isascii():
                said = " ".join(one for one in said.split() if not _OTHER_SIGN.search(one))
            (once if part in _SHOWN_ONCE else counts).update(_WORD.findall(said.lower()))
    counts.update(once)
    return dict(counts)


def _count_typed_words(
    reading: Reading, written: Sequence[Replacement], boxes: Sequence[Region], pages: Container[int]
) -> dict[str, int]:
    """The same for some pages of a page edition: their own words that no mark or box touches."""
    gone = [(replaced.start, replaced.end) for replaced in written]
    left_out = merge_ranges([*gone, *list_notes(reading), *reading.recognised])
    said = []
    for page in (page for page in reading.pages if page.number in pages):
        own_boxes = [box for box in boxes if box.page == page.number]
        for word in page.words:
            is_covered = any(box.meets(word) for box in own_boxes)
            if not is_covered and not overlaps(left_out, word.start, word.end):
                said.append(reading.text[word.start : word.end])
    plain = " ".join(text for text in said if text.isascii() or not _OTHER_SIGN.search(text))
    return dict(Counter(_WORD.findall(plain.lower())))
