"""What else in a case tells of a wrong child's file. The texts are model-written."""

import hashlib

import pytest

from tests.builders import files
from tests.builders.letters import LETTER, SAME_FORM, SCANNED_AGAIN
from tests.plain_words import said
from tests.security.sequences.case import CHILD_NAME
from tests.security.sequences.notes import case, exchange
from tests.security.sequences.screens import give

__all__ = ["case", "exchange"]

WRONG = b"Another pupil had chickenpox."
NAME = "kpatel exclusion.txt"


def _decide(case, content, access, agency="agency-1"):
    sha256 = hashlib.sha256(content).hexdigest()
    case.announce("wrong-file.decided", sha256=sha256, agency=agency, access=access)
    case.settle()


def _send_email(case, name=NAME, body="The timetable is attached."):
    attachments = {"rota.txt": b"Swimming is on the rota.", name: WRONG}
    case.upload("email", files.eml(body, attachments=attachments), kind="eml")
    case.submit("email")


# --- the name of an attachment --------------------------------------------------------------------
@pytest.mark.parametrize("agency", ["agency-1", "agency-2"], ids=["closed", "held"])
def test_an_attachments_name_goes_with_it(case, agency):
    """The copy that shows it closes. The next one lacks it, also where the message repeats it."""
    _send_email(case, body=f"The timetable is in {NAME} as you asked.")
    case.approve("email", "reviewer")
    assert "exclusion" in case.read("email", "reviewer")

    _decide(case, WRONG, "closed", agency)

    assert "exclusion" not in case.read("email", "reviewer")
    assert "Swimming" in case.read("email", "reviewer")
    case.approve("email", "reviewer")
    copy = case.read("email", "reviewer")
    assert "exclusion" not in copy
    assert "The timetable is in [Withheld] as you asked" in copy
    assert "rota.txt" in copy


def test_only_a_copy_that_shows_the_name_closes(case):
    """It was chosen for the mother, and not for the father."""
    _send_email(case)
    give(case, "email", "timetable")
    give(case, "email", "timetable", "exclusion", whom="mother")

    _decide(case, WRONG, "closed")

    assert "timetable" in case.read("email")
    assert case.read("email", "mother") == ""


def test_a_name_that_is_redacted_already_closes_no_copy(case):
    """The ending of a file's name says nothing about a child."""
    _send_email(case, name="Edith Crabtree.txt")
    case.approve("email", "reviewer")

    _decide(case, WRONG, "closed")

    assert "timetable" in case.read("email", "reviewer")


def test_the_name_comes_back_with_a_file_that_is_released(case):
    """One approval makes both copies again."""
    _send_email(case)
    case.approve("email", "reviewer")
    _decide(case, WRONG, "closed", "agency-2")

    _decide(case, WRONG, "open")
    case.approve("email", "reviewer")

    assert NAME in case.read("email", "reviewer")


def test_two_names_that_are_left_out_need_not_be_redacted_alike(case):
    """A word was redacted in one and kept in the other. It can be read in neither email."""
    for name in ("first", "second"):
        attached = {f"Edith Crabtree {name}.txt": WRONG}
        case.upload(name, files.eml("See this.", attachments=attached), kind="eml")
    case.decide("second", "Edith Crabtree", "rejected", scope="here")
    case.decide("first", "Edith Crabtree", "accepted", scope="here")
    for name in ("first", "second"):
        case.submit(name)
    assert case.ask_about("first", "officer", "GET", "/differences")["differences"]

    _decide(case, WRONG, "closed")

    for name in ("first", "second"):
        case.approve(name, "reviewer")
        copy = case.read(name, "reviewer")
        assert "See this" in copy
        assert "Crabtree" not in copy
    assert not case.ask_about("first", "officer", "GET", "/differences")["differences"]


@pytest.mark.parametrize(("kind", "number"), [("eml", 3), ("zip", 2)])
def test_a_file_keeps_its_number_when_the_one_before_it_closes(case, kind, number):
    """The reviewer has cited it already. A gap would tell a relative of a file that he lacks."""
    attached = {"a.txt": WRONG, "b.txt": b"Swimming is on the rota."}
    sent = (
        files.eml("See these.", attachments=attached) if kind == "eml" else files.zip_of(attached)
    )
    case.upload("sent", sent, kind=kind)
    case.share("sent", "reviewer")

    _decide(case, WRONG, "closed")
    case.approve("sent", "father")

    for whom, own_number in (("reviewer", number), ("father", number - 1)):
        citation = f"H-01, file {own_number}, page 1 of the copy"
        [release] = case.ask_storage(whom, "GET", "/releases").json
        last = release["items"][-1]["id"]
        reader, bundle = case.make_id(whom), f"/bundles/{release['id']}"
        found = case.exchange.visit("storage", reader, f"{bundle}/search?words={citation}")
        assert f"/read/{last}" in (found.location or "")
        if whom == "reviewer":
            page = case.exchange.visit("storage", reader, f"{bundle}/read/{last}")
            assert citation in said(page.text)


# --- another scan ---------------------------------------------------------------------------------
def _list_reasons(case, name):
    return [item["reason"] for item in case.ask_about(name, "officer", "GET")["items"]]


def test_another_scan_is_held_and_the_same_form_is_not(case):
    """Also inside a longer file. A report that quotes the letter is never taken down for it."""
    case.upload("wrong", LETTER)
    others = {"scan": SCANNED_AGAIN, "bundle": f"{SAME_FORM}\n\n{SCANNED_AGAIN}", "form": SAME_FORM}
    for name, text in (others | {"paper-report": LETTER + " We agree."}).items():
        case.upload(name, text)
    for name in ("wrong", *others):
        case.submit(name)
    case.approve("scan", "reviewer")

    case.withdraw("wrong")

    assert case.read("scan", "reviewer") == ""
    assert _list_reasons(case, "scan") == _list_reasons(case, "bundle") == ["twin-held"]
    assert _list_reasons(case, "form") == _list_reasons(case, "paper-report") == [""]


def test_a_scan_that_arrives_later_is_held_until_it_is_released(case):
    """Inside an email too. Hearing of the withdrawal again does not undo the release."""
    case.upload("wrong", LETTER)
    case.withdraw("wrong")

    scan = SCANNED_AGAIN.encode()
    case.upload("email", files.eml("See this.", attachments={"a.txt": scan}), kind="eml")
    assert _list_reasons(case, "email") == ["", "twin-held"]

    _decide(case, scan, "open")
    case.withdraw("wrong")
    assert _list_reasons(case, "email") == ["", ""]


def test_the_same_letter_about_the_right_child_is_not_held(case):
    """It is what the agency sends next."""
    case.upload("wrong", f"About Ottoline Quarrington.\n\n{LETTER}")
    case.withdraw("wrong")

    case.upload("right", f"About {CHILD_NAME}.\n\n{LETTER}")

    assert _list_reasons(case, "right") == [""]


def test_the_wrong_letter_with_a_line_about_the_right_child_is_held(case):
    """It still names the other child."""
    case.upload("wrong", f"About Ottoline Quarrington.\n\n{LETTER}")
    case.withdraw("wrong")

    case.upload("again", f"About Ottoline Quarrington.\n\n{LETTER}\n\nCopy to: {CHILD_NAME}.")

    assert _list_reasons(case, "again") == ["twin-held"]


def test_a_few_words_that_the_wrong_file_has_too_hold_nothing(case):
    """Any letter may have them."""
    case.upload("wrong", LETTER)
    case.upload("note", "We have had no further concerns since the spring term.")

    case.withdraw("wrong")

    assert _list_reasons(case, "note") == [""]


def test_the_same_covering_email_with_the_right_file_is_not_held(case):
    """An agency sends every record with the same words."""
    case.upload("wrong", files.eml(SAME_FORM, attachments={"a.txt": WRONG}), kind="eml")
    case.withdraw("wrong")

    case.upload("right", files.eml(SAME_FORM, attachments={"a.txt": b"Seen today."}), kind="eml")

    assert _list_reasons(case, "right") == ["", ""]
