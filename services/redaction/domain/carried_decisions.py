"""Decisions on one file, as they apply to the same words in another. No I/O here."""

from __future__ import annotations

from bisect import bisect_left, bisect_right
from collections.abc import Iterator, Sequence
from dataclasses import replace

from services.redaction.domain.copies import PagedWords, Run
from services.redaction.domain.decisions import carry_forward, proposal_id, span_of
from services.redaction.domain.records import Item, Proposal, ProposalState
from services.redaction.domain.spans import BY_SENDER

_CONTEXT = 3  # equal words on each side of what was kept


class DecidedFile:
    """A file's words with its proposals."""

    def __init__(self, item: Item, words: PagedWords, proposals: Sequence[Proposal]) -> None:
        self.item, self.words = item, words
        self._in_order = sorted(proposals, key=lambda one: one.start)
        self._by_place: dict[tuple[int, int, str], Proposal] = {}
        self._hidden = bytearray(len(words.reading.text))
        for one in proposals:
            self._note(one)

    def take_decisions(self, source: DecidedFile, run: Run) -> Iterator[tuple[Proposal, bool]]:
        """Decide a run of words as in ``source``; yields each change, and whether it is new.

        What a person decided here stays. What was kept there is kept only in the same surroundings.
        """
        for theirs, start, end in self._place_decisions(source, run):
            own = self._by_place.get((start, end, theirs.category))
            if (
                own is None
                and theirs.state is ProposalState.ACCEPTED
                and 0 in self._hidden[start:end]
            ):
                moved = replace(theirs, start=start, end=end, revision=0)
                key = proposal_id(self.item.id, span_of(moved))
                made = replace(moved, id=key, item=self.item.id, document=self.item.document)
            elif own is not None and not own.decided_by:
                [made] = carry_forward([own], [replace(theirs, id=own.id, anchor=own.anchor)])
            else:
                continue
            if own is None or made != replace(own, decided_at=made.decided_at):
                self._note(made)
                yield made, own is None

    def hides_as_much(self, source: DecidedFile, run: Run) -> bool:
        """Whether every letter of a run that is taken out of ``source`` is taken out here."""
        first, there, count = run
        return all(
            mine >= theirs
            for at in range(count)
            for mine, theirs in zip(self._mask(first + at), source._mask(there + at), strict=True)
        )

    def _mask(self, word: int) -> bytearray:
        return self._hidden[slice(*self.words.find_range(word, word + 1))]

    def _note(self, one: Proposal) -> None:
        before = self._by_place.get((one.start, one.end, one.category))
        self._by_place[one.start, one.end, one.category] = one
        if one.state is ProposalState.ACCEPTED:
            self._hidden[one.start : one.end] = b"\1" * (one.end - one.start)
        elif before is not None and before.state is ProposalState.ACCEPTED:
            self._hidden[one.start : one.end] = bytes(one.end - one.start)

    def _place_decisions(
        self, source: DecidedFile, run: Run
    ) -> Iterator[tuple[Proposal, int, int]]:
        """What was decided in a run of ``source``, each with its range in this text."""
        first, there, count = run
        theirs, shift = source.words, first - there
        starts = theirs.starts[there : there + count]
        bounds = theirs.find_range(there, there + count)
        low, high = (bisect_left(source._in_order, at, key=lambda p: p.start) for at in bounds)
        for one in source._in_order[low:high]:
            if one.state is ProposalState.OPEN or one.detector == BY_SENDER:
                continue
            begin = there + max(bisect_right(starts, one.start) - 1, 0)
            after = begin + len(theirs.reading.text[theirs.starts[begin] : one.end].split())
            around = _CONTEXT if one.state is ProposalState.REJECTED else 0
            left, right = min(around, begin), min(around, len(theirs.words) - after)
            own = self.words.words[max(0, begin + shift - left) : after + shift + right]
            if after == begin or own != theirs.words[begin - left : after + right] or right < 0:
                continue
            start = self.words.starts[begin + shift] + one.start - theirs.starts[begin]
            end = self.words.starts[after - 1 + shift] + one.end - theirs.starts[after - 1]
            same = theirs.reading.text[one.start : one.end].split()
            if self.words.reading.text[start:end].split() == same:
                yield one, start, end
