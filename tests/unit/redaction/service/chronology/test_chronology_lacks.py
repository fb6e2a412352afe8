"""The chronology says what it lacks, guesses no sighting, and repeats no needless title."""

import io
from email.message import EmailMessage

import lxml.html
import pytest
from openpyxl import load_workbook

from services.redaction.chronology.titles import says_only_whose
from tests.builders.chronologies import REGISTER, as_docx
from tests.builders.notification.mailbox import pages
from tests.builders.redaction.chronology import API, HEADINGS, HEALTH, HERE, MOTHER, REVIEWER, Case
from tests.builders.redaction.room import CASE, OFFICER
from tests.builders.redaction.site import MANAGER, make_site

pytestmark = pytest.mark.slow

LETTER = ["The family moved house in the spring."]
NOTES = [f"{day} March 2016: A visit was made to the house." for day in (1, 8, 15, 22)]
LATER_CALL = "Somebody rang on 9 March 2016 about shouting."


@pytest.fixture
def case(make_database, clock):
    """A case with one agency's confirmed table."""
    case = Case(make_site(make_database, clock, really_prove=True))
    case.send("doc-h", HEALTH)
    case.confirm("doc-h")
    return case


def send_parts(case, document, agency, parts):
    """An agency sends a Word file of these paragraphs and tables."""
    case.send(document, [], agency, saved=lambda _: as_docx(parts))


def list_incomplete(case, person, **asked):
    """Return what the API says that each incomplete file gave."""
    answer = case.ask(person, query_string=asked).json
    return {file["reference"]: file["gave"] for file in answer.get("incomplete", ())}


def read_notice(case, person):
    """Return the words in which the page says what it leaves out."""
    page = lxml.html.fromstring(case.site.browser(person).get(HERE))
    return " ".join(" ".join(page.xpath("//*[@id='lacks']//text()")).split())


def read_downloads(case, person, **asked):
    """Return the words of the three downloads."""
    csv, book, pdf = (
        case.ask(person, path=f"{API}/download", query_string={"type": kind, **asked}).data
        for kind in ("csv", "xlsx", "pdf")
    )
    cells = [list(sheet.values) for sheet in load_workbook(io.BytesIO(book))]
    return [csv.decode(), repr(cells), " ".join(" ".join(pages(pdf)).split())]


def test_a_recipient_is_told_of_her_own_documents_and_of_no_other(case):
    """The page and each unfiltered download name hers, until it is taken back."""
    send_parts(case, "doc-p", "police", LETTER)
    send_parts(case, "doc-s", "school", NOTES)
    case.site.accept_paper("doc-own", as_docx(LETTER))
    case.share("doc-h", "doc-p", "doc-own")
    case.site.through("doc-s")

    for person in (REVIEWER, MOTHER):
        assert list_incomplete(case, person) == {"doc-p": "none"}
        assert "It has no events from: doc-p (Police) Open this" in read_notice(case, person)
    for words in read_downloads(case, REVIEWER):
        assert words.count("No events from this document") == 1
        assert "doc-p" in words
    for words in read_downloads(case, REVIEWER, words="weighed"):
        assert "doc-p" not in words

    case.site.withdraw("doc-p")
    assert read_notice(case, REVIEWER) == ""


def test_an_attachment_counts_as_a_document(case):
    """The email gave nothing, although the table that came with it is in the chronology."""
    mail = EmailMessage()
    mail["From"], mail["Subject"] = "office@example.org", "Our table"
    mail.set_content("Here is the table that you asked for.")
    table = as_docx([[HEADINGS, HEALTH[0]]])
    mail.add_attachment(table, "application", "octet-stream", filename="table.docx")
    case.send("doc-p", [], "police", saved=lambda _: mail.as_bytes())
    assert list_incomplete(case, MANAGER) == {"P-01": "none", "P-01, file 1": "none"}
    case.confirm("doc-p", **{"table-1": "yes"})
    assert list_incomplete(case, MANAGER) == {"P-01": "none"}


@pytest.mark.parametrize(
    ("withheld", "told"), [(LATER_CALL, {}), ("9 March 2016", {"doc-p": "some"})]
)
def test_that_a_document_gave_only_some_rests_on_the_readers_own_copy(case, withheld, told):
    """A relative is told of a passage if she can read some of it, with or without its date."""
    send_parts(case, "doc-p", "police", [[HEADINGS, *HEALTH[:2]], LATER_CALL])
    case.confirm("doc-p")
    case.withhold("doc-p", withheld)
    case.share("doc-p")

    assert list_incomplete(case, REVIEWER) == {"doc-p": "some"}
    assert "doc-p (Police) : 1 passage is in no event" in read_notice(case, REVIEWER)
    assert case.rows(MOTHER)
    assert list_incomplete(case, MOTHER) == told


def test_a_relative_cannot_tell_a_document_with_dated_notes_from_one_without(case):
    """The reviewer is given the reason, which rests on the original."""
    send_parts(case, "doc-p", "police", NOTES)
    case.share("doc-h", "doc-p")
    assert "it has dated entries" in read_notice(case, REVIEWER)
    assert "dated" not in read_notice(case, MOTHER)


def test_staff_are_told_only_of_what_they_can_open_and_the_panels_file_of_what_it_has(case):
    """The manager passes her download on."""
    send_parts(case, "doc-p", "police", LETTER)
    send_parts(case, "doc-s", "school", LETTER)
    for document in ("doc-h", "doc-p"):
        case.site.through(document, "PANEL")

    assert list_incomplete(case, MANAGER, **{"as": "panel"}) == {"P-01": "none", "S-01": "none"}
    for words in read_downloads(case, MANAGER, **{"as": "panel"}):
        assert "P-01" in words
        assert "S-01" not in words
    case.site.hear("reading.chosen", names=False, number=2)
    assert "P-01" in read_notice(case, MANAGER)
    assert "S-01" not in read_notice(case, MANAGER)


def test_the_officer_is_led_to_dated_notes_in_a_file_without_a_table(case):
    """The board counts the document until she has confirmed it."""
    send_parts(case, "doc-s", "school", NOTES)
    send_parts(case, "doc-p", "police", LETTER)
    officer, board = case.site.browser(OFFICER), f"/cases/{CASE}/board"
    assert "1 document to add" in officer.get(board)
    assert officer.get(f"{HERE}/files").count("Not in the chronology yet") == 1

    case.confirm("doc-s")
    assert " to add" not in officer.get(board)
    assert len(case.rows(MANAGER)) == len(HEALTH + NOTES)


@pytest.mark.parametrize(
    ("answer", "is_seen"),
    [
        ("Yes, no marks", True),
        ("\u2612 Yes \u2610 No", True),
        ("Yes \u2612 No \u2610", True),
        ("\u2713", True),
        ("", False),
        ("Yes/No", False),
        ("\u2610 Yes \u2612 No", False),
        ("Yes \u2610 No \u2612", False),
    ],
)
def test_only_an_agencys_own_yes_ends_a_gap(case, answer, is_seen):
    """The other agency's clinic visit on 22 May has no such answer, and never counts."""
    rows = [
        ["1/1/2016", "Log", "A visit was made", "Yes"],
        ["1/4/2016", "Log", "A supervision meeting was held", answer],
        ["1/6/2016", "Log", "Another visit was made", "Yes"],
    ]
    case.send("doc-p", rows, "police", headings=[*HEADINGS, "Child seen?"])
    case.confirm("doc-p")
    page = case.site.browser(MANAGER).get(f"{HERE}/gaps")
    assert ("2 January 2016 to 31 May 2016" in page) is not is_seen
    assert ("2 April 2016 to 31 May 2016" in page) is is_seen
    assert "not say whether the child was seen. They are from: Health" in page


@pytest.mark.parametrize(
    ("role", "named", "notes"),
    [
        ("sibling", "Amelia Okafor", ""),
        ("sibling", "Amelia Okafor and her brother", "[Child A] and her brother"),
        ("sibling", "Tobias Okafor", "[Child B]"),
        ("child", "Amelia Okafor", "[Child A]"),
    ],
)
def test_a_title_is_left_out_only_where_it_names_the_one_child_alone(case, role, named, notes):
    """A sibling's table keeps its line, and so does every table when two children are reviewed."""
    second = {"label": "Child B", "kind": "person", "role": role, "names": ["Tobias Okafor"]}
    case.site.register({**REGISTER, "entries": [*REGISTER["entries"], second]})
    send_parts(case, "doc-p", "police", [[["Child's name", named]], "", [HEADINGS, HEALTH[1]]])
    case.confirm("doc-p")
    case.share("doc-p")

    [row] = case.rows(REVIEWER)
    assert row["notes"] == (f"Under: Child's name | {notes}" if notes else "")
    [with_names] = case.rows(MANAGER, agency="Police")
    assert bool(with_names["notes"]) == bool(notes)


@pytest.mark.parametrize(
    ("title", "is_repeated"),
    [
        ("[Child A] chronology", False),
        ("[Child A]'s chronology of events", False),
        ("Chronology for [Child A]", False),
        ("Timeline - [Child A]", False),
        ("[Child A] missed appointments", True),
        ("Chronology for [Child A]'s brother", True),
        ("Chronology", True),
    ],
)
def test_a_title_that_only_calls_a_table_the_childs_chronology_is_not_repeated(title, is_repeated):
    """Any other word may say something of the rows."""
    assert says_only_whose(title, ["[Child A]"]) is not is_repeated


def test_a_long_list_is_folded_under_its_counts(case):
    """The events stay near the top of the page."""
    for number in range(9):
        send_parts(case, f"doc-{number}", "police", [f"This is letter {number} of the series."])
    notice = read_notice(case, MANAGER)
    assert "Of your 10 documents from agencies, 9 gave no events and 0 have other text" in notice
    assert notice.count("(Police)") == 9
