"""Where in a source the words are for which the verifier stopped its copy.

The verifier quotes the copy, whose pages need not be the source's. Its words are looked for in the
source's text as that copy has it: with labels in place of what was taken out for its recipient.
"""

import re
from bisect import bisect_left
from collections import defaultdict
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, field, replace

from services.redaction.domain.ranges import Covered
from services.redaction.domain.reading.model import Reading
from services.redaction.domain.reading.pagination import Pagination
from services.redaction.domain.spans import Replacement
from services.redaction.engine.copies import pipeline
from services.redaction.engine.copies.kept_values import select_hidden
from services.redaction.proof.fold import plain, tight
from services.redaction.proof.report import Finding

MOST_STOPS = 50
_WORD = re.compile(r"[^\W_]+")
_WORD_BEFORE = re.compile(r"[^\W_]+[\W_]*\Z")
_WORD_AFTER = re.compile(r"[\W_]*[^\W_]+")
_REACH = 40  # characters within which a word has its neighbours

Range = tuple[int, int]


@dataclass(frozen=True, slots=True)
class Stop:
    """One place at which a copy was stopped; ``reason``, ``entry`` and ``kind`` are a finding's.

    ``start`` and ``end`` are a range of the source's text. Where that text does not have what was
    found, both are 0 and ``words`` are as the verifier read them on ``copy_page``, if it read any.
    """

    reason: str
    entry: int = -1
    kind: str = ""
    start: int = 0
    end: int = 0
    copy_page: int = 0
    words: str = field(default="", repr=False)

    @property
    def subject(self) -> tuple[str, int, str]:
        """What was found, wherever it was."""
        return self.reason, self.entry, self.kind


@dataclass(frozen=True, slots=True)
class _CopyWord:
    """A word of a copy, and the range of the source that it is or, as a label, stands for."""

    start: int
    end: int
    is_label: bool


class _CopyText:
    """The words of a copy, searched by their letters alone: a layout moves spaces and hyphens."""

    def __init__(self, text: str, written: Sequence[Replacement]) -> None:
        self._words: list[_CopyWord] = []
        self._offsets = [0]
        pieces = []
        for word, spelling in _list_copy_words(text, written):
            if letters := _fold(spelling):
                pieces.append(letters)
                self._words.append(word)
                self._offsets.append(self._offsets[-1] + len(letters))
        self._letters = "".join(pieces)

    def find(self, quote: str) -> list[Range]:
        """Return the ranges of the source at which the copy has these whole words."""
        letters = _fold(quote)
        found = []
        for hit in re.finditer(f"(?={re.escape(letters)})", self._letters) if letters else ():
            start, end = hit.start(), hit.start() + len(letters)
            first, after = bisect_left(self._offsets, start), bisect_left(self._offsets, end)
            words = self._words[first:after]
            is_whole = (self._offsets[first], self._offsets[after]) == (start, end)
            # The source's words under a label are not what the verifier read.
            if is_whole and not all(word.is_label for word in words):
                found.append((words[0].start, words[-1].end))
        return found


class _Locator:
    """Finds the verifier's quotations of one copy in its source."""

    def __init__(
        self, reading: Reading, wanted: pipeline.Wanted, written: Sequence[Replacement]
    ) -> None:
        self._text, self._wanted = reading.text, wanted
        self._copy = _CopyText(reading.text, written)
        self._pagination = Pagination(reading)
        self._shared_pages = len(reading.pages) if pipeline.is_paged(reading, wanted) else 0
        self._kept = Covered(wanted.kept)
        self._known: dict[str, list[Range]] = {}

    def locate(self, quote: str, finding: Finding) -> list[Range]:
        """Return the places that the verifier most likely meant by a quotation."""
        places = self._find_on_page(quote, finding.page)
        if not places and "\n" in quote:
            # A value that runs over a page break or down a column is in two places of the source.
            half = self._find_on_page(max(quote.split("\n"), key=len), 0)
            return half if len(half) == 1 else []
        # The verifier lets kept words by, unless it reads them otherwise than the reader did.
        places = [place for place in places if not self._kept.touches(*place)] or places
        if finding.reason == "value" and len(places) > 1:
            places = self._select_values(places) or places
        return places

    def _find_on_page(self, quote: str, page: int) -> list[Range]:
        if quote not in self._known:
            self._known[quote] = self._copy.find(quote)
        places = self._known[quote]
        if 1 <= page <= self._shared_pages:
            return [place for place in places if self._pagination.number_at(place[0]) == page]
        return places

    def _select_values(self, places: Sequence[Range]) -> list[Range]:
        """Return those places at which the words are a value among their neighbours too."""
        contexts = {place: _quote_with_neighbours(self._text, *place) for place in places}
        hidden = select_hidden(set(contexts.values()), self._wanted.register, self._wanted.audience)
        return [place for place in places if contexts[place] in hidden]


def locate_stops(
    findings: Sequence[Finding],
    reading: Reading,
    wanted: pipeline.Wanted,
    written: Sequence[Replacement],
) -> list[Stop]:
    """Return each place of a copy's findings once: first those in the source's text, in order.

    ``written`` is what the copy has in place of what.
    """
    locator = _Locator(reading, wanted, written)
    located: set[Stop] = set()
    others: list[tuple[Stop, Finding]] = []
    for finding in findings:
        stop = Stop(finding.reason, finding.entry, finding.kind)
        for quote in finding.words or ("",):
            places = locator.locate(quote, finding)
            located.update(replace(stop, start=start, end=end) for start, end in places)
            if not places:
                words = " ".join(quote.split())
                others.append((replace(stop, copy_page=finding.page, words=words), finding))
    # The verifier reads a copy's text in many ways, some without spaces, and so quotes one place in
    # several. What it read by eye may be in a picture, and is another place.
    explained = {stop.subject for stop in located}
    unexplained = [
        stop
        for stop, finding in others
        if stop.subject not in explained or (stop.words and "/ocr" in finding.place)
    ]
    in_text = _join_neighbours(_select_narrowest(located), reading.text)
    return [*in_text[:MOST_STOPS], *_drop_repeats(unexplained)[:MOST_STOPS]]


def _quote_with_neighbours(text: str, start: int, end: int) -> str:
    """Return words with one more on each side, which may show that they are no name."""
    before = _WORD_BEFORE.search(text, max(0, start - _REACH), start)
    after = _WORD_AFTER.match(text, end, end + _REACH)
    return text[before.start() if before else start : after.end() if after else end]


def _fold(text: str) -> str:
    return tight(text if text.isascii() else plain(text))


def _list_copy_words(text: str, written: Sequence[Replacement]) -> Iterator[tuple[_CopyWord, str]]:
    """Yield each word of a copy in order, with its spelling."""
    position = 0
    for label in [*written, Replacement(len(text), len(text), "")]:
        for word in _WORD.finditer(text, position, label.start):
            yield _CopyWord(word.start(), word.end(), is_label=False), word[0]
        for spelling in _WORD.findall(label.text):
            yield _CopyWord(label.start, label.end, is_label=True), spelling
        position = label.end


def _select_narrowest(stops: set[Stop]) -> list[Stop]:
    """Return the stops that hold no other of the same thing: a quotation may be a whole line."""
    latest_start: dict[tuple[str, int, str], int] = {}
    narrowest = []
    for stop in sorted(stops, key=lambda stop: (stop.end, -stop.start)):
        if stop.start > latest_start.get(stop.subject, -1):
            latest_start[stop.subject] = stop.start
            narrowest.append(stop)
    return narrowest


def _join_neighbours(stops: Sequence[Stop], text: str) -> list[Stop]:
    """Return the stops in order, with a first name and a surname, or a passage's runs, as one."""
    joined: list[Stop] = []
    for stop in sorted(stops, key=lambda stop: (stop.start, stop.end, stop.subject)):
        if joined and joined[-1].reason == stop.reason:
            before = joined[-1]
            if not text[before.end : stop.start].strip(" "):
                joined[-1] = replace(before, end=max(before.end, stop.end))
                continue
        joined.append(stop)
    return joined


def _drop_repeats(stops: Sequence[Stop]) -> list[Stop]:
    """Return the stops without those that say less of the same thing, or say it at more length."""

    def rank(stop: Stop) -> tuple[bool, bool, int]:
        return not stop.words, not stop.copy_page, len(stop.words)

    chosen: dict[tuple[str, int, str], list[Stop]] = defaultdict(list)
    for stop in sorted(dict.fromkeys(stops), key=rank):
        rivals = [other for other in chosen[stop.subject] if stop.copy_page in {0, other.copy_page}]
        if not any(not stop.words or _fold(other.words) in _fold(stop.words) for other in rivals):
            chosen[stop.subject].append(stop)
    kept = [stop for same_subject in chosen.values() for stop in same_subject]
    return sorted(kept, key=lambda stop: stop.copy_page)
