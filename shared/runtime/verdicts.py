"""From what a consumer raised to what the bus is told.

SafeguardMissing             again later, with growing delays; never given up
Unavailable                  again later, with growing delays; given up only after four days
Conflict ``…-stale``         again at once: somebody else saved first, a fresh read decides anew
Conflict, Invalid, Refused   dead letter with the error's code
Corrupt                      dead letter with the error's code, and an alarm
anything else                a defect: again later, a dead letter when it comes again and again

Defects are counted apart: whatever was away before, the first does not end a message.
"""

from dataclasses import dataclass

from shared.domain.errors import Conflict, Corrupt, Invalid, LockgateError, Refused, Unavailable
from shared.domain.safeguards import SafeguardMissing
from shared.ports.bus import Outcome, Received, Verdict


@dataclass(frozen=True, slots=True)
class Patience:
    """How long to go on: delays double from ``first`` to ``cap`` seconds.

    ``unavailable_attempts`` of them bridge an outage of four days, a weekend with two bank
    holidays; ``crash_attempts`` bound a defect.
    """

    first: float = 1.0
    cap: float = 300.0
    unavailable_attempts: int = 1600
    crash_attempts: int = 5


def verdict_for(error: Exception, received: Received, patience: Patience, jitter: float) -> Outcome:
    """The outcome for an error; ``jitter`` between 0 and 1 spreads the delays of many messages."""
    if isinstance(error, Unavailable) or (
        isinstance(error, Conflict) and error.code.endswith("-stale")
    ):
        is_out_of_patience = received.attempt >= patience.unavailable_attempts
        if is_out_of_patience and not isinstance(error, SafeguardMissing):
            return Outcome(Verdict.DEAD, error.code)
        return Outcome(Verdict.RETRY, error.code, _delay(received.attempt, patience, jitter))
    if isinstance(error, (Conflict, Invalid, Refused, Corrupt)):
        return Outcome(Verdict.DEAD, error.code)
    code = error.code if isinstance(error, LockgateError) else "consumer-failed"
    defects = received.defects + 1
    if defects >= patience.crash_attempts:
        return Outcome(Verdict.DEAD, code)
    return Outcome(Verdict.RETRY, code, _delay(defects, patience, jitter), defect=True)


def _delay(attempt: int, patience: Patience, jitter: float) -> float:
    longest = min(patience.cap, patience.first * 2.0 ** min(attempt - 1, 30))
    return longest * (0.5 + jitter / 2)
