"""Ports for servers that tests and the demonstration start."""

import os
import socket
from itertools import count, pairwise

import pytest

from services.commands.demo.free_port import free_port


def test_no_port_is_given_twice() -> None:
    """A server may take its time to listen: what was given stays its own."""
    given = [free_port() for _ in range(200)]
    assert len(set(given)) == len(given)


def test_a_port_in_use_is_passed_over() -> None:
    """Whatever listens already keeps its port."""
    first = free_port()
    with socket.create_server(("127.0.0.1", first + 1)):
        assert free_port() != first + 1


def test_processes_started_one_after_another_begin_far_apart(monkeypatch: pytest.MonkeyPatch):
    """Each may ask for hundreds of ports before it comes to those of another."""
    begins = []
    for pid in range(4000, 4020):
        monkeypatch.setattr(os, "getpid", lambda pid=pid: pid)
        monkeypatch.setattr("services.commands.demo.free_port._asked", count())
        begins.append(free_port())
    assert min(later - one for one, later in pairwise(sorted(begins))) > 400
