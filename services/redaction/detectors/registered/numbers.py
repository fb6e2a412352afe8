"""Finds the numbers and codes a register holds, however they are grouped, joined or misread.

The text is searched as its letters and digits alone. A value of six or more counts wherever it
stands; a shorter one, and a postcode, unless it is plainly a piece of something else. That is
everything the verifier stops, and a little more.
"""

import re
from bisect import bisect_right
from collections.abc import Iterator
from datetime import date
from itertools import accumulate
from typing import NamedTuple

import ahocorasick

from services.redaction.detectors.registered.mentions import Hit
from services.redaction.detectors.registered.naming import NAME, Naming
from services.redaction.detectors.registered.variants import POSTCODE, FormKind
from services.redaction.detectors.scoring.names import plain
from services.redaction.detectors.structured.dates.whole_dates import is_of_another_date
from services.redaction.detectors.text.folding import squash
from services.redaction.domain.register.entries import Register
from services.redaction.domain.spans import Category, Reason, Span
from shared.text.identifiers import KINDS

_SURE = 0.98
_SHORTEST = 3  # characters; shorter is noise, not a number
_JOINED_FROM = 4  # a shorter value counts as a word of its own only
_ANYWHERE_FROM = 6
_NOTE = 2  # digits of a note's number
_WIDEST_MISREAD = 6  # characters between two groups of a number that a scan misread
_WITH_AREA = 10  # digits of a telephone number without its 0
_TELLING = 5  # digits that are somebody's number without the noughts before them
_GROUP = re.compile(r"[A-Za-z0-9]+")
_NOT_ALNUM = re.compile(r"[^A-Za-z0-9]+")
_END_OF_WORD = re.compile(r"(?<=[A-Za-z])[A-Za-z]+[^A-Za-z0-9]+(?=[0-9])")
_DATE_BEFORE, _DATE_AFTER = re.compile(r"[0-9][/.:-]"), re.compile(r"(?!\.0+\b)[/.:-][0-9]")
_APART = bytes(code for code in range(128) if not chr(code).isalnum())
_DIGITLIKE = str.maketrans("oilsbz", "011582")
_AS_FIGURES = bytes(ord(chr(code).lower().translate(_DIGITLIKE)) for code in range(128)) + bytes(
    128
)


class _Held(NamedTuple):
    """One form of a value. ``guessed``: made from a longer one, so that it is easily another's."""

    category: Category
    label: str
    entry: str
    guessed: bool = False
    born: date | None = None


class HeldNumbers:
    """The register's phones, identifiers and postcodes as one automaton over squeezed text."""

    def __init__(self, register: Register) -> None:
        self.naming = Naming(register.entries)
        self.values = {
            form: held for form, held in _values(register).items() if len(form) >= _SHORTEST
        }
        self.postcodes: dict[str, set[int]] = {}
        for number, entry in enumerate(register.entries):
            for address in entry.addresses:
                for outward, inward in POSTCODE.findall(plain(address)):
                    self.postcodes.setdefault(outward + inward, set()).add(number)
        alike: dict[str, list[str]] = {}
        for form in {*self.values, *self.postcodes}:
            alike.setdefault(form.translate(_DIGITLIKE), []).append(form)
        self.automaton = ahocorasick.Automaton()
        for figures, forms in alike.items():
            self.automaton.add_word(figures, sorted(forms))
        self.empty = not alike
        if alike:
            self.automaton.make_automaton()

    def find(self, text: str) -> Iterator[Span]:
        """Spans for every held number in folded text."""
        if self.empty:
            return
        figures = text.encode("ascii", "ignore").translate(_AS_FIGURES, _APART).decode()
        offsets = None
        for last, forms in self.automaton.iter(figures):
            offsets = offsets or _Offsets(text)
            start, end = offsets.of(last + 1 - len(forms[0])), offsets.of(last) + 1
            for form in forms:
                yield from self._spans(text, start, end, form)

    def _spans(self, text: str, start: int, end: int, form: str) -> Iterator[Span]:
        exact = squash(text[start:end]) == form
        if form in self.postcodes and exact and not _piece_of_a_word(text, start, end):
            owners = frozenset(self.postcodes[form])
            yield self.naming.span(text, Hit(start, end, FormKind.POSTCODE, owners, _SURE))
        held = self.values.get(form)
        if held is None or not (exact or _misread(text[start:end], form)):
            return
        if held.born and is_of_another_date(text, start, end, held.born):
            return
        if held.guessed or len(form) < (_JOINED_FROM if exact else _ANYWHERE_FROM):
            stands = _alone(text, start, end)
        else:
            stands = len(form) >= _ANYWHERE_FROM or _short_value(text, start, end, form)
        if stands:
            # The "l" of "Tel" looks like the figure that the number lacks, but is its word's.
            borrowed = None if exact else _END_OF_WORD.match(text, start, end)
            begin = borrowed.end() if borrowed else _with_prefix(text, start, held.category)
            yield Span(
                begin, end, held.category, held.label, Reason.DIRECT_ID, NAME, _SURE, held.entry
            )


class _Offsets:
    """Where each letter and digit of a text stands."""

    def __init__(self, text: str) -> None:
        self.groups = [group.span() for group in _GROUP.finditer(text)]
        self.before = [0, *accumulate(end - start for start, end in self.groups)]

    def of(self, index: int) -> int:
        """The offset in the text of the letter or digit with this number."""
        group = bisect_right(self.before, index) - 1
        return self.groups[group][0] + index - self.before[group]


def _values(register: Register) -> dict[str, _Held]:
    values: dict[str, _Held] = {}
    for entry in register.entries:
        for phone in entry.phones:
            dialled = _phone(phone)
            held = values[dialled] = _Held(Category.PHONE, "telephone number", entry.label)
            if len(dialled) == _WITH_AREA:
                values.setdefault(dialled[_area(dialled) :], held._replace(guessed=True))
        for identifier in entry.identifiers:
            held = _Held(*kind_of(identifier.type), entry.label)
            values |= dict.fromkeys(_kept_as(identifier.value), held)
        for day in _days(entry.dob):
            held = _Held(Category.DATE_OF_BIRTH, "date of birth", entry.label, born=entry.dob)
            values.setdefault(day, held)
    return values


def _misread(written: str, form: str) -> bool:
    """Whether letters that look like its figures are the value: not words that merely do."""
    gaps = _NOT_ALNUM.findall(written)
    return (
        (form.isdigit() or len(form) > _ANYWHERE_FROM)
        and any(map(str.isdigit, written))
        and all(len(gap) <= _WIDEST_MISREAD and not any(map(str.isalpha, gap)) for gap in gaps)
    )


def _short_value(text: str, start: int, end: int, form: str) -> bool:
    """Whether four or five characters are the value, and no piece of a word, number or date."""
    joined = _digits_on(text, start, -1) + _digits_on(text, end - 1, 1)
    if not form.isdigit():
        return not _piece_of_a_word(text, start, end) and (
            len(form) > _JOINED_FROM or joined <= _NOTE
        )
    gaps = _NOT_ALNUM.findall(text, start, end)
    if not gaps:
        return joined <= _NOTE
    first, last = start - _digits_on(text, start, -1), end + _digits_on(text, end - 1, 1)
    if (
        ":" in gaps
        or _DATE_BEFORE.fullmatch(text, max(0, first - 2), first)
        or _DATE_AFTER.match(text, last)
    ):
        return False
    return joined <= (_NOTE if len(form) > _JOINED_FROM and len(gaps) == 1 else 0)


def _digits_on(text: str, at: int, step: int) -> int:
    """How many digits go on from the digit at ``at``; counted to one more than a note has."""
    count = 0
    while count <= _NOTE and text[at].isdigit():
        at += step
        if not (0 <= at < len(text) and text[at].isdigit()):
            break
        count += 1
    return count


def _piece_of_a_word(text: str, start: int, end: int) -> bool:
    """Whether the first or last group is letters of a longer word, as E1 4TH is in "the 14th"."""
    groups = _GROUP.findall(text, start, end)
    led, rest = text[start - 1 : start], text[end : end + 1]
    words = [led + groups[0]] * led.isalpha() + [groups[-1] + rest] * rest.isalpha()
    return any(w.isalpha() and w in {w.lower(), w.upper(), w.title()} for w in words)


def _kept_as(identifier: str) -> list[str]:
    """Its letters and digits; a spreadsheet keeps a number without the noughts before it."""
    whole = squash(identifier)
    bare = whole.lstrip("0")
    return [whole, bare] if bare.isdigit() and len(bare) >= _TELLING else [whole]


def _days(born: date | None) -> Iterator[str]:
    """A day of birth as figures alone, whatever parts them."""
    if born:
        yield from {
            f"{born:%d%m%Y}",
            f"{born:%Y%m%d}",
            f"{born:%Y%d%m}",
            f"{born.day}{born.month:02}{born.year}",
            f"{born.day:02}{born.month}{born.year}",
        }


def _alone(text: str, start: int, end: int) -> bool:
    left = start == 0 or not text[start - 1].isalnum()
    return left and (end >= len(text) or not text[end].isalnum())


def _area(dialled: str) -> int:
    """How many digits of a number neighbours need not dial: of "020", of "0191", of "01473"."""
    if dialled[0] == "2":
        return 2
    return 3 if dialled[0] == "1" and "1" in dialled[1:3] else 4


def _phone(value: str) -> str:
    digits = re.sub(r"\D", "", value)
    digits = digits.removeprefix("0044")
    if digits.startswith("44") and len(digits) > 10:  # noqa: PLR2004
        digits = digits[2:]
    return digits.removeprefix("0").removeprefix("0")


_DIAL = re.compile(
    r"(?:(?:\+|00)\s?44[\s.\-]?)?\(?(?:0|(?<![A-Za-z])[Oo])?\)?[\s.\-]?$|\(\+?44\)\s?\(?0?\)?\s?$"
)


def _with_prefix(text: str, start: int, category: Category) -> int:
    if category is not Category.PHONE:
        return start
    lead = _DIAL.search(text, max(0, start - 12), start)
    # A gap or a stop alone belongs to the word before.
    return lead.start() if lead and lead.group().strip(" \t\n.-") else start


def kind_of(kind: str) -> tuple[Category, str]:
    """The category and plain label for an identifier type written by a person."""
    said = kind.lower().replace("_", " ").replace("-", " ")
    for declared in KINDS:
        for word in declared.register_types:
            if re.search(rf"\b{re.escape(word)}(?:s|number|no)?\b", said):
                return Category(declared.category), declared.label
    return Category.CASE_NUMBER, "reference number"
