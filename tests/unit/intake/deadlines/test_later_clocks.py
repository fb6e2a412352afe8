"""The clocks after the pack has gone (C8 to C12, C16) and that of a breach, from their facts."""

from dataclasses import replace
from datetime import UTC, date, datetime, timedelta

import pytest

from services.intake.domain.deadlines.clocks import (
    ClockState,
    breach_clocks,
    every_clock,
    explain,
    headline,
)
from services.intake.domain.deadlines.due_dates import LocalPractice
from services.intake.domain.deadlines.facts import ClockFact, Timeline
from services.intake.domain.deadlines.facts import FactKind as F
from services.intake.domain.deadlines.standing import Reminder, reminder_for
from services.intake.domain.next_step import CaseNow, tasks
from services.intake.handlers import deadlines
from tests.builders.intake.clocks import CALENDAR, NOTIFIED, RULES, clocks, facts
from tests.builders.intake.room import MANAGER, START

SENT = (*NOTIFIED, (F.PANEL_SENT, "2026-12-21"))
DECIDED = (F.LCSPR_DECIDED, "2026-09-26")


def test_the_panels_answer_is_expected_and_never_late():
    """However long it takes; the days are the partnership's, from the receipt once there is one."""
    waiting = clocks(*SENT)["C8"]
    assert (waiting.state, reminder_for(waiting)) == (ClockState.RUNNING, Reminder.PASSED)
    assert headline(waiting) == "Expected by Thursday 14 January 2027 - no answer is recorded yet"
    answered = clocks(*SENT, (F.PANEL_ANSWERED, "2027-02-26"))["C8"]
    assert (answered.state, answered.on_time) == (ClockState.STOPPED, None)
    assert "late" not in str(explain(answered)) + str(explain(waiting))
    received = facts(*SENT, (F.PANEL_RECEIVED, "2027-01-04"))
    found = every_clock(received, RULES, date(2027, 1, 5), CALENDAR, LocalPractice(10))
    *_, own, _ = [clock for clock in found if clock.applies]
    assert (own.code, own.due.due_on) == ("C8", date(2027, 1, 18))


def test_each_new_reviewer_needs_notices_of_their_own():
    """Those about the reviewer before do not count."""
    first = (DECIDED, (F.REVIEWER_APPOINTED, "2026-12-23"), (F.REVIEWER_NOTIFIED, "2026-12-29"))
    assert clocks(*first)["C9"].on_time
    second = clocks(*first, (F.REVIEWER_APPOINTED, "2027-02-26"))["C9"]
    assert (second.state, second.due.due_on) == (ClockState.RUNNING, date(2027, 3, 2))


@pytest.mark.parametrize(
    ("planned", "due"),
    [("2027-04-06", "2027-03-24"), ("2027-01-04", "2026-12-21"), ("2027-03-25", "2027-03-16")],
)
def test_copies_are_counted_back_from_the_planned_day(planned, due):
    """Across Easter and Christmas."""
    decided, plan = facts(DECIDED, (F.PUBLICATION_PLANNED, "2026-12-01"))
    both = [decided, replace(plan, forecast_on=date.fromisoformat(planned))]
    found = {
        clock.code: clock
        for clock in every_clock(both, RULES, date(2026, 12, 2), CALENDAR)
        if clock.applies
    }
    assert found["C11"].due.due_on.isoformat() == due


def test_the_public_year_goes_on_through_a_takedown_and_is_never_late():
    """It counts from the first publication; closing the case does not end it."""
    published = (DECIDED, (F.LCSPR_PUBLISHED, "2028-02-29", "rec-1"), (F.CASE_CLOSED, "2028-03-01"))
    down = (*published, (F.TAKEN_DOWN, "2028-04-03"))
    assert "Taken down in an emergency on Monday 3 April" in clocks(*down)["C12"].duty
    again = (F.REPUBLISHED, "2028-05-02"), (F.LCSPR_PUBLISHED, "2028-05-02", "rec-2")
    kept = clocks(*down, *again, today="2030-01-01")["C12"]
    assert (kept.state, kept.due.due_on) == (ClockState.RUNNING, date(2029, 3, 1))
    assert kept.duty.startswith("Published again")


def test_a_national_review_has_no_rapid_review_and_stays_public_for_three_years():
    """Neither its clocks nor its tasks."""
    national = ((F.NATIONAL_REVIEW, "2026-09-26"), DECIDED)
    found = clocks(*national)
    assert set(found) == {"C9", "C10", "C11", "C12", "C16"}
    names = {one.name for one in tasks(CaseNow(tuple(found.values())))}
    assert "publish" in names
    assert not names & {"aware", "threshold", "notify", "review", "decision", "sign", "pack"}
    kept = clocks(*national, (F.LCSPR_PUBLISHED, "2027-02-01"))["C12"]
    assert kept.due.due_on == date(2030, 2, 1)


def test_checks_count_from_the_last_one_until_the_review_is_complete():
    """Also when an earlier one is recorded afterwards, and when nothing is published."""
    checked = (DECIDED, (F.REVIEW_CHECKED, "2027-01-18"), (F.REVIEW_CHECKED, "2026-10-20"))
    late = clocks(*checked)["C16"]
    assert (late.state, late.due.due_on) == (ClockState.LATE, date(2027, 2, 15))
    over = clocks(*checked, (F.NOT_PUBLISHED, "2027-02-20"))
    assert {over[code].state for code in ("C10", "C16")} == {ClockState.STOPPED}
    assert "C12" not in over
    assert "stays public" not in over["C10"].duty


def test_a_first_check_is_late_only_if_the_review_was_being_recorded_by_its_day():
    """Appointing the reviewer of an old review today does not make it late."""
    decided, appointed = facts(DECIDED, (F.REVIEWER_APPOINTED, "2026-10-01"))
    in_time = replace(appointed, recorded_at=appointed.happened_at)
    states = [
        one.state
        for other in (appointed, in_time)
        for one in every_clock([decided, other], RULES, date(2027, 9, 2), CALENDAR)
        if one.code == "C16" and one.applies
    ]
    assert states == [ClockState.RUNNING, ClockState.LATE]


def test_a_breach_has_72_elapsed_hours_across_the_change_of_the_clocks():
    """It is late from the minute, and each breach has its own."""
    aware = datetime(2027, 3, 27, 10, tzinfo=UTC)
    first, second, closed, reported = facts(
        (F.BREACH_FOUND, "2027-03-27", "rec-1"),
        (F.BREACH_FOUND, "2027-03-28", "rec-2"),
        (F.CASE_CLOSED, "2027-03-29"),
        (F.BREACH_REPORTED, "2027-03-29", "rec-2"),
    )
    times = Timeline.of([replace(first, happened_at=aware), second, closed, reported])
    end = aware + timedelta(hours=72)
    due, done = breach_clocks(times, end, CALENDAR)
    assert headline(due) == "Due Tuesday 30 March 2027 at 11:00 - due today"
    assert done.on_time
    assert breach_clocks(times, end + timedelta(minutes=1), CALENDAR)[0].state is ClockState.LATE


@pytest.mark.parametrize(
    ("first_reckoned", "told"), [(0, ["C16", "C8"]), (60, [])], ids=["running", "stored"]
)
def test_a_case_of_an_earlier_release_is_neither_late_nor_reminded(room, first_reckoned, told):
    """A day that passes while the clock is kept is told once; one that had passed is not."""
    case = room.open_case(aware_at=START)
    room.notify(case)
    with room.unit() as uow:
        for kind in (F.PANEL_RECEIVED, F.LCSPR_DECIDED):
            at = room.clock.now() + timedelta(seconds=1)
            uow.add(ClockFact(f"fact-{kind}", case, kind, at, at, MANAGER))
    for days in (first_reckoned + 1, 40, 1):
        room.clock.move(days=days)
        deadlines.refresh_all(room.units, room.desk)
    said = [one.body for one in room.events("clock.changed") if one.body["code"] in {"C8", "C16"}]
    assert {one["state"] for one in said} <= {"running", "passed"}
    assert sorted(one["code"] for one in said if one["state"] == "passed" and one["owners"]) == told
