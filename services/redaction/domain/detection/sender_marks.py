"""What a sender blacked out or hid, as spans that start as taken out.

No detector would find such words: the sender's mark is the only sign that they are secret. The
spans overlap those of the detectors, so a name stays out when an officer shows the rest.
"""

import re
from collections.abc import Iterator
from itertools import pairwise

from services.redaction.domain.ranges import merge_ranges
from services.redaction.domain.reading.model import BlockKind, Reading
from services.redaction.domain.spans import BY_SENDER, Category, Reason, Span

BLACKED_OUT = "blacked out by the sender"
HIDDEN = "hidden by the sender"
_LEAST_WORDS = 4  # fewer occur elsewhere by chance
_MOST_SOUGHT = 200
_SECTION = re.compile(r"(?:Hidden s|S)(?:heet|lide) \d+|Other text")
_IN_ONE_CELL = re.compile(r"\S(?:[^\t]*\S)?")


def find_sender_marks(reading: Reading) -> list[Span]:
    """A span for each hidden part, each blacked-out stretch and each repeat of such a stretch."""
    black = [
        words.span()
        for stretch in merge_ranges([*reading.blacked_out, *_find_repeats(reading)])
        for words in _IN_ONE_CELL.finditer(reading.text, *stretch)
    ]
    return [
        Span(start, end, Category.OTHER, label, Reason.THIRD_PARTY, BY_SENDER, 1.0)
        for label, ranges in ((BLACKED_OUT, black), (HIDDEN, _find_hidden_parts(reading)))
        for start, end in ranges
    ]


def _find_repeats(reading: Reading) -> Iterator[tuple[int, int]]:
    """The same words without the mark, as in a quoted mail or a form field's stored value."""
    stretches = dict.fromkeys(tuple(reading.text[a:b].split()) for a, b in reading.blacked_out)
    for words in [one for one in stretches if len(one) >= _LEAST_WORDS][:_MOST_SOUGHT]:
        for found in re.finditer(r"[\s>]+".join(map(re.escape, words)), reading.text):
            yield found.span()


def _find_hidden_parts(reading: Reading) -> Iterator[tuple[int, int]]:
    """What follows a name such as "Hidden rows", and what belongs to a hidden sheet or slide."""
    blocks, within = reading.blocks, False
    parts = [at for at, block in enumerate(blocks) if block.kind is BlockKind.PART]
    for at, following in pairwise([*parts, len(blocks)]):
        name = reading.text[blocks[at].start : blocks[at].end]
        if _SECTION.fullmatch(name):
            within = name.startswith("Hidden ")
        if (within or name.startswith("Hidden ")) and at + 1 < following:
            yield blocks[at + 1].start, blocks[following - 1].end
