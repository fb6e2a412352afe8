"""The list of words that could be names, and what its answer "Not a name" does to a copy."""

from contextlib import closing

import lxml.html
import pytest

from services.redaction.detectors.ner.judging import as_possible_name
from services.redaction.engine.detection.detectors import detection
from tests.builders.detectors.written_model import judge_by
from tests.security.sequences.case import read_answer
from tests.security.sequences.exchange import Exchange
from tests.security.sequences.notes import case
from tests.security.sequences.screens import give

__all__ = ["case"]

SUBJECT = "Logs copied from Zorvath Quillane today"
HEADERS = "From: desk@example.org\r\nTo: team@example.org\r\nMIME-Version: 1.0\r\n"
BODY = "The logs are enclosed. " + "The rooms were warm and there was food in the kitchen. " * 4
EMAIL = f"{HEADERS}Subject: {SUBJECT}\r\n\r\n{BODY}"


@pytest.fixture(scope="module")
def exchange(tmp_path_factory):
    """Services whose judge sets every weak guess aside, and one guess of two words."""
    detect_with_judge = detection(model=judge_by())

    def detect(text, register):
        found = detect_with_judge(text, register)
        for index, span in enumerate(found):
            if text[span.start : span.end] == "Zorvath Quillane":
                found[index] = as_possible_name(span)
        return found

    with closing(Exchange(tmp_path_factory.mktemp("exchange"), detect=detect)) as made:
        yield made


def list_words(case):
    """Return the id of each word that is left, in their order."""
    listed = case.ask("officer", "GET", f"/cases/{case.id}/table/words")
    return {word["words"]: word["id"] for word in listed["words"]}


def answer_not_a_name(case, *words):
    """Give the answer for each word in turn, and return the last change."""
    ids = list_words(case)
    changes = [case.send_row("officer", "pass-words", words=[ids[word]]) for word in words]
    assert {change["status"] for change in changes} == {200}
    return changes[-1]


def give_to_father(case):
    """Share all of the email, and return its title and its text as the father has them."""
    case.share("email", "reviewer")
    give(case, "email", "Logs copied", "The logs")
    [release] = read_answer(case.ask_storage("father", "GET", "/releases"))
    contents = case.ask_storage("father", "GET", f"/releases/{release['id']}/contents").json
    return contents["items"][0]["title"], case.read("email", "father")


def open_page(case, address, person="officer"):
    """Return one of redaction's pages."""
    answer = case.exchange.visit("redaction", case.make_id(person), address)
    return lxml.html.fromstring(answer.text)


@pytest.mark.parametrize("was_redacted", [False, True])
def test_title_and_text_have_the_words_once_the_second_reader_agrees(case, was_redacted):
    """The answer also takes the place of the same officer's earlier Redact."""
    case.upload("email", EMAIL, kind="eml")
    if was_redacted:
        case.send_row("officer", "take-out", "Zorvath")
    answer_not_a_name(case, "Zorvath", "Quillane")
    assert case.find_row("Zorvath")["state"] == "kept"
    case.send_row("approver", "agree", "Zorvath", reason="identifies-nobody")

    title, text = give_to_father(case)

    assert SUBJECT in title
    assert SUBJECT in text


def test_neither_has_them_on_the_officers_word_alone(case):
    """The second reader approves the copy, but has not agreed to the row."""
    case.upload("email", EMAIL, kind="eml")
    answer_not_a_name(case, "Zorvath", "Quillane")

    title, text = give_to_father(case)

    assert "copied from [Name]" in title
    assert "copied from [Name]" in text


def test_every_word_must_be_answered_and_undo_takes_the_keep_back(case):
    """Half of a guess may still be a name."""
    case.upload("email", EMAIL, kind="eml")
    answer_not_a_name(case, "Zorvath")
    assert case.find_row("Zorvath")["state"] == "open"
    last = answer_not_a_name(case, "Quillane")
    assert case.find_row("Zorvath")["state"] == "kept"

    case.send_row("officer", "undo", change=last["key"])

    assert case.find_row("Zorvath")["state"] == "open"


@pytest.mark.parametrize(("person", "op"), [("colleague", "take-out"), ("officer", "hide")])
def test_a_colleagues_redaction_stands_and_so_does_hiding_from_everybody(case, person, op):
    """The list does not show those decisions, so it must not reverse them."""
    case.upload("email", EMAIL, kind="eml")
    case.send_row(person, op, "Zorvath")

    answer_not_a_name(case, "Zorvath", "Quillane")

    assert case.find_row("Zorvath")["state"] == "taken-out"


def test_the_second_reader_is_asked_only_if_a_chosen_recipient_would_lose_the_words(case):
    """Professionals read a possible name whatever she answers."""
    case.upload("email", EMAIL, kind="eml")
    path, documents = f"/cases/{case.id}/board", [case.make_id("email")]
    answer_not_a_name(case, "Zorvath", "Quillane")
    relatives = ["FAMILY:Father", "FAMILY:Mother"]

    for action, is_needless in (("remove", True), ("give", False)):
        case.exchange.send_form(
            case.make_id("officer"), path, path, do=action, document=documents, audience=relatives
        )
        row = case.find_row("Zorvath")
        assert (row["state"], row["needless"]) == ("kept", is_needless)


def test_a_function_word_is_listed_only_where_it_is_written_like_a_name(case):
    """A capital that opens a sentence or a cell says nothing."""
    lines = [
        "Seen at the Clinic?\tYes",
        "No bruise was seen. In the Clinic she may cry, and he was out.",
        "Also the box was marked Will, and it was left.",
    ]
    case.upload("note", "\n".join(lines))

    listed = {word.lower() for word in list_words(case)}

    assert listed.isdisjoint({"yes", "no", "in", "may", "out", "also"})
    assert "clinic" in listed


def test_guesses_and_given_names_come_first_and_the_rest_are_folded_away(case):
    """The API lists them all, and a folded word can be redacted on its own page."""
    case.upload("note", "it was copied from Zorvath today.")
    case.upload("chat", "the vantrel one was his will")
    assert set(list(list_words(case))[:2]) == {"Zorvath", "will"}

    page = open_page(case, f"/cases/{case.id}/table/words")
    assert set(page.xpath("//tbody//th/a/text()")) == {"Zorvath", "will"}
    [address] = page.xpath("//a[starts-with(., 'Less likely words')]/@href")
    rest = open_page(case, address)
    assert rest.get_element_by_id("table-chosen").text == "vantrel"
    [form] = rest.xpath("//form[button[@data-key='t']]")
    fields = {name: value for name, value in form.form_values() if name != "csrf_token"}
    answer = case.exchange.send_form(case.make_id("officer"), address, form.action, **fields)
    case.settle()

    assert "rest=yes" in answer.location
    assert case.find_row("vantrel")["state"] == "taken-out"
