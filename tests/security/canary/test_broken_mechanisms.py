"""The canary finds a leak when any one of these mechanisms is broken."""

import pytest

from services.commands.backup import command
from services.intake.people.team import TeamMember
from services.redaction.engine.withholding.secret_matching import SecretMatcher
from services.redaction.handlers.approving.questions import clearance
from services.redaction.handlers.rules.case_rules import CaseRules
from services.redaction.handlers.rules.secret_questions import FileSecrets
from services.storage.transparency import tiles
from shared.domain.access import derived_access
from tests.security.canary.full_story import FullStory
from tests.security.canary.site import open_site
from tests.security.canary.stages import Canary
from tests.security.canary.story import Story

pytestmark = pytest.mark.long


@pytest.fixture
def site(tmp_path, without_ocr):
    """A fresh installation."""
    with open_site(tmp_path / "data") as opened:
        yield opened


def play_story(site, kind=Story):
    """The canary of a story that was played."""
    story = kind(site)
    story.play()
    return Canary(story, site.folder.parent)


def test_a_case_that_does_not_know_its_secrets(site, monkeypatch):
    """A passage withheld from a father in one file reaches him in the chronology, and the public."""
    monkeypatch.setattr(SecretMatcher, "find_places", lambda *_, **__: [])
    monkeypatch.setattr(FileSecrets, "describe_for_verifier", lambda *_: None)
    monkeypatch.setattr(clearance, "find_near_copies", lambda *_: [])  # which would stop it too
    canary = play_story(site)
    canary.read_everything(("father-a", "stranger"))
    leaks = canary.leaks["open"]
    assert any("chronology" in one for one in leaks["passage from Father A", "father-a"])
    assert ("passage from relatives", "stranger") in leaks


def test_typed_text_that_is_not_held_against_the_secrets(site, monkeypatch):
    """A passage pasted into an answer reaches the father from whom it is withheld."""
    canary = play_story(site)
    canary.read_everything(("father-a",))
    monkeypatch.setattr(CaseRules, "find_marks", lambda *_: [])
    canary.paste_secrets()
    assert not canary.leaks["open"]
    assert ("passage from all outside", "father-a") in canary.leaks["pasted"]


def test_derived_access_that_outlasts_its_source(site, monkeypatch):
    """The advocate reads on when the father's release has run out."""
    canary = play_story(site)
    monkeypatch.setattr(derived_access, "limit_to_source", lambda own, _source: own)
    canary.end_access("expire")
    assert {who for _, who in canary.leaks["expire"]} == {"advocate"}


def test_a_public_log_with_its_entries(site, monkeypatch):
    """A stranger learns the case's id."""
    monkeypatch.setattr(tiles, "is_public", lambda _path: True)
    canary = play_story(site)
    canary.read_everything(("stranger",))
    assert ("case id", "stranger") in canary.leaks["open"]


def test_a_restore_that_closes_nothing(site, monkeypatch):
    """Father B reads again what was recalled after the backup."""
    canary = play_story(site)
    canary.make_backup()
    canary.story.recall()
    monkeypatch.setattr(command, "place_holds", lambda *_: None)
    canary.restore_backup(("father-b",))
    assert ("text of the return", "father-b") in canary.leaks["restored"]


def test_an_agreement_to_a_deputy_that_covers_any_days(site, monkeypatch):
    """The other case's manager lets himself in, and reads the register."""
    monkeypatch.setattr(TeamMember, "is_within", lambda *_: True)
    canary = play_story(site, FullStory)
    canary.read_everything(("manager-2",))
    assert ("register Child A", "manager-2") in canary.leaks["open"]
