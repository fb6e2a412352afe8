"""Where a reading says that words are crossed out.

A name or a number of which only a part is crossed out is written twice, as it stands and as it was:
"aunt Sue [before crossing out: aunt Carol Sue]".
"""

import re
from collections.abc import Iterator
from typing import NamedTuple

from services.redaction.domain.reading.model import Reading
from services.redaction.domain.reading.reader_notes import Range, list_notes
from services.redaction.domain.reading.senders_words import blank_notes

_TWICE = "[before crossing out: "
_OPENINGS = (_TWICE, "[crossed out: ", "[partly crossed out: ")
_WORD = re.compile(r"\S+")


class WrittenTwice(NamedTuple):
    """The two ranges, the second with its note, and each word of the first with its twin."""

    stands: Range
    was: Range
    twins: list[tuple[Range, Range]]


def list_other_notes(reading: Reading) -> list[Range]:
    """All notes but those that say what is crossed out, which would else be taken as true."""
    crossed = {one for pair in _pair_notes(reading) for one in pair}
    return [note for note in list_notes(reading) if note not in crossed]


def list_written_twice(reading: Reading) -> Iterator[WrittenTwice]:
    """Each such place, in order."""
    if _TWICE not in reading.text:
        return
    text, done = blank_notes(reading.text, list_notes(reading)), 0
    for opening, closing in _pair_notes(reading):
        if reading.text.startswith(_TWICE, opening[0]):
            reach = max(done, 2 * opening[0] - closing[0])  # the first form is the shorter
            begin = max(reach, *(text.rfind(gap, reach, opening[0]) for gap in "\t\n"))
            first = list(_WORD.finditer(text, begin, opening[0]))
            twins = _match_words(first, list(_WORD.finditer(text, opening[1], closing[0])))
            stands = (twins[0][0][0] if twins else opening[0], opening[0])
            yield WrittenTwice(stands, (opening[0], closing[1]), twins)
        done = closing[1]


def _pair_notes(reading: Reading) -> Iterator[tuple[Range, Range]]:
    text, openings = reading.text, list[Range]()
    for note in list_notes(reading):
        said = text[slice(*note)]
        if said.rstrip().endswith(":"):
            openings.append(note)
        elif said == "]" and openings:
            opening = openings.pop()
            if text.startswith(_OPENINGS, opening[0]):
                yield opening, note


def _match_words(
    first: list[re.Match[str]], second: list[re.Match[str]]
) -> list[tuple[Range, Range]]:
    """From the end, as long as each word is what is left of one in the second list."""
    twins, others = [], reversed(second)
    for word in reversed(first):
        twin = next((one for one in others if _is_left_of(word[0], one[0])), None)
        if twin is None:
            break
        twins.append((word.span(), twin.span()))
    return twins[::-1]


def _is_left_of(word: str, whole: str) -> bool:
    letters = iter(whole)
    return all(letter in letters for letter in word)
