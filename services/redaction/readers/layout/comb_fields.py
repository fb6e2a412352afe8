"""Answers written one character to a box, as forms ask for names and numbers: each is one word."""

from collections.abc import Iterator, Sequence
from dataclasses import replace
from itertools import pairwise
from typing import NamedTuple

from services.redaction.readers.base.lines import Box, RawWord

_LEAST_BOXES, _LEAST_KINDS = 5, 3  # fewer characters, or only two kinds of them, are marks
_NARROWEST, _WIDEST = 0.9, 2.5  # of the height of a line: a box; less is a letter and a space
_OFF = 0.2  # of a box: how far from its middle a character may stand
_MOST_STEP = 2  # boxes: one may be left empty between words
_HEADINGS = 2
_EDGE = 2.0  # points


class Comb(NamedTuple):
    """A row of boxes, and how wide each is."""

    box: Box
    pitch: float


def with_combs(
    words: list[RawWord], fields: Sequence[Comb], walls: Sequence[Box] = ()
) -> list[RawWord]:
    """The words with the characters of each comb together, be it a field or only drawn.

    The last word of a comb reaches to its end, so that no mask tells how many boxes were filled.
    """
    for comb in (*fields, *_drawn(words, fields, walls)):
        words = _joined(words, comb)
    return words


def _joined(words: list[RawWord], comb: Comb) -> list[RawWord]:
    inside = sorted((word for word in words if _holds(comb, word)), key=lambda word: word.x0)
    if not inside or any(not _is_level(inside[0], word) for word in inside):
        return words
    answer = [inside[0]]
    for before, word in pairwise(inside):
        if word.x0 - before.x1 < comb.pitch and not (word.note or before.note):
            last = answer[-1]
            top, bottom = min(last.y0, word.y0), max(last.y1, word.y1)
            answer[-1] = replace(last, text=last.text + word.text, x1=word.x1, y0=top, y1=bottom)
        else:
            answer.append(word)
    answer[-1] = replace(answer[-1], x1=max(answer[-1].x1, comb.box[2] - _EDGE))
    answer[:-1] = [  # no wide gap is left to part them into cells
        replace(word, x1=max(word.x1, after.x0 - word.size / 4)) for word, after in pairwise(answer)
    ]
    answer = [replace(word, boxed=True) for word in answer]
    first = next(at for at, word in enumerate(words) if _holds(comb, word))
    return [*words[:first], *answer, *(word for word in words[first:] if not _holds(comb, word))]


def _drawn(
    words: Sequence[RawWord], fields: Sequence[Comb], walls: Sequence[Box]
) -> Iterator[Comb]:
    """Combs known only by their characters, which stand alone at even steps under no headings."""
    alone = [word for word in words if len(word.text) == 1]
    if len(alone) < _LEAST_BOXES:
        return
    free = [word for word in alone if word.group < 0 and not any(_holds(c, word) for c in fields)]
    longer = [word for word in words if len(word.text) > 1]
    for run in _runs(free):
        pitch = min(_middle(word) - _middle(before) for before, word in pairwise(run))
        if not _is_answer(run, pitch) or _has_headings(run, pitch, longer):
            continue
        top, bottom = min(word.y0 for word in run), max(word.y1 for word in run)
        left, right = _middle(run[0]) - pitch / 2, _middle(run[-1]) + pitch / 2
        if any(_holds(Comb((left, top, right, bottom), pitch), word) for word in longer):
            continue
        beside = [word.x0 for word in words if word.x0 > run[-1].x1 and _is_level(word, run[-1])]
        end = min(beside, default=float("inf"))
        for x in sorted(x0 for x0, y0, _, y1 in walls if y0 < (top + bottom) / 2 < y1):
            if x < end and abs(x - right - pitch) < 2 * _OFF * pitch:  # one more empty box
                right = x
        yield Comb((left, top, right, bottom), pitch)


def _runs(characters: Sequence[RawWord]) -> Iterator[list[RawWord]]:
    """Characters that follow each other in a line, none further than an empty box from the last."""
    runs: list[list[RawWord]] = []
    for word in characters:
        last = runs[-1][-1] if runs else word
        step = _middle(word) - _middle(last)
        if not (0 < step <= _MOST_STEP * _WIDEST * word.size and _is_level(last, word)):
            runs.append([])
        runs[-1].append(word)
    return (run for run in runs if len(run) >= _LEAST_BOXES)


def _is_answer(run: Sequence[RawWord], pitch: float) -> bool:
    """Whether characters stand in boxes, and are neither a scale nor marks in a register."""
    text = "".join(word.text for word in run)
    if not _NARROWEST * run[0].size <= pitch <= _WIDEST * run[0].size:
        return False
    steps = [(_middle(word) - _middle(before)) / pitch for before, word in pairwise(run)]
    even = all(abs(step - round(step)) <= 2 * _OFF and round(step) <= _MOST_STEP for step in steps)
    counts = {ord(after) - ord(before) for before, after in pairwise(text)} in ({1}, {-1})
    figures = sum(map(str.isalnum, text)) >= _LEAST_BOXES and any(map(str.isdigit, text))
    return even and figures and not counts and len(set(text)) >= _LEAST_KINDS


def _has_headings(run: Sequence[RawWord], pitch: float, words: Sequence[RawWord]) -> bool:
    """Whether words of one line above stand each over one character: then those are columns."""
    middles = [_middle(word) for word in run]
    over: dict[int, int] = {}
    for word in words:
        above = word.y1 <= run[0].y0 + _EDGE and word.x1 - word.x0 < pitch
        if above and any(abs(_middle(word) - x) < 2 * _OFF * pitch for x in middles):
            line = round(word.y1 / (2 * _EDGE))
            over[line] = over.get(line, 0) + 1
    return max(over.values(), default=0) > max(_HEADINGS, len(run) / 2)


def _holds(comb: Comb, word: RawWord) -> bool:
    x0, y0, x1, y1 = comb.box
    return x0 <= _middle(word) <= x1 and y0 <= (word.y0 + word.y1) / 2 <= y1


def _is_level(one: RawWord, other: RawWord) -> bool:
    return one.y0 < (other.y0 + other.y1) / 2 < one.y1


def _middle(word: RawWord) -> float:
    return (word.x0 + word.x1) / 2
