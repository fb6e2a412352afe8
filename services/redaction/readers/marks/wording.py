"""Marks put into a page's words, so that every edition, the search and the chronology have them.

As in ``crossed_out``, no remark stands amid a name or a number, or after the word that announces
one: detection would miss it. Where the remark therefore cannot say which word of a phrase is
marked, it says so.
"""

import re
from collections.abc import Iterator, Sequence
from dataclasses import replace
from itertools import groupby
from statistics import median

from services.redaction.domain.reading.model import EditionKind
from services.redaction.readers.base.assemble import Assembly
from services.redaction.readers.base.lines import Box, Line, RawWord
from services.redaction.readers.layout.page_words import Placed, place
from services.redaction.readers.marks import mark
from services.redaction.readers.marks.mark import Mark, get_box, is_option
from shared.office.crossed_out import goes_on

_BESIDE = frozenset((mark.COMMENT, mark.DRAWING, mark.PICTURE, mark.UNREAD))
"""Marks that take no word's place: they are named after the nearest phrase."""
_WARNINGS = {
    mark.COVER: "blacked-out", mark.REDACTION: "blacked-out", mark.DRAWING: "drawings",
    mark.COMMENT: "", mark.PICTURE: "", mark.UNREAD: "",
}  # fmt: skip
_SIZE, _INSET = 11.0, 2.0  # points
_SPACE, _REMARK = 0.25, 1.5  # of a word's height
_EARLIER = "an earlier word is"
_FIGURES = re.compile(r"\d\d \d|\d \d\d")


def insert_marks(words: Sequence[RawWord], marks: Sequence[Mark]) -> list[RawWord]:
    """The words with a remark in the place of each mark that stands by itself."""
    result = list(words)
    for name, box, on_words in sorted(marks, key=lambda one: (one.box[1], one.box[0])):
        if on_words or (name in _BESIDE and _find_nearest(box, words)):
            continue
        note = name != mark.COVER  # that is a span, which takes the place of words
        if not note:  # what text recognition made of the box
            result = [word for word in result if not mark.is_within(get_box(word), [box], 3)]
        if near := _find_nearest(box, result):
            if name in _BESIDE and near.note and near.text == f"[{name}]":
                continue  # one note for a row of pictures
            after = near.x0 < box[0]
            remark = replace(near, text=f"[{name}]", x0=box[0], x1=box[2], boxed=False, note=note)
            if near.group >= 0:  # a recognised word's box is no measure of its line
                remark.y0, remark.y1 = box[1], min(box[3], near.y1 + near.size)
            elif box[2] - box[0] > _SIZE:  # clear of the lines of its cell
                remark.x0, remark.x1 = box[0] + _INSET, box[2] - _INSET
            result.insert(result.index(near) + after, remark)
        else:
            size = median([word.size for word in words] or [_SIZE])
            remark = RawWord(f"[{name}]", *box[:3], box[1] + size, size, note=note)
            result.insert(_find_place_below(box, result), remark)
    return result


def place_marked(
    assembly: Assembly,
    lines: Sequence[Line],
    marks: Sequence[Mark],
    walls: Sequence[Box] = (),
    *,
    scanned: bool,
) -> list[Placed]:
    """Append the lines with their marks named, and report what is blacked out or only guessed."""
    assembly.knows_notes = True
    placed = _place_marked(assembly, lines, marks, walls, scanned=scanned)
    recognised = [word for line in lines for word in line.words if word.recognised]
    for name, words in {
        "handwritten": [word for word in recognised if word.handwritten],
        "doubtful": [word for word in recognised if word.doubtful],
        "recognised": [] if scanned else recognised,
    }.items():
        for start, end, x0, y0, x1, y1, _ in placed if words else ():
            x, y = (x0 + x1) / 2, (y0 + y1) / 2
            if any(word.x0 <= x <= word.x1 and word.y0 <= y <= word.y1 for word in words):
                assembly.ranges.setdefault(name, []).append((start, end))
    return placed


def _place_marked(
    assembly: Assembly,
    lines: Sequence[Line],
    marks: Sequence[Mark],
    walls: Sequence[Box],
    *,
    scanned: bool,
) -> list[Placed]:
    if not marks:
        return place(assembly, lines, walls)
    assembly.edition = EditionKind.PAGE
    for one in marks:
        if code := _WARNINGS.get(one.name, "marks-on-pages"):
            assembly.warn(code)
    words = [word for line in lines for word in line.words]
    secret = [word for word in words if word.text == f"[{mark.COVER}]"]
    for one in marks:
        secret += mark.find_words_under(one.box, words) if one.name == mark.REDACTION else []
    written = _name_marks(lines, words, marks, scanned=scanned)
    lines = [
        line.rewritten(lambda w: [one for new in written.get(id(w), [w]) for one in _split(new)])
        for line in lines
    ]
    placed = place(assembly, lines, walls)
    boxes = {get_box(piece) for word in secret for piece in _split(word)}
    for (is_secret, _), group in groupby(placed, lambda word: (word[2:6] in boxes, word[6])):
        if is_secret:
            stretch = list(group)
            assembly.black_out(stretch[0][0], stretch[-1][1])
    return placed


def _find_nearest(box: Box, words: Sequence[RawWord]) -> RawWord | None:
    middle = (box[1] + box[3]) / 2
    level = mark.find_level_words(box, words) or [w for w in words if w.y0 < middle < w.y1]
    return min(level, key=lambda word: mark.measure_gap(word, box), default=None)


def _find_place_below(box: Box, words: Sequence[RawWord]) -> int:
    """Where in the order of the words the nearest line above a box ends."""
    higher = [at for at, word in enumerate(words) if word.y0 < box[1]]
    lowest = max((words[at].y0 for at in higher), default=0.0)
    return max((at + 1 for at in higher if words[at].y1 > lowest), default=0)


def _split(word: RawWord) -> list[RawWord]:
    """A remark as single words, which share its box."""
    texts = word.text.split()
    if len(texts) <= 1:
        return [word]
    step = (word.x1 - word.x0) / len(texts)
    pieces = [
        replace(word, text=text, x0=word.x0 + at * step, x1=word.x0 + (at + 1) * step, closed=0)
        for at, text in enumerate(texts)
    ]
    pieces[-1].closed = word.closed
    return pieces


def _name_marks(
    lines: Sequence[Line], words: Sequence[RawWord], marks: Sequence[Mark], *, scanned: bool
) -> dict[int, list[RawWord]]:
    """What is written in the place of some words, which are known by their identity."""
    marked: dict[str, set[int]] = {}
    partly: set[int] = set()
    for name, box, on_words in marks:
        if on_words and name != mark.REDACTION:
            under = [w for w in mark.find_words_under(box, words) if w.text != "/"]
            if len(under) == 1 and (chosen := _find_chosen(under[0], box)):
                marked.setdefault(f"{name}: {chosen}", set()).add(id(under[0]))
                continue
            marked.setdefault(name, set()).update(map(id, under))
            partly.update(id(w) for w in under if max(box[0] - w.x0, w.x1 - box[2]) > w.size)
        elif name in _BESIDE and (near := _find_nearest(box, words)):
            if near.note and near.text == f"[{name}]":
                continue
            near = _find_nearest(box, [word for word in words if word.x0 < box[2]]) or near
            marked.setdefault(name, set()).add(id(near))
    written: dict[int, list[RawWord]] = {}
    runs = list(_find_phrases(lines))
    for name, ids in marked.items():
        for stretch in _find_stretches(runs, ids):
            first, last = stretch[0][0], stretch[-1][-1]
            whole = name in _BESIDE or (id(last) in ids and id(last) not in partly)
            said = name if whole else f"partly {name}"
            ending = written.setdefault(id(last), [last])
            enclosed = len(stretch) > 1 or (name != mark.RING and is_option(first))
            if enclosed and not scanned and name in {mark.RING, mark.HIGHLIGHT, mark.UNDERLINE}:
                ending[-1] = ending[-1].close_note()
                opening = [first.make_note(text) for text in f"[{said}:".split()]
                written.setdefault(id(first), [first])[:0] = opening
            else:
                said = said if id(last) in ids or whole else f"{_EARLIER} {name}"
                ending += _make_remark(f"[{said}]", last, words)
    return written


def _make_remark(text: str, last: RawWord, words: Sequence[RawWord]) -> list[RawWord]:
    """A remark's words: behind a word where there is room, else in the same place."""
    box = (last.x1 + _SPACE * last.size, last.y0, last.x1 + _REMARK * last.size, last.y1)
    if all(mark.measure_gap(word, box) > 0 for word in mark.find_level_words(box, words)):
        last = replace(last, x0=box[0], x1=box[2])
    return [last.make_note(piece) for piece in text.split()]


def _find_chosen(word: RawWord, box: Box) -> str:
    """The one answer in "Yes/No" that a mark is on; it is no secret, so it can be said twice."""
    if not is_option(word) or word.text.casefold() == "n/a" or "/" not in word.text:
        return ""
    step = (word.x1 - word.x0) / len(word.text)
    chosen = [
        part[0]
        for part in re.finditer(r"\w+", word.text)
        if box[0] < word.x0 + step * (part.start() + part.end()) / 2 < box[2]
    ]
    return chosen[0] if len(chosen) == 1 else ""


def _find_stretches(
    runs: Sequence[list[list[RawWord]]], marked: set[int]
) -> Iterator[list[list[RawWord]]]:
    for run in runs:
        for touched, phrases in groupby(run, lambda one: not marked.isdisjoint(map(id, one))):
            if touched:
                yield list(phrases)


def _find_phrases(lines: Sequence[Line]) -> Iterator[list[list[RawWord]]]:
    """The phrases of each cell or stretch of running text: a word with the values that follow."""
    run: list[list[RawWord]] = []
    for at, line in enumerate(lines):
        for number, words in enumerate(line.segments()):
            if run and not (
                _FIGURES.search(f"{run[-1][-1].text} {words[0].text}")
                or (number == 0 and _wraps(lines[at - 1], line))
            ):
                yield run
                run = []
            for word, following in zip(words, [*words[1:], None], strict=True):
                if not run or not _continues(run[-1][-1], word, following):
                    run.append([])
                run[-1].append(word)
    yield run


def _continues(before: RawWord, word: RawWord, following: RawWord | None) -> bool:
    if before.text[-1] == "?" or is_option(word):
        listed = following is not None and (is_option(following) or following.text == "/")
        if listed or is_option(before) or before.text[-1] in "?/":
            return False
    if word.text in {"/", "-", "of"} or before.text == "/":  # as in a date
        return before.text[0].isdigit() or word.text[0].isdigit()
    return before.text[-1] == "-" or goes_on(before.text, word.text)


def _wraps(before: Line, line: Line) -> bool:
    """Whether a line goes on from the one before, which had no room for its first word."""
    last, first = before.words[-1], line.words[0]
    full = last.x1 + last.size + first.x1 - first.x0 > line.box[2]
    answer = is_option(last) or any(word.text == "/" for word in before.words[-2:])
    below = last.y0 < first.y0 < last.y1 + 1.5 * last.size
    running = last.cell == first.cell and first.x0 < last.x1 and before.box[0] < line.box[2]
    return below and full and running and not answer and len(before.segments()) == 1
