"""One request to the verifier's process, and its failures as errors."""

import json
from collections.abc import Mapping, Sequence
from typing import Any

from services.redaction.engine.proving import verifier_process
from shared.domain.errors import Corrupt, Unavailable

SECONDS = 1800.0


def ask_verifier(
    request: Mapping[str, Any],
    handles: Sequence[int],
    seconds: float = SECONDS,
    *,
    typeset: bool = False,
    pages: bool = False,
) -> dict[str, Any]:
    """The verifier's answer; ``typeset`` and ``pages`` say what its server loads beforehand.

    Raises Corrupt ``verifier-failed``, and Unavailable ``verifier-timeout`` or
    ``verifier-stopped``.
    """
    asked = json.dumps(request).encode()
    try:
        status, answer = verifier_process.run(asked, handles, seconds, pdf=typeset, pages=pages)
    except TimeoutError as error:
        raise Unavailable("verifier-timeout", "The verifier took too long.") from error
    except OSError as error:
        raise _stopped() from error
    if status < 0 or (status == 0 and not answer):  # ended from outside, or its answer was lost
        raise _stopped()
    try:
        found = json.loads(answer)
    except ValueError as error:
        raise _failed(status) from error
    if not isinstance(found, dict):
        raise _failed(status)
    if "error" in found:
        later = found["error"]["family"] == Unavailable.family
        raise _stopped() if later else _failed(status)
    return found


def _stopped() -> Unavailable:
    return Unavailable(
        "verifier-stopped", "The verifier could not start or was stopped from outside. Try again."
    )


def _failed(status: int) -> Corrupt:
    return Corrupt("verifier-failed", "The verifier could not give an answer.", status=status)
