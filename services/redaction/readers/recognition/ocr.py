"""Text recognition: grey pixels in, words with their boxes out, however each line lies.

In the sandbox the pixels go to the caller, whose long-lived process reads them (``ask_with``).
Without an answer the page counts as read by nobody.
"""

import json
from collections import Counter
from collections.abc import Callable, Sequence
from dataclasses import dataclass, replace
from typing import Any

from PIL import Image

from services.redaction.readers.base.assemble import clean
from services.redaction.readers.base.lines import RawWord
from services.redaction.readers.base.turning import Turn
from services.redaction.readers.recognition.ppocr import program
from services.redaction.readers.recognition.ppocr.files import find_models
from services.redaction.readers.recognition.reading_order import order_lines

DPI = 200
ENGINE = "pp-ocr"
UNKNOWN = "\ufffd"
TICK = 30
"""Points: no tick, and no single letter by hand, is wider."""
_LEGIBLE = 0.8  # how sure the average letter of a line, or of its handwriting, must be
_DOUBT = 0.8  # on a fax, about half of the words with a letter less sure than this are misread

_askers: list[Callable[[bytes], bytes]] = []


@dataclass(frozen=True, slots=True)
class GreyImage:
    """Eight-bit grey pixels, row by row without padding."""

    width: int
    height: int
    pixels: bytes

    @classmethod
    def of(cls, picture: Image.Image) -> GreyImage:
        """The pixels of a grey picture."""
        return cls(picture.width, picture.height, picture.tobytes())

    def picture(self) -> Image.Image:
        """A picture of its own with these pixels."""
        return Image.frombytes("L", (self.width, self.height), self.pixels)

    def turned(self, turn: Turn) -> GreyImage:
        """The same after a turn."""
        return self if turn == Turn() else self.of(turn.image(self.picture()))


def engine() -> str | None:
    """The folder of the models, or None."""
    folder = find_models()
    return None if folder is None else str(folder)


def ask_with(ask: Callable[[bytes], bytes]) -> None:
    """From now on have pages read by whoever ``ask`` reaches, and not in this process."""
    _askers[:] = [ask]


def recognise(image: GreyImage, dpi: float) -> list[RawWord] | None:
    """The words on the image in points, or None when no engine can answer.

    Those that lie on their side or upside down come last. Writing of which nothing was read is the
    word ``UNKNOWN``.
    """
    lines = _read_lines(image, dpi)
    return None if lines is None else _list_words(lines, 0, image, dpi)


def recognise_upright(image: GreyImage, dpi: float) -> tuple[list[RawWord] | None, int]:
    """The same of a whole page, and how many quarter turns clockwise set most of it upright.

    The words stand where they are after turning.
    """
    lines = _read_lines(image, dpi)
    if lines is None:
        return None, 0
    letters = Counter({0: 0.0})
    for line in lines:
        read = (len(text) * mean for text, _, _, mean, _ in line["words"] if len(text) > 1)
        letters[line["quarters"]] += sum(read)
    quarters = max(letters, key=letters.__getitem__)
    return _list_words(lines, quarters, image, dpi), quarters


def _read_lines(image: GreyImage, dpi: float) -> list[dict[str, Any]] | None:
    if engine() is None:
        return None
    if not image.pixels:
        return []
    page = program.PAGE.pack(image.width, image.height, dpi, 1) + image.pixels
    if not _askers:
        return program.read_page(page)
    answer = _askers[0](page)
    return json.loads(answer)["lines"] if answer else None


def _list_words(
    lines: Sequence[dict[str, Any]], quarters: int, image: GreyImage, dpi: float
) -> list[RawWord]:
    scale = 72 / dpi
    size = (image.width * scale, image.height * scale)
    upright, turned = list[list[RawWord]](), list[list[RawWord]]()
    for line in lines:
        words = []
        for (text, box, least, mean, by_hand), legible in zip(
            line["words"], _judge_legible(line["words"]), strict=True
        ):
            x0, y0, x1, y1 = Turn(quarters).box(tuple(edge * scale for edge in box), size)
            said, lone = "".join(clean(text).split()) or UNKNOWN, _count_letters(text) <= 1
            word = RawWord(said, x0, y0, x1, y1, y1 - y0, sure=100 * least)
            word.unread = not legible or (by_hand and lone and x1 - x0 > TICK)
            word.recognised = True
            word.handwritten = by_hand and not lone  # a tick is no handwriting
            word.doubtful = not legible or min(least, mean) < _DOUBT or (by_hand and lone)
            word.turned = line["quarters"] != quarters and len(text) > 1
            words.append(word)
        (turned if any(word.turned for word in words) else upright).append(words)
    ordered = [*order_lines(upright), *turned]
    return [replace(word, group=at) for at, line in enumerate(ordered) for word in line]


def _judge_legible(words: Sequence[Sequence[Any]]) -> list[bool]:
    """Whether each word belongs to writing that was read.

    A line's print and its handwriting count apart, and a lone sign, which may be a tick, by itself.
    """
    kinds = [word[4] if _count_letters(word[0]) > 1 else -1 - at for at, word in enumerate(words)]
    spare = dict.fromkeys(kinds, 0.0)
    for kind, (text, _, _, mean, _) in zip(kinds, words, strict=True):
        spare[kind] += (len(text) or 1) * (mean - _LEGIBLE)
    return [spare[kind] >= 0 for kind in kinds]


def _count_letters(text: str) -> int:
    return sum(map(str.isalnum, text))
