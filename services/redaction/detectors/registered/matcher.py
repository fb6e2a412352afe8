"""Finds every mention of what is on the case identity register.

One pass of an Aho-Corasick automaton over the text finds all written forms; what surrounds a form
decides how sure the match is. Mentions that touch ("Amelia" and "Okafor") become one, and a
surname that several people share is given to the one that title or given name point to.
"""

import re
from bisect import bisect_right
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass
from itertools import accumulate, chain

import ahocorasick

from services.redaction.detectors.entities.names.lettered import is_door, lone_letters
from services.redaction.detectors.registered.acronyms import without_acronyms
from services.redaction.detectors.registered.beside import Beside
from services.redaction.detectors.registered.index import (
    Forms,
    Written,
    all_forms,
    all_words,
    cut_short,
    first_letters,
    fuzzy_words,
    initials_of,
    name_parts,
    starts_of,
)
from services.redaction.detectors.registered.mentions import Hit, merge, titled
from services.redaction.detectors.registered.misspelt import Neighbours
from services.redaction.detectors.registered.naming import NAME, Naming
from services.redaction.detectors.registered.numbers import HeldNumbers
from services.redaction.detectors.registered.other_scripts import is_joined_name
from services.redaction.detectors.registered.short_forms import acts, two_letters
from services.redaction.detectors.registered.variants import SHORT_NAME, FormKind
from services.redaction.detectors.scoring import context
from services.redaction.detectors.scoring.allow_list import phrases
from services.redaction.detectors.scoring.compounds import in_file_name, made_into
from services.redaction.detectors.scoring.function_names import is_function_word
from services.redaction.detectors.scoring.vocabulary import listed, ordinary, wordy
from services.redaction.detectors.structured.ocr_repair import mended
from services.redaction.detectors.text.folding import lowered
from services.redaction.detectors.text.rescan import again
from services.redaction.detectors.text.windows import places
from services.redaction.detectors.word_lists.care_words import CARE_WORDS
from services.redaction.detectors.word_lists.given_names import GIVEN_NAMES
from services.redaction.detectors.word_lists.word_names import WORD_NAMES
from services.redaction.detectors.wordlist import words
from services.redaction.domain.names.torn_words import drop_line_numbers
from services.redaction.domain.register.entries import EntryKind, Register
from services.redaction.domain.spans import Category, Reason, Span
from shared.text.folding import fold
from shared.text.spelling import Said, find_runs, join

_BASE = {
    FormKind.FULL: 0.99, FormKind.JOINED: 0.93, FormKind.GIVEN: 0.94, FormKind.SURNAME: 0.93,
    FormKind.MIDDLE: 0.7, FormKind.NICK: 0.75, FormKind.PARTED: 0.6, FormKind.MISREAD: 0.85,
    FormKind.TITLE: 0.97, FormKind.SHORT: 0.65,
    FormKind.ADDRESS: 0.98, FormKind.STREET: 0.93, FormKind.TOWN: 0.7, FormKind.POSTCODE: 0.98,
    FormKind.OUTWARD: 0.6, FormKind.DOOR: 0.5, FormKind.CONTACT: 0.99, FormKind.HANDLE: 0.95,
}  # fmt: skip
_WHOLLY = _BASE[FormKind.FULL]
_WHOLE_NAMES = frozenset((FormKind.FULL, FormKind.JOINED))
_BY_CONTEXT = frozenset(
    (FormKind.GIVEN, FormKind.SURNAME, FormKind.MIDDLE, FormKind.NICK, FormKind.SHORT)
)
_PLACED = frozenset((FormKind.DOOR, FormKind.TOWN, FormKind.STREET))
_DOUBTFUL = 0.4
_IF_BESIDE = 0.01  # no mention, unless a title, an initial or more of the name makes it one
_SHORTEST_JOINED = 5  # letters; shorter reads as too much else
_KEPT = 4  # registers made ready and kept: one case is read many times


class Roster:
    """A register made ready for matching. Holds register values; keep it no longer than needed."""

    def __init__(self, register: Register) -> None:
        self.naming = Naming(register.entries)
        self.numbers = HeldNumbers(register)
        self.initials = initials_of(register.entries)
        self.people = {n for n, e in enumerate(register.entries) if e.kind is EntryKind.PERSON}
        forms = all_forms(register.entries)
        self.empty = not forms
        self.automaton = ahocorasick.Automaton()
        self.forms = Forms(forms, len(register.entries))
        for text in forms:
            self.automaton.add_word(text, text)
        if forms:
            self.automaton.make_automaton()
        self.neighbours = Neighbours(
            fuzzy_words(forms), name_parts(forms), all_words(forms), cut_short(forms)
        )
        self.starts = starts_of(forms)
        self.beside = Beside(self.neighbours, first_letters(forms))

    def find(self, text: str) -> list[Span]:
        """Every mention in folded text, as spans in its offsets."""
        spans: list[Span] = []
        if not self.empty:
            named = (self.naming.span(text, hit) for hit in self.find_mentions(text))
            spans = list(without_acronyms(text, named, self.automaton, self.initials))
        spans.extend(self.numbers.find(text))
        return spans

    def find_mentions(self, text: str) -> list[Hit]:
        """The names and places in folded text, each with the entries that it may belong to."""
        low = lowered(text)
        hits = self._exact(text, low)
        hits += self._split(text, low)
        hits += self._hyphened(low)
        hits += self._spaced(low)
        hits += self._misspelt(text, low, hits)
        hits += self._initial_letters(text)
        hits += self._paired(low)
        hits = list(_unsaid(text, hits))
        merged = (
            hit for hit in merge(text, low, hits, self.initials) if hit.confidence > _IF_BESIDE
        )
        return [self.beside.taken_in(text, hit) for hit in merged]

    def _exact(self, text: str, low: str) -> list[Hit]:
        level, back = squeeze(low)
        standing: list[tuple[int, int, FormKind, int, Written]] = []
        forms = self.forms
        for last, word in self.automaton.iter(level):
            form = forms[word]
            stop = last + 1
            start = stop - len(word)
            if back:
                stop = back(last) + 1
                start = back(start) if " " in word else stop - len(word)
            if form.joined or low[start - 1 : start].isalnum() or low[stop : stop + 1].isalnum():
                found = bounded(text, low, start, stop, form)
                start, stop = (start, found) if found else _in_handle(text, low, start, stop, form)
            if low[stop : stop + 1] == "'" and _NEGATION.match(low, start):
                continue  # "[Father]'t come" would say that he is called Don
            if stop and not self._says_two(low, start, stop, form):
                standing.append((start, -stop, form.kind, len(standing), form))
        standing.sort()
        hits: list[Hit] = []
        reach = 0
        for start, minus, _, _, form in standing:
            if form.kind is FormKind.FULL and _takes_anothers(low, start, -minus, reach):
                continue
            if -minus > reach and (
                hit := _judged(text, start, -minus, form)
                or self.beside.lettered(text, start, -minus, form.everyone)
            ):
                hits.append(hit)
                if hit.confidence == _WHOLLY:
                    reach = hit.end  # parts of a whole name add nothing to it
        return hits

    def _says_two(self, low: str, start: int, stop: int, form: Written) -> bool:
        """Whether a surname and the given name after it end one mention and begin another.

        So they do where a line or cell ends between them that the surname does not begin.
        """
        if form.kind is not FormKind.FULL or low[start - 1 : start] != " ":
            return False
        if "\n" not in low[start:stop] and "\t" not in low[start:stop]:
            return False
        first = _FIRST_WORD.match(form.text)
        return (
            first is not None and FormKind.SURNAME in self.forms.owners.get(first[0], {}).values()
        )

    def _split(self, text: str, low: str) -> Iterator[Hit]:
        """Words broken by a line end, with or without a hyphen."""
        for broken in _BROKEN.finditer(text):
            start, stop = _word_end(low, broken.start()), broken.end()
            if not start or not low[start - 1].isalpha():
                continue
            if text[stop].isupper() and not text[start - 1].isupper():
                continue
            left, right = low[max(0, start - 40) : start], low[stop : stop + 40]
            for last, word in self.automaton.iter(left + right):
                first, form = last + 1 - len(word), self.forms[word]
                if not first < len(left) <= last or len(word) < 5 or "\n" in word:  # noqa: PLR2004
                    continue
                begin, end = start - len(left) + first, stop + last + 1 - len(left)
                if low[end : end + 1].isalpha() and form.joined:
                    continue
                if bounded(text, low, begin, end, form):
                    yield Hit(begin, end, form.kind, form.everyone, 0.85)

    def _hyphened(self, low: str) -> Iterator[Hit]:
        """Words that kept the hyphen of a line end when the line was set anew ("Oka-for")."""
        for found in _HYPHENED.finditer(low):
            left, right = (
                _LEFT.search(low, max(0, found.start() - 24), found.start()),
                found.group(1),
            )
            if not left:
                continue
            begin = left.group()
            for tail in (right, right.removesuffix("s")):
                word = self.automaton.get(begin + tail, "")
                if word and (form := self.forms[word]).personal and form.long:
                    end = found.end() - len(right) + len(tail)
                    sure = 0.85 if len(word) > 4 else 0.45  # noqa: PLR2004
                    yield Hit(left.start(), end, form.kind, form.everyone, sure)
                    break

    def _spaced(self, low: str) -> Iterator[Hit]:
        """Values whose letters are set apart ("A m e l i a") or spelt out ("A, double N, A")."""
        for run in chain(_list_set_apart(low), find_runs(low)):
            joined = join(run)
            letters = [said for said in run for _ in said.characters]
            for last, word in self.automaton.iter(joined):
                size, form = len(word), self.forms[word]
                if size >= 4 and (size > 4 or size == len(joined)):  # noqa: PLR2004
                    first, stop = letters[last + 1 - size].start, letters[last].end
                    yield Hit(first, stop, form.kind, form.everyone, 0.9)

    def _paired(self, low: str) -> Iterator[Hit]:
        """Both of "hope + will": a plus stands between people and not between such words."""
        for at in sorted(at for sign in "+&" for at in places(low, sign)):
            left, right = _BEFORE_PLUS.search(low, max(0, at - 24), at), _NEXT.match(low, at + 1)
            both = [(one, self._given(one.group(1))) for one in (left, right) if one]
            if len(both) > 1 and all(owners for _, owners in both):
                yield from (Hit(*one.span(1), FormKind.GIVEN, who, 0.45) for one, who in both)

    def _given(self, word: str) -> frozenset[int]:
        """Who is called by this first name."""
        form = self.forms[word] if word in self.automaton else None
        return form.everyone if form and form.kind in _CALLED else frozenset()

    def _misspelt(self, text: str, low: str, found: list[Hit]) -> Iterator[Hit]:
        taken = {hit.start for hit in found if hit.kind is not FormKind.MISREAD}
        for start, end, owners, sure in self.neighbours.find(text, low):
            if start not in taken:
                yield Hit(start, end, min(owners.values()), frozenset(owners), sure)
        for start, end, letters in two_letters(text):
            if start not in taken and (meant := self.starts.get(letters)):
                yield Hit(start, end, FormKind.NICK, meant, 0.4)
        for start, end, letter in lone_letters(text):
            if meant := self.beside.letters.get((True, letter)):
                yield Hit(start, end, FormKind.NICK, meant, 0.35)

    def _initial_letters(self, text: str) -> Iterator[Hit]:
        both = chain(
            context.initials(text, self.initials), context.small_initials(text, self.initials)
        )
        for start, end, letters, sure in both:
            owners = self.initials[letters]
            kind = FormKind.SHORT if owners.isdisjoint(self.people) else FormKind.MIDDLE
            yield Hit(start, end, kind, owners, sure)


def _list_set_apart(low: str) -> Iterator[list[Said]]:
    """Runs of single characters, also where each has a cell of its own."""
    for run in _SPACED.finditer(low):
        inside = range(run.start() - 1, run.end())
        yield [Said(place, place + 1, low[place]) for place in inside if low[place].isalnum()]


def _takes_anothers(low: str, start: int, end: int, reach: int) -> bool:
    """Whether a name in two parts begins with a word that ends a mention of its own.

    So "Okafor, Tom" does in "Amelia Okafor, Tom" and in "said Mr Okafor, Tom was late".
    """
    if "," in low[start:end]:
        return start < reach or titled(low, start)
    return start < reach and "\n" in low[reach : reach + 1]


def _unsaid(text: str, hits: list[Hit]) -> Iterator[Hit]:
    """Hits but for single names inside a phrase that everybody knows ("Noah's Ark").

    "The Simpsons" are the family on the register, whoever else is called so.
    """
    said = sorted(phrases(text)) if hits else []
    said = [one for one in said if not _FAMILY.fullmatch(text, *one)]
    starts = [start for start, _ in said]
    reach = [0, *accumulate((end for _, end in said), max)]  # of all that begin up to here
    for hit in hits:
        if hit.kind not in _BY_CONTEXT or reach[bisect_right(starts, hit.start)] < hit.end:
            yield hit


# "a b c d": from the first gap on; the letter before it is part of the match
_SPACED = re.compile(r"[ \t.\-_*](?<=(?<!\w)\w.)[ \t.\-_*]{0,2}(?:\w[ \t.\-_*]{1,3}){2,}\w(?!\w)")
_FAMILY = re.compile(r"(?i:the)\s[A-Z][A-Za-z]+[sS]")
_NEGATION = re.compile(r"(?:can|don|won|haven|shan)'t(?![a-z])")
_FIRST_WORD = re.compile(r"[^ ,]+")
_BROKEN = re.compile(r"\n[ \t]*(?=[A-Za-z])")
_HYPHENED = re.compile(r"-([a-z]{2,})(?![a-z0-9])")
_LEFT = re.compile(r"(?<![a-z0-9])[a-z][a-z']*$")
_RUNS = re.compile(r" {2,}")
_BEFORE_PLUS = re.compile(r"(?<![a-z'-])([a-z]{2,}) ?$")
_NEXT = re.compile(r" ?([a-z]{2,})(?![a-z-])")
_CALLED = frozenset((FormKind.GIVEN, FormKind.NICK))
_GLUE = "._-"


def _word_end(low: str, at: int) -> int:
    """Where the broken word ends before a line end: before the hyphen, if there is one."""
    start = at - 1 if at and low[at - 1] == " " else at
    if start and low[start - 1] == "-":
        return start - 1
    return at


def squeeze(low: str) -> tuple[str, Back | None]:
    """The text with every run of white space as one space, and the way back if any was longer."""
    level = low.replace("\n", " ").replace("\t", " ")
    if "  " not in level:
        return level, None
    starts, shifts, pieces, last, gone = [0], [0], [], 0, 0
    for run in _RUNS.finditer(level):
        pieces.append(level[last : run.start() + 1])
        last = run.end()
        gone += run.end() - run.start() - 1
        starts.append(run.end() - gone)
        shifts.append(gone)
    pieces.append(level[last:])
    return "".join(pieces), Back(starts, shifts)


@dataclass(frozen=True, slots=True)
class Back:
    """Maps an offset of squeezed text to the text it came from."""

    starts: list[int]
    shifts: list[int]

    def __call__(self, index: int) -> int:
        """The offset in the text before squeezing."""
        return index + self.shifts[bisect_right(self.starts, index) - 1]


def bounded(text: str, low: str, start: int, end: int, form: Written) -> int:
    """Where the mention ends when it stands as a word of its own, else 0."""
    if form.joined:
        return 0 if _cuts_word(low, start, end, form.text) else _past_digits(low, end)
    if is_joined_name(low, start, end):
        return end
    if start and low[start - 1].isalnum() and not (form.long and _opens(text, start)):
        return 0
    if end >= len(low) or not low[end].isalnum():
        return end
    if not form.long:
        return _short_plural(text, low, start, end, form)
    return (form.personal and _with_ending(low, end, form)) or (end if _opens(text, end) else 0)


def _in_handle(text: str, low: str, start: int, end: int, form: Written) -> tuple[int, int]:
    """Where two names run together begin and end ("ayeshahussain"); zeros for any other word."""
    short = len(form.text) < 5  # noqa: PLR2004 - "rosa" begins and ends too much
    if short or form.doubtful or not form.personal or text[start].isupper():
        return 0, 0
    first, last = start, end
    while first and low[first - 1].isalpha():
        first -= 1
    while last < len(low) and low[last].isalpha():
        last += 1
    led, rest, whole = low[first:start], low[end:last], low[first:last]
    if bool(led) == bool(rest) or whole in GIVEN_NAMES or ordinary(whole):
        return 0, 0
    other = len(rest) > 3 and form.text in GIVEN_NAMES and not ordinary(rest)  # noqa: PLR2004
    joined = (len(led) > 2 and led in GIVEN_NAMES) or (not led and other)  # noqa: PLR2004
    return (first, last) if joined else (0, 0)


def _cuts_word(low: str, start: int, end: int, form: str) -> bool:
    """Whether the initial of "okafor-a" or "a.okafor" is only a letter of a longer word."""
    if form[-2] in _GLUE and low[end : end + 1].isalpha():
        return True
    return form[1] in _GLUE and low[max(0, start - 1) : start].isalpha()


def _with_ending(low: str, end: int, form: Written) -> int:
    """Where a plural or a number written onto a name ends, else 0."""
    for tail in ("s", "es"):
        stop = end + len(tail)
        if low.startswith(tail, end) and (stop >= len(low) or not low[stop].isalnum()):
            return stop
    if low[end].isdigit() and not form.text[-1].isdigit():
        return _past_digits(low, end)
    return 0


def _short_plural(text: str, low: str, start: int, end: int, form: Written) -> int:
    """Where "the Pops" ends: a family of three letters, with a capital; else 0."""
    apart = low.startswith("s", end) and not low[end + 1 : end + 2].isalnum()
    hissing = form.text[-1] in "xsz" and low.startswith("es", end)
    if hissing and form.personal and text[start].isupper() and low.endswith("the ", 0, start):
        return 0 if low[end + 2 : end + 3].isalnum() else end + 2
    if form.personal and apart and (text[start].isupper() or not form.doubtful):
        family = low.endswith("the ", 0, start) or not ordinary(form.text + "s")
        return end + 1 if family else 0  # "Tys inhaler", "ewas left"
    return 0


def _past_digits(low: str, end: int) -> int:
    """A year or number written onto a name ("amelia2019") belongs to it."""
    while end < len(low) and low[end].isdigit():
        end += 1
    return end


def _opens(text: str, at: int) -> bool:
    """Whether a new word begins here inside a run, as in fileOfAmelia or 2019amelia."""
    before, here = text[at - 1], text[at]
    return (here.isupper() and before.islower()) or (before.isdigit() and here.isalpha())


def _judged(text: str, start: int, end: int, form: Written) -> Hit | None:
    """The mention as the likeliest kind of form it can be here, or None where it is a word."""
    if form.personal and is_function_word(text, start, end):
        return None
    for kind, owners in form.of_kind:
        sure = _sureness(text, start, end, form, kind)
        if sure > 0:
            return Hit(start, end, kind, owners, sure)
    return None


def _sureness(  # noqa: C901, PLR0911 - one line a kind
    text: str, start: int, end: int, form: Written, kind: FormKind
) -> float:
    base = _BASE[kind]
    if kind in _BY_CONTEXT:
        if not form.doubtful and text[start].isupper():
            return base
        if text[start].islower() and in_file_name(text, start, end, form.text):
            return min(base, 0.4)
        sure = context.judge(text, start, end, form.text, base, wordy=form.doubtful)
        if kind is FormKind.SURNAME and sure < _DOUBTFUL and end - start > len(form.text):
            return 0.0  # "prices": more of the word than a family that acts
        return sure or _unlisted(text, start, form.text, kind)
    if kind is FormKind.PARTED:
        return base if _may_be_parted(text, start, form.text) else 0.0
    if kind is FormKind.MISREAD:
        return base if len(form.text) > SHORT_NAME else _short_misread(text[start:end])
    if kind in _WHOLE_NAMES:
        return _whole(text, start, end, form, kind)
    if kind is FormKind.TITLE:
        if " " not in form.text and wordy(form.text):
            return context.judge(text, start, end, form.text, 0.7, wordy=True)
    elif kind is FormKind.DOOR and form.text.isdigit():
        return _DOUBTFUL if is_door(text, start, end) else 0.0
    elif kind in _PLACED and " " not in form.text and ordinary(form.text):
        return 0.4 if text[start].isupper() else 0.0
    return base


_OWN_WORDS = words(
    """her his him the are and for not but was has had out off one two way day did who all any can
    get got let may now our own see she too use well will with from that this then than them they
    have were been said says over into"""
)


def _short_misread(word: str) -> float:
    """By itself "5am" is a time; "lan" and "llse" are nothing but an I that a scan took for l."""
    alone = word[0] == "l" and word[2:].isalpha() and not ordinary(word)
    return _DOUBTFUL if alone else _IF_BESIDE


def _may_be_parted(text: str, start: int, form: str) -> bool:
    """Whether two words are one name with a gap in it; two that are both words only if it shows."""
    first, _, rest = form.partition(" ")
    if not (ordinary(first) and ordinary(rest)):
        return text[start].isupper() or not (ordinary(first) or ordinary(rest))
    after = text[start + len(first) + 1 :][:1]
    if not (text[start].isupper() and after.islower()):
        return False
    return rest not in _OWN_WORDS or acts(text, start + len(form))  # "Heat her disclosed"


def _unlisted(text: str, start: int, form: str, kind: FormKind) -> float:
    """A doubt for a given name that is only like a word, when it is typed without its capital."""
    unlike = len(form) > 4 and form not in WORD_NAMES and form not in CARE_WORDS  # noqa: PLR2004
    if kind is not FormKind.GIVEN or not unlike or text[start].isupper() or listed(form):
        return 0.0
    return _DOUBTFUL


def _whole(text: str, start: int, end: int, form: Written, kind: FormKind) -> float:
    if kind is FormKind.JOINED and _reads_as_more(form.text):
        return 0.5 if made_into(text, start, end) else 0.0
    if _is_one_word(form.text):
        return context.judge(text, start, end, form.text, _BASE[kind], wordy=True)
    return _BASE[kind]


def _reads_as_more(form: str) -> bool:
    """Whether an initial put onto a short surname may be many things ("lij", "alim")."""
    if len(form) >= _SHORTEST_JOINED or not (form.isalpha() and form.isascii()):
        return False
    return len(form) < _SHORTEST_JOINED - 1 or form in GIVEN_NAMES or ordinary(form)


def _is_one_word(form: str) -> bool:
    """Joined forms of short names can spell a word ("markham" never, "legend" from "Le Gend")."""
    return form.isalpha() and ordinary(form) and form not in GIVEN_NAMES


class RegisterDetector:
    """Finds what the register holds. ``find`` wants folded text."""

    name = NAME

    def __init__(self) -> None:
        self.ready: list[tuple[Register, Roster]] = []

    def find(self, text: str, register: Register) -> Iterable[Span]:
        """Spans for every mention of a register entry."""
        if not register.entries:
            return ()
        roster = self._roster(register)
        meant = roster.neighbours.mended(text, mended(text))
        return [*roster.find(text), *again(text, meant, roster.find)]

    def numbers(self, text: str, register: Register) -> Iterable[Span]:
        """Spans for the register's numbers and codes alone."""
        return self._roster(register).numbers.find(text)

    def find_candidates(self, name: str, register: Register) -> tuple[str, ...]:
        """The labels of the people whom a name fits, which ``find`` gave to none of them."""
        roster, text = self._roster(register), _write_in_one_line(name)
        return roster.naming.find_candidates(text, roster.find_mentions(text))

    def list_bearers(self, name: str, register: Register) -> set[str]:
        """The labels of all entries of which a name is a form, or a misspelling."""
        hits = self._roster(register).find_mentions(_write_in_one_line(name))
        return {register.entries[number].label for hit in hits for number in hit.entries}

    def describe_people(
        self, labels: Sequence[str], register: Register
    ) -> tuple[Category, str, Reason, str]:
        """Category, label, reason and entry of a name that belongs to one of these people."""
        return self._roster(register).naming.describe_people(labels)

    def _roster(self, register: Register) -> Roster:
        """The matcher for a register; the last few are kept, since one case is read many times."""
        for held, roster in self.ready:
            if held is register or held == register:
                return roster
        made = Roster(register)
        self.ready = [(register, made), *self.ready[: _KEPT - 1]]
        return made


def _write_in_one_line(name: str) -> str:
    return fold(" ".join(drop_line_numbers(name).split())).text


REGISTERED = RegisterDetector()
"""The one that all share, so that a register is made ready once."""
