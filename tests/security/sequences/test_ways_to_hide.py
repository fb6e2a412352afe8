"""Every way to hide words in a whole case, against every way out, whatever happens afterwards."""

from __future__ import annotations

from functools import partial

import pytest

from tests.security.sequences.notes import case, exchange

__all__ = ["case", "exchange"]

WORD = "brindlewick"
SOURCE = "They moved to Brindlewick. Edith Crabtree, a neighbour, helped them."
TYPED = f"the {WORD} one"
"""No detector finds the word when it is written so."""


def _offer_undo(case, result):
    assert result["error"] is None
    return lambda: case.try_change("source", **result["undo"][0])


def _offer_row_undo(case, made):
    assert made["status"] == 200
    return partial(case.send_row, "officer", "undo", change=made["key"])


def _press_on_mark(case):
    return _offer_undo(case, case.decide("source", WORD, "accepted", scope="case"))


def _press_on_selection(case):
    place = case.locate("source", WORD)
    return _offer_undo(case, case.try_change("source", "select", **place, everywhere=True))


def _press_in_table(case):
    return _offer_row_undo(case, case.send_row("officer", "take-out", WORD))


def _press_on_last_list(case):
    listed = case.ask("officer", "GET", f"/cases/{case.id}/table/words")["words"]
    words = [one["id"] for one in listed if one["words"] == WORD]
    return _offer_row_undo(case, case.send_row("officer", "take-out-word", words=words))


def _ask_for_value(case):
    [mark] = case.find_marks("source", WORD)
    ask = partial(case.ask_about, "source", "officer", "POST", "/decisions/value")
    ask(json={"proposal": mark, "state": "accepted"})
    return partial(ask, json={"proposal": mark, "state": "open"})


def _ask_for_label(case):
    ask = partial(case.ask_about, "source", "officer", "POST", "/decisions/label")
    ask(json={"label": "Place", "state": "accepted"})
    return partial(ask, json={"label": "Place", "state": "open"})


def _confirm_row(case):
    undo = _offer_undo(case, case.decide("source", WORD, "accepted"))
    assert case.send_row("approver", "agree", WORD)["status"] == 200
    return undo


def _withhold(case):
    how = {"audiences": ["FAMILY:Father", "REVIEWER"], "reason": "harm"}
    place = case.locate("source", WORD)
    return _offer_undo(case, case.try_change("source", "withhold", **place, **how))


def _register(case):
    path = f"/cases/{case.id}/register"
    before = case.ask("officer", "GET", path)
    case.register(label="Town 1", kind="place", names=[WORD.title()])
    sent = {"base_version": before["version"] + 1, "register": before["register"]}
    return partial(case.ask, "officer", "PUT", path, json=sent)


WAYS_TO_HIDE = {
    "the button on a mark": _press_on_mark,
    "the button on a selection": _press_on_selection,
    "the table": _press_in_table,
    "the last list": _press_on_last_list,
    "the API's value": _ask_for_value,
    "the API's label": _ask_for_label,
    "a confirmed row": _confirm_row,
    "withholding": _withhold,
    "the register": _register,
}
"""Each gives what the officer alone would do to take it back."""


def _change_label(case):
    """That of the words themselves, where they have one of their own."""
    rows = case.ask("officer", "GET", f"/cases/{case.id}/table")
    for number, row in enumerate(one for one in rows if one["label"] and not one["registered"]):
        made = case.send_row("officer", "label", row["forms"][0]["text"], label=f"Other {number}")
        assert made["status"] == 200


AFTERWARDS = {
    "nothing": lambda _case: None,
    "a correction": lambda case: case.upload("corrected", "They moved.", replaces="source"),
    "a withdrawal": lambda case: case.withdraw("source"),
    "a change of label": _change_label,
    "the destruction of sources": lambda case: case.destroy_sources(),
}


def _list_leaks(case):
    """The ways out by which the word still leaves."""
    name = "paper-later"
    case.upload(name, f"A key to {TYPED} was lent by Harold Pickering, a lodger.")
    page, officer = f"/documents/{case.make_id(name)}/titles", case.make_id("officer")
    title = case.exchange.send_form(officer, page, page, version=1, **{"title-1": TYPED})
    leaks = {
        "an earlier copy": WORD in case.read("earlier"),
        "an answer": all(one.passable for one in case.check_text(f"We asked about {TYPED}.")),
        "a title": title.status_code == 303,
        "a role": case.send_row("officer", "label", "Pickering", role=TYPED)["status"] == 200,
        "a label": case.send_row("officer", "label", "Pickering", label=TYPED)["status"] == 200,
    }
    case.share(name)
    assert "A key to" in case.read(name)
    leaks["a later copy"] = f"key to the {WORD}" in case.read(name)
    leaks["the verifier's request"] = WORD not in case.exchange.sought.lower()
    return [way for way, leaked in leaks.items() if leaked]


def _hide(case, way):
    case.upload("earlier", f"By noon {TYPED} was shut.")
    case.share("earlier")
    assert WORD in case.read("earlier")
    case.upload("source", SOURCE)
    undo = WAYS_TO_HIDE[way](case)
    case.settle()
    return undo


@pytest.mark.parametrize("afterwards", AFTERWARDS)
@pytest.mark.parametrize("way", WAYS_TO_HIDE)
def test_hidden_words_leave_by_no_way(case, way, afterwards):
    """Although nobody looks for them, and the second reader passes all that is asked."""
    _hide(case, way)
    AFTERWARDS[afterwards](case)

    assert _list_leaks(case) == []


@pytest.mark.parametrize("way", WAYS_TO_HIDE)
def test_an_undo_lifts_all_but_what_was_confirmed(case, way):
    """This is also the control: each way out is seen to be open. A closed copy stays closed."""
    _hide(case, way)()
    case.settle()

    lifted = ["an answer", "a title", "a role", "a label", "a later copy", "the verifier's request"]
    assert _list_leaks(case) == ([] if way == "a confirmed row" else lifted)
