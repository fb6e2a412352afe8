"""Rows of a case's table that a release decides, and that must still decide after an upgrade."""

from typing import Any

from services.commands.demo.stories.client import wait_for
from services.commands.demo.stories.review_story import ReviewStory
from tests.builders.upgrade import whole_story as whole

NEIGHBOUR, TOWN = "Edith Crabtree", "Harrogate"
NOTE = f"A neighbour, {NEIGHBOUR}, left a parcel. The clinic is held in {TOWN}."
DECIDED = {NEIGHBOUR: "accepted", TOWN: "rejected"}


def find_row(story: ReviewStory, words: str) -> dict[str, Any]:
    """The one row of the case's table that has these words among its forms."""
    rows = story.players["redaction-officer"].api("GET", story._redaction("table"))
    (row,) = (one for one in rows if words in [form["text"] for form in one["forms"]])
    return row


def decide_row(story: ReviewStory, words: str, op: str, **agreement: str) -> None:
    """The officer decides a row, and the second reader agrees."""
    for who, path, sent in (
        ("redaction-officer", "changes", {"op": op}),
        ("approver", "confirmations", {"op": "agree", **agreement}),
    ):
        row = find_row(story, words)
        named = {"key": f"{row['id']}-{path}", "row": row["id"], "version": row["version"]}
        story.players[who].api("POST", story._redaction(f"table/{path}"), json=sent | named)


def read_states(story: ReviewStory, document: str) -> dict[str, str]:
    """The state of each mark by its words, in a document that begins with ``NOTE``."""
    found = story.players["redaction-officer"].api("GET", f"/redaction/api/v1/documents/{document}")
    return {NOTE[one["start"] : one["end"]]: one["state"] for one in found["proposals"]}


def release_decided_note(story: ReviewStory) -> str:
    """Take the neighbour out, keep the town, and give the father the note; its id."""
    document = whole.upload_note(story, NOTE)
    decide_row(story, NEIGHBOUR, "take-out")
    decide_row(story, TOWN, "keep", reason="identifies-nobody")
    assert read_states(story, document) == DECIDED
    story.pass_for(document, whole.FATHER)
    wait_for("its release", lambda: document in str(story._items("family-one")))
    return document


def check_rows_still_decide(story: ReviewStory, decided_note: str) -> None:
    """Check that the note's marks are as they were decided, and that a later note follows them."""
    assert read_states(story, decided_note) == DECIDED
    later = whole.upload_note(story, f"{NOTE}\n\nNothing else was recorded on the ward.")
    wait_for("the rows to decide it", lambda: read_states(story, later) == DECIDED)
