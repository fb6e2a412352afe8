"""A run of capitalised words, and what each of its words may be."""
# ruff: noqa: E501 - a pattern is easier to check on one line

import re
from collections.abc import Iterable
from dataclasses import dataclass, field
from functools import lru_cache

from services.redaction.detectors.entities.posts import find_role
from services.redaction.detectors.scoring import context
from services.redaction.detectors.scoring.allow_list import Ranges
from services.redaction.detectors.scoring.name_starts import is_only_a_verb
from services.redaction.detectors.scoring.names import TITLES
from services.redaction.detectors.scoring.shouted_verbs import is_shouted_verb
from services.redaction.detectors.scoring.vocabulary import MONTH_NAMES, abbreviated, ordinary
from services.redaction.detectors.word_lists import cues, heads
from services.redaction.detectors.word_lists.acronyms import ACRONYMS
from services.redaction.detectors.word_lists.given_names import GIVEN_NAMES
from services.redaction.detectors.word_lists.word_names import WORD_NAMES
from services.redaction.detectors.wordlist import words
from services.redaction.domain.names.person_names import PARTICLES
from services.redaction.domain.spans import Category, Reason, Span

NAME = "proper-names"
_ENDERS = heads.BODIES | heads.SCHOOLS | heads.STREETS | heads.HEALTH
ONE_WORD = r"(?:(?:Mr|Mrs|Ms|Dr|St|Prof|Rev|Sgt|Insp|Cllr)\.|(?:[A-Z]\.-?){1,4}|[A-Z][A-Za-z]*(?:['\-][A-Za-z]+)*)"
# what may follow the first letter of such a word
REST_OF_WORD = (
    r"(?:(?:(?<=M)(?:r|rs|s)|(?<=D)r|(?<=S)(?:t|gt)|(?<=P)rof|(?<=R)ev|(?<=I)nsp|(?<=C)llr)\."
    r"|\.-?(?:[A-Z]\.-?){0,3}|[A-Za-z]*(?:['\-][A-Za-z]+)*)"
)
_WORDS = re.compile(rf"{ONE_WORD}")
_ROLE_ENDS = frozenset(role.split()[-1] for role in heads.ROLES)
_FIELD = re.compile(
    r"(?:^|[\n\t|;(])[ \t]*([A-Za-z][A-Za-z '/]{1,30}?)[ \t]*(?:\([^)\n]{0,12}\))?[ \t]*[:\-=\t|][ \t]*$"
)
_DOOR = re.compile(r"(?<![/.:-]\d\d\d)(?<![/.:-]\d)\d[A-Za-z]?,? $")
_FIELD_MARKS = frozenset(":-=\t|")
_ROLE_WORDS = re.compile(r"((?:[A-Za-z'\-]+[ ]){0,3}[A-Za-z'\-]+)[ ,:(\-]*$")
_AFTER_ROLE = re.compile(
    r"[ \t]{0,2}(?:,|\(|-|\t|\||:|/)[ \t]{0,2}(?:(?:the|a|an|his|her|their|our|allocated|named|senior|duty|lead) )*([A-Za-z][A-Za-z'\- ]{1,40})"
)
_ROLE_BELOW = re.compile(r"[ \t]*\n[ \t]*([A-Z][A-Za-z'\- ]{1,40})(?=\n|$)")
_SMALL_WORDS = words(
    "is to me at on in of by or if so we us my it its be do go no up an as he gonna not will"
)
_INITIAL_LED = re.compile(r"(?<![A-Za-z])[A-Z]\.? $")
_TWO_INITIALS = re.compile(r"[A-Z]-[A-Z]")
_LIST_BEFORE = re.compile(r"(?:[,;/&\t(]|by|with|ecked|igned|from|cc:?) ?$")
_SURNAME_IN_LIST = re.compile(r" (?:[OD]')?[A-Z][a-z]+(?:[-'][A-Z][a-z]+)*(?=[,;/\t\n()]|$)")
_WHOLE = 0.7  # from this confidence on, two words beside one another are a whole name
LINKING = words(
    """also and any are both but did for get god had has her him his how its let not now off old one our out own put she the too two
    was way who why yes you all been come does each even from have here into just know like look made many more most much must
    name only over same some such take than that them then they this time upon very want were what when with work year your"""
)
"""Words of a sentence that stand among the names that are words."""
_NEVER_ALONE = (
    LINKING | (heads.PLAIN | _ENDERS | TITLES | MONTH_NAMES | cues.RELATIONS) - WORD_NAMES
)
HEADS_OF = words(
    """university court district municipality ministry province church bank college school
    hospital village city office clinique rue lycee commune county university prison institute"""
)


@dataclass(slots=True)
class Token:
    """One capitalised word: what it reads as, where it stands."""

    text: str
    start: int
    end: int
    low: str = ""


@dataclass(slots=True)
class Memory:
    """What one text has shown so far: ordinary words in it, names and places met."""

    small: frozenset[str]
    states: frozenset[str] = frozenset()
    public: Ranges = field(default_factory=Ranges)
    titled: dict[str, Category] = field(default_factory=dict)
    people: dict[str, Category] = field(default_factory=dict)
    places: set[str] = field(default_factory=set)
    loose: list[tuple[Token, float, Category, str]] = field(default_factory=list)


def tokens(match: re.Match[str]) -> list[Token]:
    """The words of a run, each without its possessive ending."""
    base, run = match.start(), match.group()
    if run.isalpha():
        return [Token(run, base, match.end(), run.lower())]
    if run.replace(" ", "").isalpha():
        return _plain_tokens(run, base)
    found = []
    for word in _WORDS.finditer(run):
        written = word.group()
        low, owned = _reading(written)
        found.append(Token(written, base + word.start(), base + word.end() - owned, low))
    return found


def _plain_tokens(run: str, base: int) -> list[Token]:
    """The same for a run of letters and single spaces: its words but for linking ones."""
    found = []
    for word in run.split(" "):
        if word[0].isupper():
            found.append(Token(word, base, base + len(word), word.lower()))
        base += len(word) + 1
    return found


@lru_cache(maxsize=50_000)
def _reading(written: str) -> tuple[str, int]:
    """A word in small letters without stop and possessive, and how long the possessive is."""
    low = written.lower().rstrip(".")
    return (low[:-2], 2) if low.endswith("'s") else (low, 0)


_HEADS = {
    **dict.fromkeys(heads.STREETS, Category.ADDRESS),
    **dict.fromkeys(heads.BODIES, Category.ORGANISATION),
    **dict.fromkeys(heads.HOMES, Category.PLACEMENT),
    **dict.fromkeys(heads.HEALTH, Category.HEALTH_PROVIDER),
    **dict.fromkeys(heads.SCHOOLS, Category.SCHOOL),
}
ANY_HEAD = frozenset(_HEADS) | HEADS_OF


def head(word: str) -> Category | None:
    """The kind of thing a word such as "school" or "road" says a name is, or None."""
    return _HEADS.get(word)


def head_of(word: str) -> Category | None:
    """The same for a word before "of" ("University of Leeds")."""
    return head(word) or Category.ORGANISATION if word in HEADS_OF else None


def is_word_name(low: str) -> bool:
    """Whether a word, or each part of a double one, is a name as well ("Price-Mills")."""
    return low in WORD_NAMES or ("-" in low and WORD_NAMES.issuperset(low.split("-")))


def numbered(text: str, at: int) -> bool:
    """Whether a door number stands right before."""
    if not text.startswith(" ", at - 1) or text[max(0, at - 3) : at - 1].isalpha():
        return False
    return bool(_DOOR.search(text, max(0, at - 6), at))


class Run:
    """One run of capitalised words in its text; the rules for kinds of names build on it."""

    def __init__(self, text: str, memory: Memory, tokens: list[Token]) -> None:
        self.text = text
        self.memory = memory
        self.tokens = tokens
        self.spans: list[Span] = []
        self.previous, self.marks = context.before(text, tokens[0].start)
        self.prior = self.previous.lower()
        self.opening = context.opens_sentence(self.previous, self.marks)

    def _emit(self, start: int, end: int, category: Category, label: str, sure: float) -> None:
        reason = Reason.STAFF if category is Category.STAFF else Reason.QUASI_ID
        if category is Category.PERSON:
            reason = Reason.THIRD_PARTY
        if category in {
            Category.ADDRESS,
            Category.SCHOOL,
            Category.HEALTH_PROVIDER,
            Category.PLACEMENT,
        }:
            reason = Reason.DIRECT_ID
        self.spans.append(Span(start, end, category, label, reason, NAME, sure))

    def _plain(self, token: Token) -> bool:
        """An everyday word with a capital, not a name."""
        low = token.low
        if low in PARTICLES or low in MONTH_NAMES or abbreviated(token.text):
            return True
        if low in GIVEN_NAMES and not (low in WORD_NAMES and ordinary(low)):
            return False
        return (
            ordinary(low)
            or low in self.memory.small
            or low in heads.PLAIN
            or (low in _ENDERS and low not in WORD_NAMES)
            or (low + "s") in self.memory.small
            or is_shouted_verb(self.text, token.start)
        )

    def _short_capitals(self, token: Token) -> bool:
        return token.text.isupper() and len(token.text) <= 5 and "." not in token.text  # noqa: PLR2004

    def _in_capitals(self, token: Token) -> bool:
        """Whether a word is typed in capitals like all beside it, and stands for nothing."""
        return len(token.text) > 2 and token.text.isupper() and token.text not in ACRONYMS  # noqa: PLR2004

    def _goes_on(self, low: str) -> bool:
        """Whether a word in capitals carries a sentence on ("LEE SAID", "MERLIN IS")."""
        return len(low) > 1 and (low in context.VERBS or low in LINKING or low in _SMALL_WORDS)

    def _given(self, token: Token) -> bool:
        return token.low in GIVEN_NAMES or token.low.split("-")[0] in GIVEN_NAMES

    def _initial(self, token: Token) -> bool:
        return (
            ("." in token.text and token.low not in TITLES)
            or (len(token.text) == 1 and (token.text not in "AI" or self._listed_initial(token)))
            or _TWO_INITIALS.fullmatch(token.text) is not None
            or (token.text in "AI" and self._between_initial(token))
        )

    def _between_initial(self, token: Token) -> bool:
        """Whether "A" stands between an initial and a surname ("D A Ricketts")."""
        led = _INITIAL_LED.search(self.text, max(0, token.start - 3), token.start)
        return led is not None and self.text[token.end + 1 : token.end + 2].isupper()

    def _listed_initial(self, token: Token) -> bool:
        """Whether "A" or "I" stands for a name in a list ("L. Beynon, A Rees-Jones")."""
        return (
            _LIST_BEFORE.search(self.text, max(0, token.start - 6), token.start) is not None
            and _SURNAME_IN_LIST.match(self.text, token.end) is not None
        )

    def _gap(self, at: int) -> bool:
        """Whether a linking word that is no name particle stands before the token."""
        if self.tokens[at].start - self.tokens[at - 1].end == 1:
            return False
        between = self.text[self.tokens[at - 1].end : self.tokens[at].start].strip(" '.sS&")
        return bool(between) and between.split()[0] not in PARTICLES

    def _gap_any(self) -> bool:
        return any(self._gap(n) for n in range(1, len(self.tokens)))

    def _numbered(self, at: int) -> bool:
        return numbered(self.text, self.tokens[at].start)

    def _local_prior(self, at: int) -> str:
        if at == 0:
            return self.prior
        return (
            self.text[self.tokens[at - 1].end : self.tokens[at].start].strip().split(" ")[-1]
            or self.tokens[at - 1].low
        )

    def _all_plain(self, at: int, stop: int, keep: int = 0) -> bool:
        shouted = at > 0 and self._in_capitals(self.tokens[at - 1])
        plain = all(
            self._plain(t) or (self._short_capitals(t) and not (shouted and t.text not in ACRONYMS))
            for t in self.tokens[at:stop]
        )
        if plain and keep and stop - at < keep and self.tokens[at].low in WORD_NAMES:
            return False
        return plain

    def _fielded(self) -> bool:
        if _FIELD_MARKS.isdisjoint(self.marks):
            return False
        start = self.tokens[0].start
        label = _FIELD.search(self.text[max(0, start - 48) : start])
        if not label:
            return False
        words = set(re.findall(r"[a-z]+", label.group(1).lower()))
        return bool(words & heads.FIELDS) and len(words) < 5  # noqa: PLR2004

    def _role(self, at: int) -> str:
        """A role right before the token: a sign of a name, whoever has the role."""
        start = self.tokens[at].start
        if start and self.text[start - 1] not in " :(,\t\n-":
            return ""
        prior = self.previous if at == 0 else self.tokens[at - 1].text
        if prior.lower().strip("'.") not in _ROLE_ENDS:
            return ""
        found = _ROLE_WORDS.search(self.text[max(0, start - 48) : start])
        if not found or "\n" in self.text[max(0, start - 2) : start]:
            return ""
        words = [w for w in found.group(1).lower().split() if w != "-"]
        for size in (3, 2, 1):
            if role := heads.ROLES.get(" ".join(words[-size:])):
                return role
        return ""

    def _role_after(self, stop: int) -> str:
        end = self.tokens[stop - 1].end
        found = _AFTER_ROLE.match(self.text, end) or _ROLE_BELOW.match(self.text, end)
        if not found:
            return ""
        words = found.group(1).lower().split()
        for first in (0, 1):
            for size in (3, 2, 1):
                if role := heads.ROLES.get(" ".join(words[first : first + size])):
                    return role
        return ""

    def _kin(self, at: int) -> bool:
        prior = self.prior if at == 0 else self.tokens[at - 1].low
        marks = self.marks if at == 0 else " "
        return prior in cues.RELATIONS and marks in {
            " ",
            ", ",
            " (",
            ": ",
            " - ",
            ",",
            "\t",
            ' "',
            " '",
        }

    def _remember(self, words: Iterable[str], category: Category) -> None:
        for low in words:
            if (
                low not in TITLES
                and len(low) > 2  # noqa: PLR2004
                and not ordinary(low)
                and low not in self.memory.small
            ):
                self.memory.people.setdefault(low, category)

    def _person(self, at: int, stop: int, sure: float, least: int = 1) -> None:
        while stop - at > least and is_only_a_verb(self.tokens[at].text):
            at += 1
        while (
            stop - at > least
            and self._plain(self.tokens[stop - 1])
            and not self._initial(self.tokens[stop - 1])
            and not is_word_name(self.tokens[stop - 1].low)
        ):
            stop -= 1
        start, end = self.tokens[at].start, self.tokens[stop - 1].end
        role = find_role(self.text, start, end)
        category = Category.STAFF if role else Category.PERSON
        self._emit(start, end, category, role or "Person", sure)
        named = [t.low for t in self.tokens[at:stop] if not self._initial(t)]
        self._remember(named, category)
        if sure >= _WHOLE:
            self._remember_words(named, category)

    def _remember_words(self, named: Iterable[str], category: Category) -> None:
        """Keeps the parts of a whole name that are words, to find them where they stand alone."""
        for low in named:
            if len(low) > 2 and low not in _NEVER_ALONE and ordinary(low):  # noqa: PLR2004
                self.memory.titled.setdefault(low, category)
