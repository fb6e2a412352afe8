"""Whatever was skipped because of a stored hash or index would have changed nothing.

Each check does the work afresh, in a transaction that is never committed.
"""

from collections.abc import Callable, Collection
from dataclasses import replace
from unittest.mock import patch

import pytest

from services.redaction.cache import MINUTE, Cache
from services.redaction.domain.detection.found_names import FileFindings
from services.redaction.domain.marks.term_records import TermIndex
from services.redaction.domain.records import Edition, Proposal, Review, ReviewState
from services.redaction.domain.spans import Span
from services.redaction.engine.case_table.taken_words import Taken
from services.redaction.handlers.documents import by_document
from services.redaction.handlers.documents.case_files import list_documents, list_urgent
from services.redaction.handlers.documents.copies.withdrawals import LIVE
from services.redaction.handlers.rules.case_table.following import follow_rules
from services.redaction.handlers.rules.catching_up import catch_up
from services.redaction.handlers.rules.names import search
from services.redaction.handlers.rules.reconciling import catch_up_documents
from shared.ports.unit_of_work import UnitOfWork
from tests.builders.redaction.random_case import RandomCase
from tests.builders.redaction.room import CASE

pytestmark = [pytest.mark.slow, pytest.mark.rules_alone]

SEEDS = (0, 1, 2, 3, 4, 5, 6, 7, 13, 14, 18, 21, 41, 43, 68)
"""The first eight, and those that have failed."""
STEPS = 30


def describe_case(uow: UnitOfWork) -> set[tuple[object, ...]]:
    """Return the state and label of each mark, the state of each document, and the open copies."""
    marks = uow.find(Proposal, case=CASE)
    return {
        *((mark.id, mark.item, mark.start, mark.state, mark.label) for mark in marks),
        *uow.tally(Review, ("id", "state"), case=CASE),
        *uow.tally(Edition, ("id", "document", "audience"), case=CASE, state=LIVE),
    }


def assert_changes_nothing(case: RandomCase, work: Callable[[UnitOfWork], object]) -> None:
    """Do some work with no index of terms and nothing in memory, and compare the case."""
    with patch.object(by_document, "_CASES", Cache(None, MINUTE, 1000)), case.site.units() as uow:
        before = describe_case(uow)
        for index in uow.find(TermIndex, case=CASE):
            uow.remove(TermIndex, index.id)
        work(uow)
        after = describe_case(uow)
    if after != before:
        changes = [f"stored: {before - after}", f"afresh: {after - before}"]
        raise AssertionError("\n".join([*case.story, *changes]))


def assert_all_marks_follow(case: RandomCase) -> None:
    """Every mark of the case has the state that today's decisions give it."""

    def follow(uow: UnitOfWork) -> None:
        follow_rules(CASE, list_documents(CASE, uow), case.site.clock.now(), uow, case.site.vault)

    assert_changes_nothing(case, follow)


def assert_caught_up(case: RandomCase, documents: Collection[str]) -> None:
    """Searching these documents, resolving their names and comparing their copies finds nothing."""
    is_overruled = search._is_overruled_keep

    def is_overruled_since_sending_on(mark: Proposal, taken: Taken, span: Span) -> bool:
        # A Keep that is sent on against the case's decision is for its second reader to answer.
        sent_on_at = case.sent_on_at.get(mark.document)
        was_sent_on_so = sent_on_at is not None and taken.binds_since <= sent_on_at
        return is_overruled(mark, taken, span) and not was_sent_on_so

    def catch_up_afresh(uow: UnitOfWork) -> None:
        for findings in uow.find(FileFindings, document=tuple(documents)):
            uow.save(replace(findings, taken="forgotten", namesakes="forgotten"))
        with patch.object(search, "_is_overruled_keep", is_overruled_since_sending_on):
            catch_up_documents(CASE, documents, uow, case.site.vault, case.site.clock.now())

    if documents:
        assert_changes_nothing(case, catch_up_afresh)


def play_and_check(case: RandomCase) -> None:
    """Check what cannot wait after each step, and every document once all have been opened."""
    site = case.site
    for _ in range(STEPS):
        case.play_step()
        assert_all_marks_follow(case)
        with site.units() as uow:
            urgent = list_urgent(CASE, uow)
        assert_caught_up(case, urgent)

    documents = case.list_documents(ReviewState.PROPOSED, ReviewState.SUBMITTED)
    case.story.append("open every document")
    catch_up(CASE, documents, site.units, site.vault, site.clock.now())
    site.work()
    assert_caught_up(case, documents)


@pytest.mark.parametrize("seed", SEEDS)
def test_a_case_played_at_random_ends_as_if_every_file_were_done_afresh(make_database, clock, seed):
    """Marks have the same states and labels, and the same copies are open."""
    play_and_check(RandomCase.open(make_database, clock, seed))
