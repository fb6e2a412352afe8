"""A care leaver of 24, and a child who is 18 by the notification: the incident's day decides."""

from datetime import date
from itertools import permutations

import pytest

from tests.builders.intake.case_start import Manager, boxes, summary
from tests.builders.intake.room import START
from tests.builders.intake.site import Site

INCIDENT = date(2026, 11, 27)


@pytest.fixture
def site(tmp_path):
    """Intake on the Monday after the incident."""
    made = Site(tmp_path)
    yield made
    made.close()


def forms(kind, born_on):
    """What the manager types, by page."""
    return {
        "incident": boxes("happened_on", INCIDENT),
        "child": {"part": "died", **boxes("born_on", born_on)},
        "notification-kind": {"kind": kind},
    }


@pytest.mark.parametrize(
    ("kind", "born_on", "age", "running"),
    [
        ("care-leaver-death", date(2001, 11, 28), "24", set()),
        ("death", date(2008, 11, 28), "17", {"C5"}),
    ],
)
def test_a_birthday_after_the_incident_changes_nothing(site, kind, born_on, age, running):
    """The care leaver is notified with no rapid review, the child with one."""
    manager = Manager(site, site.open_case(aware_at=START))
    for page, form in forms(kind, born_on).items():
        manager.sends(page, form)
    assert manager.pack()["Child 1"]["values"]["age"] == age
    manager.notifies()
    clocks = manager.clocks()
    assert "done on time" in clocks["C1" if running else "C3"]["headline"]
    assert {"C5"} & {code for code in clocks if clocks[code]["state"] == "running"} == running


@pytest.mark.parametrize(
    ("kind", "born_on", "why"),
    [
        ("care-leaver-death", date(2001, 11, 27), "before their 25th birthday"),
        ("death", date(2008, 11, 27), "for children under 18"),
    ],
)
def test_a_birthday_on_the_day_of_the_incident_is_refused(site, kind, born_on, why):
    """With the explanation, on whichever of the three pages comes last."""
    for *first, (last, form) in permutations(forms(kind, born_on).items()):
        manager = Manager(site, site.open_case(aware_at=START))
        for one in first:
            manager.sends(*one)
        (said,) = summary(manager.tries(last, form)).values()
        assert why in said
