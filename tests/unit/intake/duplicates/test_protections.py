"""A duplicate closes only when the case that continues has its holds, people and places."""

from dataclasses import replace
from datetime import timedelta

import pytest

from services.intake.handlers.case_records import holding, values_of
from services.intake.review.handlers.duplicates.protections import copy_late_entries
from tests.builders.intake.agency_requests import register
from tests.builders.intake.brought_in import Registers, refer
from tests.builders.intake.case_start import Manager, boxes, told

TRIAL = {"type": "criminal", "contact": "DI Shaw", "status": "ongoing", "holds": "family"}
REFUGE = {"label": "Refuge", "kind": "place", "addresses": ["4 Quarry Fold, LS21 3AB"]}


@pytest.fixture
def cases(site):
    """The manager at the case that continues, and at its duplicate."""
    managers = [Manager(site, refer(site)) for _ in range(2)]
    for manager in managers:
        manager.sends("take-on", boxes("aware_at", manager.now) | {"register": "Child A"})
    return managers


def post(manager, kind, **values):
    """Add a record through the API."""
    return manager.browser.api("POST", f"/cases/{manager.case}/{kind}", json=values)


def read_records(manager, kind):
    """Return the values of the records that stand."""
    with manager.site.units() as uow:
        return values_of(holding(kind, manager.case, uow), manager.site.desk)


def test_a_hold_is_copied_before_closing_and_outlasts_reopening(site, cases):
    """Proceedings that have ended hold nothing, and stay behind."""
    kept, duplicate = cases
    post(duplicate, "proceedings", **TRIAL)
    post(duplicate, "proceedings", **TRIAL | {"status": "concluded", "holds": "nothing"})
    assert post(duplicate, "duplicate", of=kept.case).status_code == 422
    assert "/duplicate-copy" in duplicate.tries("duplicate", {"of": kept.case}).text

    for _ in range(2):
        duplicate.sends("duplicate-copy", {"of": kept.case, "compared": kept.case})
    assert post(duplicate, "duplicate", of=kept.case).status_code == 201
    duplicate.sends("closing", {"state": "reopened", "reason": "The wrong case"})

    assert [values["holds"] for values in read_records(kept, "proceedings")] == ["family"]
    assert kept.case in {event.case for event in site.events("family-hold.changed")}
    assert told(site, "duplicate-reopened")


@pytest.mark.parametrize("own_reason", ["", "The coroner asked."])
def test_a_hold_on_one_relative_holds_the_whole_family(site, cases, own_reason):
    """The reason that the other case has for that is kept."""
    kept, duplicate = cases
    again = (site.desk.today() + timedelta(days=9)).isoformat()
    if own_reason:
        post(kept, "family-not-told", who="family", reason=own_reason, again=again)
    post(duplicate, "family-not-told", who="family", reason="The police asked.", again=again)
    with site.unit() as uow:
        [record] = holding("family-not-told", duplicate.case, uow)
        uow.save(replace(record, about="per-father"))
    assert post(duplicate, "duplicate", of=kept.case).status_code == 422

    assert post(duplicate, "duplicate-copy", of=kept.case).status_code == 201

    [hold] = read_records(kept, "family-not-told")
    assert hold["who"] == "family"
    assert hold["reason"].startswith(own_reason)
    assert "The police asked." in hold["reason"]
    assert post(duplicate, "duplicate", of=kept.case).status_code == 201


def test_a_duplicate_stays_open_until_its_place_is_on_the_other_register(
    site, cases, make_database
):
    """Asking for the copy is not enough, because redaction may not have heard of it."""
    kept, duplicate = cases
    registers = Registers(site, make_database)
    register(site, duplicate.case, 9, REFUGE | {"keep_for": ["FAMILY:Father"]})
    assert post(duplicate, "duplicate", of=kept.case).status_code == 422

    assert post(duplicate, "duplicate-copy", of=kept.case).status_code == 201
    assert post(duplicate, "duplicate", of=kept.case).status_code == 422

    place = registers.read(kept.case).entries[-1]
    assert (place.label, place.keep_for) == ("Refuge", ())
    assert post(duplicate, "duplicate", of=kept.case).status_code == 201
    assert b"Quarry" not in site.database()

    # This entry was saved just before the closing, and intake hears of it afterwards.
    school = {"label": "School 1", "kind": "school", "names": ["Farnley Primary"]}
    register(site, duplicate.case, 10, REFUGE, school)
    with site.unit() as uow:
        copy_late_entries(duplicate.case, uow, site.desk)
    assert registers.read(kept.case).entries[-1].label == "School 1"


def test_a_closed_duplicate_says_so(cases):
    """No rapid review was written, so none is completed."""
    kept, duplicate = cases
    post(duplicate, "duplicate", of=kept.case)

    page = duplicate.reads()

    assert f'href="/cases/{kept.case}"' in page
    assert "Open this case again" in page
    assert "Completed" not in page.partition("Review and decide")[2].partition("</details>")[0]


def test_a_copied_hold_says_whose_labels_it_uses(site, cases):
    """Father A is another man in the case that continues, which has the same words about him."""
    kept, duplicate = cases
    again = (site.desk.today() + timedelta(days=9)).isoformat()
    site.add_person("per-marcus")
    for manager, name in ((kept, "Daniel Price"), (duplicate, "Marcus Reid")):
        father = {"label": "Father A", "kind": "person", "role": "parent", "names": [name]}
        register(site, manager.case, 9, father)
        post(manager, "proceedings", **TRIAL, restriction="Do not tell Father A.")
    post(duplicate, "family-not-told", who="family", reason="Father A is a suspect", again=again)
    with site.unit() as uow:
        [record] = holding("family-not-told", duplicate.case, uow)
        uow.save(replace(record, about="per-marcus"))

    for _ in range(2):
        assert post(duplicate, "duplicate-copy", of=kept.case).status_code == 201

    [hold], [_own, trial] = (
        read_records(kept, kind) for kind in ("family-not-told", "proceedings")
    )
    for text in (hold["reason"], trial["restriction"]):
        assert text.count("From the duplicate") == 1
        assert "There, Father A is Marcus Reid." in text
    assert "This hold is about Name of per-marcus." in hold["reason"]
    assert "Father A is a suspect" in hold["reason"]
    assert "Do not tell Father A." in trial["restriction"]


def test_a_child_on_both_registers_matches_and_stays_the_cases_own(site):
    """Neither case has a referral. Her brother came only with the copy, so he is asked about."""
    kept, duplicate = (Manager(site, site.open_case()) for _ in range(2))
    tilly = {"label": "Child A", "role": "child", "names": ["Tilly Doyle"], "dob": "2021-03-14"}
    sam = {"label": "Child B", "role": "child", "names": ["Sam Doyle"]}
    register(site, kept.case, 1, tilly)
    register(site, duplicate.case, 1, tilly, sam)
    post(duplicate, "duplicate-copy", of=kept.case)
    register(site, kept.case, 2, tilly, sam)

    page = duplicate.tries("duplicate", {"of": kept.case}).text
    assert "No child is in both" not in page
    assert (page.count("Tilly Doyle"), page.count("Sam Doyle")) == (2, 1)

    for _ in range(2):
        assert post(duplicate, "duplicate", of=kept.case).status_code == 201
        duplicate.sends("closing", {"state": "reopened", "reason": "The wrong case"})
        assert site.find_returns(kept.case).doubted_labels == ("Child B",)
        assert "Tilly" not in kept.reads("handed-over")
