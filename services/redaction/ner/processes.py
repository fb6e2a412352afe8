"""Asks the model's sandboxed processes, and checks what they answer."""

import json
import math
from array import array
from collections.abc import Sequence
from functools import partial
from itertools import batched
from typing import Any

from services.redaction.detectors.ner.scores import LEAST
from services.redaction.ner.head import Head
from services.redaction.ner.installed import Installed
from services.redaction.ner.judge import LAYER, Judge
from services.redaction.ner.program import KINDS
from services.redaction.ner.scoring import Answer
from shared.domain.errors import Invalid, Unavailable
from shared.domain.safeguards import SafeguardMissing
from shared.ports.sandbox import Frame, Limits, Sandbox
from shared.ports.sandbox_pool import SandboxPool
from shared.system.cores import map_in_order

PROGRAM = "services.redaction.ner.program"
LIMITS = Limits(wall_seconds=14_400.0, cpu_seconds=14_400, frame_bytes=1 << 20)
FAILED = "model-failed"
MOST_PROCESSES = 4
_AT_ONCE = 16  # passages of one question: about a second, for which another text may have to wait
_CERTAIN = 1.001  # a sum of rounded chances


class ModelProcesses:
    """Up to ``jobs`` threads, two to a copy of the model, started at first use; safe to share.

    The ``sandbox`` must let its programs read the graph. With a ``judge``, an answer has a row for
    every token, which ends with the judge's log-odds. With a ``head``, the model stops at the
    head's layer, which must be the judge's too.
    """

    def __init__(
        self,
        installed: Installed,
        sandbox: Sandbox,
        jobs: int = 1,
        judge: Judge | None = None,
        head: Head | None = None,
    ) -> None:
        request: dict[str, Any] = {
            "graph": str(installed.graph),
            "sha256": installed.sha256,
            "labels": installed.labels,
            "threads": min(jobs, 2),
        }
        if judge:
            request["judge"] = {"layer": LAYER, "by_state": judge.by_state, "bias": judge.bias}
        if head:
            request["head"] = {"layer": head.layer, "by_state": head.by_state, "bias": head.bias}
        self._is_judged = judge is not None
        self._start = partial(sandbox.run, PROGRAM, request, limits=LIMITS)
        self._jobs = min(max(jobs // 2, 1), MOST_PROCESSES)
        self._pool = SandboxPool(self._jobs)

    def ask(self, sequences: Sequence[Sequence[int]]) -> list[Answer]:
        """The answer for each sequence of tokens.

        Raises SafeguardMissing as the sandbox does, and otherwise Unavailable ``model-failed``
        whatever went wrong, since the text is not the cause.
        """
        parts = list(batched(sequences, _AT_ONCE, strict=False))
        answers = map_in_order(self._ask_one, parts, min(self._jobs, len(parts)))
        return [one for part in answers for one in part]

    def _ask_one(self, sequences: Sequence[Sequence[int]]) -> list[Answer]:
        try:
            frame = self._pool.ask(self._start, json.dumps(sequences).encode())
        except SafeguardMissing:
            raise
        except (Invalid, Unavailable) as error:
            raise _make_failure(error.code) from error
        return _read_answers(frame, sequences, is_judged=self._is_judged)


def _read_answers(
    untrusted_frame: Frame, sequences: Sequence[Sequence[int]], *, is_judged: bool = False
) -> list[Answer]:
    numbers = array("f")
    width = len(KINDS) + is_judged
    size = sum(map(len, sequences)) * width * numbers.itemsize
    if not isinstance(untrusted_frame, bytes) or len(untrusted_frame) != size:
        raise _make_failure("nonsense")
    numbers.frombytes(untrusted_frame)
    if not all(map(math.isfinite, numbers)):
        raise _make_failure("nonsense")

    answers: list[Answer] = []
    first = 0
    for tokens in sequences:
        answer: list[tuple[int, *tuple[float, ...]]] = []
        for place in range(len(tokens)):
            row = numbers[first : first + width]
            first += width
            chances = row[: len(KINDS)]
            if min(chances) < 0 or max(chances) > _CERTAIN:
                raise _make_failure("nonsense")
            if is_judged or sum(chances) >= LEAST:
                answer.append((place, *row))
        answers.append(answer)
    return answers


def _make_failure(reason: str) -> Unavailable:
    said = "The name model did not answer. Try again; if it fails again, run 'lockgate doctor'."
    return Unavailable(FAILED, said, reason=reason)
