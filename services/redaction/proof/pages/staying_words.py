"""Which of the words that the verifier read on a source are still shown, given what is covered.

Geometry only: that a cover hides what lies under it is shown by ``pixel_check``. A letter's place
in its word is estimated from the usual widths of letters, so one letter more or less is no finding.
"""

from bisect import bisect_left
from collections.abc import Iterable, Iterator, Sequence
from itertools import accumulate, groupby, pairwise

from PIL import Image

from services.redaction.proof.fold import plain, tight, unconfused
from services.redaction.proof.recognition.morphology import Box
from services.redaction.proof.recognition.placed_words import Word
from services.redaction.proof.registered.matcher import Matcher
from services.redaction.proof.registered.needles import Needle
from services.redaction.proof.registered.search import View, search

PLACE = "file/ocr-source"
GAP = "[X]"
"""Stands for a word that is hidden, so that its neighbours do not spell a value together."""
_HIDDEN = 0.55  # of a letter's place
_LEAST_SHOWN = 2  # letters
_WIDTHS = dict.fromkeys("iljI.,:;'!|()[]/-", 0.5) | dict.fromkeys("tfr", 0.7)
_WIDTHS |= dict.fromkeys("mwMW@", 1.5)


class StayingWords:
    """The words of one page under a mask of what is hidden; ``least`` of a letter hides it."""

    def __init__(
        self, words: Sequence[Word], mask: Image.Image, *, doubtful: bool, least: float = _HIDDEN
    ) -> None:
        self._doubtful = doubtful
        rows = bytes(mask.getprojection()[1]) if words else b""
        self._hidden = [
            (word, _find_hidden(word, mask, least))
            if any(rows[max(word.box[1], 0) : word.box[3] + 1])
            else (word, [False] * len(word.text))
            for word in words
        ]
        self.words = [
            word if sum(hidden) < min(_LEAST_SHOWN, len(hidden)) else word._replace(text=GAP)
            for word, hidden in self._hidden
        ]

    def list_views(self, page: int) -> list[View]:
        """The words that are shown whole, as a text."""
        return self._write(self.words, page)

    def find_cut_values(self, matcher: Matcher) -> Iterator[tuple[Needle, Sequence[Word]]]:
        """Values of which a cover hides only a part, with their words."""
        for _, group in groupby(enumerate(self._hidden), _key_by_number):
            words, flags = zip(*(pair for _, pair in group), strict=True)
            if not any(map(any, flags)):
                continue
            shown = sum(
                letter.isalnum() and not hidden
                for word, own in zip(words, flags, strict=True)
                for letter, hidden in zip(word.text, own, strict=True)
            )
            cut = self._search(matcher, words) if shown >= _LEAST_SHOWN else set()
            for reach in (0, 1) if cut else ():
                under = [_keep_hidden(*pair, reach) for pair in zip(words, flags, strict=True)]
                letters = tight(plain(write_lines(under)))  # some count only inside a file's name
                cut -= self._search(matcher, under)
                cut = {one for one in cut if tight(one.form) not in letters}
            for needle in sorted(cut, key=repr):
                first, last = self._narrow(matcher, needle, words)
                yield needle, words[first:last]

    def locate_values(self, matcher: Matcher) -> Iterator[Sequence[Word]]:
        """Rows of words that must be hidden too, for no value to be shown, whole or in part."""
        yield from (words for _, words in self.find_cut_values(matcher))
        left = list(self.words)
        while found := self._search(matcher, left):
            first, last = self._narrow(matcher, min(found, key=repr), left)
            row = [word for word in left[first:last] if word.text != GAP]
            if not row:
                return
            yield row
            left[first:last] = [word._replace(text=GAP) for word in left[first:last]]

    def _narrow(self, matcher: Matcher, needle: Needle, words: Sequence[Word]) -> tuple[int, int]:
        """The first shortest row of the words that holds a value which all of them hold."""

        def holds(first: int, last: int) -> bool:
            return needle in self._search(matcher, words[first:last])

        last = bisect_left(range(len(words)), True, 1, key=lambda at: holds(0, at))  # noqa: FBT003
        after = bisect_left(range(last), True, 1, key=lambda at: not holds(at, last))  # noqa: FBT003
        return after - 1, last

    def _search(self, matcher: Matcher, words: Sequence[Word]) -> set[Needle]:
        return {needle for view in self._write(words, 0) for needle in search(matcher, view)}

    def _write(self, words: Sequence[Word], page: int) -> list[View]:
        text = write_lines(words)
        texts = dict.fromkeys((text, unconfused(text)))
        return [View(PLACE, one, page, raw=self._doubtful) for one in texts if one]


def write_lines(words: Iterable[Word]) -> str:
    """The words with one space or line break after each but the last."""
    lines = groupby(words, lambda word: word.line)
    return "\n".join(" ".join(word.text for word in line) for _, line in lines)


def paint_mask(size: tuple[int, int], *layers: tuple[Iterable[Box], bool]) -> Image.Image:
    """What is hidden on a page: layer after layer of boxes that hide, or that show again."""
    mask = Image.new("L", size)
    for boxes, hides in layers:
        for box in boxes:
            mask.paste(255 * hides, box)
    return mask


def find_letter_edges(text: str) -> list[float]:
    """Where each letter of a word begins, and the last ends, as shares of its length."""
    widths = (_WIDTHS.get(letter, 1.2 if letter.isupper() else 1.0) for letter in text)
    edges = list(accumulate(widths, initial=0.0))
    return [edge / (edges[-1] or 1) for edge in edges]


def _find_hidden(word: Word, mask: Image.Image, least: float) -> list[bool]:
    left, top, right, bottom = word.box
    under = mask.crop((left, top, max(right, left + 1), max(bottom, top + 1)))
    marks = under.tobytes()
    shown = marks.count(0)
    if shown in {0, len(marks)}:
        return [not shown] * len(word.text)
    if (len(marks) - shown) * len(word.text) < len(marks) / 4:  # too little for any letter
        return [False] * len(word.text)
    hidden = []
    for start, end in pairwise(find_letter_edges(word.text)):
        x0, x1 = _slice(under.width, word.way[0], start, end)
        y0, y1 = _slice(under.height, word.way[1], start, end)
        letter = under.crop((x0, y0, x1, y1)).tobytes()
        hidden.append(letter.count(255) >= least * len(letter))
    return hidden


def _slice(length: int, way: int, start: float, end: float) -> tuple[int, int]:
    if not way:
        return 0, length
    start, end = (start, end) if way > 0 else (1 - end, 1 - start)
    first = min(round(start * length), length - 1)
    return first, max(round(end * length), first + 1)


def _key_by_number(item: tuple[int, tuple[Word, list[bool]]]) -> tuple[bool, int]:
    """Equal for the pieces in which a number is written on a line; any other word is alone."""
    at, (word, _) = item
    figures = any(map(str.isdigit, word.text))
    return figures, word.line if figures else at


def _keep_hidden(word: Word, hidden: Sequence[bool], reach: int) -> Word:
    """The word with only its hidden letters, and those within reach of one."""
    letters = (
        letter if any(hidden[max(at - reach, 0) : at + reach + 1]) else " "
        for at, letter in enumerate(word.text)
    )
    return word._replace(text="".join(letters))
