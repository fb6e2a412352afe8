"""The sentence splitter.

A sentence ends with ".", "!" or "?" and any closing quotation marks, before white space. The full
stop of a title, an initial or an abbreviation ends none: "Dr. Patel", "D.O.B. 3.4.19", "b. 3 May",
"Sept. 2024". The next sentence needs no capital, since notes and messages are often typed without.
"""

import re
from collections.abc import Iterator
from enum import Enum, auto

_TITLES = frozenset({
    "capt", "cllr", "col", "const", "dc", "dci", "det", "di", "dr", "drs", "ds", "fr", "hon",
    "insp", "lt", "messrs", "miss", "mlle", "mme", "mr", "mrs", "ms", "mstr", "mx", "pc", "pcso",
    "prof", "rev", "revd", "sgt", "sr", "st", "supt", "wpc",
})  # fmt: skip
_ABBREVIATIONS = frozenset({
    "appt", "approx", "ave", "cf", "dept", "eg", "esp", "hosp", "ie", "incl", "jnr", "rd", "snr",
    "vs",
})  # fmt: skip
_BEFORE_NUMBERS = frozenset({
    "jan", "feb", "mar", "apr", "jun", "jul", "aug", "sep", "sept", "oct", "nov", "dec",
    "dob", "edd", "ext", "mob", "no", "nos", "para", "pp", "ref", "tel",
})  # fmt: skip
# Nobody has one of these as a surname, so "Child A. She was seen" is two sentences.
_OPENERS = frozenset({
    "Her", "His", "It", "She", "The", "Their", "There", "These", "They", "This", "We",
})  # fmt: skip
_SHORT = 4  # letters or digits

# Each pattern begins with a class of characters, to which the `re` module can skip quickly.
_AFTER_STOP = r"(?<![.!?]{2})[.!?]*+(?P<closers>[\"'\u201d\u2019)\]]*+)(?!\S)"
_STOPS = re.compile(rf"[.!?]{_AFTER_STOP}")
_STOPS_AND_BREAKS = re.compile(rf"[.!?\t\n](?:(?<=[\t\n])|{_AFTER_STOP})")
_WORD_BACKWARDS = re.compile(r"[\w.'\u2019]*")
_WORD_AFTER = re.compile(r"\s*[\"'\u201c\u2018(\[]?(\w*)")
_DOTTED = re.compile(r"(?:[^\W\d_]\.)*[^\W\d_]")
_QUOTED = re.compile(r"\u201c[^\u201c\u201d]{1,600}\u201d|\"[^\"]{1,600}\"")
_REACH = 12  # characters: more than any abbreviation has


class Layout(Enum):
    """What the tabs and line breaks of a text mean."""

    LINES = auto()
    """Each of them ends a sentence."""
    WRAPPED = auto()
    """A tab ends one. So does a line break, unless the sentence seems to go on in the next line."""
    PARAGRAPH = auto()
    """None of them does: the range is one paragraph or row. A quotation in it is not divided."""


def split_sentences(
    text: str, start: int = 0, end: int | None = None, *, layout: Layout = Layout.WRAPPED
) -> Iterator[tuple[int, int]]:
    """Yield the range of each sentence of ``text[start:end]``, without white space around it."""
    end = len(text) if end is None else min(end, len(text))
    for stop in (*_find_ends(text, start, end, layout), end):
        sentence = text[start:stop]
        if trimmed := sentence.strip():
            first = stop - len(sentence.lstrip())
            yield first, first + len(trimmed)
        start = stop


def find_sentence(
    text: str, start: int, end: int, reach: int, *, layout: Layout = Layout.WRAPPED
) -> tuple[int, int]:
    """Return a range widened to the sentences that it touches, by ``reach`` characters at most."""
    window = max(0, start - reach), end + reach
    for first, last in split_sentences(text, *window, layout=layout):
        if first < end and last > start:
            start, end = min(start, first), max(end, last)
    return start, end


def ends_sentence(before: str, after: str) -> bool:
    """Return whether a stop at the end of ``before`` ends a sentence, if ``after`` follows it."""
    before = before[-2 * _REACH :]
    text = f"{before} {after[:_REACH]}"
    return len(before) in _find_ends(text, 0, len(text), Layout.WRAPPED)


def _find_ends(text: str, start: int, end: int, layout: Layout) -> Iterator[int]:
    if layout is Layout.PARAGRAPH:
        yield from _find_ends_outside_quotations(text, start, end)
        return
    for found in _STOPS_AND_BREAKS.finditer(text, start, end):
        if found[0] in "\t\n":
            is_end = layout is Layout.LINES or not _is_wrapped(text, found.start())
        else:
            is_end = _is_last_stop(text, found)
        if is_end:
            yield found.end()


def _find_ends_outside_quotations(text: str, start: int, end: int) -> Iterator[int]:
    quotations = _QUOTED.finditer(text, start, end)
    quotation = next(quotations, None)
    for found in _STOPS.finditer(text, start, end):
        while quotation and quotation.end() <= found.end():
            quotation = next(quotations, None)
        is_quoted = quotation is not None and quotation.start() < found.end()
        if not is_quoted and _is_last_stop(text, found):
            yield found.end()


def _is_wrapped(text: str, offset: int) -> bool:
    """Return whether the character at ``offset`` is a line break within a sentence."""
    before, after = text[max(0, offset - 1) : offset], text[offset + 1 : offset + 2]
    if text[offset] != "\n" or before == "\n":
        return False
    return before.islower() or before == "," or after.islower()


def _is_last_stop(text: str, found: re.Match[str]) -> bool:
    """Return whether a run of stops before white space ends its sentence."""
    after = _WORD_AFTER.match(text, found.end())
    assert after is not None
    if found[0] == ".":
        backwards = text[max(0, found.start() - _REACH) : found.start()][::-1]
        before = _WORD_BACKWARDS.match(backwards)
        assert before is not None
        return not _is_abbreviation(before[0][::-1], after[1])
    if found["closers"] or found[0].endswith(".."):
        # These go on as often as not: '"Why?" she asked', "(see p. 4.) and", "well... maybe".
        return not after[1][:1].islower()
    return True


def _is_abbreviation(word: str, next_word: str) -> bool:
    """Return whether the full stop between two words belongs to the first, and ends nothing."""
    lower = word.lower()
    if next_word in _OPENERS:
        return False
    if lower in {"a.m", "p.m", "etc"}:
        return not next_word[:1].isupper()
    if lower in _TITLES or lower in _ABBREVIATIONS or _DOTTED.fullmatch(word):
        return True
    if next_word.isalpha() or not any(map(str.isdigit, next_word)):
        return False
    # Forms shorten any word before a number, and a date may be typed "14. 3. 2019".
    is_short_label = len(word) <= _SHORT and word[:1].isupper()
    is_short_number = len(word) < _SHORT and word.isdigit()
    return lower in _BEFORE_NUMBERS or is_short_label or is_short_number
