"""The set-up lists follow what is there, and go when all is done."""

from dataclasses import replace

import pytest

from services.intake.people.records import Person
from shared.domain.access.policy import Role
from tests.builders.intake.room import ICB, LA, MANAGER, POLICE, START
from tests.builders.intake.site import Site
from tests.builders.intake.tasks import select

DONE, OPEN, LATER = "Completed", "Incomplete", "Cannot start yet"


@pytest.fixture
def site(tmp_path):
    """Intake's pages, with no agency yet."""
    made = Site(tmp_path, agencies=0)
    yield made
    made.close()


def list_states(browser):
    """The status of each step on the page where somebody lands."""
    return select(browser.get(browser.get("/").location), "//*[@id='set-up']//li/div[2]")


def test_the_administrator_is_led_to_a_manager_and_an_auditor(site):
    """A manager counts once they have signed in, and not after they are shut out."""

    def change_manager(**changed):
        with site.unit() as uow:
            uow.save(replace(uow.get(Person, MANAGER), **changed))

    administrator = site.browser(LA, Role.ADMINISTRATOR)
    assert list_states(administrator) == [OPEN, LATER, OPEN]
    change_manager(roles=(Role.MANAGER.value,))
    site.add_person("per-auditor", (Role.AUDITOR.value,))
    assert list_states(administrator) == [DONE, OPEN, DONE]
    change_manager(totp_on=True)
    assert list_states(administrator) == []
    change_manager(active=False)
    assert list_states(administrator) == [OPEN, LATER, DONE]


@pytest.mark.parametrize("standing", [True, False])
def test_the_manager_is_led_to_agencies_a_case_and_a_team(site, standing):
    """The standing team will do, or one chosen on a case; other roles see no list."""
    manager = site.browser(MANAGER, Role.MANAGER)
    manager.send("/agencies", {"name": "Nobody to ask", "kind": "police"})
    assert list_states(manager) == [OPEN, OPEN, LATER]
    assert list_states(site.browser(LA, Role.SIGNATORY)) == []
    site.add_agency("Wharfe Police")
    case = site.open_case(aware_at=START)
    for place in ("redaction-officer", "redaction-approver", "la", "icb", "police"):
        assert list_states(manager) == [DONE, DONE, OPEN]
        site.add_person(person := f"per-new-{place}")
        if standing:
            assert manager.send("/team", {"person": person, "place": place}).status_code == 303
            continue
        role = Role(place) if "redaction" in place else Role.SIGNATORY
        with site.unit() as uow:
            site.desk.staff.grant(case, person, role, "", by=MANAGER, uow=uow)
    assert list_states(manager) == []


def test_one_is_counted_in_the_singular(site):
    """One person and one agency, but two people."""
    with site.unit() as uow:
        for person in (MANAGER, ICB, POLICE):
            uow.remove(Person, person)
    administrator = site.browser(LA, Role.ADMINISTRATOR)
    assert select(administrator.get("/people"), "//caption") == ["1 person"]
    site.add_agency("Wharfe Police")
    assert select(administrator.get("/people"), "//caption") == ["2 people"]
    assert select(administrator.get("/agencies"), "//caption") == ["1 agency"]
