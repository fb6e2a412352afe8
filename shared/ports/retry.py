"""The one way to retry a transaction that lost a race against another.

The database undoes one of two units of work that met. What was undone left nothing behind, so it
may run again from its beginning, provided that it looks at what is there each time.
"""

import math
import random
import time
from collections.abc import Callable

from shared.domain.errors import Conflict, LockgateError, Unavailable
from shared.ports.unit_of_work import UnitOfWork

DEFAULT_RACES = 3
"""How many races a piece of work may lose, unless its caller says otherwise."""
COMMIT_RACES = 9
"""The same for ``commit_with_retry``, whose caller has no other way to begin again."""


def is_serialization_failure(error: LockgateError) -> bool:
    """Whether the database undid the transaction, or was locked by another."""
    return isinstance(error, Unavailable) and error.code == "database-busy"


def is_write_conflict(error: LockgateError) -> bool:
    """Whether another writer changed or added the same row first."""
    return isinstance(error, Conflict) and error.code.endswith(("-stale", "-exists"))


def is_lost_race(error: LockgateError) -> bool:
    """Whether it is either of those."""
    return is_serialization_failure(error) or is_write_conflict(error)


def retry_transaction[T](
    work: Callable[[], T],
    *,
    races: float = DEFAULT_RACES,
    pause: float = 0.0,
    longest_pause: float = math.inf,
    is_race: Callable[[LockgateError], bool] = is_serialization_failure,
    may: Callable[[], bool] = lambda: True,
) -> T:
    """What ``work`` answers, begun again where it lost a race. Raises what its last attempt raised.

    ``work`` opens its own unit, may lose so many ``races``, and is begun again only if ``may`` says
    so. The back-off is a random moment of up to ``pause`` seconds, twice as long each time, so that
    those who met do not meet again.
    """
    while True:
        try:
            return work()
        except LockgateError as error:
            if races <= 0 or not is_race(error) or not may():
                raise
        time.sleep(random.uniform(0, pause))  # noqa: S311 - no secret
        races, pause = races - 1, min(2 * pause, longest_pause)


def commit_with_retry[T](work: Callable[[], T], uow: UnitOfWork) -> T:
    """What ``work`` answers, once what it did in ``uow`` is durable.

    For requests that cannot be answered anew: their body came in a stream, or a part of them stands
    already, such as a code that was used. And for the last step of long work.
    """

    def once() -> T:
        with uow:  # an attempt that failed is rolled back before the next
            answer = work()
            uow.commit()
        return answer

    return retry_transaction(once, races=COMMIT_RACES, pause=0.01)
