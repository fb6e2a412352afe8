"""Who speaks in a pasted chat, before a colon at the start of a line, and who a letter greets."""
# ruff: noqa: E501 - a pattern is easier to check on one line

import re
from collections import Counter
from collections.abc import Iterator
from itertools import chain

from services.redaction.detectors.entities.runs import NAME
from services.redaction.detectors.scoring.context import busy
from services.redaction.detectors.scoring.vocabulary import ordinary
from services.redaction.detectors.word_lists import cues, heads
from services.redaction.detectors.word_lists.acronyms import ACRONYMS
from services.redaction.detectors.word_lists.function_words import ENGLISH
from services.redaction.detectors.word_lists.given_names import GIVEN_NAMES
from services.redaction.detectors.word_lists.word_names import FORENAMES
from services.redaction.detectors.wordlist import words
from services.redaction.domain.spans import Category, Reason, Span
from shared.text.date_lists import find_dates

_LABEL = re.compile(
    r"\n(?:\[?\d{1,2}[:.]\d{2}(?:[:.]\d{2})?\]?[ -]*)?([A-Za-z][A-Za-z0-9_.]{1,15}):[ \t]"
)
# A line of a chat as telephones export it: a day, a time, who wrote.
_EXPORTED = re.compile(
    r"\n[ \t]*\[?\d{1,4}[/.-]\d{1,2}[/.-]\d{2,4},? \d{1,2}[:.]\d{2}(?:[:.]\d{2})?(?: ?[AaPp][Mm])?\]?(?: ?-)? ~? ?(?P<v>[^:\n]{1,40}):(?=[ \n])"
)
_NAMED = re.compile(r"[A-Za-z][A-Za-z'-]*")
# "Hi May," and "regards,\nsummer": words that only a letter's form shows to be names
_GREETED = re.compile(
    r"(?i)\n[ \t>]*(?:(?:dear|hi|hello|hiya|hey|(?:good )?(?:morning|afternoon)|thanks|cheers),? ([a-z]+)(?=[,!\n]| ?-|$)"
    r"|(?:[a-z]+ )?(?:regards|wishes|thanks|thank you|cheers|sincerely|faithfully)[,.]?[ \t]*\n\s{0,2}[ >\"]*([a-z]+(?: [a-z]+)?)\"?(?= ?\d*(?:\n|$)))"
)
_ASKED = re.compile(
    r" (?:ring|rang|phone|phoned|ask|asked|tell|told|email|emailed|text|texted|contact|contacted|speak to|spoke to|spoken to) (May|April|June|August)(?![a-z]| \d)"
)
_OPENS = re.compile(r"[.!?\n]\s?(May|April|June|August)(?= )")
_SIGNED_OFF = re.compile(r"[a-z.!?,]\s*\n[ \t]*([A-Z][a-z]{1,11})[ \t]*[xX]{0,3}\s*$")
_TO_SOMEBODY = re.compile(r"\n[ \t>]*(?:Dear|Hi|Hello|Hiya|Hey) ([A-Z][a-z]+)(?=,)")
_PIPED = re.compile(r"\n(?:From|To) ([A-Z][a-z]+) \|")
# A chat whose lines are headed by who writes and when: "Mo 09:12"
_TIMED = re.compile(r"\n([A-Z][a-z]+)(?: [A-Z][a-z]*)? \d{1,2}[:.]\d{2}(?=[ \t]*\n)")
_MONTHS = (" May", " April", " June", " August")
_EVERYBODY = words(
    """all both team everyone everybody colleague colleagues sir madam mum dad folks guys parents parent carers carer there panel
    members member chair judge head me you unknown admin group number home work mobile new old girls boys ladies gents friends friend teams governors partners professionals applicant"""
)
_KNOWN = heads.FIELDS | cues.RELATIONS | frozenset(heads.ROLES)
_ANYBODY = _EVERYBODY | _KNOWN
_SHORTEST_CHAT = 2


def speakers(text: str) -> Iterator[Span]:
    """Labels that stand before at least two lines, or screen names, that are no word or role."""
    lines = "\n" + text if ":" in text else ""
    labels = list(_LABEL.finditer(lines))
    said = Counter(label.group(1) for label in labels)
    chat = sum(count >= _SHORTEST_CHAT for count in said.values()) >= _SHORTEST_CHAT
    for label in labels:
        name = label.group(1)
        if chat and name.lower() in GIVEN_NAMES and said[name] >= _SHORTEST_CHAT:
            yield _person(*label.span(1), 0.6)
        elif not _nobody(name) and (said[name] >= _SHORTEST_CHAT or _screen_name(name)):
            yield _person(*label.span(1), 0.5)
    timed = list(_TIMED.finditer(lines))
    for found in timed if len(timed) >= _SHORTEST_CHAT else ():
        if found.group(1).lower() not in _EVERYBODY:
            yield _person(*found.span(1), 0.6)
    yield from _senders(lines)


def _senders(lines: str) -> Iterator[Span]:
    """Whoever wrote the lines of an exported chat, without "Auntie" or "School" before the name."""
    found = list(_EXPORTED.finditer(lines))
    said = Counter(sender.group("v") for sender in found)
    for sender in found if any(map(_somebody, said)) else ():
        if said[sender.group("v")] == 1 and _is_remark(sender):
            continue
        own = [
            word
            for word in _NAMED.finditer(lines, *sender.span("v"))
            if word.group() not in ACRONYMS
            and (word.group().lower() not in _ANYBODY or word.group().lower() in FORENAMES)
        ]
        if own:
            yield _person(own[0].start(), own[-1].end(), 0.75)


def _is_remark(sender: re.Match[str]) -> bool:
    """Whether a line of a log only happens to have a colon: "09:12 - Belt and braces: ring"."""
    head = sender.group()[: sender.start("v") - sender.start()]
    if "," in head or "[" in head:
        return False  # as a telephone writes it
    if any(found.read.exact() for found in find_dates(sender.group("v"))):
        return True  # "09:04 On 13/01/2026 Kyle Brennan (DOB: ..."
    parts = sender.group("v").split()
    worded = any(part.islower() and ordinary(part) for part in parts[1:])
    return len(parts) > 1 and (worded or not _somebody(sender.group("v")))


def _somebody(label: str) -> bool:
    """Whether a label can only stand for a person: kin, a given name, a word that is no word."""
    return any(
        low in cues.RELATIONS or _no_word(low) for low in map(str.lower, _NAMED.findall(label))
    )


def _no_word(low: str) -> bool:
    """Whether a word is a given name or nothing that a sentence is made of."""
    return low in GIVEN_NAMES or not ordinary(low)


def greeted(text: str) -> Iterator[Span]:
    """People called like a month or another word, where a letter greets them or they sign it."""
    if any(month in text for month in _MONTHS):
        for found in _ASKED.finditer(text):
            yield _person(found.start(1) + 1, found.end(1) + 1, 0.5)
        for found in _OPENS.finditer(text):
            if busy(text, found.end()):  # "April covering"
                yield _person(found.start(1) + 1, found.end(1) + 1, 0.5)
    last = _SIGNED_OFF.search(text, max(0, len(text) - 40))
    if last and (_no_word(last.group(1).lower()) or len(last.group(1)) == 2):  # noqa: PLR2004 - "Jo"
        yield _person(last.start(1) + 1, last.end(1) + 1, 0.5)
    lines = "\n" + text
    for found in _GREETED.finditer(lines):
        if all(map(_may_be_addressed, found[found.lastindex or 0].lower().split())):
            yield _person(*found.span(found.lastindex or 0), 0.7)
    for found in chain(_PIPED.finditer(lines), _TO_SOMEBODY.finditer(lines)):
        if found.group(1).lower() not in _ANYBODY:
            yield _person(*found.span(1), 0.6)


def _may_be_addressed(low: str) -> bool:
    return low in GIVEN_NAMES or not (low in _ANYBODY or low in ENGLISH)


def _person(start: int, end: int, sure: float) -> Span:
    """A person found in a text that had a line's end put before it."""
    return Span(start - 1, end - 1, Category.PERSON, "Person", Reason.THIRD_PARTY, NAME, sure)


def _nobody(name: str) -> bool:
    low = name.lower()
    return low in _KNOWN or name.upper() in ACRONYMS or ordinary(low)


def _screen_name(name: str) -> bool:
    return "_" in name or (name[-1].isdigit() and name[:3].isalpha() and name.islower())
