"""A failure on Lockgate's side of the sandbox is tried again, and never held against the file."""

import errno
import itertools
import socket
from collections.abc import Callable
from typing import Any

import pytest

from services.intake.inspection.client import inspect
from services.redaction.readers.host.client import read_document
from shared.adapters.sandbox import process, scratch
from shared.adapters.sandbox.process import ProcessSandbox
from shared.domain.errors import Invalid, Unavailable
from shared.ports.sandbox import Limits
from shared.ports.source import BytesSource
from shared.unlocking.client import unlock_all

NOTE = BytesSource(b"Record of a visit.\nThe child was seen at home.\n")
READER = "services.redaction.readers.program"
ROUTES: dict[str, Callable[[ProcessSandbox], object]] = {
    "inspection": lambda sandbox: inspect(sandbox, NOTE, "txt"),
    "unlocking": lambda sandbox: unlock_all(sandbox, NOTE, (), {}),
    "reading": lambda sandbox: read_document(sandbox, NOTE, ocr=False),
}
FAILING_WRITE = """
import errno, itertools, os
plain, calls = os.write, itertools.count(1)
def write(fd, data):
    if next(calls) == {nth}:
        raise OSError(errno.ENOSPC, "")
    return plain(fd, data)
os.write = write
"""
FAILING_DISK = """
import errno, {module} as module
def fail(*words, **given):
    raise OSError(errno.EIO, "")
module.{name} = fail
"""
FAILING_PAGE = """
import os
from shared.adapters.sandbox import child
child.RemoteSource.read_at = lambda *words: os.abort()
"""


def make_faulty_sandbox(fault: str) -> ProcessSandbox:
    """A sandbox whose first fork server, and every copy of it, has this fault."""
    sandbox = ProcessSandbox()
    start = f"import sys; sys.path.insert(0, sys.argv[2])\n{fault}\n{process._START}"
    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(process, "_START", start)
        sandbox._fork_server = process._ForkServer()
    return sandbox


def fail_socket_call(patch: pytest.MonkeyPatch, nth: int, code: int) -> list[str]:
    """Let this process's nth use of a socket fail once; the list names the call that did."""
    calls, failed = itertools.count(1), list[str]()
    for name in ("send", "sendall", "sendmsg", "recv"):

        def call(*words: Any, name: str = name, plain: Any = getattr(socket.socket, name)) -> Any:
            if words[0].family == socket.AF_UNIX and next(calls) == nth:
                failed.append(name)
                raise OSError(code, "")
            return plain(*words)

        patch.setattr(socket.socket, name, call)
    return failed


def try_route(route: str, sandbox: ProcessSandbox) -> object:
    """What the route answers, or None where it asks to be tried again."""
    try:
        return ROUTES[route](sandbox)
    except Unavailable:
        return None


@pytest.mark.parametrize("code", [errno.ECONNRESET, errno.ENOBUFS], ids=errno.errorcode.get)
@pytest.mark.parametrize("route", ROUTES)
def test_no_failed_call_of_the_caller_changes_the_answer(route: str, code: int) -> None:
    """Whichever send or receive fails, the answer is right or comes at the next attempt."""
    sandbox, struck = ProcessSandbox(), list[str]()
    right = ROUTES[route](sandbox)
    for nth in itertools.count(1):
        with pytest.MonkeyPatch.context() as patch:
            failed = fail_socket_call(patch, nth, code)
            assert try_route(route, sandbox) in (right, None), (nth, failed)
        if not failed:
            break
        struck += failed
        assert ROUTES[route](sandbox) == right, (nth, failed)
    assert set(struck) == {"sendall", "sendmsg", "recv"}


@pytest.mark.parametrize("nth", [1, 2, 3])
@pytest.mark.parametrize("route", ROUTES)
def test_no_failed_write_of_the_program_refuses_the_file(route: str, nth: int) -> None:
    """Not the greeting, a request for bytes or an answer, even if every copy fails alike."""
    start = f"{FAILING_WRITE.format(nth=nth)}\n{process._START}"
    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(process, "_START", start)
        assert try_route(route, ProcessSandbox()) is None


@pytest.mark.parametrize(
    ("route", "module", "name"),
    [
        ("inspection", "services.intake.inspection.program", "identify"),
        ("inspection", "services.intake.inspection.program", "text_findings"),
        ("unlocking", "shared.unlocking.program", "main"),
        ("reading", READER, "Assembly"),
    ],
)
def test_a_disk_error_inside_a_parser_is_no_damage(route: str, module: str, name: str) -> None:
    """A library that cannot be read from the disk says nothing of the file."""
    sandbox = make_faulty_sandbox(FAILING_DISK.format(module=module, name=name))
    with pytest.raises(Unavailable, match="Try again"):
        ROUTES[route](sandbox)


@pytest.mark.parametrize("route", ROUTES)
def test_a_crash_that_does_not_repeat_is_not_the_files(route: str) -> None:
    """The file is read at the next attempt."""
    sandbox = make_faulty_sandbox(FAILING_PAGE)
    assert try_route(route, sandbox) is None
    assert ROUTES[route](sandbox) == ROUTES[route](ProcessSandbox())


def test_a_crash_that_repeats_refuses_the_file(monkeypatch: pytest.MonkeyPatch) -> None:
    """The control: an upload that crashes the parser every time is refused on every route."""
    start = f"import sys; sys.path.insert(0, sys.argv[2])\n{FAILING_PAGE}\n{process._START}"
    monkeypatch.setattr(process, "_START", start)
    sandbox = ProcessSandbox()
    assert inspect(sandbox, NOTE, "txt").findings == ("sandbox-crash",)
    for route in ("unlocking", "reading"):
        with pytest.raises(Invalid) as caught:
            ROUTES[route](sandbox)
        assert caught.value.code == "sandbox-crash"


def test_a_slow_start_is_no_slow_file() -> None:
    """Time that runs out before the program has asked for a byte is the machine's."""
    with pytest.raises(Unavailable):
        list(ProcessSandbox().run(READER, {"task": "read"}, NOTE, Limits(wall_seconds=0.0)))


def test_no_room_for_a_scratch_folder_refuses_nothing(monkeypatch: pytest.MonkeyPatch) -> None:
    """The file waits until the machine's memory has room again."""

    def fail(**_given: object) -> str:
        raise OSError(errno.ENOSPC, "")

    monkeypatch.setattr(scratch, "in_memory", lambda: True)
    monkeypatch.setattr(scratch.tempfile, "mkdtemp", fail)
    with pytest.raises(Unavailable):
        list(ProcessSandbox().run(READER, {"task": "read"}, NOTE, Limits(scratch_bytes=1 << 20)))
