"""What a manager enters about the family reaches the register, or she is told that it did not."""

from datetime import date

import lxml.html
import pytest

from shared.domain.access.policy import Role
from tests.builders.intake.brought_in import NOTIFIED, Registers, bring_in
from tests.builders.intake.room import LA, MANAGER

FAMILY = NOTIFIED | {
    "child_name": "Kacie Haigh",
    "child_born_on": "2020-03-01",
    "happened_on": "2024-10-02",
    "parents": "Donna Haigh (mother)\nFather: Lee Haigh, 3 April 1990\nthe lodger, gary",
    "siblings": "Brother: Sam Haigh",
}


@pytest.fixture
def manager(site):
    """Signed in."""
    return site.browser(MANAGER, Role.MANAGER)


def correct(manager, case, **changes):
    """Save the answers again, with these changed."""
    manager.site.clock.move(minutes=1)
    values = {name: value for name, value in (FAMILY | changes).items() if name != "guidance"}
    assert manager.api("POST", f"/cases/{case}/existing-case", json=values).status_code == 201


def read_warning(browser, address):
    """Return what a page says did not reach the register."""
    page = lxml.html.fromstring(browser.get(address).text)
    return " ".join(page.xpath("//*[@id='not-on-register']//text()"))


def test_what_could_not_be_read_is_named_on_the_next_page_and_on_the_case(
    site, manager, make_database
):
    """Only the manager is told, and only until the register has it."""
    registers, case = Registers(site, make_database), bring_in(manager, FAMILY).json["id"]
    people = {entry.label: entry.names for entry in registers.read(case).entries}

    assert people["Mother"] == ("Donna Haigh",)
    for address in (f"/cases/{case}/folder", f"/cases/{case}"):
        warning = read_warning(manager, address)
        assert "the lodger, gary" in warning
        assert "3 April 1990" in warning
        assert "Donna" not in warning
    site.appoint_all(case)
    assert read_warning(site.browser(LA, Role.SIGNATORY), f"/cases/{case}") == ""

    correct(manager, case, parents="Donna Haigh (mother)\nFather: Lee Haigh, 3/4/1990")
    assert registers.read(case).entries[2].dob == date(1990, 4, 3)
    assert read_warning(manager, f"/cases/{case}") == ""


def test_a_correction_reaches_the_register(site, manager, make_database):
    """A corrected name stays one person, and the earlier spelling stays hidden too."""
    registers, case = Registers(site, make_database), bring_in(manager, FAMILY).json["id"]
    correct(manager, case, happened_on="2024-11-01", child_name="Kacey Haigh")

    register = registers.read(case)
    assert register.incident == date(2024, 11, 1)
    assert [entry.names for entry in register.entries if entry.role == "child"] == [
        ("Kacie Haigh", "Kacey Haigh")
    ]


def test_she_is_told_of_a_correction_that_the_register_does_not_take(site, manager, make_database):
    """It never replaces a date of birth, and never forgets a person."""
    registers, case = Registers(site, make_database), bring_in(manager, FAMILY).json["id"]
    registers.read(case)
    correct(manager, case, child_born_on="2020-04-01", siblings="Sister: Mia Haigh")

    siblings = [entry.names for entry in registers.read(case).entries if entry.role == "sibling"]
    assert siblings == [("Sam Haigh",), ("Mia Haigh",)]
    warning = read_warning(manager, f"/cases/{case}")
    assert "01/04/2020" in warning
    assert "Sam Haigh" in warning


def test_she_is_told_at_once_if_a_name_and_its_birth_change_together(site, manager, make_database):
    """The register has not heard of the new spelling yet."""
    registers, case = Registers(site, make_database), bring_in(manager, FAMILY).json["id"]
    registers.read(case)
    correct(manager, case, child_born_on="2020-01-03", child_name="Kacey Haigh")
    assert "03/01/2020" in read_warning(manager, f"/cases/{case}/folder")
