"""A data folder in which release 0.2.0 played its whole story opens with nothing lost.

The release is taken from the repository's history. All checks are in one test, so that the folder
is built once however the tests are shared out.
"""

import json
import re
from pathlib import Path
from typing import Any

import pytest

from services.commands.demo.stories.client import wait_for
from services.storage.fsck.public import LogKey, reader, verify_public
from shared.settings import Settings
from tests.builders.upgrade.closing_copy import RELEASES, check_old_copy_closes
from tests.builders.upgrade.releases import extract_release, lockgate, play_whole_story, run_site
from tests.builders.upgrade.snapshot import find_losses, read_answer
from tests.builders.upgrade.whole_story import (
    ADVOCATE,
    RECIPIENTS,
    RELEASE,
    SEAT,
    check_nothing_is_lost,
    check_pages,
    check_passage_is_the_cases,
    invite_guests,
    read_as_guest,
    read_everything,
    resume_story,
    withhold_passage,
)
from tests.installations import PROJECT, fresh_settings


def check_public_log(settings: Settings, key: LogKey, checkpoint: str) -> None:
    """The entries that 0.2.0 published are gone, and a stranger's kept checkpoint still holds."""
    site = reader(f"{settings.base_url}/library/tlog")
    assert site("tile/entries/000") is None
    wait_for("the log to be published", lambda: site("checkpoint").decode() != checkpoint)
    assert not settings.under_data("transparency-log", "public", "tile", "entries").exists()
    found = verify_public(site, key, [checkpoint])
    assert (found.problems, found.hashes_only) == ((), True)


def leave_out_closed(story, before):
    """Return the answers without the school's return, in which the upgrade's search finds more.

    Check that this closed the fathers' copies of it, and no other copy.
    """
    officer = story.players["redaction-officer"]
    closed = {}
    for listed in officer.api("GET", story._redaction("documents")):
        path = f"/redaction/api/v1/documents/{listed['id']}"
        editions = officer.api("GET", path)["editions"]
        if whom := [one["audience"] for one in editions if one["reason"] == "new-question"]:
            closed[listed["id"]] = sorted(whom)
    [(document, whom)] = closed.items()
    assert whom == ["FAMILY:Father A", "FAMILY:Father B"]

    fathers = ("family-one", "family-two")
    releases = [release for father in fathers for release in before[father, RELEASES]]
    items = [item for release in releases for item in release["items"]]
    gone = [document, *(item["id"] for item in items if item["document"] == document)]

    def without(answer):
        if isinstance(answer, dict):
            return {name: without(value) for name, value in answer.items()}
        if not isinstance(answer, list):
            return answer
        rest = [without(one) for one in answer]
        return [one for one in rest if not any(key in str(one) for key in gone)]

    return {
        (who, path): without(answer)
        for (who, path), answer in before.items()
        if document not in path
        # These are made of all his copies together.
        if not (who in fathers and re.search("/(bundle|chronology)", path))
    }


@pytest.mark.slow
@pytest.mark.long
def test_the_whole_story_of_the_second_release_opens_with_nothing_lost(tmp_path: Path) -> None:
    """Users read what they read, its passages are the case's, and the log and fsck are clean."""
    release = extract_release(RELEASE, tmp_path)
    settings = fresh_settings(tmp_path / "data")
    assert lockgate(release, settings, "--version").split()[-1] == "0.2.0"
    with run_site(release, settings):
        play_whole_story(release, settings)
        story = resume_story(settings)
        story._of_case("manager", "POST", "seats/name", json=SEAT)
        guests, note = invite_guests(story), withhold_passage(story)
        check_pages(story, note, guests, seats_page="seats")
        guests_read = [read_as_guest(story, one) for one in guests]
        published, before = story.public("reviews"), read_everything(story)
    assert {key for key, _ in before} >= {"manager", "panel", *RECIPIENTS}
    bundles = [(who, path) for who, path in before if path.endswith("/bundle")]
    assert {who for who, _ in bundles} >= {"reviewer", "family-one", "family-two"}
    assert all(one in str(before) for one in ("SIN-", SEAT["body"], ADVOCATE["reach"]))
    old_log = reader(str(settings.under_data("transparency-log", "public")))
    key, checkpoint = LogKey.parse(old_log("key").decode()), old_log("checkpoint").decode()
    assert story.case.encode() in old_log("tile/entries/000")

    lockgate(PROJECT, settings, "migrate")
    with run_site(PROJECT, settings):
        before = leave_out_closed(story, before)
        bundles = [bundle for bundle in bundles if bundle in before]
        check_nothing_is_lost(story, before)
        # 0.2.0 did not ask for a report's own title.
        assert story.public("reviews") == [one | {"report_title": None} for one in published]
        check_pages(story, note, guests)
        check_public_log(settings, key, checkpoint)
        check_passage_is_the_cases(story, note)
        # The case has its passages by now, and that took no copy from anybody.
        mothers, advocates = (read_as_guest(story, one) for one in guests)
        assert mothers == guests_read[0]
        [(release_id, had)] = guests_read[1].items()
        # The advocate reads what the father reads, and so has lost his one copy that closed.
        assert set(advocates[release_id]) < set(had)
        assert len(advocates[release_id]) == len(had) - 1
        assert all(read_answer(story.players[w], path) == before[w, path] for w, path in bundles)

    account = json.loads(lockgate(PROJECT, settings, "fsck", "--deep", "--json"))
    assert (account["findings"], account["log"]["problems"]) == ([], [])
    export = str(tmp_path / "export")
    lockgate(PROJECT, settings, "log", "export", export)
    assert verify_public(reader(export), key, [checkpoint], need_entries=True).ok
    lockgate(release, settings, "log", "verify", export)  # a verifier that was handed out
    check_old_copy_closes(settings, story.players, before["reviewer", RELEASES])


@pytest.mark.parametrize(
    ("after", "losses"),
    [
        ({"rows": [{"a": 1, "b": 0}, {"a": 3}, {"a": 2}], "name": None, "new": 1}, 0),
        ({"rows": [{"a": 1}, {"a": 2}]}, 1),
        ({"rows": [{"a": 1}], "name": None}, 1),
        ({"rows": [{"a": 1}, {"a": ""}], "name": None}, 1),
        ({"rows": [{"a": 1}, {"a": 3}, {"a": 4}], "name": None}, 1),
        (None, 1),
    ],
)
def test_a_loss_is_told_from_an_addition(after: Any, losses: int) -> None:
    """The control of the comparison above."""
    assert len(list(find_losses({"rows": [{"a": 1}, {"a": 2}], "name": None}, after))) == losses
