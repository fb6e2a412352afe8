"""The board leads to the case's table, and each question that is reached from it leads back."""

import lxml.html

from tests.security.sequences.notes import case, exchange

__all__ = ["case", "exchange"]

NURSE = "Carys Holt (school nurse) came. She met Edith Crabtree."
DOUBT = "Carys saw the bruise."


def open_page(case, address, person="officer"):
    """Return one of redaction's pages."""
    answer = case.exchange.visit("redaction", case.make_id(person), address)
    assert answer.status_code == 200
    return lxml.html.fromstring(answer.text)


def find_main_button(case, person):
    """Return the address of the board's main button, if it has one."""
    board = open_page(case, f"/cases/{case.id}/board", person)
    return "".join(board.xpath("//a[@class='govuk-button']/@href"))


def get_heading(page):
    """Return the heading of the table's present row."""
    return page.get_element_by_id("table-chosen").text


def answer_who(case, table):
    """Follow the row's first link to "Who is this?", answer, and return the page that follows."""
    address = table.xpath("//p[strong='Who is this?']/a/@href")[0]
    [form] = open_page(case, address).xpath("//form[.//input[@type='radio']]")
    answers = dict.fromkeys(form.xpath(".//select/@name"), "Mother")
    sent = case.exchange.send_form(case.make_id("officer"), address, address, **answers)
    case.settle()
    return open_page(case, sent.location)


def open_doubt(case):
    """Open the table at the row that asks who is meant."""
    rows = case.ask("officer", "GET", f"/cases/{case.id}/table")
    [row] = (row for row in rows if row["doubt"] and row["forms"][0]["text"] == "Carys")
    return open_page(case, f"/cases/{case.id}/people?row={row['id']}&section=people")


def test_the_main_button_leads_to_the_table_while_a_row_waits_for_this_person(case):
    """Afterwards it leads to the next document, and the table can still be opened."""
    table = f"/cases/{case.id}/people"
    case.upload("note", "The school wrote to Edith Crabtree about the fence.")
    assert (find_main_button(case, "officer"), find_main_button(case, "approver")) == (table, "")
    assert len(open_page(case, f"/cases/{case.id}/board").xpath(f"//a[@href='{table}']")) == 1

    case.send_row("officer", "take-out", "Crabtree")

    assert find_main_button(case, "officer") == f"/documents/{case.make_id('note')}"
    assert find_main_button(case, "approver") == table
    assert open_page(case, f"/cases/{case.id}/board").xpath(f"//a[@href='{table}']")


def test_a_paper_alone_does_not_lead_to_the_table(case):
    """Its words are answered on its own page."""
    case.upload("paper-report", "The school wrote to Edith Crabtree about the fence.")

    assert "/people" not in find_main_button(case, "officer")


def test_who_is_this_returns_to_its_row_until_that_is_answered_and_then_to_the_next(case):
    """The name is in two documents. The table stays in the part that was open."""
    case.upload("school", NURSE)
    case.upload("note", DOUBT)
    case.upload("visit", "Carys did not report it.")
    table = open_doubt(case)
    following = open_page(case, table.xpath("//a[@data-key='n']/@href")[0])

    table = answer_who(case, table)
    assert len(table.xpath("//p[strong='Who is this?']/a")) == 1
    table = answer_who(case, table)

    assert get_heading(table) == get_heading(following)
    assert table.xpath("//nav//strong[@aria-current]/text()") == ["People"]


def test_putting_somebody_on_the_register_returns_to_the_next_row(case):
    """It is not the first row that waits."""
    case.upload("note", "Mrs Edith Crabtree, Mr Alan Frith and Mrs Joan Tansey came to the door.")
    first = open_page(case, f"/cases/{case.id}/people")
    second = open_page(case, first.xpath("//a[@data-key='n']/@href")[0])
    third = open_page(case, second.xpath("//a[@data-key='n']/@href")[0])
    [address] = second.xpath("//a[contains(., 'on the register')]/@href")
    [form] = open_page(case, address).xpath("//form[.//input[@name='label']]")
    fields = {name: value for name, value in form.form_values() if name != "csrf_token"}

    sent = case.exchange.send_form(case.make_id("officer"), address, form.action, **fields)

    assert get_heading(open_page(case, sent.location)) == get_heading(third)


def test_no_address_to_return_to_is_taken_from_the_request(case):
    """What is not a row, a part of the table or a document of the case is dropped."""
    case.upload("school", NURSE)
    case.upload("note", DOUBT)
    stray = "../../elsewhere"
    asked = f"row={stray}&next={stray}&from={stray}&section={stray}"
    address = f"/documents/{case.make_id('note')}/who?{asked}"

    sent = case.exchange.send_form(case.make_id("officer"), address, address)
    table = open_page(case, f"/cases/{case.id}/people?from={stray}")

    assert sent.location.startswith(f"/cases/{case.id}/people")
    assert "elsewhere" not in sent.location
    assert not table.xpath("//a[contains(@href, 'elsewhere')]")
