"""Words that lie upside down or on their side on an upright page: a slip, a stamp, a picture."""

from dataclasses import replace

from services.redaction.readers.base.lines import RawWord
from services.redaction.readers.marks.mark import get_box, is_within
from services.redaction.readers.recognition.ocr import GreyImage, recognise

Run = list[RawWord]


def with_turned(words: list[RawWord], image: GreyImage, dpi: float) -> list[RawWord] | None:
    """Words that something else read on an image, with the turned ones as they are meant, last.

    ``recognise`` does this by itself. None when the engine gives no answer.
    """
    found = recognise(image, dpi)
    if found is None:
        return None
    after = max((word.group for word in words), default=0) + 1
    turned = [replace(word, group=after + word.group) for word in found if word.turned]
    boxes = list(map(get_box, turned))
    return [word for word in words if not is_within(get_box(word), boxes)] + turned
