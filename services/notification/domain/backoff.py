"""When to try again, and when to stop and ask a person.

A statutory clock may be running: the pauses begin with seconds and never grow beyond an hour, so
that what waited for a server leaves soon after it is back. The last attempt is about three days
after the first.
"""

from datetime import datetime, timedelta

STEPS = tuple(timedelta(seconds=seconds) for seconds in (5, 30, 120, 600, 1800, *[3600] * 79))
PARK_AFTER = len(STEPS) + 1
"""Attempts after which a delivery is parked."""


def next_attempt(attempts: int, now: datetime) -> datetime | None:
    """When to try after ``attempts`` failures; None when it is time to park."""
    if attempts >= PARK_AFTER:
        return None
    return now + STEPS[attempts - 1]


def is_due(at: datetime, attempts: int, now: datetime, claim: timedelta) -> bool:
    """Whether a delivery that is to be tried ``at`` is to be tried now.

    A time further ahead than the pause after so many attempts, or than ``claim``, the time for
    which one process keeps a delivery from the others, was set by a clock that was wrong.
    """
    pause = STEPS[min(attempts, len(STEPS)) - 1] if attempts else claim
    return not now < at <= now + max(pause, claim)
