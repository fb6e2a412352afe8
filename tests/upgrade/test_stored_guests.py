"""Guests whom release 0.2.0 stored move to their case's key, and advocates follow the relative."""

import sqlite3
import subprocess
from contextlib import closing
from pathlib import Path
from types import SimpleNamespace

import pytest

from services.commands.demo.command import players, wait_until_up
from services.commands.demo.stories.client import wait_for
from tests.builders.intake.guests import MOTHER
from tests.builders.intake.taking_part import ANN
from tests.builders.journeys.reviewers import commissioned
from tests.builders.upgrade.releases import (
    COMMAND,
    await_rest,
    environment,
    extract_release,
    lockgate,
)
from tests.installations import PROJECT, Lockgate, fresh_settings


@pytest.mark.slow
@pytest.mark.long
def test_no_guest_stays_under_the_directorys_key(tmp_path: Path, monkeypatch) -> None:
    """Not the contact details of a link that was renewed either; nothing is lost."""
    release, settings = extract_release("76543d53", tmp_path), fresh_settings(tmp_path / "data")
    with subprocess.Popen(
        [*COMMAND, "run"],
        cwd=release,
        env=environment(release, settings),
        stdout=subprocess.DEVNULL,
    ) as old:
        try:
            wait_until_up(settings, old)
            story = commissioned(SimpleNamespace(players=lambda: players(settings)), monkeypatch)
            manager, here = story.players["manager"], f"/api/v1/cases/{story.case}"
            mother = manager.api("POST", f"{here}/guests", json=MOTHER)["guest"]
            page = f"/cases/{story.case}/guests/{mother}"
            manager.submit(page, f"{page}/renew")
            wish = manager.api("POST", f"{here}/family-advocate", json={"who": mother, **ANN})
            chosen = {"chosen": wish["id"]}
            ann = manager.api("POST", f"{here}/family-part/advocate", json=chosen)["guest"]
        finally:
            old.terminate()

    def select(service: str, query: str) -> set[tuple[str, ...]]:
        file = settings.data_dir / "databases" / f"{service}.sqlite3"
        with closing(sqlite3.connect(file)) as database:
            return set(database.execute(f"{query} IN (?, ?)", (mother, ann)))

    stored = """SELECT "case" FROM object WHERE state = 'stored' AND document"""
    assert select("storage", stored) == {("directory",)}
    lockgate(PROJECT, settings, "migrate")
    new, moved = Lockgate(settings), {(story.case,)}
    try:
        wait_for("the move", lambda: select("storage", stored) == moved or None)
        assert MOTHER["email"] in manager.browser().get(settings.base_url + page).text
        await_rest(PROJECT, settings)
    finally:
        new.stop()
    assert select("intake", "SELECT sealed_under FROM person WHERE id") == moved
    assert select("notification", "SELECT sealed_under FROM contact WHERE id") == moved
    assert select("storage", "SELECT id, relative FROM advocate_fact WHERE id") == {(ann, mother)}
    lockgate(PROJECT, settings, "fsck", "--deep")
