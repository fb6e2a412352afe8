"""Proposes the registered names that stand in small letters, and that the detectors took for words.

Only a person can tell "collected by tank" from "the fish tank". This module does no I/O.
"""

import re
from collections.abc import Iterable

from services.redaction.detectors.ner.words import is_role
from services.redaction.detectors.word_lists.function_words import ENGLISH
from services.redaction.domain.marks.decisions import list_covering
from services.redaction.domain.names.person_names import PARTICLES
from services.redaction.domain.ranges import Covered
from services.redaction.domain.reading.model import Reading
from services.redaction.domain.reading.senders_words import SendersWords
from services.redaction.domain.register.entries import EntryKind, Register
from services.redaction.domain.spans import BY_REGISTERED_WORD, Category, Reason, Span
from services.redaction.engine.detection.past_notes import restore_spans

_WORD = re.compile(r"\b[^\W\d_]{3,}\b(?!['\u2019]t\b)")  # "don't" has no Don in it
_UNSURE = 0.5
_LABEL = "name"
"""It says nobody's label, because "in the [Child A] that" would tell that she is called Hope."""


def find_registered_words(
    reading: Reading, register: Register, spans: Iterable[Span]
) -> list[Span]:
    """Return a doubtful span for each such word that none of the ``spans`` hides."""
    names = _list_name_words(register)
    if not names:
        return []
    senders = SendersWords(reading)
    found = [
        Span(*word.span(), Category.OTHER, _LABEL, Reason.DIRECT_ID, BY_REGISTERED_WORD, _UNSURE)
        for word in _WORD.finditer(senders.text)
        if word[0] in names and word[0].islower()
    ]
    if not found:
        return []
    hidden = Covered(list_covering((s.start, s.end, s.category, s.detector) for s in spans))
    restored = restore_spans(found, senders, reading.text)
    return [span for span in restored if not hidden.holds(span.start, span.end)]


def _list_name_words(register: Register) -> set[str]:
    """Return the words of people's names. A function word is left to its sentence's grammar."""
    people = [entry for entry in register.entries if entry.kind is EntryKind.PERSON]
    names = " ".join(name for person in people for name in person.names)
    words = set(_WORD.findall(names.lower())) - ENGLISH - PARTICLES
    return {word for word in words if not is_role(word)}
