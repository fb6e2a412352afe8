"""Names and postcodes that are spelt out: each is joined, and read in its sentence as any word."""

import re
from bisect import bisect_right
from collections.abc import Callable, Iterator, Sequence

from services.redaction.detectors.ner.words import (
    is_everyday,
    is_given_name,
    is_listed_name,
    is_term,
)
from services.redaction.detectors.registered.naming import NAME as BY_REGISTER
from services.redaction.detectors.scoring.allow_list import public_ranges
from services.redaction.detectors.scoring.vocabulary import surname_word
from services.redaction.domain.detection.overlap import (
    DROP_BELOW,
    PEOPLE,
    READ_BY_SOME,
    SURE,
    moved,
)
from services.redaction.domain.spans import Category, Span, made_by
from shared.text.spelling import (
    Said,
    find_postcodes,
    find_runs,
    find_words,
    is_dictated,
    join,
)

RULE = "spelt_out"
_Read = Callable[[str], list[Span]]

_AROUND = 60  # characters of its line that are read with a word
_LONGEST = 40  # letters of a name
_INWARD = 3  # characters that end a postcode
_NEXT_LINE = re.compile(r"\.\n(\w+)")
_VOWEL = re.compile("[aeiouy]")
_MARKS = re.compile("[a-gu]+|[ynx]+|[ivxl]+")  # grades, answers and Roman numbers


def add_spelt_out(text: str, found: list[Span], read: _Read) -> list[Span]:
    """Return ``found`` and what the rules find in joined letters. ``read`` gives their spans.

    The last letter of a line is then no initial, which would take a plain word from the next.
    """
    spelt = list(_find(text, read))
    if not spelt:
        return found
    ends = sorted(span.end for span in spelt if _ends_a_line(text, span))

    def cut(span: Span) -> Span:
        following = bisect_right(ends, span.start)
        end = min([span.end, *ends[following : following + 1]])
        return moved(span, span.start, end) if span.category in PEOPLE else span

    return [*map(cut, found), *spelt]


def _ends_a_line(text: str, span: Span) -> bool:
    """Return whether a stop ends letters that have none, and a plain word opens the next line."""
    following = _NEXT_LINE.match(text, span.end)
    if following is None or "." in text[span.start : span.end].replace("...", ""):
        return False
    word = following[1].lower()
    return is_everyday(word) and not (is_given_name(word) or surname_word(word))


def _find(text: str, read: _Read) -> Iterator[Span]:
    runs = list(find_runs(text))
    for postcode in (part for run in runs for part in find_postcodes(run)):
        joined = join(postcode).upper()
        written = f"{joined[:-_INWARD]} {joined[-_INWARD:]}"
        found = list(_read_as(text, postcode, written, read))
        yield from (span for span in found if span.category is Category.POSTCODE)
    words = list(find_words(text)) if runs else []
    # Headings such as "R E X" are asked for first: only the last text's are remembered.
    lettered = (word[0].start for word in words if word[0].end - word[0].start == 1)
    headings = {start for start in lettered if public_ranges(text).holds(start)}
    for letters in words:
        word = join(letters)
        if len(word) > _LONGEST:
            continue
        found = list(_read_as(text, letters, word.title(), read))
        if held := [s for s in found if s.detector == BY_REGISTER and s.confidence >= SURE]:
            yield from held
            continue
        if _is_list(word) or is_term(word) or letters[0].start in headings:
            continue
        # Spaces and stops also part initials and a heading's letters, so a guess must be firm.
        least = DROP_BELOW if is_dictated(text, letters) else SURE
        yield from (span for span in found if span.confidence >= least)


def _is_list(word: str) -> bool:
    """Return whether letters stand each for itself: "A, B, D", "Y, N, Y" or "M T W T F"."""
    if is_listed_name(word):
        return False
    is_in_order = list(word) == sorted(word)
    return is_in_order or not _VOWEL.search(word) or bool(_MARKS.fullmatch(word))


def _read_as(text: str, run: Sequence[Said], written: str, read: _Read) -> Iterator[Span]:
    """Yield, over the whole run, each span that takes all of ``written`` in the run's place."""
    start, end = run[0].start, run[-1].end
    before = text[max(0, start - _AROUND) : start].rpartition("\n")[2]
    after = text[end : end + _AROUND].partition("\n")[0]
    for span in read(before + written + after):
        is_whole = span.start <= len(before) and span.end >= len(before) + len(written)
        if is_whole and span.category not in READ_BY_SOME:
            yield made_by(RULE)._make(moved(span, start, end))
