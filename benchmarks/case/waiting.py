"""How long the people of the case wait for each request."""

import re
import time
from dataclasses import dataclass, field
from typing import Any

import requests

from services.commands.demo.stories.client import Player

_ID = re.compile(r"(?<=/)(?!v1/)[^/]*\d[^/]*")


@dataclass(slots=True)
class TimedPlayer(Player):
    """A player who keeps the longest wait for each route, in seconds."""

    slowest: dict[str, float] = field(default_factory=dict)

    def _send(
        self, session: requests.Session, method: str, path: str, **given: Any
    ) -> requests.Response:
        route, began = f"{method} {_ID.sub('ID', path)}", time.monotonic()
        try:
            # A dataclass with slots is made anew, so a bare ``super()`` would not find it.
            return super(TimedPlayer, self)._send(session, method, path, **given)
        finally:
            waited = time.monotonic() - began
            self.slowest[route] = max(waited, self.slowest.get(route, 0.0))
