"""A review with its reviewer, in a whole installation."""

from typing import Any

import pytest

from services.commands.demo.stories.story import READERS, Story

SECOND = "family-two"  # an account that has no part in this case


def commissioned(lockgate: Any, monkeypatch: pytest.MonkeyPatch) -> Story:
    """A case whose partners have signed for a review; its reviewers are known from another."""
    for key in list(READERS):
        monkeypatch.delitem(READERS, key)
    story = Story(lockgate.players(), lambda _: None, audiences=("REVIEWER",))
    for step in (story.open_case, story.invite, story.fill_register):
        step()
    story.write_decision()
    story.sign_decision()
    manager = story.players["manager"]
    other = manager.api("POST", "/api/v1/cases", json={})["id"]
    for key in ("reviewer", SECOND):
        role = {"person": story.people[key], "role": "reviewer"}
        manager.api("POST", f"/api/v1/cases/{other}/members", json=role)
    return story
