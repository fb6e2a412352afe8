"""A name that is taken out keeps its marks when its file is searched again.

A later release may find that the word after a registered name is that person's middle name. The
word is hidden either way, and a longer mark would close every approved copy that has the pieces.
"""

from collections.abc import Sequence

from services.redaction.domain.detection.overlap import PEOPLE
from services.redaction.domain.records import Proposal, ProposalState
from services.redaction.domain.spans import Category

_NAMES = PEOPLE | {
    Category.ORGANISATION, Category.SCHOOL, Category.HEALTH_PROVIDER, Category.PLACEMENT,
    Category.ADDRESS,
}  # fmt: skip


def keep_names_in_pieces(fresh: Sequence[Proposal], known: Sequence[Proposal]) -> list[Proposal]:
    """Return the fresh marks, with the earlier pieces for each that only joins those."""
    taken = {
        (mark.item, mark.start): mark
        for mark in known
        if mark.category in PEOPLE and mark.state is ProposalState.ACCEPTED
    }
    marks = []
    for mark in fresh:
        first = taken.get((mark.item, mark.start))
        rest = taken.get((mark.item, first.end + 1)) if first else None
        if first and rest and mark.entry and (first.entry, rest.end) == (mark.entry, mark.end):
            marks += [first, rest]
        else:
            marks.append(mark)
    return marks


def keep_longer_marks(fresh: Sequence[Proposal], known: Sequence[Proposal]) -> list[Proposal]:
    """Return the fresh marks, with the earlier mark for each that is only a part of one.

    An earlier release took a letter or a verb with a name. The name is out either way, and asking
    about it again would reopen an approved document.
    """
    known_ids = {mark.id for mark in known}
    taken = {
        (mark.item, edge): mark
        for mark in known
        if mark.category in _NAMES and mark.state is ProposalState.ACCEPTED
        for edge in (mark.start, mark.end)
    }

    def choose(mark: Proposal) -> Proposal:
        earlier = taken.get((mark.item, mark.end)) or taken.get((mark.item, mark.start))
        if earlier is None or mark.id in known_ids or mark.entry:
            return mark
        is_part = earlier.start <= mark.start and mark.end <= earlier.end
        is_shorter = mark.end - mark.start < earlier.end - earlier.start
        return earlier if is_part and is_shorter and _mean_the_same(mark, earlier) else mark

    return list({mark.id: mark for mark in map(choose, fresh)}.values())


def _mean_the_same(mark: Proposal, earlier: Proposal) -> bool:
    """Return whether the register says nothing new about the shorter mark."""
    if mark.candidates or earlier.candidates:
        return mark.candidates == earlier.candidates
    if "register" in {mark.detector, earlier.detector}:
        return (mark.detector, mark.label) == (earlier.detector, earlier.label)
    is_alike = mark.category == earlier.category or {mark.category, earlier.category} <= PEOPLE
    return is_alike and not earlier.entry
