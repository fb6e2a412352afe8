"""Words of a PDF page with a line drawn through them; underlines, rules and borders are none.

They are marked in the text too, because a page edition sets every line with a label afresh,
without what was drawn on it. As in ``crossed_out``, no mark stands amid a name or a number.
"""

from collections.abc import Iterator, Sequence
from itertools import groupby

from services.redaction.readers.base.lines import Line, RawWord
from services.redaction.readers.pdfs.pdf_shapes import Stroke, WordsByHeight
from shared.office.crossed_out import PARTLY_DRAWN, WHOLLY, goes_on

_THROUGH = 0.33, 0.72  # of a word's height from its top; its base line lies at 0.8
_LETTER, _OVERSHOOT, _WATERMARK = 0.25, 2.0, 2.0  # of a word's height
_SPARED = 0.35  # of a word's height: a full stop or a comma, and hardly a letter
_SEVERAL = 3


def with_strikes(lines: Sequence[Line], strokes: Sequence[Stroke]) -> list[Line] | None:
    """The lines with what is crossed out in brackets that say so; None where nothing is."""
    page = WordsByHeight(word for line in lines for word in line.words) if strokes else None
    covered: dict[int, float] = {}
    for stroke in strokes:
        (left, _), (right, _) = stroke
        for word in _struck_by(stroke, page) if page else ():
            across = min(right, word.x1) - max(left, word.x0)
            covered[id(word)] = covered.get(id(word), 0.0) + across
    if not covered:
        return None
    written: dict[int, list[RawWord]] = {}
    for words, mark in _stretches(lines, covered):
        written[id(words[-1])] = [words[-1].close_note()]
        opening = [words[0].make_note(text) for text in mark.split()]
        written[id(words[0])] = [*opening, *written.get(id(words[0]), words[:1])]
    return [line.rewritten(lambda word: written.get(id(word), [word])) for line in lines]


def _stretches(lines: Sequence[Line], covered: dict[int, float]) -> list[tuple[list[RawWord], str]]:
    """What each pair of brackets holds and how it opens: line by line, unless a name wraps."""

    def mark(phrase: list[RawWord]) -> str:
        if not any(id(word) in covered for word in phrase):
            return ""
        lettered = [word for word in phrase if any(map(str.isalnum, word.text))]
        spared = [(w.x1 - w.x0 - covered.get(id(w), -w.size)) / max(w.size, 1.0) for w in lettered]
        return WHOLLY if max(spared, default=0.0) <= _SPARED else PARTLY_DRAWN

    found: list[tuple[list[RawWord], str]] = []
    before: RawWord | None = None
    for segment in (segment for line in lines for segment in line.segments()):
        for opening, phrases in groupby(_phrases(segment), mark):
            words = [word for phrase in phrases for word in phrase]
            if (
                found
                and found[-1][1] == opening
                and found[-1][0][-1] is before
                and _wraps(before, words[0])
            ):
                found[-1][0].extend(words)
            elif opening:
                found.append((words, opening))
        before = segment[-1]
    return found


def _phrases(words: Sequence[RawWord]) -> Iterator[list[RawWord]]:
    phrase = [words[0]]
    for word in words[1:]:
        if not goes_on(phrase[-1].text, word.text):
            yield phrase
            phrase = []
        phrase.append(word)
    yield phrase


def _wraps(last: RawWord, first: RawWord) -> bool:
    """Whether a word, a name or a number may go on in the next line."""
    below = last.y0 < first.y0 < last.y1 + last.size
    return below and (last.text.endswith("-") or goes_on(last.text, first.text))


def _struck_by(stroke: Stroke, page: WordsByHeight) -> list[RawWord]:
    """The words a line runs through, if it is there for them: a border behind a caption is not."""
    (left, y0), (right, y1) = stroke
    level = page.between(min(y0, y1), max(y0, y1))
    hit = [word for word in level if _runs_through(stroke, word)]
    if not hit:
        return []
    text = [word for word in hit if word.y1 - word.y0 <= _WATERMARK * page.usual]
    if abs(y1 - y0) > page.usual and len(text) >= _SEVERAL:  # corner to corner: it means them all
        return [word for word in level if left < word.x1 and word.x0 < right]
    slack = _OVERSHOOT * page.usual
    if min(w.x0 for w in hit) - slack <= left and right <= max(w.x1 for w in hit) + slack:
        return hit
    return text if 2 * sum(word.x1 - word.x0 for word in text) >= right - left else []


def _runs_through(stroke: Stroke, word: RawWord) -> bool:
    (x0, y0), (x1, y1) = stroke
    left, right, height = max(x0, word.x0), min(x1, word.x1), word.y1 - word.y0
    if right - left <= min(_LETTER * height, (word.x1 - word.x0) / 2):
        return False
    ends = [y0 + (y1 - y0) * (x - x0) / (x1 - x0) - word.y0 for x in (left, right)]
    through = min(ends) <= _THROUGH[1] * height and max(ends) >= _THROUGH[0] * height
    remark = word.note or " " in word.text  # in the place of a cover, which a thick stroke may draw
    return through and not remark and any(map(str.isalnum, word.text))
