"""One more document is about as much work in a large case as in a small one.

Work is counted and never timed. ``benchmarks.case.growth`` measures what it costs.
"""

import sys
from collections import Counter
from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import replace
from itertools import product
from pathlib import Path

import pytest

import services
from services.redaction.domain.marks.term_records import TermDecision
from services.redaction.domain.recipients.choices import RecipientChoice
from services.redaction.domain.records import Review, ReviewState
from services.redaction.handlers.documents.case_files import list_files
from services.redaction.handlers.documents.recipients.choices import CaseRecipients
from services.redaction.handlers.rules.case_table.word_rules import load_decisions
from shared.adapters.database import unit_of_work
from tests.builders.redaction.case_names import open_site, upload
from tests.builders.redaction.room import CASE

FIRST_NAMES = ["Alison", "Colin", "Denise", "Gordon", "Helen", "Keith", "Nigel", "Sheila"]
SURNAMES = [
    start + end
    for end, start in product(
        ["bourne", "brook", "cliffe", "combe", "croft", "hurst"],
        ["Ald", "Brad", "Cald", "Dun", "Fair", "Lang", "Mars", "Rad", "Thorn"],
    )
]
SERVICES = str(Path(services.__file__).parent)
EARLY, LATE = 8, 48
MOST_ADDED = {"queries": 0, "rows": 30, "calls": 160}
"""What one earlier document may add. The 9th note takes about 800, 750 and 9,000 in all."""


@pytest.fixture
def site(make_database, clock):
    """A case whose files are read by a fake and searched by the real detectors."""
    return open_site(make_database, clock)


def release_note(site, number: int) -> None:
    """Take a note with a new professional and a new number from its arrival to a reviewer."""
    first_name, surname = FIRST_NAMES[number % len(FIRST_NAMES)], SURNAMES[number]
    note = f"Dr {first_name} {surname} saw Amelia. Ring 01632 960{number:03} for Dr {surname}."
    document = f"note-{number}"
    site.accept(document, note.encode())
    site.work()
    site.through(document)


@contextmanager
def count_work(monkeypatch) -> Iterator[Counter[str]]:
    """Count queries, the rows that they return, and the calls within the services."""
    work, select_rows = Counter(), unit_of_work.select_rows

    def count_rows(*arguments):
        rows = select_rows(*arguments)
        work.update(queries=1, rows=len(rows))
        return rows

    def count_call(frame, event, _argument):
        if event == "call" and frame.f_code.co_filename.startswith(SERVICES):
            work["calls"] += 1

    with monkeypatch.context() as patch:
        patch.setattr(unit_of_work, "select_rows", count_rows)
        sys.setprofile(count_call)
        try:
            yield work
        finally:
            sys.setprofile(None)


@pytest.mark.slow
def test_each_document_of_a_case_adds_little_to_the_work_for_the_next(site, monkeypatch):
    """It adds no query, and only so many rows and calls."""
    counted = []
    for number in range(LATE + 1):
        if number in {EARLY, LATE}:
            with count_work(monkeypatch) as work:
                release_note(site, number)
            counted.append(work)
        else:
            release_note(site, number)
    early, late = counted
    added = {name: (late[name] - early[name]) / (LATE - EARLY) for name in early}
    assert all(added[name] <= most for name, most in MOST_ADDED.items()), added


def test_decisions_that_were_rolled_back_are_not_remembered(site):
    """Neither a changed field of one decision among those of its change, nor a removed one."""
    release_note(site, 0)
    with site.units() as uow:
        stored = {decision.id: decision for decision in uow.find(TermDecision, case=CASE)}
        assert load_decisions(CASE, uow).made == stored
        first, second, *_ = stored.values()
        bound = replace(first, binds_since=first.decided_at)
        uow.save(bound)
        uow.remove(TermDecision, second.id)
        changed = load_decisions(CASE, uow).made
        assert (changed[first.id], second.id in changed) == (bound, False)
    with site.units() as uow:
        assert load_decisions(CASE, uow).made == stored


def test_a_document_that_was_rolled_back_is_not_remembered(site):
    """The transaction that withdraws it lists no file of it, and the next one does."""
    release_note(site, 0)
    files = site.items("note-0")
    with site.units() as uow:
        assert list_files(CASE, uow) == files
        uow.save(replace(uow.get(Review, "note-0"), state=ReviewState.WITHDRAWN))
        assert list_files(CASE, uow) == []
    with site.units() as uow:
        assert list_files(CASE, uow) == files


def test_a_document_loaded_alone_has_the_recipients_that_the_whole_case_gives_it(site):
    """With no approval, after one that answers for all, and after a choice for that one only."""

    def list_chosen(document: str) -> tuple[str, ...]:
        review = site.review(document)
        with site.units() as uow:
            chosen = CaseRecipients(CASE, uow, document=document).list_chosen(review)
            assert chosen == CaseRecipients(CASE, uow).list_chosen(review)
        return chosen

    upload(site, first="Amelia came.", second="Amelia left.", third="Amelia stayed.")
    assert list_chosen("third") == ()
    site.through("first", "REVIEWER", "PANEL")
    assert list_chosen("third") == ("REVIEWER", "PANEL")
    site.clock.forward(60)
    site.through("second", "PARTNER")
    assert list_chosen("third") == ("PARTNER",)
    with site.units() as uow:
        uow.save(replace(uow.get(RecipientChoice, "second"), not_given=("PANEL",)))
        uow.commit()
    assert list_chosen("third") == ("PANEL", "PARTNER")
    site.accept("corrected", b"Amelia came again.", version=2, replaces="first")
    assert list_chosen("corrected") == ("REVIEWER", "PANEL")
