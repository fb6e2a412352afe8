"""The process that readers are copies of: it can be lost, replaced and asked by many at once."""

import os
import select
import signal
from collections import Counter
from concurrent.futures import ThreadPoolExecutor
from types import SimpleNamespace

import pytest

from shared.adapters.sandbox import fork_server, process
from shared.adapters.sandbox.process import ProcessSandbox
from shared.ports.sandbox import Limits
from shared.ports.source import BytesSource
from shared.system.syscalls import open_pidfd

PROGRAM = "services.redaction.readers.program"
QUICK = Limits(wall_seconds=120.0, cpu_seconds=10, memory_bytes=512 << 20)


def read(sandbox: ProcessSandbox, words: str) -> str:
    """What the sandbox reads of a small text."""
    request = {"task": "read", "hint": "txt"}
    frames = sandbox.run(PROGRAM, request, BytesSource(words.encode()), QUICK)
    return "".join(frame["text"] for frame in frames if "text" in frame)


def fork_server_of(sandbox: ProcessSandbox) -> int:
    """The process that the sandbox's runs are copies of."""
    pid = sandbox._fork_server.process.pid
    assert isinstance(pid, int)
    return pid


def _kill(pid: int) -> None:
    handle = open_pidfd(pid)
    os.kill(pid, signal.SIGKILL)
    assert select.select([handle], [], [], 10)[0]
    os.close(handle)


def test_runs_are_copies_of_one_process() -> None:
    """The second run needs no second start."""
    sandbox = ProcessSandbox()
    read(sandbox, "first")
    first = fork_server_of(sandbox)
    assert read(sandbox, "second words") == "second words"
    assert fork_server_of(sandbox) == first


def test_a_lost_fork_server_is_replaced() -> None:
    """When the process that is copied has been killed, the next run begins another."""
    sandbox = ProcessSandbox()
    read(sandbox, "first")
    lost = fork_server_of(sandbox)
    _kill(lost)
    assert read(sandbox, "again") == "again"
    assert fork_server_of(sandbox) != lost


def test_a_run_outlives_its_fork_server() -> None:
    """A run under way when the fork server is replaced or lost is read to its end."""
    sandbox = ProcessSandbox()
    text = "words " * 300_000
    frames = sandbox.run(PROGRAM, {"task": "read"}, BytesSource(text.encode()), QUICK)
    found = [next(frames)]
    _kill(fork_server_of(sandbox))
    found += frames
    assert "".join(f["text"] for f in found if "text" in f) == text.strip()


def test_a_fork_server_is_renewed(monkeypatch: pytest.MonkeyPatch) -> None:
    """After so many copies there is a new one, with places in memory of its own."""
    monkeypatch.setattr(process, "_COPIES", 2)
    sandbox = ProcessSandbox()
    used = []
    for words in ("one", "two", "three"):
        assert read(sandbox, words) == words
        used.append(fork_server_of(sandbox))
    assert used[0] == used[1] != used[2]


def test_many_threads_share_one() -> None:
    """Runs side by side each get their own file's words."""
    sandbox = ProcessSandbox()
    said = [f"words of file {number}" for number in range(12)]
    with ThreadPoolExecutor(4) as pool:
        assert list(pool.map(lambda words: read(sandbox, words), said)) == said


def test_nothing_is_left_when_nobody_holds_it() -> None:
    """The process ends with the sandbox that began it."""
    sandbox = ProcessSandbox()
    read(sandbox, "words")
    handle = open_pidfd(fork_server_of(sandbox))
    sandbox.close()
    assert select.select([handle], [], [], 10)[0]
    os.close(handle)


def test_modules_are_loaded_one_by_one(monkeypatch: pytest.MonkeyPatch) -> None:
    """A program's first run loads the program alone, every other later one a module more."""
    program = SimpleNamespace(AHEAD=("first", "second"))
    loaded: list[str] = []

    def load(name: str) -> object:
        loaded.append(name)
        return program

    monkeypatch.setattr(fork_server, "importlib", SimpleNamespace(import_module=load))
    monkeypatch.setattr(fork_server, "gc", SimpleNamespace(collect=int, freeze=int))
    runs: Counter[str] = Counter()
    for _ in range(6):
        fork_server._load("program", runs)
    first = ["program"]
    assert loaded == [*first * 2, "first", *first * 2, "second", *first * 2]
