"""Any agency can refer a case, and learns what became of it."""

import re

from services.intake.domain.cases import Case
from services.intake.domain.deadlines.facts import ClockFact
from shared.domain.access.policy import Role
from tests.builders.intake.case_start import (
    REFERRAL,
    THRESHOLD,
    Manager,
    boxes,
    referred,
    summary,
    told,
)
from tests.builders.intake.room import CHILD, LA, MANAGER


def key_of(page):
    """The idempotency key of the form on a page."""
    return {"idempotency_key": re.search(r'"idempotency_key" value="([^"]+)"', page.text)[1]}


def test_a_referral_opens_a_case_that_every_manager_is_asked_to_take_on(site):
    """It heads the board, starts no clock, rests sealed, and is read by who takes it on."""
    for person in ("per-one", "per-two"):
        site.add_person(person, roles=(Role.MANAGER.value,))
    site.open_case(aware_at=site.clock.now())
    officer, manager = site.officer(), site.browser("per-one", Role.MANAGER)
    assert 'href="/refer"' in officer.get("/requests").text
    assert officer.send("/refer", REFERRAL).status_code == 303
    assert "Its reference is CSPR-2026-0002" in officer.get("/refer").text
    first = manager.api("GET", "/board").json[0]["case"]
    case = first["id"]
    assert first["reference"] == "CSPR-2026-0002"
    assert told(site, "case-referred") == [{"per-one", "per-two"}]
    assert told(site, "referral-received") == [{officer.person}]
    assert not site.find(ClockFact, case=case)
    assert CHILD.encode() not in site.database()
    assert "referral" in [one.facts["record"] for one in site.vault.logged("record-added")]
    assert manager.get(f"/cases/{case}/referral").status_code == 404
    manager.send(f"/cases/{case}/take-on", {}, of="/cases")
    site.appoint_all(case)
    for reader in (manager, site.browser(LA, Role.SIGNATORY)):
        shown = reader.get(f"/cases/{case}/referral").text
        assert CHILD in shown
        assert "Agency 1" in shown


def test_the_referrer_sees_what_became_of_it_and_nothing_else(site):
    """Each step changes one sentence; the case stays shut, and other agencies see no referral."""
    officer = site.officer()
    officer.api("POST", "/referrals", json=REFERRAL)
    manager = Manager(site, site.find(Case)[0].id)
    states = []
    for step in (
        lambda: None,
        lambda: manager.browser.send(f"/cases/{manager.case}/take-on", {}, of="/cases"),
        lambda: manager.sends("facts/aware", boxes("happened", manager.now)),
        lambda: manager.sends("threshold", {**THRESHOLD, "met": "no"}),
        lambda: manager.sends("threshold", {**THRESHOLD, "met": "yes"}),
        manager.notifies,
        lambda: manager.sends("closing", {"state": "closed", "reason": "Another area leads"}),
    ):
        step()
        states += [one["state"] for one in officer.api("GET", "/referrals").json]
    assert states == [
        "received",
        "being-considered",
        "being-considered",
        "threshold-not-met",
        "threshold-met",
        "notified",
        "closed",
    ]
    for news in ("answered", "reconsidered", "notified", "closed"):
        assert told(site, f"referral-{news}") == [{officer.person}]
    shown = officer.get("/refer").text
    assert "The partnership has closed it" in shown
    assert not any(one in shown for one in (manager.case, "As known", "SIN-1", "Another area"))
    for page in ("", "/referral", "/threshold", "/notification-pack", "/closing"):
        assert officer.get(f"/cases/{manager.case}{page}").status_code == 404
    assert site.officer(1).api("GET", "/referrals").json == []


def test_a_referral_that_is_sent_twice_opens_one_case(site):
    """Also after a mistake; other answers under the same key are sent again on purpose."""
    officer = site.officer()
    form = REFERRAL | key_of(officer.get("/refer"))
    wrong = officer.send("/refer", form | {"what": " ", "happened_on-day": "40"})
    assert (wrong.status_code, list(summary(wrong))) == (422, ["happened_on", "what"])
    assert CHILD in wrong.text
    assert not site.find(Case)
    for _ in range(2):
        assert officer.send("/refer", form | key_of(wrong)).status_code == 303
    assert (len(site.find(Case)), len(told(site, "referral-received"))) == (1, 1)
    other = form | {"children": "Another child"}
    refused = officer.send("/refer", other)
    assert "with other answers, as CSPR-2026-0001" in refused.text
    assert officer.send("/refer", other | key_of(refused)).status_code == 303
    assert len(site.find(Case)) == 2


def test_the_api_takes_a_referral_once_for_each_key(site):
    """A wrong one makes no case and no key."""
    api, key = site.officer().api, {"Idempotency-Key": "one"}
    keys = set(site.vault.keys)
    assert api("POST", "/referrals", json=REFERRAL | {"why": ""}).status_code == 422
    assert set(site.vault.keys) == keys
    first, again = (api("POST", "/referrals", json=REFERRAL, headers=key) for _ in range(2))
    assert (again.status_code, again.json) == (201, first.json)
    assert api("POST", "/referrals", json=REFERRAL | {"why": "?"}, headers=key).status_code == 409


def test_the_manager_enters_a_referral_but_changes_none_of_an_agency(site):
    """One that came by email is hers to write down."""
    typed = REFERRAL | {"agency": "A school"}
    assert "cannot be changed" in referred(site).tries("referral", typed).text
    own = Manager(site, site.open_case())
    own.sends("referral", typed)
    assert "A school" in own.reads("referral")
    assert site.browser(MANAGER, Role.MANAGER).get("/refer").status_code == 404
