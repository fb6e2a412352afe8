"""A data folder in which release 0.4.0 played its whole story opens with nothing lost.

The release is taken from the repository's history, and has the name model. All checks are in one
test, so that the folder is built once however the tests are shared out.
"""

from __future__ import annotations

import re
from dataclasses import replace
from functools import partial
from pathlib import Path
from typing import Any

import pytest

from services.commands.demo.client import wait_for
from services.commands.demo.command import players
from services.commands.demo.review_story import ReviewStory
from tests.builders.redaction.withheld_files import make_photo
from tests.builders.upgrade import whole_story as whole
from tests.builders.upgrade.releases import extract_release, lockgate, play_whole_story, run_site
from tests.builders.upgrade.snapshot import read_answer
from tests.installations import PROJECT, fresh_settings

RELEASE = "bf2a59d7"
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


def list_open_questions(story: ReviewStory, document: str) -> list[str]:
    """The kinds of question that stand between a document and the father."""
    path, query = f"/redaction/api/v1/documents/{document}/risks", {"audience": whole.FATHER}
    asked = story.players["approver"].api("GET", path, params=query)["risks"]
    return [one["kind"] for one in asked if one["open_for"]]


def decide_photograph(story: ReviewStory, document: str, op: str, spots: str) -> None:
    """The officer decides the only page and what was pointed out on it, and submits."""
    officer, path = story.players["redaction-officer"], f"/redaction/api/v1/documents/{document}"
    if found := [one["id"] for one in officer.api("GET", path)["spots"]]:
        officer.api("POST", f"{path}/spots", json={"spots": found, "state": spots})
    change = {"key": f"{document}-{op}", "op": op, "item": f"{document}.v1.0", "page": 1}
    (result,) = officer.api("POST", f"{path}/changes", json={"changes": [change]})["results"]
    assert result["error"] is None
    officer.api("POST", f"{path}/submission")


def release_decided_note(story: ReviewStory) -> str:
    """Take the neighbour out, keep the town, and give the father the note; its id."""
    document = whole.upload_note(story, NOTE)
    decide_row(story, NEIGHBOUR, "take-out")
    decide_row(story, TOWN, "keep", reason="identifies-nobody")
    assert read_states(story, document) == DECIDED
    story.pass_for(document, whole.FATHER)
    wait_for("its release", lambda: document in str(story._items("family-one")))
    return document


@pytest.mark.slow
@pytest.mark.usefixtures("with_model")
@pytest.mark.parametrize(
    "ocr", [False, pytest.param(True, marks=pytest.mark.long)], ids=["without-ocr", "ocr"]
)
def test_the_whole_story_of_the_fourth_release_opens_with_nothing_lost(
    ocr, request: pytest.FixtureRequest, tmp_path: Path
) -> None:
    """Users read what they read, its export verifies, and its rows decide a later document."""
    if not ocr:
        request.getfixturevalue("without_ocr")
    release, export = extract_release(RELEASE, tmp_path), tmp_path / "export"
    settings = fresh_settings(tmp_path / "data")
    assert lockgate(release, settings, "--version").split()[-1] == "0.4.0"
    with run_site(release, settings):
        play_whole_story(release, settings)
        story = whole.resume_story(settings)
        story._of_case("manager", "POST", "seats/name", json=whole.SEAT)
        guests, note = whole.invite_guests(story), whole.withhold_passage(story)
        decided = release_decided_note(story)
        guests_read = [whole.read_as_guest(story, one) for one in guests]
        whole.export_cases(story, release, settings, export)
        published = story.public("reviews")
        before = whole.read_everything(story, lambda _path, answer: answer)
    bundles = [(who, path) for who, path in before if path.endswith("/bundle")]
    assert {who for who, _ in bundles} >= {"reviewer", "family-one", "family-two"}
    assert {key for key, _ in before} >= {"manager", "panel", *whole.RECIPIENTS}
    assert {story._redaction("table"), story._redaction("board")} <= {path for _, path in before}

    lockgate(PROJECT, settings, "migrate")
    with run_site(PROJECT, settings):
        whole.check_nothing_is_lost(story, before)
        assert read_states(story, decided) == DECIDED
        later = whole.upload_note(story, f"{NOTE}\n\nNothing else was recorded on the ward.")
        wait_for("the rows to decide it", lambda: read_states(story, later) == DECIDED)
        assert story.public("reviews") == published
        whole.check_pages(story, note, guests)
        whole.check_export(story, export)
        whole.check_passage_is_the_cases(story, note)
        assert [whole.read_as_guest(story, one) for one in guests] == guests_read
        assert all(read_answer(story.players[w], path) == before[w, path] for w, path in bundles)
    whole.check_account_and_log(release, settings, export, tmp_path / "log")


@pytest.mark.slow
@pytest.mark.usefixtures("without_ocr")
def test_the_upgrade_closes_a_copy_that_shows_what_a_confirmed_row_hides(tmp_path: Path) -> None:
    """It is listed beforehand and its manager told. An old Keep covers only what was approved."""
    release, settings = extract_release(RELEASE, tmp_path), fresh_settings(tmp_path / "data")
    with run_site(release, settings):
        story = ReviewStory(players(settings), lambda _line: None)
        for step in (story.open_case, story.invite, story.fill_register, story.ask_agencies):
            step()
        leaking = whole.upload_note(story, "By noon the brindlewick one was shut.")
        story.pass_for(leaking, whole.FATHER)
        decided = release_decided_note(story)
        whole.upload_note(story, "They moved to Brindlewick.")
        decide_row(story, "Brindlewick", "take-out")
        unseen = whole.upload_note(story, f"The refuge is in {TOWN}.")
        replace(story, documents=[unseen]).decide_redactions()
        assert list_open_questions(story, unseen) == []
        wait_for("its release", lambda: leaking in str(story._items("family-one")))

    lockgate(PROJECT, settings, "migrate")
    for _ in range(2):
        assert re.findall(r"H-\d+", lockgate(PROJECT, settings, "copies-to-close")) == ["H-01"]
    with run_site(PROJECT, settings):
        wait_for("the copy to close", lambda: leaking not in str(story._items("family-one")))
        mails = partial((settings.data_dir / "mail").glob, "*.eml")
        wait_for("the email", lambda: any("copies were closed" in x.read_text() for x in mails()))
        assert decided in str(story._items("family-one"))
        # Each also has a paragraph to decide, if it is approved for him anew.
        assert [len(list_open_questions(story, one)) for one in (decided, unseen)] == [1, 2]


@pytest.mark.slow
@pytest.mark.long
@pytest.mark.usefixtures("without_ocr")
def test_the_upgrade_closes_the_copy_of_a_photograph_that_its_twin_covers(tmp_path: Path) -> None:
    """The release did not open a twin that waited for the second reader, so that showed it all."""
    release, settings = extract_release(RELEASE, tmp_path), fresh_settings(tmp_path / "data")
    with run_site(release, settings):
        story = ReviewStory(players(settings), lambda _line: None)
        for step in (story.open_case, story.invite, story.fill_register, story.ask_agencies):
            step()
        covered, twin = (
            whole.upload_file(story, agency, "house.png", make_photo(1))
            for agency in ("police", "hospital")
        )
        decide_photograph(story, twin, "checked", "left")
        decide_photograph(story, covered, "cover", "covered")
        replace(story, documents=[twin], audiences=[whole.FATHER]).approve()
        wait_for("its release", lambda: twin in str(story._items("family-one")))

    lockgate(PROJECT, settings, "migrate")
    assert re.findall(r"H-\d+", lockgate(PROJECT, settings, "copies-to-close")) == ["H-01"]
    with run_site(PROJECT, settings):
        wait_for("the copy to close", lambda: twin not in str(story._items("family-one")))
