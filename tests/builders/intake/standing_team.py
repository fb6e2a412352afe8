"""A standing team, its cases and its deputies."""

from datetime import timedelta

import lxml.html
import pytest

from services.intake.people.records import CaseMembership
from services.intake.people.team import TeamMember
from shared.domain.access.policy import Role
from tests.builders.intake.case_start import boxes
from tests.builders.intake.room import ICB, LA, MANAGER, POLICE, START

OFFICER, READER, DEPUTY, OTHER = "per-officer", "per-reader", "per-deputy", "per-other"
TEAM = {MANAGER, OFFICER, READER, LA, ICB, POLICE}


@pytest.fixture
def manager(site):
    """The partnership's manager, signed in."""
    return site.browser(MANAGER, Role.MANAGER)


@pytest.fixture
def first(site, manager):
    """A case with a reviewer and a whole team, which was made the standing one."""
    case = site.open_case()
    site.appoint_all(case)
    site.add_person(DEPUTY)
    site.add_person(OTHER, roles=(Role.MANAGER.value,))
    roles = (Role.REDACTION_OFFICER, Role.REDACTION_APPROVER, Role.REVIEWER)
    for person, role in zip((OFFICER, READER, "per-reviewer"), roles, strict=True):
        site.add_person(person)
        with site.unit() as uow:
            site.desk.staff.grant(case, person, role, "", by=MANAGER, uow=uow)
    press(manager, f"/cases/{case}/people", "Make this the standing team")
    return case


def press(browser, page, button):
    """Send the form that has this button, with its hidden fields."""
    forms = lxml.html.fromstring(browser.get(page).text).forms
    (form,) = (one for one in forms if button in one.text_content())
    agreed = form.xpath(".//input[@name='agree']/@value")
    return browser.send(form.action or page, {"agree": agreed}, of=page)


def open_case(browser):
    """A case opened through the API."""
    return browser.api("POST", "/cases", json={}).json["id"]


def list_people(site, case):
    """Who holds a role on the case."""
    return {one.person for one in site.find(CaseMembership, case=case, revoked_at=None)}


def plan_leave(site, away, first_day, last_day):
    """The form for a deputy; days count from the start."""
    return {
        "person": DEPUTY,
        "place": site.find(TeamMember, person=away)[0].id,
        **boxes("from", START.date() + timedelta(first_day)),
        **boxes("until", START.date() + timedelta(last_day)),
    }


def pass_days(site, days):
    """Let days pass, and run the timer."""
    site.clock.move(days=days)
    next(one for one in site.service.ticks if one.name == "intake.cover-leave").run()
