"""The models as sessions of onnxruntime: one thread each, no telemetry, loaded at first use.

Recognition comes twice. ``EXACT`` is the model as published. ``QUICK`` is made from it when it is
loaded: lines 32 pixels high instead of 48 and int8 in its wide layers, at half the cost.
"""

import os
import threading
from collections.abc import Callable
from functools import cache
from typing import Any

import numpy as np
from numpy.typing import NDArray

from services.redaction.readers.recognition.ppocr import files, onnx_messages

Grey = NDArray[np.uint8]
Floats = NDArray[np.float32]

QUICK, EXACT = 32, 48
"""The two recognition models, by the height of their lines in pixels."""
FRAME = 8
"""Pixels of a line for which recognition gives one answer."""
_DIRECTION_SIZE = (48, 192)
_ROW = 16  # pixels of a line that make one row of the backbone's output
_WIDE = 96  # channels: narrower layers gain nothing from int8
_WEIGHT = 63  # seven bits: with eight, sums overflow on processors without VNNI
_ERRORS_ONLY = 3
_OWN = "com.microsoft"

_loading = threading.Lock()


def detect(picture: Grey) -> Floats:
    """For each pixel how likely it is to lie in the middle of a line; sides in steps of 32."""
    likely: Floats = _run(_open_detection, picture)[0][0, 0]
    return likely


def recognise(line: Grey) -> tuple[Floats, Floats]:
    """For each frame of a line, by its height: how likely each sign is, and the features."""
    likely, features = _run(_open_quick if len(line) == QUICK else _open_exact, line)
    return likely[0], features[0, :, 0].T


def judge_upside_down(line: Grey) -> float:
    """How likely it is that a line of ``EXACT`` height lies upside down, by its beginning."""
    start = np.full(_DIRECTION_SIZE, 128, np.uint8)
    start[:, : line.shape[1]] = line[:, : start.shape[1]]
    return float(_run(_open_direction, start)[0][0, 1])


@cache
def list_signs() -> list[str]:
    """What each answer of recognition stands for; the first for nothing."""
    with _loading:
        listed: str = _open_quick().get_modelmeta().custom_metadata_map["character"]
    return ["", *listed.rstrip("\n").split("\n"), " "]


def _run(open_model: Callable[[], Any], picture: Grey) -> list[Floats]:
    with _loading:
        session = open_model()
    scaled = picture.astype(np.float32) / 127.5 - 1
    answers: list[Floats] = session.run(None, {"x": np.stack([scaled] * 3)[None]})
    return answers


@cache
def _open_detection() -> Any:
    return _open_session(files.read_model(files.DETECTION))


@cache
def _open_direction() -> Any:
    return _open_session(files.read_model(files.DIRECTION))


@cache
def _open_quick() -> Any:
    return _open_session(_build_recognition(QUICK))


@cache
def _open_exact() -> Any:
    return _open_session(_build_recognition(EXACT))


def _open_session(model: bytes) -> Any:
    os.environ["ORT_DISABLE_TELEMETRY"] = "1"  # read when the library is loaded
    import onnxruntime  # noqa: PLC0415

    onnxruntime.disable_telemetry_events()
    options = onnxruntime.SessionOptions()
    options.intra_op_num_threads = options.inter_op_num_threads = 1
    options.enable_cpu_mem_arena = options.enable_mem_pattern = False  # every line has its size
    options.log_severity_level = _ERRORS_ONLY
    return onnxruntime.InferenceSession(model, options, providers=["CPUExecutionProvider"])


def _build_recognition(height: int) -> bytes:
    """The recognition model for lines of a height, with its backbone's features as an output."""
    model = onnx_messages.parse_model(files.read_model(files.RECOGNITION))
    graph = model.graph
    graph.input[0].type.tensor_type.shape.dim[2].dim_value = height
    del graph.value_info[:]
    (pool,) = (node for node in graph.node if node.op_type == "AveragePool")
    for attribute in pool.attribute:
        if attribute.name in {"kernel_shape", "strides"}:
            attribute.ints[0] = height // _ROW
    graph.output.add(name=pool.output[0])
    if height == QUICK:
        _quantise(graph)
        model.opset_import.add(domain=_OWN, version=1)
    return bytes(model.SerializeToString())


def _quantise(graph: Any) -> None:
    """Replace each wide 1 by 1 convolution or product, and its bias, by one product in int8."""
    stored = onnx_messages.read_weights(graph)
    for node in graph.node:
        if node.op_type == "Identity" and node.input[0] in stored:
            stored[node.output[0]] = stored[node.input[0]]
    make, nodes, waiting = onnx_messages.make_node, [], list(graph.node)[::-1]
    while waiting:
        node = waiting.pop()
        weights = stored.get(node.input[1]) if node.op_type in {"Conv", "MatMul"} else None
        if weights is not None and weights.shape[2:] == (1, 1):
            weights = weights[:, :, 0, 0].T
        wide = weights is not None and weights.ndim == 2 and min(weights.shape) >= _WIDE  # noqa: PLR2004
        bias = stored.get(waiting[-1].input[1]) if wide and waiting[-1].op_type == "Add" else None
        if weights is None or bias is None:
            nodes.append(node)
            continue
        name = waiting.pop().output[0]
        scale = np.maximum(np.abs(weights).max(0), 1e-9) / _WEIGHT
        whole = np.round(weights / scale).astype(np.int8)
        made = {"int8": whole, "scale": scale, "bias": bias.ravel()}
        graph.initializer.extend(
            onnx_messages.make_tensor(f"{name}.{part}", values) for part, values in made.items()
        )
        last = node.op_type == "Conv"  # a product wants the channels last
        source, target = (f"{name}.in", f"{name}.out") if last else (node.input[0], name)
        given = [source, f"{name}.int8", f"{name}.scale", "", f"{name}.bias"]
        nodes += [make("Transpose", [node.input[0]], [source], perm=[0, 2, 3, 1])] * last
        nodes.append(make("DynamicQuantizeMatMul", given, [target], domain=_OWN))
        nodes += [make("Transpose", [target], [name], perm=[0, 3, 1, 2])] * last
    del graph.node[:]
    graph.node.extend(nodes)
