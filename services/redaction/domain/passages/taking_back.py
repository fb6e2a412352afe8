"""Tells a passage that is taken back from one that is left out for the first time.

A passage is *taken back* if it was approved for a relative, and people then leave it out. This
module does no I/O.
"""

from collections.abc import Iterable
from dataclasses import replace

from services.redaction.domain.passages.selection_records import Selection, SelectionState
from services.redaction.domain.passages.selections import (
    SHOWN,
    Choice,
    FileChoices,
    parse_choices,
    replace_choices,
    write_choices,
)
from services.redaction.domain.second_reading.residual import Risk

TAKEN_BACK = "taken-back"
"""It begins the ``about`` of a question on a repeat of what was taken back."""
EARLIER_APPROVAL = "earlier"
"""It names an earlier release's approval, which noted no ranges."""


def note_approval(selection: Selection) -> Selection:
    """Return a selection that remembers that what it shows is being approved.

    Each approval has its own name. So if a passage is approved and taken back a second time, the
    answers that were given the first time do not count.
    """
    shown = [
        choice._replace(verdict=f"approval-{selection.revision}")
        for choice in parse_choices(selection.choices)
        if choice.verdict == SHOWN
    ]
    approved = replace_choices(parse_choices(selection.approved or ()), shown)
    return replace(selection, approved=write_choices(approved))


def list_approved(selection: Selection, also: Iterable[Choice] = ()) -> list[Choice]:
    """Return what was ever approved in a selection, and what is ``also`` known to have been."""
    unnoted = list(also)
    if selection.state is SelectionState.APPROVED:
        unnoted += [c for c in parse_choices(selection.choices) if c.verdict == SHOWN]
    earlier = [choice._replace(verdict=EARLIER_APPROVAL) for choice in unnoted]
    return replace_choices(earlier, parse_choices(selection.approved or ()))


def list_still_approved(selection: Selection) -> list[Choice]:
    """Return what was approved in a selection, and has not been taken back."""
    left_out = [choice for choice in parse_choices(selection.choices) if choice.verdict != SHOWN]
    remaining = replace_choices(list_approved(selection), left_out)
    return [choice for choice in remaining if choice not in left_out]


def list_taken_back(selection: Selection, item: str) -> list[Choice]:
    """Return the ranges of a file that were taken back, each with the name of its approval."""
    left_out = FileChoices.of(item, parse_choices(selection.choices)).left_out
    return [
        approved._replace(start=start, end=end)
        for approved in parse_choices(selection.approved or ())
        if approved.item == item
        for start, end in left_out.list_within(approved.start, approved.end)
    ]


def get_shared_key(risk: Risk) -> str:
    """Return the key that a question on a taken-back sentence has in every copy, or nothing."""
    return risk.about[1] if risk.about[:1] == (TAKEN_BACK,) else ""
