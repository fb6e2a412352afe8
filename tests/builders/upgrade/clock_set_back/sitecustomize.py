"""Sets Lockgate's clock back in every process that has this folder on its ``PYTHONPATH``."""

import os
from datetime import UTC, datetime, timedelta

from shared.adapters.clock_system import SystemClock

_BEHIND = timedelta(seconds=float(os.environ["CLOCK_SECONDS_BEHIND"]))
SystemClock.now = lambda _clock: datetime.now(UTC) - _BEHIND
