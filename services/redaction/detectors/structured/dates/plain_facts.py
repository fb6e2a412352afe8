"""Ages and numbers that are nobody's: a bruise's age, a rib's number, a general limit.

Each is known by the shape of its whole clause. What might be a person's age counts as one.
"""

import re
from collections.abc import Sequence

from services.redaction.detectors.structured.dates.injury_ages import is_injurys_age
from services.redaction.domain.dates.age_labels import LIMIT, OR_BEYOND
from services.redaction.domain.spans import Category, Span

_THING = (
    r"(?:bruis(?:es?|ing)|fractures?|breaks?|injur(?:y|ies)|wounds?|burns?|scalds?|scars?|marks"
    r"|bleed(?:s|ing)?|h(?:a)?emorrhages?|h(?:a)?ematomas?|lesions?|callus|food|milk"
    r"|reports?|assessments?|plans?|polic(?:y|ies))"
)
_NUMBERED = (
    r"(?:ribs?|(?:per)?centiles?|vertebrae?|meta(?:carp|tars)als?|fingers?|toes?|digits?|nerves?)"
)
_OWN_WORD = r"(?:(?!(?:with|who|whose|had|has|have|when|in|of|at|for|from)\b)[\w'-]+ )"
_ROUGHLY = rf"(?:{LIMIT}|about|around|approximately|between|probably|only|all|no|\w+ to be)"
_THING_WAS = re.compile(
    rf"(?i)(?:\A|[.;:\n\t] ?|\b(?:that|but|and) ){_OWN_WORD}{{0,3}}{_THING}"
    rf"(?: (?:to|on) (?:the|his|her) {_OWN_WORD}{{0,2}}\w+)?"
    rf" (?:is|are|was|were|looked|appeared|seemed)(?: {_ROUGHLY}){{0,3}} \Z"
)
_OF_THING = re.compile(
    rf"(?i) (?:(?:healing|rib|skull) )?(?!report|plan|break|mark|burns|bleeds){_THING}\b"
)
_ANYBODY = re.compile(
    r"(?i)\b(?:(?:an?|any|every|each|no) (?:\w+ )?(?:child|baby|infant|person|pupil|adult)"
    r"|children|babies|infants|people|pupils|adults|those|any(?:one|body))"
    rf"(?: who (?:is|are))? (?P<limit>{LIMIT} (?:the )?)?\Z"
)
_IS_LIMIT, _OR_BEYOND = re.compile(rf"(?i)aged? {LIMIT} "), re.compile(OR_BEYOND)
_NTH = r"\d\d?(?:st|nd|rd|th)"
_ORDINAL = re.compile(rf"(?i)(?:(?:the|left|right|and|to|{_NTH})[ ,&-]+)*{_NTH}")
_COUNTS = re.compile(
    rf"(?i)(?:[ ,&/-]+(?:{_NTH}|and|to|or|the|left|right|\w+(?:erior|eral|ial)))* {_NUMBERED}\b"
)
_KINSHIP = re.compile(
    r"(?i)(?:his |her |their )?(?:[mp]aternal )?"
    r"(?:(?:grand)?(?:mother|father|parent)|aunt|uncle|brother|sister)s?"
)
_YEARS = re.compile(r"(?:19|20)(\d\d)[/-](?:19|20)?(\d\d)")
_ANNOUNCED = re.compile(r"(?i)(?:\b(?:nos?|number|ref|reference|id|crime)\.?|[:#]) *\Z")
_CLAUSE = 120  # characters


def is_nobodys_age(text: str, start: int, end: int) -> bool:
    """Whether an age is that of a thing, or a limit for people in general."""
    first = max(0, start - _CLAUSE)
    if anybody := _ANYBODY.search(text, first, start):
        return bool(anybody["limit"] or _IS_LIMIT.match(text, start) or _OR_BEYOND.match(text, end))
    is_adjective = text.endswith("-old", start, end) and _OF_THING.match(text, end)
    if is_adjective or _THING_WAS.search(text, first, start):
        return True
    return is_injurys_age(text, start, end)


def drop_plain_facts(text: str, spans: Sequence[Span]) -> list[Span]:
    """The spans without such ages and numbers, nor plain kinship, whichever rule proposed them."""
    return [one for one in spans if one.entry or not _is_plain(text, one)]


def _is_plain(text: str, span: Span) -> bool:
    start, end, kind = span[:3]
    if kind is Category.AGE:
        return is_nobodys_age(text, start, end)
    if kind is Category.RELATIONSHIP:
        return bool(_KINSHIP.fullmatch(text, start, end))
    if kind in {Category.POLICE_NUMBER, Category.CASE_NUMBER} and (
        years := _YEARS.fullmatch(text, start, end)
    ):
        is_announced = _ANNOUNCED.search(text, max(0, start - _CLAUSE), start)
        return int(years[2]) == int(years[1]) + 1 and not is_announced
    return bool(_ORDINAL.fullmatch(text, start, end) and _COUNTS.match(text, end, end + _CLAUSE))
