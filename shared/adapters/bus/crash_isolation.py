"""Finding the message that kills a process, without giving up those that were in hand beside it.

When a process dies, every message that it held counts as failed. One that this happened to several
times is a suspect and is worked on alone: it begins when other slow work of the process has ended,
and none begins until it has ended itself. From then on a death counts against its cause only.

Once is not enough to be a suspect: every restart interrupts a long scan, and a broker also counts
what one worker hands over to another. Quick facts take no part, so that a change of access never
waits for a scan.
"""

import threading
from collections.abc import Hashable

from shared.contracts.events import is_quick
from shared.observe.log import logger

SUSPECT_AFTER = 3
"""Deliveries without a verdict that make a suspect; fewer where the limit would leave it none."""


class Isolation:
    """What the consumers of one process have in hand. Safe to use from several threads.

    ``limit`` deliveries without a verdict make a dead letter; without one nothing is a suspect.
    A ``holder`` is anything that stands for one message or consumer until it is released.
    No method waits.
    """

    def __init__(self, limit: int = 0) -> None:
        self._suspicious = range(max(1, min(SUSPECT_AFTER, limit - 1)), limit)
        self._lock = threading.Lock()
        self._working: set[Hashable] = set()
        self._starting: set[Hashable] = set()
        self._suspects: list[Hashable] = []
        self._unlogged: dict[Hashable, tuple[str, str]] = {}

    def choose_for(self, queue: str) -> Isolation:
        """This one, or for a queue of quick facts one that admits everything."""
        return Isolation() if is_quick(queue) else self

    def is_suspicious(self, deaths: int) -> bool:
        """Whether a message that was lost with its consumer so often is worked on alone."""
        return deaths in self._suspicious

    def add_starter(self, holder: Hashable) -> None:
        """Admit nothing until this consumer is released: a suspect may be on its way to it."""
        with self._lock:
            self._starting.add(holder)

    def add_suspect(self, holder: Hashable, queue: str, event_id: str) -> None:
        """Admit no other work until this holder is released."""
        with self._lock:
            self._suspects.append(holder)
            self._unlogged[holder] = queue, event_id[:80]

    def has_turn(self, holder: Hashable) -> bool:
        """Whether this is the suspect that is worked on next."""
        with self._lock:
            return holder in self._suspects[:1]

    def must_give_way(self, holder: Hashable) -> bool:
        """Whether this is a suspect behind another, which cannot begin until this is released."""
        with self._lock:
            return holder in self._suspects[1:]

    def admit(self, holder: Hashable) -> bool:
        """Whether work may begin now; if so it counts as under way until it is released.

        The first time that anything waits because of a suspect, the log names that message.
        """
        with self._lock:
            if self._starting:
                return False
            if not self._suspects or (self._suspects == [holder] and not self._working):
                self._working.add(holder)
                return True
            cause = self._unlogged.pop(self._suspects[0], None)
        if cause:
            logger().warning("event-isolated", queue=cause[0], event_id=cause[1])
        return False

    def release(self, holder: Hashable) -> None:
        """Forget a holder, whether it was admitted, a suspect, a starter or none of them."""
        with self._lock:
            self._working.discard(holder)
            self._starting.discard(holder)
            self._suspects = [one for one in self._suspects if one is not holder]
            self._unlogged.pop(holder, None)
