"""A passage that is withheld in a document cannot be typed to the same reader instead."""

import pytest

from services.commands.demo.stories import story as stories
from services.commands.demo.stories.client import wait_for
from services.commands.demo.stories.story import READERS, Story
from tests.builders import files

PASSAGE = "A neighbour reported shouting and breaking glass on most weekends."
FATHER = "FAMILY:Father B"


@pytest.mark.slow
@pytest.mark.usefixtures("without_ocr")
def test_a_withheld_passage_leaves_answers_letters_questions_and_decisions(lockgate, monkeypatch):
    """Also those that were cleared before. A letter may still name the child."""
    story = Story(lockgate.players(), lambda _: None, audiences=tuple(READERS.values()))
    for step in (story.open_case, story.invite, story.fill_register):
        step()
    manager, school = story.players["manager"], story.players["school-officer"]
    father = story.players[next(key for key, one in READERS.items() if one == FATHER)]
    case = f"/api/v1/cases/{story.case}"
    for agency, asked in (("school", f"Is this so? {PASSAGE}"), ("police", "About Tilly Doyle.")):
        body = {"agencies": [story.agencies[agency]], "asked": asked}
        story.requests[agency] = manager.api("POST", f"{case}/requests", json=body)[0]["id"]
    letter, named = (f"/api/v1/requests/{story.requests[one]}" for one in ("school", "police"))
    manager.api("POST", f"{letter}/question", json={"what": "question", "message": PASSAGE})
    asked = father.api("POST", f"{case}/messages", json={"message": "What is on page 1?"})
    manager.api("POST", f"/api/v1/questions/{asked['id']}/answer", json={"answer": PASSAGE})
    monkeypatch.setitem(stories.DECISION, "rationale", PASSAGE)
    story.write_decision()

    def find_passage():
        places = ((father, f"{case}/messages"), (school, letter), (school, f"{letter}/question"))
        return ["breaking glass" in who.call("GET", path).text for who, path in places]

    wait_for("the answer", lambda: all(find_passage()))
    document = story._send(
        "police", "report.pdf", files.pdf_text([["Attendance is good.", PASSAGE]])
    )
    officer, place = story.players["redaction-officer"], f"/redaction/api/v1/documents/{document}"
    wait_for("the reading", lambda: officer.attempt("GET", place).json().get("items"))
    form = f"/redaction/documents/{document}/withhold"
    officer.submit(
        form, form, what="words", first=PASSAGE, reason="informant", audience=[FATHER, "PANEL"]
    )

    wait_for("the hold", lambda: manager.api("GET", f"{case}/questions")[0]["state"] == "stopped")
    (held,) = wait_for("the letter", lambda: manager.api("GET", f"{case}/held-texts"))
    assert (held["kind"], held["passable"]) == ("request-letter", False)
    wait_for(
        "the question", lambda: manager.api("GET", f"{letter}/question")[0]["checks"][0]["words"]
    )
    assert not any(find_passage())
    page = school.browser().get(school.base + letter.removeprefix("/api/v1"), timeout=60)
    assert (page.status_code, "breaking glass" in page.text) == (200, False)
    wait_for(
        "the name", lambda: "Tilly" in story.players["police-officer"].api("GET", named)["asked"]
    )
    marks = wait_for("the decision", lambda: manager.api("GET", f"{case}/decision")["marks"])
    assert "hidden-since" in {one["category"] for one in marks}  # It was cleared before.
