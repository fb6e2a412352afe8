"""The board and the table say what has yet to catch up, and load no more than they need."""

import lxml.html
import pytest

from services.redaction.handlers.rules.case_table import case_terms
from tests.builders.redaction.case_table import PAGE, table
from tests.builders.redaction.room import APPROVER, CASE, OFFICER
from tests.builders.redaction.site import ask
from tests.builders.redaction.workbench import Bench

__all__ = ["table"]

BOARD = f"/cases/{CASE}/board"


@pytest.fixture
def gathered(monkeypatch):
    """Gives, for each time that terms are gathered, of how many files."""
    sizes, gather = [], case_terms.gather_terms

    def count_files(marks, *more):
        sizes.append(len(marks))
        return gather(marks, *more)

    monkeypatch.setattr(case_terms, "gather_terms", count_files)
    return sizes


@pytest.fixture(autouse=True)
def _reviewer(table):
    """Somebody is to get the records, or no row of theirs would wait."""
    table.site.hear(
        "membership.granted", membership="mem-reviewer", person="per-reviewer",
        role="reviewer", agency="", audience="REVIEWER",
    )  # fmt: skip


def leads_to_table(table, person):
    """Return whether the board's main button opens the table."""
    board = lxml.html.fromstring(table.site.browser(person).get(BOARD))
    return "".join(board.xpath("//a[@class='govuk-button']/@href")).endswith("/people")


def settle(table, officer_op="take-out"):
    """Have the officer decide every row that waits."""
    for row in table.ask("GET"):
        if row["state"] == "open" and not row["needless"]:
            table.do(officer_op if row["label"] else "take-out", row)


def confirm(table):
    """Have the second reader agree to every row that waits."""
    for row in table.ask("GET"):
        if not row["second_reader"] and not row["needless"]:
            table.second.do("agree", row, reason="identifies-nobody")


def test_the_board_gathers_the_terms_of_one_document_at_a_time_and_of_few(table, gathered):
    """It is so while rows wait, and when none does."""
    table.upload(**{f"note-{number}": f"Amelia was seen in week {number}." for number in range(6)})
    gathered.clear()
    assert leads_to_table(table, OFFICER)
    assert gathered == [1]

    settle(table)
    confirm(table)
    gathered.clear()
    assert not leads_to_table(table, APPROVER)
    assert gathered == [1, 1, 1]


def test_a_keep_waits_for_the_second_reader_although_its_marks_are_open(table):
    """Once she disagrees, it waits for the officer although its marks are not."""
    settle(table, "keep")
    assert (leads_to_table(table, OFFICER), leads_to_table(table, APPROVER)) == (False, True)

    table.second.do("disagree", "Dewsbury")
    assert leads_to_table(table, OFFICER)


def test_a_later_form_of_a_confirmed_row_leads_nobody_to_the_table(table):
    """The new document has none of the forms that were decided."""
    settle(table)
    confirm(table)
    table.upload(three="Mrs E Crabtree wrote. " * 9)

    assert table.states("three", "Mrs E Crabtree")[0] == "accepted"
    assert (leads_to_table(table, OFFICER), leads_to_table(table, APPROVER)) == (False, False)


def test_a_press_in_the_table_gathers_the_case_once_and_moving_in_it_never(table, gathered):
    """The page that follows a press shows the change."""
    table.upload(three="Amelia lives in Batley.")
    table.do("take-out", "Edith Crabtree")  # A first decision also makes each document's index.
    row = table.row("Batley")
    gathered.clear()
    table.site.browser(OFFICER).get(f"{PAGE}?row={row['id']}")
    assert not gathered

    table.do("take-out", row)
    assert table.row("Batley")["state"] == "taken-out"
    assert gathered.count(3) == 1


def test_both_pages_and_their_answers_say_that_a_document_has_yet_to_catch_up(table):
    """Opening the document ends that."""
    table.upload(three="The pigeon loft was shut.", four="He slept in the pigeon loft.")
    table.site.add_words("three", "pigeon loft")
    for document in ("one", "two", "three"):
        assert Bench(table.site, document).view

    def read_all():
        pages = [table.site.browser(OFFICER).get(page) for page in (BOARD, PAGE)]
        answers = [ask(table.site, OFFICER, "GET", BOARD, 200), *table.ask("GET")]
        said = {"have yet to catch up" in page for page in pages}
        return said | {answer["documents_behind"] for answer in answers}

    assert read_all() == {True}
    assert Bench(table.site, "four").view
    assert read_all() == {False}
