"""Scheduling priority: slow work leaves the processor to whoever waits for a page."""

import os
import time
from contextlib import suppress
from pathlib import Path

GIVES_WAY = 5
"""How far reading documents stands back (``nice``) where somebody waits for an answer."""
_ATTEMPTS, _PAUSE = 5, 0.1  # the kernel takes one such change every tenth of a second


def lower_priority() -> None:
    """Lower the priority of this thread, and of the threads and processes that it starts."""
    os.nice(GIVES_WAY)


def pass_on_priority(leader: int) -> None:
    """Give the new session that a process leads the priority of the caller, if that is lowered.

    Where Linux groups processes by session (autogroup), ``nice`` counts only within one session.
    Where the group cannot be changed, it keeps an equal share.
    """
    nice = os.nice(0)
    for _ in range(_ATTEMPTS if nice > 0 else 0):
        try:
            Path(f"/proc/{leader}/autogroup").write_text(str(nice), encoding="ascii")
        except BlockingIOError:
            time.sleep(_PAUSE)
        except OSError:
            return
        else:
            return


def raise_oom_score(process: int | str = "self") -> None:
    """Have the kernel kill this process and its children first, when memory runs out."""
    with suppress(OSError):  # without /proc, the kernel goes by size alone
        Path(f"/proc/{process}/oom_score_adj").write_bytes(b"1000")
