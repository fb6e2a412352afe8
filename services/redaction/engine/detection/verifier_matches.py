"""Words that detection leaves and the verifier would stop, proposed before anything is built.

For a family called Small, "Small round bruise" is plain words to detection and a name to the
verifier, which has its own and stricter idea; so is "cooperative" for the Coopers, and "wall is"
for a Wallis. Left at that, the edition is refused and there is no proposal that a person could
keep. Where the two differ there is doubt, and doubt is a proposal (decision 0009). The verifier
learns nothing from this, and looks at every edition as before.
"""

import re
from bisect import bisect_left
from collections.abc import Iterator, Sequence
from functools import lru_cache

from services.redaction.detectors.base import detect
from services.redaction.detectors.registered.naming import NAME
from services.redaction.domain.detection.overlap import DROP_BELOW
from services.redaction.domain.names.uncertain_labels import WORD
from services.redaction.domain.ranges import merge_ranges
from services.redaction.domain.register.entries import EntryKind, Register
from services.redaction.domain.spans import Category, Detect, Findings, Reason, Span, made_by
from services.redaction.proof.registered.matcher import Matcher
from services.redaction.proof.registered.needles import derive
from services.redaction.proof.registered.register import Value, Values
from services.redaction.proof.registered.search import View, search

RULE = "disputed"
LABEL = WORD
_WORD = re.compile(r"[^\W_]+")
_BEFORE = re.compile(r"[^\W_]+[\W_]*$")
_AFTER = re.compile(r"[\W_]*[^\W_]+")
_REACH = 60  # characters within which a word has its neighbours
_STRETCH = 2000  # characters that are looked at together: the verifier judges page by page
_MOST = 4  # words across which a name is spelt by chance

Range = tuple[int, int]


def with_disputed(find: Detect) -> Detect:
    """Detection that also proposes whatever else the verifier would stop as a name or number."""

    def both(text: str, register: Register) -> list[Span]:
        spans = Findings.of(find(text, register))
        more = (
            made_by(RULE)(start, end, Category.PERSON, LABEL, Reason.DIRECT_ID, NAME, DROP_BELOW)
            for start, end in _apart(_disputed(_left(text, spans), _sought(register)), spans)
        )
        return spans.with_spans(sorted([*spans, *more]))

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


def _apart(ranges: Iterator[Range], spans: Sequence[Span]) -> list[Range]:
    """The ranges that touch no span, in order; those that overlap each other are made one."""
    apart: list[Range] = []
    for start, end in ranges:
        before = bisect_left(spans, end, key=lambda span: span.start)
        if not before or spans[before - 1].end <= start:
            apart.append((start, end))
    return merge_ranges(apart)


def _disputed(left: str, matcher: Matcher) -> Iterator[Range]:
    """Each shortest row of words that the verifier would stop; some more than once."""
    for first in range(0, len(left), _STRETCH):
        start, end = max(0, first - _REACH), first + _STRETCH + _REACH
        if _stopped(matcher, left[start:end]):
            words = [word.span() for word in _WORD.finditer(left, start, end)]
            # The first and the last may be cut, and are whole in the stretch beside this one.
            whole = words[start > 0 : len(words) - (end < len(left))]
            yield from _narrowed(left, whole, matcher)


def _narrowed(left: str, words: Sequence[Range], matcher: Matcher) -> Iterator[Range]:
    """Halves the words for as long as something is found among them."""
    if not words or not _stopped(matcher, _among(left, words[0][0], words[-1][1])):
        return
    if len(words) > 2 * _MOST:
        half = (len(words) - _MOST) // 2 + 1
        yield from _narrowed(left, words[: half + _MOST - 1], matcher)
        yield from _narrowed(left, words[half:], matcher)
        return
    taken: list[Range] = []
    for size in range(_MOST):
        for (start, _), (_, end) in zip(words, words[size:], strict=False):
            if any(start <= inner and to <= end for inner, to in taken):
                continue
            forms = _stopped(matcher, left[start:end])
            if forms and forms & _stopped(matcher, _among(left, start, end)):
                taken.append((start, end))
    yield from taken


def _among(left: str, start: int, end: int) -> str:
    """Words with a neighbour on each side, which may show that they are no name: "Early Help"."""
    before = _BEFORE.search(left, max(0, start - _REACH), start)
    after = _AFTER.match(left, end, end + _REACH)
    return left[before.start() if before else start : after.end() if after else end]


def _stopped(matcher: Matcher, text: str) -> set[str]:
    """The forms of values in a text, read as strictly as the verifier reads any page."""
    return {needle.form for needle in search(matcher, View("text", text, glued=True))}


@lru_cache(maxsize=4)  # one case is read many times
def _sought(register: Register) -> Matcher:
    """The verifier's search for people's names, telephone numbers and identifiers."""
    names = tuple(
        Value(number, "name", name)
        for number, entry in enumerate(register.entries)
        if entry.kind is EntryKind.PERSON
        for name in entry.names
    )
    numbers = tuple(
        Value(number, kind, text)
        for number, entry in enumerate(register.entries)
        for kind, texts in (
            ("phone", entry.phones),
            ("identifier", [held.value for held in entry.identifiers]),
        )
        for text in texts
    )
    return Matcher(derive(Values(names + numbers, ())))
