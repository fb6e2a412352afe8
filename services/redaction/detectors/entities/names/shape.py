"""How a name is built, whoever's it is: initials, given names, particles, a surname.

Rules find a name by the part that they know. ``whole`` gives it the parts that they did not know:
the "al-" of "al-Jubouri", the "K." and "de la" of "K. DE LA CRUZ", the "He" of "Guled He".
"""
# ruff: noqa: E501 - a pattern is easier to check on one line

import re
from functools import lru_cache

from services.redaction.detectors.entities.names.cued import NOBODY
from services.redaction.detectors.entities.runs import LINKING, head
from services.redaction.detectors.scoring import context
from services.redaction.detectors.scoring.allow_list import Ranges
from services.redaction.detectors.scoring.names import TITLES
from services.redaction.detectors.scoring.never_names import WEEKDAYS
from services.redaction.detectors.scoring.vocabulary import MONTH_NAMES, ordinary
from services.redaction.detectors.word_lists import cues, heads
from services.redaction.detectors.word_lists.acronyms import ACRONYMS
from services.redaction.detectors.word_lists.care_words import CARE_WORDS
from services.redaction.detectors.word_lists.given_names import GIVEN_NAMES
from services.redaction.detectors.word_lists.things import THINGS
from services.redaction.detectors.word_lists.word_names import FORENAMES, WORD_NAMES
from services.redaction.detectors.wordlist import words
from services.redaction.domain.detection.overlap import DROP_BELOW, moved
from services.redaction.domain.names.person_names import PARTICLES
from services.redaction.domain.spans import Span

PARTICLE = (
    r"(?i:(?:mac|nic|mhic) an|(?:van|von) (?:der|den|de|'t)|de (?:[l1]a|las|los)|van|von|de|del|dela|della|di|da|dos|das|du|la|le|ter"
    r"|bin|binti|bint|ibn|abu|al|el|ul|ur|ap|ni|nic|mac|st\.?)"
)
"""What stands before a surname as a word of its own and is no English word, but for "van"."""
PREFIX = r"(?:(?i:[aeu][l1]|ur)-|[ODMNL]')"
"""What is written onto a surname."""
WORD = rf"{PREFIX}?[A-Z][A-Za-z]+(?:[-'][A-Za-z]{{2,}})*"
"""One part of a name, with a capital or all in capitals, without its possessive ending."""
NO_NAME = (NOBODY | WEEKDAYS | MONTH_NAMES | TITLES | LINKING | heads.WORKERS) - FORENAMES
"""Words that have a capital in any record."""
SHORT = words(
    "an ba bi bo do ha he ho hu io ip ko le li lo lu ly ma ng oh om oo so su sy vi vo vu vy wu xu yu"
)
"""Names of two letters, which read as words or abbreviations."""
SURNAMES_TOO = words(
    """bank bishop case child church close constable cook court cousins down early friend hall hand head house judge lord major nurse
    chambers key officer parent poor priest read sergeant street ward weeks"""
)
"""Words of any record that are surnames as well."""
OPENERS = words(
    """also as bath be case close cope dark days down ever fall fell flag hand hands it kitchen lock maybe me men money morning night no
    noon or post press prior proud quick read ready rise see self set sit small so still sum ten tidy travel trip us we weeks well word
    younger"""
)
"""With these a sentence begins, and their capital says nothing: "As Amelia was asleep"."""

NEVER_LAST = NO_NAME - (
    CARE_WORDS - heads.PLAIN - cues.RELATIONS - heads.WORKERS - WEEKDAYS - TITLES - LINKING
)
"""Those of ``NO_NAME`` that are no surname even beside a given name; "Mould" and "Hurt" are."""
_TITLES = TITLES - PARTICLES
_FIRST_NEVER = NO_NAME - SHORT
_MOST_PARTS = 5  # on either side; in a long row of names each would else take in all the others
_REACH = 24  # characters before a name that may belong to it
_PREFIXED = re.compile(rf"(?<![A-Za-z]){PREFIX}\Z")
_PARTICLED = re.compile(rf"(?<![\w'-])(?<!\b[Aa] )(?<!\b[Tt]he ){PARTICLE}[ \n]\Z")
_INITIALS = re.compile(r"(?<![\w.'/&+-])(?:[A-Z](?:\. ?| )){1,3}\Z")
_WORD_BEFORE = re.compile(rf"(?<![\w'-])({WORD})[ \n]\Z")
_ENDS_A_PART = re.compile(
    rf"(?:[A-Z][A-Za-z'-]*|[A-Z]\.|{PREFIX}|\b(?:{PARTICLE}|an|de[rn]|l[ao]s|1a)|'t)\Z"
)
_GOES_ON = re.compile(rf" (?P<particle>(?:{PARTICLE}|ten)[ \n])?(?P<word>{WORD})(?![\w@])")
# An initial behind the surname, as in "Sandhu, A." and "[Dimitrova A]".
_INITIAL_LAST = re.compile(r", [A-Z]\.(?! ?[A-Z])|,? [A-Z](?=[\])\t;]|, |\Z)|, [A-Z](?=\n)")
_ENDS = re.compile(r"[.,;)\n\t|]| [(<|]| {2}|\Z")
_COLLAR = re.compile(r"[ \n](?!(?:19|20)\d\d|[01]\d[0-5]\d)\d{3,5}(?![\w/:-]|\.\d| ?h(?:ou)?rs)")
# What never follows "He" or "Do" at the head of a sentence whose full stop was left out.
_NO_VERB = re.compile(r" (?:and|to|at|on|in|from|of|for|with|after|who|[A-Z]{2,4})(?![A-Za-z])|'s ")
_CAPITALS = re.compile(r"[A-Z-]{6}")
_WHOLE_NAME = re.compile(r"[A-Z][a-z]{2,} [A-Z][a-z]")
_FIRST_WORD = re.compile(r"[A-Za-z]+")
_SAID = LINKING | words("is as at in on to or no of if by")
_MORE = re.compile(r" [A-Z][a-z]|:|\s?\d")
LETTERED = words(
    """child adult sibling baby pupil family mother father person worker witness annex appendix part plan option section schedule exhibit form
    class set ward wing block bay flat unit room band grade cat category type group hep hepatitis strep vitamin and"""
)
"""What a letter tells apart, so that the letter is no initial: "Child A. Okafor was told"."""


def whole(text: str, span: Span, public: Ranges) -> Span:
    """The person with every part of the name that stands beside what was found."""
    start, end = span.start, span.end
    if not text[start].isupper() or span.confidence < DROP_BELOW:
        return span
    titled = text[start:end].split(None, 1)[0].rstrip(".").lower() in _TITLES
    for _ in range(0 if titled else _MOST_PARTS):
        start, was = _sooner(text, start, public), start
        if start == was:
            break
    for _ in range(_MOST_PARTS):
        end, was = _later(text, start, end, public), end
        if end == was:
            break
    if span.label in {"Police Officer", "Officer"} and (collar := _COLLAR.match(text, end)):
        end = collar.end()
    return moved(span, start, end)


def _sooner(text: str, start: int, public: Ranges) -> int:
    """Where the part begins that stands right before, if there is one."""
    back = max(0, start - _REACH)
    if start == 0 or not _may_belong(
        text[back:start].rstrip(" \n").rpartition(" ")[2].rpartition("\n")[2]
    ):
        return start
    if led := _PREFIXED.search(text, back, start) or _PARTICLED.search(text, back, start):
        return led.start()
    if initials := _INITIALS.search(text, back, start):
        if "." not in initials[0] and _WHOLE_NAME.match(text, start):
            return start  # "Class C Sarah Jones"
        return initials.start() if are_initials(text, *initials.span()) else start
    word = _WORD_BEFORE.search(text, back, start)
    if word is None or public.holds(word.start()):
        return start
    return word.start() if _comes_first(text, word, start) else start


@lru_cache(maxsize=50_000)
def _may_belong(lead: str) -> bool:
    """Whether what stands before a name is worth a closer look; most words are not."""
    return _ENDS_A_PART.search(lead) is not None


def are_initials(text: str, start: int, end: int) -> bool:
    """Whether letters before a surname stand for given names: "I" and "A" are words as well."""
    previous, marks = context.before(text, start)
    if (marks == " " and previous.lower() in LETTERED) or text.startswith("P.S", start):
        return False
    opens = previous and ":" not in marks and context.opens_sentence(previous, marks)
    return text[start:end] != "A " or not opens or _CAPITALS.match(text, end) is not None


def _comes_first(text: str, word: re.Match[str], start: int) -> bool:
    """Whether the capitalised word before a name is a given name."""
    written, low = word[1], word[1].lower()
    if written.isupper() or low in _FIRST_NEVER or head(low):
        return written.isupper() and _stands_first(text, word, start)
    particled = text[start].islower()
    if text[start - 1] == "\n":
        return particled and low in GIVEN_NAMES
    if not ordinary(low):
        return particled or low in GIVEN_NAMES or low in SHORT
    previous, marks = context.before(text, word.start())
    inside = not (context.opens_sentence(previous, marks) or previous[:1].isdigit())
    if low in SHORT:
        return inside or particled or _CAPITALS.match(text, start) is not None
    thing = (low in THINGS or low in WORD_NAMES) and previous.islower() and marks == " "
    thing = thing and previous not in context.ARTICLES and not _is_given(text, start)
    return thing or (low in FORENAMES and (inside or particled))


def _stands_first(text: str, word: re.Match[str], start: int) -> bool:
    """Whether a word in capitals before a given name is the surname: "WEAVER Britannia"."""
    low = word[1].lower()
    named = low in WORD_NAMES and low not in NO_NAME and low not in OPENERS
    mixed = text[start - 1] == " " and text[start + 1 : start + 2].islower()
    return named and mixed and word[1] not in ACRONYMS and _is_given(text, start)


def _is_given(text: str, start: int) -> bool:
    first = _FIRST_WORD.match(text, start)
    return first is not None and first[0].lower() in GIVEN_NAMES


def _later(text: str, start: int, end: int, public: Ranges) -> int:
    """Where the part ends that stands right after, if there is one."""
    more = _GOES_ON.match(text, end) or _INITIAL_LAST.match(text, end)
    if more is None or public.holds(more.end() - 1) or public.holds(end - 1):
        return end
    name = text[start:end]
    last = name.rsplit(None, 1)[-1]
    if more.re is _INITIAL_LAST:
        listed = "," in more[0] and last.lower() in GIVEN_NAMES
        return end if listed or "," in name or last.lower() in LETTERED else more.end()
    low = more["word"].lower()
    particled = more["particle"] or more["word"][0].islower()
    stopped = last.endswith(".") and last != name and ordinary(low)  # "Maisie F. Ate her lunch"
    surname = _wants_surname(last) and not stopped and _comes_last(text, more)
    return more.end() if surname or (particled and low not in NO_NAME) else end


def _comes_last(text: str, more: re.Match[str]) -> bool:
    """Whether the capitalised word after a given name is the surname."""
    written, low = more["word"], more["word"].lower()
    ends = _ENDS.match(text, more.end()) is not None
    if low in SHORT:
        no_word = written.isupper() or not ordinary(low)
        return ends or no_word or _NO_VERB.match(text, more.end()) is not None
    if written.isupper() and (low in _SAID or (written in ACRONYMS and low not in WORD_NAMES)):
        return False
    if is_word_in_capitals(written):
        return False
    named = low in SURNAMES_TOO or (low not in NEVER_LAST and not head(low))
    return named and (ends or not _MORE.match(text, more.end()))


def is_word_in_capitals(written: str) -> bool:
    """Whether capitals after a first name are no surname and no initials: "Was Kayden OK?"."""
    low = written.lower()
    is_name = low in SHORT or low in WORD_NAMES
    return written in context.ACRONYMS and ordinary(low) and not is_name


def _wants_surname(last: str) -> bool:
    """Whether a name so far ends with an initial or a given name."""
    low = last.lower().rstrip(".")
    if len(low) > 1 and (last.isupper() or last.endswith(".")):
        return False  # initials, a post, or a line of capitals
    if len(low) == 1 or low in FORENAMES or low.partition("-")[0] in GIVEN_NAMES:
        return True
    return not ordinary(low) and low not in WORD_NAMES
