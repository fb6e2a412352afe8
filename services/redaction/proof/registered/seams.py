"""Registered values that the layout interrupts: at a page break, in a column or by a remark.

No line is trusted to be a header, footer or footnote: each of the last lines before a break is
joined to each of the first after it. So only what unrelated words do not spell counts: a long
number, a code or a date of birth in whole words, and a name that a hyphen divides.
"""

import re
from collections import deque
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass, field
from itertools import product

from services.redaction.proof.fold import plain, tight
from services.redaction.proof.pdfs.content_stream import Piece, group_lines, in_order
from services.redaction.proof.registered.kept import Kept
from services.redaction.proof.registered.matcher import Matcher
from services.redaction.proof.registered.needles import Needle
from services.redaction.proof.registered.numbers import LONG_FROM
from services.redaction.proof.registered.search import View, search

Seam = tuple[str, str]

_BEFORE, _AFTER = 12, 8  # lines on either side of a page break
_WORDS = 4  # of a value, on either side of a seam
_REACH = 60  # characters that hold them
_LINES_DOWN = 3  # the lines of a neighbouring column may lie between
_DIALLING = 5  # digits of "0044 (0)"
_PAGED = ("/pdf-text-2", "/pdf-text-4", "/ocr", "/text")
_BREAK = re.compile(r"\f|Page (?:\d+ of|break in) the original(?: begins in the text above)?")
_PAGE_NUMBER = re.compile(r"(?i)(?:\bpage \d+|^\W*\d\d?)(?: ?(?:of|/) ?\d+)?\W*$")
# Not any words in brackets: an edition's labels stand for something that parted the two sides.
_REMARK = re.compile(
    r"\[(?:ringed|highlighted|shaded|filled|underlined|boxed|bold|in\s|drawing|drawn"
    r"|(?:small\s)?picture|partly\s|crossed\sout|comment|an\searlier\sword)"
    r"[a-z\d\s,-]{0,60}(?:\]|:\s([^\[\]]{1,2000})\])"
)
_CUT = "\ufdd0"
_WIDE_GAP = re.compile(r" {3,}|\t")
_DIGIT = re.compile(r"\d")
_DIVIDED = re.compile(r"[^\W\d_]-\n[a-z]")


def pair_down_columns(pieces: list[Piece]) -> tuple[Seam, ...]:
    """Each stretch of text that has another beside it, with the stretch below it."""
    lines = [_split_at_gaps(line) for line in group_lines(pieces)]
    seams = []
    for at, line in enumerate(lines):
        below = [cell for lower in lines[at + 1 : at + 1 + _LINES_DOWN] for cell in lower]
        for cell in line:
            left, right = cell[0].along, cell[-1].end
            under = next((c for c in below if c[0].along < right and left < c[-1].end), None)
            if under and not (cell is line[-1] and under is below[0]):
                seams.append((in_order(cell), in_order(under)))
    return tuple(seams)


def _split_at_gaps(line: list[Piece]) -> list[list[Piece]]:
    cells: list[list[Piece]] = []
    for piece in sorted(line, key=lambda one: one.along):
        if piece.text.strip():
            if not cells or piece.along - cells[-1][-1].end > 0.8 * piece.size:
                cells.append([])
            cells[-1].append(piece)
    return cells


@dataclass(slots=True)
class _Flow:
    """The lines of a file as one extractor gives them, page after page."""

    page: int | None = 0
    recent: deque[str] = field(default_factory=lambda: deque(maxlen=_BEFORE))

    def pair_over_breaks(self, view: View) -> Iterator[Seam]:
        if view.page is None:
            self.recent.clear()
        elif view.page == self.page:
            return
        self.page = view.page
        for section in _BREAK.split(view.text):
            lines = [line for line in map(str.strip, section.splitlines()) if line]
            yield from product(self.recent, _without_page_numbers(lines[:_AFTER]))
            self.recent.extend(_without_page_numbers(lines[-_BEFORE:]))


def _without_page_numbers(lines: Iterable[str]) -> list[str]:
    return [line for line in lines if not _PAGE_NUMBER.search(line[-_REACH:])]


def _pair_typed_columns(text: str) -> Iterator[Seam]:
    above: list[str] = []
    for line in text.splitlines() if "   " in text else ():
        cells = _WIDE_GAP.split(line.rstrip())
        if above[1:]:
            yield from zip(above, cells, strict=False)
        above = cells


def _pair_around_remarks(text: str) -> Iterator[Seam]:
    cut = _REMARK.sub(rf"{_CUT}\1{_CUT}", text)
    for mark in re.finditer(f"{_CUT}+", cut):
        before = cut[max(0, mark.start() - _REACH) : mark.start()]
        yield before.replace(_CUT, " "), cut[mark.end() : mark.end() + _REACH].replace(_CUT, " ")


class SeamSearch:
    """Searches the seams of one file, whose views it is given in order."""

    def __init__(self, matcher: Matcher, kept: Sequence[Kept] = ()) -> None:
        self._matcher = matcher
        self._kept = {tight(plain(one.text)) for one in kept}
        self._flows: dict[str, _Flow] = {}

    def quote_values(self, view: View) -> Iterator[tuple[Needle, str]]:
        """Yield the same values, each with its words, which have a line break at the seam."""
        if view.raw or view.syntax:
            return
        seams = [*view.seams, *_pair_around_remarks(view.text)]
        if view.place.endswith(_PAGED):
            seams += self._flows.setdefault(view.place, _Flow()).pair_over_breaks(view)
            seams += () if view.cells else _pair_typed_columns(view.text)
        yield from self._narrow(list(dict.fromkeys(filter(None, map(_shorten, seams)))))

    def _narrow(self, seams: Sequence[Seam]) -> Iterator[tuple[Needle, str]]:
        """Halves the seams for as long as something is found among them."""
        if not seams or not self._search(" ; x ; ".join(map("\n".join, seams))):
            return
        if half := len(seams) // 2:
            yield from self._narrow(seams[:half])
            yield from self._narrow(seams[half:])
            return
        left, right = seams[0]
        across = self._search(f"{left}\n{right}") - self._search(left) - self._search(right)
        for back, on in product(range(1, _WORDS + 1), repeat=2) if across else ():
            halves = " ".join(left.split()[-back:]), " ".join(right.split()[:on])
            found = across & self._search("\n".join(halves))
            across -= found
            if not self._is_kept(*(tight(plain(one)) for one in halves)):
                words = "\n".join(halves)
                yield from ((needle, words) for needle in found if self._is_whole(needle, words))

    def _search(self, text: str) -> set[Needle]:
        return set(search(self._matcher, View("seam", text, raw=True)))

    def _is_kept(self, first: str, second: str) -> bool:
        halves = any(one.endswith(first) for one in self._kept) and second in self._kept
        return halves or any(first + second in one for one in self._kept)

    def _is_whole(self, needle: Needle, words: str) -> bool:
        """Whether the words are the value, and not the end of a date and the start of the next."""
        if needle.kind == "name":
            return " " not in needle.form and _DIVIDED.search(words) is not None
        coded = needle.kind in {"dob", "identifier"} or needle.form in self._matcher.needles.digits
        digits, own = (len(_DIGIT.findall(text)) for text in (words, needle.form))
        spare = _DIALLING if needle.kind == "phone" else 0
        lettered = any(map(str.isalpha, words if needle.kind == "dob" else needle.form))
        return coded and digits <= own + spare and (lettered or digits >= LONG_FROM)


def _shorten(seam: Seam) -> Seam | None:
    """The words next to a seam; None where they can be no number and no divided word."""
    left, right = seam[0][-_REACH:].split()[-_WORDS:], seam[1][:_REACH].split()[:_WORDS]
    if not left or not right or left[-1].endswith((".", "]")):
        return None
    joint = f"{left[-1]}\n{right[0]}"
    if _DIGIT.search(joint) or _DIVIDED.search(joint):
        return " ".join(left), " ".join(right)
    return None
