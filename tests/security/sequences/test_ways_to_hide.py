"""Every way to hide words or a passage in a case, against every way out, whatever follows."""

from dataclasses import dataclass
from functools import partial

import pytest

from services.redaction.proof.registered.search import View
from services.redaction.proof.withholding.case_secrets import SecretRuns, Secrets
from tests.security.sequences.notes import case, exchange

__all__ = ["case", "exchange"]

WORD = "brindlewick"
SOURCE = "They moved to Brindlewick. Edith Crabtree, a neighbour, helped them."
TYPED = f"the {WORD} one"
"""No detector finds the word when it is written so."""
PASSAGE = f"she hid behind the {WORD} one"


@dataclass(frozen=True)
class Hidden:
    """What is hidden in its ``source``, and how other texts repeat it."""

    source: str
    typed: str
    earlier: str
    later: str


WORDS = Hidden(
    source=SOURCE,
    typed=TYPED,
    earlier=f"By noon {TYPED} was shut.",
    later=f"A key to {TYPED} was lent by Harold Pickering, a lodger.",
)
A_PASSAGE = Hidden(
    source=f"{PASSAGE.capitalize()}.\n\nEdith Crabtree, a neighbour, helped them.",
    typed=PASSAGE,
    earlier=f"By noon it was shut. That day {PASSAGE}.",
    later=f"A key to the flat was lent by Harold Pickering, a lodger. That day {PASSAGE}.",
)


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


def _withhold(case, words=WORD):
    how = {"audiences": ["FAMILY:Father", "REVIEWER"], "reason": "harm"}
    place = case.locate("source", words)
    return _offer_undo(case, case.try_change("source", "withhold", **place, **how))


def _register(case):
    path = f"/cases/{case.id}/register"
    before = case.ask("officer", "GET", path)
    case.register(label="Town 1", kind="place", names=[WORD.title()])
    sent = {"base_version": before["version"] + 1, "register": before["register"]}
    return partial(case.ask, "officer", "PUT", path, json=sent)


def _stop_as_officer(case):
    documents = case.ask("officer", "GET", f"/cases/{case.id}/documents")
    states = {document["id"]: document["state"] for document in documents}
    if states[case.make_id("source")] == "submitted":
        case.ask_about("source", "approver", "DELETE", "/submission")
    case.stop_withholding("source")


def _withhold_on_page(case, person="officer", route=""):
    page = f"/documents/{case.make_id('source')}/withhold"
    form = {"what": "words", "first": PASSAGE, "audience": "FAMILY", "reason": "harm"}
    sent = case.exchange.send_form(case.make_id(person), page, page + route, **form)
    assert sent.status_code == 303
    return partial(_stop_as_officer, case)


def _withhold_at_approval(case):
    case.submit("source")
    return _withhold_on_page(case, "approver", "/at-approval")


def _mark_secret(case):
    case.submit("source")
    case.mark_secret("source")
    return partial(_stop_as_officer, case)


def _approve_without_passage(case):
    _withhold(case, PASSAGE)
    case.share("source")
    return partial(_stop_as_officer, case)


WAYS_TO_HIDE_WORDS = {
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
WAYS_TO_HIDE_A_PASSAGE = {
    "a passage at the workbench": partial(_withhold, words=PASSAGE),
    "a passage on the page for withholding": _withhold_on_page,
    "a passage at approval": _withhold_at_approval,
    "a secret on a relative's page": _mark_secret,
    "an approved passage": _approve_without_passage,
}
WAYS_TO_HIDE = WAYS_TO_HIDE_WORDS | WAYS_TO_HIDE_A_PASSAGE
"""Each gives what the officer alone would do to take it back."""
CONFIRMED = {
    "a confirmed row",
    "a passage at approval",
    "an approved passage",
}


def _change_label(case):
    """That of the words themselves, where they have one of their own."""
    rows = case.ask("officer", "GET", f"/cases/{case.id}/table")
    for number, row in enumerate(one for one in rows if one["label"] and not one["registered"]):
        made = case.send_row("officer", "label", row["forms"][0]["text"], label=f"Other {number}")
        assert made["status"] == 200


def _correct(case):
    """The officer then stops withholding the whole correction, as the page tells her to."""
    case.upload("corrected", "They moved.", replaces="source")
    case.stop_withholding("corrected")


AFTERWARDS = {
    "nothing": lambda _case: None,
    "a correction": _correct,
    "a withdrawal": lambda case: case.withdraw("source"),
    "a change of label": _change_label,
    "the destruction of sources": lambda case: case.destroy_sources(),
}


def _is_sought(case, text):
    """Whether the verifier was given the word, or hashes by which it finds it in a text."""
    by_hashes = SecretRuns(Secrets(hashed=case.exchange.hashes_sought))
    return WORD in case.exchange.sought.lower() or by_hashes.occur_in(View("page", text))


def _list_leaks(case, way):
    """The ways out by which the word still leaves."""
    name, hidden = "paper-later", _get_hidden(way)
    typed = hidden.typed
    case.upload(name, hidden.later)
    page, officer = f"/documents/{case.make_id(name)}/titles", case.make_id("officer")
    title = case.exchange.send_form(officer, page, page, version=1, **{"title-1": typed})
    leaks = {
        "an earlier copy": WORD in case.read("earlier"),
        "an answer": all(one.passable for one in case.check_text(f"We asked about {typed}.")),
        "a title": title.status_code == 303,
        "a role": case.send_row("officer", "label", "Pickering", role=typed)["status"] == 200,
        "a label": case.send_row("officer", "label", "Pickering", label=typed)["status"] == 200,
    }
    case.share(name)
    assert "A key to" in case.read(name)
    before_word = "key to the" if hidden is WORDS else "behind the"
    leaks["a later copy"] = f"{before_word} {WORD}" in case.read(name)
    leaks["the verifier's request"] = not _is_sought(case, hidden.later)
    return [way_out for way_out, leaked in leaks.items() if leaked]


def _get_hidden(way):
    return A_PASSAGE if way in WAYS_TO_HIDE_A_PASSAGE else WORDS


def _hide(case, way):
    case.upload("earlier", _get_hidden(way).earlier)
    case.share("earlier")
    assert WORD in case.read("earlier")
    case.upload("source", _get_hidden(way).source)
    undo = WAYS_TO_HIDE[way](case)
    case.settle()
    return undo


@pytest.mark.parametrize("afterwards", AFTERWARDS)
@pytest.mark.parametrize("way", WAYS_TO_HIDE)
def test_hidden_words_leave_by_no_way(case, way, afterwards):
    """Although nobody looks for them, and the second reader passes all that is asked."""
    _hide(case, way)
    AFTERWARDS[afterwards](case)

    assert _list_leaks(case, way) == []


@pytest.mark.parametrize("way", WAYS_TO_HIDE)
def test_an_undo_lifts_all_but_what_was_confirmed(case, way):
    """This is also the control: each way out is seen to be open. A closed copy stays closed."""
    _hide(case, way)()
    case.settle()

    lifted = ["an answer", "a title", "a role", "a label", "a later copy", "the verifier's request"]
    assert _list_leaks(case, way) == ([] if way in CONFIRMED else lifted)
