"""A data folder in which release 0.4.0 played its whole story opens with nothing lost.

The release is taken from the repository's history, and has the name model. All checks are in one
test, so that the folder is built once however the tests are shared out.
"""

from dataclasses import replace
from functools import partial
from pathlib import Path

import pytest

from services.commands.demo.command import players
from services.commands.demo.stories.client import wait_for
from services.commands.demo.stories.review_story import ReviewStory
from tests.builders.redaction.withheld_files import make_photo
from tests.builders.upgrade import whole_story as whole
from tests.builders.upgrade.decided_rows import (
    TOWN,
    check_rows_still_decide,
    decide_row,
    release_decided_note,
)
from tests.builders.upgrade.old_site import OldSite
from tests.builders.upgrade.releases import (
    extract_release,
    list_documents_to_close,
    lockgate,
    run_site,
)
from tests.installations import PROJECT, fresh_settings

RELEASE = "bf2a59d7"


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


@pytest.mark.slow
@pytest.mark.long
@pytest.mark.usefixtures("with_model")
@pytest.mark.parametrize("ocr", [False, True], ids=["without-ocr", "ocr"])
def test_the_whole_story_of_the_fourth_release_opens_with_nothing_lost(
    ocr, request: pytest.FixtureRequest, tmp_path: Path
) -> None:
    """Users read what they read, its export verifies, and its rows decide a later document."""
    if not ocr:
        request.getfixturevalue("without_ocr")
    site = OldSite("0.4.0", RELEASE, tmp_path)
    with site.play_whole_story() as story:
        decided_note = release_decided_note(story)
        site.remember_what_users_read()
    assert {story._redaction("table"), story._redaction("board")} <= site.paths_read

    with site.upgrade():
        site.check_users_read_the_same()
        check_rows_still_decide(story, decided_note)
        site.check_pages_copies_and_export()
    site.check_old_copy_closes()


@pytest.mark.long
@pytest.mark.usefixtures("without_ocr")
def test_the_upgrade_closes_a_copy_that_shows_what_a_confirmed_row_hides(tmp_path: Path) -> None:
    """It is listed beforehand and its manager told. An old Keep covers only what was approved."""
    release, settings = extract_release(RELEASE, tmp_path), fresh_settings(tmp_path / "data")
    with run_site(release, settings):
        story = whole.AnyReleaseStory(players(settings), lambda _line: None)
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
        assert list_documents_to_close(settings) == ["H-01"]
    with run_site(PROJECT, settings):
        wait_for("the copy to close", lambda: leaking not in str(story._items("family-one")))
        mails = partial((settings.data_dir / "mail").glob, "*.eml")
        wait_for("the email", lambda: any("copies were closed" in x.read_text() for x in mails()))
        assert decided in str(story._items("family-one"))
        # The Keep covers what was approved for him, and is a question in the other.
        assert [len(list_open_questions(story, one)) for one in (decided, unseen)] == [0, 1]


@pytest.mark.slow
@pytest.mark.long
@pytest.mark.usefixtures("without_ocr")
def test_the_upgrade_closes_the_copy_of_a_photograph_that_its_twin_covers(tmp_path: Path) -> None:
    """The release did not open a twin that waited for the second reader, so that showed it all."""
    release, settings = extract_release(RELEASE, tmp_path), fresh_settings(tmp_path / "data")
    with run_site(release, settings):
        story = whole.AnyReleaseStory(players(settings), lambda _line: None)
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
    assert list_documents_to_close(settings) == ["H-01"]
    with run_site(PROJECT, settings):
        wait_for("the copy to close", lambda: twin not in str(story._items("family-one")))
