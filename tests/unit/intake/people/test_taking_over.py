"""What an administrator cannot do to an account alone, and who hears of what they can."""

import re

import pytest

from services.commands.accounts.add_administrator import reset_secret
from services.intake.people.handlers import directory
from shared.contracts.events import check_body
from shared.domain.errors import Conflict
from tests.builders.intake.accounts import (
    NEW_PASSWORD,
    invent,
    new_link,
    set_active,
    signed_in,
    use,
)
from tests.builders.intake.people import Site

MANAGER, APPROVER = "partnership-manager", "redaction-approver"
PARTNER = "delegated-safeguarding-partner"
WEEK = 7 * 24 * 3600


def agree(site: Site, who: str, case: str = "case-1", *, code: str = "") -> int:
    """The status of agreeing to the one living link, whether or not a page offers it."""
    browser = signed_in(site, who)
    site.clock.forward(30)
    link = site.vault.logged("link-made")[-1].facts["link"]
    sent = {"code": code or browser.code()}
    return browser.post(f"/cases/{case}/links/{link}/agree", sent).status_code


def told(site: Site, notice: str) -> set[str]:
    """Who is sent this notice, by their key."""
    keys = {person: key for key, person in site.ids.items()}
    events = [one for one in site.events() if one["type"] == "account.changed"]
    for one in events:
        check_body(one["type"], one["version"], "intake", one["body"])
    bodies = [one["body"] for one in events if one["body"]["notice"] == notice]
    return {keys.get(person, person) for body in bodies for person in body["people"]}


def give(site: Site, who: str, role: str, case: str = "case-1", *, by: str) -> str:
    """One person gives a role on a case, a moment after whatever came before."""
    site.clock.forward(1)
    ports = {"vault": site.vault, "clock": site.clock, "by": site.ids[by]}
    with site.units() as uow:
        made = directory.grant(case, site.ids[who], role, uow=uow, **ports)
        uow.commit()
    return made


@pytest.fixture
def staffed(site: Site) -> Site:
    """A case that the manager opened, with a second reader and a safeguarding partner."""
    give(site, "manager", MANAGER, by="manager")
    site.ids["reader's role"] = give(site, "reader", APPROVER, by="manager")
    give(site, "signatory", PARTNER, by="manager")
    return site


# --- the second person ------------------------------------------------------------------------


def test_an_administrator_alone_cannot_take_over_an_account_on_a_case(staffed):
    """The link sets no password, and the person's own goes on working."""
    path = new_link(staffed, "reader")
    assert use(staffed, path) == 409
    assert "does not work yet" in staffed.browser().get(path).text
    assert staffed.browser().sign_in("reader").status_code == 303


def test_the_link_works_once_the_manager_has_agreed_on_the_page(staffed):
    """The manager finds it from their account, sees who asked, and confirms with a code."""
    path = new_link(staffed, "reader")
    manager = signed_in(staffed, "manager")
    manager.get("/account/changes")
    page = re.search(r"/cases/case-1/links/[\w-]+", manager.page).group()
    manager.get(page)
    assert "Ravi Reader" in manager.page
    assert "Asha Admin" in manager.page
    assert agree(staffed, "manager", code="000000") == 422
    assert use(staffed, path) == 409
    assert agree(staffed, "manager") == 303
    assert use(staffed, path) == 303


def test_a_link_and_its_use_are_on_the_log_and_told(staffed):
    """The log names who made it and who agreed; the person and the manager hear of both."""
    path = new_link(staffed, "reader")
    [made] = staffed.vault.logged("link-made")
    assert (told(staffed, "own-link-made"), told(staffed, "link-waits")) == (
        {"reader"},
        {"manager"},
    )
    agree(staffed, "manager")
    use(staffed, path)
    [agreed], [used] = staffed.vault.logged("link-agreed"), staffed.vault.logged("link-used")
    ids = staffed.ids
    assert (made.facts["actor"], made.facts["person"]) == (ids["admin"], ids["reader"])
    assert (agreed.facts["actor"], agreed.case) == (ids["manager"], "case-1")
    assert (used.facts["made_by"], used.facts["link"]) == (ids["admin"], made.facts["link"])
    assert told(staffed, "own-link-used") == {"reader"}
    assert told(staffed, "member-link-used") == {"manager"}
    assert path.rpartition("/")[2].encode() not in staffed.vault.everything_stored()


def test_a_link_from_before_the_first_case_waits_too(site):
    """What counts is the roles at the moment of use; the manager is asked on giving the role."""
    give(site, "manager", MANAGER, by="manager")
    path = new_link(site, "reader")
    give(site, "reader", APPROVER, by="manager")
    assert use(site, path) == 409
    assert told(site, "link-waits") == {"manager"}
    agree(site, "manager")
    assert use(site, path) == 303


def test_a_manager_of_another_case_agrees_for_that_case_only(staffed):
    """An invented manager opens a case and adds the person: the real case still has its say."""
    invent(staffed, "puppet", MANAGER)
    give(staffed, "puppet", MANAGER, "case-2", by="puppet")
    give(staffed, "reader", APPROVER, "case-2", by="puppet")
    path = new_link(staffed, "reader")
    assert use(staffed, path) == 409
    assert agree(staffed, "puppet") == 404
    assert agree(staffed, "puppet", "case-2") == 303
    assert use(staffed, path) == 409


def test_one_agreement_counts_for_every_case_of_that_manager(staffed):
    """Nobody types a code for each of twenty cases."""
    give(staffed, "manager", MANAGER, "case-2", by="manager")
    give(staffed, "reader", APPROVER, "case-2", by="manager")
    path = new_link(staffed, "reader")
    agree(staffed, "manager")
    assert {one.case for one in staffed.vault.logged("link-agreed")} == {"case-1", "case-2"}
    assert use(staffed, path) == 303


def test_who_takes_a_case_on_cannot_agree_nor_appoint_somebody_who_can(staffed):
    """Shutting out the manager and taking the case on is told, and opens no account."""
    for key in ("puppet", "second"):
        invent(staffed, key, MANAGER)
    set_active(staffed, "manager", "no")
    give(staffed, "puppet", MANAGER, by="puppet")
    give(staffed, "second", MANAGER, by="puppet")
    puppet = signed_in(staffed, "puppet")
    role = staffed.ids["reader's role"]
    assert puppet.post(f"/cases/case-1/people/{role}/revoke").status_code == 303
    path = new_link(staffed, "reader")
    assert use(staffed, path) == 409
    assert (agree(staffed, "puppet"), agree(staffed, "second")) == (409, 409)
    assert told(staffed, "case-taken-on") >= {"reader", "signatory"}
    assert told(staffed, "link-waits") == {"signatory"}
    staffed.clock.forward(WEEK)
    give(staffed, "reader", APPROVER, by="puppet")
    new_link(staffed, "reader")
    assert agree(staffed, "puppet") == 303


def test_an_administrator_who_manages_the_case_is_not_the_second_person(staffed):
    """Nor whom they put on the case, nor they themselves for an administrator they just added."""
    invent(staffed, "puppet")
    invent(staffed, "deputy", "administrator")
    give(staffed, "admin", MANAGER, by="manager")
    give(staffed, "puppet", MANAGER, by="admin")
    path = new_link(staffed, "reader")
    assert use(staffed, path) == 409
    assert (agree(staffed, "admin"), agree(staffed, "puppet")) == (409, 409)
    new_link(staffed, "deputy")
    new_link(staffed, "reader", by="deputy")
    assert (agree(staffed, "admin"), agree(staffed, "puppet")) == (409, 409)
    assert agree(staffed, "manager") == 303


def test_an_account_that_was_just_reset_cannot_agree(site):
    """One that was taken over while it had no case opens no others when it gets one."""
    assert use(site, new_link(site, "manager")) == 303
    browser = site.browser()
    browser.get("/sign-in")
    browser.post("/sign-in", {"email": "manager@example.org", "password": NEW_PASSWORD})
    browser.enrol()
    give(site, "manager", MANAGER, by="manager")
    give(site, "reader", APPROVER, by="manager")
    assert use(site, new_link(site, "reader")) == 409
    assert told(site, "link-waits") == set()
    site.clock.forward(WEEK)
    new_link(site, "reader")
    assert told(site, "link-waits") == {"manager"}


def test_others_on_the_case_agree_only_when_no_manager_can(staffed):
    """The only manager lost their phone: they cannot agree themselves, a partner can."""
    assert use(staffed, new_link(staffed, "reader")) == 409
    assert agree(staffed, "signatory") == 409
    path = new_link(staffed, "manager")
    assert told(staffed, "link-waits") >= {"signatory", "reader"}
    assert agree(staffed, "manager") == 409
    assert agree(staffed, "signatory") == 303
    assert use(staffed, path) == 303


def test_where_nobody_can_agree_the_operator_makes_the_link(site):
    """The page says so; a link from the command line needs nobody, and is on the log."""
    give(site, "manager", MANAGER, by="manager")
    assert use(site, new_link(site, "manager")) == 409
    assert (
        "lockgate reset-link" in signed_in(site, "admin").get(f"/people/{site.ids['manager']}").text
    )
    secret = reset_secret(site.desk, "Manager@example.org")
    assert use(site, f"/invitations/{secret}") == 303
    assert site.vault.logged("link-used")[-1].facts["made_by"] == "command-line"


def test_an_agreement_is_for_one_link_and_ends_with_who_gave_it(staffed):
    """A link made again waits again, and so does one whose agreeing manager is shut out."""
    assert use(staffed, new_link(staffed, "reader")) == 409
    agree(staffed, "manager")
    path = new_link(staffed, "reader")
    assert use(staffed, path) == 409
    agree(staffed, "manager")
    set_active(staffed, "manager", "no")
    assert use(staffed, path) == 409


def test_the_handler_refuses_a_waiting_link_as_the_page_does(staffed):
    """The rule stands in the transaction that sets the password."""
    secret = new_link(staffed, "reader").rpartition("/")[2]
    with staffed.units() as uow, pytest.raises(Conflict, match="link-waits"):
        directory.accept_invitation(secret, "x", uow=uow, key=staffed.desk.key, clock=staffed.clock)


@pytest.mark.parametrize("who", ["reader", "manager"])
def test_the_person_or_the_manager_stops_a_link(staffed, who):
    """It is then as if it had never been, and the log says who stopped it."""
    path = new_link(staffed, "reader")
    browser = signed_in(staffed, who)
    browser.get("/account/changes")
    if who == "manager":
        browser.get(re.search(r"/cases/case-1/links/[\w-]+", browser.page).group())
    browser.post(re.search(r'action="([^"]+/stop)"', browser.page).group(1))
    assert use(staffed, path) == 404
    assert staffed.vault.logged("link-stopped")[-1].facts["actor"] == staffed.ids[who]


# --- what an administrator may do alone -------------------------------------------------------


def test_a_changed_address_is_told_to_the_old_one_and_the_manager(staffed):
    """Changing the address first does not keep a link from the person's notice."""
    form = {"name": "Ravi Reader", "email": "elsewhere@example.org"}
    signed_in(staffed, "admin").post(f"/people/{staffed.ids['reader']}/contact", form)
    assert staffed.vault.logged("contact-changed")[-1].facts["actor"] == staffed.ids["admin"]
    assert told(staffed, "member-contact-changed") == {"manager"}
    [former] = told(staffed, "own-contact-changed")
    assert staffed.address_of(former) == "reader@example.org"
    assert staffed.address_of(staffed.ids["reader"]) == "elsewhere@example.org"
    assert "Ravi Reader" in signed_in(staffed, "manager").get("/account/changes").text
    assert "Ravi Reader" not in signed_in(staffed, "nurse").get("/account/changes").text


def test_letting_somebody_in_again_is_told(staffed):
    """Their roles on cases come back with them, so the manager hears of it."""
    set_active(staffed, "reader", "no")
    set_active(staffed, "reader", "yes")
    assert told(staffed, "own-let-in") == {"reader"}
    assert told(staffed, "member-let-in") == {"manager"}


def test_an_agency_hears_of_a_new_officer_and_a_new_token(site):
    """Whoever can act in its name from now on is on the log, with who let them."""
    admin, police = signed_in(site, "admin"), site.ids["police"]
    form = {"name": "Nobody", "email": "n@example.org", "roles": "agency-officer", "agency": police}
    admin.post("/people/new", form)
    [added] = site.vault.logged("person-added")
    assert (added.facts["actor"], added.facts["agency"]) == (site.ids["admin"], police)
    assert told(site, "agency-officer-added") == {"officer"}
    moved = {"roles": "agency-officer", "agency": site.ids["hospital"]}
    admin.post(f"/people/{site.ids['auditor']}/roles", moved)
    assert site.vault.logged("access-changed")[-1].facts["agency"] == site.ids["hospital"]
    assert told(site, "agency-officer-added") == {"officer", "nurse"}
    admin.post(f"/agencies/{police}/tokens", {"label": "Mine", "scopes": "request.see"})
    assert site.vault.logged("api-token-made")[-1].facts["actor"] == site.ids["admin"]
    assert told(site, "agency-token-made") >= {"officer"}
    assert "Asha Admin" in signed_in(site, "officer").get(f"/agencies/{police}/tokens").text
    assert "Nobody" in signed_in(site, "officer").get("/account/changes").text
