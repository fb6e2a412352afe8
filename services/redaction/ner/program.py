"""The program that runs the model in a sandbox of its own. It gets tokens' numbers, never text.

A question is a JSON list of sequences of tokens. Its answer holds, for each token in turn, one
32-bit float for each of ``KINDS``. If the request has a ``judge``, its log-odds follow as a fifth.
"""

from __future__ import annotations

import json
import os
import sys
from collections.abc import Mapping
from pathlib import Path
from typing import Any, cast

from services.redaction.ner.installed import hash_file
from shared.ports.program import Asking, Emit, ProgramRefusal, ProgramSource
from shared.system.cores import map_in_order

KINDS = ("PER", "LOC", "ORG", "MISC")
"""The model's names for the fields of a ``Score``."""
_ERRORS_ONLY = 3
_NODES_BEFORE_LAYERS, _NODES_IN_A_LAYER = 7, 17  # as ``graph.py`` numbers them


def main(request: Mapping[str, Any], source: ProgramSource, emit: Emit) -> None:
    """Answer questions with the request's ``graph``, if it still has the checksum ``sha256``."""
    if hash_file(Path(request["graph"])) != request["sha256"]:
        raise ProgramRefusal("file-damaged")
    os.environ["OPENBLAS_NUM_THREADS"] = "1"
    if sys.modules.get("numpy", sys) is None:
        del sys.modules["numpy"]  # the fork server keeps it from programs that have no use for it
    import numpy as np  # noqa: PLC0415

    judge = request.get("judge")
    session = open_session(request["graph"], judge["layer"] if judge else None)
    by_state = np.array(judge["by_state"] if judge else (), np.float32)
    kinds = np.array([[one[2:] == kind for kind in KINDS] for one in request["labels"]], np.float32)

    def score(tokens: list[int]) -> bytes:
        outputs = session.run(None, {"ids": np.array([tokens], np.int64)})
        columns = outputs[0][0] @ kinds
        if judge:
            columns = np.column_stack((columns, outputs[1][0] @ by_state + judge["bias"]))
        return bytes(columns.astype(np.float32).tobytes())

    while question := cast("Asking", source).ask(b""):
        emit(b"".join(map_in_order(score, json.loads(question), request.get("threads", 1))))


def open_session(graph: str, layer: int | None = None) -> Any:
    """The graph in a file as a session of onnxruntime, on one thread and without telemetry.

    With a ``layer``, that layer's state for each token is a second output.
    """
    os.environ["ORT_DISABLE_TELEMETRY"] = "1"  # read when the library is loaded
    import onnxruntime  # noqa: PLC0415

    onnxruntime.disable_telemetry_events()
    options = onnxruntime.SessionOptions()
    options.intra_op_num_threads = options.inter_op_num_threads = 1
    options.enable_mem_pattern = False  # every passage has its own length
    options.log_severity_level = _ERRORS_ONLY
    model = graph if layer is None else Path(graph).read_bytes() + _encode_output(layer)
    session = onnxruntime.InferenceSession(model, options, providers=["CPUExecutionProvider"])
    session._model_bytes = None  # noqa: SLF001 - a second copy, kept only to change providers
    return session


def _encode_output(layer: int) -> bytes:
    """Return an ONNX model that has nothing but one output: the state after a layer.

    Protocol buffers merge when they are joined, so this adds the output to an installed graph,
    and no site has to fetch the model again.
    """
    message = f"n{_NODES_BEFORE_LAYERS + layer * _NODES_IN_A_LAYER}".encode()
    # From the inside out: ValueInfoProto.name, GraphProto.output and ModelProto.graph.
    for field in (1, 12, 7):
        message = bytes([field << 3 | 2, len(message)]) + message
    return message
