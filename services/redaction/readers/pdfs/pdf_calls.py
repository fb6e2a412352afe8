"""Calling pdfium where it is called for every word."""

import ctypes
from typing import Any


def bare(function: Any, result: Any = ctypes.c_int) -> Any:
    """A pdfium function that knows nothing of its arguments: half the cost of each call.

    Numbers are passed as they are, addresses as ``c_void_p`` or by reference, never as numbers.
    """
    address = ctypes.cast(function, ctypes.c_void_p).value or 0
    return ctypes.PYFUNCTYPE(result)(address)
