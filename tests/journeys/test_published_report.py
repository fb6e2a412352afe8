"""A Word report of 30 pages, with a cover, footnotes, a table and a genogram, is published."""

import secrets
from datetime import UTC, datetime, timedelta

import pytest
import requests

from services.commands.demo.stories.client import wait_for
from services.commands.demo.stories.judgement import read_copies, redact_the_rest
from services.commands.demo.stories.story import Story
from shared.domain.calendar import local_date
from tests.builders import word_report
from tests.builders.editions.papers import NAME, list_pages, list_tags
from tests.builders.journeys.publications import FINAL, commissioned, publish
from tests.installations import Lockgate, fresh_settings

pytestmark = pytest.mark.long
FAMILY = word_report.Family("Tilly Doyle", "Rebecca Ashworth", "Liam Doyle")
SECONDS = 900  # the verifier reads every page of a paper with a drawn diagram


def publish_report(story: Story) -> tuple[bytes, str]:
    """The public's PDF and web page. The officer keeps the cover's date and leaves the drawings."""
    manager, officer = story.players["manager"], story.players["redaction-officer"]
    path, now = f"/api/v1/cases/{story.case}", datetime.now(UTC)
    plan = {"outcome": "report", "planned_on": str(local_date(now + timedelta(days=1)))}
    manager.api("POST", f"{path}/publication-plan", json=plan)
    report = word_report.build_report(FAMILY)
    made = manager.api("POST", f"{path}/papers?purpose=review-report&name=r.docx", data=report)
    manager.api("POST", f"{path}/draft", json={**FINAL, "file": made["id"]})
    place = f"/redaction/api/v1/documents/{made['id']}"

    def read():
        answer = officer.attempt("GET", place)
        return answer.ok and answer.json()["review"]["state"] == "proposed" and answer.json()

    def is_proved():
        editions = officer.api("GET", place)["editions"]
        assert not [one for one in editions if one["state"] == "blocked"]
        return manager.api("GET", f"{path}/publishing")["sha256"]

    seen = wait_for("proposals", read, SECONDS)
    dates = [one for one in seen["proposals"] if one["category"] == "date"]
    kept = [min(dates, key=lambda one: one["start"])["id"]]
    officer.api("POST", f"{place}/decisions", json={"proposals": kept, "state": "rejected"})
    redact_the_rest(officer, place)
    if spots := [one["id"] for one in seen["spots"]]:
        officer.api("POST", f"{place}/spots", json={"spots": spots, "state": "left"})
    unread = [  # the logo has no words
        {"op": "checked", "item": one["id"], "page": page, "key": secrets.token_hex(16)}
        for one in seen["items"]
        for page in one["unread_pages"]
    ]
    officer.api("POST", f"{place}/changes", json={"changes": unread})
    officer.api("POST", f"{place}/submission")
    second, public = story.players["approver"], {"audiences": ["PUBLIC"]}
    answers = [
        {"risk": one["id"], "reason": "page-confirmed" if one["page"] else "needed-for-learning"}
        for one in second.api("GET", f"{place}/risks", params={"audience": "PUBLIC"})["risks"]
    ]
    if answers:
        second.api("POST", f"{place}/risks", json={**public, "answers": answers})
    read_copies(second, place, ["PUBLIC"])
    second.api("POST", f"{place}/approvals", json=public)
    wait_for("the edition", is_proved, SECONDS)
    copies = {"way": "outside", "sent_on": str(local_date(now - timedelta(days=21)))}
    manager.api("POST", f"{path}/publication-copies", json=copies)
    publish(manager, story.case)
    (review,) = requests.get(f"{manager.base}/public/reviews.json", timeout=60).json()["reviews"]
    pdf, page = (requests.get(manager.base + review[k], timeout=60) for k in ("download", "page"))
    return pdf.content, page.text


def test_a_word_report_is_published_in_the_partnerships_layout(tmp_path):
    """Its pictures are editions of their own, and do not count as attachments."""
    running = Lockgate(fresh_settings(tmp_path / "data"), {"LOCKGATE_PARTNERSHIP_NAME": NAME})
    try:
        story = Story(running.players(), lambda _: None)
        commissioned(story, datetime.now(UTC) - timedelta(days=30))
        pdf, _ = publish_report(story)
    finally:
        running.stop()
    check_report(pdf)


def check_report(pdf: bytes) -> None:
    """It has its cover, its three figures and no name. Its dates have lost only their days."""
    pages, tags = list_pages(pdf), list_tags(pdf)
    assert pages[0].startswith(f"{NAME} {word_report.TITLE} Child A")
    assert pages[0].endswith("November 2026")
    assert [tag for tag, _ in tags].count("Figure") == 3
    said = " ".join(pages) + " ".join(alt for _, alt in tags)
    assert not [one for one in ("Tilly", "Doyle", "Ashworth") if one in said]
    assert "[" not in said
    for date in ("3 March 2025", "17 June 2025", "9 October 2025", "12 January 2026"):
        assert date not in said
        assert date.partition(" ")[2] in said
