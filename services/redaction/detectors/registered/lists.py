"""Where one person of a list ends and the next begins.

Rules read "Jones, Peter" as one name, surname first, and "Amelia & Tom" as one run of capitals.
Beside somebody whom the register knows that makes a third person of two, and says of a stranger
what the mother did. So does "in June Sarah rang", read as somebody called June Sarah.
"""

import re
from collections.abc import Iterator, Sequence

from services.redaction.detectors.registered.naming import NAME
from services.redaction.detectors.scoring.names import TITLE
from services.redaction.detectors.scoring.never_names import WEEKDAYS, is_when
from services.redaction.detectors.wordlist import words
from services.redaction.domain.detection.overlap import PEOPLE, moved, registered_people
from services.redaction.domain.spans import Span

_APART = re.compile(r", ?| & | ")
_TWO_OBJECTS = re.compile(
    r"(?i)\b(?:gave|gives?|given|told|tells?|showed|shows?|shown|handed|sent|brought|asked)\s+\Z"
)
_LEADS = words("father mother sister brother caller said told can see is nb p.s.")
_GOES_ON = WEEKDAYS | words("fell down still given also ever maybe well fine ready mum dad")
_REACH = 12  # characters before a name in which such a verb stands
_GIVEN, _WHOLE = 0.94, 0.99  # how sure the register is of a given name, and with its surname


def parted(text: str, spans: Sequence[Span]) -> Iterator[Span]:
    """The spans; a rule's person is cut in two where a registered one ends or begins in it."""
    starts, ends = registered_people(spans)
    for span in spans:
        start, end = span.start, span.end
        if starts and span.category in PEOPLE and span.detector != NAME:
            for gap in _APART.finditer(text, span.start + 1, span.end - 1):
                before, after = ends.get(gap.start()), starts.get(gap.end())
                if before and before.start == start and _goes_on(text, before, end):
                    end = gap.start()
                    break
                if after and after.end >= end and _only_leads(text, start, gap.start(), after):
                    start = gap.end()
                elif _divides(text, gap[0], before, after):
                    yield moved(span, start, gap.start())
                    start = gap.end()
        yield span if (start, end) == (span.start, span.end) else moved(span, start, end)


def _only_leads(text: str, start: int, end: int, after: Span) -> bool:
    """Whether a word says when, or who it is, and is no part of the registered name after it.

    Before a surname alone it may be either: "Sister Okafor" is a nurse.
    """
    leads = text[start:end].lower() in _LEADS or is_when(text, start, end)
    return leads and _is_enough(text, after)


def _goes_on(text: str, name: Span, end: int) -> bool:
    """Whether a line of capitals tells what a registered person did: "AMELIA FELL DOWN"."""
    told = text[name.end : end].split()
    shouted = text[name.start : end].isupper() and _is_enough(text, name)
    return shouted and _GOES_ON.issuperset(map(str.lower, told))


def _is_enough(text: str, name: Span) -> bool:
    """Whether a mention is more than a surname, which others may have as well."""
    return name.confidence >= _GIVEN or TITLE.match(text, name.start) is not None


def _divides(text: str, gap: str, before: Span | None, after: Span | None) -> bool:
    """A comma does so only beside a whole or titled name: "Quill, Sarah" may be a stranger."""
    if gap == " ":
        return before is not None and after is not None and _are_objects(text, before, after)
    beside = [span for span in (before, after) if span is not None]
    if "&" in gap:
        return bool(beside)
    titled = before is not None and TITLE.match(text, before.start) is not None
    return titled or any(span.confidence >= _WHOLE for span in beside)


def _are_objects(text: str, first: Span, second: Span) -> bool:
    """Whether two registered people follow a verb that takes two: "gave Tom Amelia's bottle"."""
    two = first.entry and second.entry and first.entry != second.entry
    return bool(two and _TWO_OBJECTS.search(text, max(0, first.start - _REACH), first.start))
