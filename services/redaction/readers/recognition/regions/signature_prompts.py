"""Whether writing stands where a form or a letter asks for a signature."""

import re
from collections.abc import Sequence

from services.redaction.readers.base.lines import RawWord
from services.redaction.readers.marks.mark import get_box

Box = tuple[float, float, float, float]
_SIGNED = re.compile(r"(?:signed|signatures?|sgd|sincerely|faithfully|regards)\W*\Z", re.IGNORECASE)
_BELOW, _BESIDE = 90.0, 330.0  # points


def is_asked_for(box: Box, words: Sequence[RawWord]) -> bool:
    """Whether it stands beside a prompt or below it, before the next printed label."""
    prompts = (one for one in words if _SIGNED.match(one.text) and not one.handwritten)
    return any(_answers(one, box, words) for one in prompts)


def _answers(prompt: RawWord, box: Box, words: Sequence[RawWord]) -> bool:
    printed = [w for w in words if not (w.handwritten or w.doubtful) and w.text[:2].isalpha()]
    end = prompt.x1  # of "Signature of parent"
    for word in sorted((w for w in printed if _is_level(w, get_box(prompt))), key=lambda w: w.x0):
        end = max(end, word.x1) if word.x0 - end < prompt.y1 - prompt.y0 else end
    labels = [w for w in printed if _is_level(w, box) and prompt.x0 < w.x1 <= box[0]]
    if box[1] < prompt.y1 and box[3] > prompt.y0:
        is_next = not any(end < w.x0 and _is_level(w, get_box(prompt)) for w in labels)
        return is_next and 0 <= box[0] - prompt.x0 < _BESIDE
    if labels or not 0 <= box[1] - prompt.y0 < _BELOW:
        return False
    between = (w for w in printed if prompt.y1 < (w.y0 + w.y1) / 2 < box[1] and w.x1 > prompt.x0)
    heads = (w for w in printed if _is_level(w, get_box(prompt)) and end < w.x0)
    return (
        prompt.x0 < box[2]
        and box[0] < prompt.x1 + _BESIDE
        and not any(w.x0 < box[2] for w in between)
        and not any(w.x0 < (box[0] + box[2]) / 2 for w in heads)
    )


def _is_level(word: RawWord, box: Box) -> bool:
    return box[1] <= (word.y0 + word.y1) / 2 <= box[3]
