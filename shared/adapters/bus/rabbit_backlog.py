"""One case's backlog gives way to other cases, on a queue that is first in, first out.

Quorum queues have no priorities on RabbitMQ 3.10, and nobody can see behind a queue's head. So a
worker that is handed the same case twice in a row looks through the queue: it moves that case's
messages to the end, until another case's comes or all have been moved once. They keep their order.
"""

import time
from collections.abc import Callable

from shared.adapters.bus.rabbit_message import Delivery

_REST = 9
"""After a look, a worker works so many times as long as that took before it looks again."""


class Backlog:
    """What one worker remembers of the queue of work that keeps no order."""

    def __init__(self) -> None:
        self._case: str | None = None
        self._began: float | None = None
        self._left = 0
        self._rests_until = 0.0

    def must_give_way(self, delivery: Delivery, count_waiting: Callable[[], int]) -> bool:
        """Whether this message is to be moved to the end; if not, it counts as worked on.

        One that failed before is never moved, so a broker that refuses copies stops no work.
        """
        case, now = delivery.received.message.case, time.monotonic()
        if case == self._case and not delivery.failures:
            if self._began is None and now >= self._rests_until and (waiting := count_waiting()):
                self._began, self._left = now, waiting + 1
            if self._left:
                self._left -= 1
                return True
        if self._began is not None:
            self._rests_until = now + _REST * (now - self._began)
        self._case, self._began, self._left = case, None, 0
        return False
