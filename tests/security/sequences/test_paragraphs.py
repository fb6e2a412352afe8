"""A relative's copy of an agency's record is decided by the paragraph. The texts are model-written."""

from __future__ import annotations

import lxml.html
import pytest

from tests.security.sequences.notes import case, exchange

__all__ = ["case", "exchange"]

HIS = "Owen Doyle has taken lithium since a breakdown at college. He missed two reviews."
HERS = "Carys Pugh has two children. She said that she needed help with the rent."
ASKED = [
    HIS,
    "Dad cannot manage money.",
    "Her mother has dementia, and Carys cares for her.",
    "Drinks a bottle of vodka most nights.",
    "She said that he hits her.",
    "Carys attended. Says she is scared.",
    "It was reported that Carys leaves the flat at night.",
    "A man at the shop saw Carys fall over.",
    "Carys came, and he waited in the car.",
    "Tilly hides under the bed when the key turns.",
    "At school Tilly was frightened of going home.",
    "Tilly was seen in clinic: \u201cit hurts when she is cross\u201d.",
    "Tilly is placed out of the county, and attends school there.",
    "Carys asked for a paternity test.",
    "Carys will be arrested on Friday.",
]
PASSED = [
    HERS,
    "Tilly was admitted to the ward with croup.",
    "The midwife told Carys about safe sleeping.",
    "Mum was given iron tablets.",
    "Date: 3 May 2024",
]


def _list_asked(case, name, text):
    found = case.list_questions(name, "mother")
    return sorted(text[slice(*at)] for one in found for at in one["places"])


def _answer(case, name, **changes):
    """Send the first page with its ready answers, but for ``changes``."""
    page = f"/documents/{case.make_id(name)}/paragraphs?audience=FAMILY:Mother&page=1"
    shown = case.exchange.visit("redaction", case.make_id("approver"), page).text
    ready = dict(lxml.html.fromstring(shown).get_element_by_id("paragraphs").form_values())
    del ready["csrf_token"]
    sent = case.exchange.send_form(case.make_id("approver"), page, page, **ready | changes)
    case.settle()
    return sent


def test_only_an_account_of_her_or_of_her_childs_care_passes(case):
    """Each other paragraph has one question."""
    case.upload("note", text := "\n\n".join([*ASKED, *PASSED]))
    case.submit("note")

    assert _list_asked(case, "note", text.replace("\n\n", "\n")) == sorted(ASKED)


def test_the_ready_answer_leaves_it_out_of_all_her_copies_and_a_report_asks(case):
    """The reviewer still reads it."""
    for name, text in (("note", f"{HIS}\n\n{HERS}"), ("letter", HIS), ("paper-report", HIS)):
        case.upload(name, text)
        case.submit(name)
    _answer(case, "note")

    for name in ("note", "letter"):
        assert case.list_questions(name, "mother") == []
        case.approve(name, "mother")
        assert "[Withheld]" in case.read(name, "mother")
        assert "lithium" not in case.read(name, "mother")
    assert HERS in case.read("note", "mother")
    case.approve("note", "reviewer")
    assert "lithium" in case.read("note", "reviewer")
    for whom in ("mother", "public"):
        assert [one["kind"] for one in case.list_questions("paper-report", whom)] == [
            "secret-shown"
        ]


def test_a_paragraph_is_put_back_in_part_and_any_other_can_go(case):
    """A form from before somebody's change is refused."""
    case.upload("note", f"{HIS}\n\n{HERS}")
    case.submit("note")
    assert _answer(case, "note", seen="older").status_code == 409
    _answer(case, "note")
    hers = case.locate("note", HERS)["start"]
    _answer(case, "note", **{"p-0": "in", "part-0": "0", f"p-{hers}": "out"})

    assert case.list_questions("note", "mother") == []
    case.approve("note", "mother")
    assert "[Withheld] He missed two reviews. [Withheld]" in case.read("note", "mother")


@pytest.mark.parametrize(("why", "told"), [("", True), ("harm", False)])
def test_only_a_secret_is_taken_out_of_the_report(case, why, told):
    """Whatever its second reader answers."""
    case.upload("note", HIS)
    case.submit("note")
    _answer(case, "note", **{"why-0": why})
    case.upload("paper-report", f"{HIS}\n\n{HERS}")
    case.share("paper-report", "mother")

    assert HERS in (read := case.read("paper-report", "mother"))
    assert ("lithium" in read) is told


def test_a_requesters_paragraph_that_is_also_hers_has_no_ready_answer(case):
    """One about another has."""
    case.announce("requester.changed", request="request-1", audience="FAMILY:Mother", open=True)
    case.upload("note", f"Carys Pugh came. Owen Doyle shouted.\n\n{HIS}")
    case.submit("note")

    assert _answer(case, "note").status_code == 422
    _answer(case, "note", **{"p-0": "in"})
    assert case.list_questions("note", "mother") == []
    case.approve("note", "mother")
    assert "[Father] shouted. [Withheld]" in case.read("note", "mother")
