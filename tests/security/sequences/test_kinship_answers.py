"""How far an answer reaches where a word of kinship does not fit, on the real services."""

from shared.domain.ids import new_id
from tests.security.sequences.notes import case, exchange

__all__ = ["case", "exchange"]

FATHER = ("Father", "accepted")
OTHER = ("Person 1", "accepted")
ASKED = ("Father or Person 1?", "open")
GRANDFATHER = "Her grandfather, Owen John Doyle, has a conviction."


def _list_labels(case, name):
    marks = case.ask_about(name, "officer", "GET", "/workbench")["marks"]
    return [(mark["label"], mark["state"]) for mark in marks if mark["category"] == "person"]


def _answer(case, words, person):
    [row] = [
        row
        for row in case.ask("officer", "GET", f"/cases/{case.id}/table")
        if row["doubt"] and words in [form["text"] for form in row["forms"]]
    ]
    sent = {"key": new_id("key"), "op": "identify", "row": row["id"], "version": row["version"]}
    path, officer = f"/cases/{case.id}/table/changes", case.make_id("officer")
    answer = case.exchange.ask("redaction", officer, "POST", path, json=sent | {"person": person})
    case.settle()
    return answer.status_code


def test_the_fathers_answer_reaches_no_grandfather(case):
    """Neither in the case so far nor later, unless it is given for the grandfather's mention."""
    case.upload("note", "Owen John Doyle, the child's father, came.")
    case.upload("before", f"{GRANDFATHER} Owen drinks.")
    _answer(case, "Owen John Doyle", "Father")
    assert _list_labels(case, "note") == [FATHER]
    assert _list_labels(case, "before") == [ASKED, ASKED]

    _answer(case, "Owen John Doyle", "Father")
    assert _list_labels(case, "before")[0] == FATHER

    case.upload("later", f"{GRANDFATHER} Owen John Doyle drinks.")
    assert _list_labels(case, "later") == [ASKED, ASKED]
    assert _answer(case, "Owen John Doyle", "Father") == 422
    case.share("later", "father")
    assert "Owen" not in case.read("later", "father")


def test_the_grandfathers_answer_reaches_the_same_name_beside_the_same_kinship(case):
    """It reaches no uncle, and the name by itself is still the father's in another file."""
    case.upload("note", "Her grandfather, Owen Doyle, has a conviction. Owen Doyle rang.")
    page = f"/cases/{case.id}/people?row={case.find_row('Owen Doyle')['id']}"
    shown = case.exchange.visit("redaction", case.make_id("officer"), page).text
    _answer(case, "Owen Doyle", "Person 1")
    case.upload("later", "PGF Owen Doyle came. Her uncle, Owen Doyle, left.")
    case.upload("plain", "Owen Doyle was at work.")

    assert _list_labels(case, "later") == [OTHER, ASKED]
    assert _list_labels(case, "note") == [OTHER, ASKED]
    assert _list_labels(case, "plain") == [FATHER]
    assert "Person 1 (somebody else)" in shown


def test_a_namesake_whom_an_answer_rejected_is_offered_no_more(case):
    """Her first name may still be the other namesake's."""
    case.upload("note", "Carys Louise Pugh came.")
    _answer(case, "Carys Louise Pugh", "Mother")
    case.upload("form", "Next of kin: Carys Pugh-Whitaker")
    case.upload(
        "later",
        "Carys Louise Pugh came late. Carys's sister, Carys Jane Pugh, came too. "
        "Her aunt, Carys Pugh, left early.",
    )

    labels = [label for label, _state in _list_labels(case, "later")]
    assert labels[:2] == ["Mother", "Mother or Person 2?"]
