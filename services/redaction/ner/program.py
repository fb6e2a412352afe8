"""The program that runs the model in a sandbox of its own. It gets tokens' numbers, never text.

A question is a JSON list of sequences of tokens. Its answer holds, for each token in turn, one
32-bit float for each of ``KINDS``. If the request has a ``judge``, its log-odds follow as a fifth.
If it has a ``head``, the model stops at the head's layer, and the head gives the first four.
"""

import json
import os
import sys
from collections.abc import Mapping, Sequence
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

    judge, head = request.get("judge"), request.get("head")
    if head:
        session = open_first_layers(request["graph"], head["layer"])
    else:
        session = open_session(request["graph"], judge["layer"] if judge else None)
    by_state = np.array(judge["by_state"] if judge else (), np.float32)
    head_weights = np.array(head["by_state"] if head else (), np.float32).T
    kinds = map_labels_to_kinds(request["labels"])

    def score(tokens: list[int]) -> bytes:
        outputs = session.run(None, {"ids": np.array([tokens], np.int64)})
        state = outputs[-1][0]
        if head:
            columns = apply_softmax(state @ head_weights + head["bias"])[:, : len(KINDS)]
        else:
            columns = outputs[0][0] @ kinds
        if judge:
            columns = np.column_stack((columns, state @ by_state + judge["bias"]))
        return bytes(columns.astype(np.float32).tobytes())

    while question := cast("Asking", source).ask(b""):
        emit(b"".join(map_in_order(score, json.loads(question), request.get("threads", 1))))


def map_labels_to_kinds(labels: Sequence[str]) -> Any:
    """Return the matrix that adds up the chances of labels such as "B-PER" and "I-PER" by kind."""
    import numpy as np  # noqa: PLC0415

    return np.array([[label[2:] == kind for kind in KINDS] for label in labels], np.float32)


def apply_softmax(logits: Any) -> Any:
    """Return chances that add up to 1 in each row of an array."""
    import numpy as np  # noqa: PLC0415

    odds = np.exp(logits - logits.max(axis=1, keepdims=True))
    return odds / odds.sum(axis=1, keepdims=True)


def open_session(graph: str, layer: int | None = None) -> Any:
    """The graph in a file as a session of onnxruntime, on one thread and without telemetry.

    With a ``layer``, that layer's state for each token is a second output.
    """
    if layer is None:
        return _start_session(graph)
    return _start_session(Path(graph).read_bytes() + _encode_output(layer))


def open_first_layers(graph: str, layer: int) -> Any:
    """Return a session that stops after a layer. Its one output is each token's state there."""
    return _start_session(_cut_graph(graph, layer))


def _start_session(model: str | bytes) -> Any:
    os.environ["ORT_DISABLE_TELEMETRY"] = "1"  # read when the library is loaded
    import onnxruntime  # noqa: PLC0415

    onnxruntime.disable_telemetry_events()
    options = onnxruntime.SessionOptions()
    options.intra_op_num_threads = options.inter_op_num_threads = 1
    options.enable_mem_pattern = False  # every passage has its own length
    options.log_severity_level = _ERRORS_ONLY
    session = onnxruntime.InferenceSession(model, options, providers=["CPUExecutionProvider"])
    session._model_bytes = None  # noqa: SLF001 - a second copy, kept only to change providers
    return session


def _cut_graph(graph: str, layer: int) -> bytes:
    """Return the ONNX model in a file, without the nodes and constants that follow a layer.

    onnxruntime runs every node, whichever output is asked for. The graph is cut here, and not by
    the installer, so that no site has to fetch the model again.
    """
    import onnx  # noqa: PLC0415

    model = onnx.ModelProto.FromString(Path(graph).read_bytes())
    nodes, constants = model.graph.node, model.graph.initializer
    del nodes[_find_last_node(layer) + 1 :]
    used = {name for node in nodes for name in node.input}
    while constants[-1].name not in used:  # they are stored in the order of their nodes
        del constants[-1]
    model.graph.output[0].name = nodes[-1].output[0]
    return bytes(model.SerializeToString())


def _find_last_node(layer: int) -> int:
    return _NODES_BEFORE_LAYERS + layer * _NODES_IN_A_LAYER


def _encode_output(layer: int) -> bytes:
    """Return an ONNX model that has nothing but one output: the state after a layer.

    Protocol buffers merge when they are joined, so this adds the output to an installed graph,
    and no site has to fetch the model again.
    """
    message = f"n{_find_last_node(layer)}".encode()
    # From the inside out: ValueInfoProto.name, GraphProto.output and ModelProto.graph.
    for field in (1, 12, 7):
        message = bytes([field << 3 | 2, len(message)]) + message
    return message
