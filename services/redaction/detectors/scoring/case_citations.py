"""Cases that a text cites: "Kutzner v. Germany, no. 46544/99", "Poole v GN [2019] UKSC 25".

Only a report, an application number or a judgment's date right behind the parties makes them an
authority. The case in hand stands in its heading without one; and a party whom the text speaks of
elsewhere is somebody here, whatever was reported about them.
"""
# ruff: noqa: E501 - a pattern is easier to check on one line

import re
from bisect import bisect_right
from collections.abc import Iterator, Sequence
from itertools import chain
from operator import itemgetter
from typing import NamedTuple

from services.redaction.detectors.scoring.names import TITLES
from services.redaction.detectors.scoring.vocabulary import ordinary
from services.redaction.detectors.text.folding import lowered
from services.redaction.detectors.text.multisearch import occurrences
from services.redaction.detectors.text.windows import once, places
from services.redaction.detectors.word_lists.given_names import GIVEN_NAMES
from services.redaction.detectors.word_lists.nations import COUNTRIES, COUNTRY_PHRASES, PEOPLES
from services.redaction.detectors.word_lists.word_names import WORD_NAMES

_REPORT = r" (?:\[(?:18|19|20)\d\d\](?: \d{1,2})?(?: [A-Z][A-Za-z]{0,5}){1,2}|\((?:18|19|20)\d\d\)(?: \d{1,2})? (?:[EW]HRR|F[LC]R|WLR|QB|AC|All ER|Cr App R|BMLR|LGR|HLR)) \d+(?: \([A-Za-z]+\))?"
_NUMBERS = r"nos?\. \d{1,6}/\d\d(?:(?:,| and|, and) (?:no\. )?\d{1,6}/\d\d)*"
_STRASBOURG = rf"(?: \(no\. \d\))?(?: judgment)?,? ?\(?(?:\[GC\],? ?|\(dec\.\),? ?)?\(?{_NUMBERS}"
# enough where a State is the other party: ", cited above", " (no. 1), 24 March 1988", " (judgment of 17 December"
_DATED = r"(?: \(no\. \d\))?(?:,? \(?cited above|(?=(?: judgment)?,? \(?(?:judgment )?(?:of )?\d{1,2} [A-Z][a-z]{2}))"
_WORD = r"(?:(?!\(?[Aa]ppl|\(?APPL)\(*(?:(?:[A-Z]\.-?){1,4}|[A-Z][\w'&/-]*)\)*|and|of|the|for|on the application of|by|&|de|la|van|der|others|\d{1,3}(?= [Oo]ther))"
_PARTY = rf"{_WORD}(?: {_WORD}){{0,11}}"
_FIRST = re.compile(_PARTY)
_SECOND = re.compile(
    rf" v\.? (?P<v>{_PARTY})(?:(?P<report>{_REPORT})|{_STRASBOURG}|(?P<dated>{_DATED}))"
)
_CAPITAL = re.compile(r"(?<![\w.'-])[A-Z]")
_LEADS = re.compile(r"(?:(?:In|See|As|And|But|Cf|Also|[A-Z][a-z]+'s) )+")  # "the Court's Zumtobel"
_REACH = 90  # characters before the "v" that the first party may have
_HEADING = 1500  # characters from the beginning in which a line of its own is the case in hand
_NAME = re.compile(r"(?:[A-Z]\.){1,3}|[A-Z][A-Za-z'-]+")
_STATES = COUNTRIES | PEOPLES
_AGAINST_STATE = re.compile(
    rf" v\.? (?:the )?(?:united kingdom|{'|'.join(sorted(COUNTRIES | COUNTRY_PHRASES))})(?![a-z]|(?-i: [A-Z]))",
    re.IGNORECASE,
)
_ALSO_NAMES = GIVEN_NAMES | WORD_NAMES
_BODY = re.compile(
    r"(?:Hospitals?|Council|Trust|Borough|Ltd|Limited|PLC|Authority|Secretary|Police|Board)(?![a-z])"
)
_DECIDED = re.compile(r"[)\]]{0,2},? ?(?:§|\d{1,2} [A-Z]|ECHR|judgment|[12]\d{3})")
_LINE_END = re.compile(r"\n|\Z")
_AGAIN = re.compile(r"(?: and others)?(?: judgment)?,? \(?cited above")


class Case(NamedTuple):
    """A cited case: its beginning, where its parties end and where its numbers do."""

    start: int
    parties: int
    end: int


@once
def authorities(text: str) -> tuple[tuple[int, int], ...]:
    """Where each cited case begins and ends with its numbers, and later short mentions; in order."""
    cases = sorted(_cases(text))
    parties = [_people(text, case) for case in cases]
    short, spoken = _elsewhere(text, set(chain.from_iterable(parties)), cases)
    found = {
        (case.start, case.end)
        for case, names in zip(cases, parties, strict=True)
        if names.isdisjoint(spoken)
    }
    found.update((start, end) for start, end, name in short if name not in spoken)
    return tuple(sorted(found))


def cited(text: str, at: int) -> bool:
    """Whether a place lies in the citation of a case."""
    return _within(authorities(text), at)


def _within(ranges: Sequence[tuple[int, ...]], at: int) -> bool:
    last = bisect_right(ranges, at, key=itemgetter(0)) - 1
    return last >= 0 and at < ranges[last][-1]


def _cases(text: str) -> Iterator[Case]:
    for at in chain(places(text, " v "), places(text, " v. ")):
        second = _SECOND.match(text, at)
        state = _AGAINST_STATE.match(text, at)
        if second is None or not (second["report"] or (state and _is_told(text, second, state))):
            continue
        line = text.rfind("\n", 0, at) + 1
        for first in _CAPITAL.finditer(text, max(line, at - _REACH), at):
            if _FIRST.fullmatch(text, first.start(), at):
                alone = first.start() == line and _LINE_END.match(text, second.end())
                if not (alone and at < _HEADING) and not _names_somebody(text, first.start(), at):
                    lead = _LEADS.match(text, first.start(), at)
                    parties = at if state else second.end("v")
                    yield Case(lead.end() if lead else first.start(), parties, second.end())
                break


def _is_told(text: str, second: re.Match[str], state: re.Match[str]) -> bool:
    """Whether a case against a State is spoken of as decided, not as somebody's own.

    Against the United Kingdom it may be the family's: a number alone is not enough there.
    """
    if second["dated"] is not None:
        return text.startswith(" v.", second.start())
    at_home = state.group().lower().endswith("united kingdom")
    return not at_home or _DECIDED.match(text, second.end()) is not None


def _names_somebody(text: str, start: int, end: int) -> bool:
    """Whether a title or a first name stands where an authority has a surname at the most."""
    names = (name.lower() for name in _NAME.findall(text, start, end))
    return any(name in GIVEN_NAMES or name in TITLES for name in names)


def _people(text: str, case: Case) -> set[str]:
    """The parties that may be people, in small letters: no states, no bodies."""
    parties = re.split(r" v\.? ", text[case.start : case.parties])
    written = " ".join(party for party in parties if _BODY.search(party) is None)
    names = {name.lower().removesuffix("'s") for name in _NAME.findall(written)}
    return {n for n in names - _STATES if n in _ALSO_NAMES or not ordinary(n)}


def _elsewhere(
    text: str, names: set[str], cases: Sequence[Case]
) -> tuple[list[tuple[int, int, str]], set[str]]:
    """Short mentions of cited cases, and the parties who are spoken of by name."""
    low = lowered(text)
    short, spoken = [], set()
    for start, end, name in occurrences(low, names):
        if low[start - 1 : start].isalnum() or (name[-1] != "." and low[end : end + 1].isalnum()):
            continue
        if _within(cases, start):
            continue
        if _AGAIN.match(low, end):
            short.append((start, end, name))
        elif text[start].isupper() or not ordinary(name):
            spoken.add(name)
    return short, spoken
