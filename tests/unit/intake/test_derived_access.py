"""At the front desk, access that is derived ends with its source."""

from contextlib import closing
from dataclasses import replace
from datetime import timedelta

import pytest

from services.intake.domain.documents.accepted import ReleaseNote
from services.intake.people.handlers import directory
from services.intake.people.handlers.guest_links import mobile_of
from services.intake.people.records import Person
from shared.contracts.envelope import Event
from shared.domain.access.policy import Role
from tests.builders.intake.guests import find_link
from tests.builders.intake.reviews import REVIEWER, Review
from tests.builders.intake.room import MANAGER
from tests.builders.intake.site import Site
from tests.builders.intake.taking_part import Family


def hear(site: Site, case: str, kind: str, **body: object) -> None:
    """Consume an event of storage's."""
    site.clock.move(seconds=1)
    event = Event("evt-1", kind, 1, "storage", site.clock.now(), case, "rel-1", 1, body)
    with site.unit() as uow:
        site.service.consumers[kind](event, uow)


def change_release(site: Site, case: str, person: str, audience: str, reason: str = "") -> None:
    """Recall a release for a reason; without one, open it with no time left."""
    body = {"release": "rel-1", "person": person, "audience": audience}
    if reason:
        hear(site, case, "release.recalled", reason=reason, **body)
    else:
        hear(site, case, "release.opened", items=1, expires_at=site.clock.now().isoformat(), **body)


@pytest.fixture
def family(tmp_path):
    """A review and its family."""
    with closing(Site(tmp_path)) as site:
        yield Family(site)


@pytest.fixture
def review(tmp_path):
    """A review with its reviewer."""
    with closing(Review(tmp_path)) as site:
        with site.unit() as uow:
            site.desk.staff.grant(site.case, REVIEWER, Role.REVIEWER, "", by=MANAGER, uow=uow)
        yield site


def test_a_recall_closes_every_route_of_the_case_to_the_reviewer(review):
    """Opening the release again restores them all, and its expiry closes none."""
    browser = review.browser(REVIEWER, Role.REVIEWER)
    rules = [one for one in review.app.url_map.iter_rules() if one.arguments == {"case"}]
    paths = {one.rule.replace("<case>", review.case) for one in rules if "GET" in one.methods}

    def find_open() -> set[str]:
        return {path for path in paths if browser.get(path).status_code == 200}

    before = find_open()
    assert f"/cases/{review.case}/meeting" in before
    change_release(review, review.case, REVIEWER, "REVIEWER", "wrong-recipient")
    assert find_open() == set()
    assert "release-closed" in review.call("POST", "meeting", {}, REVIEWER).text
    change_release(review, review.case, REVIEWER, "REVIEWER")
    assert find_open() == before


def test_the_recall_that_followed_a_removal_does_not_close_a_new_role(review):
    """Storage opens that release again only once there is something to read."""
    change_release(review, review.case, REVIEWER, "REVIEWER", "membership-revoked")
    assert review.reads("messages", REVIEWER) == []


def test_a_recall_closes_the_messages_of_the_secretariat(review):
    """Although it needs no role on the case to write."""
    review.add_person("per-panel")
    with review.unit() as uow:
        review.desk.staff.grant(review.case, "per-panel", Role.PANEL, "", by=MANAGER, uow=uow)
    change_release(review, review.case, "per-panel", "PANEL", "safety")
    panel = review.browser("per-panel", Role.PANEL)
    assert panel.get(f"/cases/{review.case}/messages").status_code == 403


def test_an_advocate_is_paused_for_as_long_as_the_relative_is_recalled(family):
    """Session, link and codes alike."""
    ann = family.advocate()
    change_release(family.site, family.case, family.her, "FAMILY:Mother", "safety")
    assert (ann.is_in, ann.get().status_code, family.press("code").status_code) == (False, 404, 409)
    assert "Paused" in family.manager.get(family.page).text
    change_release(family.site, family.case, family.her, "FAMILY:Mother")
    assert ann.get(f"{ann.link}/code").status_code == 200
    ann.enter(family.read_out())
    assert ann.is_in


def test_an_advocates_link_expires_with_the_relatives(family):
    """Even one that was renewed later; storage is told whom she helps."""
    ann = family.advocate()
    family.site.clock.move(days=100)
    ann.link = find_link(family.press("renew").text)
    assert ann.get().status_code == 200
    family.site.clock.move(days=81)
    assert ann.get().status_code == 404
    [told] = family.site.events("advocate.admitted")
    assert told.body == {"person": family.guest().id, "relative": family.her}


def test_destruction_takes_the_guests_details_links_and_sessions(family):
    """The details go with the key, before the front desk has heard of it."""
    ann, site = family.advocate(), family.site
    guests = {family.her, family.guest().id}
    site.vault.destroy_case(family.case)
    with site.units() as uow:
        shown = directory.see_some(guests, uow=uow, vault=site.vault)
    assert {(one.name, one.email) for one in shown} == {("A guest (details destroyed)", "")}
    places = [one.context for one in site.vault.objects.values()]
    assert {one.case for one in places if one.document in guests} == {family.case}
    hear(site, family.case, "case.destroyed", key="key-1")
    for phone in (ann, family.mother):
        assert (phone.is_in, phone.get().status_code) == (False, 404)
    assert family.manager.get(family.page).status_code == family.press("code").status_code == 404
    assert "Dawn" not in family.manager.get(family.people).text
    told = [one.body for one in site.events("person.access-changed")]
    assert {one["person"] for one in told if not one["active"]} == guests


@pytest.mark.parametrize("destroyed", [False, True])
def test_a_guest_under_the_directorys_key_is_resealed_or_erased(family, destroyed):
    """As 0.2.0 stored them, with their number; once."""
    site = family.site
    name, email = directory.sealed("Dawn Doyle", "dawn@example.org", site.vault)
    mobile = site.vault.seal_value("directory", "guest-mobile", b"+447700900123")
    guest, person = family.guest(), site.get(Person, family.her)
    with site.unit() as uow:
        uow.save(replace(guest, sealed_mobile=mobile, sealed_under="directory"))
        uow.save(replace(person, sealed_name=name, sealed_email=email, sealed_under="directory"))
    if destroyed:
        site.vault.destroy_case(family.case)
    for _ in range(2):
        next(one for one in site.service.ticks if one.name == "intake.upgrade-guests").run()
    assert len(site.events("guest.resealed")) == 1
    assert family.mother.is_in is not destroyed
    assert mobile_of(family.guest(), site.vault) == ("" if destroyed else "+447700900123")
    site.vault.destroy_case(family.case)
    assert directory.view(site.get(Person, family.her), site.vault).email == ""


def test_intake_follows_a_changed_last_day(review):
    """The whole record and the list of documents say until when a recipient could read."""
    change_release(review, review.case, REVIEWER, "REVIEWER")
    until = review.clock.now() + timedelta(days=40)
    hear(
        review, review.case, "release.expiry-changed", release="rel-1", expires_at=until.isoformat()
    )
    with review.unit() as uow:
        assert uow.get(ReleaseNote, "rel-1").expires_at == until
