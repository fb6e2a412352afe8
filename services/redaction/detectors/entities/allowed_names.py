"""Names that an allow rule holds. Such a rule lowers a name's rank, and erases none.

"An episode of" and "fracture" are only hints of a programme or an eponym, so a whole name there is
still proposed. So is a given or a famous name that does something or is somebody's kin: it may be a
namesake's. Others are listed.
"""

import re
from collections.abc import Iterator

from services.redaction.detectors.entities.runs import NAME
from services.redaction.detectors.scoring.allow_list import Ranges, is_famous, is_whole_name
from services.redaction.detectors.scoring.context import after, is_deed
from services.redaction.detectors.scoring.vocabulary import ordinary
from services.redaction.detectors.word_lists import cues
from services.redaction.detectors.word_lists.given_names import GIVEN_NAMES
from services.redaction.domain.detection.overlap import DROP_BELOW, LISTED
from services.redaction.domain.spans import Category, Reason, Span, made_by

HELD, _CALLED, _FAMOUS = RULES = ("allowed.held", "allowed.called", "allowed.famous")
_NAME = re.compile(r"(?!The )[A-Z][a-z]+(?:[ -][A-Z][a-z]+)*")
_IS = re.compile(r"([A-Za-z-]+)(?: is| was|[,:]) \Z")
_APPOSED = re.compile(r"(?:, | \()(?:the |his |her |their )?([A-Za-z-]+)[,.)]")
_STATES = frozenset(("was", "is", "has", "had"))


def find_allowed_names(text: str, public: Ranges) -> Iterator[Span]:
    """At most one span for each of the ranges."""
    for start, end in public.items():
        if not (found := _NAME.search(text, start, end)):
            continue
        low, hint = found[0].lower(), public.hints.get(start)
        if hint and not is_famous(low) and not is_famous(text[start:end].lower()):
            words = re.split("[ -]", low)
            rule = HELD if hint == "held" else _CALLED
            proposed = words[0] in GIVEN_NAMES and (len(words) > 1 or _acts(text, found.end()))
            if not proposed and all(map(ordinary, words)):
                continue
        elif is_whole_name(low):
            rule, proposed = (
                _FAMOUS,
                found.end() == end and (_acts(text, end) or _is_related(text, *found.span())),
            )
        else:
            continue
        sure = DROP_BELOW if proposed else LISTED
        yield made_by(rule)(
            *found.span(), Category.PERSON, "Person", Reason.THIRD_PARTY, NAME, sure
        )


def _acts(text: str, end: int) -> bool:
    gap, following = after(text, end)
    return gap == " " and (following in _STATES or following.endswith("ing") or is_deed(following))


def _is_related(text: str, start: int, end: int) -> bool:
    """Whether the text says whose name it is: "the applicant is ...", "..., the father"."""
    said = _IS.search(text, max(0, start - 24), start), _APPOSED.match(text, end)
    return any(one and one[1].lower() in cues.RELATIONS for one in said)
