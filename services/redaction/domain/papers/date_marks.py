"""Tells what a rule did to a mark of the partnership's own papers from what a person did."""

from collections.abc import Iterable, Sequence

from services.redaction.domain.marks.decisions import BY_RULES, span_of
from services.redaction.domain.marks.term_records import FOR_CASE
from services.redaction.domain.names.labels import Labeller
from services.redaction.domain.ranges import Covered
from services.redaction.domain.recipients.policy import replacements
from services.redaction.domain.records import Proposal, ProposalState
from services.redaction.domain.register.entries import Register
from services.redaction.domain.spans import BY_HAND, BY_SENDER, Category
from shared.domain.copies.audience import Audience


def is_unchosen(mark: Proposal) -> bool:
    """Whether a date or an age has the state that a rule gave it."""
    by_rule = not mark.decided_by and mark.detector not in {BY_HAND, BY_SENDER}
    return mark.category in BY_RULES and by_rule and mark.state is not ProposalState.OPEN


def is_ordinary_date(mark: Proposal) -> bool:
    """Return whether a mark is a date that a detector found, and that no person has hidden."""
    is_detected = mark.detector not in {BY_HAND, BY_SENDER} and not mark.from_all
    return mark.category == Category.DATE and is_detected and not mark.entry


def is_unasked_date(mark: Proposal) -> bool:
    """Return whether nobody was asked about a paper's date, as its recipients read it as written.

    It counts as taken out, so that a recipient who is added later could never read it by mistake.
    """
    is_out_by_rule = mark.state is ProposalState.ACCEPTED and mark.decided_by == FOR_CASE
    return is_out_by_rule and is_ordinary_date(mark)


def select_as_written(
    text: str, marks: Sequence[Proposal], readers: Iterable[Audience], register: Register
) -> set[str]:
    """Return the ids of the ordinary dates that all these readers get as written, even if out."""
    dates = [mark for mark in marks if is_ordinary_date(mark)]
    spans = sorted(map(span_of, dates))
    changed = Covered(
        (change.start, change.end)
        for reader in readers
        for change in replacements(text, spans, reader, register, Labeller())
    )
    return {mark.id for mark in dates if not changed.touches(mark.start, mark.end)}
