"""An address without a number, read back from its postcode."""

import re
from collections.abc import Iterator, Sequence

from services.redaction.detectors.entities.runs import NAME
from services.redaction.detectors.model.word_classes import AGENCY_WORDS
from services.redaction.detectors.scoring.context import before
from services.redaction.detectors.scoring.vocabulary import ordinary
from services.redaction.detectors.word_lists.given_names import GIVEN_NAMES
from services.redaction.domain.detection.overlap import DROP_BELOW, PEOPLE
from services.redaction.domain.ranges import Covered
from services.redaction.domain.spans import Category, Reason, Span

_WORD = r"[A-Z][A-Za-z'-]{1,30}+"
_PART = rf"{_WORD}(?: (?:(?:and|&|the|on|upon|under|le|y) ){{0,2}}{_WORD}){{0,3}}"
_PARTS = re.compile(rf"(?<![\w'-]){_PART}(?:,[ \n]{_PART}){{1,5}}(?=,?[ \n]\Z)")
_OWN_LABEL = frozenset(
    (Category.SCHOOL, Category.HEALTH_PROVIDER, Category.PLACEMENT, Category.STAFF)
)
_REACH = 160  # characters


def find_named_homes(text: str, spans: Sequence[Span]) -> Iterator[Span]:
    """Names between commas before a postcode, after any addressee who has a label already."""
    codes = {one.start for one in spans if one.category is Category.POSTCODE}
    sure = [one for one in spans if one.confidence >= DROP_BELOW] if codes else []
    addressees = Covered(one[:2] for one in sure if _is_addressee(text, one))
    homes = (one for one in sure if one.category is Category.ADDRESS)
    known = Covered(s[:2] for s in homes if s.entry or any(map(str.isdigit, text[s.start : s.end])))
    for at in sorted(codes):
        found = _PARTS.search(text, max(0, at - _REACH), at)
        if not found or known.touches(*found.span()):
            continue
        parts = [one.span() for one in re.compile(_PART).finditer(text, *found.span())]
        while parts and addressees.touches(parts[0][0], parts[-1][0]):
            parts.pop(0)
        if parts[1:]:
            yield Span(
                parts[0][0], found.end(), Category.ADDRESS, "address", Reason.DIRECT_ID, NAME, 0.85
            )


def _is_addressee(text: str, span: Span) -> bool:
    first, *more = text[span.start : span.end].lower().split() or [""]
    if span.entry or span.category in _OWN_LABEL or not AGENCY_WORDS.isdisjoint(more):
        return True
    is_named = first in GIVEN_NAMES and not all(map(ordinary, (first, *more)))
    previous, marks = before(text, span.start)
    is_named = is_named and bool(more or marks != " " or previous.islower())  # not "Far Meadow"
    return span.category in PEOPLE and (span.rule == "run.titled" or is_named)
