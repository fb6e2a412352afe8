"""A quiet site ends its waiting processes, and looks at its tables less often."""

import threading
import time

from sqlalchemy import create_engine, create_mock_engine

from shared.adapters.database.polling import choose_pause
from shared.ports import sandbox_pool


def test_an_idle_sandbox_ends_and_the_next_question_starts_another(monkeypatch):
    """Nobody has to close the pool."""
    ended, pool = threading.Semaphore(0), sandbox_pool.SandboxPool(1)

    def start(source):
        try:
            while True:
                yield source.answer(b"")
        finally:
            ended.release()

    monkeypatch.setattr(sandbox_pool, "_IDLE_SECONDS", 0.05)
    monkeypatch.setattr(sandbox_pool, "_idle_timer", sandbox_pool.IdleTimer(pool.close))
    for question in (b"one", b"two"):
        assert pool.ask(start, question) == question
        assert ended.acquire(timeout=60)


def test_only_a_quiet_site_on_sqlite_polls_slowly():
    """On PostgreSQL, polling is how a relay learns of another process's events."""
    now, sqlite = time.monotonic(), create_engine("sqlite://")
    assert choose_pause(sqlite, 0.25, now - 600) > choose_pause(sqlite, 0.25, now) == 0.25
    assert choose_pause(create_mock_engine("postgresql://", print), 0.25, now - 600) == 0.25
