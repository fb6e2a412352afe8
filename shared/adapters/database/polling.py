"""How long a relay or a consumer waits before it looks at its table unasked."""

import time

from sqlalchemy import Engine

_QUIET_AFTER, _QUIET_POLL = 120.0, 5.0


def choose_pause(engine: Engine, usual: float, last_news: float) -> float:
    """Longer on a quiet site on SQLite, whose processes wake each other when there is work."""
    is_quiet = engine.dialect.name == "sqlite" and time.monotonic() - last_news > _QUIET_AFTER
    return max(usual, _QUIET_POLL) if is_quiet else usual
