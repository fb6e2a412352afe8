"""From the Panel's answer to the public page and a completed recommendation, in Chromium.

The case comes this far, and its documents are redacted, through the API.
"""

from datetime import UTC, datetime, timedelta

import pytest

from services.commands.demo.stories import files
from services.commands.demo.stories.client import wait_for
from services.commands.demo.stories.people import sign_ins
from services.commands.demo.stories.review_story import RECOMMENDATION, TERMS, ReviewStory
from services.commands.demo.stories.story import SEATS
from shared.domain.calendar import LONDON
from tests.browser.cast import Cast
from tests.browser.visitor import Visitor
from tests.builders.notification.mailbox import pages

pytestmark = [pytest.mark.server, pytest.mark.slow, pytest.mark.long]


def days(ahead: int) -> datetime:
    """So many days from now."""
    return (datetime.now(UTC) + timedelta(days=ahead)).astimezone(LONDON)


def answer(person: Visitor, button: str, /, **answers) -> None:
    """Fill in a form by the names of its fields, and send it; a tuple is what to tick."""
    for name, value in answers.items():
        if isinstance(value, datetime):
            person.day(name, value)
        elif isinstance(value, tuple):
            for one in value:
                person.page.check(f"main input[name='{name}'][value='{one}']")
        else:
            person.fill(**{name: value})
    person.press(button)
    assert not person.page.title().startswith("Error"), person.page.inner_text("main")
    person.look(f"after {button}")


class Review:
    """The people at their browsers, and the story that stands in for redaction."""

    def __init__(self, story: ReviewStory, people: Cast) -> None:
        self.story, self.people, self.ids = story, people, story.people

    def task(self, key: str, title: str) -> Visitor:
        """Somebody opens a task from the review's list."""
        person = self.people(key)
        person.page.goto(f"/cases/{self.story.case}/review")
        person.look("review tasks")
        person.follow(title)
        return person

    def on_record(self, rest: str):
        """What the manager's program reads."""
        return self.story.players["manager"].api("GET", f"/api/v1/cases/{self.story.case}/{rest}")


@pytest.fixture
def review(without_ocr, lockgate, browser) -> Review:
    """A case whose pack, which commissions a local review, is with the Panel."""
    story = ReviewStory(lockgate.players(), lambda _: None)
    for step in (
        story.open_case, story.invite, story.fill_register, story.ask_agencies,
        story.write_decision, story.sign_decision, story.wait_for_receipt, story.begin,
    ):  # fmt: skip
        step()
    return Review(story, Cast(browser, lockgate.settings.base_url, sign_ins(lockgate.settings)))


def test_from_the_panels_answer_to_publication_and_learning(review):
    """Each person does their steps from the task list, and every page is sound."""
    for stage in (_answer, _agree_terms, _appoint, _hand_in, _check_facts, _publish, _learn):
        stage(review)
    review.people.saw_no_fault()


def _answer(review: Review) -> None:
    review.people("panel").navigate("Rapid reviews")
    panel = review.task("panel", "The Panel's answer")
    panel.press("Record the answer")
    panel.refuses("answer", says="Choose")
    answer(panel, "Record the answer", answer=("agree",), answered_on=days(0))


def _agree_terms(review: Review) -> None:
    manager = review.task("manager", "Terms of reference")
    manager.follow("Write the terms")
    period = {"period_from": days(-400), "period_to": days(-70)}
    answer(manager, "Save and ask for agreement", **TERMS | period)
    for key in SEATS:
        answer(review.task(key, "Terms of reference"), "Save your answer", answer=("agree",))
    manager.page.reload()
    answer(manager, "Send for redaction")
    review.story.pass_for(review.on_record("terms")["document"], "REVIEWER")


def _appoint(review: Review) -> None:
    manager = review.task("manager", "Appoint a reviewer")
    chosen = {"person": (review.ids["reviewer"],), "independent": ("yes",), "conflicts": ("none",)}
    answer(manager, "Appoint the reviewer", **chosen)
    review.task("manager", "Correspondence with national bodies").reads("Ofsted")
    review.task("manager", "Check progress and quality")
    answer(manager, "Record the check", on_time=("yes",), quality=("yes",))
    review.people("reviewer").navigate("Your reviews")
    reviewer = review.task("reviewer", "Meetings and practitioner events")
    event = {"sort": ("practitioner-event",), "held_at": days(-1), "purpose": "To listen."}
    answer(reviewer, "Save the meeting", **event)


def _hand_in(review: Review) -> None:
    reviewer = review.task("reviewer", "Upload a draft")
    report = {"name": "report.docx", "mimeType": "application/zip", "buffer": files.report()}
    reviewer.page.set_input_files("main input[type=file]", report)
    answer(reviewer, "Upload the draft", stage=("final",), holds=("improvements", "reasons"))
    (draft,) = review.on_record("draft")
    review.story.pass_for(draft["values"]["file"], "PARTNER", "PUBLIC")


def _check_facts(review: Review) -> None:
    request = review.story.requests["hospital"]
    manager = review.task("manager", "Ask agencies to check the facts")
    manager.reload_until("Ask the agencies")
    answer(manager, "Ask the agencies", draft=("1",), agencies=(request,), by=days(14))
    officer = review.people("hospital-officer")
    officer.page.goto(f"/requests/{request}/draft-comment")
    answer(officer, "Send the comment", draft=("1",), words="The visit was made by a nurse.")
    reviewer = review.task("reviewer", "Answers to comments")
    reviewer.reload_until("The visit was made by a nurse.")
    reviewer.page.locator("main input[name=to]").first.check()
    answer(reviewer, "Send the answer", result=("changed",), words="Corrected, thank you.")
    officer.reload_until("Corrected, thank you.")


def _publish(review: Review) -> None:
    manager = review.task("manager", "Plan the publication")
    answer(manager, "Save the plan", outcome=("report",), planned_on=days(1))
    wait_for("the public's copy", lambda: review.on_record("publishing")["sha256"])
    review.task("manager", "Publish the review").reads("Send copies of this version")
    review.task("manager", "Send copies before publication")
    answer(manager, "Confirm the copies", way=("outside",), sent_on=days(-21))
    review.task("manager", "Publish the review")
    manager.press("Preview and publish")
    manager.look("preview of the publication")
    manager.reads("was often hungry")
    with manager.page.expect_navigation():
        manager.page.get_by_role("button", name="Continue to the changes").click()
    manager.look("changes before publishing")
    manager.reads("was often hungry")
    with manager.page.expect_navigation():
        manager.page.get_by_role("button", name="Continue to publish").click()
    answer(manager, "Publish now", checks=("agreed", "legal", "family"))
    anybody = review.people.comes("anybody")
    anybody.page.goto("/public/reviews")
    anybody.look("public reviews")
    with anybody.page.expect_navigation():
        anybody.page.locator("main h2 a").click()
    anybody.look("public review")
    anybody.reads("was often hungry")
    read = " ".join(pages(anybody.download("Download")))
    assert "was often hungry" in read
    assert not any(name in read for name in ("Tilly", "Doyle", "Rebecca", "Ashworth"))


def _learn(review: Review) -> None:
    manager = review.task("manager", "Recommendations")
    owned = {"owner": (review.ids["school-officer"],), "due": days(90)}
    answer(manager, "Save the recommendation", **RECOMMENDATION | owned)
    owner = review.people("school-officer")
    owner.navigate("Recommendations")
    owner.reload_until(RECOMMENDATION["what"])
    owner.follow("Read and update", "own recommendation")
    answer(owner, "Save", state=("done",), evidence="The audit is done.", impact="Help is quicker.")
    manager.navigate("Dashboard")
    assert review.on_record("recommendation-progress")[-1]["values"]["state"] == "done"
