"""A name that two people of a case share, on the real services."""

import re

from services.redaction.detectors import base
from services.redaction.detectors.registered.name_fit import Person
from tests.builders.redaction.older_cases import convert, forget_namesakes, mark_as_older
from tests.security.sequences.notes import case, exchange

__all__ = ["case", "exchange"]

NOTE = "Carys saw the bruise.\n\nOwen Doyle was out.\n\nCarys did not report it."
NURSE = "Carys Holt (school nurse) came. Carys weighed her."


def _list_marks(case, name="note"):
    return case.ask_about(name, "officer", "GET", "/workbench")["marks"]


def test_a_later_namesake_reopens_only_her_mentions_and_closes_only_the_copy_that_shows_them(case):
    """The same answer as before leaves the other copies open; another closes them."""
    case.upload("note", NOTE)
    case.upload("clear", "Carys Pugh came. Carys was well.")
    for name in ("note", "clear"):
        case.share(name, "mother")
    case.approve("note", "reviewer")
    assert "Carys saw" in case.read("note", "mother")
    case.upload("school", NURSE)

    first, father, second = _list_marks(case)
    assert [one["state"] for one in (first, father, second)] == ["open", "accepted", "open"]
    assert case.read("note", "mother") == ""
    assert "Carys was well" in case.read("clear", "mother")
    case.try_change("note", "identify", marks={first["id"]: "open"}, entry="Mother")
    assert "[Mother] did not" in case.read("note", "reviewer")
    case.try_change("note", "identify", marks={second["id"]: "open"}, entry="School Nurse 1")
    assert case.read("note", "reviewer") == ""
    case.share("note", "mother")
    assert re.search(r"Carys saw.*\[School Nurse 1\] did not", case.read("note", "mother"))


def test_an_unanswered_name_is_nobodys_own_and_tells_no_relative_who_shares_it(case):
    """Taking the nurse out of the whole case answers nothing."""
    case.upload("school", NURSE)
    case.send_row("officer", "take-out", "Carys Holt")
    case.upload("note", NOTE)
    assert _list_marks(case)[0]["state"] == "open"
    for name in ("school", "note"):
        case.share(name, "mother")
    case.approve("note", "reviewer")

    assert "[School Nurse 1] weighed" in case.read("school", "mother")
    assert "[not sure who] saw" in case.read("note", "mother")
    assert "[Mother or School Nurse 1?] saw" in case.read("note", "reviewer")


def test_one_question_lists_a_form_and_each_place_has_its_answer(case):
    """The answers outlast a new label and a change of the register."""
    case.upload("school", NURSE)
    case.upload("note", NOTE)
    case.send_row("officer", "label", "Carys Holt", label="Duty Nurse")
    page, officer = f"/documents/{case.make_id('note')}/who", case.make_id("officer")
    shown = case.exchange.visit("redaction", officer, page).text
    assert "Duty Nurse (Carys Holt)" in shown
    [form] = set(re.findall(r'name="(\w+)" type="radio"', shown))
    first, second = re.findall(r'name="(prop-\w+)"', shown)
    case.exchange.send_form(
        officer, page, page, **{form: "Mother", first: "", second: "Duty Nurse"}
    )
    case.add_relative("uncle")
    case.settle()

    assert [one["label"] for one in _list_marks(case)] == ["Mother", "Father", "Duty Nurse"]
    assert [one["label"] for one in _list_marks(case, "school")] == ["Duty Nurse"] * 2


def test_the_table_gives_a_form_to_anybody_and_closes_the_copies_that_said_otherwise(case):
    """Also to a registered person."""
    case.upload("note", "Ms Hartley failed to protect her.")
    case.share("note", "reviewer")
    assert case.send_row("officer", "identify", "Hartley", person="Nobody")["status"] == 422
    case.send_row("officer", "identify", "Hartley", person="Mother")

    assert case.read("note", "reviewer") == ""
    case.approve("note", "reviewer")
    assert "[Mother] failed" in case.read("note", "reviewer")


def test_the_last_list_has_no_grammar(case):
    """Even where nothing has a capital."""
    case.upload("note", "she said to be there on the 4 th, and he said so to zorvik by the door")
    listed = case.ask("officer", "GET", f"/cases/{case.id}/table/words")
    assert not re.search("'words': '(said|to|be|th)'", str(listed))


def test_a_name_that_a_later_form_gives_her_is_not_hers_to_read(case):
    """Only the register says which names are her own. Outside its field it may be another's."""
    case.upload("note", "Donna Reeve saw the bruise.")
    case.upload("form", "Name: Carys Pugh\nAlso known as: Donna Reeve")
    for name in ("note", "form"):
        case.share(name, "mother")

    assert "[not sure who] saw" in case.read("note", "mother")
    assert re.search(r"Carys Pugh.*\[Mother\]", case.read("form", "mother"), re.DOTALL)


def _list_labels(case, name):
    return [(mark["label"], mark["state"]) for mark in _list_marks(case, name)]


def test_a_name_with_a_middle_name_is_one_question_for_the_case(case):
    """The father does not read it, and the answer reaches other spellings and later documents."""
    case.upload("note", "Owen John Doyle has a conviction.")
    case.upload("police", "Suspect: DOYLE, Owen John")
    case.upload("unanswered", "Owen Paul Doyle rang.")
    case.share("unanswered", "father")
    assert "[not sure who] rang" in case.read("unanswered", "father")

    row = case.find_row("Owen John Doyle")["id"]
    page = f"/cases/{case.id}/people?row={row}"
    shown = case.exchange.visit("redaction", case.make_id("officer"), page).text
    assert "Person 1 (somebody else)" in shown
    case.send_row("officer", "identify", "Owen John Doyle", person="Person 1")
    case.upload("later", "Owen John Doyle rang again.")

    for name in ("note", "police", "later"):
        assert _list_labels(case, name) == [("Person 1", "accepted")]


def test_a_middle_name_that_is_the_fathers_settles_his_first_name_too(case):
    """There is then no namesake whom it could mean."""
    case.upload("note", "Owen John Doyle came. Owen left.")
    case.send_row("officer", "identify", "Owen John Doyle", person="Father")
    case.upload("later", "Owen John Doyle rang. Owen was late.")

    for name in ("note", "later"):
        assert _list_labels(case, name) == [("Father", "accepted")] * 2


def test_a_stored_namesake_with_the_fathers_label_becomes_a_question(case, monkeypatch):
    """Only the copy that shows him as the father's own closes before the officer has answered."""
    with monkeypatch.context() as earlier:
        earlier.setattr(Person, "may_be_namesake", lambda *_: False)
        case.upload("note", "Owen John Doyle has a conviction.")
        case.share("note", "father")
        case.approve("note", "reviewer")
        assert "Owen John Doyle" in case.read("note", "father")
    with case.exchange.units() as uow:
        forget_namesakes(case.id, uow)
        mark_as_older(case.id, uow)
        uow.commit()
    convert(case.exchange)
    case.upload("other", "Carys Pugh came.")

    assert _list_labels(case, "note") == [("Father or Person 1?", "open")]
    assert case.read("note", "father") == ""
    assert "[Father] has" in case.read("note", "reviewer")
    case.send_row("officer", "identify", "Owen John Doyle", person="Person 1")
    assert case.read("note", "reviewer") == ""


def test_a_stored_doubt_about_a_title_closes_no_copy_when_the_register_is_saved(case, monkeypatch):
    """It says nothing false."""
    with monkeypatch.context() as earlier:
        earlier.setattr(base, "adopt_titled_names", lambda _text, spans: spans)
        case.upload("note", "Then Cllr Owen Doyle rang.")
        case.share("note", "reviewer")
    approved = case.read("note", "reviewer")
    assert "?] rang" in approved
    case.add_relative("uncle")
    case.settle()

    assert case.read("note", "reviewer") == approved
