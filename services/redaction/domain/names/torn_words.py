"""The number of a line, where it stands between the two pieces of a word: "Kee-", "14 ley"."""

import re
from collections.abc import Iterator

# A reader of pages leaves no gap between capitals and a figure: "KEE-14 LEY".
_BETWEEN_PIECES = re.compile(
    r"(?:(?<=[^\W\d_][-\u2010\u00ad])[^\S\n]*\n\s*|(?<=[A-Z]-)(?=\d+\s+[A-Z]{2})"
    r"|(?<=\b[OD]['\u2019])\s+)"
    r"(?P<number>\d{1,4})[.):]?[^\S\n]+(?=[^\W\d_])"
)
_ANY_NUMBER = re.compile(r"(?<!\S)(\d{1,4})[.):]?\s")
_LEADING_NUMBER = re.compile(r"(?m)^ *(\d{1,4})[.):]?\s")
_LINE = 140  # characters, at most
_STEP = 5  # many transcripts number only every fifth line


def find_line_numbers(text: str, start: int, end: int) -> Iterator[tuple[int, int]]:
    """Yield the range of each line number inside a word, with the space on both sides of it."""
    for found in _BETWEEN_PIECES.finditer(text, start, end):
        if _is_counted(text, found):
            yield found.span()


def _is_counted(text: str, found: re.Match[str]) -> bool:
    """Return whether the lines around count up to a number. Any other may be that of a house."""
    number, (start, end) = int(found["number"]), found.span()
    line_start = max(0, start - _LINE)
    if number - 1 in map(int, _ANY_NUMBER.findall(text, line_start, start)):
        return True
    if not text[end].islower():
        return False
    if number == 1:  # each page may count anew
        return _LEADING_NUMBER.search(text, line_start, start) is not None
    around = _LEADING_NUMBER.findall(text, max(0, start - _STEP * _LINE), end + _STEP * _LINE)
    return number % _STEP == 0 and any(abs(int(other) - number) == _STEP for other in around)


def drop_line_numbers(name: str) -> str:
    """Return a name that was found, with a plain line break for each line number in it."""
    return _BETWEEN_PIECES.sub("\n", name)
