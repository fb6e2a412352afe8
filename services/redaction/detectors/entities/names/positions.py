"""People told by the shape of their name and the place it stands in, whatever its words mean.

No table holds every name, and many are words: "Paris Butcher", "S. LAMB". What the words say and
what their place says are added up. A signature, a field or a post beside them makes up for words
that say little; words that can hardly be anything but a name need no such place.
"""
# ruff: noqa: E501 - a pattern is easier to check on one line

import re
from collections.abc import Iterator, Mapping
from functools import lru_cache
from typing import NamedTuple

from services.redaction.detectors.entities.names.shape import (
    LETTERED,
    NEVER_LAST,
    NO_NAME,
    OPENERS,
    PARTICLE,
    SHORT,
    SURNAMES_TOO,
    WORD,
    are_initials,
    is_word_in_capitals,
)
from services.redaction.detectors.entities.runs import LINKING, NAME, head
from services.redaction.detectors.scoring import context
from services.redaction.detectors.scoring.allow_list import Ranges
from services.redaction.detectors.scoring.never_names import WEEKDAYS
from services.redaction.detectors.scoring.vocabulary import MONTH_NAMES, abbreviated, ordinary
from services.redaction.detectors.word_lists import cues, heads
from services.redaction.detectors.word_lists.acronyms import ACRONYMS
from services.redaction.detectors.word_lists.given_names import GIVEN_NAMES
from services.redaction.detectors.word_lists.places import TOWNS
from services.redaction.detectors.word_lists.word_names import FORENAMES, WORD_NAMES
from services.redaction.detectors.wordlist import words
from services.redaction.domain.spans import Category, Reason, Span

NOTHING, LITTLE, MUCH = range(3)
"""What a word, or a place, says for a name."""
_ENOUGH = 5  # first name, surname and place together
_CONFIDENCE = {_ENOUGH: 0.45, _ENOUGH + 1: 0.55}
_FEWEST = 4  # letters that are no initials

# It begins with a bare capital, so that the search need not stop anywhere else.
_ROW = re.compile(
    rf"[A-Z](?<![\w'@./-].)(?:(?:\. ?| )(?:[A-Z](?:\. ?| ))?(?:{PARTICLE} )?{WORD}|(?:(?<=[ODMNL])'[A-Z])?[A-Za-z]+(?:[-'][A-Za-z]{{2,}})*)"
    rf"(?: (?:{PARTICLE} )?{WORD})*(?: [A-Z](?=[\]),;\n\t]|\Z))?(?![\w@])"
)
_PART = re.compile(rf"[A-Z](?:\.|(?= )|\Z)|(?:{PARTICLE} )?({WORD})")
_TURNED = re.compile(rf"(?:, ?|/)({WORD}(?: {WORD})?(?![\w@])|[A-Z]\.(?! ?[A-Z]))")
_NOBODY_AFTER = tuple(
    f"{word} " for word in "Op Operation Youth Criminal Restorative His Her".split()
)
# Given to children, and by themselves the place.
_PLACES_TOO = words("paris india asia china kenya dallas vienna london devon milan cairo")
_OPENS_TOO = words("so do he oh")
_RARELY_ALONE = _PLACES_TOO | _OPENS_TOO | words("art justice major honour honor ha ma lo")

_POSTS = heads.WORKERS | heads.ROLE_NOUNS
_POSTS |= words("hos rm rn con recorder driver volunteer colleague associate")
_LEADS = _POSTS | cues.RELATIONS
_LEADS |= words(
    """by cc fao attn d/w countersigned signed authorised cover charge nee male female man woman co-defendant cellmate brothers sisters
    half-brothers half-sisters"""
)
_LABELS = (
    _LEADS
    | heads.FIELDS
    | words("alerted approved owner observer supervisee associates attending action")
)
_THINGS = words("the a an this that these those no any each every his her their our my your its")
_CLOSES = re.compile(
    r"(?i)(?:regards|sincerely|faithfully|thanks|wishes|care|cheers|\bta|best|yours)[,.]?[ \t]*\n\s{0,3}\Z"
)
_POST_AFTER = re.compile(r"(?:, | \(| \| | - |\n|\t)((?:[A-Za-z0-9'-]+ ){0,4}[A-Za-z]+)")
_OF_A_PERSON = re.compile(
    r" wrote:| <[\w.]+@| \((?:aged? )?\d{1,2}\)|,? (?:DOB|dob|born|PNC|aged|who)\b| \(b\."
)
_CELL = frozenset(("", "\n", "\t", "|"))

_STATES = words(
    "is was were has had does did do can could would should must might who remains continues seems appears"
)
_DOES = re.compile(rf" (?:{'|'.join(sorted(context.VERBS - _STATES))})(?![a-z-])")
# "Holly and Jaskaran in class", "Gift from Women's Aid", "Comfort will do a visit"
_TAKES_PART = re.compile(
    r" (?:and [A-Z][a-z]+ [a-z]|from (?:the )?[A-Z]|will (?!be |not |have |also )[a-z])"
)
_DID = re.compile(rf"{_DOES.pattern}| [KQ]C\b")
_TITLE_OF = re.compile(r"[A-Z][a-z]+ of \Z")
_OF_KIN = re.compile(rf"'s (?:{'|'.join(sorted(cues.RELATIONS))})(?![a-z])")
_OF_A_THING = re.compile(r"-|'s [A-Z]| \d(?![\d,.])")  # "Cooper's Hill", "Autumn 1"


class Part(NamedTuple):
    """An initial or a word, and where it stands in its row with any particle before it."""

    start: int
    end: int
    word: str


def placed_names(text: str, public: Ranges, known: Mapping[int, int]) -> Iterator[Span]:
    """Whoever has a name's shape in a person's place.

    ``public`` ranges are left alone, and rows that are ``known`` (by start, their end) to be names.
    """
    for row in _ROW.finditer(text):
        if known.get(row.start()) == row.end() and not _TURNED.match(text, row.end()):
            continue
        parts = _parts(row.group())
        if not parts or public.holds(row.end() - 1):
            continue
        found = _read(text, row.start(), parts)
        if found is None and parts[1:] and _as_given(parts[0].word) < MUCH:
            found = _read(text, row.start(), parts[1:])  # "Names Lark as a friend"
        if found and not (
            public.holds(found.start) or text.endswith(_NOBODY_AFTER, 0, found.start)
        ):
            yield found


def _read(text: str, at: int, parts: tuple[Part, ...]) -> Span | None:
    start, end = at + parts[0].start, at + parts[-1].end
    if len(parts) > 1:
        sure = _whole(text, at, parts)
    elif turned := _turned(text, start, end):
        end, sure = turned, 0.5
    else:
        sure = 0.4 * (_is_called(text, start, end) or _holds_a_post(text, start, end))
    person = Category.PERSON, "Person", Reason.THIRD_PARTY
    return Span(start, end, *person, NAME, sure) if sure else None


@lru_cache(maxsize=50_000)
def _parts(row: str) -> tuple[Part, ...]:
    """The stretch of a row of capitals that may be a name."""
    parts = [Part(*part.span(), part[1] or part[0]) for part in _PART.finditer(row)]
    first = next((at for at, part in enumerate(parts) if _as_given(part.word)), None)
    if first is None:
        return tuple(part for part in parts[-1:] if _as_surname(part.word))
    del parts[:first]
    if parts[2:] and _as_given(parts[0].word) < MUCH and parts[1].word.lower() in GIVEN_NAMES:
        del parts[0]  # "Ask Sarah Jones"
    for at, (_, _, word) in enumerate(parts[1:], 1):
        if word.lower() == "nee":
            return tuple(parts[:at])  # it announces another name, which ``cued`` finds
        if is_word_in_capitals(word):
            return tuple(parts[:at])
        if head(word.lower()) and word.lower() not in WORD_NAMES:
            return ()
        if not _as_surname(word) and not _is_initial(word):
            return tuple(parts[:at]) if word.lower() in _POSTS or word in ACRONYMS else ()
    return tuple(parts)


def _whole(text: str, at: int, parts: tuple[Part, ...]) -> float:
    """The confidence that the parts of a row, which begins ``at``, are one person's name."""
    first, last = parts[0].word, parts[-1].word
    if _is_initial(last) and first.lower() not in LETTERED:
        first, last = f"{last}.", first  # "Rudder A": there the letter is no word
    marked = last.isupper() and not _is_initial(first)  # "Reef WEEKS"
    said = _as_given(first) + min(MUCH, _as_surname(last) + marked)
    if said + MUCH < _ENOUGH or _is_something_else(text, at, parts):
        return 0.0
    return _CONFIDENCE.get(said + _place(text, at + parts[0].start, at + parts[-1].end), 0.0)


def _is_something_else(text: str, at: int, parts: tuple[Part, ...]) -> bool:
    """Whether a row is a heading, a line of capitals, an operation, a people or a saying."""
    start, end, first = at + parts[0].start, at + parts[-1].end, parts[0].word
    shouted = sum(part.word.isupper() and not _is_initial(part.word) for part in parts) > 1
    if shouted and not (context.before(text, start)[0].islower() and _as_given(first) == MUCH):
        return True
    if _is_initial(first):
        lined = {text[start - 1 : start], text[end : end + 1]} <= {"", "\n"}
        heading = lined and "." in first and parts[-1].word.lower() in SURNAMES_TOO  # "A. CHILD"
        return heading or not are_initials(text, start, at + parts[1].start)
    low = first.lower()
    worded = context.used_as_word(low, parts[1].word.lower())
    return worded or low == "op" or context.is_ethnic(low, text, at + parts[0].end)


def _turned(text: str, start: int, end: int) -> int:
    """Where a name ends whose surname stands first: "SADLER, Bear"; 0 where this is none."""
    word, given = text[start:end], _TURNED.match(text, end)
    if given is None or not _as_surname(word):
        return 0
    low, first = word.lower(), given[1].split()[0]
    if len(word) < _FEWEST and low not in SHORT and low not in WORD_NAMES:
        return 0  # initials
    marked = word.isupper() and not first.isupper()
    if not marked and low in GIVEN_NAMES:
        return 0  # a list of first names
    place = _place(text, start, given.end())
    written = marked + (place == MUCH and (word.isupper() or low not in NO_NAME))
    said = _as_given(first.title()) + min(MUCH, _as_surname(word) + marked)
    return given.end() if said + place + written > _ENOUGH else 0


def _is_called(text: str, start: int, end: int) -> bool:
    """Whether a word by itself has its capital because it is somebody's first name."""
    low = text[start:end].lower()
    if not _may_be_called(text[start:end]) or _OF_A_THING.match(text, end):
        return False
    previous, marks = context.before(text, start)
    if (
        previous.lower() in _THINGS or _TITLE_OF.search(text, max(0, start - 24), start)
    ) and marks == " ":
        return False
    if low in WEEKDAYS or _OF_KIN.match(text, end):
        return bool(_DOES.match(text, end) or _OF_KIN.match(text, end))
    opens = context.opens_sentence(previous, marks)
    if _TAKES_PART.match(text, end) or _place(text, start, end) == MUCH:
        fits = not (opens and low in NO_NAME)
    elif opens or previous[:1].isdigit():
        fits = low not in NO_NAME and (context.busy(text, end) or bool(_DOES.match(text, end)))
    else:
        fits = low in FORENAMES or low in SHORT
    return fits and context.judge(text, start, end, low, 1.0, wordy=True) > 0


def _holds_a_post(text: str, start: int, end: int) -> bool:
    """Whether a word is the surname between a post and a deed: "Midwife Peach informed them"."""
    if not _as_surname(text[start:end]):
        return False
    previous, marks = context.before(text, start)
    if marks != " " or previous.rpartition("/")[2].lower() not in _POSTS:
        return False
    acting = previous[:2] in {"A/", "T/"}  # "A/DI HOOK"
    return acting or (
        previous.istitle() and text[start + 1].islower() and bool(_DID.match(text, end))
    )


@lru_cache(maxsize=50_000)
def _may_be_called(word: str) -> bool:
    low = word.lower()
    rare = word.isupper() or low in MONTH_NAMES or low in _RARELY_ALONE
    return not rare and _as_given(word) == MUCH


def _is_initial(word: str) -> bool:
    return len(word.rstrip(".")) == 1


@lru_cache(maxsize=50_000)
def _as_given(word: str) -> int:
    """What a word says for being a given name or its initial."""
    low = word.lower()
    if _is_initial(word):
        return LITTLE if word in "AI" else MUCH
    if low in SHORT or low in _PLACES_TOO:
        return NOTHING if word.isupper() else LITTLE if low in _OPENS_TOO else MUCH
    if low in FORENAMES or low in GIVEN_NAMES or low.partition("-")[0] in GIVEN_NAMES:
        return LITTLE if low in MONTH_NAMES else MUCH
    if low in NO_NAME or low in OPENERS or word in ACRONYMS or abbreviated(word) or head(low):
        return NOTHING
    if low in WORD_NAMES or low in TOWNS:
        return LITTLE
    verb = low in context.VERBS or low.endswith(("ed", "ing"))
    return NOTHING if word.isupper() else MUCH if not ordinary(low) else NOTHING if verb else LITTLE


@lru_cache(maxsize=50_000)
def _as_surname(word: str) -> int:
    """What a word says for being a surname."""
    low = word.lower()
    if low in SHORT or low in SURNAMES_TOO:
        return MUCH if word.isupper() and low not in SHORT else LITTLE
    lettered = abbreviated(word) or (word in ACRONYMS and low not in WORD_NAMES)
    if lettered or _is_initial(word) or low in LINKING or low == "also":
        return NOTHING
    if low in NO_NAME or head(low):
        return LITTLE if low in WORD_NAMES or not (low in NEVER_LAST or head(low)) else NOTHING
    named = low in WORD_NAMES or low in TOWNS or low in GIVEN_NAMES or not ordinary(low)
    return MUCH if named else LITTLE


def _place(text: str, start: int, end: int) -> int:
    """What the words round a range say for a person standing there."""
    previous, marks = context.before(text, start)
    prior = previous.lower()
    prior = prior if prior in _LEADS else prior.rpartition("/")[2]  # "Supervisor/supervisee"
    if prior in _THINGS and marks == " ":
        return NOTHING
    if text[start - 1 : start] == "[" and text[end : end + 1] == "]":
        return MUCH  # who wrote an entry
    labelled = prior in _LABELS and not {":", "\t"}.isdisjoint(marks)
    led = prior in _LEADS and marks in {" ", ", ", " ("}
    signs = not previous and _CLOSES.search(text, max(0, start - 24), start)
    post = _POST_AFTER.match(text, end)
    holds = post and not _POSTS.isdisjoint(post[1].lower().split())
    if labelled or led or signs or holds or _OF_A_PERSON.match(text, end):
        return MUCH
    if not context.opens_sentence(previous, marks):
        return LITTLE
    edges = text[max(0, start - 2) : start].rstrip(" ")[-1:], text[end : end + 2].lstrip(" ")[:1]
    alone = _CELL.issuperset(edges) or edges == ("(", ")")
    return LITTLE if alone or context.after(text, end)[1] in context.VERBS else NOTHING
