"""The notification pack: the form's order, its gaps, and children of every kind."""

from datetime import date

import pytest

from services.intake.domain.deadlines.facts import ClockFact
from services.intake.domain.start.notification_form import age_on
from shared.domain.access.policy import Role
from tests.builders.intake.case_start import THRESHOLD, Manager, boxes, summary
from tests.builders.intake.room import CHILD, LA, START


@pytest.fixture
def manager(site):
    """The manager of a case, aware since the start."""
    return Manager(site, site.open_case(aware_at=START))


@pytest.mark.parametrize("address", ["o\u2019neil@nhs", "pat@example.123", "pat@example.o"])
def test_the_notifier_needs_a_real_email_address(manager, address):
    """It is checked and straightened like any other."""
    for page, field in (("notification-pack", "notifier_email"), ("notifier", "email")):
        assert "in the correct format" in manager.tries(page, {field: address}).text
    manager.sends("notifier", {"email": "o\u2019neil@nhs.net"})
    assert "o&#39;neil@nhs.net" in manager.reads("notification-pack")


def test_the_pack_lists_its_gaps_until_it_is_complete_without_a_name(site, manager):
    """An unborn child needs neither name nor date of birth. Partners read it and change nothing."""
    empty = manager.pack()
    assert list(empty) == [
        "Who notifies",
        "Becoming aware",
        "Kind of notification",
        "The incident",
        "Child 1",
        "Family, agencies and action",
        "Threshold",
    ]
    chosen = {"place": "hospital", "media": "no", "sex": "not-known", "disability": "not-known"}
    chosen |= {"plan": "never", "part": "harmed", "age": "", "kind": "serious-harm"}
    chosen |= {"email": "pat@example.org"}
    chosen |= boxes("happened_on", START.date()) | boxes("expected_on", date(2027, 2, 1))
    for title, page in (
        ("Who notifies", "notifier"),
        ("Kind of notification", "notification-kind"),
        ("The incident", "incident"),
        ("Child 1", "child"),
        ("Family, agencies and action", "circumstances"),
    ):
        manager.sends(page, dict.fromkeys(empty[title]["gaps"], "<b>As known") | chosen)
        assert "Missing" in manager.reads("notification-pack")
    assert [title for title, one in manager.pack().items() if one["gaps"]] == ["Threshold"]
    manager.sends("threshold", {**THRESHOLD, "met": "yes"})
    site.appoint_all(manager.case)
    shown = site.browser(LA, Role.SIGNATORY).get(f"/cases/{manager.case}/notification-pack").text
    for words in (
        "No answers are missing",
        "Not named",
        "Unborn",
        "1 February 2027",
        "&lt;b&gt;As",
    ):
        assert words in shown
    assert f"/cases/{manager.case}/child" not in shown


def test_four_children_stand_in_full_and_the_others_in_one_text(site, manager):
    """A changed child keeps its place, and one added by mistake is left out."""
    api, path = manager.browser.api, f"/cases/{manager.case}/child"
    records = []
    for number in range(1, 7):
        site.clock.move(minutes=1)
        child = {"part": "harmed", "name": f"{CHILD} {number}", "born_on": f"201{number}-05-04"}
        records.append(api("POST", path, json=child).json["id"])
    other = {"part": "harmed-another", "name": "Changed", "other_person": "A neighbour"}
    manager.sends("child", other | {"replaces": records[0]})
    mistake = {"entry": records[1], "reason": "Added by mistake"}
    assert api("POST", f"/cases/{manager.case}/taken-back", json=mistake).status_code == 201
    pack = manager.pack()
    names = [pack[f"Child {number}"]["values"]["name"] for number in range(1, 5)]
    assert names == ["Changed", f"{CHILD} 3", f"{CHILD} 4", f"{CHILD} 5"]
    others = pack["Other children"]["values"]["others"]
    assert others == f"{CHILD} 6, born 04/05/2016, was seriously harmed"
    assert "Seriously harmed somebody else" in manager.reads("notification-pack")
    assert CHILD.encode() not in site.database()


@pytest.mark.parametrize("later", ["expected_on", "died_on"])
def test_dates_of_a_child_that_cannot_both_be_true_are_refused(manager, later):
    """Born and unborn, or dead before birth."""
    form = {"part": "died", **boxes("born_on", date(2020, 5, 4)), **boxes(later, date(2020, 5, 3))}
    assert list(summary(manager.tries("child", form))) == [later]


def test_who_was_born_on_a_leap_day_ages_on_the_first_of_march():
    """As in English law."""
    born = date(2008, 2, 29)
    assert [age_on(born, day) for day in (date(2026, 2, 28), date(2026, 3, 1))] == [17, 18]


def test_who_knew_and_how_is_added_without_moving_the_clock(site, manager):
    """The page says in plain words what a change means, and asks no reason for the same time."""
    site.clock.move(days=2)
    assert "A date is on record" in manager.reads("facts/aware")
    knew = {"who": "The duty manager", "how": "A call from the police"}
    manager.sends("facts/aware", boxes("happened", START) | knew)
    assert len(site.find(ClockFact)) == 1
    assert knew.items() <= manager.pack()["Becoming aware"]["values"].items()
    assert "The duty manager" in manager.reads("facts/aware")
    long = manager.tries("facts/aware", boxes("happened", START) | {"who": "x" * 301})
    assert list(summary(long)) == ["who"]
