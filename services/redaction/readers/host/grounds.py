"""Has the sandbox part typed pages into grounds and words, and checks all that comes back."""

import json
from collections.abc import Callable, Iterator, Mapping, Sequence
from dataclasses import replace
from typing import Any

from services.redaction.domain.ranges import merge_ranges
from services.redaction.domain.reading.model import Page, Reading, Word
from services.redaction.domain.reading.reader_notes import list_notes
from services.redaction.domain.reading.recognised import overlaps
from services.redaction.domain.reading.typed_page import Decoration, Run, Substitute
from services.redaction.imaging.font_subsets import can_set, list_faces
from services.redaction.readers.host.checking import (
    _checked_list,
    checked_int,
    checked_number,
    crash,
)
from services.redaction.readers.host.client import (
    PROGRAM,
    RENDER_LIMITS,
    RenderedPage,
    _close,
    _rendered,
)
from services.redaction.readers.host.wrapped_source import WrappedSource
from shared.ports.sandbox import Frame, Sandbox
from shared.ports.source import Source

_WHITE = 0xFFFFFF
_MOST_FONTS = 100_000
_MOST_DECORATIONS = 64
_LARGEST = 15_000.0  # points: more than any page's side
_STRETCHES = 0.0, 100.0

OnGround = Callable[[RenderedPage, Sequence[Sequence[Run]]], None]


class _SourceWithWords(WrappedSource):
    """A file for the sandbox, which may ask for the words that its reading has on a page."""

    def __init__(self, source: Source, reading: Reading, pages: Sequence[Page]) -> None:
        super().__init__(source)
        self._reading = reading
        self._pages = {b"%d" % page.number: page for page in pages}

    def answer(self, untrusted_number: bytes) -> bytes:
        if (page := self._pages.get(untrusted_number)) is None:
            raise crash("page")
        words = [
            (word.start, _spell(self._reading.text, word), (word.x0, word.y0, word.x1, word.y1))
            for word in _list_typed(self._reading, page)
        ]
        return json.dumps({"turned": page.turned, "words": words}).encode()


def _list_typed(reading: Reading, page: Page) -> list[Word]:
    """Return the words that are the file's own text.

    The others were written by the reader, as notes or for a black box, or read from a picture.
    """
    others = merge_ranges([*list_notes(reading), *reading.blacked_out, *reading.recognised])
    return [word for word in page.words if not overlaps(others, word.start, word.end)]


def _spell(text: str, word: Word) -> str:
    return text[word.start : word.end].replace("\u00ad", "-")


def draw_grounds(
    sandbox: Sandbox,
    source: Source,
    reading: Reading,
    pages: Sequence[Page],
    dpi: int,
    on_ground: OnGround,
) -> list[Substitute]:
    """Give ``on_ground`` each of these pages that can be parted; return the faces of their fonts.

    Raises what the sandbox port names, and Invalid ``sandbox-crash`` for an answer that does not
    fit the reading.
    """
    request = {"task": "ground", "dpi": dpi, "pages": [page.number for page in pages]}
    frames = sandbox.run(PROGRAM, request, _SourceWithWords(source, reading, pages), RENDER_LIMITS)
    fonts_used, ground = 0, None
    try:
        for page in pages:
            untrusted_page = _take_object(frames)
            if "whole" in untrusted_page:
                continue
            words = {word.start: word for word in _list_typed(reading, page)}
            runs = [
                _check_word(untrusted_word, words, reading.text)
                for untrusted_word in _checked_list(untrusted_page.get("runs"))
            ]
            fonts_used = max([fonts_used, *(run.font + 1 for word in runs for run in word)])
            if "same_ground" not in untrusted_page:
                ground = _rendered(_take_object(frames), frames, page.number, dpi)
            elif ground is None:
                raise crash("ground")
            on_ground(replace(ground, number=page.number), runs)
        untrusted_substitutes = _checked_list(_take_object(frames).get("substitutes"))
        if len(untrusted_substitutes) < fonts_used or next(frames, None) is not None:
            raise crash("substitutes")
        return list(map(_check_substitute, untrusted_substitutes))
    finally:
        _close(frames)


def _take_object(frames: Iterator[Frame]) -> dict[str, Any]:
    untrusted_frame = next(frames, None)
    if not isinstance(untrusted_frame, dict):
        raise crash("frame")
    return untrusted_frame


def _check_word(untrusted_runs: Any, words: Mapping[int, Word], text: str) -> list[Run]:
    """Return runs that make up one word of the page. The sandbox gives its look, and no letter."""
    runs = [_check_run(untrusted_run, len(text)) for untrusted_run in _checked_list(untrusted_runs)]
    word = words.get(runs[0].start) if runs else None
    if word is None or not can_set(_spell(text, word)):
        raise crash("run-word")
    starts, ends = [run.start for run in runs], [run.end for run in runs]
    if [*starts, word.end] != [word.start, *ends]:
        raise crash("run-range")
    return runs


def _check_run(untrusted_run: Any, text_length: int) -> Run:
    untrusted = Run._make(_checked_list(untrusted_run, len(Run._fields)))
    start = checked_int(untrusted.start, 0, text_length)
    untrusted_decorations = _checked_list(untrusted.decorations)[:_MOST_DECORATIONS]
    return Run(
        start=start,
        end=checked_int(untrusted.end, start + 1, text_length),
        x0=_check_place(untrusted.x0),
        x1=_check_place(untrusted.x1),
        base=_check_place(untrusted.base),
        size=checked_number(untrusted.size, 0.01, _LARGEST),
        font=checked_int(untrusted.font, 0, _MOST_FONTS),
        colour=checked_int(untrusted.colour, 0, _WHITE),
        decorations=tuple(map(_check_decoration, untrusted_decorations)),
    )


def _check_decoration(untrusted_decoration: Any) -> Decoration:
    top, bottom, colour = _checked_list(untrusted_decoration, len(Decoration._fields))
    return Decoration(_check_place(top), _check_place(bottom), checked_int(colour, 0, _WHITE))


def _check_place(untrusted_number: Any) -> float:
    return checked_number(untrusted_number, -_LARGEST, _LARGEST)


def _check_substitute(untrusted_substitute: Any) -> Substitute:
    face, stretch = _checked_list(untrusted_substitute, len(Substitute._fields))
    if face not in list_faces():
        raise crash("face")
    return Substitute(face, checked_number(stretch, *_STRETCHES))
