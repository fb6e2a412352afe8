"""What a box covers for one audience, and what is written on it. No I/O here.

A box with a register label is treated like words that an officer gave that label: whoever may read
that entry's details reads what is under it. A box that was put in the place of a mark is treated
like the mark. Any other box covers for everybody.
"""

from collections.abc import Iterable, Sequence
from dataclasses import replace

from services.redaction.domain.copies.guesses import list_replacements
from services.redaction.domain.names.labels import Labeller, normal
from services.redaction.domain.names.person_labels import in_use
from services.redaction.domain.reading.model import Reading
from services.redaction.domain.reading.recognised import Range, overlaps
from services.redaction.domain.recipients.policy import is_own
from services.redaction.domain.records import Proposal, ProposalState, Region
from services.redaction.domain.register.entries import Entry, Register
from services.redaction.domain.spans import BY_HAND, Category, Reason, Span
from shared.domain.copies.audience import Audience


def is_handwritten(mark: Proposal, reading: Reading) -> bool:
    """Whether a mark holds a guess and lies on one handwritten page: a box can take its place."""
    guessed = (
        overlaps(one, mark.start, mark.end) for one in (reading.handwritten, reading.doubtful)
    )
    return any(guessed) and any(
        overlaps(reading.handwritten, page.start, page.end)
        for page in reading.pages
        if page.start <= mark.start and mark.end <= page.end
    )


def find_moved_marks(boxes: Iterable[Region], marks: Iterable[Proposal]) -> dict[str, Range]:
    """By the id of each box that has taken the place of a mark, where that is in the text."""
    out = {one.id: (one.start, one.end) for one in marks if one.state is not ProposalState.REJECTED}
    return {box.id: out[box.mark] for box in boxes if box.mark and box.mark in out}


def get_label(box: Region, labeller: Labeller) -> str:
    """A box's own label, or the one that the case has given the same person since."""
    return box.label if box.entry else in_use(labeller, box.label)


def place_boxes(
    boxes: Sequence[Region],
    marks: Sequence[Proposal],
    reading: Reading,
    spans: Sequence[Span],
    audience: Audience,
    register: Register,
    labeller: Labeller,
) -> tuple[list[Region], list[Span]]:
    """The boxes that cover for an audience, with their labels, and the spans that have no box."""
    moved = find_moved_marks(boxes, marks)
    made = list_replacements(reading, spans, audience, register, labeller) if moved else []
    placed = []
    for box in boxes:
        if box.id in moved:
            start, end = moved[box.id]
            written = [one.text for one in made if one.start < end and start < one.end]
            placed += [replace(box, label=label.strip("[]")) for label in written[:1]]
            continue
        whose = Span(0, 0, Category.OTHER, "", Reason.DIRECT_ID, BY_HAND, 1.0, box.entry or "")
        if not is_own(whose, audience, register):
            placed.append(replace(box, label=get_label(box, labeller)))
    return placed, [one for one in spans if one[:2] not in moved.values()]


def follow_entry(label: str, before: Register, after: Register) -> str:
    """The label of an entry after a change of the register; empty if that is not certain.

    An entry is known by its names, since its label may have gone to somebody else.
    """
    old, same = before.entry(label), after.entry(label)
    if old is None or (same and _list_names(same) == _list_names(old)):
        return same.label if old and same else ""
    unchanged = [_list_names(one) for one in before.entries if one is not old]
    free = [one for one in after.entries if _list_names(one) not in unchanged]
    fitting = [one.label for one in free if _list_names(one) & _list_names(old)]
    if label in fitting or (not fitting and same in free):
        return label
    return fitting[0] if len(fitting) == 1 else ""


def _list_names(entry: Entry) -> set[str]:
    return set(map(normal, entry.names))
