"""The story waits for a service that has not yet heard what another has done."""

import pytest
from flask import Flask, request

from services.commands.demo.stories import client
from services.commands.demo.stories.client import Player, StoryError
from services.commands.demo.stories.review_story import ReviewStory
from tests.platform_kit import served

BARRED = {"code": "record-barred", "detail": "The draft must first be redacted."}


def record_after(refusals, monkeypatch):
    """Add a record at a site that first gives these refusals; its id."""
    app, records, refusals = Flask(__name__), [], iter(refusals)

    @app.route("/api/v1/cases/case-1/fact-check", methods=["GET", "POST"])
    def fact_check():
        if request.method == "POST":
            if refusal := next(refusals, None):
                return refusal, 409
            records.append({"id": f"r{len(records)}", "recorded_by": "m", "values": request.json})
        return records

    monkeypatch.setattr(Player, "_access", lambda _: "token")
    monkeypatch.setattr(client, "PAUSE", 0)
    with served(app) as address:
        players = {"manager": Player(address, "", "", "")}
        story = ReviewStory(players, print, case="case-1", people={"manager": "m"})
        return story.record("manager", "fact-check", {"draft": "1"})


def test_a_record_that_is_barred_for_a_moment_is_added_once(monkeypatch):
    """Redaction shows a copy as proved before intake has the event."""
    assert record_after([BARRED, BARRED], monkeypatch) == "r0"


def test_a_record_that_stays_barred_ends_the_story_with_the_reason(monkeypatch):
    """Patience has an end."""
    monkeypatch.setattr(client, "PATIENCE", -1)
    with pytest.raises(StoryError, match=r"in vain for: fact-check.*must first be redacted"):
        record_after([BARRED], monkeypatch)


def test_another_refusal_ends_the_story_at_once(monkeypatch):
    """A second try would have been accepted."""
    with pytest.raises(StoryError, match="case-destroyed"):
        record_after([{"code": "case-destroyed"}], monkeypatch)
