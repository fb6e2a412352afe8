"""Short transactions over storage's database, one writer at a time, again after a lost race.

Every write appends to the one log, so writes run one at a time within this process, and again when
another process got in first. All work passed here looks first at what is there, so that a
repetition converges.
"""

import math
import threading
import time
from collections.abc import Callable

from shared.domain.errors import LockgateError, Unavailable
from shared.ports.retry import is_lost_race, retry_transaction
from shared.ports.unit_of_work import UnitOfWork, UnitOfWorkFactory

PATIENCE_SECONDS = 30.0


class Turns:
    """Reads and writes of one process. May be shared between threads; never nested."""

    def __init__(self, units: UnitOfWorkFactory) -> None:
        self._units = units
        self._serial = threading.Lock()

    def read[T](self, work: Callable[[UnitOfWork], T]) -> T:
        """What ``work`` answers; nothing is kept."""
        return self._transaction(work, commit=False)

    def write[T](self, work: Callable[[UnitOfWork], T]) -> T:
        """What ``work`` answers, once it is durable; raises Unavailable ``vault-busy``."""
        with self._serial:
            return self._transaction(work, commit=True)

    def _transaction[T](self, work: Callable[[UnitOfWork], T], *, commit: bool) -> T:
        give_up = time.monotonic() + PATIENCE_SECONDS

        def once() -> T:
            with self._units() as uow:
                answer = work(uow)
                if commit:
                    uow.commit()
            return answer

        try:
            return retry_transaction(
                once,
                races=math.inf,
                pause=0.002,
                longest_pause=0.128,
                is_race=is_lost_race,
                may=lambda: time.monotonic() <= give_up,
            )
        except LockgateError as error:
            if is_lost_race(error):
                raise Unavailable("vault-busy", "Lockgate is busy. Try again.") from error
            raise
