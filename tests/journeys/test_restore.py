"""A restore brings back what was stored, and opens nothing that was closed after the backup."""

import re
import shutil
from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import replace
from pathlib import Path

import pytest
import requests
from sqlalchemy import create_engine

from services.commands.demo.command import players
from services.commands.demo.stories.client import wait_for
from services.commands.demo.stories.review_story import ReviewStory
from services.commands.demo.stories.whole_story import WholeStory
from shared.adapters.blobs.s3 import S3Blobs
from shared.contracts.events import SERVICES
from shared.settings import Settings
from tests.builders.backups import Installation, killed
from tests.builders.intake.publications import BLOG
from tests.builders.restoring import CONFIRM_ACCOUNTS, confirm_holds, forget_sessions
from tests.builders.upgrade import releases as released
from tests.builders.upgrade import whole_story as whole
from tests.builders.upgrade.snapshot import find_losses, read_answer
from tests.installations import Lockgate, fresh_settings, keep_password, on_servers
from tests.servers import program

pytestmark = [pytest.mark.slow, pytest.mark.long]

RELEASES = "/library/api/v1/releases"
DRAFT, NOTE = "A first thought about the visits.", "Ask about the second visit."


@contextmanager
def serve(settings: Settings, installation: Installation) -> Iterator[None]:
    """Run an installation at the address of these settings."""
    running = Lockgate(replace(settings, data_dir=installation.folder), installation.extra)
    try:
        yield
    finally:
        running.stop()


def run_command(installation: Installation, *words: str | Path) -> None:
    """It must end well."""
    done = installation.run(*words)
    assert done.exit_code == 0, done.output


def is_at_rest(installation: Installation) -> bool:
    """Whether every event is handled."""
    return installation.run("fsck").exit_code == 0


@pytest.fixture(params=["embedded", pytest.param("postgresql-s3", marks=pytest.mark.server)])
def first(request: pytest.FixtureRequest, tmp_path: Path) -> Installation:
    """An installation that has not started yet."""
    if request.param == "embedded":
        return Installation(tmp_path / "first", {})
    password = tmp_path / "password"
    variables = {
        "LOCKGATE_DATABASE_URL": keep_password(request.getfixturevalue("postgres_url"), password),
        "LOCKGATE_DATABASE_PASSWORD_FILE": str(password),
        **on_servers(tmp_path, request.getfixturevalue("s3_place")),
    }
    return Installation(tmp_path / "first", variables)


def restore_afresh(first: Installation, name: str, request: pytest.FixtureRequest) -> Installation:
    """Lose all but the root key and the keyring, and restore the newest backup."""
    if first.extra:
        admin = create_engine(request.getfixturevalue("postgres_url"))
        with admin.begin() as connection:
            for schema in (*SERVICES, "bus"):
                connection.exec_driver_sql(f"DROP SCHEMA {schema} CASCADE")
        admin.dispose()
        blobs = S3Blobs(request.getfixturevalue("s3_place"))
        for one in list(blobs.keys()):
            blobs.delete(one.key)
    target, backups = (
        first.beside(first.folder.with_name(name), first.extra),
        first.folder.with_name("backups"),
    )
    killed(target, "restore", backups, "holds", 1)
    run_command(target, "restore", backups)
    run_command(target, *CONFIRM_ACCOUNTS)
    shutil.copy(first.folder / "keys" / "demo-sign-ins.json", target.folder / "keys")
    for received in ("mail", "panel-gateway"):  # they stand for the recipients, who lose nothing
        shutil.copytree(first.folder / received, target.folder / received)
    return target


def open_case(story: ReviewStory) -> str:
    """The reference of a further case."""
    other = ReviewStory(story.players, lambda _: None, people=story.people)
    other.open_case()
    return other.reference


def write_draft_and_note(story: ReviewStory) -> tuple[str, list[str]]:
    """The page of a draft; the address of the reviewer's release, then of all that it gives."""
    manager, reviewer = story.players["manager"], story.players["reviewer"]
    section = f"/cases/{story.case}/rapid-review/sections/voice"
    page = manager.browser().get(manager.base + section).text
    hidden = dict(re.findall(r'name="(seen|opening)" value="([^"]*)"', page))
    manager.submit(section, section, text=DRAFT, **hidden)
    assert DRAFT in whole.read_page(story, "manager", section)
    (own,) = (one for one in reviewer.api("GET", RELEASES) if one["case"] == story.case)
    release = f"{RELEASES}/{own['id']}"
    file = f"{release}/files/{own['items'][0]['id']}"
    reviewer.api("PUT", f"{file}/pages/1/note", json={"text": NOTE})
    ways = [f"{release}/{one}" for one in ("bundle", "contents", "notes", "search?words=ward")]
    return section, [release, *ways, file, f"{file}/pages/1"]


@pytest.mark.usefixtures("without_ocr")
def test_the_whole_story_comes_back_without_what_was_closed_since(first, tmp_path, request):
    """Restored twice: to reopen and compare everything, then to end the three for good."""
    settings = fresh_settings(first.folder)
    with serve(settings, first):
        story = WholeStory(players(settings), lambda _: None)
        story.play()
        manager, reviewer = story.players["manager"], story.players["reviewer"]
        section, (release, *ways) = write_draft_and_note(story)
        mother, advocate = whole.invite_guests(story)
        advocate_read = whole.read_as_guest(story, advocate)
        wait_for("rest", lambda: is_at_rest(first))
        published, before = story.public("reviews"), whole.read_everything(story)
        (review,) = (one for one in published if one["level"] == "local")
        public = [review["page"], review["download"], mother["link"].removeprefix(manager.base)]

        def find_open() -> list[str]:
            found = [one for one in public if requests.get(manager.base + one, timeout=60).ok]
            return found + [one for one in ways if reviewer.attempt("GET", one).ok]

        assert find_open() == public + ways
        assert NOTE in str(before)
        run_command(first, "backup", "make", tmp_path / "backups")
        story._of_case("manager", "POST", "takedown", json=BLOG)
        story._of_case("manager", "DELETE", f"guests/{mother['guest']}")
        manager.api("POST", f"{release}/recall", json={"reason": "safety"})
        issued = [open_case(story)]

    with serve(settings, restore_afresh(first, "second", request)):
        forget_sessions(*story.players.values())
        confirm_holds(story.players["administrator"], start="/people")
        assert (find_open(), story.public("reviews"), story.public("reviewers")) == ([], [], [])
        assert "paused" in whole.read_page(story, "family-one", "/library/")
        for key in ("manager", "panel"):
            confirm_holds(story.players[key])
        for key in (*whole.RECIPIENTS, "panel"):
            wait_for(key, lambda key=key: "paused" not in whole.read_page(story, key, "/library/"))
        after = {(who, path): read_answer(story.players[who], path) for who, path in before}
        assert (find_open(), story.public("reviews")) == (public + ways, published)
        assert whole.read_as_guest(story, advocate) == advocate_read
        assert DRAFT in whole.read_page(story, "manager", section)
        issued.append(open_case(story))

    third = restore_afresh(first, "third", request)
    with serve(settings, third):
        forget_sessions(*story.players.values())
        confirm_holds(story.players["administrator"], start="/people")
        confirm_holds(manager, review["title"], whole.GUEST["name"], ", reviewer")
        wait_for("the recall", lambda: manager.api("GET", release)["state"] == "recalled")
        wait_for(
            "the father", lambda: story.players["family-one"].api("GET", RELEASES)[0]["readable"]
        )
        assert find_open() == []
        assert issued[0] < issued[1] < open_case(story)
    run_command(third, "fsck", "--deep", "--running")
    run_command(third, "log", "verify")
    losses = list(find_losses(before, after))
    assert not losses, "\n".join(losses)


@pytest.mark.parametrize("commit", [released.RELEASE, whole.RELEASE])
def test_a_backup_of_an_earlier_release_is_closed_too(commit, tmp_path, request):
    """Once the manager has confirmed, the reviewer gets the same bytes."""
    program("tesseract")
    source, settings = released.extract_release(commit, tmp_path), fresh_settings(tmp_path / "old")
    with released.run_site(source, settings):
        released.lockgate(source, settings, "demo", "--url", settings.base_url, "--out", "received")
        people = players(settings)
        before = released.bundle_of(reviewer := people["reviewer"])
        released.lockgate(source, settings, "backup", "make", str(tmp_path / "backups"))
    with serve(settings, restore_afresh(Installation(settings.data_dir), "new", request)):
        forget_sessions(*people.values())
        confirm_holds(people["administrator"], start="/people")
        (own,) = reviewer.api("GET", RELEASES)
        assert reviewer.attempt("GET", f"{RELEASES}/{own['id']}/bundle").status_code == 403
        confirm_holds(people["manager"])
        wait_for("the release", lambda: reviewer.api("GET", RELEASES)[0]["readable"])
        assert released.bundle_of(reviewer) == before
