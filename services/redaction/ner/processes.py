"""Asks the model's sandboxed processes, and checks what they answer."""

from __future__ import annotations

import json
from array import array
from collections.abc import Sequence
from functools import partial
from itertools import islice

from services.redaction.detectors.ner.scores import LEAST
from services.redaction.ner.installed import Installed
from services.redaction.ner.program import KINDS
from services.redaction.ner.scoring import Answer
from shared.cores import map_in_order
from shared.domain.errors import Invalid, Unavailable
from shared.ports.sandbox import Frame, Limits, Sandbox
from shared.sandbox_pool import SandboxPool

PROGRAM = "services.redaction.ner.program"
LIMITS = Limits(wall_seconds=14_400.0, cpu_seconds=14_400, frame_bytes=1 << 20)
FAILED = "model-failed"
MOST_PROCESSES = 4
_AT_ONCE = 16  # passages of one question: about a second, for which another text may have to wait
_CERTAIN = 1.001  # a sum of rounded chances


class ModelProcesses:
    """Up to ``jobs`` threads, two to a copy of the model, started at first use; safe to share.

    The ``sandbox`` must let its programs read the graph.
    """

    def __init__(self, installed: Installed, sandbox: Sandbox, jobs: int = 1) -> None:
        request = {
            "graph": str(installed.graph),
            "sha256": installed.sha256,
            "labels": installed.labels,
            "threads": min(jobs, 2),
        }
        self._start = partial(sandbox.run, PROGRAM, request, limits=LIMITS)
        self._jobs = min(max(jobs // 2, 1), MOST_PROCESSES)
        self._pool = SandboxPool(self._jobs)

    def ask(self, sequences: Sequence[Sequence[int]]) -> list[Answer]:
        """The answer for each sequence of tokens.

        Raises Unavailable ``model-failed`` whatever went wrong, since the text is not the cause.
        """
        parts = [sequences[at : at + _AT_ONCE] for at in range(0, len(sequences), _AT_ONCE)]
        answers = map_in_order(self._ask_one, parts, min(self._jobs, len(parts)))
        return [one for part in answers for one in part]

    def _ask_one(self, sequences: Sequence[Sequence[int]]) -> list[Answer]:
        try:
            frame = self._pool.ask(self._start, json.dumps(sequences).encode())
        except (Invalid, Unavailable) as error:
            raise _make_failure(error.code) from error
        return _read_answers(frame, sequences)


def _read_answers(untrusted_frame: Frame, sequences: Sequence[Sequence[int]]) -> list[Answer]:
    chances = array("f")
    size = sum(map(len, sequences)) * len(KINDS) * chances.itemsize
    if not isinstance(untrusted_frame, bytes) or len(untrusted_frame) != size:
        raise _make_failure("nonsense")
    chances.frombytes(untrusted_frame)
    if not all(0 <= one <= _CERTAIN for one in chances):
        raise _make_failure("nonsense")
    each = iter(chances)
    rows = zip(each, each, each, each, strict=True)
    return [
        [(at, *row) for at, row in enumerate(islice(rows, len(tokens))) if sum(row) >= LEAST]
        for tokens in sequences
    ]


def _make_failure(reason: str) -> Unavailable:
    said = "The name model did not answer. Try again; if it fails again, run 'lockgate doctor'."
    return Unavailable(FAILED, said, reason=reason)
