"""Whether letters and digits that spell a registered number or code are it, and not by chance.

Grouping and whatever is joined to an end make no difference to a long value. The shorter a value
is, the more often other figures spell it, and the more is asked of the place where it stands.
docs/formats/register.md has the table.
"""

import re
from collections.abc import Iterable

SHORTEST = 4  # characters; a shorter value counts as a word of its own only
MEDIUM_FROM = 6
LONG_FROM = 8  # digits, without leading zeros: too many to stand anywhere by chance
_NOTE = 2  # digits of a note's number
_REACH = 8  # characters beside a value that are looked at

_ANY_GAP = r"[\W_]*+"
_NARROW_GAP = r"[\W_]{0,3}+"
_MEDIUM_GAP = r"(?>[^\w\[\]]|_){0,3}+"  # not out of a label: "[Day 0 - 14] 0930"
_SHORT_GAP = r"(?>[^\w\[\]:\r\n\t]|_)?+"  # nor across a time of day, a line or a cell
_PDF_DATE = re.compile(r"D:\d{14}")
_WORD = re.compile(r"[A-Z]?[a-z]+|[A-Z]+")  # "atHX" and "QPand" are two
_SIGNS = re.compile(r"[\W_]+")
_DIGITS = re.compile(r"\d*")
_MORE_DIGITS = re.compile(r"[\W_]{1,3}\d")
_NO_PENCE = re.compile(r"\.0+(?!\d)")
_PART_OF_MORE = re.compile(r"[.,]?\d|[a-fA-F\d]{6}")  # of a longer number, or of a hash


def number_in(form: str, folded: str, *, syntax: bool, allowed: Iterable[str] = ()) -> bool:
    """Whether a text, whose letters and digits alone hold ``form``, has it as a value.

    ``syntax``: the text is a file format's own, full of coordinates, sizes and ids. ``allowed``
    are longer values that the audience may read, which hold this one.
    """
    for longer in allowed:
        folded = re.sub(_ANY_GAP.join(longer), " x ", folded, flags=re.IGNORECASE)
    if not form.isdigit():
        return not syntax and any(
            not _cuts_a_word(hit) and (len(form) > SHORTEST or _joined(hit) <= _NOTE)
            for hit in _hits(form, _ANY_GAP, folded)
        )
    if len(form.lstrip("0")) >= LONG_FROM:
        return any(_hits(form, _NARROW_GAP if syntax else _ANY_GAP, folded))
    if len(form) < MEDIUM_FROM:
        return not syntax and any(map(_is_short_value, _hits(form, _SHORT_GAP, folded)))
    if syntax:
        return any(map(_is_whole, _hits(form, ",?+", folded)))
    return any(_hits(form, _MEDIUM_GAP, _PDF_DATE.sub("D", folded)))


def _hits(form: str, gap: str, folded: str) -> Iterable[re.Match[str]]:
    """Every place, those that overlap included."""
    pattern, at = re.compile(gap.join(form), re.IGNORECASE), 0
    while (hit := pattern.search(folded, at)) is not None:
        yield hit
        at = hit.start() + 1


def _sides(hit: re.Match[str]) -> tuple[str, str]:
    """What stands before and after a place, each read away from it."""
    before = hit.string[max(0, hit.start() - _REACH) : hit.start()]
    return before[::-1], hit.string[hit.end() : hit.end() + _REACH]


def _joined(hit: re.Match[str]) -> int:
    """How many digits go on with digits at the two ends."""
    ends = zip((hit[0][0], hit[0][-1]), _sides(hit), strict=True)
    return sum(len(side) - len(_past_digits(side)) for end, side in ends if end.isdigit())


def _past_digits(side: str) -> str:
    return _DIGITS.sub("", side, count=1)


def _is_whole(hit: re.Match[str]) -> bool:
    before, after = _sides(hit)
    return not (_PART_OF_MORE.match(before) or _PART_OF_MORE.match(_without_pence(after)))


def _without_pence(after: str) -> str:
    return "" if _NO_PENCE.match(after) else after


def _is_short_value(hit: re.Match[str]) -> bool:
    """In one piece it may have a note's number; in groups it must be no part of a date or list."""
    groups = _SIGNS.split(hit[0])
    if len(groups) == 1:
        return _joined(hit) <= _NOTE
    before, after = map(_past_digits, _sides(hit))
    if _MORE_DIGITS.match(before) or _MORE_DIGITS.match(_without_pence(after)):
        return False
    may_have_note = len(groups[0] + groups[1]) > SHORTEST
    return _joined(hit) <= (_NOTE if may_have_note else 0)


def _cuts_a_word(hit: re.Match[str]) -> bool:
    """Whether a group at either end is only a piece of a word: "the 14th" is not E1 4TH."""
    groups = _SIGNS.split(hit[0])
    before, after = _sides(hit)
    ends = ((before[:1], before[:1] + groups[0]), (after[:1], groups[-1] + after[:1]))
    return any(beside and _WORD.fullmatch(letters) for beside, letters in ends)
