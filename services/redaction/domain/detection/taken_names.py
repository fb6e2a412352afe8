"""A name that is taken out in pieces keeps its marks when its file is searched again.

A later release may find that the word after a registered name is that person's middle name. The
word is hidden either way, and a longer mark would close every approved copy that has the pieces.
"""

from collections.abc import Sequence

from services.redaction.domain.detection.overlap import PEOPLE
from services.redaction.domain.records import Proposal, ProposalState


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
