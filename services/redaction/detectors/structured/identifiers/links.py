"""Where a web address ends that a line's end has cut, and pieces of one that stand by themselves.

By the time detectors see a text, a break may have become a space. So what follows a link is judged
by its look: the less it looks like a link, the more must speak for a cut.
"""

import re
from collections.abc import Iterator
from urllib.parse import unquote

from services.redaction.detectors.scoring.vocabulary import ordinary
from shared.text.date_names import SHORT_MONTH

_LONG = 40  # characters: a shorter link has not filled a line
_LONGEST = 2000
_NEXT = re.compile(
    rf"(?P<marks>[.,;:!?'()]{{0,3}})(?P<gap>[ \n]?)(?P<piece>[^\s<>\"\[\]]{{1,{_LONGEST}}})"
    r"(?<![.,;:!?'()])"
)
_ESCAPE = re.compile(r"%(?:[2357][0-9A-Fa-f]|40)")  # of a sign, not a letter
_QUERY = re.compile(rf"(?:(?<!\d)|\A[^A-Za-z]*[A-Za-z]\S*){_ESCAPE.pattern}|[?&][\w.-]+=")
_OPEN = re.compile(r"(?:%(?:25)?(?:\w?|20|2B)|[&_+-])\Z")
_ANOTHER = re.compile(r"(?i)\(?(?:[a-z]+://|www\.)|[\w.'+-]+@[\w-]+\.|\d\d?[/.-]\w+[/.-]\d+\Z")
_JOINT = re.compile(r"[/=&?#_+.%-]+")
_LINKLIKE = re.compile(r"[/.&_=-]\w|.*\w=")
_ENDING = re.compile(r"\.(?:pdf|docx?|xlsx?|html?|aspx?|php|com|org|uk)\Z")
_SENTENCE_ENDS = re.compile(rf"\.?(?:\n|\Z)| (?!(?i:{SHORT_MONTH}))[A-Z][a-z]")
_WORD = re.compile(r"[A-Za-z]{3}")
_CHUNK = re.compile(rf"[^\s<>\"\[\](),;]{{0,{_LONGEST}}}")


def follow_link(text: str, start: int, end: int) -> int:
    """Where the link ends whose first line is the given range; it never leaves a cell."""
    while (more := _NEXT.match(text, end)) and _goes_on(text[start:end], more):
        end = more.end()
    return end


def _goes_on(link: str, more: re.Match[str]) -> bool:
    marks, gap, piece = more.groups()
    if not gap:  # a bracket or an apostrophe, which a file's name may hold
        return "%" in link or bool(_QUERY.search(piece))
    if _ANOTHER.match(piece) and not link.endswith("="):
        return False
    if _QUERY.search(piece) or _OPEN.search(link + marks):
        return True
    may_be_cut = len(link) >= _LONG or (link + marks).endswith(("/", "."))
    return may_be_cut and marks in {"", ".", "?", "'", ")"} and _is_tail(link, more)


def _is_tail(link: str, more: re.Match[str]) -> bool:
    """Whether what follows a link that may be cut is rather its end than a word or a number."""
    marks, _, piece = more.groups()
    parts = _JOINT.split(piece)
    if (
        _LINKLIKE.match(piece)
        or _ENDING.search(marks + piece)
        or (parts[2:] and _WORD.search(piece))
    ):
        return True
    if marks or len(link) < _LONG:
        return False
    if piece.isdigit() or len(piece) == 1:
        alike = link[-1] == "=" or link[-1].isdigit() == piece.isdigit()
        return alike and bool(_SENTENCE_ENDS.match(more.string, more.end()))
    return piece[0].islower() and not all(len(one) <= 1 or ordinary(one.lower()) for one in parts)


def find_encoded(text: str) -> Iterator[tuple[int, int, str]]:
    """Each range of words that percent escapes join, and what it says when decoded."""
    done = 0
    for escape in _ESCAPE.finditer(text):
        if (at := escape.start()) < done:
            continue
        before = text[max(done, at - _LONGEST) : at][::-1]
        start, done = at - _measure_chunk(before, 0), at + _measure_chunk(text, at)
        written = text[start:done].rstrip(".:!?")
        decoded = unquote(unquote(written))  # a link inside a link is encoded twice
        if _WORD.search(decoded) and _QUERY.search(written):
            yield start, start + len(written), decoded


def _measure_chunk(text: str, at: int) -> int:
    chunk = _CHUNK.match(text, at)
    return len(chunk[0]) if chunk else 0
