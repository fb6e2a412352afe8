"""The table of clocks, over facts of which there may be many of a kind."""

from datetime import date

import pytest

from services.intake.domain.cases import Threshold
from services.intake.domain.deadlines.clocks import (
    ClockCode,
    ClockState,
    case_clocks,
    headline,
)
from services.intake.domain.deadlines.due_dates import RuleSet
from services.intake.domain.deadlines.facts import FactKind as F
from services.intake.domain.deadlines.standing import Standing
from services.intake.handlers import deadlines
from tests.builders.intake.clocks import CALENDAR, NOTIFIED, RULES, clocks, facts
from tests.builders.intake.room import ICB, LA, MANAGER, POLICE, START


@pytest.mark.parametrize(
    ("code", "due", "stop"),
    [
        ("C2", "2026-12-04", F.PARTNERS_TOLD),
        ("C4", "2026-12-01", F.REQUESTS_ISSUED),
        ("C5", "2026-12-21", F.PANEL_SENT),
        ("C5", "2026-12-21", F.PANEL_RECEIVED),
        ("C7", "2026-12-21", F.SIGNED_OFF),
    ],
)
def test_each_clock_counts_to_its_day_and_the_first_stop_counts(code, due, stop):
    """Doing it again, however late, does not make it late."""
    late = clocks(*NOTIFIED)[code]
    assert (late.state, late.due.due_on.isoformat()) == (ClockState.LATE, due)
    done = clocks(*NOTIFIED, (stop, due), (stop, "2027-02-01"))[code]
    assert headline(done).endswith("done on time")


def test_sending_stops_the_review_clock_however_late_the_acknowledgement():
    """They are two facts."""
    sent = (F.PANEL_SENT, "2026-12-21"), (F.PANEL_RECEIVED, "2027-01-05")
    assert clocks(*NOTIFIED, *sent)["C5"].stopped_on == date(2026, 12, 21)


def test_a_corrected_record_moves_the_fact_that_it_gave():
    """A day that was typed wrong does not stand for being the earlier one."""
    typed = (F.PANEL_SENT, "2026-12-02", "rec-1"), (F.PANEL_SENT, "2026-12-22", "rec-2")
    assert clocks(*NOTIFIED, *typed)["C5"].on_time is False


def test_a_second_commissioning_does_not_move_the_six_months():
    """Only a decision in between that commissions nothing starts them anew."""
    first, second = (F.LCSPR_DECIDED, "2027-01-19"), (F.LCSPR_DECIDED, "2027-03-01")
    dropped = (F.LCSPR_DROPPED, "2027-02-01")
    assert clocks(first, second)["C10"].due.due_on == date(2027, 7, 19)
    assert clocks(first, dropped)["C10"].state is ClockState.NOT_STARTED
    assert clocks(first, dropped, second)["C10"].due.due_on == date(2027, 9, 1)


@pytest.mark.parametrize(
    ("end", "again", "words"),
    [
        (F.THRESHOLD_NOT_MET, F.THRESHOLD_MET, "stopped: threshold not met"),
        (F.CASE_CLOSED, F.CASE_REOPENED, "stopped: case closed"),
    ],
)
def test_an_end_stops_every_clock_until_it_is_undone(end, again, words):
    """And none is called done."""
    ended = clocks(NOTIFIED[0], (end, "2026-11-30"))
    assert not any(one.is_open for one in ended.values())
    assert headline(ended["C1"]).endswith(words)
    assert clocks(NOTIFIED[0], (end, "2026-11-30"), (again, "2026-12-01"))["C1"].is_open


def test_a_death_without_review_has_one_clock_until_a_later_awareness():
    """Correcting the day of awareness keeps the kind; becoming aware anew does not."""
    death = ((F.DEATH_WITHOUT_REVIEW, "2026-11-27"), *NOTIFIED)
    assert set(clocks(*death)) == {"C3", "C10"}
    assert clocks(*death)["C3"].on_time
    assert "C3" in clocks(*death, (F.AWARE, "2026-11-26"))
    anew = clocks(*death, (F.AWARE, "2027-02-26"))
    assert "C3" not in anew
    assert anew["C1"].state is ClockState.RUNNING


def test_signing_counts_from_where_the_rapid_review_does():
    """Under the guidance of 2018 that is the day of becoming aware."""
    found = clocks(*NOTIFIED, rules=RuleSet.FROM_AWARENESS)
    assert found["C7"].due.due_on == found["C5"].due.due_on == date(2026, 12, 18)


def test_programs_still_get_their_three_clocks():
    """In the order in which they unpack them."""
    found = case_clocks(facts(*NOTIFIED), RULES, date(2026, 12, 1), CALENDAR)
    assert [one.code for one in found] == [ClockCode.C1, ClockCode.C5, ClockCode.C10]


def test_requests_and_signatures_stop_their_clocks_by_themselves(room):
    """No fact is kept for them, so a case of an earlier release has them too."""
    case = room.open_case(aware_at=START)
    room.notify(case)
    room.appoint_all(case)

    def states():
        return [room.get(Standing, f"{case}.{code}").state for code in ("C4", "C7")]

    assert states() == [ClockState.RUNNING, ClockState.RUNNING]
    room.ask(case)
    assert states() == [ClockState.STOPPED, ClockState.RUNNING]
    version = room.open_for_signature(case)
    for person in (LA, ICB, POLICE):
        room.sign(version, person)
    assert states() == [ClockState.STOPPED, ClockState.STOPPED]


def test_the_partners_are_reminded_to_sign_and_nobody_of_a_closed_case(room):
    """An agency is not chased for a case that has ended."""
    case = room.open_case(aware_at=START)
    room.notify(case)
    room.appoint_all(case)
    request = room.ask(case)[0]
    room.clock.move(days=21)
    deadlines.refresh_all(room.units, room.desk)
    told = [one.body for one in room.events("clock.changed") if one.body["code"] == "C7"]
    assert (told[-1]["state"], told[-1]["owners"]) == ("due-today", sorted([LA, ICB, POLICE]))
    assert room.get(Standing, f"{request}.C6").state is ClockState.LATE
    with room.unit() as uow:
        closed = deadlines.NewFact(F.CASE_CLOSED, room.clock.now())
        deadlines.record_fact(case, closed, by=MANAGER, **room.ports(uow))
    assert {one.state for one in room.find(Standing, case=case)} == {ClockState.STOPPED}


@pytest.mark.parametrize("notified", [False, True])
def test_a_threshold_that_an_earlier_release_kept_as_not_met_ends_the_clocks(room, notified):
    """Unless the Panel was notified after it all the same: then the rapid review is owed."""
    case = room.open_case(aware_at=START)
    room.clock.move(hours=1)
    with room.unit() as uow:
        uow.add(Threshold("thr-1", case, room.clock.now(), MANAGER, met=False, sealed=b""))
    room.clock.move(hours=1)
    if notified:
        room.notify(case)
    for _ in range(2):
        room.clock.move(days=1)
        deadlines.refresh_all(room.units, room.desk)
    running = {one.code for one in room.find(Standing, case=case) if one.state != "stopped"}
    assert running == ({"C2", "C4", "C5", "C7"} if notified else set())
