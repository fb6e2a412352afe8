"""Between the saving of a register and the end of the worker's search. Texts are model-written."""

import pytest

from services.redaction.domain.records import Edition, EditionState
from services.redaction.handlers.documents.reviews import edition_context
from shared.domain.errors import Conflict, Refused
from shared.ports.vault import Actor
from tests.plain_words import said
from tests.security.sequences.case import AUDIENCES, Refusal
from tests.security.sequences.exchange import BUILD, RELEASE
from tests.security.sequences.notes import case, exchange

__all__ = ["case", "exchange"]

PLAIN = "Owen Doyle attended the clinic and was given advice about sleep."
NICKNAMED = "The flat was warm, and the talk was of zabrowny and the weather."
SENDER = Actor("notification", "deliver-pack")


def _add_person_while_worker_is_busy(case, name="Zabrowny"):
    """Save the register. Storage hears of that, and the worker does not get to it yet."""
    case.exchange.lost = "register.changed"
    case.register(label=f"Child {name[0]}", role="sibling", names=[name])
    case.exchange.deliver()
    case.exchange.lost = ""


def _let_worker_search(case):
    case.announce("register.changed", **case.exchange.said["register.changed"].body)
    case.settle()


def _share(case, name, text, whom):
    case.upload(name, text)
    case.share(name, whom)
    with case.exchange.units() as uow:
        [edition] = uow.find(Edition, document=case.make_id(name), state=EditionState.PROVED)
    return edition


def _open(case, edition, actor=SENDER):
    return case.exchange.vault.read(edition.object, edition_context(edition), actor)


def _approve_without_building(case, name, whom):
    sent = {"audiences": [AUDIENCES[whom]]}
    case.ask_about(name, "approver", "POST", "/approvals", json=sent)
    case.exchange.deliver()


def _read_board(case):
    page = case.exchange.visit("redaction", case.make_id("manager"), f"/cases/{case.id}/board")
    assert page.status_code == 200
    return said(page.text)


def test_a_copy_is_sent_only_once_its_document_is_searched(case):
    """The copy without the new name then leaves, and the copy with it never does."""
    clean, telling = _share(case, "a", PLAIN, "panel"), _share(case, "b", NICKNAMED, "panel")
    _add_person_while_worker_is_busy(case)
    for edition in (clean, telling):
        with pytest.raises(Conflict, match="copy-unsearched"):
            _open(case, edition)

    _let_worker_search(case)
    assert _open(case, clean).startswith(b"%PDF")
    with pytest.raises(Refused, match="copy-withdrawn"):
        _open(case, telling)


def test_a_copy_waits_even_if_the_news_of_its_withdrawal_is_late(case, monkeypatch):
    """The end of a search frees only the copies that it left open. The vault hears nothing else."""
    telling = _share(case, "b", NICKNAMED, "panel")
    _add_person_while_worker_is_busy(case)
    case.exchange.lost = "edition.withdrawn"
    monkeypatch.setattr(case.exchange.vault, "stop_copies", lambda _stops: None)
    _let_worker_search(case)
    case.exchange.lost = ""
    with pytest.raises(Conflict, match="copy-unsearched"):
        _open(case, telling)


def test_a_reader_keeps_what_he_has_and_gets_more_after_the_search(case):
    """A copy that was proved just before the register was saved joins his release later."""
    _share(case, "a", PLAIN, "reviewer")
    case.upload("b", "Carys Pugh came to the surgery on foot, and left before noon.")
    case.submit("b")
    _approve_without_building(case, "b", "reviewer")
    case.exchange.finish(*case.list_jobs(BUILD))
    _add_person_while_worker_is_busy(case)
    case.exchange.finish(*case.list_jobs(RELEASE))
    assert "advice about sleep" in case.read("a", "reviewer")
    assert case.read("b", "reviewer") == ""

    _let_worker_search(case)
    assert "left before noon" in case.read("b", "reviewer")


def test_a_relative_whose_hold_is_lifted_meanwhile_gets_only_searched_copies(case):
    """That is also how the answer to a subject access request reaches him."""
    case.announce("family-hold.changed", held=True)
    _share(case, "a", PLAIN, "father")
    _add_person_while_worker_is_busy(case)
    case.announce("family-hold.changed", held=False)
    case.settle()
    assert case.read("a") == ""

    _let_worker_search(case)
    assert "advice about sleep" in case.read("a")


def test_nothing_is_approved_or_proved_until_its_document_is_searched(case):
    """An approval is refused, a copy that was being built is stopped, and both can be redone."""
    for name, text in (("a", PLAIN), ("b", "Carys Pugh came to the surgery on foot.")):
        case.upload(name, text)
        case.submit(name)
    _approve_without_building(case, "a", "reviewer")
    [building] = case.list_jobs(BUILD)
    building.begin()
    _add_person_while_worker_is_busy(case)
    with pytest.raises(Refusal):
        _approve_without_building(case, "b", "reviewer")
    case.exchange.finish(building)
    assert case.read_copy("a", "reviewer") == ""

    _let_worker_search(case)
    case.share("a", "reviewer")
    case.approve("b", "reviewer")
    assert case.read("a", "reviewer")
    assert case.read("b", "reviewer")


def test_a_copy_whose_source_is_destroyed_leaves_once_it_was_searched_itself(case):
    """Its document is never searched again, so the board does not wait for that."""
    edition = _share(case, "a", PLAIN, "panel")
    case.destroy_sources()
    _add_person_while_worker_is_busy(case)
    with pytest.raises(Conflict, match="copy-unsearched"):
        _open(case, edition)

    _let_worker_search(case)
    assert _open(case, edition).startswith(b"%PDF")
    assert "being searched" not in _read_board(case)


def test_the_board_says_how_far_the_search_has_got(case):
    """A document that is read after the change counts as searched."""
    case.upload("a", PLAIN)
    assert "being searched" not in _read_board(case)
    _add_person_while_worker_is_busy(case)
    case.upload("b", NICKNAMED)
    assert "being searched" in _read_board(case)
    assert "1 of 2 documents" in _read_board(case)
    assert "taking too long" not in _read_board(case)
    case.exchange.clock.move(minutes=30)
    assert "taking too long" in _read_board(case)

    _let_worker_search(case)
    assert "being searched" not in _read_board(case)
