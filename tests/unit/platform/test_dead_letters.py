"""Dead letters can be seen, put back and discarded without a browser."""

import hashlib
import threading
from pathlib import Path

import pytest
from click.testing import CliRunner

from services.cli import cli
from services.commands.key_operations import open_vault
from services.storage.domain.records import LogLeaf
from services.storage.transparency.log import read_facts
from shared.adapters.bus.sql import SqlBus
from shared.adapters.clock_system import SystemClock
from shared.domain.errors import Unavailable
from shared.domain.ids import new_id
from shared.observe.metrics import METRICS
from shared.ports.bus import Message, Outcome, Received, Verdict
from shared.runtime.compose import open_bus
from shared.runtime.metrics import of_service
from shared.service import Service
from shared.settings import load_settings

QUEUE = "intake.work"


@pytest.fixture
def bus(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> SqlBus:
    """The queue tables of an installation with two dead letters of different reasons."""
    monkeypatch.setenv("LOCKGATE_DATA_DIR", str(tmp_path))
    made = open_bus(load_settings(), SystemClock())
    assert isinstance(made, SqlBus)
    made.declare()
    ids = ["evt-1", "evt-2"]
    made.publish([Message(one, "upload.received", f"case-{one}", b"{}") for one in ids])
    stop, seen = threading.Event(), list[str]()

    def give_up(received: Received) -> Outcome:
        seen.append(received.message.id)
        if len(seen) == len(ids):
            stop.set()
        return Outcome(Verdict.DEAD, f"reason-{received.message.id[-1]}")

    made.consume(QUEUE, give_up, stop)
    return made


def run(*words: str, typed: str = "") -> tuple[int, str]:
    """Status and output of a command."""
    answer = CliRunner().invoke(cli, ["dead-letters", *words], input=typed)
    return answer.exit_code, answer.output


def test_dead_letters_are_listed(bus: SqlBus) -> None:
    """With queue, id, type, reason and attempts; the status tells that there are some."""
    status, said = run("list")
    assert status == 1
    assert f"{QUEUE} evt-1 upload.received reason-1 after 1" in said
    assert said.endswith("2 dead letters\n")


def test_figures_count_them_without_fetching_any(
    bus: SqlBus, monkeypatch: pytest.MonkeyPatch
) -> None:
    """On a broker, what is fetched to be looked at is gone for whoever wants to put it back."""
    monkeypatch.delattr(SqlBus, "dead_letters")
    _, queues = of_service(Service("intake", "", None, None), bus)
    queues()
    assert f'lockgate_dead_letters{{queue="{QUEUE}"}} 2' in METRICS.render()


def test_those_of_one_reason_are_put_back(bus: SqlBus) -> None:
    """And that is on the transparency log; the others stay where they are."""
    assert run("replay", QUEUE, "--reason", "reason-2") == (0, f"1 put back on {QUEUE}\n")
    assert [letter.message.id for letter in bus.dead_letters(QUEUE)] == ["evt-1"]
    assert bus.depth(QUEUE) == 1
    with open_vault() as (vault, _jobs):
        kinds = vault.turns.read(lambda uow: [leaf.entry_kind for leaf in uow.find(LogLeaf)])
    assert kinds.count("dead-letter-replayed") == 1


def test_all_are_put_back_and_then_there_are_none(bus: SqlBus) -> None:
    """Asking again finds none, and says so by its status."""
    assert run("replay", QUEUE) == (0, f"2 put back on {QUEUE}\n")
    assert run("replay", QUEUE)[0] == 1
    assert run("list") == (0, "0 dead letters\n")
    assert run("replay", "nobody.work")[0] == 2


def read_discards() -> list[dict[str, object]]:
    """The facts of each discarded letter on the transparency log."""
    with open_vault() as (vault, _jobs):
        leaves = vault.turns.read(lambda uow: uow.find(LogLeaf))
    return [read_facts(leaf) for leaf in leaves if leaf.entry_kind == "dead-letter-discarded"]


def test_discarded_ones_are_on_the_log_by_id_only(bus: SqlBus) -> None:
    """What a stranger wrote in place of an id stays off the log; other dead letters stay."""
    genuine, stop = new_id("evt"), threading.Event()
    bus.publish([Message(one, "upload.received", "", b"x") for one in (genuine, "Amy Lee")])

    def give_up(received: Received) -> Outcome:
        if received.message.id != genuine:
            stop.set()
        return Outcome(Verdict.DEAD, "event-malformed")

    bus.consume(QUEUE, give_up, stop)

    status, said = run("discard", QUEUE, "--reason", "event-malformed", typed="y\n")

    assert (status, said.splitlines()[-1]) == (0, f"2 of 2 discarded from {QUEUE}")
    assert [letter.message.id for letter in bus.dead_letters(QUEUE)] == ["evt-1", "evt-2"]
    facts = {"by": "command-line", "queue": QUEUE, "reason": "event-malformed"}
    facts["sha256"] = hashlib.sha256(b"x").hexdigest()
    assert read_discards() == [{**facts, "message": genuine}, {**facts, "message": ""}]


@pytest.mark.parametrize(
    ("words", "status"),
    [(["--yes"], 2), (["--message", "evt-1"], 1), (["--message", "evt-9", "--yes"], 1)],
)
def test_nothing_is_discarded_unchosen_or_unconfirmed(
    bus: SqlBus, words: list[str], status: int
) -> None:
    """Not a whole queue at once, not after a no, and not for an id that is not there."""
    assert run("discard", QUEUE, *words, typed="n\n")[0] == status
    assert (bus.dead_count(QUEUE), read_discards()) == (2, [])


def test_nothing_is_discarded_that_cannot_be_logged(
    bus: SqlBus, monkeypatch: pytest.MonkeyPatch
) -> None:
    """The entry comes first."""

    def refuse(*_given: object) -> None:
        raise Unavailable("database-busy", "no")

    with open_vault() as (vault, _jobs):
        monkeypatch.setattr(type(vault), "log", refuse)

    assert run("discard", QUEUE, "--message", "evt-1", "--yes")[0] != 0
    assert bus.dead_count(QUEUE) == 2
