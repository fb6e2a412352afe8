"""What a hyphen at the end of a line stands for: a word that goes on, or a hyphen of its own.

A word torn in two is found by no list, and each half is easily taken for a name. Soft hyphens show
nothing and hide nothing: "paediatri-" and "cian" become one word with one between.
"""

import re
from collections.abc import Sequence
from itertools import pairwise

from services.redaction.readers.base.lines import Line

SOFT = "\u00ad"
_HYPHENS = f"-{SOFT}\u2010"
_LAST = re.compile(rf"(?<![^\W\d_])([^\W\d_]+)[{_HYPHENS}]\Z")
_FIRST = re.compile(r"[^\W\d_]+")
_WORD = re.compile(r"[^\W\d_]+(?:-[^\W\d_]+)*")
# Lines are also broken after a stroke or an at sign: inside a number, a web or an e-mail address.
_CUT_VALUE = re.compile(r"\d/ \d|\w@ [\w-]+\.\w|(?:www\.|://)\S*/ (?![A-Z][a-z]+\b)\w")
_SUSPENDED = frozenset(("and", "or", "to"))  # "pre- and post-natal"
_LABELS = frozenset("dob nhs no nos tel mob ref id".split())  # "DOB-" and then the date
_SEVERAL, _OFTEN = 3, 25
_OWN_HYPHEN = frozenset(
    "self non ex co half step well ill long short full part one two three four five six seven "
    "eight nine ten first second third multi cross face day follow drop hand mother father brother "
    "sister son daughter child family parent carer police court school health trauma time high low "
    "mid anti auto semi post pre late early single double stand check".split()
)


class Hyphens:
    """Judges the ends of a page's lines by what else stands on the page."""

    def __init__(self, lines: Sequence[Line]) -> None:
        torn = sum(
            _goes_on(before.words[-1].text, line.words[0].text) for before, line in pairwise(lines)
        )
        self._usual = torn >= _SEVERAL and torn * _OFTEN >= len(lines)
        inner = (word.text for line in lines for word in line.words[1:-1]) if torn else ()
        self._known = {one.lower() for word in inner for one in _WORD.findall(word)}

    def end(self, last: str, following: str) -> tuple[str, str]:
        """How a line's last word is written, and what parts it from the next line's first."""
        if last[-1] not in _HYPHENS:
            cut = last[-1] in "/@" and _CUT_VALUE.search(f"{last} {following}")
            return last, "" if cut else " "
        if following[0].isdigit() and _is_numbered(last[:-1]):
            return last, ""  # a date or a reference
        if last[-2:-1].isdigit():
            return last, " "
        if not _goes_on(last, following):
            return last, "\n"
        return self._between_letters(last, following)

    def _between_letters(self, last: str, following: str) -> tuple[str, str]:
        first, second = _LAST.findall(last)[0], _FIRST.findall(following)[0]
        low, lower = first.lower(), second.lower()
        if last[-1] == SOFT or low + lower in self._known:
            return last[:-1] + SOFT, ""
        if low in _OWN_HYPHEN or f"{low}-{lower}" in self._known:
            return last, ""
        if first[0].isupper() and second[0].isupper():  # "Owusu-Ansah"
            return last, ""
        if first[0].isupper():  # "Winter-bottom" may be one name, and "NHS-funded" is none
            return (last, "\n") if first.isupper() else (last[:-1] + SOFT, "")
        if self._usual and not {low, lower} <= self._known:
            return last[:-1] + SOFT, ""
        return last, "\n"


def _is_numbered(before: str) -> bool:
    """Whether figures in the next line go on with what stands before a hyphen."""
    return before[-1:].isdigit() or (before.isupper() and before.lower() not in _LABELS)


def _goes_on(last: str, following: str) -> bool:
    """Whether letters stand on both sides of a line's last hyphen."""
    if last[-1] not in _HYPHENS:
        return False
    begins = _FIRST.match(following)
    return bool(begins and _LAST.search(last) and begins[0].lower() not in _SUSPENDED)
