"""A site that a release left behind after its whole story, kept as a file and opened by today's code.

    python -m tests.builders.upgrade.stored_site VERSION COMMIT

Run once for a release, before the demo's client has changed, with tesseract and the name model
(``make models``). It writes ``site.tar.xz`` beside the release's other records. The file holds the
data folder with its made-up keys, an export, and what each user was given.
"""

import json
import os
import re
import sys
import tarfile
import tempfile
import time
from dataclasses import replace
from pathlib import Path
from types import SimpleNamespace

import pytest

from services.commands.demo.stories import client
from services.commands.demo.stories.client import wait_for
from services.commands.demo.stories.passages import choose_passages
from services.commands.demo.stories.review_story import ReviewStory
from tests.builders.upgrade import whole_story as whole
from tests.builders.upgrade.decided_rows import release_decided_note
from tests.builders.upgrade.old_site import OldSite
from tests.builders.upgrade.snapshot import join_spaces
from tests.installations import PROJECT

RELEASED = PROJECT / "tests/upgrade/released"
SHOWN_BEFORE = "The baby was safe and well at the clinic."
SHOWN_AFTER = "The nurse found the baby safe and well after lunch."
LEFT_OUT = {
    SHOWN_BEFORE: "A neighbour said that the curtains stayed shut until the evening.",
    SHOWN_AFTER: "A lodger said that the boiler had been broken since the winter.",
}
"""Two notes: the sentence that the officer shows the father, and the one that she leaves out."""
_PAUSE = 120
"""Seconds between the release's stop and the upgrade: a sign-in code is not accepted twice."""


class StoredSite(OldSite):
    """An ``OldSite`` whose story was played when the release was recorded."""

    def store(self, archive: Path, notes: dict[str, str]) -> None:
        """Write the stopped site to a file. ``notes`` are ids that a test will need."""
        remembered = {
            "stopped_at": time.time(),
            "notes": notes,
            "withheld_note": self._note,
            "guests": self._guests,
            "guests_releases": self._guests_releases,
            "published": self._published,
            "answers": [[who, path, answer] for (who, path), answer in self.answers.items()],
        }
        (self._folder / "remembered.json").write_text(json.dumps(remembered))
        with tarfile.open(archive, "x:xz") as file:
            for name in ("data", "export", "remembered.json"):
                file.add(self._folder / name, name, filter=_without_process_logs)

    def unpack(self, archive: Path, monkeypatch: pytest.MonkeyPatch) -> dict[str, str]:
        """Put the site in place, and go back to its time. Return the ``notes`` of ``store``."""
        with tarfile.open(archive) as file:
            file.extractall(self._folder, filter="fully_trusted")
        written = (self._folder / "remembered.json").read_text()
        # Notices give the site's present address, and it is at another port now.
        remembered = json.loads(
            re.sub(r"http://127\.0\.0\.1:\d+", self._settings.base_url, written)
        )
        self._note, self._guests = remembered["withheld_note"], remembered["guests"]
        self._guests_releases = remembered["guests_releases"]
        self._published = remembered["published"]
        for _, path, answer in remembered["answers"]:
            if path.endswith("/bundle.pdf"):
                answer["pages"] = [join_spaces(page) for page in answer["pages"]]
        self._remember({(who, path): answer for who, path, answer in remembered["answers"]})
        _set_clocks_to(remembered["stopped_at"] + _PAUSE, monkeypatch)
        return remembered["notes"]

    def resume_story(self) -> ReviewStory:
        """Return the story's people, signed in to the running site."""
        self._story = whole.resume_story(self._settings)
        return self._story


def _without_process_logs(member: tarfile.TarInfo) -> tarfile.TarInfo | None:
    return None if member.name == "data/logs" else member


def _set_clocks_to(moment: float, monkeypatch: pytest.MonkeyPatch) -> None:
    """Otherwise access would run out and deadlines would pass as the stored site grows older."""
    behind = time.time() - moment
    monkeypatch.setenv("CLOCK_SECONDS_BEHIND", str(behind))
    # The users' authenticator apps.
    earlier = {"time": lambda: time.time() - behind}
    monkeypatch.setattr(client, "time", SimpleNamespace(**vars(time) | earlier))


def choose_for_father(story: ReviewStory, shown: str) -> str:
    """Send a note whose passages the officer chooses, up to the second reader. Return its id."""
    document = whole.upload_note(story, f"{shown}\n\n{LEFT_OUT[shown]}")
    replace(story, documents=[document]).decide_redactions()
    assert choose_passages(story.players["redaction-officer"], document, whole.FATHER)
    return document


def release_to_father(story: ReviewStory, document: str) -> None:
    """The second reader confirms what the officer chose. Wait until the father has it."""
    replace(story, documents=[document], audiences=[whole.FATHER]).decide_paragraphs()
    wait_for("its release", lambda: document in str(story._items("family-one")))


def record(version: str, commit: str, folder: Path) -> None:
    """Have the release play its story, leave one note waiting for approval, and store the site."""
    site = StoredSite(version, commit, folder)
    with site.play_whole_story() as story:
        notes = {"decided": release_decided_note(story)}
        release_to_father(story, choose_for_father(story, SHOWN_BEFORE))
        notes["waiting"] = choose_for_father(story, SHOWN_AFTER)
        site.remember_what_users_read()
    site.store(RELEASED / version / "site.tar.xz", notes)


if __name__ == "__main__":
    os.environ["LOCKGATE_NER"] = "true"
    with tempfile.TemporaryDirectory() as place:
        record(sys.argv[1], sys.argv[2], Path(place))
