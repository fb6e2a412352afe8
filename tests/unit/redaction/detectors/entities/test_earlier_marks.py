"""A name that an earlier release took out with a word beside it is not asked about again."""

from dataclasses import replace

import pytest

from services.redaction.domain.records import Proposal, ProposalState
from services.redaction.domain.register.entries import Register
from services.redaction.domain.spans import Category, Reason
from services.redaction.handlers.reading.rereading import _merged

pytestmark = pytest.mark.rules_alone

TEXT = "hepatitis B. Brenda Tattersall was told"


def propose(start: int) -> Proposal:
    """An open mark from this place to the end of the name."""
    key = f"from-{start}"
    return Proposal(
        key, "item", "document", "case", start, 30, Category.PERSON, "Person", "",
        Reason.THIRD_PARTY, "proper-names", 0.85, key, key, ProposalState.OPEN, "", None,
    )  # fmt: skip


@pytest.mark.parametrize("state", [ProposalState.ACCEPTED, ProposalState.OPEN])
def test_a_shorter_mark_replaces_only_one_that_is_undecided(state):
    """A search for a new register would otherwise reopen an approved document."""
    earlier, fresh = replace(propose(10), state=state), propose(13)

    merged = _merged([fresh], [earlier], {"item": TEXT}, Register("case"))

    assert list(merged.values()) == [earlier if state is ProposalState.ACCEPTED else fresh]
