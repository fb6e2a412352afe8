"""Schools, surgeries, courts, companies and streets, told by the word for their kind."""
# ruff: noqa: E501 - a pattern is easier to check on one line

import re
from collections.abc import Iterable, Iterator
from itertools import pairwise

from services.redaction.detectors.entities.prefilter import SOLE_BODIES
from services.redaction.detectors.entities.runs import (
    ANY_HEAD,
    HEADS_OF,
    LINKING,
    NAME,
    Run,
    Token,
    head,
    head_of,
)
from services.redaction.detectors.scoring.context import VERBS, after, before, opens_sentence
from services.redaction.detectors.scoring.known_names import is_given_name, is_listed_name
from services.redaction.detectors.scoring.names import TITLES
from services.redaction.detectors.scoring.vocabulary import MONTH_NAMES, listed, ordinary
from services.redaction.detectors.word_lists import heads
from services.redaction.detectors.word_lists.acronyms import ACRONYMS
from services.redaction.detectors.word_lists.care_words import CARE_WORDS
from services.redaction.detectors.word_lists.dictionary import is_regular_verb, load_words
from services.redaction.detectors.word_lists.function_words import MODALS, OPENERS
from services.redaction.detectors.word_lists.nations import HOME_PEOPLES, PEOPLES
from services.redaction.detectors.word_lists.places import TOWNS
from services.redaction.detectors.word_lists.record_words import RECORD_WORDS
from services.redaction.detectors.word_lists.things import THINGS
from services.redaction.detectors.word_lists.word_names import WORD_NAMES
from services.redaction.detectors.wordlist import words
from services.redaction.domain.spans import Category, Reason, Span

_BEFORE_VERBS = MODALS | {""}  # with or without "not"
_LINE = 400  # characters of a line that tell whether it is in capitals
_PIECES = re.compile(r"[A-Za-z'-]+")
_GLOSS = re.compile(r" \(([A-Z][A-Za-z' \-,]{2,60})\)")
_LABELS = {
    Category.SCHOOL: "School",
    Category.HEALTH_PROVIDER: "Health Service",
    Category.ADDRESS: "address",
    Category.PLACEMENT: "Placement",
}
_KIND_AFTER = re.compile(
    r" (pub|hospice|food bank|school|nursery|surgery|hospital|church|mosque|estate|hotel|prison|academy|college|clinic|refuge|hostel"
    r"|chippy|takeaway|market|allotments?|station|barbers?|salon|cafe|gym|park|shop|garage|farm|chapel|temple|gurdwara|precinct|flats"
    r"|fields?|woods?|beach|bridge|roundabout|library|bakery|butchers?|restaurant|taxis|cabs|campsite|marina|reservoir|canal|playground"
    r"|skatepark|caravan|uniform|gang|crew|postcode|bus stop|bus station|railway station|train station|recreation ground|retail park|business park"
    r"|industrial estate|cricket club|football ground|golf course|social club|working men's club|crematorium|cemetery|viaduct|leisure centre|sports centre|community centre|care home|nursing home"
    r"|children's home|shopping centre|housing estate)\b"
)
_KIND_STARTS = frozenset(kind[:2] for kind in _KIND_AFTER.pattern.removeprefix(" (").split("|"))
# Firms and inns: whatever everyday words stand before them, they are one place.
_FIRMS = words("ltd limited plc llp arms tavern inn butchers bakery cabs") | heads.TRADES
# Bodies that a word for a thing makes one of: "Castle Farm", "Acorn Centre".
_WITH_THINGS = words(
    """farm chapel church centre center trust foundation hotel cafe restaurant pub gym salon garage
    club theatre cinema mosque temple nursery holdings enterprises services"""
)
# What firms are called that have no name of their own: "Crown Cars".
_SIGNS = words(
    "crown royal central star city express union premier global ace first new king queen"
)
_SURGERIES = words("practice surgery clinic")
_MEDICAL = (
    ["medical", "centre"],
    ["health", "centre"],
    ["medical", "center"],
    ["medical", "group"],
)
# What wards are called after, besides people.
_NATURE = words(
    """kingfisher owl swan heron puffin penguin dolphin starfish seahorse elephant lion tiger giraffe zebra panda koala bear butterfly
    ladybird dragonfly bumblebee hedgehog squirrel badger otter fox hare deer wren swallow skylark lapwing curlew osprey eagle falcon
    willow oak beech elm rowan maple ash birch cedar hazel holly ivy hawthorn sycamore alder chestnut laurel magnolia bluebell daffodil
    primrose poppy tulip sunflower snowdrop buttercup daisy lavender heather rainbow sunshine starlight neptune jupiter mars saturn
    venus pluto apollo caterpillar acorn robin"""
)
_TELLING = THINGS | WORD_NAMES
# What lies about a town and names its surgeries and streets: "Lower Hill Practice", "Mill Road".
_GROUND = words(
    """hill hillside park mill river riverside lakeside lake lane tree trees bridge quay quays quayside harbour wharf meadow meadows brook
    brookside springs manor abbey priory orchard wood woods woodland woodlands forest moor heath valley dale fields lodge castle tower
    windmill lock canal beach seafront seaside promenade esplanade marina cliff pond well wells quarry chapel church school station farm green grange mount oaks elms willows
    beeches limes"""
)
_BORNE = WORD_NAMES - CARE_WORDS - THINGS
_WORKING = CARE_WORDS | RECORD_WORDS
_NO_SIGN = _WORKING | heads.COMMON_KINDS
_EVERYWHERE = words(
    """local housing health police combined unitary education parent football trust adoption"""
)


# "the ESNA guidelines", "used the SIPT": a paper or a test, and neither a body nor somebody
_OF_A_PAPER = re.compile(r" (?:guidelines|criteria|subtests?|algorithm)(?![a-z])")
_TESTED = re.compile(r"(?:used|using|scored|administered|completed|repeated) the $")
_CLAUSE = re.compile(r"[.,;)\n]|$")

_CLASS = re.compile(r"(?:class|Class|CLASS)\b")
_BEFORE_CLASS = re.compile(
    r"(?P<year>\b(?:Y(?:ear |r ?)?\d|Reception)(?:, | \(| - ))?\b(?P<name>[A-Z][A-Za-z]{2,}) \Z"
)
CLASS_FIELD = r"class(?: name)?|(?:reg(?:istration)?|form|tutor) (?:group|class)"
"""What a school's records call the field for a pupil's class."""
# "3RW", "Y2B", "10X1", but no hour and no ordinal
_CLASS_CODE = r"(?!\d+(?:[AP]M|HRS?)\b|1ST|2ND|3RD)Y?(?:1[0-3]|[1-9])[A-Z]{1,3}\d?"
_CLASS_NAME = rf"(?:{_CLASS_CODE}|[A-Z][A-Za-z]{{2,}})(?![\w'-])"
_ANNOUNCED_CLASS = re.compile(
    rf"\b(?:(?i:{CLASS_FIELD})(?::\s?|[ \t](?={_CLASS_CODE}))"
    r"|(?:(?i:his|her|their|my|new)|\w+'s) class (?:is|was)(?: called)?"
    r"|(?:Y(?:ear |r ?)?\d\d?|Reception) \((?=\w+\)))"
    rf" *(?P<name>{_CLASS_NAME})"
)
_NEXT_CLASS = re.compile(rf"(?:,| to| into| and| then| or) (?P<name>{_CLASS_CODE})\b")
_AFTER_YEAR = re.compile(
    r"\b(?P<within>in )?(?:Y(?:ear |r ?)?\d\d?|Reception) (?P<name>[A-Z][a-z]{2,})(?![\w'-])"
)
_CAPITALISED = re.compile(rf"(?<![\w'/.-]){_CLASS_NAME}")
_CLASS_LABEL = "School Class"
_REPEATED = 0.55  # It yields to a pupil who is called as her class is.
_TERMS = MONTH_NAMES | {"spring", "summer", "autumn", "winter"}
_SUBJECTS = PEOPLES | HOME_PEOPLES | heads.COMMON_KINDS
_LONGEST_CLASS = 40  # characters, with the year before it

_POINTING = frozenset(
    ("adjacent", "nearby", "nearest", "next", "opposite", "other", "previous", "same")
)
"""Words that point at a street and name none, which capitals do not show: "THE NEXT ROAD"."""


def kind_follows(text: str, at: int) -> bool:
    """Whether a word such as "pub" or "school" in small letters follows."""
    return text[at + 1 : at + 3] in _KIND_STARTS and _KIND_AFTER.match(text, at) is not None


def school_classes(text: str) -> Iterator[Span]:
    """Yield each class that has a name of its own: "Kestrel class", but not "Maths class"."""
    for kind in _CLASS.finditer(text):
        lead = _BEFORE_CLASS.search(text, max(0, kind.start() - _LONGEST_CLASS), kind.start())
        if lead and (lead["year"] or is_name_of_class(lead["name"])):
            yield make_school_class(lead.start("name"), kind.end())

    places = set(_find_announced_classes(text))
    named = _AFTER_YEAR.finditer(text)
    places.update(found.span("name") for found in named if _names_only_a_class(found))
    yield from (make_school_class(*place) for place in sorted(places))


def _names_only_a_class(found: re.Match[str]) -> bool:
    """Return whether the word after a year is its class, unlike "Year 3 Holly", "Year 4 Trips"."""
    low = found["name"].lower()
    singular = low.removesuffix("s")
    is_plural = singular != low and singular in _TELLING and low not in _NO_SIGN
    is_namesake = singular in _NATURE or (is_plural and found["within"] is not None)
    return is_namesake and not is_given_name(low)


def find_classes_again(text: str, found: Iterable[Span]) -> Iterator[Span]:
    """Yield each place where the name of a class that was ``found`` is written in the same way."""
    classes = (text[span.start : span.end] for span in found if span.label == _CLASS_LABEL)
    names = {name.partition(" ")[0] for name in classes}
    for word in _CAPITALISED.finditer(text) if names else ():
        if word[0] in names and not _may_be_the_word(text, word):
            yield make_school_class(*word.span())._replace(confidence=_REPEATED)


def _may_be_the_word(text: str, word: re.Match[str]) -> bool:
    """Return whether a capital may only open a sentence: "Cherry stain", but not "Cherry had"."""
    low = word[0].lower()
    if not ordinary(low) or low.endswith("s") or not opens_sentence(*before(text, word.start())):
        return False
    gap, following = after(text, word.end())
    return gap == " " and following.islower() and following not in VERBS


def _find_announced_classes(text: str) -> Iterator[tuple[int, int]]:
    """Yield the place of each class that words announce, and of the codes listed after it."""
    for first in _ANNOUNCED_CLASS.finditer(text):
        is_term = first["name"].lower() in _TERMS and "(" in first[0]  # "Year 3 (Autumn)"
        found = first if is_name_of_class(first["name"]) and not is_term else None
        while found:
            yield found.span("name")
            found = _NEXT_CLASS.match(text, found.end())


def is_name_of_class(word: str) -> bool:
    """Return whether a word is a class's code, or what classes are called after and no subject."""
    if re.fullmatch(_CLASS_CODE, word):
        return True
    low = word.lower()
    if not (word.isalpha() and word[0].isupper()) or low in _SUBJECTS:
        return False
    is_namesake = any(form in _NATURE or form in _BORNE for form in (low, low.removesuffix("s")))
    return is_namesake or (word.istitle() and not ordinary(low))


def make_school_class(start: int, end: int) -> Span:
    """Return the proposal for a class's name at this place."""
    return Span(start, end, Category.SCHOOL, _CLASS_LABEL, Reason.DIRECT_ID, NAME, 0.8)


class BodyRules(Run):
    """Rules for names of bodies and streets."""

    def _body(self, at: int) -> int:
        """Schools, surgeries, courts, streets: a distinctive word and a word for the kind."""
        if ANY_HEAD.isdisjoint([token.low for token in self.tokens[at:]]):
            return 0
        linked = self._gap_any()
        for stop in range(len(self.tokens), at + 1, -1):
            if not linked and head(self.tokens[stop - 1].low) is None:
                continue
            if any(t.text.isupper() and self._goes_on(t.low) for t in self.tokens[at:stop]):
                continue  # a sentence in capitals: its last words may still be a name
            kind, sure = self._medical(at, stop) or self._kind(at, stop)
            if kind is None:
                continue
            start = at
            while start < stop - 2 and (self._leads(start) or self._opens_as_verb(start)):
                start += 1
            label = _LABELS.get(kind, "Organisation")  # fmt: skip
            end = self.tokens[stop - 1].end
            if glossed := _GLOSS.match(self.text, end):
                foreign = any(not ordinary(w.lower()) for w in _PIECES.findall(glossed.group(1)))
                end = glossed.end() if foreign else end
            self._emit(self.tokens[start].start, end, kind, label, sure)
            return stop
        return 0

    def _leads(self, at: int) -> bool:
        return at == 0 and self.opening and self.tokens[at].low in OPENERS

    def _opens_as_verb(self, at: int) -> bool:
        """Whether a verb opens the sentence before a proper name: "Represents Netherby Council".

        Before an everyday word it may begin the name, as in "Stepping Stones Nursery".
        """
        if at or not self.opening:
            return False
        verb, name = self.tokens[0].low, self.tokens[1].low
        is_proper = name in TOWNS or not (ordinary(name) or name in load_words())
        return is_proper and is_regular_verb(verb) and not is_listed_name(verb)

    def _medical(self, at: int, stop: int) -> tuple[Category, float] | None:
        """A surgery that calls itself a centre: "Ferrier Medical Centre"."""
        words = [t.low for t in self.tokens[at:stop]]
        own = [w for w in words[:-2] if w not in heads.PLAIN and w not in heads.COMMON_KINDS]
        if words[-2:] in _MEDICAL and any(w in _GROUND or not listed(w) for w in own):
            return Category.HEALTH_PROVIDER, 0.6
        return None

    def _kind(self, at: int, stop: int) -> tuple[Category | None, float]:  # noqa: PLR0911 - one line a reading
        last = self.tokens[stop - 1].low
        words = [t.low for t in self.tokens[at:stop]]
        if any(self._gap(n) and not self._bound(n) for n in range(at + 1, stop)):
            return None, 0.0
        category = head(last) or next(
            (c for n, w in enumerate(words[:-1]) if self._gap(at + n + 1) and (c := head_of(w))),
            None,
        )
        if category is None or (
            stop < len(self.tokens) and head(self.tokens[stop].low) and not self._gap(stop)
        ):
            return None, 0.0
        marked = [
            t
            for t in self.tokens[at:stop]
            if t.low not in heads.PLAIN and t.low not in TITLES and not head(t.low)
        ]
        named = [
            t
            for t in marked
            if t.low in TOWNS
            or (len(t.low) > 1 and not ordinary(t.low) and t.low not in self.memory.small)
        ]
        if category in {Category.SCHOOL, Category.HEALTH_PROVIDER, Category.PLACEMENT}:
            saint = words[0] in {"st", "saint"} and len(words) > 2  # noqa: PLR2004
            if named or saint:
                return category, 0.88
            odd = [t for t in marked if t.low not in heads.COMMON_KINDS and t.low not in LINKING]
            fits = last not in heads.NEEDS_NAME and not self._leads(at)
            known = self._grounded(at, stop) or (odd and self._called(last, odd))
            called = known and not self._leads(at)
            if called:
                return category, 0.5
            street = any(t.low in heads.SURE_STREETS for t in self.tokens[at + 1 : stop - 1])
            told = street or (odd and fits and head(last))  # "Quay Lane Practice"
            return (category, 0.6) if told and not self._is_clause(at, stop) else (None, 0.0)
        if category is Category.ADDRESS:
            return self._street(at, stop, named, marked)
        if last in heads.STREETS and self._numbered(at):
            return Category.ADDRESS, 0.9
        if last in SOLE_BODIES and len(marked) > 0 and not set(words) & _EVERYWHERE:
            return category, 0.4
        distinct = [t for t in named if t.low not in PEOPLES and not self._short_capitals(t)]
        if distinct:
            return category, 0.62
        return (category, 0.5) if self._one_of_many(at, last, marked) else (None, 0.0)

    def _is_clause(self, at: int, stop: int) -> bool:
        """Whether a modal verb or "not" leads everyday words: "WHO CANNOT ATTEND SCHOOL"."""
        said = (self._local_prior(at), *(token.low for token in self.tokens[at : stop - 1]))
        return any(
            low.endswith("n't") or low.removesuffix("not") in _BEFORE_VERBS for low in said if low
        )

    def _called(self, last: str, odd: list[Token]) -> bool:
        """Whether everyday words make the name of one surgery ("Mill Practice"), ward or hospital."""
        if last in _SURGERIES:
            return all(t.low in _TELLING for t in odd)
        if last == "ward":
            return all(t.low in _NATURE or t.low in _BORNE for t in odd)
        return last == "hospital" and all(t.low in _BORNE for t in odd)

    def _grounded(self, at: int, stop: int) -> bool:
        """Whether a surgery, a school or a street is called after what lies there.

        "Mill Bank School" has a street's name, while "Forest School" is a kind of lesson.
        """
        last, before = self.tokens[stop - 1].low, self.tokens[at : stop - 1]
        if last in heads.SCHOOLS:
            return any(a.low in _GROUND and b.low in heads.STREETS for a, b in pairwise(before))
        kinds = last in _SURGERIES or last in heads.SURE_STREETS
        return kinds and any(t.low in _GROUND for t in before)

    def _bound(self, at: int) -> bool:
        """Whether a linking word belongs to the name: "University of Leeds", "C of E"."""
        left = self.tokens[at - 1].low
        return left in HEADS_OF or (left == "c" and self.tokens[at].low == "e")

    def _one_of_many(self, at: int, last: str, marked: list[Token]) -> bool:
        """Whether everyday words make the name of one inn, farm or centre ("Castle Farm")."""
        signed = at + 1 < len(self.tokens) and self.tokens[at].low in _SIGNS
        if last in _FIRMS and (signed or any(t.low not in _NO_SIGN for t in marked)):
            return True
        telling = any(t.low in _TELLING for t in marked)
        return telling and last in _WITH_THINGS and not self._leads(at)

    def _street(
        self, at: int, stop: int, named: list[Token], marked: list[Token]
    ) -> tuple[Category | None, float]:
        size, last = stop - at, self.tokens[stop - 1].low
        if size > 4 or not (named or marked or self._grounded(at, stop)):  # noqa: PLR2004
            return None, 0.0
        if self._numbered(at):
            return Category.ADDRESS, 0.93
        if marked and all(token.low in _POINTING for token in marked):
            return None, 0.0
        if last in heads.SURE_STREETS:
            return Category.ADDRESS, 0.8 if named else 0.6
        if (
            named
            and self.prior in {"on", "along", "at", "in", "off"}
            and last not in {"st", "court", "dr", "hill"}
        ):
            return Category.ADDRESS, 0.6
        return None, 0.0

    def _kind_after(self, at: int, stop: int) -> int:
        """A proper name whose kind follows in small letters: "the Red Lion pub"."""
        found = _KIND_AFTER.match(self.text, self.tokens[-1].end)
        if not found or at != 0 or self.opening:
            return 0
        if all(
            t.low in heads.PLAIN or t.low in heads.COMMON_KINDS or len(t.text) < 3  # noqa: PLR2004
            for t in self.tokens
        ):
            return 0
        if (
            any(t.low in TITLES or t.low in MONTH_NAMES or t.text.isupper() for t in self.tokens)
            or self._gap_any()
        ):
            return 0
        kind = head(found.group(1)) or Category.ORGANISATION
        self._emit(
            self.tokens[0].start, self.tokens[-1].end, kind, _LABELS.get(kind, "Organisation"), 0.6
        )
        return max(stop, len(self.tokens))

    def _acronym(self, at: int) -> bool:
        """An abbreviation nobody knows may be the short name of one body or one person."""
        token = self.tokens[at]
        if not (3 <= len(token.text) <= 8 and token.text.isupper() and token.text.isalpha()):  # noqa: PLR2004
            return False
        if token.text in ACRONYMS or ordinary(token.low) or token.low in self.memory.small:
            return False
        if _OF_A_PAPER.match(self.text, token.end) or (
            self.prior == "the"
            and _CLAUSE.match(self.text, token.end)
            and _TESTED.search(self.text, max(0, token.start - 18), token.start)
        ):
            return False
        before = self.text[max(0, token.start - _LINE) : token.start].rpartition("\n")[2]
        line = before + self.text[token.start : token.end + 40].partition("\n")[0]
        if line.isupper() or (len(self.tokens) > 1 and all(t.text.isupper() for t in self.tokens)):
            return False
        if self.prior == "the":
            return True
        return self.previous[:1].isupper() and self.text[token.start - 1 : token.start] in tuple(
            '("'
        )
