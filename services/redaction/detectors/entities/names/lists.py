"""People whom a list or a form names: "Present:", "Staff on shift:", "Typed by:", "Action:".

What stands there is somebody, whatever the word means elsewhere ("Ruby, Big Dave, Misty"). Posts,
agencies and things to do stand in such lists as well; they are told from their own words, and a word
that is no name counts only beside one. Initials are read in the same places.
"""
# ruff: noqa: E501 - running lists

import re
from collections.abc import Iterator, Mapping

from services.redaction.detectors.entities.names.cued import NOBODY
from services.redaction.detectors.entities.names.shape import SHORT
from services.redaction.detectors.entities.runs import NAME
from services.redaction.detectors.scoring import context
from services.redaction.detectors.scoring.names import TITLES
from services.redaction.detectors.scoring.never_names import WEEKDAYS
from services.redaction.detectors.scoring.vocabulary import MONTH_NAMES, ordinary
from services.redaction.detectors.text.windows import places
from services.redaction.detectors.word_lists import cues, heads
from services.redaction.detectors.word_lists.acronyms import ACRONYMS
from services.redaction.detectors.word_lists.care_words import CARE_WORDS
from services.redaction.detectors.word_lists.function_words import PRONOUNS
from services.redaction.detectors.word_lists.given_names import GIVEN_NAMES
from services.redaction.detectors.word_lists.word_names import FORENAMES, WORD_NAMES
from services.redaction.detectors.wordlist import words
from services.redaction.domain.spans import Category, Reason, Span

# How a label ends that people follow.
_LED = heads.ROLE_NOUNS | words(
    """present attending attendees attendance apologies invited absent shift duty staff sleep-in sleep nights night days late early
    supervisor supervisee chair chaired minutes minuted author interviewer interviewee signed sgd chaperone referrer coordinator facilitator witness
    witnesses by with to cc bcc owner action actions lead worker workers keyworker participants members member friends siblings visitors crew
    driver escort caller informant carer carers names name seen came there involved who maker taker buddy escorts staffing panel initials
    responsible kids children sons daughters grandchildren twins brothers sisters cousins nephews nieces occupants tenants contributors observers students cover covering professionals people family agreed discussed"""
)
_POSTS = heads.ROLE_NOUNS | cues.RELATIONS
_WHOSE = words("staff who people witnesses professionals")
_NOT_LED = words(
    "referred sent moved transferred discharged admitted relates relating due according next"
)
_LABEL = re.compile(r"([A-Za-z][A-Za-z'/-]*)((?: [A-Za-z'/-]+){0,4})[ \t]?(?:\([^()\n]{0,16}\))?$")
_VALUE = re.compile(r"[ \t]*(?:\n[ \t]{0,3}(?:[-*] )?)?(?=[A-Z\"'(])")
_STOP = re.compile(r"\n|[.!?;] +(?=[A-Z])|$")
_PIECE = re.compile(r"(?:(?! and | - | with | from | to )[^,;/&+|\t()\n.]|\.(?! ))+")
_LEAD = re.compile(
    rf"(?:(?:and|with|from|to|[-*\"'.]|the) ?)+|(?i:{cues.any_of(cues.KIN_TITLES)}|pastor) "
)
_NAMED = re.compile(
    r"[A-Z][a-z]+(?:[-'][A-Z][a-z]+)?(?: (?:[A-Z]\.?|[A-Z][a-z]*(?:[-'][A-Z][a-z]+)?)){0,2}"
)
_INITIALS = re.compile(r"[A-Z]{2,3}|(?:[A-Z]\.){2,3}")
# Abbreviations that stand for nobody's post, so that somebody's initials may read so.
_HOURS = frozenset(("AM", "PM"))
_LONGEST = 300  # characters of a list that are read


def listed_people(text: str, public: Mapping[int, int]) -> Iterator[Span]:
    """Whoever stands after a label that people follow; ``public`` ranges are left alone."""
    for at in places(text, ":"):
        value = _VALUE.match(text, at + 1)
        if value and _led(text, at):
            stop = _STOP.search(text, value.end(), value.end() + _LONGEST)
            end = stop.start() if stop else value.end()
            for person in _people(text, value.end(), end):
                # What is public may begin with its bracket: "(Hons)".
                start = person.start - (text[person.start - 1] == "(")
                if person.start not in public and start not in public:
                    yield person


def _led(text: str, at: int) -> bool:
    label = _LABEL.search(text, max(0, at - 48), at)
    if label is None:
        return False
    first, last = label.group(1).lower(), (label.group(2) or label.group(1)).split()[-1].lower()
    return first not in _NOT_LED and (last in _LED or first in _WHOSE)


def _people(text: str, start: int, stop: int) -> Iterator[Span]:
    sure: list[tuple[int, int]] = []
    doubtful: list[tuple[int, int]] = []
    for piece in _PIECE.finditer(text, start, stop):
        lead = _LEAD.match(text, *_bare(piece))
        first, last = (lead.end() if lead else _bare(piece)[0]), _bare(piece)[1]
        last = _before_post(text, first, last)
        if _INITIALS.fullmatch(text, first, last):
            letters = text[first:last].replace(".", "")
            if letters in _HOURS or not (letters in ACRONYMS or letters in context.ACRONYMS):
                yield propose_person(first, last, 0.4)
        elif _NAMED.fullmatch(text, first, last):
            parts = text[first:last].lower().split()
            if kind := _reads_as_name(parts):
                (sure if kind > 1 else doubtful).append((first, last))
    for first, last in sure + (doubtful if sure else []):
        yield propose_person(first, last, 0.6)


def _before_post(text: str, first: int, last: int) -> int:
    """Where a name ends that its post follows ("Hardeep Gill Paramedic", "Dot Savage EMT")."""
    while " " in text[first:last]:
        end = text.rindex(" ", first, last)
        word = text[end + 1 : last]
        if " " not in text[first:end] or not (word in ACRONYMS or word.lower() in _POSTS):
            break
        last = end
    return last


def _bare(piece: re.Match[str]) -> tuple[int, int]:
    """Where a part of a list begins and ends without the space round it."""
    part = piece.group()
    return piece.end() - len(part.lstrip()), piece.start() + len(part.rstrip())


def _reads_as_name(parts: list[str]) -> int:
    """2 for a name, 1 for words that may be one beside a name, 0 for a post or a thing."""
    first, last = parts[0], parts[-1]
    known = first in GIVEN_NAMES or first in FORENAMES
    if any(len(part) > 1 and part in NOBODY for part in parts):
        return (
            1 if known and len(parts) == 1 else 2 * (known and _ends_whole(first, last, len(parts)))
        )
    post = last in heads.WORKERS and not known  # "Judith Semple, Civilian Investigator"
    if (
        post
        or first in WEEKDAYS | TITLES
        or (first in MONTH_NAMES - GIVEN_NAMES and len(parts) == 1)
    ):
        return 0
    if len(parts) > 1:
        if context.used_as_word(first, parts[1]):
            return 0
        named = known or len(last.rstrip(".")) == 1 or last in GIVEN_NAMES
        return 2 if named or not ordinary(last) else 1
    if first in PRONOUNS - SHORT or (first.upper() in ACRONYMS and not known):
        return 0
    return 2 if known or not ordinary(first) else 1 + (first in WORD_NAMES)


def _ends_whole(first: str, last: str, size: int) -> bool:
    """Whether a word of care is the surname after a sure given name ("Keith Mould")."""
    return size == 2 and not ordinary(first) and last in CARE_WORDS and last not in _POSTS  # noqa: PLR2004


def propose_person(start: int, end: int, sure: float) -> Span:
    """A proposal for somebody who is not on the register."""
    return Span(start, end, Category.PERSON, "Person", Reason.THIRD_PARTY, NAME, sure)
