"""Where a text is typed without capitals, so that a small letter says nothing against a name."""

import re
from collections.abc import Iterator

from services.redaction.detectors.scoring.chat_style import unkempt
from shared.text.sentences import split_sentences

_CELL = re.compile(r"[^\n\t|]+")
_SMALL = re.compile(r"(?<![\w@./'-])[a-z]{2,}(?![\w@/]|\.\w)")
_CAPITAL = re.compile(r"(?<![\w'])[A-Z][a-z]")
_ENDS = (".", "!", "?", ":")
_FEW = 3  # words in small letters that make a message


def uncased_stretches(text: str) -> Iterator[tuple[int, int]]:
    """Ranges without capitals, in order; those with only white space between them are one."""
    first = last = 0
    for start, end in _sentences(text):
        if last and not text[last:start].strip():
            last = end
            continue
        if last:
            yield first, last
        first, last = start, end
    if last:
        yield first, last


def _sentences(text: str) -> Iterator[tuple[int, int]]:
    for cell in _CELL.finditer(text):
        for start, end in split_sentences(text, *cell.span()):
            small = list(_SMALL.finditer(text, start, end))
            if not small:
                continue
            # A telephone gives a message its first capital, and nobody types the full stop.
            hurried = (
                len(small) >= _FEW
                and text[start:end] == cell.group().strip()
                and not text.endswith(_ENDS, start, end)
                and not _CAPITAL.search(text, small[0].start(), end)
            )
            if hurried or unkempt(text, small[-1].start()):
                yield start, end
