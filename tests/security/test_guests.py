"""A guest's token at every route of every service: what it reaches is named here, one by one."""

from dataclasses import replace

import pytest

from shared.domain.access.access_tokens import AccessClaims, TokenKind, mint, read
from shared.domain.access.policy import Action, Membership, Role
from shared.domain.errors import Refused
from tests.security.matrix import (
    AGENCY,
    CASE,
    OWNER,
    REACHED,
    STRANGER,
    Keyring,
    Tested,
    Visitor,
    straight,
)
from tests.security.route_objects import BUILDERS, World

EVERY_ROLE = frozenset(Membership(CASE, role, "REVIEWER") for role in Role)
ABOUT_A_REQUEST = ("/requests/req-own", "/uploads/upl-own", "/documents/doc-own")
OF_AN_OFFICER = {
    Action.REQUEST_SEE,
    Action.REQUEST_QUESTION,
    Action.UPLOAD_MAKE,
    Action.UPLOAD_SEE,
    Action.DOCUMENT_WITHDRAW,
    Action.NIL_RETURN_SIGN,
}
STAYING = {"intake /", "intake /session/alive"}
TEMPLATE = "redaction /chronology-template.xlsx"  # empty, and the same for everybody


@pytest.fixture
def services(tmp_path, make_database, clock) -> list[Tested]:
    """All four, whose views only say that they were reached."""
    world = World(tmp_path, make_database, clock, Keyring())
    built = [build(world) for build in BUILDERS.values()]
    for service in built:
        service.without_views()
        # Even roles that the front desk never gives a guest must open nothing.
        service.enrol(Visitor("guest", OWNER, memberships=EVERY_ROLE))
    return built


def claims(service: Tested, role: Role, bound_to: str, person: str = OWNER) -> AccessClaims:
    """A guest's, as the front desk makes them."""
    now = int(service.clock.now().timestamp())
    made = AccessClaims(TokenKind.GUEST, "intake", person, "lockgate", now, now + 300, "ses-1", 1)
    return replace(made, roles=(role.value,), agency=AGENCY, scopes=(bound_to,))


def reached(
    services: list[Tested], role: Role, bound_to: str, person: str = OWNER
) -> dict[str, set[Action]]:
    """Every address that lets this guest through, and the actions behind it."""
    found: dict[str, set[Action]] = {}
    for service in services:
        client = service.app.test_client()
        token = mint(claims(service, role, bound_to, person), service.keys.signer("intake"))
        client.set_cookie("lockgate-access", token)
        sent = {"Sec-Fetch-Site": "same-origin", "X-CSRFToken": service.form_token(client, "ses-1")}
        for rule, method, mark in service.routes():
            for whose in straight(service, rule) if mark.action is not Action.PUBLIC else ():
                path = service.address(rule, whose)
                if client.open(path, method=method, headers=sent).text == REACHED:
                    found.setdefault(f"{service.name} {path}", set()).add(mark.action)
    return found


def test_a_relative_reaches_their_own_bundle_and_nothing_else(services):
    """Besides their first page, their messages, choices and chronology, and staying signed in."""
    found = reached(services, Role.FAMILY, CASE)
    bundle = {path for path in found if path.startswith("storage") and "/rel-own" in path}
    messages = {f"intake {api}/cases/{CASE}/messages" for api in ("", "/api/v1")}
    lists = {"storage /", "storage /api/v1/releases", "intake /messages", "intake /taking-part"}
    choices = {
        f"intake {api}/cases/{CASE}/taking-part{step}"
        for api in ("", "/api/v1")
        for step in ("", "/choice", "/way", "/advocate", "/contribution")
    }
    chronology = {
        f"redaction {api}/cases/{CASE}/chronology{page}"
        for api in ("", "/api/v1")
        for page in ("", "/download")
    } | {f"redaction /cases/{CASE}/chronology/timeline"}
    assert found.keys() - bundle == {*STAYING, TEMPLATE, *lists, *messages, *choices, *chronology}
    assert set().union(*(found[path] for path in bundle)) == {
        Action.RELEASE_READ,
        Action.RELEASE_DOWNLOAD,
    }


def test_an_officer_reaches_their_own_request_and_nothing_else(services):
    """Bound to another request, or as a relative on the case, they reach nothing of it."""
    found = reached(services, Role.AGENCY_OFFICER, "req-own", STRANGER)
    own = {path for path in found if any(about in path for about in ABOUT_A_REQUEST)}
    assert found.keys() - own == {*STAYING, TEMPLATE}
    assert all(path.startswith("intake ") for path in own)
    assert set().union(*(found[path] for path in own)) == OF_AN_OFFICER
    assert reached(services[:1], Role.AGENCY_OFFICER, "req-third", STRANGER).keys() == STAYING
    assert reached(services[:1], Role.AGENCY_OFFICER, "req-own", OWNER).keys() == STAYING


@pytest.mark.parametrize("scopes", [(), ("",), ("req-1", "req-2")])
def test_a_guests_token_that_is_not_bound_to_one_thing_is_refused(clock, scopes):
    """It never passes for an account's."""
    keys, now = Keyring(), int(clock.now().timestamp())
    made = AccessClaims(TokenKind.GUEST, "intake", OWNER, "lockgate", now, now + 9, scopes=scopes)
    with pytest.raises(Refused):
        read(mint(made, keys.signer("intake")), verify=keys.verify, service="x", now=clock.now())
