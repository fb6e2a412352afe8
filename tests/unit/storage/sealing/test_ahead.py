"""Large streams are made ahead by a thread: the same bytes, errors and ends as without it."""

import os
import threading
from collections.abc import Iterator

import pytest
from hypothesis import given
from hypothesis import strategies as st

from services.storage.sealing import prefetch as module
from services.storage.sealing.prefetch import LARGE, ahead

MIB = 1 << 20


@pytest.fixture(autouse=True)
def _several_cores(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(os, "sched_getaffinity", lambda _who: {0, 1})


@given(sizes=st.lists(st.integers(0, 5 * MIB), max_size=12))
def test_the_pieces_are_the_same_in_the_same_order(sizes: list[int]):
    """Whatever the sizes are, also across the point where the thread takes over."""
    pieces = [bytes([number]) * size for number, size in enumerate(sizes)]
    assert list(ahead(pieces)) == pieces


def test_what_the_source_raises_comes_in_its_place():
    """Every piece before it is given out, then the same error."""

    def source() -> Iterator[bytes]:
        yield from [bytes(LARGE), b"a", b"b"]
        raise ValueError("broke off")

    made = ahead(source())
    assert [next(made), next(made), next(made)] == [bytes(LARGE), b"a", b"b"]
    with pytest.raises(ValueError, match="broke off"):
        next(made)


def test_whoever_stops_early_leaves_no_thread_behind():
    """The store failed: the thread that was ahead has ended once the stream is closed."""
    given_out = []

    def source() -> Iterator[bytes]:
        for number in range(1000):
            given_out.append(number)
            yield bytes(LARGE)

    made = ahead(source())
    next(made), next(made)
    assert any(one.name == "seal-ahead" for one in threading.enumerate())
    made.close()  # type: ignore[attr-defined]
    assert not any(one.name == "seal-ahead" for one in threading.enumerate())
    assert len(given_out) < 20


def test_a_small_stream_has_no_thread(monkeypatch: pytest.MonkeyPatch):
    """Most documents are small: for them a thread would only cost."""
    monkeypatch.setattr(module, "Thread", None)
    assert list(ahead([bytes(MIB)] * 3)) == [bytes(MIB)] * 3
