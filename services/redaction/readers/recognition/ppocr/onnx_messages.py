"""ONNX's protobuf messages, without the rest of the ``onnx`` package.

That package imports ``ml_dtypes``, which takes longer than loading all the models does.
"""

from collections.abc import Sequence
from functools import cache
from importlib.machinery import PathFinder
from importlib.util import find_spec, module_from_spec
from typing import Any

import numpy as np
from numpy.typing import NDArray

_FLOAT, _INT8 = 1, 3  # in TensorProto.DataType
_TYPES = {"<f4": _FLOAT, "|i1": _INT8}


def parse_model(data: bytes) -> Any:
    """The ``ModelProto`` in these bytes."""
    return _load_schema().ModelProto.FromString(data)


def read_weights(graph: Any) -> dict[str, NDArray[Any]]:
    """By name, the constants of a graph that are 32-bit floats."""
    return {
        one.name: (
            np.frombuffer(one.raw_data, "<f4") if one.raw_data else np.array(one.float_data, "<f4")
        ).reshape(one.dims)
        for one in graph.initializer
        if one.data_type == _FLOAT
    }


def make_tensor(name: str, values: NDArray[Any]) -> Any:
    """A constant of 32-bit floats or of int8."""
    kind, data = _TYPES[values.dtype.str], values.tobytes()
    return _load_schema().TensorProto(name=name, dims=values.shape, data_type=kind, raw_data=data)


def make_node(
    kind: str,
    inputs: Sequence[str],
    outputs: Sequence[str],
    domain: str | None = None,
    **attributes: Sequence[int],
) -> Any:
    """A node whose attributes are lists of integers."""
    node = _load_schema().NodeProto(op_type=kind, input=inputs, output=outputs, domain=domain)
    for name, values in attributes.items():
        node.attribute.add(name=name, ints=values, type="INTS")
    return node


@cache
def _load_schema() -> Any:
    package = find_spec("onnx")
    spec = package and PathFinder.find_spec("onnx_ml_pb2", package.submodule_search_locations)
    if spec is None or spec.loader is None:
        raise ModuleNotFoundError("onnx.onnx_ml_pb2")
    spec.loader.exec_module(module := module_from_spec(spec))
    return module
