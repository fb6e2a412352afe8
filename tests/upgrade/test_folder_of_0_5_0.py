"""A data folder in which release 0.5.0 played its whole story opens with nothing lost.

The release is taken from the repository's history, and has the name model. All checks are in one
test, so that the folder is built once however the tests are shared out.
"""

from dataclasses import dataclass, replace
from functools import partial
from pathlib import Path

import lxml.html
import pytest

from services.commands.demo.stories.client import wait_for
from services.commands.demo.stories.review_story import ReviewStory
from services.redaction.handlers.approving.passages.unasked_copies import OLDER_KINDS
from tests.builders.upgrade import whole_story as whole
from tests.builders.upgrade.decided_rows import check_rows_still_decide, release_decided_note
from tests.builders.upgrade.old_site import OldSite
from tests.builders.upgrade.paragraph_page import decide_paragraphs

RELEASE = "d81e7267"
TO_THE_MANAGER = "Check the copies that relatives have"
DAY, MONTH = "14 October 2026", "October 2026"


@dataclass(frozen=True, slots=True)
class Note:
    """A note of which the second reader shows the father the sentence with "safe and well".

    She leaves out the sentence beside it, and the next paragraph. The release asks nobody about the
    last paragraph, which names only him, and ends with ``DAY``.
    """

    shown: str
    left_out_sentence: str
    left_out_paragraph: str
    unasked: str


RELEASED_BEFORE = Note(
    shown="The baby was safe and well at the clinic.",
    left_out_sentence="A neighbour said that the curtains stayed shut until the evening.",
    left_out_paragraph="The aunt said that she had hidden the spare key under a flowerpot.",
    unasked="brought a blanket to the clinic",
)
APPROVED_AFTER = Note(
    shown="The nurse found the baby safe and well after lunch.",
    left_out_sentence="A lodger said that the boiler had been broken since the winter.",
    left_out_paragraph="The grandmother said that she was saving for a caravan by the sea.",
    unasked="collected a prescription from the clinic",
)


def leave_out_paragraphs(story: ReviewStory, note: Note) -> ReviewStory:
    """Send the note and decide its paragraphs for the father. Return the story of that note."""
    paragraphs = [
        f"{note.shown} {note.left_out_sentence}",
        note.left_out_paragraph,
        f"Daniel Mensah {note.unasked} on {DAY}.",
    ]
    document = whole.upload_note(story, "\n\n".join(paragraphs))
    story_of_note = replace(story, documents=[document], audiences=[whole.FATHER])
    story_of_note.decide_redactions()
    board = f"/redaction/cases/{story.case}/board"
    story.players["manager"].submit(
        board, board, do="give", document=document, audience=whole.FATHER
    )
    decide_paragraphs(story.players["approver"], document, whole.FATHER, "safe and well")
    assert list_open_passages(story_of_note) == []
    return story_of_note


def list_open_passages(story_of_note: ReviewStory) -> list[str]:
    """Return each question about a passage of the note that the release has open for the father."""
    (document,) = story_of_note.documents
    path = f"/redaction/api/v1/documents/{document}/risks"
    asked = story_of_note.players["approver"].api("GET", path, params={"audience": whole.FATHER})
    return [
        risk["id"] for risk in asked["risks"] if risk["open_for"] and risk["kind"] in OLDER_KINDS
    ]


def check_only_the_answer_counts(story_of_note: ReviewStory) -> None:
    """Check that the unasked paragraph is open, for programs and for the officer, and no other."""
    (document,) = story_of_note.documents
    path, query = f"/redaction/api/v1/documents/{document}/passages", {"audience": whole.FATHER}
    listed = story_of_note.players["redaction-officer"].api("GET", path, params=query)["passages"]
    assert [passage["needs_decision"] for passage in listed] == [False, False, True]
    address = f"/redaction/documents/{document}/passages?audience={whole.FATHER}"
    page = lxml.html.fromstring(story_of_note.players["redaction-officer"].open_page(address))
    states = [state.text.strip() for state in page.find_class("record-state")]
    assert states == ["Shown", "Withheld", "Not chosen"]
    today = partial(whole.read_page, story_of_note, "redaction-officer", "/today")
    wait_for("the officer to hear", lambda: "Choose passages for relatives" in today())


def release_to_father(story_of_note: ReviewStory) -> None:
    """Approve the note, showing whatever is still undecided, and wait until he has it."""
    (document,) = story_of_note.documents
    story_of_note.approve()
    wait_for("its release", lambda: document in str(story_of_note._items("family-one")))


def check_fathers_copy(story: ReviewStory, note: Note, *, has_unasked: bool = True) -> None:
    """Check that his bundle has what was shown, with months for days, and nothing left out."""
    text = whole.read_fathers_bundle(story)
    assert note.shown in text
    assert (f"{note.unasked} on [date: {MONTH}]" in text) == has_unasked
    assert (note.unasked in text) == has_unasked
    assert DAY not in text
    for sentence in (note.left_out_sentence, note.left_out_paragraph):
        # Who spoke may have become a label, so only what they said is looked for.
        assert sentence.partition(" said that ")[2] not in text


def close_unasked_copies(story: ReviewStory, released: ReviewStory, listing: str) -> None:
    """Check the manager's list against the administrator's, read a copy, and press the button."""
    manager, (document,) = story.players["manager"], released.documents
    board = lxml.html.fromstring(manager.open_page(f"/redaction/cases/{story.case}/board"))
    [address] = board.xpath("//a[contains(@href, 'unasked-copies')]/@href")
    html = manager.open_page(address)
    page = lxml.html.fromstring(html)
    for row in page.xpath("//tbody/tr"):
        assert row[0].text_content().strip() in listing
    [row] = page.xpath(f"//tr[.//a[contains(@href, '{document}')]]")
    assert row[1].text_content() == "Father A"
    assert RELEASED_BEFORE.unasked in whole.read_page(story, "manager", row.xpath(".//@href")[0])

    reviewers_items = story._items("reviewer")
    [form] = page.xpath("//main//form")
    assert " closed." in manager.send_form(html, form.action, dict(form.form_values()))
    wait_for("it to close", lambda: document not in str(story._items("family-one")))
    assert story._items("reviewer") == reviewers_items
    assert "No relative has such a copy" in manager.open_page(address)


@pytest.mark.slow
@pytest.mark.long
@pytest.mark.usefixtures("with_model")
@pytest.mark.parametrize("ocr", [True, False], ids=["ocr", "without-ocr"])
def test_the_whole_story_of_the_fifth_release_opens_with_nothing_lost(
    ocr, request: pytest.FixtureRequest, tmp_path: Path
) -> None:
    """Users read what they read, left-out paragraphs stay out, and the reports stay published."""
    if not ocr:
        request.getfixturevalue("without_ocr")
    site = OldSite("0.5.0", RELEASE, tmp_path)
    with site.play_whole_story() as story:
        decided_note = release_decided_note(story)
        released_note = leave_out_paragraphs(story, RELEASED_BEFORE)
        release_to_father(released_note)
        check_fathers_copy(story, RELEASED_BEFORE)
        waiting_note = leave_out_paragraphs(story, APPROVED_AFTER)
        reports = whole.download_reports(story)
        site.remember_what_users_read()
    assert {story._redaction("table"), story._redaction("board")} <= site.paths_read
    assert len(reports) == 2

    with site.upgrade(with_listing=True):
        site.check_users_read_the_same()
        check_rows_still_decide(story, decided_note)
        site.check_pages_copies_and_export()
        check_only_the_answer_counts(waiting_note)
        # Today's code makes this copy, from what the second reader decided in the release.
        release_to_father(waiting_note)
        check_fathers_copy(story, RELEASED_BEFORE)
        check_fathers_copy(story, APPROVED_AFTER)

        wait_for("the manager's email", lambda: site.count_emails(TO_THE_MANAGER))
        corrections = site.count_emails("corrected")
        close_unasked_copies(story, released_note, site.listing)
        check_only_the_answer_counts(released_note)
        released_note.decide_paragraphs()
        release_to_father(released_note)
        check_fathers_copy(story, RELEASED_BEFORE, has_unasked=False)
        check_fathers_copy(story, APPROVED_AFTER)
        assert whole.download_reports(story) == reports
    assert site.count_emails(TO_THE_MANAGER) == 1
    assert site.count_emails("corrected") == corrections
    site.check_old_copy_closes()
