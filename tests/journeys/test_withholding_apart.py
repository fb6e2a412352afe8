"""A withheld passage holds for the whole case with the services apart, on real servers."""

import secrets

import pytest

from services.commands.demo.stories.client import wait_for
from services.commands.demo.stories.judgement import read_copies
from services.commands.demo.stories.story import READERS, Story
from tests.builders.journeys.fathers import DISCLOSURE, B, read_by
from tests.builders.redaction.withholding import words_of


@pytest.mark.server
@pytest.mark.long
@pytest.mark.usefixtures("without_ocr")
@pytest.mark.parametrize("installation", ["apart"], indirect=True)
def test_a_passage_withheld_later_leaves_the_copy_that_a_father_already_has(installation):
    """His copy is withdrawn, and comes back without it once the second reader has read it."""
    story = Story(installation.players(), lambda _: None, audiences=(B,))
    for step in (story.open_case, story.invite, story.fill_register, story.ask_agencies):
        step()
    story.documents.append(story._send("school", "a.txt", f"Good term. {DISCLOSURE}".encode()))
    story.decide_redactions()
    story.approve()
    father = story.players[next(key for key, audience in READERS.items() if audience == B)]
    assert "locked door" in words_of(read_by(father)[1])

    officer, approver = story.players["redaction-officer"], story.players["approver"]
    later = story._send("police", "b.txt", DISCLOSURE.encode())
    place = f"/redaction/api/v1/documents/{later}"
    (item,) = wait_for("the reading", lambda: officer.attempt("GET", place).json().get("items"))
    change = {
        "key": secrets.token_hex(8), "op": "withhold", "item": item["id"], "end": len(DISCLOSURE),
        "audiences": [B], "reason": "disclosure",
    }  # fmt: skip
    (done,) = officer.api("POST", f"{place}/changes", json={"changes": [change]})["results"]
    assert "withdrawn: E-01" in done["reach"]["said"]
    wait_for(
        "the withdrawal", lambda: not father.api("GET", "/library/api/v1/releases")[0]["items"]
    )

    first = f"/redaction/api/v1/documents/{story.documents[0]}"
    early = approver.attempt("POST", f"{first}/approvals", json={"audiences": [B]})
    assert early.json()["code"] == "passages-unconfirmed"
    read_copies(approver, first, [B])
    approver.api("POST", f"{first}/approvals", json={"audiences": [B]})
    _, file, page = read_by(father)
    assert "Good term. [Withheld]" in words_of(file)
    assert "locked door" not in words_of(file) + page
