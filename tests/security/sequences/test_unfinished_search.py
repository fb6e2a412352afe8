"""What `fsck`, `doctor` and the gauge say of a search that is unfinished. Texts are model-written."""

import threading
from contextlib import closing
from dataclasses import replace

import pytest

from services.commands.doctor.searches import check_searches
from services.storage.fsck.account import account
from services.storage.fsck.stores import folder_blobs
from services.storage.fsck.tables import open_tables
from shared.adapters.bus.sql import ROOM, SqlBus
from shared.adapters.database.engines import open_engine
from shared.contracts.envelope import Event
from shared.ports.bus import Message, Outcome, Received, Verdict
from shared.settings import load_settings
from tests.builders.storage.room import sqlite_url
from tests.security.sequences.exchange import Exchange
from tests.security.sequences.notes import Notes, case, exchange

__all__ = ["case", "exchange"]

QUEUE = "redaction.work"


@pytest.fixture
def waiting_search(case) -> Event:
    """The event of a person who was added after the Panel got a copy. No worker has it yet."""
    case.upload("a", "Owen Doyle attended the clinic and was given advice about sleep.")
    case.share("a", "panel")
    case.exchange.lost = "register.changed"
    case.register(label="Child Z", role="sibling", names=["Zabrowny"])
    case.exchange.deliver()
    case.exchange.lost = ""
    return case.exchange.said["register.changed"]


def classify_copies(case, *, running: bool = True) -> list[str]:
    """Return the class of each finding about an unsearched copy of the case."""
    folder = case.exchange.database_file.parent
    found = account(open_tables(sqlite_url(folder)), folder_blobs(folder), running=running)
    return [
        finding.found.value
        for finding in found.findings
        if finding.case == case.id and finding.reason == "copy-not-searched"
    ]


def test_a_copy_waits_while_its_search_is_under_way(case, waiting_search):
    """On a stopped site nothing is under way, and a finished search leaves no finding."""
    assert classify_copies(case) == ["waiting"]
    assert classify_copies(case, running=False) == ["unexpected"]
    case.exchange.deliver_again(waiting_search)
    assert classify_copies(case, running=False) == []


def test_a_copy_that_the_search_passed_over_is_found(case, waiting_search):
    """The planted fault is an event that counts as handled although nothing was searched."""
    with case.exchange.units() as uow:
        uow.receive(waiting_search, QUEUE)
        uow.commit()
    assert classify_copies(case) == ["unexpected"]


def test_a_copy_whose_search_was_given_up_is_found_until_that_is_replayed(case, waiting_search):
    """A dead letter is no work in progress."""
    engine = open_engine(sqlite_url(case.exchange.database_file.parent), ROOM)
    bus = SqlBus(engine, case.exchange.clock)
    bus.declare()
    bus.publish([Message(waiting_search.id, waiting_search.type, case.id, b"")])
    assert classify_copies(case) == ["waiting"]
    stop = threading.Event()

    def give_up(_received: Received) -> Outcome:
        stop.set()
        return Outcome(Verdict.DEAD, "plug-in-failed")

    bus.consume(QUEUE, give_up, stop)
    assert classify_copies(case) == ["unexpected"]
    assert bus.replay(QUEUE, waiting_search.id)
    assert classify_copies(case) == ["waiting"]
    engine.dispose()


def test_a_copy_of_a_destroyed_source_waits_for_no_search(case, waiting_search):
    """Its document keeps the old register's version for good."""
    case.destroy_sources()
    case.exchange.deliver_again(waiting_search)
    assert classify_copies(case, running=False) == []


def test_a_destroyed_case_is_not_late(tmp_path):
    """Its documents stay behind the register for good. Another case's search is still late."""
    settings = replace(load_settings(), data_dir=tmp_path / "data")
    with closing(Exchange(settings.under_data("databases"))) as exchange:
        destroyed, kept = Notes(exchange), Notes(exchange)
        for notes in (destroyed, kept):
            notes.upload("a", "The flat was warm.")
        exchange.lost = "register.changed"
        for notes in (destroyed, kept):
            notes.register(label="Child Z", role="sibling", names=["Zabrowny"])
        exchange.clock.move(seconds=30 * 60)
        assert exchange.read_gauge("lockgate_searches_late") == 2

        exchange.vault.destroy_case(destroyed.id, "per-manager", "per-partner")
        assert exchange.read_gauge("lockgate_searches_late") == 1
        finding = check_searches(settings).finding
        assert kept.id in finding
        assert destroyed.id not in finding
