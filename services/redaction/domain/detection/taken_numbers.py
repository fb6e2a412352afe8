"""A number that is taken out keeps its mark when its file is searched again.

A later release may call it something else, or take less of the text around it. The mark hides it
either way, and another label would close every approved copy that has this one.
"""

from collections import defaultdict
from collections.abc import Sequence

from services.redaction.domain.ranges import Covered
from services.redaction.domain.records import Proposal, ProposalState
from services.redaction.domain.spans import BY_HAND, Category

_NUMBERS = frozenset({
    Category.CASE_NUMBER, Category.COURT_NUMBER, Category.DEVICE, Category.EDUCATION_NUMBER,
    Category.FINANCIAL, Category.HEALTH_NUMBER, Category.PHONE, Category.POLICE_NUMBER,
    Category.STAFF_NUMBER, Category.STATE_NUMBER, Category.VEHICLE,
})  # fmt: skip
_GUESSED_IN_A_NUMBER = _NUMBERS | {Category.DATE, Category.DATE_OF_BIRTH}


def drop_marks_in_taken_numbers(
    fresh: Sequence[Proposal], known: Sequence[Proposal]
) -> list[Proposal]:
    """Return the fresh marks, without the guesses that lie in a number which is taken out.

    What the register holds is never dropped, because some recipients may read it.
    """
    places: defaultdict[str, list[tuple[int, int]]] = defaultdict(list)
    for mark in known:
        is_guessed_number = mark.category in _NUMBERS and not mark.entry
        if is_guessed_number and mark.state is ProposalState.ACCEPTED and mark.detector != BY_HAND:
            places[mark.item].append((mark.start, mark.end))
    taken = {item: Covered(ranges) for item, ranges in places.items()}

    def is_answered(mark: Proposal) -> bool:
        if mark.entry or mark.category not in _GUESSED_IN_A_NUMBER or mark.item not in taken:
            return False
        return taken[mark.item].holds(mark.start, mark.end)

    return [mark for mark in fresh if not is_answered(mark)]
