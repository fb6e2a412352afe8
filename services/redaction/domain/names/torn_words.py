"""The number of a line, where it stands inside a word ("Kee-", "14 ley") or a transcript."""

import re
from collections.abc import Iterator

# A reader of pages leaves no gap between capitals and a figure: "KEE-14 LEY".
_BETWEEN_PIECES = re.compile(
    r"(?:(?<=[^\W\d_][-\u2010\u00ad])[^\S\n]*\n\s*|(?<=[A-Z]-)(?=\d+\s+[A-Z]{2})"
    r"|(?<=\b[OD]['\u2019])\s+)"
    r"(?P<number>\d{1,4})[.):]?[^\S\n]+(?=[^\W\d_])"
)
_BETWEEN_LINES = re.compile(r"(?<=\S)[^\S\n]*+\n\s*+(?P<number>\d{1,4})[.):]?[^\S\n]++(?=\S)")
SPEAKER = re.compile(r"[A-Z][\w .'\u2019-]{0,24}:\s")
# A line with more cells is the row of a table.
_NUMBERED_LINE = re.compile(
    rf"(?m)^[^\S\n]*+(?P<number>\d{{1,4}})[.):]?[^\S\n]++"
    rf"(?:(?P<speaker>{SPEAKER.pattern})|(?P<first>\S))[^\t\n]*$"
)
_ANY_NUMBER = re.compile(r"(?<!\S)(\d{1,4})[.):]?\s")
_LEADING_NUMBER = re.compile(r"(?m)^ *(\d{1,4})[.):]?\s")
_LINE = 140  # characters, at most
_STEP = 5  # many transcripts number only every fifth line


def find_line_numbers(text: str, start: int, end: int) -> list[tuple[int, int]]:
    """Return the range of each line number between two words or inside one, with its spaces."""
    breaks = _BETWEEN_LINES.finditer(text, start, end)
    between = (found.span() for found in breaks if _is_in_transcript(text, found))
    return sorted({*between, *find_tears(text, start, end)})


def _is_in_transcript(text: str, found: re.Match[str]) -> bool:
    """Return whether the line before counts up to a number, and the lines are no list's items.

    Some lines of a transcript begin with who speaks, or in the middle of a sentence.
    """
    start, end = found.span()
    previous = _NUMBERED_LINE.match(text, text.rfind("\n", 0, start) + 1)
    own = _NUMBERED_LINE.match(text, text.rfind("\n", 0, end) + 1)
    if previous is None or own is None:
        return False
    around = list(_NUMBERED_LINE.finditer(text, max(0, start - _STEP * _LINE), end + _STEP * _LINE))
    number = int(own["number"])
    following = next((int(line["number"]) for line in around if line.start() > end), None)
    begins_page = number == 1 and following == number + 1
    if int(previous["number"]) + 1 != number and not begins_page:
        return False
    openings = [line["first"] for line in around if not line["speaker"]]
    speakers = len(around) - len(openings)
    return speakers > 1 or any(map(str.islower, openings))


def find_tears(text: str, start: int, end: int) -> Iterator[tuple[int, int]]:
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
    return _BETWEEN_LINES.sub("\n", _BETWEEN_PIECES.sub("\n", name))
