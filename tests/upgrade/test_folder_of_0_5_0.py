"""A data folder in which release 0.5.0 played its whole story opens with nothing lost.

The release is taken from the repository's history, and has the name model. All checks are in one
test, so that the folder is built once however the tests are shared out.
"""

from __future__ import annotations

import io
from dataclasses import dataclass, replace
from pathlib import Path

import pypdf
import pytest
import requests

from services.commands.demo.client import wait_for
from services.commands.demo.review_story import ReviewStory
from tests.builders.upgrade import whole_story as whole
from tests.builders.upgrade.decided_rows import check_rows_still_decide, release_decided_note
from tests.builders.upgrade.old_site import OldSite

RELEASE = "d81e7267"


@dataclass(frozen=True, slots=True)
class Note:
    """A note of which the father gets one sentence, by the demo's rule of "safe and well".

    The second reader leaves out the sentence beside it, and the next paragraph.
    """

    shown: str
    left_out_sentence: str
    left_out_paragraph: str


RELEASED_BEFORE = Note(
    shown="The baby was safe and well at the clinic.",
    left_out_sentence="A neighbour said that the curtains stayed shut until the evening.",
    left_out_paragraph="The aunt said that she had hidden the spare key under a flowerpot.",
)
APPROVED_AFTER = Note(
    shown="The nurse found the baby safe and well after lunch.",
    left_out_sentence="A lodger said that the boiler had been broken since the winter.",
    left_out_paragraph="The grandmother said that she was saving for a caravan by the sea.",
)


def leave_out_paragraphs(story: ReviewStory, note: Note) -> ReviewStory:
    """Send the note and decide its paragraphs for the father. Return the story of that note."""
    text = f"{note.shown} {note.left_out_sentence}\n\n{note.left_out_paragraph}"
    document = whole.upload_note(story, text)
    story_of_note = replace(story, documents=[document], audiences=[whole.FATHER])
    story_of_note.decide_redactions()
    story_of_note.decide_paragraphs()
    return story_of_note


def release_to_father(story_of_note: ReviewStory) -> None:
    """Approve the note, showing whatever is still asked about, and wait until he has it."""
    (document,) = story_of_note.documents
    story_of_note.approve()
    wait_for("its release", lambda: document in str(story_of_note._items("family-one")))


def check_fathers_copy(story: ReviewStory, note: Note) -> None:
    """Check that his bundle has the sentence that was shown, and neither that was left out."""
    father = story.players["family-one"]
    (release,) = father.api("GET", "/library/api/v1/releases")
    bundle = father.call("GET", f"/library/api/v1/releases/{release['id']}/bundle.pdf").content
    pages = pypdf.PdfReader(io.BytesIO(bundle)).pages
    text = " ".join(word for page in pages for word in page.extract_text().split())
    assert note.shown in text
    for sentence in (note.left_out_sentence, note.left_out_paragraph):
        # Who spoke may have become a label, so only what they said is looked for.
        assert sentence.partition(" said that ")[2] not in text


def download_reports(story: ReviewStory) -> list[bytes]:
    """Return each published report, as somebody gets it from its page without signing in."""
    base = story.players["manager"].base
    reports = []
    for review in story.public("reviews"):
        page = requests.get(base + review["page"], timeout=60)
        assert review["download"] in page.text
        report = requests.get(base + review["download"], timeout=60)
        assert report.content.startswith(b"%PDF")
        reports.append(report.content)
    return reports


@pytest.mark.slow
@pytest.mark.usefixtures("with_model")
@pytest.mark.parametrize(
    "ocr", [True, pytest.param(False, marks=pytest.mark.long)], ids=["ocr", "without-ocr"]
)
def test_the_whole_story_of_the_fifth_release_opens_with_nothing_lost(
    ocr, request: pytest.FixtureRequest, tmp_path: Path
) -> None:
    """Users read what they read, left-out paragraphs stay out, and the reports stay published."""
    if not ocr:
        request.getfixturevalue("without_ocr")
    site = OldSite("0.5.0", RELEASE, tmp_path)
    with site.play_whole_story() as story:
        decided_note = release_decided_note(story)
        release_to_father(leave_out_paragraphs(story, RELEASED_BEFORE))
        check_fathers_copy(story, RELEASED_BEFORE)
        waiting_note = leave_out_paragraphs(story, APPROVED_AFTER)
        reports = download_reports(story)
        site.remember_what_users_read()
    assert {story._redaction("table"), story._redaction("board")} <= site.paths_read
    assert len(reports) == 2

    with site.upgrade():
        site.check_users_read_the_same()
        check_rows_still_decide(story, decided_note)
        site.check_pages_copies_and_export()
        # Today's code makes this copy, from what the second reader decided in the release.
        release_to_father(waiting_note)
        check_fathers_copy(story, RELEASED_BEFORE)
        check_fathers_copy(story, APPROVED_AFTER)
        assert download_reports(story) == reports
