"""Soft hyphens: a word that a reader joined over the end of a line may have been two.

"Okafor-" and "led" are no torn word, but on the page they look like one, and joined they hide the
name. Where no everyday word comes of it, the register is asked about both readings.
"""

import re

from services.redaction.detectors.registered.matcher import REGISTERED
from services.redaction.detectors.scoring.vocabulary import ordinary
from services.redaction.detectors.text.rescan import again
from services.redaction.domain.register.entries import Register
from services.redaction.domain.spans import Span
from shared.text.folding import fold

_SOFT = "\u00ad"
_JOINED = re.compile(rf"(?<![^\W\d_])[^\W\d_]+(?:{_SOFT}[^\W\d_]+)+")


def torn(text: str, register: Register) -> list[Span]:
    """Values of the register that stand before or after a soft hyphen, in offsets of ``text``."""
    if _SOFT not in text:
        return []

    def read(parted: str) -> list[Span]:
        folded = fold(parted)
        return folded.mapped(list(REGISTERED.find(folded.text, register)))

    return list(again(text, _JOINED.sub(_as_two, text), read))


def _as_two(joined: re.Match[str]) -> str:
    word = joined.group()
    return word if ordinary(word.replace(_SOFT, "").lower()) else word.replace(_SOFT, "-")
