"""From three agencies' tables to a reviewer's and a relative's chronology, in Chromium.

The case is opened, and its documents are redacted, through the API.
"""

import io

import pytest
from docx import Document
from openpyxl import load_workbook

from services.commands.demo.stories import files
from services.commands.demo.stories.client import wait_for
from services.commands.demo.stories.people import sign_ins
from services.commands.demo.stories.story import Story
from tests.browser.cast import Cast
from tests.builders.notification.mailbox import pages

pytestmark = [pytest.mark.server, pytest.mark.long]


def _hospital_with_a_sentence():
    document, out = Document(io.BytesIO(files.hospital_chronology())), io.BytesIO()
    document.add_paragraph("A letter about Tilly was sent on 2 October 2026.")
    document.save(out)
    return out.getvalue()


SENT = {
    "police": ("incidents.csv", files.police_chronology),
    "hospital": ("events.docx", _hospital_with_a_sentence),
    "school": ("chronology.xlsx", files.school_chronology),
}
WITHHELD = "rang about shouting in the house"
HIDDEN_FROM_FATHER = (
    "shouting", "Tilly", "Margaret", "pisode", "14/03/2021", "March 2021", "2021-03",
)  # fmt: skip
"""He reads a record's days as they are written, but not the child's date of birth."""
INCIDENT = ".chronology-timeline__incident"


def test_three_chronologies_are_merged_read_marked_and_exported(without_ocr, lockgate, browser):
    """Every page on the way is sound, and a relative gets nothing that is withheld from him."""
    story = Story(lockgate.players(), lambda _: None, audiences=("REVIEWER", "FAMILY:Father A"))
    for step in (story.open_case, story.invite, story.fill_register):
        step()
    story.players["manager"].api(
        "POST",
        f"/api/v1/cases/{story.case}/requests",
        json={
            "agencies": [story.agencies[key] for key in SENT],
            "asked": "Please send your chronology.",
            "return_types": ["chronology"],
        },
    )
    story.ask_agencies()
    people = Cast(browser, lockgate.settings.base_url, sign_ins(lockgate.settings), strict=True)
    for stage in (_upload, _confirm, _redact, _review, _as_a_relative):
        stage(story, people)
    people.saw_no_fault()


def _upload(story, people):
    for agency, (name, make) in SENT.items():
        officer = people(f"{agency}-officer")
        officer.page.goto(f"/requests/{story.requests[agency]}")
        file = {"name": name, "mimeType": "application/octet-stream", "buffer": make()}
        officer.page.set_input_files("main input[type=file]", file)
        officer.press("Send")
        officer.reads("See what was understood")
        link = officer.page.get_by_role("link", name="See what was understood")
        story.documents.append(link.get_attribute("href").split("/")[3])
    officer = people("hospital-officer")
    officer.reads("4 rows read, 2 to mend")
    officer.look("request with a chronology")
    empty = load_workbook(io.BytesIO(officer.download("Download an empty chronology")))
    assert empty.active["A1"].value == "Date (day first)"
    officer.follow("See what was understood")
    officer.reads("31/06/2026: Tilly was not brought to a review.")
    officer.page.goto(f"/redaction/documents/{story.documents[0]}/chronology")
    assert "Tilly" not in officer.page.content()  # another agency's


def _confirm(story, people):
    manager = people("manager")
    manager.page.goto(f"/cases/{story.case}")
    manager.reads("Add 3 documents to the chronology")
    manager.follow("Open the integrated chronology", "nothing confirmed")
    manager.follow("Add documents to the chronology", "agencies chronologies")
    manager.follow("Check and confirm", "columns")
    manager.page.select_option("#column-1-2", "notes")
    manager.press("Confirm the columns")
    manager.refuses("table-1", says="choose the column that holds the date")
    manager.page.select_option("#column-1-2", "date")
    manager.press("Confirm the columns")
    for _ in range(2):
        manager.follow("Check and confirm", "more columns")
        manager.press("Confirm the columns")
    manager.follow("Open the integrated chronology", "with names")
    manager.reads("10 rows")
    manager.follow("H-01, row 4", "source with names")
    manager.reads("Tilly stayed on the ward.")


def _redact(story, people):
    officer, place = (
        story.players["redaction-officer"],
        f"/redaction/documents/{story.documents[0]}",
    )
    asked = {"what": "words", "first": WITHHELD, "audience": "FAMILY", "reason": "informant"}
    officer.submit(f"{place}/withhold", f"{place}/withhold", **asked)
    story.decide_redactions()
    story.approve()
    for key in ("reviewer", "family-one"):
        asked = f"/redaction/api/v1/cases/{story.case}/chronology"
        wait_for("rows", lambda k=key, a=asked: story.players[k].api("GET", a)["total"] == 10)


def _open(person, link):
    person.page.goto("/library/")
    person.page.locator("main a[href*='/bundles/rel']").first.click()
    person.page.goto(person.page.url.split("/read/")[0])
    person.follow(link, "chronology")


def _review(story, people):
    reviewer = people("reviewer")
    _open(reviewer, "Open the integrated chronology")
    reviewer.reads(WITHHELD)
    reviewer.reads("was sent on 2 October 2026")
    for tab, says in (
        ("Timeline", "Events by period and agency"),
        ("Likely duplicates", "1 likely duplicate"),
        ("Gaps", "Ambulance service"),
    ):
        reviewer.follow(tab)
        reviewer.reads(says)
    reviewer.follow("Events")
    reviewer.page.get_by_text("Filter the events").click()
    reviewer.page.select_option("#agency", "Health")
    reviewer.fill(words="ward", **{"from": "November 2026"})
    reviewer.press("Apply the filter")
    reviewer.reads("1 of 10 rows")
    reviewer.look("filtered")
    reviewer.follow("H-01, row 4", "source")
    assert "[Child A] stayed on the ward" in reviewer.page.text_content("main")
    reviewer.page.go_back()
    reviewer.follow("Add a note or cite")
    reviewer.page.get_by_label("A new episode").check()
    reviewer.fill(note="Who visited?")
    reviewer.press("Save")
    reviewer.follow("Clear the filter", "marked")
    sheet = load_workbook(io.BytesIO(reviewer.download("Spreadsheet"))).worksheets[0]
    rows = list(sheet.iter_rows(min_row=2, values_only=True))
    assert [rows[0][0], *(row[0].date().isoformat() for row in rows[1:3])] == [
        "2026-03",
        "2026-05-03",
        "2026-09-07",
    ]
    assert rows[8][7] == "Key practice episode 1; Action taken: Scan arranged"
    reviewer.follow("Key practice episodes")
    reviewer.reads("key practice episode 1 (H-01, row 4)")
    reviewer.follow("Timeline", "timeline with an episode")
    assert reviewer.page.locator(INCIDENT).count() == 1
    reviewer.page.get_by_role("link", name="Zoom in on 15 November").click()
    reviewer.look("timeline zoomed")
    reviewer.reads("19 November 2026")


def _as_a_relative(story, people):
    father = people("family-one")
    _open(father, "See what happened, in date order")
    shown = father.page.inner_text("main")
    printed = " ".join(pages(father.download("PDF")))
    rows = father.download("CSV").decode()
    for text, day in (
        (shown, "12 November 2026"),
        (printed, "12 November 2026"),
        (rows, "2026-11-12"),
    ):
        words = " ".join(text.split())
        assert "[Withheld]" in words
        assert day in words
        assert [one for one in HIDDEN_FROM_FATHER if one in words] == []
    father.follow("Timeline", "relatives timeline")
    assert not father.page.locator(INCIDENT).count()
