"""What people are told while the keyring's mirror cannot be reached."""

from pathlib import Path

import pytest

from services.intake.domain.cases import Case
from services.notification.domain.templates import render
from shared.contracts.envelope import Event
from shared.domain.access.policy import Role
from tests.builders.intake.case_start import REFERRAL
from tests.builders.intake.room import CHILD, MANAGER
from tests.builders.intake.site import Site
from tests.builders.storage.room import Room


@pytest.fixture
def storage(site: Site, tmp_path: Path, monkeypatch) -> Room:
    """Storage, whose keyring must accept the key of each case that the site opens."""
    storage = Room(f"sqlite:///{tmp_path}/storage")
    make_intakes_key = site.vault.create_case

    def create_case(case: str) -> None:
        storage.vault.create_case(case)
        make_intakes_key(case)

    monkeypatch.setattr(site.vault, "create_case", create_case)
    return storage


def test_a_manager_who_cannot_open_a_case_hears_that_her_deadline_runs(site: Site, storage: Room):
    """Nothing is opened. The same form opens the case once the mirror is back."""
    manager = site.browser(MANAGER, Role.MANAGER)
    form = {"guidance": "WT2026", "idempotency_key": "key-1"}

    storage.copies[1].away = True
    refused = manager.send("/cases/new", form)
    assert refused.status_code == 503
    assert "The case has not been opened" in refused.text
    assert "deadline still runs" in refused.text
    assert site.find(Case) == []

    storage.copies[1].away = False
    assert manager.send("/cases/new", form).status_code == 303
    assert len(site.find(Case)) == 1


def test_an_officer_hears_that_her_referral_was_not_received(site: Site, storage: Room):
    """Her answers stay in the form, which makes the referral once the mirror is back."""
    officer = site.officer()
    form = {**REFERRAL, "idempotency_key": "key-1"}

    storage.copies[1].away = True
    refused = officer.send("/refer", form)
    assert refused.status_code == 503
    assert "Your referral was not received" in refused.text
    assert "Ring the partnership" in refused.text
    assert "notify the Panel" not in refused.text
    assert CHILD in refused.text
    assert 'name="idempotency_key" value="key-1"' in refused.text
    assert site.find(Case) == []

    storage.copies[1].away = False
    assert officer.send("/refer", form).status_code == 303
    assert len(site.find(Case)) == 1


def test_an_agencys_system_hears_the_same(site: Site, storage: Room):
    """The API refuses a referral in the words of the page."""
    storage.copies[1].away = True
    refused = site.officer().api("POST", "/referrals", json=REFERRAL)
    assert refused.status_code == 503
    assert "Your referral was not received" in refused.text


def test_every_administrator_is_emailed_about_an_outage(site: Site):
    """The email says what has stopped, and links to the Keys page."""
    site.add_person("per-admin", (Role.ADMINISTRATOR.value,))
    site.add_person("per-other", (Role.MANAGER.value,))
    with site.units() as uow:
        away = Event("evt-1", "keyring.away", 1, "storage", site.clock.now(), "", "keyring", 1, {})
        site.service.consumers[away.type](away, uow)
        uow.commit()

    sent = site.events("account.changed")[-1].body
    assert list(sent["people"]) == ["per-admin"]
    _, email = render(sent["notice"], site="https://lockgate.example")
    assert "No new case can be opened" in email
    assert "deadlines still run" in email
    assert "https://lockgate.example/library/keys" in email


@pytest.mark.parametrize(
    ("event_type", "words"),
    [("backup.overdue", "without a good backup"), ("check.failed", "Do not delete any backup")],
)
def test_they_hear_of_a_missed_backup_and_a_failed_check_alike(site: Site, event_type, words):
    """Nobody else is told."""
    site.add_person("per-admin", (Role.ADMINISTRATOR.value,))
    with site.units() as uow:
        event = Event("evt-1", event_type, 1, "storage", site.clock.now(), "", "backup", 1, {})
        site.service.consumers[event_type](event, uow)
        uow.commit()

    sent = site.events("account.changed")[-1].body
    assert list(sent["people"]) == ["per-admin"]
    assert words in " ".join(render(sent["notice"], site="https://lockgate.example")[1].split())
