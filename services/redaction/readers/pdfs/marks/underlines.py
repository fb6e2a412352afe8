"""Words of a PDF page with a line of their own under them; rules and borders are none."""

from collections.abc import Iterator, Sequence

from services.redaction.readers.base.lines import RawWord
from services.redaction.readers.marks import mark
from services.redaction.readers.marks.mark import Mark
from services.redaction.readers.pdfs.pdf_shapes import Stroke, WordsByHeight

_UNDER = 0.72, 1.15  # of a word's height from its top; its base line lies at 0.8
_SPACE = 0.35  # of a word's height: by so much a line may be longer than its words

Underline = tuple[Mark, list[RawWord]]


def find_underlines(words: Sequence[RawWord], strokes: Sequence[Stroke]) -> list[Underline]:
    """Each underline as a mark, with the words that it is under."""
    page = WordsByHeight(words if strokes else ())
    found = []
    for (left, y), (right, end) in strokes:
        level = (
            word
            for word in page.between(y - page.usual, y)
            if y == end and _UNDER[0] < (y - word.y0) / max(word.y1 - word.y0, 1.0) < _UNDER[1]
        )
        if over := [word for word in level if left < word.x1 - 1 and word.x0 + 1 < right]:
            first, last = min(word.x0 for word in over), max(word.x1 for word in over)
            if max(first - left, right - last) <= _SPACE * over[0].size:
                box = (left, over[0].y0, right, over[0].y1)
                found.append((Mark(mark.UNDERLINE, box, on_words=True), over))
    return found


def select_answers(underlines: Sequence[Underline], words: Sequence[RawWord]) -> Iterator[Mark]:
    """The underlines that pick some of the answers which are printed on their line."""
    underlined = {id(word) for _, over in underlines for word in over}
    for one, over in underlines:
        if all(map(mark.is_option, over)):
            others = (w for w in mark.find_level_words(one.box, words) if id(w) not in underlined)
            word = over[0]
            in_part = (
                "/" in word.text and word.x1 - word.x0 > one.box[2] - one.box[0] + word.size / 2
            )
            if in_part or any(mark.is_option(w) and not w.text.islower() for w in others):
                yield one
