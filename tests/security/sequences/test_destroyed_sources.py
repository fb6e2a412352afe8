"""The table of a case whose source documents were destroyed, with the real vault."""

import json
from contextlib import closing

import pytest

from tests.security.sequences.actions import ACTIONS
from tests.security.sequences.case import Case
from tests.security.sequences.exchange import Exchange
from tests.security.sequences.locking import list_open
from tests.security.sequences.notes import case, exchange

__all__ = ["case", "exchange"]


def test_the_table_loses_their_words_and_serves_a_later_paper(tmp_path):
    """But for what is hidden in the case. Every decision can be made on the paper."""
    with closing(Exchange(tmp_path)) as exchange:
        case = Case(exchange)

        def play(steps):
            for name, *arguments in map(str.split, steps.split("; ")):
                exchange.clock.move(seconds=1)
                ACTIONS[name].act(case, *arguments)
                exchange.deliver()

        def read_table():
            page = exchange.visit("redaction", case.make_id("officer"), f"/cases/{case.id}/people")
            assert page.status_code == 200
            return page.text + json.dumps(case.ask("officer", "GET", f"/cases/{case.id}/table"))

        play("upload A letter red; read A; take-out-row edith; submit A; approve A father; finish")
        assert "Crabtree" in read_table()
        exchange.vault.destroy_sources(case.id, "per-manager", "per-partner")
        assert [one for one in ("Crabtree", "Pickering", "Tilly") if one in read_table()] == [
            "Crabtree"
        ]
        play(
            "upload paper letter green; read paper; on-page paper edith keep case; "
            "on-page paper edith take-out case; relabel harold; undo officer; keep-row edith; "
            "agree edith; submit paper; approve paper reviewer; finish"
        )
        assert exchange.failures == []
        [copy] = case.ask_about("paper", "officer", "GET")["editions"]
        assert copy["state"] == "proved"
        board = f"/cases/{case.id}/board"
        assert exchange.visit("redaction", case.make_id("officer"), board).status_code == 200


@pytest.mark.parametrize("is_new_person", [True, False])
def test_a_copy_that_shows_a_newly_registered_value_is_forecast_to_close(case, is_new_person):
    """Only the copy itself still has the word, and the forecast closes nothing."""
    case.upload("door", "The word sunflowerpot was written on the door.")
    case.upload("plain", "The kitchen had been painted since the last visit.")
    case.share("door", "reviewer")
    case.share("plain", "reviewer")
    case.destroy_sources()
    path = f"/cases/{case.id}/register"
    known = case.ask("officer", "GET", path)
    entries = known["register"]["entries"]
    if is_new_person:
        entries.append({"label": "Lodger", "kind": "person", "names": ["Osric Vantongeren"]})
    entries[-1]["handles"] = ["sunflowerpot"]
    sent = {"base_version": known["version"], "register": known["register"]}

    forecast = case.ask("officer", "POST", f"{path}/forecast", json=sent)["withdraws"]

    assert list_open(case) == {"door", "plain"}
    case.ask("officer", "PUT", path, json=sent)
    case.settle()
    assert list_open(case) == {"plain"}
    assert [case.find_name(edition["document"]) for edition in forecast] == ["door"]
