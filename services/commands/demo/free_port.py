"""Loopback ports for servers that are about to be started."""

import os
import socket
from contextlib import suppress
from itertools import count

# Below the ports that connections going out take up, here and on most machines.
_PORTS = range(15_000, 32_000)
_APART = 10_507
"""The golden section of them: processes whose numbers are close begin far from each other."""
_asked = count()


def free_port() -> int:
    """A port that nobody listens on now.

    Each process begins at a place of its own and goes on from there: two that start servers at the
    same time are not given the same port before either listens.
    """
    for asked in _asked:
        port = _PORTS[(os.getpid() * _APART + asked) % len(_PORTS)]
        with suppress(OSError), socket.socket() as probe:
            probe.bind(("127.0.0.1", port))
            return port
    raise AssertionError  # the count has no end
