"""A manager brings people to her own cases, sees only those, and never holds their password."""

import json

import pytest

from services.intake.people.handlers import directory
from services.intake.people.records import CaseMembership, Person
from shared.ports.vault import Actor, ObjectContext
from tests.builders.intake.people import PASSWORD, Browser, Site

PAGE = "/cases/case-1/people"
NEW = {"email": "nadia@example.org", "name": "Nadia Newcomer", "role": "redaction-officer"}


def managing(site: Site, who: str = "manager", case: str = "case-1") -> Browser:
    """Somebody signed in, on the page of a case that they manage."""
    site.grant(who, "partnership-manager", case)
    browser = site.browser()
    browser.sign_in(who)
    browser.get(f"/cases/{case}/people")
    return browser


def emailed(site: Site) -> list[dict[str, str]]:
    """Address and link of each invitation, as the notification service would open them."""
    bodies = [one["body"] for one in site.events()]
    contacts = {one["person"]: one["contact"] for one in bodies if "contact" in one}
    return [
        json.loads(
            site.vault.read(
                contacts[to], ObjectContext("directory", to, 1, "contact"), Actor("n", "send-mail")
            )
        )
        for one in bodies
        if one.get("notice") == "invited-to-case"
        for to in one["people"]
    ]


def newcomer(site: Site) -> tuple[Person, str]:
    """The invited person, and the address of their first role."""
    with site.units() as uow:
        [person] = uow.find(Person, email_index=site.desk.key.digest("email", NEW["email"]))
        held = uow.find(CaseMembership, person=person.id, case="case-1")
    return person, f"{PAGE}/{held[0].id}"


@pytest.mark.parametrize(
    "role",
    [
        "redaction-officer",
        "redaction-approver",
        "reviewer",
        "delegated-safeguarding-partner",
        "partnership-manager",
    ],
)
def test_a_manager_invites_somebody_new_without_an_administrator(site, role):
    """The link goes to their address alone; they get the role on this case and none everywhere."""
    manager = managing(site)
    answer = manager.post(PAGE, {**NEW, "role": role}, follow_redirects=True)
    [mail] = emailed(site)
    assert mail["email"] == NEW["email"]
    secret = mail["link"].rpartition("/")[2]
    assert "Invited" in answer.text
    assert secret not in answer.text + json.dumps(site.events())
    assert secret.encode() not in site.vault.everything_stored()
    nadia = site.browser()
    nadia.get(mail["link"])
    assert nadia.post(mail["link"], {"password": PASSWORD}).location == "/sign-in/enrol"
    nadia.enrol()
    assert nadia.get("/api/v1/me").json["roles"] == [role]
    assert newcomer(site)[0].roles == ()
    assert site.vault.logged("link-used")[0].facts["made_by"] == site.ids["manager"]


@pytest.mark.parametrize("role", ["administrator", "auditor", "panel-secretariat", "family"])
def test_no_account_is_made_for_another_role(site, role):
    """What was typed is kept."""
    manager = managing(site)
    answer = manager.post(PAGE, {**NEW, "role": role, "audience": "Mother"})
    assert (answer.status_code, emailed(site)) == (422, [])
    assert 'value="Nadia Newcomer"' in answer.text


def test_she_sees_only_people_of_her_own_cases_and_no_relative_of_another(site):
    """Not even a relative on another case of her own."""
    site.grant("manager", "partnership-manager", "case-2")
    site.grant("redactor", "redaction-officer", "case-2")
    site.grant("relative", "family", "case-2", "FAMILY:Mother")
    site.grant("reviewer", "reviewer", "case-3")
    page = managing(site).page
    with site.units() as uow:
        everybody = directory.see_people(uow=uow, vault=site.vault)
    listed = {one.name for one in everybody if one.name in page or one.id in page}
    assert listed == {"Mary Manager", "Rita Redactor"}


def test_an_existing_account_is_added_by_its_address_and_keeps_name_and_password(site):
    """No link is made for it, then or on asking."""
    manager = managing(site)
    sent = {**NEW, "email": " Redactor@Example.org "}
    page = manager.post(PAGE, sent, follow_redirects=True).text
    assert "Rita Redactor" in page
    assert "Nadia" not in page
    with site.units() as uow:
        [held] = uow.find(CaseMembership, person=site.ids["redactor"])
    assert manager.post(f"{PAGE}/{held.id}/invite-again").status_code == 409
    assert emailed(site) == []
    assert site.browser().sign_in("redactor").status_code == 303


def test_an_invitation_is_sent_again_until_it_is_used(site):
    """The earlier link ends."""
    manager = managing(site)
    manager.post(PAGE, NEW)
    again = f"{newcomer(site)[1]}/invite-again"
    assert manager.post(again).status_code == 303
    first, second = (one["link"] for one in emailed(site))
    nadia = site.browser()
    assert nadia.get(first).status_code == 404
    nadia.get(second)
    nadia.post(second, {"password": PASSWORD})
    assert manager.post(again).status_code == 409


@pytest.mark.parametrize("change", ["roles", "address", "taken away"])
def test_an_invitation_ends_when_the_account_is_no_longer_what_she_invited_to(site, change):
    """Nor can she make another: not to a changed address, nor for roles that hold everywhere."""
    manager = managing(site)
    manager.post(PAGE, NEW)
    person, role = newcomer(site)
    with site.units() as uow:
        ports = {"uow": uow, "vault": site.vault, "clock": site.clock, "by": site.ids["admin"]}
        if change == "roles":
            directory.change_roles(person.id, ["auditor"], "", **ports)
        elif change == "address":
            directory.change_contact(person.id, "N", "x@example.org", key=site.desk.key, **ports)
        else:
            directory.revoke(role.rpartition("/")[2], **ports)
        uow.commit()
    assert site.browser().get(emailed(site)[0]["link"]).status_code == 404
    assert manager.post(f"{role}/invite-again").status_code == 409


def test_somebody_elses_case_must_agree_to_her_invitation(site):
    """Her own second case need not."""
    manager = managing(site)
    manager.post(PAGE, NEW)
    link = emailed(site)[0]["link"]
    site.grant("manager", "partnership-manager", "case-2")
    assert manager.post("/cases/case-2/people", NEW).status_code == 303
    assert site.browser().get(link).status_code == 200
    assert managing(site, "reader", "case-3").post("/cases/case-3/people", NEW).status_code == 303
    assert site.browser().get(link).status_code == 409


@pytest.mark.parametrize(
    ("sent", "field"),
    [
        ({"role": "reviewer"}, "person"),
        ({**NEW, "person": "per-x"}, "person"),
        ({**NEW, "email": "nadia"}, "email"),
        ({**NEW, "name": ""}, "name"),
        ({**NEW, "role": ""}, "role"),
    ],
)
def test_bad_input_leads_to_its_field(site, sent, field):
    """And makes no account."""
    answer = managing(site).post(PAGE, sent)
    assert answer.status_code == 422
    assert f'href="#{field}"' in answer.text
    assert f'id="{field}"' in answer.text
    assert emailed(site) == []
