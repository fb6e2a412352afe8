"""Proposes what the rules miss, by a small model of our own: bodies, places, traits, sums, events.

The model adds up weights for a word, its neighbours and the classes they belong to. It looks only
at words no rule has taken firmly, and answers with spans whose confidence was set on judgments held
back from training (docs/measurements.md). A rule's doubtful span that the model agrees with is
repeated with the confidence of both. Nothing a rule found is ever taken back.
"""

import re
from bisect import bisect_left, bisect_right
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass
from itertools import accumulate, compress, dropwhile
from operator import itemgetter

from services.redaction.detectors.model.features import PIECE, bare, groups
from services.redaction.detectors.model.weights import (
    APART,
    CAPITAL,
    JUDGMENTS,
    LINK,
    NOTES,
    NUMBER,
    WIDTH,
    WORD,
    Model,
    Record,
    shipped,
)
from services.redaction.detectors.model.word_classes import AGENCY_WORDS, TELLING
from services.redaction.detectors.scoring.allow_list import public_ranges
from services.redaction.detectors.scoring.chat_style import unkempt
from services.redaction.detectors.scoring.context import ARTICLES, before, judge, opens_sentence
from services.redaction.detectors.scoring.false_names import without_false_names
from services.redaction.detectors.scoring.language import is_caseless
from services.redaction.detectors.scoring.vocabulary import ordinary
from services.redaction.detectors.word_lists import heads
from services.redaction.detectors.word_lists.acronyms import ACRONYMS
from services.redaction.detectors.word_lists.care_words import CARE_WORDS
from services.redaction.detectors.word_lists.common_words import COMMON_WORDS
from services.redaction.detectors.word_lists.word_names import WORD_NAMES
from services.redaction.detectors.wordlist import words
from services.redaction.domain.dates.birth_dates import UNCLEAR
from services.redaction.domain.register.entries import Register
from services.redaction.domain.spans import Category, Reason, Span
from shared.text.date_names import SHORT_MONTH

NAME = "learned"
_BLOCK = 20_000  # characters read at once, so that memory does not grow with the text
FIRM, FAINT = 0.6, 0.3
_SHOWN = {
    "ORG": (Category.ORGANISATION, "Organisation"),
    "LOC": (Category.PLACE, "Place"),
    "DEM": (Category.TRAIT, "trait"),
    "MISC": (Category.EVENT, "detail"),
    "QUANTITY": (Category.TRAIT, "quantity"),
    "DATETIME": (Category.DATE, "date"),
    "PERSON": (Category.PERSON, "Person"),
    "CODE": (Category.CASE_NUMBER, "reference"),
}
UNMEASURED = (Category.TRAIT, "detail")
"""What was taken for a quantity or a time, and has no number or unit."""
RUN_SHARE = 40  # percent of a name's average in the score of each of its words
SLACK = 70  # hundredths below the threshold at which a finding still grows
LONE = 130  # hundredths above the threshold that one letter or one opening word must reach
_OPENING = frozenset((".", ":", ";", "!", "?", "|", "-", "*", "\n", "\t"))
_HOPELESS = 150  # hundredths below the threshold that pairs and triples never make good
_START = _HOPEFUL = itemgetter(0)
_KINDS = heads.HEALTH | heads.SCHOOLS  # alone they name none of their kind
_LETTERS = re.compile(r"[B-DF-HJ-NP-TV-XZ]{4,}")  # said one by one, as no name is: "LGSR"
_HOUR = r"(?:\d{1,2}[.:])?\d{1,2} ?"
# a time of day, or two; a finding may begin inside the first
_CLOCK = re.compile(rf"(?i)(?:(?:{_HOUR})?(?:[ap]m)?(?:-|to)?)?{_HOUR}[ap]m|[a-z]*o'clock")
_CALENDAR = re.compile(
    rf"(?i)(?<![a-z])(?:{SHORT_MONTH}|spring|summer|autumn|winter"
    r"|mon|tue|wed|thu|fri|sat|sun|christmas|easter|eid|ramadan|diwali)|(?:1[6-9]|20)\d\d|\d[/.]\d"
)
_NUMBERED = re.compile(r"(?<![£$€\d.])\d{4,}(?!\.)|[A-Za-z]\d{2}|\d[A-Za-z]|\d/\d")
# "SIVAPALAN", and "Bear Dhaliwa1" as a scan shows him
_NAME = re.compile(r"[A-Z]{6,}|[A-Z][a-z01]*[a-z][a-z01]*(?: [A-Z][a-z01]*[a-z][a-z01]*){1,2}")
_HOME = re.compile(r"\d{1,3}[A-Za-z]?(?: [A-Z][a-z]{2,}){2,3}")  # "55 Upper Butts"
_ORDINAL = re.compile(r"\d{1,2}(?:st|nd|rd|th)")
# Most recipients may read a quantity, so nothing else must be taken for one.
_BY_SHAPE = (
    ({"QUANTITY", "PERSON"}, _NAME, _SHOWN["PERSON"]),
    ({"QUANTITY", "MISC"}, _HOME, (Category.ADDRESS, "address")),
    ({"CODE"}, _ORDINAL, _SHOWN["DATETIME"]),  # "out by 31st"
)
_STOPPED = re.compile(r"(?:[ ,]{1,2}[\w'-]+){0,24}[.!?](?!\S)")
_NTH = re.compile(rf"{_ORDINAL.pattern} ([A-Za-z][a-z]{{3,}})")
_COUNTED = re.compile(r" (?:attendance|admission|presentation|referral|episode|to .{3,9} centile)")
_UNITS = words("day days week weeks hour hours month months working")
_LIMITED = words("within every per")
_LIMITS = words("timetable limit deadline notice review rule period timescale target check window")
_OF_LAW = (
    " applicant", " appeal", " appellant", " article", " claimant", " convention", " court",
    " government", " judge", " judgment", " proceedings", " respondent", " tribunal",
    " v. ",
)  # fmt: skip
_MEASURES = words("number unit money time")  # classes of words
_CUTS = frozenset("/°&")  # "S/N", "mmol/mol", "38°C", "B&B"
_JUMP = 2  # linking words a finding may reach across


class LearnedDetector:
    """Proposes what rules and register left open. ``find`` wants folded text."""

    name = NAME

    def __init__(self, model: Model | None = None) -> None:
        self._model = model

    def find(self, text: str, register: Register) -> Iterable[Span]:
        """Spans for a text in which nothing else was found."""
        return self.follow(text, register, ())

    def follow(self, text: str, register: Register, found: Iterable[Span]) -> list[Span]:  # noqa: ARG002 - by context
        """Spans for what ``found`` leaves open, and doubtful ones of ``found`` made surer."""
        found = list(found)
        taken, doubtful = _taken(len(text), found)
        for start, end in public_ranges(text).items():
            taken[start:end] = b"\x02" * (end - start)
        spans: list[Span] = []
        for start, stop in blocks(text):
            model = self._model or shipped(JUDGMENTS if of_a_court(text[start:stop]) else NOTES)
            spans.extend(Block(model, text, start, stop).read(taken, doubtful))
        cells = {span.end + 1 for span in found if span.entry and text.startswith("\t", span.end)}
        return [
            span
            for span in without_false_names(text, spans)
            if not (span.start in cells and _is_entered(text, span)) and not _is_word(text, span)
            if span.category is not Category.TRAIT or not is_caseless(text[span.start : span.end])
        ]


def _is_word(text: str, span: Span) -> bool:
    """Whether a name or a day is the word that it spells: "a wren nesting", "4th attendance"."""
    word = text[span.start : span.end]
    if word == "NB":
        return (
            opens_sentence(*before(text, span.start))
            and text[span.end + 1 : span.end + 3].lstrip()[:1].isupper()
            and not text.startswith(": ", span.end)
        )
    if _ORDINAL.fullmatch(word):
        return _COUNTED.match(text, span.end) is not None
    if span.category is Category.CASE_NUMBER and (nth := _NTH.fullmatch(word)):
        return _is_one_of_a_series(text, span, nth[1])
    if span.category is not Category.PERSON or word not in WORD_NAMES:
        return False
    previous, marks = before(text, span.start)
    if marks != " " or (previous.lower() not in ARTICLES and not _is_prose(text, span)):
        return False
    return judge(text, span.start, span.end, word, FIRM, wordy=True) == 0


def _is_one_of_a_series(text: str, span: Span, counted: str) -> bool:
    """Whether a neighbour counts the same: "1st Term", "2nd Term", not "2nd Floor" alone."""
    left, right = text[max(0, span.start - 40) : span.start], text[span.end : span.end + 40]
    beside = _NTH.match(right, 1) if right.startswith("\t") else None
    series = left.endswith(f" {counted}\t") or (beside is not None and beside[1] == counted)
    return series and ordinary(counted.lower())


def _is_prose(text: str, span: Span) -> bool:
    """Whether a word stands in a sentence that begins with a capital and ends with a stop."""
    return not unkempt(text, span.start) and _STOPPED.match(text, span.end) is not None


def _is_entered(text: str, span: Span) -> bool:
    """Whether the cell after somebody registered says what happened ("Late"), and is no surname."""
    low = text[span.start : span.end].lower()
    common = low in COMMON_WORDS or low in CARE_WORDS
    return span.category is Category.PERSON and common and low not in WORD_NAMES


def of_a_court(text: str) -> bool:
    """Whether a text reads like a judgment: one word in fifty is of the law."""
    low = text.lower()
    return 50 * sum(map(low.count, _OF_LAW)) > low.count(" ")


def _taken(size: int, found: Iterable[Span]) -> tuple[bytearray, list[Span]]:
    """What each character is covered by (2 firmly, 1 in doubt), and the doubtful spans in order."""
    mask, doubtful = bytearray(size), []
    firm = []
    for span in found:
        if span.confidence >= FIRM or (span.entry and span.confidence >= FAINT):
            firm.append(span)  # doubt about a registered person is for a person to settle
        elif span.confidence >= FAINT:
            mask[span.start : span.end] = b"\x01" * (span.end - span.start)
            doubtful.append(span)
    for span in firm:
        mask[span.start : span.end] = b"\x02" * (span.end - span.start)
    doubtful.sort(key=_START)
    return mask, doubtful


def blocks(text: str) -> Iterator[tuple[int, int]]:
    """Ranges of bounded length that end with a line, a word or, failing both, anywhere."""
    start = 0
    while len(text) - start > _BLOCK:
        stop = start + _BLOCK
        for mark in ("\n", " "):
            if (cut := text.rfind(mark, start + _BLOCK // 2, stop)) > 0:
                stop = cut + 1
                break
        yield start, stop
        start = stop
    if start < len(text):
        yield start, len(text)


@dataclass(slots=True)
class Finding:
    """A row of pieces the model points at, and how sure it is (hundredths)."""

    first: int
    last: int
    score: float


class Block:
    """One stretch of text, read piece by piece."""

    def __init__(self, model: Model, text: str, start: int, stop: int) -> None:
        self.model = model
        self.pieces: list[str] = PIECE.findall(text, start, stop)
        self.ends = list(accumulate(map(len, self.pieces), initial=start))[1:]
        self.records = model.records(self.pieces)

    def read(self, taken: bytearray, doubtful: Sequence[Span]) -> Iterator[Span]:
        """The spans of this block."""
        scores = self._smoothed(self._scores(taken))
        for finding in self._findings(scores, taken):
            yield self._span(finding)
        if doubtful and self.ends:
            yield from self._surer(scores, doubtful)

    def _scores(self, taken: bytearray) -> dict[int, float]:
        """The score of each piece worth one, by its place."""
        pieces, records, ends, model = self.pieces, self.records, self.ends, self.model
        edge = model.edge
        row: list[Record] = [edge, edge, edge, *records, edge, edge, edge]
        before, after = model.tables["B"].get, model.tables["A"].get
        before2, both, after2 = (model.tables[t].get for t in ("BB", "BA", "AA"))
        bias, hopeless = model.bias, model.low - _HOPELESS
        scores: dict[int, float] = {}
        beside = zip(*(row[first:] for first in range(WIDTH)), strict=False)
        hopeful = map(_HOPEFUL, records)
        for at, (a, b, c, here, e, f, g) in compress(enumerate(beside), hopeful):
            score = bias + a[1] + b[2] + c[3] + here[4] + e[5] + f[6] + g[7]
            if score < hopeless and not here[9] & CAPITAL:
                continue
            end = ends[at]
            if taken.find(2, end - len(pieces[at]), end) >= 0:
                continue
            if score >= hopeless:
                k1, k2, k3, k4, k5 = b[8], c[8], here[8], e[8], f[8]
                left, right = k2 << 10 | k3, k3 << 10 | k4
                score += before(left, 0) + after(right, 0) + before2(k1 << 20 | left, 0)
                score += both(k2 << 20 | right, 0) + after2(right << 10 | k5, 0)
            scores[at] = score
        return scores

    def _smoothed(self, scores: dict[int, float]) -> dict[int, float]:
        """The scores with each capitalised word drawn to the average of the name it is part of."""
        run: list[int] = []
        for at in scores:
            if not self.records[at][9] & CAPITAL:
                continue
            if run and not self._joined(run[-1], at):
                _level(scores, run)
                run = []
            run.append(at)
        _level(scores, run)
        return scores

    def _joined(self, left: int, right: int) -> bool:
        """Whether two pieces stand together but for a few linking words."""
        between = right - left - 1
        if between > _JUMP or self.records[right][9] & APART:
            return False
        return all(self.records[n][9] & (LINK | APART) == LINK for n in range(left + 1, right))

    def _findings(self, scores: dict[int, float], taken: bytearray) -> Iterator[Finding]:
        """Rows of pieces round each one above the threshold, as far as they stay near it."""
        low, current = self.model.low, None
        near = [at for at, score in scores.items() if score > low - SLACK]
        row: list[int] = []
        for at in near:
            if any(taken[self.ends[at] - len(self.pieces[at]) : self.ends[at]]):
                continue
            if row and not self._joined(row[-1], at):
                current = self._finding(row, scores)
                if current:
                    yield current
                row = []
            row.append(at)
        if row and (current := self._finding(row, scores)):
            yield current

    def _finding(self, row: list[int], scores: dict[int, float]) -> Finding | None:
        worded = [scores[at] for at in row if not self.records[at][9] & NUMBER]
        best = max(worded, default=self.model.low)  # figures alone are for the rules
        bar = self.model.low + LONE if self._lone(row) else self.model.low
        if best <= bar or self._dull(row):
            return None
        mean = sum(scores[at] for at in row) / len(row)
        return Finding(row[0], row[-1], max(self.model.low + 1, (best + mean) / 2))

    def _lone(self, row: list[int]) -> bool:
        """Whether one letter, or everyday words, are all there is."""
        parts = [bare(self.pieces[at]) for at in row]
        if len(parts) > 1:
            return self.model.everyday and all(map(_tells_nothing, parts))
        word = parts[0]
        short = len(word) == 1 or (len(word) == 2 and word.islower())  # noqa: PLR2004 - "am", "ha"
        return short or ((self.model.everyday or self._opens(row[0])) and ordinary(word.lower()))

    def _opens(self, at: int) -> bool:
        """Whether a piece begins a sentence, a line or a cell."""
        return at == 0 or bare(self.pieces[at - 1]) in _OPENING

    def _dull(self, row: list[int]) -> bool:
        """Whether a finding is made of agency words, or of everyday words that tell nothing.

        Weights that know how notes are written may speak for everyday words, but not where a
        sentence begins, which has its capital anyway.
        """
        parts = [bare(self.pieces[at]) for at in row]
        hour = "".join(dropwhile(_tells_nothing, parts))  # "remotely at 10.30am"
        if _CLOCK.fullmatch(hour) or all(map(_LETTERS.fullmatch, parts)):
            return True
        if parts[0] == "am" and row[0] and bare(self.pieces[row[0] - 1]).lower() == "i":
            return True  # the verb, and no time of day
        if self._limit(row, parts) or (len(parts) == 1 and self._bare_kind(row[0])):
            return True
        if self.model.everyday and not self._opens(row[0]):
            return False
        return all(map(_tells_nothing, parts))

    def _limit(self, row: list[int], parts: list[str]) -> bool:
        """Whether rules or a court set the time: "within 21 days", "26 week timetable"."""
        if parts[-1].lower() not in _UNITS or not all(map(str.isdigit, parts[:-1])):
            return False
        before = bare(self.pieces[row[0] - 1]).lower() if row[0] else ""
        after = bare(self.pieces[row[-1] + 1]).lower() if row[-1] + 1 < len(self.pieces) else ""
        return before in _LIMITED or after in _LIMITS

    def _bare_kind(self, at: int) -> bool:
        """Whether one word is a kind of place, or a letter cut off ("S/N")."""
        word = bare(self.pieces[at]).lower()
        cut = (len(word) == 1 or word == "mol") and at > 0
        cut = cut and bare(self.pieces[at - 1]) in _CUTS
        return cut or word in _KINDS

    def _surer(self, scores: dict[int, float], doubtful: Sequence[Span]) -> Iterator[Span]:
        """Doubtful spans of rules the model is surer of than they are."""
        first, last = self.ends[0] - len(self.pieces[0]), self.ends[-1]
        places = [self.ends[at] for at in scores]  # in order, as scores are
        values = list(scores.values())
        within = (bisect_left(doubtful, edge, key=_START) for edge in (first, last))
        for span in doubtful[slice(*within)]:
            # The model can tell that such a date is telling, but not whether it is a birth.
            if span.end > last or span.label == UNCLEAR:
                continue
            inside = values[bisect_right(places, span.start) : bisect_right(places, span.end)]
            if inside and (sure := self._sure(sum(inside) / len(inside))) > span.confidence:
                yield span._replace(confidence=sure)

    def _sure(self, score: float) -> float:
        """Confidence for a score: 0.3 at the lower threshold, 0.6 at the higher."""
        model = self.model
        rise = (score - model.low) / (model.high - model.low)
        return round(min(0.85, max(0.05, FAINT + rise * (FIRM - FAINT))), 3)

    def _span(self, finding: Finding) -> Span:
        first, last = finding.first, finding.last
        piece = self.pieces[first]
        start = self.ends[first] - len(piece.lstrip())
        kind = self.model.kind_of(
            self.pieces[at]
            for at in range(max(0, first - 1), last + 1)
            if self.records[at][9] & WORD or at < first
        )
        category, label = _sense(kind, "".join(self.pieces[first : last + 1]))
        reason = Reason.THIRD_PARTY if category is Category.PERSON else Reason.QUASI_ID
        return Span(
            start, self.ends[last], category, label, reason, NAME, self._sure(finding.score)
        )


def _sense(kind: str, value: str) -> tuple[Category, str]:
    """What a finding is shown as: "12 months" is no date, "£340" no number of anybody's."""
    figures = any(map(str.isdigit, value))
    measured = figures or any(_MEASURES.intersection(groups(w)) for w in value.lower().split())
    if kind == "DATETIME" and not _CALENDAR.search(value):
        return (Category.TRAIT, "length of time") if measured else UNMEASURED
    for kinds, shape, shown in _BY_SHAPE:
        if kind in kinds and shape.fullmatch(value.strip()):
            return shown
    unnumbered = kind == "CODE" and not _NUMBERED.search(value)
    if unnumbered or kind == "QUANTITY" or (kind == "PERSON" and figures):
        return _SHOWN["QUANTITY"] if measured else UNMEASURED
    if kind in {"ORG", "LOC"} and value.islower():
        return _SHOWN["MISC"]
    return _SHOWN[kind]


def _tells_nothing(word: str) -> bool:
    """Whether a word is one of an agency's, a known abbreviation, or an everyday word."""
    low = word.lower()
    if low in AGENCY_WORDS or (word in ACRONYMS and len(word) > 1):
        return True
    return ordinary(low) and TELLING.isdisjoint(groups(low))


def _level(scores: dict[int, float], run: list[int]) -> None:
    if len(run) > 1:
        mean = sum(scores[at] for at in run) / len(run)
        for at in run:
            scores[at] += (mean - scores[at]) * RUN_SHARE / 100
