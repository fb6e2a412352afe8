"""Initials of people whom the text names: "MO = Moses Oyelaran", "L. Tuplin … seen at 4pm (LT)".

Letters that stand for nothing else are taken wherever somebody may be meant; "DC" and "GP" only
where the text says whose initials they are, or lists their owner as present (``ner.attendees``).
"""

import re
from collections.abc import Iterable, Iterator

from services.redaction.detectors.entities.runs import NAME
from services.redaction.detectors.scoring.context import (
    ACRONYMS,
    BEFORE_PERSON,
    VERBS,
    after,
    before,
)
from services.redaction.detectors.scoring.function_names import is_function_word
from services.redaction.detectors.scoring.names import TITLES
from services.redaction.detectors.scoring.vocabulary import ordinary
from services.redaction.detectors.text.folding import lowered
from services.redaction.detectors.text.multisearch import occurrences
from services.redaction.detectors.text.windows import places
from services.redaction.detectors.word_lists import cues
from services.redaction.detectors.word_lists.acronyms import ACRONYMS as EVERY_ACRONYM
from services.redaction.detectors.word_lists.function_words import PREPOSITIONS
from services.redaction.detectors.word_lists.given_names import GIVEN_NAMES
from services.redaction.detectors.word_lists.word_names import WORD_NAMES
from services.redaction.detectors.wordlist import words
from services.redaction.domain.spans import Category, Reason, Span

_DOUBT = 0.35  # where the letters may mean something else as well
_FULLEST = 4  # words of which somebody's initials are made
_CAPITAL = re.compile(r"(?<![A-Za-z])[A-Z][a-z'-]+(?:[A-Z][a-z]+)?")
_LETTERED = re.compile(r"(?<![A-Za-z.])([A-Z])\.? ?(?:([A-Z])\.? ?)?$")  # "D. Cuthbert", "L Tuplin"
_BESIDE = frozenset(("", *" \t\n([,;:/&+-|"))
_THEIRS = re.compile(
    r"(?:[Aa]ctions?|by|[Oo]wner|[Ll]ead|[Ss]igned)(?: ?[:-])? $|[a-z)] [-=>(/] ?$"
)
_THING = re.compile(r"(?<![A-Za-z])(?:[Tt]he|[Aa]n?|[Nn]o) $")  # "the SB form"
_DOES = re.compile(
    rf"(?:,? (?:to|will|{'|'.join(sorted(VERBS))}|[a-z]{{3,}}ed)(?![a-z-])"
    r"|:|'s (?=[a-z])|\s*(?:\n|$))"
)
_BEFORE_INITIALS = (BEFORE_PERSON | PREPOSITIONS) - {"to"}
_NAMES = GIVEN_NAMES | WORD_NAMES
_IN_BRACKETS = re.compile(r" \(([A-Z]{2,3})\)")
_NAME_BEFORE = re.compile(r"(?<![A-Za-z])[A-Z][A-Za-z'-]+(?: [A-Z][A-Za-z'-]+){1,3}$")
# where a note is signed: after its last sentence, in a cell or brackets of its own
_SIGNS = re.compile(r"(?:[.!?)\"] {1,3}|[.!?)]\n| {3}|[-\u2013\u2014] ?|[(|\t/] ?)$")
_SIGNED = re.compile(r" ?(?:[)|\t/]|\.?\s*(?:\n|$))")
_ROLES = words(  # whoever was told or wrote, by their post
    "GP HV SW SN PC DC PS MH HT SS NA NO OK MO FA MGM MGF PGM PGF DSL DHT AHT SIO CSC EDT MASH UK"
)
_OTHER_POSTS = words("AP BF BM DH DI DR DS ED EP FLO GF HR ICB IO LA LSA NHS OIC OT PO RN TA TM YP")
_KEY = re.compile(  # "MO = Moses Oyelaran"
    r"(?<![A-Za-z])([A-Z]{2,3}) ?[=\u2013-] ?(?:[A-Z][A-Za-z]{1,3}\.? )?$"
)
# "TA = Tobi", "TeA = sister in Y8": letters that a record says it will use
_LEGEND = re.compile(
    r"(?<![\w/])(?P<v>[A-Z][A-Za-z]?[A-Z]) ?= ?(?:[Tt]he |[Hh]is |[Hh]er )?"
    r"(?P<who>[A-Za-z][a-z]+)(?![A-Za-z])"
)
# Posts that a minute gives things to do, whoever holds them.
_ANY_POST = words("GP HV SW SN PC DC HT SS MH DSL DHT AHT SIO CSC EDT MASH")
_TASK = re.compile(
    r" to (?:ring|chase|call|phone|email|speak|send|book|ask|check|update|contact|visit|write"
    r"|complete|confirm|arrange|share|circulate)(?![a-z])"
)
_TITLED = re.compile(r" [A-Z][a-z]")  # "DC Hardy", whoever else is DC


def introduced(text: str) -> Iterator[Span]:
    """Whoever a list of people names with the initials it will use: "Thuy Marsden (TM)"."""
    for at in places(text, " ("):
        letters = _IN_BRACKETS.match(text, at)
        if letters is None:
            continue
        name = _NAME_BEFORE.search(text, max(0, at - 50), at)
        whole = name.group().split()[-len(letters[1]) :] if name else []
        if "".join(word[0] for word in whole) != letters[1]:
            continue
        if (last := whole[-1].lower()) in _NAMES or not ordinary(last):  # no "Team Manager (TM)"
            start = at - len(" ".join(whole))
            yield Span(start, at, Category.PERSON, "Person", Reason.THIRD_PARTY, NAME, 0.7)


def initialled(text: str, named: Iterable[Span]) -> Iterator[Span]:
    """Initials of people named in the text, where they act, sign, or something is theirs to do."""
    letters: dict[str, bool] = {}  # and whether the text itself says whose they are
    for start, end in {span[:2] for span in named}:
        if found := _letters(text, start, end):
            letters[found] = letters.get(found, False) or _explained(text, start, end, found)
    letters.update(dict.fromkeys(_legend(text), True))
    for start, end, found in occurrences(text, letters):
        if text[start - 1 : start] not in _BESIDE or text[end : end + 1].isalnum():
            continue
        is_explained = letters[found]
        is_meant = not _TITLED.match(text, end) if is_explained else _means(text, start, end)
        if not is_meant or _is_grammar(text, start, end):
            continue
        if found in _ROLES and _THING.search(text, max(0, start - 5), start):
            # "Gail Porter (GP)" does not make her "the GP".
            yield propose_unclear_initials(start, end)
        else:
            yield propose_initials(start, end)


def _is_grammar(text: str, start: int, end: int) -> bool:
    """Return whether letters are a word of a sentence in capitals: "DO NOT RESUSCITATE"."""
    gap, following = after(text, end)
    goes_on = gap == " " and len(following) > 1 and following.isupper()
    if not goes_on or before(text, start)[0].lower() in _BEFORE_INITIALS:
        return False
    low = lowered(text)
    return is_function_word(low, start, end) and not _DOES.match(low, end)


def propose_initials(start: int, end: int) -> Span:
    """Return a proposal for initials, which get the label of the name that they shorten."""
    return Span(start, end, Category.PERSON, "Person", Reason.THIRD_PARTY, NAME, _DOUBT)


def propose_unclear_initials(start: int, end: int) -> Span:
    """Return a proposal for letters that may be somebody's, under a label that is nobody's."""
    return Span(start, end, Category.OTHER, "initials", Reason.THIRD_PARTY, NAME, _DOUBT)


def is_post(letters: str) -> bool:
    """Return whether a record may call somebody, or some body, by these letters: "GP", "LA"."""
    return letters in _ROLES or letters in _OTHER_POSTS


def _legend(text: str) -> Iterator[str]:
    """Letters that stand for a first name or kin by the record's own word."""
    for at in places(text, "="):
        key = _LEGEND.search(text, max(0, at - 5), at + 40)
        if key is None or not key.start() < at < key.start("who"):
            continue
        letters, who = key["v"], key["who"].lower()
        named = who in GIVEN_NAMES and key["who"][0] == letters[0]
        kin = who in cues.KIN and who[0].upper() != letters[0] and letters not in EVERY_ACRONYM
        if named or kin:
            yield letters


def _letters(text: str, start: int, end: int) -> str:
    """The initials of a whole name, or nothing where only a part of it is known."""
    words = [w for w in _CAPITAL.findall(text, start, end) if w.lower() not in TITLES]
    first = "".join(word[0] for word in words)
    if len(words) == 1:
        at = text.find(words[0], start, end)
        lead = _LETTERED.search(text, max(0, at - 6), at)
        first = "".join(filter(None, lead.groups())) + first if lead else ""
    return first if 1 < len(first) < _FULLEST else ""


def _explained(text: str, start: int, end: int, letters: str) -> bool:
    """Whether the letters stand beside the name as its short form."""
    key = _KEY.search(text, max(0, start - 12), start)
    return text.startswith(f" ({letters})", end) or bool(key and key[1] == letters)


def _means(text: str, start: int, end: int) -> bool:
    """Whether letters that fit a name mean that person here."""
    found = text[start:end]
    if found not in _ANY_POST and _TASK.match(text, end):
        return True
    if found in _ROLES:
        return False
    if _SIGNS.search(text, max(0, start - 4), start) and _SIGNED.match(text, end):
        return True
    if found in ACRONYMS:
        return False
    alone = found not in EVERY_ACRONYM and not _THING.search(text, max(0, start - 5), start)
    theirs = alone or _THEIRS.search(text, max(0, start - 12), start)
    return bool(theirs or _DOES.match(text, end))
