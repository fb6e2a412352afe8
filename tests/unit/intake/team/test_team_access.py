"""The standing team opens no more than a manager agreed to, to nobody who has lost a role."""

import pytest

from services.intake.people.records import CaseMembership
from services.intake.people.team import TeamMember
from shared.domain.access.policy import Role
from tests.builders.intake.case_start import Manager, told
from tests.builders.intake.room import ICB, LA, MANAGER, POLICE
from tests.builders.intake.standing_team import (
    DEPUTY,
    OFFICER,
    OTHER,
    READER,
    TEAM,
    first,
    list_people,
    manager,
    open_case,
    pass_days,
    plan_leave,
    press,
)

__all__ = ["first", "manager"]

AGREE = "Agree for my cases"


@pytest.fixture
def other(site, first):
    """A second partnership manager, who has a case of his own."""
    browser = site.browser(OTHER, Role.MANAGER)
    open_case(browser)
    return browser


def enter_deputy(site, browser, first_day, last_day, away=MANAGER, person=OTHER):
    """Put a deputy on the team for days that count from the start."""
    (place,) = site.find(TeamMember, person=away, deputy_for="")
    form = plan_leave(site, away, first_day, last_day) | {"person": person, "place": place.id}
    assert browser.send("/team", form).status_code == 303


def administer(site, person, what, form):
    """An administrator changes an account."""
    administrator = site.browser("per-reviewer", Role.ADMINISTRATOR)
    sent = administrator.send(f"/people/{person}/{what}", form, of=f"/people/{person}")
    assert sent.status_code == 303


def take_off(site, browser, case, person):
    """A manager takes somebody's role on a case away, a minute later."""
    site.clock.move(minutes=1)
    (role,) = site.find(CaseMembership, case=case, person=person, revoked_at=None)
    assert browser.send(f"/cases/{case}/people/{role.id}/revoke", {}, of="/team").status_code == 303
    site.clock.move(minutes=1)


# --- what an agreement covers ---------------------------------------------------------------------
@pytest.mark.parametrize(("days", "wait"), [((0, 3000), 0), ((9, 16), 9), ((10, 17), 17)])
def test_a_deputy_who_widens_his_days_needs_a_new_agreement(
    site, manager, first, other, days, wait
):
    """He reads nothing of her case until she has been shown the new days and has agreed."""
    enter_deputy(site, manager, 10, 16)
    enter_deputy(site, other, *days)
    pass_days(site, wait)
    assert other.get(f"/cases/{first}").status_code == 404
    assert OTHER not in list_people(site, open_case(manager))
    press(manager, "/team", AGREE)
    assert other.get(f"/cases/{first}").status_code == 200


def test_a_deputy_who_had_no_days_needs_an_agreement_to_any(site, manager, first, other):
    """She agreed to somebody who could open nothing."""
    place = site.find(TeamMember, person=MANAGER)[0].id
    manager.send("/team", {"person": OTHER, "place": place})
    enter_deputy(site, other, 0, 1)
    assert OTHER not in list_people(site, first)


def test_a_deputy_on_duty_cannot_agree_for_the_case_that_he_covers(site, manager, first, other):
    """He manages it, but neither his own longer leave nor a friend's rests on his word."""
    enter_deputy(site, manager, 0, 6)
    enter_deputy(site, other, 0, 3000, away=OFFICER, person=DEPUTY)
    assert list_people(site, first) & {OTHER, DEPUTY} == {OTHER}
    enter_deputy(site, other, 0, 3000)
    pass_days(site, 7)
    assert not list_people(site, first) & {OTHER, DEPUTY}


def test_fewer_days_keep_the_agreement_and_cannot_be_taken_back(site, manager, first, other):
    """Cover goes on, and ends on the earlier day."""
    enter_deputy(site, manager, 0, 6)
    enter_deputy(site, other, 0, 3)
    assert OTHER in list_people(site, first)
    assert AGREE not in manager.get("/team").text
    pass_days(site, 4)
    assert OTHER not in list_people(site, first)
    enter_deputy(site, other, 4, 6)
    assert OTHER not in list_people(site, first)


def test_a_delegate_who_is_entered_as_the_partner_needs_a_new_agreement(
    site, manager, first, other
):
    """She agreed to somebody who signs in another's name."""
    form = {"person": DEPUTY, "seat": "la", "delegate": "yes"}
    sent = manager.send(f"/cases/{first}/signatories", form, of=f"/cases/{first}/people")
    assert sent.status_code == 303
    press(manager, f"/cases/{first}/people", "Make this the standing team")
    assert site.find(TeamMember, person=DEPUTY)[0].delegate
    other.send("/team", {"person": DEPUTY, "place": "la"})
    assert DEPUTY not in list_people(site, open_case(manager))


def test_the_manager_is_shown_the_place_and_days_that_she_agrees_to(site, manager, other):
    """And a page from before they were widened agrees to nothing."""
    enter_deputy(site, other, 10, 16)
    asked = manager.get("/team").text.partition(AGREE)[0]
    assert "deputy for Name of per-manager" in asked
    assert "from 10 December 2026 to 16 December 2026" in asked
    shown = site.find(TeamMember, person=OTHER)[0].id
    enter_deputy(site, other, 0, 3000)
    manager.send("/team", {"agree": shown})
    assert OTHER not in list_people(site, open_case(manager))


def test_cover_ends_when_the_manager_who_agreed_has_left_the_case(site, manager, first, other):
    """Her successor has not agreed to the deputy."""
    enter_deputy(site, manager, 0, 6, away=LA, person=DEPUTY)
    manager.send(f"/cases/{first}/people", {"person": OTHER, "role": Role.MANAGER.value})
    take_off(site, other, first, MANAGER)
    pass_days(site, 0)
    assert DEPUTY not in list_people(site, first)


# --- losing a role --------------------------------------------------------------------------------
@pytest.mark.parametrize("place", [Role.MANAGER.value, Role.REDACTION_APPROVER.value])
@pytest.mark.usefixtures("first")
def test_somebody_who_loses_the_managers_role_joins_no_new_case(site, manager, place):
    """In any place; the pages say why, and the manager is told."""
    manager.send("/team", {"person": OTHER, "place": place})
    administer(site, OTHER, "roles", {})
    case = open_case(manager)
    assert list_people(site, case) == TEAM
    assert told(site, "team-incomplete") == [{MANAGER}]
    assert "An administrator took a role from them" in manager.get("/team").text
    page = f"/cases/{case}/people"
    assert "no longer on the team, so add somebody else" in manager.get(page).text
    agree = {"agree": site.find(TeamMember, person=OTHER)[0].id}
    manager.send(f"/cases/{case}/team/add", agree, of=page)
    assert list_people(site, case) == TEAM


@pytest.mark.usefixtures("first")
def test_a_role_that_was_given_after_joining_the_team_counts_when_it_is_lost(site, manager):
    """Gaining it changes nothing, and getting it back restores the place."""
    for roles, joins in (
        ([Role.SIGNATORY.value], True),
        ([], False),
        ([Role.SIGNATORY.value], True),
    ):
        administer(site, LA, "roles", {"roles": roles})
        assert (LA in list_people(site, open_case(manager))) is joins


def test_only_entering_them_by_name_brings_back_somebody_who_left(site, manager, first, other):
    """Copying a case that they are still on does not, and the old agreements are gone."""
    administer(site, LA, "roles", {"roles": [Role.SIGNATORY.value]})
    administer(site, LA, "roles", {})
    press(manager, f"/cases/{first}/people", "Make this the standing team")
    assert LA not in list_people(site, open_case(manager))
    other.send("/team", {"person": LA, "place": "la"})
    assert LA in list_people(site, open_case(other))
    assert LA not in list_people(site, open_case(manager))


def test_somebody_who_is_taken_off_every_running_case_leaves_the_team(site, manager, first):
    """One case of several does not count, and nor does a role kept on a closed one."""
    second, closed = open_case(manager), open_case(manager)
    Manager(site, closed).sends("closing", {"state": "closed", "reason": "Another area leads"})
    take_off(site, manager, first, READER)
    assert "No longer on the team" not in manager.get("/team").text
    take_off(site, manager, second, READER)
    assert list_people(site, open_case(manager)) == TEAM - {READER}
    page = manager.get("/team").text
    assert "They were removed from a case" in page
    assert page.count("Unassigned") == 1
    manager.send("/team", {"person": READER, "place": Role.REDACTION_APPROVER.value})
    assert list_people(site, open_case(manager)) == TEAM


def test_nobody_leaves_the_team_because_their_cases_close(site, manager, first):
    """Nor because they were taken off one before they joined another."""
    take_off(site, manager, open_case(manager), ICB)
    for case in (open_case(manager), first):
        Manager(site, case).sends("closing", {"state": "closed", "reason": "Another area leads"})
    assert list_people(site, open_case(manager)) == TEAM


@pytest.mark.parametrize("who", [DEPUTY, POLICE])
@pytest.mark.parametrize(("what", "form"), [("roles", {}), ("active", {"active": "no"})])
def test_cover_ends_when_the_deputy_or_the_colleague_loses_a_role_or_is_shut_out(
    site, manager, first, who, what, form
):
    """On running cases, and none starts on a new one."""
    administer(site, who, "roles", {"roles": [Role.SIGNATORY.value]})
    enter_deputy(site, manager, 0, 6, away=POLICE, person=DEPUTY)
    assert DEPUTY in list_people(site, first)
    administer(site, who, what, form)
    assert DEPUTY not in list_people(site, open_case(manager))
    assert "Covers from" not in manager.get("/team").text
    pass_days(site, 0)
    assert DEPUTY not in list_people(site, first)


def test_a_manager_who_leaves_a_case_is_led_to_a_page_that_she_may_see(site, manager, first):
    """The case's own pages would tell her "Page not found"."""
    (role,) = site.find(CaseMembership, case=first, person=MANAGER, revoked_at=None)
    site.add_person("per-next")
    with site.unit() as uow:
        site.desk.staff.grant(first, "per-next", Role.MANAGER, "", by=MANAGER, uow=uow)
    sent = manager.send(f"/cases/{first}/people/{role.id}/revoke", {}, of="/team")
    landed = manager.get(sent.location)
    assert landed.status_code == 200
    assert "You are no longer a manager of that case" in landed.text
