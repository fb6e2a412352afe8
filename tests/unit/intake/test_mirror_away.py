"""What a manager is told while the keyring's mirror cannot be reached."""

from __future__ import annotations

from pathlib import Path

from services.intake.domain.cases import Case
from shared.domain.policy import Role
from tests.builders.intake.room import MANAGER
from tests.builders.intake.site import Site
from tests.builders.storage.room import Room


def test_a_manager_who_cannot_open_a_case_hears_that_her_deadline_runs(tmp_path: Path, monkeypatch):
    """Nothing is opened. The same form opens the case once the mirror is back."""
    site, storage = Site(tmp_path), Room(f"sqlite:///{tmp_path}/storage")
    make_intakes_key = site.vault.create_case

    def create_case(case: str) -> None:
        storage.vault.create_case(case)
        make_intakes_key(case)

    monkeypatch.setattr(site.vault, "create_case", create_case)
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
