"""Which marks need a decision follows from the policy, and nobody's silence decides a name."""

from dataclasses import replace

import pytest

from services.redaction.domain.marks.decisions import carry_forward
from services.redaction.domain.marks.unasked import changes_a_copy
from services.redaction.domain.recipients.policy import TABLE, Treatment
from services.redaction.domain.records import Proposal, ProposalState
from services.redaction.domain.register.entries import DateStyle, Entry, EntryKind, Register
from services.redaction.domain.spans import BY_HAND, Category, Reason, Span
from shared.domain.copies.audience import Audience, AudienceKind

REVIEWER = Audience(AudienceKind.REVIEWER)
MOTHER = Audience(AudienceKind.FAMILY, "Mother")


def make_span(category):
    """Return a weak guess of some kind."""
    return Span(0, 5, category, "label", Reason.QUASI_ID, "learned", 0.4)


@pytest.mark.parametrize("recipient", ["REVIEWER", "PARTNER", "PANEL", "FAMILY:Mother", "PUBLIC"])
def test_every_kind_needs_a_decision_just_where_the_policy_hides_it(recipient):
    """What a person added is hidden from everybody."""
    audience = Audience.parse(recipient)
    for category in Category:
        span = make_span(category)
        is_hidden = TABLE[category, audience.kind] is not Treatment.KEEP
        assert changes_a_copy(span, [audience], Register()) is is_hidden
        assert changes_a_copy(span._replace(detector=BY_HAND), [audience], Register())


def test_a_name_needs_a_decision_with_nobody_chosen_and_if_it_may_be_the_readers_own():
    """Neither case may make every mark needless."""
    register = Register(entries=(Entry(label="Mother", kind=EntryKind.PERSON),))
    name = make_span(Category.PERSON)

    assert changes_a_copy(name, [], register)
    assert changes_a_copy(name._replace(entry="Mother"), [MOTHER], register)


def test_a_guessed_date_needs_a_decision_if_the_register_asks_for_coarser_dates():
    """Otherwise the reviewer reads it as written."""
    coarser = Register(dates=((AudienceKind.REVIEWER, DateStyle.MONTH),))

    assert changes_a_copy(make_span(Category.DATE), [REVIEWER], coarser)


def test_a_mark_that_was_taken_out_unasked_does_not_decide_a_name_in_its_place():
    """After a change to the register, the same words may be somebody's, who would read them."""
    trait = Proposal(
        id="trait", item="item", document="document", case="case", start=0, end=5,
        category="trait", label="trait", entry="", reason="QUASI-ID", detector="learned",
        confidence=0.4, fingerprint="words", anchor="place", state=ProposalState.OPEN,
        decided_by="", decided_at=None,
    )  # fmt: skip
    name = replace(trait, id="name", category="person", entry="Mother", detector="register")
    earlier = [replace(trait, state=ProposalState.ACCEPTED)]

    states = [mark.state for mark in carry_forward([trait, name], earlier)]

    assert states == [ProposalState.ACCEPTED, ProposalState.OPEN]
