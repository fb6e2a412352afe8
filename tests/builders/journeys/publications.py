"""A report for the public, in a whole installation."""

from datetime import datetime, timedelta

from services.commands.demo.stories.client import Player, wait_for
from services.commands.demo.stories.judgement import read_changes
from services.commands.demo.stories.story import Story
from services.intake.review.handlers.papers.word_files import Passage, word_file
from tests.builders.intake.publications import CHECKS
from tests.builders.journeys.own_documents import approve, page, submit

FINAL = {"stage": "final", "holds": ["improvements", "reasons"]}


def commissioned(story: Story, aware: datetime) -> None:
    """The partners sign a decision to commission a review, which they took the day after."""
    story.open_case()
    earlier = {"kind": "aware", "happened_at": aware.isoformat(), "reason": "Known earlier."}
    story.players["manager"].api("POST", f"/api/v1/cases/{story.case}/facts", json=earlier)
    for step in (story.invite, story.fill_register, story.write_decision, story.sign_decision):
        step()
    decided = {"decided_at": (aware + timedelta(days=1)).isoformat(), "reason": "At a meeting."}
    story.players["manager"].api(
        "POST", f"/api/v1/cases/{story.case}/decided-earlier", json=decided
    )


def proved_for_the_public(story: Story, text: str) -> None:
    """A report with these words goes through redaction, approval and proof."""
    manager, path = story.players["manager"], f"/api/v1/cases/{story.case}"
    report = word_file([Passage("Review report", text)])
    made = manager.api("POST", f"{path}/papers?purpose=review-report&name=r.docx", data=report)
    manager.api("POST", f"{path}/draft", json={**FINAL, "file": made["id"]})
    place = f"/redaction/api/v1/documents/{made['id']}"

    def read():
        answer = story.players["redaction-officer"].attempt("GET", place)
        return answer.ok and answer.json()["review"]["state"] == "proposed"

    wait_for("proposals", read)
    submit(story, place)
    approver = story.players["approver"]
    assert 'value="PUBLIC"' in page(approver, f"/redaction/documents/{made['id']}/approval")
    assert approve(approver, place, "PUBLIC").ok
    wait_for("the edition", lambda: manager.api("GET", f"{path}/publishing")["sha256"])


def publish(manager: Player, case: str) -> None:
    """Read the public's copy and its changes, and publish it."""
    receipt = wait_for("the changes", lambda: read_changes(manager, case))
    manager.api("POST", f"/api/v1/cases/{case}/publication", json={**CHECKS, "receipt": receipt})
