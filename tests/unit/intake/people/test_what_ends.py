"""What a reset, a new password and shutting out end: half-done sign-ins, links and API tokens."""

from dataclasses import replace
from types import SimpleNamespace

import pytest

from services.commands.accounts.add_administrator import reset_secret
from services.intake.people.hashing import Passwords
from services.intake.people.records import Person
from shared.web.access import projection
from shared.web.access.identity import Denied, Door, Identity
from tests.builders.intake.accounts import (
    NEW_PASSWORD,
    TOKEN,
    ask,
    invent,
    make,
    new_link,
    set_active,
    signed_in,
    use,
)
from tests.builders.intake.people import PASSWORD, Browser, Site


def half_in(site: Site, who: str, password: str = PASSWORD) -> Browser:
    """A browser that has shown the password and nothing else."""
    browser = site.browser()
    browser.get("/sign-in")
    step = browser.post("/sign-in", {"email": f"{who}@example.org", "password": password})
    browser.get(step.location)
    return browser


def change_password(site: Site, who: str) -> int:
    """The status of changing one's own password."""
    form = {"present": PASSWORD, "password": "another three words"}
    return signed_in(site, who).post("/account/password", form).status_code


def out_and_in(site: Site, who: str) -> None:
    """Shut somebody out and let them in again."""
    set_active(site, who, "no")
    set_active(site, who, "yes")


def store(site: Site, who: str, **changes) -> None:
    """Change a person's record and nothing else."""
    with site.units() as uow:
        uow.save(replace(uow.get(Person, site.ids[who]), **changes))
        uow.commit()


def meanwhile(monkeypatch, happens) -> None:
    """Let something happen right after the next check of a password."""
    fits = Passwords.fits

    def then(*args):
        monkeypatch.setattr(Passwords, "fits", fits)
        found = fits(*args)
        happens()
        return found

    monkeypatch.setattr(Passwords, "fits", then)


# --- between password and code ----------------------------------------------------------------


def test_the_old_password_does_not_enrol_an_app_after_a_reset(site):
    """Every page of the second step sends that browser back to the first."""
    thief = half_in(site, "redactor")
    assert use(site, new_link(site, "redactor")) == 303
    assert thief.get("/sign-in/enrol").location == "/sign-in"
    assert thief.get("/sign-in/enrol.svg").status_code == 404
    assert thief.post("/sign-in/enrol", {"code": "123456"}).location == "/sign-in"


@pytest.mark.parametrize("happens", [change_password, out_and_in])
def test_a_password_shown_before_is_worth_nothing_after(site, happens):
    """Even with the right code."""
    thief = half_in(site, "redactor")
    happens(site, "redactor")
    site.clock.forward(30)
    assert thief.post("/sign-in/code", {"code": thief.code()}).location == "/sign-in"
    assert not thief.cookie("lockgate-access")


def test_a_note_without_a_revision_is_refused(site):
    """A cookie of release 0.1.0 leads to the password again."""
    browser = site.browser()
    with browser.client.session_transaction() as session:
        session["proven"] = [site.ids["redactor"], int(site.clock.now().timestamp())]
    assert browser.get("/sign-in/code").location == "/sign-in"


def test_a_reset_during_the_check_of_the_old_password_stands(site, monkeypatch):
    """The old password is not stored again with a stronger hash, and proves nothing."""
    path = new_link(site, "redactor")
    monkeypatch.setattr(Passwords, "is_weak", lambda *_: True)
    meanwhile(monkeypatch, lambda: use(site, path))
    assert half_in(site, "redactor").get("/sign-in/enrol").location == "/sign-in"
    assert half_in(site, "redactor", NEW_PASSWORD).get("/sign-in/enrol").status_code == 200


def test_a_change_of_password_does_not_undo_a_reset_that_came_meanwhile(site, monkeypatch):
    """Whoever knew the old password does not get to choose the next."""
    path, thief = new_link(site, "redactor"), signed_in(site, "redactor")
    meanwhile(monkeypatch, lambda: use(site, path))
    form = {"present": PASSWORD, "password": "another three words"}
    assert thief.post("/account/password", form).status_code == 422
    assert half_in(site, "redactor", NEW_PASSWORD).get("/sign-in/enrol").status_code == 200


def test_a_key_that_was_shown_and_not_confirmed_ends_with_the_sessions(site):
    """Whoever saw it does not share the person's codes later."""
    use(site, new_link(site, "redactor"))
    seen = half_in(site, "redactor", NEW_PASSWORD).app_key()
    signed_in(site, "admin").post(f"/people/{site.ids['redactor']}/sessions/end")
    assert half_in(site, "redactor", NEW_PASSWORD).app_key() != seen


@pytest.mark.parametrize("deactivated_by", ["this release", "an earlier release"])
def test_a_reactivated_account_needs_a_new_link(site, deactivated_by):
    """Its password, app and recovery codes stay dead."""
    if deactivated_by == "this release":
        set_active(site, "officer", "no")
    else:
        with site.desk.uow_factory() as uow:
            uow.save(replace(uow.get(Person, site.ids["officer"]), active=False))
            uow.commit()
    set_active(site, "officer", "yes")
    assert site.browser().sign_in("officer").status_code == 403
    assert use(site, new_link(site, "officer")) == 303
    assert half_in(site, "officer", NEW_PASSWORD).app_key()


def test_the_operators_link_shuts_out_at_once(site):
    """Nobody can deactivate the only administrator."""
    intruder = signed_in(site, "admin")
    secret = reset_secret(site.desk, "admin@example.org")
    assert intruder.get("/people").status_code == 303
    assert site.browser().sign_in("admin").status_code == 403
    assert use(site, f"/invitations/{secret}") == 303


# --- links ------------------------------------------------------------------------------------


@pytest.mark.parametrize("happens", [change_password, out_and_in])
def test_a_link_ends_with_a_new_password_and_with_shutting_out(site, happens):
    """It does not wait for the person to be let in again."""
    path = new_link(site, "redactor")
    happens(site, "redactor")
    assert use(site, path) == 404


@pytest.mark.parametrize("how", ["shut out", "no administrator", "reset", "stored as shut out"])
def test_a_link_ends_with_the_rights_of_its_maker(site, how):
    """An administrator takes no way in with them."""
    invent(site, "leaver", "administrator")
    path = new_link(site, "redactor", by="leaver")
    if how == "shut out":
        set_active(site, "leaver", "no")
    elif how == "no administrator":
        signed_in(site, "admin").post(f"/people/{site.ids['leaver']}/roles")
    elif how == "reset":
        use(site, new_link(site, "leaver"))
    else:
        store(site, "leaver", active=False)
    assert use(site, path) == 404


# --- API tokens -------------------------------------------------------------------------------


def test_a_token_ends_when_its_maker_is_shut_out_and_stays_ended(site):
    """The log says so, and the other services are told."""
    token = make(site)
    actor = ask(site, token).get_json()["actor"]
    set_active(site, "officer", "no")
    assert ask(site, token).status_code == 401
    set_active(site, "officer", "yes")
    assert ask(site, token).status_code == 401
    [entry] = site.vault.logged("api-token-revoked")
    assert (entry.facts["token"], entry.facts["actor"]) == (actor, site.ids["admin"])
    heard = [one["body"] for one in site.events() if one["type"] == "person.access-changed"]
    assert {"person": actor, "revision": 1, "active": False} in heard
    assert not site.front.access.standing(actor).active


@pytest.mark.parametrize(
    ("roles", "agency", "status"),
    [
        (["agency-officer"], "hospital", 401),
        (["administrator"], "hospital", 401),
        (["auditor"], "police", 401),
        (["agency-officer", "auditor"], "police", 200),
    ],
)
def test_a_token_ends_when_its_maker_leaves_the_agency_or_the_role(site, roles, agency, status):
    """Another role besides changes nothing."""
    token = make(site)
    form = {"roles": roles, "agency": site.ids[agency]}
    signed_in(site, "admin").post(f"/people/{site.ids['officer']}/roles", form)
    assert ask(site, token).status_code == status


def test_a_token_whose_maker_was_shut_out_under_an_earlier_release_is_over(site):
    """Nothing revoked it then; the list shows it as ended, and letting in does not revive it."""
    token = make(site)
    store(site, "officer", active=False)
    assert ask(site, token).status_code == 401
    page = signed_in(site, "admin").get(f"/agencies/{site.ids['police']}/tokens").text
    assert "Ended" in page
    set_active(site, "officer", "yes")
    assert ask(site, token).status_code == 401


def test_a_reset_ends_the_tokens_of_that_account_and_no_others(site):
    """Whoever held the account may have made them."""
    token, admin = make(site), signed_in(site, "admin")
    form = {"label": "Other system", "scopes": "request.see"}
    other = TOKEN.search(admin.post(f"/agencies/{site.ids['police']}/tokens", form).text).group()
    use(site, new_link(site, "officer"))
    assert (ask(site, token).status_code, ask(site, other).status_code) == (401, 200)


def test_an_access_token_ends_with_its_api_token_in_every_service(site, make_database):
    """At the front desk at once, elsewhere as soon as the event is heard."""
    exchanged = ask(site, make(site), "/api/v1/access-tokens", "POST").get_json()["access_token"]
    units = make_database("storage", projection.RECORDS)
    door = Door("storage", projection.ProjectedAccess(units), site.keys.verify, site.clock)
    assert ask(site, exchanged).status_code == 200
    assert isinstance(door.by_bearer(exchanged), Identity)
    set_active(site, "officer", "no")
    assert ask(site, exchanged).status_code == 401
    with units() as uow:
        for one in site.events():
            if one["type"] == "person.access-changed":
                projection.on_person_access_changed(SimpleNamespace(body=one["body"]), uow)
        uow.commit()
    assert door.by_bearer(exchanged) is Denied.INVALID
