"""Words and values that a narrow cell cuts off without a hyphen, and goes on with in its next line.

"17/11/1" and "989" are no date to detection, and "Septembe" and "r" no month. But two words made
one hide a name just as well. So pieces are joined only where the first fills its column, no space
is drawn after it, and they make a date, a number, an address or a word that they are not apart.
"""

import math
import re
from collections.abc import Sequence
from functools import cache
from typing import NamedTuple

from services.redaction.detectors.wordlist import WordFile
from services.redaction.readers.base.lines import Box, Line, RawWord
from services.redaction.readers.layout.hyphens import SOFT
from shared.text.date_names import MONTHS
from shared.text.folding import fold_case

_MONTH = r"(?:[01]?\d|[A-Za-z]{3,9})"
_DAY_AND_MONTH = rf"[0-3]?\d([/.-]){_MONTH}\1"
_DATE = re.compile(rf"{_DAY_AND_MONTH}(?:19|20)\d\d|(?:19|20)\d\d([/.-])[01]\d\2[0-3]\d")
_SHORT_DATE = re.compile(rf"{_DAY_AND_MONTH}\d\d")
_NUMBER = re.compile(r"\d{10,11}|\+\d{11,13}")
_ADDRESS = re.compile(r"[\w.+'-]+@[\w-]+(?:\.[\w-]+)+")
_ADDRESS_END = re.compile(r"(?:\.\w+)+|[a-z]{1,2}|[a-z]*(?:\.[a-z]+)+")
_REFERENCE = re.compile(r"(?=.*\d)[A-Z\d/]{4,}")
_AROUND_VALUE = re.compile(r"\A(?:[A-Za-z.]{1,8}:|[(\[])|[.,;:)\]]+\Z")
_LAST_LETTERS, _FIRST_LETTERS = re.compile(r"(?<![^\W\d_])[^\W\d_]+\Z"), re.compile(r"[^\W\d_]+\b")
_MOST_PIECES, _LONGEST, _LONGEST_REFERENCE = 16, 254, 16
_PADDING, _USUAL_PADDING, _SLACK = 12.0, 5.4, 1.5  # points
_WIDE_LETTER, _CAPITAL, _LETTER, _SPACE = 0.85, 0.7, 0.6, 0.36  # of the height of a line
_STUB, _SYLLABLE = 2, 4  # letters
_SHORT_WORDS = frozenset(
    "a i am an as at be by do dr go gp he if in is it me mr ms my no of ok on or pm so to up us "
    "we".split()
)
_WORDS = (
    "common_words",
    "everyday_words",
    "care_words",
    "record_words",
    "form_words",
    "formal_words",
)
_NAMES = ("given_names", "places")
_MONTHS = frozenset(name.lower() for name in MONTHS)


class Column(NamedTuple):
    """How wide a column's widest line is, where the next column begins and its own lines end."""

    widest: float
    next_left: float = math.inf
    right: float = -math.inf


class _Signs(NamedTuple):
    """What the page says for a cut, each more than the one before.

    ``tight``: the cell has no room for one more letter. ``likely``: the page has spaces drawn where
    its lines break between words. ``sure``: one would have fitted here; else none is drawn either.
    """

    tight: bool
    likely: bool
    sure: bool


def column_of(lines: Sequence[Sequence[RawWord]], next_left: float = math.inf) -> Column:
    """The column that some lines make."""
    widest = max([line[-1].x1 - line[0].x0 for line in lines], default=0.0)
    return Column(widest, next_left, max([line[-1].x1 for line in lines], default=-math.inf))


class CutWords:
    """Judges the ends of a page's lines; ``walls`` are the upright lines drawn on it."""

    def __init__(self, lines: Sequence[Line], walls: Sequence[Box] = ()) -> None:
        self._walls = walls
        self._draws_spaces = any(word.spaced for line in lines for word in line.words)

    def gaps(self, lines: Sequence[Sequence[RawWord]], column: Column) -> dict[int, str]:
        """What stands for the break after a line, by its number, where that is not a space.

        Nothing where a word goes on. Where it only may, the break is kept: across one, the halves
        of a known name are found. Days and numbers are not always, and are across a space.
        A soft hyphen where it may be a surname: the register is asked about both readings.
        """
        gaps: dict[int, str] = {}
        at, head = 0, ""
        while at + 1 < len(lines):
            word, after = lines[at][-1], lines[at + 1][0]
            goes_on = gaps.get(at - 1) in {"", SOFT} and len(lines[at]) == 1
            head = (head if goes_on else "") + word.text
            if word.spaced or word.way or len(head) > _LONGEST:
                at += 1
            elif joined := self._value(head, lines[at : at + _MOST_PIECES], column):
                gaps |= dict.fromkeys(range(at, at + joined), "")
                head += "".join(line[0].text for line in lines[at + 1 : at + joined])
                at += joined
            else:
                if len(lines[at]) == 1 and (gap := self._gap(head, word, after, column)) != " ":
                    gaps[at] = gap
                at += 1
        return gaps

    def measure_free_room(self, word: RawWord, column: Column) -> float:
        """How much of its line is surely free behind a word: up to a wall, or the longest line."""
        walled = self._sides(word)[1] < column.next_left
        return self._room(word, column) if walled else column.right - word.x1

    def _value(self, head: str, lines: Sequence[Sequence[RawWord]], column: Column) -> int:
        """Over how many breaks a date, a number or an address goes on from the first line."""
        if len(lines[0]) > 1 and head.isalpha():
            return 0
        whole, found, full = head, 0, True
        for count, line in enumerate(lines[1:], 1):
            before, value = lines[count - 1], _bare(whole)
            if before[-1].spaced or (count > 1 and len(before) > 1) or _DATE.fullmatch(value):
                break
            fills = len(before) == 1 and self._fills(before[0], line[0], column)
            full &= fills
            whole += line[0].text
            if len(whole) > _LONGEST:
                break
            if _goes_on(value, _bare(line[0].text), _bare(whole), full=full, fills=fills):
                found = count
            elif found and "@" in value:
                break
        return found

    def _gap(self, head: str, word: RawWord, after: RawWord, column: Column) -> str:
        tail = after.text
        tight = self._is_tight(word, after, column)
        likely = bool(tight) and self._draws_spaces
        if not (head[-1].isalpha() and tail[0].isalpha()):
            return "" if likely and _is_cut_reference(_bare(head), _bare(tail)) else " "
        if tail[0].isupper() and head[-1].islower():
            return " "
        sure = likely and self._room(word, column) >= _SPACE * word.size
        signs = _Signs(bool(tight), likely, sure)
        if self._fills(word, after, column):
            if _is_cut_word(head, tail, signs):
                return ""
            if _may_be_surname(head, tail, spaces_drawn=self._draws_spaces):
                return SOFT
        return "\n" if tight or column.widest < word.x1 - word.x0 + word.size else " "

    def _fills(self, word: RawWord, after: RawWord, column: Column) -> bool:
        """Whether one more letter would have made a line wider than any that its column holds."""
        tight = self._is_tight(word, after, column)
        return column.widest < word.x1 - word.x0 + _first_width(after) if tight is None else tight

    def _is_tight(self, word: RawWord, after: RawWord, column: Column) -> bool | None:
        """Whether the cell has no room for one more letter; None where its edge is not known."""
        needed = _first_width(after)
        if column.widest >= word.x1 - word.x0 + needed:
            return False
        if self._room(word, column) < needed:
            return True
        return False if self._sides(word)[1] < column.next_left else None

    def _room(self, word: RawWord, column: Column) -> float:
        """How much of its line is free behind a word."""
        left, right = self._sides(word)
        if right < column.next_left:
            return right - min(word.x0 - left, _PADDING) - word.x1
        return column.next_left - 2 * _USUAL_PADDING - word.x1

    def _sides(self, word: RawWord) -> tuple[float, float]:
        middle = (word.y0 + word.y1) / 2
        walls = [(x0 + x1) / 2 for x0, y0, x1, y1 in self._walls if y0 <= middle <= y1]
        left = max((x for x in walls if x <= word.x0 + _SLACK), default=-math.inf)
        return left, min((x for x in walls if x >= word.x1 - _SLACK), default=math.inf)


def is_cut_date(head: str, tail: str) -> bool:
    """Whether two pieces are one date, which the first is not alone."""
    return _goes_on(_bare(head), tail, _bare(head + tail), full=False, fills=False) and (
        "@" not in head + tail
    )


def _goes_on(head: str, tail: str, whole: str, *, full: bool, fills: bool) -> bool:
    """Whether a value is whole with one more piece; ``full``: all before it filled their lines."""
    if "@" in whole:
        if _ADDRESS.fullmatch(head):
            return bool(_ADDRESS_END.fullmatch(tail)) and tail not in _SHORT_WORDS and fills
        return bool(_ADDRESS.fullmatch(whole)) and (full or not _ADDRESS.fullmatch(tail))
    if _DATE.fullmatch(whole):
        return full or not _SHORT_DATE.fullmatch(head)
    return full and bool(_NUMBER.fullmatch(whole) or _SHORT_DATE.fullmatch(whole))


def _is_cut_reference(head: str, tail: str) -> bool:
    if any(value.fullmatch(head) for value in (_DATE, _SHORT_DATE, _NUMBER)):
        return False
    short = len(head + tail) <= _LONGEST_REFERENCE
    return short and bool(_REFERENCE.fullmatch(head) and _REFERENCE.fullmatch(head + tail))


def _is_cut_word(head: str, tail: str, signs: _Signs) -> bool:
    """Whether letters on both sides of a break are one word."""
    first, second = _at_break(head, tail)
    capitals = second[:1].isupper()
    if not first or not second or (capitals and not (first + second).isupper()):
        return False
    known = _is_word(first), _is_word(second)
    if _is_word(first + second):
        return signs.tight or not all(known)
    if known[1]:
        return signs.sure and not known[0]
    if signs.likely:  # unless a long word is followed by what may be another
        return not known[0] or min(len(first), len(second)) <= _SYLLABLE + 1
    if capitals:
        return signs.tight and not known[0] and len(second) <= _STUB
    return len(second) <= _STUB or (not known[0] and (signs.tight or len(second) <= _SYLLABLE))


def _may_be_surname(head: str, tail: str, *, spaces_drawn: bool) -> bool:
    """Whether a word that is a name too may end the one before it: "Hutchin" and "son".

    After another word, as in "Moor" and "head", only a missing space speaks for it.
    """
    first, second = _at_break(head, tail)
    if not ((first + second).istitle() or (first + second).isupper()):
        return False
    is_name = len(second) > _STUB and second.lower() in _surname_words()
    return is_name and bool(first) and (spaces_drawn or not _is_word(first))


def _at_break(head: str, tail: str) -> tuple[str, str]:
    before, after = _LAST_LETTERS.search(head), _FIRST_LETTERS.match(tail)
    return before[0] if before else "", after[0] if after else ""


def _bare(piece: str) -> str:
    return _AROUND_VALUE.sub("", piece)


def _first_width(word: RawWord) -> float:
    """About how much room a word's first letter takes, rather too much."""
    letter = word.text[0]
    share = _WIDE_LETTER if letter in "mwMW@" else _CAPITAL if letter.isupper() else _LETTER
    return share * word.size + _SLACK


def _is_word(letters: str) -> bool:
    plain = fold_case(letters).encode("ascii", "ignore").decode()
    if len(plain) <= _STUB:
        return plain in _SHORT_WORDS
    named = letters[0].isupper() and (plain in _MONTHS or plain in _listed(_NAMES))
    return named or plain in _listed(_WORDS)


@cache
def _listed(lists: Sequence[str]) -> frozenset[str]:
    return frozenset(word.lower() for name in lists for word in WordFile(name).words())


@cache
def _surname_words() -> frozenset[str]:
    return _listed(("word_names",)) - WordFile("word_names").words("carry_on")
