"""Finds people, places and bodies nobody registered, from capitals and the words around them.

The text is read once as runs of capitalised words. What a run holds (a title, a given name, a word
for a school or a street, a known town) and what stands before and after it decide what it is and
how sure that is. A second look gives names already met their other mentions.

The rules stand in tables, each under the name that its spans carry. Their order matters.
"""
# ruff: noqa: E501 - a pattern is easier to check on one line

import re
from collections.abc import Callable, Iterable, Iterator, Mapping
from dataclasses import dataclass, field

from services.redaction.detectors.entities.allowed_names import RULES as ALLOWED_RULES
from services.redaction.detectors.entities.allowed_names import find_allowed_names
from services.redaction.detectors.entities.names.cued import RULES as CUED_RULES
from services.redaction.detectors.entities.names.cued import cued
from services.redaction.detectors.entities.names.initials import initialled, introduced
from services.redaction.detectors.entities.names.lettered import letters_for_people
from services.redaction.detectors.entities.names.linked import RULES as LINKED_RULES
from services.redaction.detectors.entities.names.linked import linked
from services.redaction.detectors.entities.names.lists import listed_people
from services.redaction.detectors.entities.names.persons import PersonRules
from services.redaction.detectors.entities.names.positions import placed_names
from services.redaction.detectors.entities.names.speakers import greeted, speakers
from services.redaction.detectors.entities.places.organisations import kind_follows, school_classes
from services.redaction.detectors.entities.places.streets import addresses
from services.redaction.detectors.entities.places.towns import PlaceRules, area_bodies, hospitals
from services.redaction.detectors.entities.prefilter import idle, makes_kind, uneventful
from services.redaction.detectors.entities.repeat_mentions import heard, named_again, recalled
from services.redaction.detectors.entities.runs import (
    NAME,
    ONE_WORD,
    REST_OF_WORD,
    Memory,
    numbered,
    tokens,
)
from services.redaction.detectors.entities.small_letters.messages import named_in_messages
from services.redaction.detectors.entities.small_letters.smallcase import (
    in_file_names,
    small_given,
    small_pairs,
    small_titles,
    turned,
)
from services.redaction.detectors.entities.small_letters.smallkin import small_kin, small_said
from services.redaction.detectors.entities.traits import traits
from services.redaction.detectors.scoring.allow_list import public_ranges
from services.redaction.detectors.scoring.false_names import without_false_names
from services.redaction.detectors.scoring.vocabulary import MONTH_NAMES, ordinary
from services.redaction.detectors.structured.ocr_repair import mended
from services.redaction.detectors.word_lists.nations import COUNTRIES, PEOPLES
from services.redaction.detectors.wordlist import words
from services.redaction.domain.register.entries import Register
from services.redaction.domain.spans import Category, Span, stamped

_LINK = (
    r"(?:'? | & |\.(?=[A-Z][a-z])| (?:of the|of|de la|de|du|des|del|della|di|da|dos|van der|van den|van de|van|von der|von"
    r"|der|den|zu|al|el|bin|ibn|bint|binti|abu|ul|ur|ap|ni|nic|ve|y|for|upon|on|in|under|le|la|les|sur|am|an der) )"
)
# begins with a bare capital, so that the search need not stop anywhere else
_RUN = re.compile(
    rf"[A-Z](?<![A-Za-z0-9_@./].){REST_OF_WORD}(?:{_LINK}{ONE_WORD})*(?![A-Za-z0-9_@])"
)
_LOWER = re.compile(r"[^A-Za-z0-9'.@/_-]([a-z]{3,}+)(?![A-Z0-9@/_-]|\.[a-z])")
_AGAINST = re.compile(r"against (?:the )?(?:[A-Z][a-z]+ of )?(?:the )?([A-Z][a-z]+)")
_STATE = re.compile(
    r"(?:Government|Republic|Kingdom) of (?:the )?(?:[A-Z][a-z]+ of )?(?:the )?([A-Z][a-z]+)"
)
_GOVERNMENT = re.compile(r" Government(?<=[a-z] Government)")
_THE_PEOPLE = re.compile(r"\b[Tt]he ([A-Z][a-z]+)$")


# No name that a scan spoilt: "COL1A1" has figures where letters would stand.
_GENE = re.compile(r"COL\d{1,2}A\d")
_SURE = 0.9  # below this a registered name may be a word, and is read like any other
_SHOWN = 0.45  # from here on a name is known again elsewhere in the text
_REGISTERED = frozenset((Category.PERSON, Category.STAFF))
_OPERATIONS = frozenset(("op", "operation", "op."))
_DEEDS = words(
    "told rang phoned emailed texted asked informed contacted visited attended admitted discharged"
)
_LONGEST = 14  # words read as one run; a longer row of capitals is read in pieces


@dataclass(slots=True)
class _State:
    """A text, and what the rules so far have shown about it."""

    text: str
    memory: Memory
    known: dict[int, int] = field(default_factory=dict)  # where people's names start and end
    named: list[Span] = field(default_factory=list)

    def apply(self, rules: Mapping[str, _Rule]) -> list[Span]:
        return [span for name, rule in rules.items() for span in stamped(name, rule(self))]

    def not_public(self, spans: Iterable[Span]) -> Iterator[Span]:
        return (span for span in spans if not self.memory.public.holds(span.start))


_Rule = Callable[[_State], Iterable[Span]]

# Whoever these find is known again elsewhere in the text, however doubtful.
_SAID: dict[str, _Rule] = {
    "speakers": lambda s: speakers(s.text),
    "small_kin": lambda s: small_kin(s.text),
    "small_said": lambda s: small_said(s.text),
    "named_in_messages": lambda s: named_in_messages(s.text),
    "listed_people": lambda s: listed_people(s.text, s.memory.public),
    "introduced": lambda s: introduced(s.text),
}
# Of two spans that are otherwise equal the earlier wins; those of these rules come last.
_BY_CONTEXT: dict[str, _Rule] = {
    "cued": lambda s: cued(s.text, s.memory.public),
    "placed_names": lambda s: placed_names(s.text, s.memory.public, s.known),
}
_WHOLE: dict[str, _Rule] = {"linked": lambda s: s.not_public(linked(s.text))}
_SECOND_LOOK: dict[str, _Rule] = {
    "recalled": lambda s: recalled(s.memory),
    "named_again": lambda s: named_again(s.text, s.memory),
    "initialled": lambda s: s.not_public(initialled(s.text, s.named)),
    "small_titles": lambda s: small_titles(s.text),
    "small_pairs": lambda s: small_pairs(s.text),
    "turned": lambda s: turned(s.text),
    "greeted": lambda s: greeted(s.text),
    "letters_for_people": lambda s: letters_for_people(s.text),
    "in_file_names": lambda s: in_file_names(s.text, s.memory.people),
    "small_given": lambda s: s.not_public(small_given(s.text, s.memory.small)),
    "addresses": lambda s: addresses(s.text),
    "hospitals": lambda s: hospitals(s.text),
    "school_classes": lambda s: school_classes(s.text),
    "area_bodies": lambda s: s.not_public(area_bodies(s.text)),
    "traits": lambda s: traits(s.text),
}


class ProperNameDetector:
    """Finds unregistered people, places and bodies. ``find`` wants folded text."""

    name = NAME

    def find(self, text: str, register: Register) -> Iterable[Span]:
        """Spans for names nobody registered."""
        return self.follow(text, register, ())

    def follow(
        self,
        text: str,
        register: Register,  # noqa: ARG002 - by context
        found: Iterable[Span],
    ) -> Iterable[Span]:
        """The same; a run that is wholly a registered person's name is not read again."""
        written, text = text, mended(text)
        memory = Memory(frozenset(_LOWER.findall("\n" + text)), _states(text), public_ranges(text))
        held = sorted([s[:2] for s in found if s.detector == "register" and _sure_of_person(s)])
        spans: list[Span] = []
        for match in _open_runs(text, held, memory):
            run = tokens(match)
            for first in range(0, len(run), _LONGEST):
                spans.extend(Reader(text, memory, run[first : first + _LONGEST]).read())
        state = _State(text, memory)
        said = state.apply(_SAID)
        state.known = dict(held) | {s.start: s.end for s in spans if _names_person(s)}
        shown, whole = state.apply(_BY_CONTEXT), state.apply(_WHOLE)
        state.named = [*said, *(s for s in (*spans, *whole, *shown) if _names_person(s))]
        heard(text, memory, state.named)
        spans += [*said, *whole, *state.apply(_SECOND_LOOK), *shown]
        spans = [*without_false_names(text, spans), *find_allowed_names(text, memory.public)]
        if written is text:
            return spans
        return [s for s in spans if not _GENE.fullmatch(written, s.start, s.end)]


def _names_person(span: Span) -> bool:
    return span.confidence >= _SHOWN and span.category in _REGISTERED


def _sure_of_person(span: Span) -> bool:
    return span.confidence >= _SURE and span.category in _REGISTERED


def _open_runs(text: str, held: list[tuple[int, int]], memory: Memory) -> Iterator[re.Match[str]]:
    """Runs of capitals that may hold a name.

    None lies wholly in one of the ``held`` ranges or in a name that everybody knows.
    """
    at, last = 0, len(held)
    public, known = sorted(memory.public.items()), 0
    for match in _RUN.finditer(text):
        start, end = match.span()
        while at < last and held[at][1] < end:
            at += 1
        while known < len(public) and public[known][1] < end:
            known += 1
        if at < last and held[at][0] <= start:
            _learn(memory, match.group())
        elif known < len(public) and public[known][0] <= start:
            continue
        elif not uneventful(match.group()) or _placed(text, start, end):
            yield match


def _learn(memory: Memory, run: str) -> None:
    """A registered name met in capitals is known again beside others in a file name."""
    for low in run.lower().split():
        if low.isalpha() and not ordinary(low):
            memory.people.setdefault(low, Category.PERSON)


def _placed(text: str, start: int, end: int) -> bool:
    """Whether a door number before or a word for a kind of place after makes a run a place."""
    if kind_follows(text, end):
        return True
    return numbered(text, start) and text[start:end].lower() not in MONTH_NAMES


def _states(text: str) -> frozenset[str]:
    """States that are parties to a judgment: their names identify nobody in it."""
    if "Government" not in text:
        return frozenset()
    states = {found.lower() for pattern in (_AGAINST, _STATE) for found in pattern.findall(text)}
    seen = (
        _THE_PEOPLE.search(text, max(0, m.start() - 24), m.start())
        for m in _GOVERNMENT.finditer(text)
    )
    peoples = {match.group(1).lower() for match in seen if match}
    return frozenset(states & COUNTRIES | peoples & PEOPLES)


class Reader(PersonRules, PlaceRules):
    """Reads one run of capitalised words with every rule."""

    def read(self) -> list[Span]:
        """The spans this run gives rise to."""
        if self._also_known():
            return stamped("run.also_known", self.spans)
        at, size = self._operation() or self._deed(), len(self.tokens)
        while at < size:
            at = self._take(at) if at == 0 or not self._dull(at) else at + 1
        return self.spans

    def _operation(self) -> int:
        """How many words name a police operation: "Op Bracken" is nobody."""
        if self.tokens[0].low in _OPERATIONS and len(self.tokens) > 1 and not self._gap(1):
            return 2
        return int(self.prior in _OPERATIONS and self.marks == " ")

    def _deed(self) -> int:
        """One where a note begins with what was done: "Told Karen", "Attended Basildon Hospital"."""
        return int(self.opening and self.tokens[0].low in _DEEDS)

    def _public(self, at: int) -> int:
        """Where a name that everybody knows ends, if it begins here or after everyday words."""
        held, size = self.memory.public, len(self.tokens)
        while held and at < size:
            if end := held.get(self.tokens[at].start):
                while at < size and self.tokens[at].start < end:
                    at += 1
                return at
            word = self.tokens[at].text
            if not idle(word) or makes_kind(word):
                return 0
            at += 1
        return 0

    def _dull(self, at: int) -> bool:
        """Whether a word inside a run, and what it might begin, are everyday words."""
        rest = self.tokens[at:]
        return all(idle(token.text) for token in rest[:2]) and not any(
            makes_kind(token.text) for token in rest
        )

    def _take(self, at: int) -> int:
        if stop := self._public(at):
            return stop
        for name, rule in _IN_A_RUN.items():
            before = len(self.spans)
            stop = rule(self, at)
            if len(self.spans) > before:
                self.spans[before:] = stamped(name, self.spans[before:])
            if stop:
                return stop
        return at + 1


# Each is asked about one word of a run and answers where to go on; 0 leaves the word to the next.
_IN_A_RUN: dict[str, Callable[[Reader, int], int]] = {
    f"run.{name}": getattr(Reader, f"_{name}")
    for name in ("titled", "body", "two_syllables", "place", "people", "named")
}

RULES = (
    "run.also_known", *_IN_A_RUN, *_SAID, *CUED_RULES.values(), "placed_names",
    *LINKED_RULES.values(), *_SECOND_LOOK, *ALLOWED_RULES,
)  # fmt: skip
"""Every name that a span of this detector can carry."""
