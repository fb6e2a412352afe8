"""Every passage is in an event, or is told of and can be added. The records are model-written."""

import io
from email.message import EmailMessage

import lxml.html
import pytest
from docx import Document

from tests.builders.chronologies import as_docx
from tests.builders.redaction.chronology import API, HEADINGS, HEALTH, HERE, MOTHER, REVIEWER, Case
from tests.builders.redaction.room import CASE, OFFICER
from tests.builders.redaction.site import MANAGER, make_site

pytestmark = pytest.mark.slow

COLUMNS_PAGE = "/documents/doc-p/chronology/columns"
DISCLOSURE = "She told the cook that nobody is home at night."
THREAD = f"""Please see the messages below.

-----Original Message-----
Sent: 04 March 2016 11:20
Subject: RE: Lunch

{DISCLOSURE}

I have written it in the book.

-----Original Message-----
Sent: 02 March 2016 09:05
Subject: Lunch

She has had no lunch all week.
"""
LOG = [
    "#Record 17 of 01/02/2016: noise",
    "22:10 A call was taken about shouting.",
    "22:40 The house was quiet.",
    "#Record 52 of 06/03/2016: assault",
    "08:15 A woman came to the desk.",
    "09:30 A man was bailed until 28 April 2016.",
    "11:00 The school was told.",
    "14/03/2016 The statement was withdrawn.",
    "21/03/2016 The case was closed.",
]


@pytest.fixture
def case(make_database, clock):
    """A case without documents."""
    return Case(make_site(make_database, clock, really_prove=True))


def send_thread(case):
    """An email arrives that quotes two earlier ones."""
    mail = EmailMessage()
    mail["From"], mail["Subject"] = "office@example.org", "FW: Lunch"
    mail["Date"] = "Mon, 07 Mar 2016 15:00:00 +0000"
    mail.set_content(THREAD)
    case.send("doc-p", [], "police", saved=lambda _: mail.as_bytes())


def send_log(case):
    """A log arrives whose timed entries stand under dated headings."""
    document, out = Document(), io.BytesIO()
    for text in LOG:
        document.add_paragraph(text.lstrip("#"), "Heading 2" if text[0] == "#" else None)
    document.save(out)
    case.send("doc-p", [], "police", saved=lambda _: out.getvalue())


def list_offered(case, query=""):
    """Return the words beside each box on the officer's page, by the box's value."""
    page = lxml.html.fromstring(case.site.browser(OFFICER).get(COLUMNS_PAGE + query))
    boxes = page.xpath("//input[@name='take']")
    return {box.get("value"): " ".join(box.getparent().text_content().split()) for box in boxes}


def tick(case, *openings, **answers):
    """The manager ticks the lines that begin with these words, and confirms."""
    lines = [line for line, words in list_offered(case).items() if words.startswith(openings)]
    case.confirm("doc-p", take=lines, **answers)


def count_left(case, person):
    """Return how many passages the reader is told are in no event."""
    return sum(file["passages"] for file in case.ask(person).json.get("incomplete", ()))


def test_an_undated_passage_is_told_of_listed_and_offered(case):
    """The manager and the reviewer are told the same, until it is added."""
    parts = [[HEADINGS, *HEALTH[:2]], DISCLOSURE, "Amelia Okafor was born on 03/04/2012."]
    case.send("doc-p", [], "police", saved=lambda _: as_docx(parts))
    case.confirm("doc-p")
    case.share("doc-p")
    assert count_left(case, REVIEWER) == count_left(case, MANAGER) == len(list_offered(case)) == 2
    assert DISCLOSURE in case.site.browser(REVIEWER).get(HERE)

    tick(case, "She told", "Amelia")
    assert count_left(case, REVIEWER) == 0


def test_a_passage_that_is_withheld_from_the_reviewer_is_not_counted(case):
    """Her copy has only its mark."""
    parts = [[HEADINGS, *HEALTH[:2]], DISCLOSURE]
    case.send("doc-p", [], "police", saved=lambda _: as_docx(parts))
    case.confirm("doc-p")
    case.withhold("doc-p", DISCLOSURE, audience="REVIEWER")
    case.share("doc-p")
    assert len(case.rows(REVIEWER)) == 2
    assert not {"incomplete", "listed"} & case.ask(REVIEWER).json.keys()


def test_a_ticked_message_takes_its_body(case):
    """The email's other header lines are still in no event, and the reviewer is told so."""
    send_thread(case)
    tick(case, "Date", "-----", **{"table-1": "no"})
    case.share("doc-p")

    first, second, third = case.rows(REVIEWER)
    assert [row["date"] for row in (first, second, third)] == [
        f"2016-03-0{day}" for day in (2, 4, 7)
    ]
    assert first["event"].endswith("\nShe has had no lunch all week.")
    assert second["event"].endswith(f"\n{DISCLOSURE}\nI have written it in the book.")
    assert third["event"] == "Please see the messages below."
    assert len(case.rows(REVIEWER, words="cook")) == 1
    assert count_left(case, REVIEWER) == 2
    for kind in ("csv", "xlsx", "pdf"):
        answer = case.ask(REVIEWER, path=f"{API}/download", query_string={"type": kind})
        assert answer.status_code == 200


def test_a_message_that_is_not_ticked_goes_under_no_other_date(case):
    """It stays among the passages that are in no event."""
    send_thread(case)
    tick(case, "Date", **{"table-1": "no"})
    assert [row["event"] for row in case.rows(MANAGER)] == ["Please see the messages below."]
    assert count_left(case, MANAGER) == 7


def test_what_is_withheld_of_a_message_does_not_come_back_in_its_event(case):
    """A mark stands for the passage, and a withheld date dates nothing."""
    send_thread(case)
    tick(case, "Date", "-----", **{"table-1": "no"})
    case.withhold("doc-p", DISCLOSURE)
    case.withhold("doc-p", "02 March 2016 09:05")
    case.share("doc-p")
    rows = case.rows(MOTHER)
    assert [row["date"] for row in rows] == ["2016-03-04", "2016-03-07", "[Withheld]"]
    assert rows[0]["event"].endswith("Lunch\n[Withheld]\nI have written it in the book.")
    assert case.rows(MOTHER, words="cook") == []


def test_the_officer_is_led_to_dated_messages_until_she_has_answered(case):
    """She may answer that none is an event. Another document's confirmation is no answer."""
    send_thread(case)
    case.send("doc-q", HEALTH, "police")
    case.confirm("doc-q")
    officer, board = case.site.browser(OFFICER), f"/cases/{CASE}/board"
    assert "1 document to add" in officer.get(board)
    assert officer.get(f"{HERE}/files").count("Not in the chronology yet") == 1

    tick(case, "Nothing", **{"table-1": "no"})
    case.confirm("doc-q")
    assert " to add" not in officer.get(board)


def test_a_logs_timed_entries_are_offered_and_go_with_their_ticked_heading(case):
    """That holds also for a heading which is already the title of later rows."""
    send_log(case)
    case.confirm("doc-p")
    offered = " ".join(list_offered(case).values())
    assert all(text.lstrip("#") in offered for text in LOG[:7])
    assert "also adds the 3 passages" in offered
    assert count_left(case, MANAGER) == 6

    tick(case, "Record")
    first, second, *_ = case.rows(MANAGER)
    assert (first["date"], first["event"]) == ("2016-02-01", "\n".join(LOG[:3])[1:])
    assert (second["date"], second["event"]) == ("2016-03-06", "\n".join(LOG[3:7])[1:])
    assert count_left(case, MANAGER) == 0


def test_a_date_that_a_sentence_mentions_dates_no_other_passage(case):
    """The school was not told on the day when bail ended."""
    send_log(case)
    tick(case, "09:30")
    assert "The school was told" not in str(case.rows(MANAGER))


def test_a_letters_ticked_date_takes_the_letter(case):
    """The date is written once, in the column that follows each reader's form of dates."""
    case.send("doc-p", [], "police", saved=lambda _: as_docx(["9 March 2016", DISCLOSURE]))
    tick(case, "9 March")
    assert [(row["date"], row["event"]) for row in case.rows(MANAGER)] == [
        ("2016-03-09", DISCLOSURE)
    ]


def test_the_officer_can_reach_every_passage_of_a_long_document(case):
    """The page begins with 200 of them."""
    parts = [[HEADINGS, *HEALTH[:2]], *(f"This is remark {number}." for number in range(205))]
    case.send("doc-p", [], "police", saved=lambda _: as_docx(parts))
    assert "lines=all" in case.site.browser(OFFICER).get(COLUMNS_PAGE)
    assert len(list_offered(case, "?lines=all")) == 205
