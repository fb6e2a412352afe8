"""Decisions on one file, as they apply to the same words in another. No I/O here."""

from bisect import bisect_left, bisect_right
from collections import Counter
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import replace
from itertools import accumulate

from services.redaction.domain.marks.decisions import carry_forward, places_of, proposal_id, span_of
from services.redaction.domain.marks.term_records import FOR_CASE
from services.redaction.domain.reading.model import Reading
from services.redaction.domain.records import Item, Proposal, ProposalState
from services.redaction.domain.repeats.repeated_pages import PagedWords, Run
from services.redaction.domain.spans import BY_HAND, BY_SENDER
from shared.text.sentences import ends_sentence

_CONTEXT, _MOST_CONTEXT = 3, 30  # equal words on each side of what was kept
_GIVEN = "label entry candidates reason detector confidence state decided_by decided_at".split()


def list_pages_with_lost_words(
    old: Reading, places: Sequence[tuple[int, int]], new: Reading
) -> list[int]:
    """The pages on which a new reading of a file has the words at ``places`` less often."""
    lost = []
    for one, two in zip(old.pages, new.pages, strict=False):
        here = Counter(old.text[a:b] for a, b in set(places) if one.start <= a < one.end)
        text = new.text[two.start : two.end]
        if any(len(places_of(text, words)) < count for words, count in here.items()):
            lost.append(two.number)
    return lost


class MarkIndex:
    """A file's proposals, quick to search by place."""

    def __init__(self, proposals: Iterable[Proposal]) -> None:
        self._in_order = sorted(proposals, key=lambda one: one.start)
        self._reach = list(accumulate((one.end for one in self._in_order), max))

    def list_touching(self, start: int, end: int) -> list[Proposal]:
        """Those that touch a range of the text, by their start."""
        after = bisect_left(self._in_order, end, key=lambda one: one.start)
        near = self._in_order[bisect_right(self._reach, start) : after]
        return [one for one in near if one.end > start]


class DecidedFile:
    """A file's words with its proposals."""

    def __init__(self, item: Item, words: PagedWords, proposals: Sequence[Proposal]) -> None:
        self.item, self.words = item, words
        self._marks = MarkIndex(proposals)
        self._by_place = {(one.start, one.end, one.category): one for one in proposals}

    def list_decided(self, start: int, end: int) -> list[Proposal]:
        """The decided proposals that touch a range of the text."""
        near = self._marks.list_touching(start, end)
        return [one for one in near if one.state is not ProposalState.OPEN]

    def take_decisions(self, source: DecidedFile, run: Run) -> Iterator[tuple[Proposal, bool]]:
        """Decide a run of words as in ``source``; yields each change, and whether it is new.

        What a person decided here stays. What was kept there is kept only in the same sentence.
        """
        for theirs, place in self._find_decided(source, run):
            if place is None or theirs.detector == BY_SENDER:
                continue
            own = self._by_place.get((*place, theirs.category))
            if own is None and theirs.state is ProposalState.ACCEPTED:
                moved = replace(theirs, start=place[0], end=place[1], revision=0)
                key = proposal_id(self.item.id, span_of(moved))
                made = replace(moved, id=key, item=self.item.id, document=self.item.document)
            elif own is not None and own.decided_by in {"", FOR_CASE}:
                made = _decide_alike(own, theirs)
            else:
                continue
            if own is None or made != replace(own, decided_at=made.decided_at):
                self._by_place[*place, theirs.category] = made
                yield made, own is None

    def _find_decided(
        self, source: DecidedFile, run: Run
    ) -> Iterator[tuple[Proposal, tuple[int, int] | None]]:
        """What was decided in a run of ``source``, each with its range in this text, if any."""
        first, there, count = run
        edges = (source.words.find_range(word, word + 1) for word in range(there, there + count))
        starts, ends = zip(*edges, strict=True)
        for one in source.list_decided(min(starts), max(ends)):
            yield one, self._find_place(one, source.words, first - there)

    def _find_place(self, mark: Proposal, theirs: PagedWords, shift: int) -> tuple[int, int] | None:
        """Where a mark of another file stands here, so many words later, if its words do."""
        begin = bisect_right(theirs.starts, mark.start) - 1
        if begin < 0:
            return None
        after = begin + len(theirs.reading.text[theirs.starts[begin] : mark.end].split())
        low, high = begin, min(after, len(theirs.words))
        if mark.state is ProposalState.REJECTED:
            low, high = _widen_to_sentence(theirs.words, low, high)
        if not begin < after <= high or low + shift < 0:
            return None
        if self.words.words[low + shift : high + shift] != theirs.words[low:high]:
            return None
        start = self.words.starts[begin + shift] + mark.start - theirs.starts[begin]
        end = self.words.starts[after - 1 + shift] + mark.end - theirs.starts[after - 1]
        said = theirs.reading.text[mark.start : mark.end].split()
        fits = end <= len(self.words.reading.text)
        return (start, end) if fits and self.words.reading.text[start:end].split() == said else None


def _widen_to_sentence(words: Sequence[str], begin: int, after: int) -> tuple[int, int]:
    """A range of words with the rest of its sentence, and at least a few words on each side."""
    low, high = max(begin - _CONTEXT, 0), min(after + _CONTEXT, len(words))
    first, last = max(begin - _MOST_CONTEXT, 0), min(after + _MOST_CONTEXT, len(words))
    ends = [gap for gap in range(first + 1, last) if ends_sentence(words[gap - 1], words[gap])]
    start = max((one for one in ends if one <= begin), default=first)
    end = min((one for one in ends if one >= after), default=last)
    return min(low, start), max(high, end)


def _decide_alike(own: Proposal, theirs: Proposal) -> Proposal:
    """A label that a person gave goes along whole; the rest as to a document's next version."""
    if theirs.detector == BY_HAND and theirs.state is ProposalState.ACCEPTED:
        return replace(own, **{name: getattr(theirs, name) for name in _GIVEN})
    return carry_forward([own], [replace(theirs, id=own.id, anchor=own.anchor)])[0]
