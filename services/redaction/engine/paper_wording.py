"""What a paper must say, for the verifier: its source's words, with the chosen labels."""

from __future__ import annotations

import re
from bisect import bisect_right
from collections.abc import Iterator, Sequence

from services.redaction.domain.guesses import replace_guesses
from services.redaction.domain.papers import Paper
from services.redaction.domain.reader_notes import list_notes
from services.redaction.domain.reading import Reading
from services.redaction.domain.spans import Replacement
from services.redaction.editions.apply import is_withheld
from services.redaction.editions.paper_outline import Role, make_outline

RIGHT_TO_LEFT = re.compile("[\u0590-\u08ff\ufb1d-\ufefc]")
_OTHER_SCRIPT = re.compile("[^\0-\u024f\u2000-\u206f]+")


def list_wording(reading: Reading, written: Sequence[Replacement], paper: Paper) -> list[str]:
    """The stretches of each paragraph and cell that is shown, up to a note or through a label.

    It is cut from the source's text, apart from the code that lays the paper out.
    """
    notes = [Replacement(*one, "") for one in list_notes(reading)]
    cuts: list[Replacement] = []
    for one in sorted([*replace_guesses(reading, written), *notes]):
        if cuts and one.start < cuts[-1].end:
            cuts[-1] = Replacement(cuts[-1].start, max(one.end, cuts[-1].end), "")
        else:
            cuts.append(one)
    shown = make_outline(reading, paper, written).blocks
    ranges = (
        place
        for block, role in shown
        if role is not Role.DESCRIPTION
        for place in block.cells or [(block.start, block.end)]
        if not RIGHT_TO_LEFT.search(reading.text, *place)  # a PDF has such a line in another order
    )
    stretches = (one for place in ranges for one in _cut(reading.text, *place, cuts))
    return sorted({part for one in stretches for part in _OTHER_SCRIPT.split(one) if part.strip()})


def _cut(text: str, start: int, end: int, cuts: Sequence[Replacement]) -> Iterator[str]:
    for at in range(bisect_right(cuts, start, key=lambda one: one.end), len(cuts)):
        if (cut := cuts[at]).start >= end:
            break
        is_here = start <= cut.start and text[cut.start : min(cut.end, end)].strip()
        yield text[start : cut.start] + (cut.text if is_here and not is_withheld(cut) else "")
        start = cut.end
    yield text[start:end]
