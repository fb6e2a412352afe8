"""Makes an int8 ONNX graph from the safetensors of a BERT token classifier, without torch.

The graph takes the ``ids`` of one sequence of tokens, and gives each token's ``probabilities``.
"""

import json
import struct
from collections.abc import Mapping
from pathlib import Path
from typing import Any

import numpy as np
import onnx
from numpy.typing import NDArray
from onnx import TensorProto, helper, numpy_helper

_MICROSOFT = "com.microsoft"
_LEVELS = 63  # seven bits: with eight, AVX2's sums of two products overflow
_TINY = 1e-8
_PARTS, _NORM = ("query", "key", "value"), ("weight", "bias")


def write_graph(weights: Path, config: Mapping[str, Any], out: Path) -> None:
    """Write the graph for these weights and their ``config.json``."""
    graph = _Graph(weights, config["layer_norm_eps"])
    hidden = graph.add_embeddings()
    for number in range(config["num_hidden_layers"]):
        hidden = graph.add_layer(hidden, number, config["num_attention_heads"])
    graph.add_classifier(hidden)
    ids = helper.make_tensor_value_info("ids", TensorProto.INT64, [1, "tokens"])
    output = helper.make_tensor_value_info("probabilities", TensorProto.FLOAT, None)
    model = helper.make_model(
        helper.make_graph(graph.nodes, "bert", [ids], [output], graph.constants),
        opset_imports=[helper.make_opsetid("", 17), helper.make_opsetid(_MICROSOFT, 1)],
        ir_version=9,
    )
    onnx.save(model, out)


class _Graph:
    """Nodes and constants; each ``add`` answers the name of what it computes."""

    def __init__(self, weights: Path, epsilon: float) -> None:
        self._weights, self._epsilon = weights, epsilon
        with weights.open("rb") as file:
            (size,) = struct.unpack("<Q", file.read(8))
            self._header, self._start = json.loads(file.read(size)), 8 + size
        self.nodes: list[onnx.NodeProto] = []
        self.constants: list[TensorProto] = []

    def add_embeddings(self) -> str:
        words = self._read("bert.embeddings.word_embeddings.weight")
        scales = np.abs(words).max(axis=1, keepdims=True) / 127
        rows = self._add("Gather", self._keep(np.rint(words / scales).astype(np.int8)), "ids")
        rows = self._add("Cast", rows, to=TensorProto.FLOAT)
        rows = self._add("Mul", rows, self._add("Gather", self._keep(scales), "ids"))
        places = self._read("bert.embeddings.position_embeddings.weight")
        places += self._read("bert.embeddings.token_type_embeddings.weight")[0]
        length = self._add("Shape", "ids", start=1)
        placed = self._add("Slice", self._keep(places), self._keep(np.array([0])), length)
        return self._add_norm(rows, placed, "bert.embeddings")

    def add_layer(self, hidden: str, number: int, heads: int) -> str:
        name = f"bert.encoder.layer.{number}"
        parts = [self._add_dense(hidden, f"{name}.attention.self.{one}") for one in _PARTS]
        attended = self._add("MultiHeadAttention", *parts, num_heads=heads, domain=_MICROSOFT)
        attended = self._add_dense(attended, f"{name}.attention.output.dense")
        hidden = self._add_norm(attended, hidden, f"{name}.attention.output")
        wide = self._add_dense(hidden, f"{name}.intermediate.dense")
        narrow = self._add_dense_by_token(
            self._add("Gelu", wide, domain=_MICROSOFT), f"{name}.output.dense"
        )
        return self._add_norm(narrow, hidden, f"{name}.output")

    def add_classifier(self, hidden: str) -> None:
        scores = self._add("MatMul", hidden, self._keep(self._read("classifier.weight").T))
        scores = self._add("Add", scores, self._keep(self._read("classifier.bias")))
        self.nodes.append(helper.make_node("Softmax", [scores], ["probabilities"], axis=-1))

    def _add_dense(self, given: str, name: str, *, biased: bool = True) -> str:
        weight = self._read(f"{name}.weight").T
        scales = np.maximum(np.abs(weight).max(axis=0), _TINY) / _LEVELS
        packed = self._keep(np.rint(weight / scales).astype(np.int8)), self._keep(scales)
        bias = ("", self._keep(self._read(f"{name}.bias"))) if biased else ()
        return self._add("DynamicQuantizeMatMul", given, *packed, *bias, domain=_MICROSOFT)

    def _add_dense_by_token(self, given: str, name: str) -> str:
        """Each token is scaled by itself: a few have values that would leave the others no bits."""
        largest = self._add("ReduceMax", given, axes=[2])
        largest = self._add("Max", largest, self._keep(np.array(1, np.float32)))
        product = self._add_dense(self._add("Div", given, largest), name, biased=False)
        scaled = self._add("Mul", product, largest)
        return self._add("Add", scaled, self._keep(self._read(f"{name}.bias")))

    def _add_norm(self, given: str, skipped: str, name: str) -> str:
        gain, bias = (self._keep(self._read(f"{name}.LayerNorm.{one}")) for one in _NORM)
        total = self._add("Add", given, skipped)
        return self._add("LayerNormalization", total, gain, bias, epsilon=self._epsilon)

    def _add(self, kind: str, *inputs: str, **attributes: Any) -> str:
        name = f"n{len(self.nodes)}"
        self.nodes.append(helper.make_node(kind, inputs, [name], **attributes))
        return name

    def _keep(self, values: NDArray[Any]) -> str:
        name = f"c{len(self.constants)}"
        self.constants.append(numpy_helper.from_array(values, name))
        return name

    def _read(self, name: str) -> NDArray[np.float32]:
        entry = self._header[name]
        first, last = entry["data_offsets"]
        values = np.fromfile(self._weights, "<f4", (last - first) // 4, offset=self._start + first)
        return values.reshape(entry["shape"])
