"""Words that an officer selects in one of the partnership's own papers. No I/O here.

A selection is a mark of her own, whose label says that words are withheld. A wording that she types
for it stands in the label's place, as it does for any other mark of a paper.
"""

from collections.abc import Sequence

from services.redaction.domain.case_table.terms import MarkKey
from services.redaction.domain.marks.decisions import places_of
from services.redaction.domain.records import Proposal, ProposalState
from services.redaction.domain.spans import BY_HAND
from services.redaction.domain.withholding.withheld import WITHHELD

Range = tuple[int, int]
SELECTION_LABEL = WITHHELD.strip("[]")


def is_selection(mark: Proposal | MarkKey) -> bool:
    """Return whether an officer selected a mark's words, to reword or remove them."""
    return mark.detector == BY_HAND and mark.label == SELECTION_LABEL


def find_at(text: str, words: str, start: int) -> Range | None:
    """Return the range of some words if they begin at ``start``, however they are spaced."""
    places = places_of(text[start:], words)
    if not places or places[0][0] != 0:
        return None
    return start, start + places[0][1]


def list_whole_places(text: str, words: str) -> list[Range]:
    """Return where some words stand, but not where they are part of a longer word."""
    return [place for place in places_of(text, words) if _widen_to_words(text, *place) == place]


def widen_selection(text: str, start: int, end: int, marks: Sequence[Proposal]) -> Range:
    """Return a selection with the rest of each word, and of each change, that it cuts through.

    Half a name would otherwise be left beside the officer's words, under a label of its own.
    """
    changes = [mark for mark in marks if mark.state is not ProposalState.REJECTED]
    while True:
        touched = [mark for mark in changes if mark.start < end and start < mark.end]
        first = min([start, *(mark.start for mark in touched)])
        last = max([end, *(mark.end for mark in touched)])
        widened = _widen_to_words(text, first, last)
        if widened == (start, end):
            return widened
        start, end = widened


def _widen_to_words(text: str, start: int, end: int) -> Range:
    while start > 0 and _is_inside_word(text, start):
        start -= 1
    while end < len(text) and _is_inside_word(text, end):
        end += 1
    return start, end


def _is_inside_word(text: str, position: int) -> bool:
    # Scripts without capitals may have no spaces either, and a whole clause would be one word.
    neighbours = text[position - 1 : position + 1]
    return all(sign.isdigit() or sign.lower() != sign.upper() for sign in neighbours)
