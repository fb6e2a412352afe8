"""Words that detection leaves and the verifier would stop, proposed before anything is built.

For a family called Small, "Small round bruise" is plain words to detection and a name to the
verifier, which has its own and stricter idea. Left at that, the edition is refused and there is no
proposal that a person could keep. Where the two differ there is doubt, and doubt is a proposal
(decision 0025). The verifier learns nothing from this, and looks at every edition as before.
"""

from __future__ import annotations

import re
from collections.abc import Iterator, Sequence
from functools import lru_cache

from services.redaction.detectors import detect
from services.redaction.detectors.naming import NAME
from services.redaction.domain.overlap import DROP_BELOW
from services.redaction.domain.register import EntryKind, Register
from services.redaction.domain.spans import Category, Detect, Reason, Span
from services.redaction.proof.fold import plain
from services.redaction.proof.matcher import Matcher
from services.redaction.proof.needles import derive
from services.redaction.proof.register import Value, Values
from services.redaction.proof.search import View, search

LABEL = "Word"
"""Not the person's label: "[Mother] round bruise" would say what she is called."""
_WORD = re.compile(r"[^\W_]+")
_BEFORE = re.compile(r"[^\W_]+[\W_]*$")
_AFTER = re.compile(r"[\W_]*[^\W_]+")
_REACH = 60  # characters within which a word has its neighbours


def with_disputed(find: Detect) -> Detect:
    """Detection that also proposes each part of a registered name which the verifier would stop."""

    def both(text: str, register: Register) -> list[Span]:
        spans = find(text, register)
        return sorted([*spans, *_disputed(_left(text, spans), register)])

    return both


DETECT = with_disputed(detect)
"""Detection as Lockgate runs it where an operator has brought no recognisers."""


def _left(text: str, spans: Sequence[Span]) -> str:
    """The text in its own offsets, with a word that excuses nothing in the place of each span."""
    pieces, at = [], 0
    for span in spans:
        size = span.end - span.start
        pieces += [text[at : span.start], "[X]".ljust(size)[:size]]
        at = span.end
    return "".join([*pieces, text[at:]])


def _disputed(left: str, register: Register) -> Iterator[Span]:
    matcher, parts = _sought(register)
    here = {word for word in set(_WORD.findall(left)) if plain(word).lower() in parts}
    for word in (one for one in _WORD.finditer(left) if one[0] in here) if here else ():
        start, end = word.span()
        before = _BEFORE.search(left, max(0, start - _REACH), start)
        after = _AFTER.match(left, end, end + _REACH)
        among = left[before.start() if before else start : after.end() if after else end]
        form = plain(word[0]).lower()
        if any(needle.form == form for needle in search(matcher, View("text", among))):
            yield Span(start, end, Category.PERSON, LABEL, Reason.DIRECT_ID, NAME, DROP_BELOW)


@lru_cache(maxsize=4)  # one case is read many times
def _sought(register: Register) -> tuple[Matcher, frozenset[str]]:
    """The verifier's search for people's names, and the single words among what it seeks."""
    names = tuple(
        Value(number, "name", name)
        for number, entry in enumerate(register.entries)
        if entry.kind is EntryKind.PERSON
        for name in entry.names
    )
    needles = derive(Values(names, ()))
    forms = (form for known in needles.phrases.values() for form, _ in known)
    return Matcher(needles), frozenset(form[0] for form in forms if len(form) == 1)
