"""A yes to withdrawing copies holds only for the copies that were shown. Model-written texts."""

import lxml.html
import pytest

from services.redaction.web.desk import Desk
from tests.security.sequences.case import AUDIENCES
from tests.security.sequences.notes import case, exchange

__all__ = ["case", "exchange"]

NEIGHBOUR = "Edith Crabtree"
NOTE = f"A neighbour, {NEIGHBOUR}, left a parcel by the brindlewick gate. So did Thomas Ackroyd."
AGAIN = "The list has changed"


def _send(case, person, page, path, form):
    return case.exchange.send_form(case.make_id(person), page, path, **form)


def _read_forms(answer):
    """Return the hidden fields of each form on a page."""
    forms = []
    for form in lxml.html.fromstring(answer.text).xpath("//main//form"):
        forms.append({})
        for field in form.xpath(".//input[@type='hidden'][@name!='csrf_token']"):
            forms[-1].setdefault(field.name, []).append(field.value)
    return forms


def _fill(case, person, page, op=None, **typed):
    """Return a page's form, or the one for an operation, with what is typed in it."""
    forms = _read_forms(case.exchange.visit("redaction", case.make_id(person), page))
    return next(form for form in forms if not op or form.get("op") == [op]) | typed


def _withhold(case):
    page = f"/documents/{case.make_id('note')}/withhold"
    audiences = [AUDIENCES["father"], AUDIENCES["reviewer"]]
    words = {"what": "words", "first": "left a parcel", "last": "gate.", "reason": "harm"}
    shown = case.exchange.visit("redaction", case.make_id("approver"), page)
    [path] = lxml.html.fromstring(shown.text).xpath("//main//form/@action")
    return "approver", page, path, _fill(case, "approver", page, audience=audiences, **words)


def _change_row(case, op, **typed):
    page = f"/cases/{case.id}/people?row={case.find_row(NEIGHBOUR)['id']}"
    form = _fill(case, "officer", page, op, **typed)
    return "officer", page, f"/cases/{case.id}/table/changes", form


def _rename(case):
    return _change_row(case, "label", label="Neighbour 1")


def _merge(case):
    return _change_row(case, "merge", into=case.find_row("Ackroyd")["id"])


def _join(case):
    stranger, into = case.find_stranger("Crabtree"), case.find_stranger("Ackroyd")
    page = f"/cases/{case.id}/people?label={stranger['label']}"
    form = _fill(case, "officer", page, change="join", into=into["id"])
    return "officer", page, f"/cases/{case.id}/labels", form


def _register(case):
    page = f"/cases/{case.id}/register/entry"
    entry = {"label": "Place 9", "kind": "place", "names": "brindlewick gate"}
    return "officer", page, page, _fill(case, "officer", page, **entry)


@pytest.fixture
def shared(case):
    """The reviewer has a copy of a note."""
    case.upload("note", NOTE)
    case.share("note", "reviewer")
    return case


@pytest.mark.parametrize("start", [_withhold, _rename, _merge, _join, _register])
def test_a_copy_that_was_approved_meanwhile_is_asked_about(shared, start):
    """The old page saves and logs nothing, and the new one closes both copies."""
    *route, form = start(shared)
    first = _send(shared, *route, form)
    assert "will withdraw 1 redacted copy" in first.text
    assert "H-01" in first.text
    assert AGAIN not in first.text
    shared.approve("note", "father")

    second = _send(shared, *route, *_read_forms(first))
    shared.settle()
    assert shared.read("note", "father")
    assert shared.read("note", "reviewer")
    assert "will withdraw 2 redacted copies" in second.text
    assert AGAIN in second.text
    for kind in ("label-changed", "labels-joined"):
        assert not shared.exchange.list_log_entries(shared.id, kind)

    assert _send(shared, *route, *_read_forms(second)).status_code == 303
    shared.settle()
    assert shared.read("note", "father") == shared.read("note", "reviewer") == ""


@pytest.mark.parametrize("start", [_rename, _register])
def test_fewer_copies_than_were_shown_need_no_new_question(shared, start):
    """One of the two documents is taken back while the page is open."""
    shared.upload("other", f"By the brindlewick gate, {NEIGHBOUR} waved.")
    shared.share("other", "reviewer")
    *route, form = start(shared)
    asked = _send(shared, *route, form)
    assert "will withdraw 2 redacted copies" in asked.text
    shared.withdraw("other", "wrong-file")

    assert _send(shared, *route, *_read_forms(asked)).status_code == 303
    shared.settle()
    assert not shared.read("note", "reviewer")


def test_a_register_change_is_forecast_once_while_the_case_stays_the_same(shared, monkeypatch):
    """A forecast can read every document, so a plain yes does not wait for a second one."""
    forecasts, forecast = [], Desk.forecast_register
    monkeypatch.setattr(
        Desk, "forecast_register", lambda *given: forecasts.append(given) or forecast(*given)
    )
    *route, form = _register(shared)
    asked = _send(shared, *route, form)

    assert _send(shared, *route, *_read_forms(asked)).status_code == 303
    assert len(forecasts) == 1


def test_a_program_confirms_with_what_its_refusal_showed(shared):
    """The table and the workbench take the same answer, and log a label once it has changed."""
    change = {"label": "Neighbour 1", "ask_first": True}
    first = shared.send_row("officer", "label", NEIGHBOUR, **change)
    assert (first["code"], "H-01" in first["detail"]) == ("label-withdraws", True)
    shared.approve("note", "father")
    shared.upload("later", f"Then {NEIGHBOUR} rang.")
    change |= {"marks": list(shared.find_marks("later", NEIGHBOUR))}

    second = shared.try_change("later", "label", **change, **first["facts"])["error"]
    assert second["code"] == "label-withdraws"
    assert shared.try_change("later", "label", **change, **second["facts"])["error"] is None
    assert not shared.read("note", "father")
    assert len(shared.exchange.list_log_entries(shared.id, "label-changed")) == 1
