"""The sandbox on Linux: one confined process per run, spoken to over one socket.

The processes are copies of one that has loaded the code already (``sandbox_fork_server``).

Guaranteed on every way out (finished, refused, over a limit, abandoned, caller killed): the whole
process group is killed and nothing of the file is left on a disk. What the program writes to its
standard error goes nowhere, because it may quote the document.
"""

import json
import os
import select
import signal
import socket
import struct
import subprocess
import sys
import threading
import time
import weakref
from collections.abc import Callable, Iterator, Mapping
from contextlib import ExitStack
from functools import partial
from pathlib import Path
from typing import Any

from shared.adapters.sandbox import fork_server as sandbox_fork_server
from shared.adapters.sandbox import landlock, seccomp, wire
from shared.adapters.sandbox.scratch import Scratch
from shared.domain.errors import Invalid, LockgateError, Unavailable
from shared.domain.file_types.refusals import refusal_message
from shared.domain.safeguards import SafeguardMissing
from shared.ports.program import is_machine_fault
from shared.ports.sandbox import Answering, Frame, Limits
from shared.ports.source import BytesSource, Source
from shared.system.cores import ONE_THREAD
from shared.system.priority import pass_on_priority
from shared.system.syscalls import open_pidfd

_ROOT = str(Path(__file__).resolve().parents[3])
_START = (
    "import sys; sys.path.insert(0, sys.argv[2]); "
    "from shared.adapters.sandbox.fork_server import main; "
    "sys.exit(main(int(sys.argv[1]), sys.argv[2]))"
)
_ENVIRONMENT = {"LANG": "C.UTF-8", "PATH": "/usr/local/bin:/usr/bin:/bin", **ONE_THREAD}
_MEMORY_SHARE = 0.6
_GRACE_SECONDS = 2.0
_WATCH_SECONDS = 0.1  # between two looks at a scratch folder
_TOLD_TO_END = frozenset({signal.SIGTERM, signal.SIGINT, signal.SIGHUP, signal.SIGQUIT})
"""Signals that nothing in a copy can cause: the walls let it send none, and no limit does."""

_COPIES = 100  # of one fork server, all with the same memory layout; then there is a new one


def refusal(code: str) -> Invalid:
    """The error for a refusal code; a code nobody knows counts as a crash."""
    message = refusal_message(code)
    if message is None:
        code, message = "sandbox-crash", refusal_message("sandbox-crash")
    return Invalid(code, message or "")


def _unavailable(step: str) -> Unavailable:
    return Unavailable(
        "sandbox-unavailable",
        "Files cannot be read because the isolation they are read in cannot be set up on this "
        "machine. Run 'lockgate doctor' and tell the operator.",
        step=step,
    )


def report_missing_landlock() -> SafeguardMissing:
    """Return the error for a kernel without Landlock, where that is required."""
    return SafeguardMissing(
        "sandbox-unavailable",
        "No file is read, because this machine's kernel has no Landlock. Follow "
        "docs/runbooks/alerts.md#without-landlock, or set LOCKGATE_REQUIRE_LANDLOCK=false to "
        "accept the risk.",
        step="landlock",
    )


def _stopped() -> Unavailable:
    return Unavailable("sandbox-stopped", "Reading the file was stopped from outside. Try again.")


class ProcessSandbox:
    """The Sandbox port over child processes; may be used by several threads.

    ``code_folders`` are further folders programs may be loaded from, read-only, beside the
    project's own ``shared`` and ``services``. With ``require_landlock``, a process that Landlock
    does not confine is given no byte: SafeguardMissing ``sandbox-unavailable``.
    """

    def __init__(
        self, code_folders: tuple[str, ...] = (), *, require_landlock: bool = False
    ) -> None:
        self._code_folders = code_folders
        self._require_landlock = require_landlock
        self._lock = threading.Lock()
        self._fork_server: _ForkServer | None = None

    def run(
        self, program: str, request: Mapping[str, Any], source: Source, limits: Limits = Limits()
    ) -> Iterator[Frame]:
        """Yield the program's frames. The port names what is raised.

        ``wall_seconds`` counts the time spent waiting for the program, not the caller's own. After
        a crash the program runs once more, as a copy of a new fork server, for its verdict alone.
        """
        try:
            yield from self._run_once(program, request, source, limits)
        except Invalid as refused:
            if refused.code != "sandbox-crash":
                raise
            self.close()
            for _ in self._run_once(program, request, source, limits):
                pass  # the caller has had some of these frames, so it must begin again
            raise _stopped() from refused

    def _run_once(
        self, program: str, request: Mapping[str, Any], source: Source, limits: Limits
    ) -> Iterator[Frame]:
        child = _Child(source, limits, self._code_folders, partial(self._copy, program))
        try:
            walls = child.start(program, request)
            if self._require_landlock and not walls["landlock"]:
                raise report_missing_landlock()
            yield from child.frames()
        finally:
            child.end()

    def report(self) -> dict[str, int | bool]:
        """Which walls stand in a real run on this machine; raises Unavailable when none can."""
        program = "shared.adapters.sandbox.wire"
        limits = Limits(wall_seconds=30.0)
        start = partial(self._copy, program)
        child = _Child(BytesSource(b""), limits, self._code_folders, start)
        try:
            return child.start(program, {})
        finally:
            child.end()

    def close(self) -> None:
        """End the process that is copied; the next run begins another."""
        with self._lock:
            self._fork_server = None

    def _copy(self, program: str, channel: int, lifeline: int) -> _Copy:
        """A fresh copy that holds these descriptors; raises OSError when there can be none."""
        with self._lock:
            if self._fork_server is None or not self._fork_server.usable:
                self._fork_server = _ForkServer()
            return self._fork_server.copy(program, channel, lifeline)


def isolation_report() -> dict[str, int | bool | str]:
    """For an operator: what the kernel offers and what a real run gets; never raises."""
    facts: dict[str, int | bool | str] = {
        "machine_known": seccomp.supported(),
        "landlock_kernel": landlock.version(),
    }
    try:
        return {**facts, **ProcessSandbox().report(), "isolated": True}
    except LockgateError as error:
        return {**facts, "isolated": False, "step": str(error.facts.get("step", error.code))}


class _ForkServer:
    """The process that is copied, as its one caller sees it; ends when nobody holds it any more."""

    def __init__(self) -> None:
        self._control, theirs = socket.socketpair(socket.AF_UNIX, socket.SOCK_SEQPACKET)
        self._lock = threading.Lock()
        self._left = _COPIES
        self._caller = os.getpid()
        with theirs:
            self.process = subprocess.Popen(  # noqa: S603 - our own interpreter, fixed arguments
                [sys.executable, "-I", "-B", "-c", _START, str(theirs.fileno()), _ROOT],
                stdin=subprocess.DEVNULL,
                stdout=subprocess.DEVNULL,
                stderr=subprocess.DEVNULL,
                pass_fds=(theirs.fileno(),),
                env=_ENVIRONMENT,
                cwd="/",
                start_new_session=True,
            )
        weakref.finalize(self, _put_down, self.process, self._control, self._caller)
        pass_on_priority(self.process.pid)

    @property
    def usable(self) -> bool:
        """Whether more copies may be asked for, by this process."""
        return self._left > 0 and self._caller == os.getpid()

    def copy(self, program: str, channel: int, lifeline: int) -> _Copy:
        """A copy that is to run this program; raises OSError when there can be none."""
        self._left -= 1
        request = sandbox_fork_server.COPY + program.encode()
        return _Copy(self, *self._ask(request, sandbox_fork_server.PID, channel, lifeline))

    def end(self, pid: int) -> tuple[int, int]:
        """Kill a copy and all it started; its exit status and peak memory. May raise OSError."""
        request = sandbox_fork_server.END + sandbox_fork_server.PID.pack(pid)
        status, peak = self._ask(request, sandbox_fork_server.ENDED)
        return status, peak

    def _ask(self, request: bytes, form: struct.Struct, *descriptors: int) -> tuple[int, ...]:
        """Its answer. After an OSError it is asked no more: the next answer may be this one's."""
        with self._lock:
            try:
                socket.send_fds(self._control, [request], descriptors)
                return form.unpack(self._control.recv(sandbox_fork_server.MOST))
            except (OSError, struct.error) as error:
                self._left = 0
                self._control.close()
                raise ConnectionResetError from error


def _put_down(process: subprocess.Popen[bytes], control: socket.socket, caller: int) -> None:
    control.close()
    if os.getpid() == caller:  # a copy of the caller has no say in it
        process.kill()
        process.wait()


class _Copy:
    """One copy, which keeps its fork server alive: its parent alone can say which process it is."""

    def __init__(self, fork_server: _ForkServer, pid: int) -> None:
        self._fork_server = fork_server
        self.pid = pid

    def end(self) -> tuple[int, int]:
        """Kill the copy's whole group; its exit status and peak memory.

        Where the fork server is gone the lifeline does it, and the copy counts as told to end.
        """
        try:
            return self._fork_server.end(self.pid)
        except OSError:
            return -signal.SIGTERM, 0


class _Child:
    """One process, from start to certain end."""

    def __init__(
        self,
        source: Source,
        limits: Limits,
        code_folders: tuple[str, ...],
        start: Callable[[int, int], _Copy],
    ) -> None:
        self._source = source
        self._limits = limits
        self._code_folders = code_folders
        self._left = limits.wall_seconds
        self._total = 0
        self._ended = self._reaped = False
        self._status = 0
        self._first_peak_bytes = self._peak_bytes = 0
        self._greeted = False
        self._scratch: Scratch | None = None
        try:
            try:
                self._connect(start)
            except ConnectionError:  # the fork server is lost, and there will be a new one
                self._connect(start)
        except OSError as error:
            raise _unavailable("start") from error

    def _connect(self, start: Callable[[int, int], _Copy]) -> None:
        """Get a copy on a channel of its own: an attempt that failed may have left one behind."""
        with ExitStack() as theirs, ExitStack() as ours:
            self._socket, channel = socket.socketpair()
            ours.enter_context(self._socket)
            theirs.enter_context(channel)
            lifeline, self._lifeline = os.pipe()
            ours.callback(os.close, self._lifeline)
            theirs.callback(os.close, lifeline)
            self._process = start(channel.fileno(), lifeline)
            ours.pop_all()

    def frames(self) -> Iterator[Frame]:
        """The frames of the program that was started, until it is done; raises as the port says."""
        while (message := self._receive()) is not None:
            tag, payload = message
            if tag == wire.READ_AT:
                self._serve(payload)
            elif tag == wire.QUESTION:
                self._answer(payload)
            elif tag == wire.DONE:
                return
            elif tag == wire.REFUSE:
                raise refusal(payload.decode("ascii", "replace"))
            elif tag == wire.UNAVAILABLE:
                raise _stopped()
            else:
                yield self._frame(tag, payload)
        raise self._death()

    def start(self, program: str, request: Mapping[str, Any]) -> dict[str, int | bool]:
        """Send the order and wait until the child is confined; answers its walls."""
        limits = {
            "cpu": self._limits.cpu_seconds,
            "memory": self._limits.memory_bytes,
            "file": self._limits.file_bytes,
        }
        if self._limits.scratch_bytes:
            try:
                self._scratch = Scratch()
            except OSError as error:  # else the program finds that it has none, and says so
                if is_machine_fault(error):
                    raise _unavailable("scratch") from error
        order = {
            "program": program,
            "request": dict(request),
            "size": self._source.size,
            "limits": limits,
            "code": list(self._code_folders),
            "scratch": str(self._scratch.path) if self._scratch else "",
        }
        try:
            self._send(json.dumps(order).encode())
            tag, payload = self._receive() or (wire.UNAVAILABLE, b"no-answer")
        except Invalid as error:  # it has seen no byte of the file yet
            raise _unavailable("no-answer") from error
        if tag != wire.HELLO:
            step = payload.decode("ascii", "replace") if tag == wire.UNAVAILABLE else "protocol"
            raise _unavailable(step)
        walls: dict[str, int | bool] = json.loads(payload)
        self._first_peak_bytes = walls.pop(wire.PEAK) * 1024
        self._greeted = True
        return walls

    def end(self) -> None:
        """Kill the whole group and forget it; safe to call twice."""
        if self._ended:
            return
        self._reap()
        self._socket.close()
        os.close(self._lifeline)
        self._ended = True
        if self._scratch:
            self._scratch.remove()

    def _serve(self, payload: bytes) -> None:
        if len(payload) != wire.READ.size:
            raise refusal("sandbox-crash")
        offset, length = wire.READ.unpack(payload)
        self._send(self._source.read_at(offset, min(length, wire.MAX_READ)))

    def _answer(self, question: bytes) -> None:
        """Pass a question on. The time that it takes counts as the program's."""
        if not isinstance(self._source, Answering):
            raise refusal("sandbox-crash")
        began = time.monotonic()
        answer = self._source.answer(question)
        self._left -= time.monotonic() - began
        self._send(answer)

    def _frame(self, tag: bytes, payload: bytes) -> Frame:
        self._total += len(payload)
        if self._total > self._limits.total_bytes:
            raise refusal("sandbox-output")
        if tag == wire.BYTES:
            return payload
        try:
            untrusted_value = json.loads(payload)
        except (ValueError, RecursionError) as error:
            raise refusal("sandbox-crash") from error
        if tag != wire.JSON or not isinstance(untrusted_value, dict):
            raise refusal("sandbox-crash")
        return untrusted_value

    def _send(self, payload: bytes) -> None:
        began = time.monotonic()
        self._socket.settimeout(max(self._left, 0.001))
        try:
            self._socket.sendall(wire.LENGTH.pack(len(payload)) + payload)
        except TimeoutError as error:
            raise refusal("sandbox-timeout") from error
        except OSError as error:
            raise self._explain_socket_error() from error
        finally:
            self._left -= time.monotonic() - began

    def _receive(self) -> tuple[bytes, bytes] | None:
        """One whole message, or None when the child is gone."""
        header = self._exactly(wire.HEADER.size)
        if header is None:
            return None
        tag, length = wire.HEADER.unpack(header)
        is_frame = tag in {wire.JSON, wire.BYTES, wire.QUESTION}
        if length > (self._limits.frame_bytes if is_frame else wire.MAX_CONTROL):
            raise refusal("sandbox-output")
        payload = self._exactly(length)
        return None if payload is None else (tag, payload)

    def _exactly(self, length: int) -> bytes | None:
        data = bytearray()
        while len(data) < length:
            piece = self._some(length - len(data))
            if not piece:
                return None
            data += piece
        return bytes(data)

    def _watch(self, scratch: Scratch) -> None:
        """Wait for the program's next word, and refuse the file if it fills its scratch folder."""
        waiting = select.poll()
        waiting.register(self._socket, select.POLLIN)
        ready = False
        while not ready and self._left > 0:
            began = time.monotonic()
            ready = bool(waiting.poll(_WATCH_SECONDS * 1000))
            if scratch.exceeds(self._limits.scratch_bytes):
                raise refusal("sandbox-memory")
            self._left -= time.monotonic() - began

    def _some(self, most: int) -> bytes:
        if self._scratch and self._greeted:
            self._watch(self._scratch)
        if self._left <= 0:
            raise refusal("sandbox-timeout")
        began = time.monotonic()
        self._socket.settimeout(self._left)
        try:
            return self._socket.recv(min(most, 1 << 20))
        except TimeoutError as error:
            raise refusal("sandbox-timeout") from error
        except OSError as error:
            raise self._explain_socket_error() from error
        finally:
            self._left -= time.monotonic() - began

    def _explain_socket_error(self) -> LockgateError:
        """The child's death, if it has hung up and ended badly; else the caller's own failure."""
        waiting = select.poll()
        waiting.register(self._socket, select.POLLHUP)
        if not waiting.poll(0):
            return _stopped()
        death = self._death()
        return death if self._status else _stopped()

    def _death(self) -> LockgateError:
        """Why the child is gone without saying goodbye."""
        ours = not self._gone_by_itself()
        self._reap()
        by_signal = -self._status if self._status < 0 else 0
        if by_signal in _TOLD_TO_END or self._status == wire.CHANNEL_FAILED:
            return _stopped()
        if by_signal == signal.SIGXCPU:
            return refusal("sandbox-timeout")
        much = _MEMORY_SHARE * self._limits.memory_bytes
        short = self._peak_bytes > max(much, self._first_peak_bytes)
        # A child starts with the peak of whoever started it. Where that hides its own, an abort is
        # taken for what native code does when it gets no memory.
        hidden = self._first_peak_bytes > much and by_signal == signal.SIGABRT
        if short or hidden:
            return refusal("sandbox-memory")
        if by_signal == signal.SIGKILL and not ours:  # the machine's memory was short, not its own
            return _stopped()
        return refusal("sandbox-crash")

    def _gone_by_itself(self) -> bool:
        """Whether the child, whose end of the socket is closed, ends within a moment."""
        try:
            handle = open_pidfd(self._process.pid)
        except ProcessLookupError:  # buried already, by whoever inherits from a lost fork server
            return True
        try:
            patience = min(max(self._left, 0.0), _GRACE_SECONDS)
            return bool(select.select([handle], [], [], patience)[0])
        finally:
            os.close(handle)

    def _reap(self) -> None:
        if not self._reaped:
            self._status, self._peak_bytes = self._process.end()
            self._reaped = True
