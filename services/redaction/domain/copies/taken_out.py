"""In which ways a copy of one file differs from its original. This module does no I/O."""

from collections.abc import Iterable, Sequence

from services.redaction.domain.ranges import Covered
from services.redaction.domain.spans import BY_HAND, BY_SENDER, Category, Replacement, Span
from services.redaction.domain.withholding.withheld import is_everything
from shared.domain.copies.taken_out import TakenOut

_BLURRED = frozenset({Category.DATE, Category.DATE_OF_BIRTH, Category.AGE})


def list_taken_out(
    replaced: Sequence[Span],
    withheld: Sequence[Replacement],
    under_boxes: Iterable[tuple[int, int]],
    *,
    has_boxes: bool,
) -> tuple[str, ...]:
    """The ways, for a copy that replaces these spans and leaves out these ranges.

    What lies inside a withheld passage, under a box or in removed words adds no way of its own:
    that would say what was there.
    """
    if is_everything(withheld):
        return (str(TakenOut.FILES),)
    unseen = [*((one.start, one.end) for one in withheld), *under_boxes]
    gone = Covered(unseen)
    removed = [one for one in replaced if one.detector in {BY_HAND, BY_SENDER}]
    all_gone = Covered([*unseen, *(one[:2] for one in removed)])
    labelled = [one for one in replaced if not all_gone.touches(one.start, one.end)]
    ways = {
        TakenOut.PASSAGES: bool(withheld),
        TakenOut.WORDS: any(not gone.touches(one.start, one.end) for one in removed),
        TakenOut.COVERED: has_boxes,
        TakenOut.LABELS: any(one.category not in _BLURRED for one in labelled),
        TakenOut.DATES: any(one.category in _BLURRED for one in labelled),
    }
    return tuple(str(way) for way, found in ways.items() if found)
