"""The typed lines of a page, which are taken from the file, apart from a sample."""

from collections.abc import Sequence

from PIL import Image

from services.redaction.proof.pages.evidence import Seen
from services.redaction.proof.pages.sameness import _around, _sound, lines_of, sample
from services.redaction.proof.pages.sharing import _is_short
from services.redaction.proof.pdfs.specimen import likeness
from services.redaction.proof.recognition import ocr
from services.redaction.proof.recognition.morphology import Box
from services.redaction.proof.recognition.ocr import _put_on_white
from services.redaction.proof.recognition.placed_words import Word
from services.redaction.proof.recognition.shaded_blocks import find_shaded_blocks


class TypedLines:
    """Has no ``words`` if they are too few for a sample to vouch for them."""

    def __init__(self, page: Image.Image, given: Sequence[Seen], key: bytes) -> None:
        lines = [line for line in lines_of(given) if all(_sound(one, page) for one in line)]
        self.words = [one for line in lines for one in line]
        long = [line for line in lines if len(line) * len(lines) >= len(self.words)]
        self._sample = sample(lines, key, 0) + sample(long, key, 1)[:1]
        if _is_short(self.words):
            self.words, self._sample = [], []

    def blank(self, page: Image.Image) -> Image.Image:
        """The page with only the sample, and the ink that these lines do not explain."""
        rest = page.copy()
        for box in map(_around, self.words):
            counts = page.crop(box).histogram()
            rest.paste(counts.index(max(counts)), box)
        for box in (_around(one) for line in self._sample for one in line):
            rest.paste(page.crop(box), box)
        for box in find_shaded_blocks(rest):
            rest.paste(_put_on_white(rest.crop(box)), box)
        rest.info[ocr.UNBLANKED] = page
        return rest

    def compare_sample(self, read: ocr.Read) -> float:
        """The share of the sample that was read, at its place, as the file has it."""
        said, seen = list[str](), list[str]()
        for line in self._sample:
            boxes = list(map(_around, line))
            there = (one for one in read.words if any(_holds(box, one) for box in boxes))
            said += (one.text for one in line)
            seen += (one.text for one in sorted(there, key=lambda one: one.box))
        return likeness(" ".join(said), " ".join(seen))


def place_typed(words: Sequence[Seen]) -> tuple[Word, ...]:
    """A file's words, on lines below zero, which an engine's words never share."""
    return tuple(
        Word(text, (round(left), round(top), round(right), round(bottom)), -1 - line)
        for text, left, top, right, bottom, line in words
    )


def _holds(box: Box, word: Word) -> bool:
    left, top, right, bottom = word.box
    return box[0] < right and left < box[2] and box[1] <= (top + bottom) / 2 <= box[3]
