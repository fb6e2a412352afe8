"""Each duty and each invariant of the procedure has a test; two are tested here."""

import re
from pathlib import Path

from services.intake.review.kinds import declared
from shared.contracts.events import specs

PROJECT = Path(__file__).resolve().parents[2]
INVARIANTS = {
    "no pack without the notification, every signature, and approved annexes": (
        "test_without_the_notifications_reference_nothing_is_prepared",
        "test_two_of_three_is_not_sendable",
        "test_a_decision_that_is_not_the_one_signed_is_never_packed",
        "test_a_pack_waits_for_every_annex_and_then_leaves_once",
    ),
    "no publication without copies, the proceedings' leave and approval for the public": (
        "test_no_publication_before_seven_working_days_after_the_last_copy",
        "test_no_publication_while_proceedings_hold_it",
        "test_no_publication_without_a_proved_public_edition",
    ),
    "what leaves can be made again, and a new version voids what rests on the old": (
        "test_edition_is_the_same_every_time",
        "test_a_new_version_of_the_rapid_review_is_signed_anew",
        "test_no_publication_of_other_bytes_than_those_copied",
    ),
    "events hold ids only": ("test_no_field_of_any_event_takes_a_name",),
    "redactor and checker differ, agencies see their own, conflicts block": (
        "test_nobody_both_redacts_and_approves_on_one_case",
        "test_other_agencies_and_strangers_find_nothing",
        "test_a_conflict_of_interest_is_recorded_or_blocks_the_appointment",
    ),
    "facts are never edited": (
        "test_facts_append_and_corrections_leave_the_first",
        "test_back_dated_awareness_needs_a_reason",
    ),
    "what cannot be read or scanned is held": (
        "test_p7_what_cannot_be_read_is_quarantined",
        "test_p7_what_was_not_scanned_waits",
    ),
    "lateness is reported, not prevented": (
        "test_late_with_a_reason_is_late_explained_never_green",
    ),
}
_BLAME = re.compile(r"blam|fault|fail|negligen|misconduct|disciplin|responsible for", re.IGNORECASE)


def test_the_tests_that_duties_and_invariants_name_are_there():
    """The manager's table and the list above outlive no test."""
    duties = re.findall(r"`(test_\w+)`", (PROJECT / "docs/duties.md").read_text())
    written = "".join(path.read_text() for path in (PROJECT / "tests").rglob("test_*.py"))
    named = {*duties, *(test for tests in INVARIANTS.values() for test in tests)}
    assert len(duties) == 14
    assert named - set(re.findall(r"^def (test_\w+)", written, re.MULTILINE)) == set()


def test_no_question_asks_who_is_to_blame():
    """Neither a field's name nor its question nor an answer on offer speaks of fault."""
    asked = [
        words
        for kind in declared()
        for field in kind.fields
        for words in (field.name, field.label, *(option[1] for option in field.options))
    ]
    assert [words for words in asked if _BLAME.search(words)] == []


def test_no_field_of_any_event_takes_a_name():
    """A name is refused alone and in a list; only the register's labels have that shape."""
    taken = [
        (spec.type, name)
        for spec in specs()
        for name in spec.schema.fields
        for value in ("Tilly Doyle", ["Tilly Doyle"])
        if name not in spec.schema.validate({name: value}, partial=True)
    ]
    assert taken == [("register.people-listed", "labels")]
