"""What a paper's copy has for an agency or an address, and what its warnings say of the register.

The texts are model-written.
"""

import json

import pytest

from shared.domain.ids import new_id
from shared.ports.vault import Actor, ObjectContext
from tests.security.sequences.notes import case, exchange
from tests.security.sequences.screens import PaperCheck

__all__ = ["case", "exchange"]

PAPER = "paper-review"
ASKED = {
    "West Riding Constabulary": "police",
    "Harrogate Hospitals NHS Foundation Trust": "health",
    "Aldwick Road Medical Practice": "health",
    "Brindlewick Primary School": "education",
}


def _list_agencies(case, asked):
    name = new_id("agencies")
    listed = json.dumps({"agencies": [{"name": n, "kind": kind} for n, kind in asked.items()]})
    context = ObjectContext(case.id, name, 1, "register")
    case.exchange.vault.seal(name, context, [listed.encode()], Actor("intake", "list-agencies"))
    case.announce("agencies.listed", object=name)
    case.settle()


def _accept_offers(case, text, answers=None):
    case.upload(PAPER, text, own_purpose="rapid-review")
    officer = PaperCheck(case, PAPER).answer(answers or {}, do="offers")
    assert officer.press("submit").status == 303, officer.text
    PaperCheck(case, PAPER, "approver").agree()
    return case.read_copy(PAPER, "panel")


@pytest.mark.parametrize(
    ("written", "read"),
    [
        ("West Riding Constabulary attended twice.", "The police attended twice."),
        ("She rang the West Riding Constabulary.", "She rang the police."),
        ("A West Riding Constabulary officer came.", "A police officer came."),
        ("Two West Riding Constabulary officers came.", "Two police officers came."),
        ("Harrogate Hospitals saw her. She lives in Harrogate.", "A health service saw her. She lives in Place 1."),
        (
            "Aldwick Road Medical Practice wrote to Harrogate Hospitals NHS Foundation Trust. Later Aldwick Road Medical Practice wrote again.",
            "A second health service wrote to a health service. Later the second health service wrote again.",
        ),
        ("Harrogate Hospitals staff saw her.", "The first health service staff saw her."),
        ("She was helped by Thornfield Housing Association.", "She was helped by an organisation."),
        ("The family moved to 14 Alder Close in May.", "The family moved to an address in May."),
        ("Police attended 14 Alder Close.", "Police attended an address."),
        ("He stayed at 62 Fennel Road, Wexmoor, WX2 9LD since then.", "He stayed at an address since then."),
    ],
)  # fmt: skip
def test_the_offer_is_plain_english(case, written, read):
    """It fits the author's sentence."""
    _list_agencies(case, ASKED)

    assert read in _accept_offers(case, written)


def test_a_typed_wording_and_a_keep_stand(case):
    """The offer is only for what she leaves to it."""
    _list_agencies(case, ASKED)
    text = "West Riding Constabulary attended.\n\nShe went to Brindlewick Primary School."
    answers = {"West Riding Constabulary": "pass", "Brindlewick Primary School": "her school"}

    assert "West Riding Constabulary attended. She went to her school." in _accept_offers(
        case, text, answers
    )


def test_asking_another_agency_closes_no_copy(case):
    """A pack would have to be sent again for it."""
    copy = _accept_offers(case, "West Riding Constabulary attended.")
    _list_agencies(case, ASKED)
    case.register(label="Lodger", role="relative", names=["Ivor Penhale"])
    case.settle()

    assert case.read_copy(PAPER, "panel") == copy != ""


def test_a_warning_says_that_words_are_on_the_register_only_if_they_are(case):
    """The grandmother shares the child's surname, and nobody registered her."""
    case.upload(PAPER, "Her grandmother, Sandra Doyle, rang.\n\nShe had seen Tilly Doyle.")
    officer = PaperCheck(case, PAPER)
    reasons = {
        words: officer.find_line(words).find_class("paper-why")[0].text for words in officer.lines
    }

    assert reasons.pop("Tilly Doyle") == "It is on the register."
    assert reasons
    assert not any(reason.startswith("It is on the register") for reason in reasons.values())


def test_an_asked_agency_is_one_warning_whatever_the_detectors_make_of_it(case):
    """They know nothing of a body whose name is everyday words."""
    _list_agencies(case, {"Together For Families": "voluntary"})
    case.upload(PAPER, "Together for Families visited twice.", own_purpose="rapid-review")
    officer = PaperCheck(case, PAPER)

    assert list(officer.lines) == ["Together for Families"]
    assert "Will read: A voluntary organisation visited twice." in officer.text


def test_an_agency_that_the_case_hides_is_offered_in_plain_words_everywhere(case):
    """An officer selected its name in a record."""
    _list_agencies(case, {"Together For Families": "voluntary"})
    case.upload("note", "A worker from Together for Families rang.")
    words = {
        "words": "Together for Families",
        "category": "organisation",
        "label": "Organisation 1",
    }
    case.ask_about("note", "officer", "POST", "/words", json=words)
    case.settle()

    assert "A voluntary organisation visited." in _accept_offers(
        case, "Together for Families visited."
    )


@pytest.mark.parametrize(
    ("text", "words"),
    [
        ("Her grandmother is Sandra Pugh.\n\nMrs Pugh supervises all contact.", "Mrs Pugh"),
        ("She turned three on 17 May 2026 and had a party.", "turned three on 17 May 2026"),
    ],
)
def test_an_offer_that_is_no_english_is_not_taken_with_the_rest(case, text, words):
    """Nor does a decision in the case's table take it. "[Mother or Person 1?]" may be false."""
    case.upload(PAPER, text, own_purpose="rapid-review")
    for row in case.ask("officer", "GET", f"/cases/{case.id}/table"):
        case.send_row("officer", "take-out", row["forms"][0]["text"])
    officer = PaperCheck(case, PAPER).press("offers")

    assert officer.press("submit").status == 422
    assert f"Choose what to do with \u201c{words}\u201d" in officer.text


def test_the_checking_page_has_the_tabs_of_its_case(case):
    """A macro of the page's own once hid them."""
    case.upload(PAPER, "Nothing here names anybody.", own_purpose="rapid-review")

    assert PaperCheck(case, PAPER).page.xpath("//nav[@aria-label='This case']")
