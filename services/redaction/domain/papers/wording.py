"""What a copy of one of the partnership's own papers says in place of reworded words. No I/O here.

It starts from the labels of an agency's record, and puts a typed wording or plain words in their
place. Each is returned in brackets as labels are. The layout of a publication drops those.
"""

import re
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import replace
from itertools import pairwise
from typing import NamedTuple

from services.redaction.domain.dates.date_labels import DateLabels
from services.redaction.domain.marks.groups import NAMED
from services.redaction.domain.names.labels import without_number
from services.redaction.domain.papers.agency_wording import Agency, word_agency_names
from services.redaction.domain.papers.day_wording import follows_preposition, write_days
from services.redaction.domain.papers.days import gives_day
from services.redaction.domain.ranges import Covered
from services.redaction.domain.reading.model import Reading
from services.redaction.domain.reading.recognised import list_guesses, overlaps
from services.redaction.domain.recipients.policy import date_style
from services.redaction.domain.register.entries import DateStyle, Register
from services.redaction.domain.spans import BY_HAND, BY_SENDER, Category, Replacement, Span
from shared.domain.copies.audience import Audience, AudienceKind
from shared.text.date_lists import read_dates
from shared.text.sentences import find_sentence, split_sentences

Range = tuple[int, int]

_DATES = frozenset({Category.DATE, Category.DATE_OF_BIRTH})
_READ_MONTHS = frozenset({AudienceKind.FAMILY, AudienceKind.PUBLIC})
_WORD_BEFORE = re.compile(r"(?<!\w)(\w+) \Z")
_NEED_A_DAY = frozenset({"after", "before", "by", "of"})
"""After these a period alone is false: before 12 June need not mean before the summer."""
_GO_WITH_A_DAY = frozenset({"on", "next", "last", "this"})
"""These go when their day goes: "next Friday, 8 January" is not "next winter"."""
_ARTICLE = re.compile(r"(?i)the (?=\d+ )")
_OPEN_A_RANGE = frozenset({"between", "from"})
_PARAGRAPH_NUMBER = re.compile(r"[\d.\s(\"'\u2018\u201c]*")
_REACH = 400  # characters of a sentence that are looked at


class Reworded(NamedTuple):
    """A paper's replacements, and the ``plain`` texts among them, which read as the author's."""

    written: list[Replacement]
    plain: set[str]


def reword(
    reading: Reading,
    labels: Sequence[Replacement],
    spans: Sequence[Span],
    typed: Mapping[Range, str],
    audience: Audience,
    register: Register,
    agencies: Sequence[Agency] = (),
) -> Reworded:
    """Return a paper's ``labels`` with what was ``typed`` for their places, or else the offer.

    ``agencies`` are those that the case has asked.
    """
    offers = _Offers(reading, spans, audience, register)
    reworded = Reworded([], set())
    labels = offers.join_addresses(labels, typed)
    for_agencies = offers.word_agencies(labels, typed, agencies)
    in_names = Covered((wording.start, wording.end) for wording in for_agencies)
    for label in labels:
        if in_names.touches(label.start, label.end):
            continue
        for start, end in _split_at_typed(reading.text, label, typed):
            first, words = offers.choose(
                Replacement(start, end, label.text), typed.get((start, end))
            )
            if reworded.written and first < reworded.written[-1].end:
                first = start
            if words:
                reworded.plain.add(f"[{words}]")
            reworded.written.append(
                Replacement(first, end, f"[{words}]" if words else offers.write_label(label))
            )
    reworded.written.extend(for_agencies)
    reworded.written.sort()
    reworded.plain.update(wording.text for wording in for_agencies)
    return reworded


def _split_at_typed(text: str, label: Replacement, typed: Mapping[Range, str]) -> Iterator[Range]:
    """Yield a label's range, in pieces if it stands for several places and one has typed words."""
    reached = label.start
    for start, end in sorted(typed):
        if reached <= start and end <= label.end:
            if any(map(str.isalnum, text[reached:start])):
                yield reached, start
            yield start, end
            reached = end
    if reached == label.start or any(map(str.isalnum, text[reached : label.end])):
        yield reached, label.end


def find_start(text: str, start: int, category: str) -> int:
    """Return where the words begin that a typed wording replaces: a date takes its "on" along."""
    before = _WORD_BEFORE.search(text, max(0, start - _REACH), start)
    if category in _DATES and before and before[1].lower() == "on":
        return before.start()
    return start


class _Offers:
    """The wordings for one reader's copy of one file."""

    def __init__(
        self, reading: Reading, spans: Sequence[Span], audience: Audience, register: Register
    ) -> None:
        self._text, self._audience, self._register = reading.text, audience, register
        self._guesses = list_guesses(reading)
        # Of several that begin together, the longest is the one that was replaced.
        self._spans = {span.start: span for span in sorted(spans)}
        places = [(span.start, span.end) for span in spans if span.category is Category.DATE]
        self._dates = DateLabels(reading.text, places, register)
        self._date_before = {place: earlier for earlier, place in pairwise(sorted(set(places)))}

    def choose(self, label: Replacement, typed: str | None) -> tuple[int, str]:
        """Return where the plain words for a label begin, and those words; none if it stays."""
        span = self._spans.get(label.start)
        if typed:
            start = find_start(self._text, label.start, span.category) if span else label.start
            return start, self._fit_case(typed, start)
        if span is None or span.detector == BY_SENDER:
            return label.start, ""
        if span.category in NAMED:
            return label.start, self._find_report_name(span, label)
        is_readable = span.detector != BY_HAND and not overlaps(self._guesses, span.start, span.end)
        return self._write_value(span, label) if is_readable else (label.start, "")

    def _write_value(self, span: Span, label: Replacement) -> tuple[int, str]:
        """Return the same for a date or an address that was read for certain."""
        if span.category in _DATES and self._audience.kind in _READ_MONTHS:
            return self._write_date(span, label)
        if (
            span.category in _DATES
            and date_style(self._audience, self._register) is DateStyle.EXACT
        ):
            return self._write_month(span, label)
        if span.category is Category.ADDRESS:
            return label.start, self._write_address(label)
        return label.start, ""

    def word_agencies(
        self, labels: Sequence[Replacement], typed: Mapping[Range, str], asked: Sequence[Agency]
    ) -> list[Replacement]:
        """Return the plain words for the names of agencies, in brackets as labels are."""
        typed_places = Covered(typed)
        fixed = {
            label
            for label in labels
            if typed_places.touches(label.start, label.end) or not self._may_be_agency(label)
        }
        return [
            replace(wording, text=f"[{self._fit_case(wording.text, wording.start)}]")
            for wording in word_agency_names(self._text, labels, fixed, asked)
        ]

    def _may_be_agency(self, label: Replacement) -> bool:
        """Return False for a label that a person chose, and for one of a date or a number."""
        span = self._spans.get(label.start)
        if span is None or span.detector == BY_SENDER:
            return False
        # A numbered label was given by Lockgate, even where a person selected the words.
        if span.detector == BY_HAND and without_number(span.label) == span.label:
            return False
        return span.category in NAMED and not self._find_report_name(span, label)

    @staticmethod
    def write_label(label: Replacement) -> str:
        """Return a label that stays. Counted years are for records: a paper cites real ones."""
        return "[date]" if label.text.startswith("[Year ") else label.text

    def _find_report_name(self, span: Span, label: Replacement) -> str:
        entry = self._register.entry(span.entry) if span.entry else None
        if entry is None or not entry.report_name or label.text != f"[{entry.label}]":
            return ""
        # A rapid review that says "Child A" must go on saying so, as its annexes do.
        is_in_use = re.search(rf"(?<!\w){re.escape(entry.report_name)}(?!\w)", self._text)
        is_public = self._audience.kind is AudienceKind.PUBLIC
        if not (is_in_use or is_public):
            return ""
        # One match may run over a full stop, as in "They called him Kai. Kaiden was small."
        sentences = list(split_sentences(self._text, label.start, label.end))
        return ". ".join([entry.report_name] * len(sentences))

    def _write_date(self, span: Span, label: Replacement) -> tuple[int, str]:
        if span.end != label.end:
            return label.start, ""
        written = self._text[span.start : span.end]
        asks_for_seasons = dict(self._register.dates).get(self._audience.kind) is DateStyle.SEASON
        if span.category is Category.DATE and gives_day(written) and not asks_for_seasons:
            return self._write_days(span, label)
        return self._write_period(span, label, written, self._name_period(span, written))

    def _write_month(self, span: Span, label: Replacement) -> tuple[int, str]:
        """Return the words for a birth, among dates that stay as written: "born in May 1999"."""
        _, _, month = label.text.removesuffix("]").partition(": ")
        if span.end != label.end or not month:
            return label.start, ""
        if span.category is Category.DATE:
            return self._write_days(span, label)
        return self._write_period(span, label, self._text[span.start : span.end], month)

    def _write_address(self, label: Replacement) -> str:
        """Return "an address" in a sentence. In a list, or after a field's name, it is a label."""
        before = _WORD_BEFORE.search(self._text, max(0, label.start - _REACH), label.start)
        is_in_sentence = before is not None and before[1].islower() and before[1] != "address"
        if is_in_sentence and label.text.startswith("[address"):
            return f"an {label.text[1:-1]}"
        return ""

    def join_addresses(
        self, labels: Sequence[Replacement], typed: Mapping[Range, str]
    ) -> list[Replacement]:
        """Return the labels with each address taking in the town and postcode that follow it."""
        typed_places = Covered(typed)
        joined, first = [], 0
        while first < len(labels):
            last = self._find_address_end(labels, first)
            if typed_places.touches(labels[first].start, labels[last].end):
                last = first
            joined.append(replace(labels[first], end=labels[last].end))
            first = last + 1
        return joined

    def _find_address_end(self, labels: Sequence[Replacement], first: int) -> int:
        """Return the index of an address's last label, or ``first`` if none begins there."""
        if not self._write_address(labels[first]):
            return first
        last = first
        for index in range(first + 1, len(labels)):
            span = self._spans.get(labels[index].start)
            gap = self._text[labels[index - 1].end : labels[index].start]
            if span is None or gap not in {" ", ", "}:
                break
            if span.category is Category.POSTCODE:
                return index  # Whatever was made of the words before it, they are the town.
            if span.category in {Category.ADDRESS, Category.PLACE} and last == index - 1:
                last = index
        return last

    def _write_days(self, span: Span, label: Replacement) -> tuple[int, str]:
        place = (span.start, span.end)
        months = self._dates.name_months(place)
        if not months:
            return label.start, ""
        start, words = write_days(self._text, *place, months, self._date_before.get(place))
        if not words:
            return label.start, ""
        if follows_preposition(self._text, start):
            return start, words
        return start, self._fit_case(words, start)

    def _write_period(
        self, span: Span, label: Replacement, written: str, period: str
    ) -> tuple[int, str]:
        """Return the words for a birth, or for a day of which only the season may be told."""
        if not period:
            return label.start, ""
        before = _WORD_BEFORE.search(self._text, max(0, span.start - _REACH), span.start)
        word = before[1].lower() if before else ""
        is_range_in_one_period = len(read_dates(written)) > 1 and not re.search(
            r"\b(?:to|and|until)\b|-", period
        )
        if before and (
            word in _GO_WITH_A_DAY or (word in _OPEN_A_RANGE and is_range_in_one_period)
        ):
            return before.start(), self._fit_case(f"in {period}", before.start())
        if article := _ARTICLE.match(written):
            return span.start + article.end(), period
        if word in _NEED_A_DAY:
            return span.start, f"a {'day' if gives_day(written) else 'time'} in {period}"
        return span.start, self._fit_case(period, span.start)

    def _name_period(self, span: Span, written: str) -> str:
        """Return the season of a day, or the year of a birth or of a month; nothing if unclear."""
        if span.category is Category.DATE and gives_day(written):
            return self._dates.write((span.start, span.end), DateStyle.SEASON).partition(": ")[2]
        dates = read_dates(written)
        years = {
            0 if found.short_year or not found.read.month else found.read.year for found in dates
        }
        return str(years.pop()) if len(years) == 1 and all(years) else ""

    def _fit_case(self, words: str, start: int) -> str:
        """Return words with a capital letter if they open a sentence."""
        first, _ = find_sentence(self._text, start, start + 1, _REACH)
        cell_start = max(self._text.rfind(edge, first, start) for edge in "\t\n") + 1
        if _PARAGRAPH_NUMBER.fullmatch(self._text, max(first, cell_start), start):
            return words[0].upper() + words[1:]
        return words
