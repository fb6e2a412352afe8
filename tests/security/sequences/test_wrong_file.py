"""A withdrawn file about the wrong child is closed to all, and two people can delete it."""

import pytest

from services.storage.domain.records import ObjectState, StoredObject
from shared.domain.errors import Refused
from shared.ports.vault import Actor, ObjectContext
from tests.security.sequences.notes import case, exchange

__all__ = ["case", "exchange"]

SECRET = "a caller heard shouting through the wall on most nights of that winter"


@pytest.fixture
def document(case):
    """The id of a note that was read, shared and withdrawn."""
    case.upload("note", f"Edith Crabtree has asthma. They moved to Brindlewick. Then {SECRET}.")
    case.send_row("officer", "take-out", "Brindlewick")
    case.withhold("note", SECRET)
    case.share("note")
    case.withdraw("note")
    return case.make_id("note")


def test_staff_open_it_neither_on_a_page_nor_in_the_vault(case, document):
    """Although they had it open a moment ago."""
    officer, path = case.make_id("officer"), f"/documents/{document}"
    answers = [
        *(case.exchange.visit("redaction", officer, path + one) for one in ("", "/withhold")),
        case.exchange.ask("redaction", officer, "POST", f"{path}/search", json={"words": "has"}),
    ]

    assert [(one.status_code, "asthma" in one.text) for one in answers] == [(409, False)] * 3
    place = ObjectContext(case.id, document, 1, "original")
    with pytest.raises(Refused, match="Nobody can open it"):
        case.exchange.vault.read(document, place, Actor(officer, "review"))


def test_deleting_it_takes_its_passages_and_spares_other_files_and_hidden_words(case, document):
    """Its correction can still be read and shared."""

    def list_stored():
        where = {"case": case.id, "state": ObjectState.STORED}
        found = case.exchange.vault.turns.read(lambda uow: uow.find(StoredObject, **where))
        return {one.kind for one in found if not one.id.startswith("roles")}

    assert list_stored() >= {"original", "reading", "edition", "certificate"}
    case.announce("deletion.agreed", document=document, first="per-1", second="per-2")
    case.settle()
    assert list_stored() == {"register"}

    case.upload("right", f"The brindlewick one was shut. Then {SECRET}.", replaces="note")
    case.share("right")
    assert "was shut" in case.read("right")
    assert [one for one in ("brindlewick", "shouting") if one in case.read("right")] == ["shouting"]
