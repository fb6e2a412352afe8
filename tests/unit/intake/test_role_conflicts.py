"""A relative holds no professional role on a case, and its reviewer does not sign for it."""

import pytest

from services.intake.domain.decision.decisions import Appointment
from services.intake.domain.register_people import RegisterNote
from services.intake.people.handlers.role_conflicts import find_role_conflicts
from services.intake.people.records import CaseMembership
from shared.domain.access.policy import Role
from tests.builders.intake.case_start import Manager, summary
from tests.builders.intake.room import ICB, LA, MANAGER, POLICE

PROFESSIONAL = (
    Role.MANAGER,
    Role.REDACTION_OFFICER,
    Role.REDACTION_APPROVER,
    Role.SIGNATORY,
    Role.REVIEWER,
    Role.PANEL,
)
PAIRS = [*((Role.FAMILY, role) for role in PROFESSIONAL), (Role.REVIEWER, Role.SIGNATORY)]
ADDRESS = "pat@example.org"


@pytest.fixture
def manager(site):
    """At a case whose register has a father."""
    case = site.open_case()
    with site.unit() as uow:
        uow.add(RegisterNote(case, 1, "obj-1", ("Father A",), site.clock.now()))
    return Manager(site, case)


def call(manager, page, **sent):
    """Return the API's answer to a request about the case."""
    return manager.browser.api("POST", f"/cases/{manager.case}/{page}", json=sent)


def grant(manager, role, person=LA):
    """Return the API's answer to giving a role."""
    audience = "FAMILY:Father A" if role is Role.FAMILY else ""
    return call(manager, "members", person=person, role=role.value, audience=audience)


def list_roles(manager, person=LA):
    """Return the roles that a person holds on the case."""
    held = manager.site.find(CaseMembership, case=manager.case, person=person, revoked_at=None)
    return [membership.role for membership in held]


@pytest.mark.parametrize(("first", "second"), [*PAIRS, *(pair[::-1] for pair in PAIRS)])
def test_the_second_role_of_a_pair_is_refused_with_the_reason(manager, first, second):
    """The order does not matter."""
    assert grant(manager, first).status_code == 201
    refused = grant(manager, second)

    assert refused.status_code == 409
    assert ("relative" if Role.FAMILY in {first, second} else "independent") in refused.text
    assert list_roles(manager) == [first]


def test_a_family_member_is_not_given_the_role_one_line_too_high(manager):
    """The manager chooses Father A and the role of a partner, on the page and by the API."""
    sent = {"person": LA, "role": Role.SIGNATORY.value}

    assert (
        "family member" in summary(manager.tries("people", sent | {"audience": "Father A"}))["role"]
    )
    assert call(manager, "members", **sent, audience="FAMILY:Father A").status_code == 422
    assert list_roles(manager) == []
    manager.sends("people", sent)


@pytest.mark.parametrize("role", [Role.FAMILY, Role.REVIEWER])
def test_a_relative_or_reviewer_is_appointed_to_no_seat(manager, role):
    """The log does not say that they were."""
    grant(manager, role)

    assert call(manager, "signatories", person=LA, seat="la").status_code == 409
    assert not manager.site.vault.logged("signatory-appointed")


def test_a_link_and_an_account_with_one_address_are_one_person(manager):
    """Either can come first, and the address may be written another way."""
    colleague = {"name": "Pat", "role": Role.REVIEWER.value}
    relative = {"name": "Pat", "label": "Father A"}
    assert call(manager, "invitations", email=ADDRESS, **colleague).status_code == 201
    assert call(manager, "guests", email=ADDRESS.upper(), **relative).status_code == 409

    assert call(manager, "guests", email="sam@example.org", **relative).status_code == 201
    assert call(manager, "invitations", email="Sam@example.org", **colleague).status_code == 409


def test_a_role_that_was_given_by_mistake_bars_nothing_once_it_is_removed(manager):
    """Nor does a role on another case."""
    given = grant(manager, Role.FAMILY).json["id"]
    assert grant(Manager(manager.site, manager.site.open_case()), Role.REVIEWER).status_code == 201

    manager.browser.send(f"/cases/{manager.case}/people/{given}/revoke", {}, of="/cases/new")
    assert grant(manager, Role.SIGNATORY).status_code == 201


def test_a_pair_from_an_earlier_release_is_found_while_both_roles_are_held(manager):
    """Neither role is taken away, but the professional's does not work."""
    site = manager.site
    grant(manager, Role.FAMILY)
    earlier = CaseMembership(
        "mem-1", manager.case, LA, Role.SIGNATORY.value, "", manager.now, MANAGER
    )
    with site.unit() as uow:
        uow.add(earlier)
        (conflict,) = find_role_conflicts([manager.case], uow, site.vault)
    assert (conflict.name, set(conflict.roles)) == (f"Name of {LA}", set(list_roles(manager)))
    assert site.browser(LA).get(f"/cases/{manager.case}").status_code == 404
    for page in (manager.reads(), manager.reads("people"), manager.browser.get("/today").text):
        assert "two roles that do not go together" in page

    manager.browser.send(f"/cases/{manager.case}/people/mem-1/revoke", {}, of="/cases/new")
    with site.units() as uow:
        assert find_role_conflicts([manager.case], uow, site.vault) == []


def test_a_relative_is_sent_no_link_to_an_agencys_request(manager):
    """Nor does whoever has such a link get a relative's. Each page says why."""
    (request,) = manager.site.ask(manager.case)
    place, relative = f"/requests/{request}/link", {"name": "Pat", "label": "Father A"}
    call(manager, "guests", email=ADDRESS, **relative)
    refused = manager.browser.send(place, {"name": "Pat", "email": ADDRESS})
    assert "relative" in summary(refused)["email"]

    manager.browser.send(place, {"name": "Sam", "email": "sam@example.org"})
    refused = manager.tries("people/family", relative | {"email": "sam@example.org"})
    assert "professional" in summary(refused)["email"]


def test_the_standing_team_leaves_out_the_cases_reviewer(manager):
    """The other partners join, and no appointment of the reviewer is kept."""
    site = manager.site
    model = site.open_case()
    site.appoint_all(model)
    manager.browser.send(f"/cases/{model}/team/adopt", {}, of="/cases/new")
    grant(manager, Role.REVIEWER)
    manager.browser.send(f"/cases/{manager.case}/team/add", {}, of="/cases/new")

    assert list_roles(manager) == [Role.REVIEWER]
    assert {seat.person for seat in site.find(Appointment, case=manager.case)} == {ICB, POLICE}
