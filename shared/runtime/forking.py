"""Child processes for a program that has threads, without the cost of importing it again.

A process with threads cannot fork safely. So one copy is made beforehand, with the code loaded and
nothing opened, and each child is a fork of that. They have a session of their own, so a terminal's
signals reach only the caller, and the kernel kills them when the caller ends, however that happens.
"""

import gc
import os
import signal
import socket
from collections.abc import Callable, Iterator
from contextlib import contextmanager, suppress
from functools import partial
from pathlib import Path
from typing import NoReturn

from shared.adapters.sandbox.isolation import die_with_caller
from shared.observe.log import logger
from shared.system.priority import lower_priority, pass_on_priority

Main = Callable[[socket.socket], None]
"""What a child does, given its end of a socket that keeps the boundaries of messages."""
Start = Callable[[], socket.socket]
"""Starts a child, once the one before has ended. The socket reads as closed when it has ended too.

Raises ConnectionError when the fork server was killed: there can be no other.
"""


@contextmanager
def open_fork_server(name: str, main: Main) -> Iterator[Start]:
    """Fork children that run ``main`` at a low priority; enter it before any thread is started.

    ``name`` is what ``ps`` and ``top`` call them. A child is killed when the block ends.
    """
    control, theirs = _make_sockets()
    lifeline, held = os.pipe()
    pid = os.fork()
    if not pid:
        control.close()
        os.close(held)
        _run_and_exit(partial(_serve, theirs, lifeline, name, main))
    theirs.close()
    os.close(lifeline)
    try:
        yield partial(_start_child, control)
    finally:
        control.close()
        os.close(held)
        os.waitpid(pid, 0)


def _make_sockets() -> tuple[socket.socket, socket.socket]:
    return socket.socketpair(socket.AF_UNIX, socket.SOCK_SEQPACKET)


def _start_child(control: socket.socket) -> socket.socket:
    ours, theirs = _make_sockets()
    with theirs:
        try:
            socket.send_fds(control, [b"F"], [theirs.fileno()])
        except OSError:
            ours.close()
            raise
    return ours


def _serve(control: socket.socket, lifeline: int, name: str, main: Main) -> None:
    for number in (signal.SIGTERM, signal.SIGINT):  # not SIG_IGN, which programs would inherit
        signal.signal(number, lambda _number, _frame: None)
    os.setsid()
    die_with_caller(lifeline)
    lower_priority()
    pass_on_priority(os.getpid())
    gc.freeze()  # a collection would write to, and so copy, every page that is shared
    while given := socket.recv_fds(control, 1, 1)[1]:
        with socket.socket(fileno=given[0]) as channel:
            channel.set_inheritable(False)
            pid = os.fork()
            if not pid:
                control.close()
                with suppress(OSError):  # it is only a name
                    Path("/proc/self/comm").write_text(name, encoding="ascii")
                _run_and_exit(partial(main, channel))
            if status := os.waitstatus_to_exitcode(os.waitpid(pid, 0)[1]):
                logger().warning("process-ended", job=name, status=status)


def _run_and_exit(work: Callable[[], None]) -> NoReturn:
    """A fork never returns to the code that it was copied in, nor runs that code's clean-up."""
    status = 1
    try:
        work()
        status = 0
    except Exception as error:  # noqa: BLE001 - the place is logged, and the status tells
        logger().error("process-failed", exc_info=error)
    finally:
        os._exit(status)
