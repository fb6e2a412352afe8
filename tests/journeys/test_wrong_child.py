"""The hospital uploads the file of the child's twin, and the manager notices it on reading it."""

import sqlite3
from contextlib import closing
from datetime import UTC, datetime, timedelta
from email import message_from_bytes, policy
from functools import partial
from pathlib import Path

import pytest

from services.commands.demo.stories import files
from services.commands.demo.stories.client import wait_for as patiently
from services.commands.demo.stories.story import Story
from shared.domain.calendar import LONDON, in_words
from tests.builders.intake.case_start import boxes
from tests.builders.upgrade.releases import lockgate as run_command
from tests.installations import PROJECT
from tests.plain_words import said

pytestmark = [pytest.mark.long, pytest.mark.slow, pytest.mark.usefixtures("without_ocr")]

WORDS = "Well child, no concerns"
wait_for = partial(patiently, patience=90)


def count_upload_parts(data_dir: Path) -> int:
    """Return how many parts of uploads intake has not yet discarded."""
    with closing(sqlite3.connect(data_dir / "databases" / "intake.sqlite3")) as database:
        return database.execute("SELECT count(*) FROM upload_part").fetchone()[0]


def test_wrong_child_upload(lockgate, tmp_path):
    """It is closed at once, who saw it is known, 72 hours run, and two people delete it."""
    story = Story(lockgate.players(), lambda _: None)
    for step in (story.open_case, story.invite, story.fill_register, story.ask_agencies):
        step()
    manager, case = story.players["manager"], f"/cases/{story.case}"
    document = story._send("hospital", "note.txt", files.wrong_child())
    read, place = f"/redaction/documents/{document}/read", f"/documents/{document}"

    def page(path: str) -> str:
        return manager.browser().get(manager.base + path, timeout=60).text

    def breach() -> dict:
        clocks = manager.api("GET", f"/api/v1{case}/clocks?all=true")
        (clock,) = (one for one in clocks if one["code"] == "C15")
        return clock

    def mailed(subject: str) -> list:
        sent = (tmp_path / "data" / "mail").glob("*.eml")
        mails = (message_from_bytes(one.read_bytes(), policy=policy.default) for one in sent)
        return [one for one in mails if subject in one["Subject"]]

    wait_for("the file to be read", lambda: WORDS in said(page(read)))
    for _ in range(2):
        manager.submit(f"{place}/withdraw", f"{place}/withdraw", reason="wrong-child")
    assert manager.api("GET", f"/api/v1{place}")["state"] == "withdrawn"
    wait_for("the file to be closed", lambda: WORDS not in said(page(read)))

    (record,) = manager.api("GET", f"/api/v1{case}/data-breach")
    ends = datetime.fromisoformat(record["values"]["found_at"]) + timedelta(hours=72)
    ends = ends.astimezone(LONDON)
    for path in (case, "/cases"):
        assert f"Due {in_words(ends.date())} at {ends:%H:%M}" in said(page(path))
    assert f'href="/library{place}/seen"' in page(f"{case}/breaches")
    seen = wait_for("viewings", lambda: manager.api("GET", f"/api/v1{place}/viewings"))
    assert record["recorded_by"] in {one["person"] for one in seen}

    (to_agency,) = wait_for("the agency's email", lambda: mailed("was about the wrong child"))
    assert story.players["hospital-officer"].email in to_agency["To"]
    (to_manager,) = wait_for("the manager's email", lambda: mailed("report a data breach"))
    assert manager.email in to_manager["To"]

    deletion, answer = f"/api/v1{case}/file-deletion", {"document": document, "delete": "yes"}
    assert manager.attempt("POST", deletion, json=answer).status_code == 409
    now = boxes("decided_at", datetime.now(UTC).astimezone(LONDON))
    reported = {"breach": record["id"], "outcome": "reported", "reference": "IC-1", **now}
    manager.submit(f"{case}/breaches", f"{case}/breach-outcome", **reported)
    assert (breach()["state"], breach()["on_time"]) == ("stopped", True)

    def agree_after(method: str, step: str, reason: str) -> None:
        manager.api(method, f"/library/api/v1{case}/retention/{step}", json={"reason": reason})
        manager.submit(f"{case}/file-deletion", f"{case}/file-deletion", **answer)
        assert manager.attempt("POST", deletion, json=answer).status_code == 422
        story.players["la-partner"].api("POST", deletion, json=answer)

    # A periodic sweep discards the upload's parts, whatever the hold, so they must not be counted.
    wait_for("the parts to be swept", lambda: count_upload_parts(tmp_path / "data") == 0)
    blobs = [one for one in (tmp_path / "data").glob("**/objects/*/*/*") if one.is_file()]
    agree_after("PUT", "hold", "police")
    wait_for("the hold to stop it", lambda: mailed("A file was not deleted"))
    assert all(one.exists() for one in blobs)
    agree_after("POST", "lift", "hold-ended")
    wait_for("its deletion", lambda: "Older backups still hold" in page(f"{case}/breaches"))
    wait_for("its original and reading to go", lambda: sum(not x.exists() for x in blobs) == 2)
    assert "note.txt" not in page(f"/requests/{story.requests['hospital']}")
    for command in (("fsck", "--running", "--deep"), ("scrub",)):
        run_command(PROJECT, lockgate.settings, *command)  # raises if anything counts as lost
