"""Tesseract's library, which the fork server loads once, so that no reading starts a program."""

import ctypes
import os
import re
from contextlib import suppress
from ctypes import c_char_p, c_int, c_void_p
from pathlib import Path

_CALLS = {  # what each gives, then what it takes
    "TessBaseAPICreate": (c_void_p,),
    "TessBaseAPIInit3": (c_int, c_void_p, c_char_p, c_char_p),
    "TessBaseAPISetVariable": (c_int, c_void_p, c_char_p, c_char_p),
    "TessBaseAPISetPageSegMode": (None, c_void_p, c_int),
    "TessBaseAPISetImage": (None, c_void_p, c_char_p, c_int, c_int, c_int, c_int),
    "TessBaseAPIRecognize": (c_int, c_void_p, c_void_p),
    "TessBaseAPIGetTsvText": (c_void_p, c_void_p, c_int),
    "TessBaseAPIClear": (None, c_void_p),
    "TessDeleteText": (None, c_void_p),
    "TessMonitorCreate": (c_void_p,),
    "TessMonitorSetDeadlineMSecs": (None, c_void_p, c_int),
    "TessMonitorDelete": (None, c_void_p),
}


class _Library:
    """Has one engine for each thread that reads at once. Raises OSError if none can be made."""

    def __init__(self, name: str) -> None:
        os.environ["OMP_THREAD_LIMIT"] = "1"
        self._c = ctypes.CDLL(name)
        for call, (gives, *takes) in _CALLS.items():
            function = getattr(self._c, call)
            function.restype, function.argtypes = gives, takes
        self._idle = [self._make_engine()]

    def read_table(self, picture: bytes, dpi: int, layout: int, seconds: int) -> bytes:
        """The rows that the program would print for a PGM picture; none if it fails or is late."""
        header, _, pixels = picture.partition(b"\n")
        wide, high = map(int, header.split()[1:3])
        try:
            engine = self._idle.pop()
        except IndexError:
            engine = self._make_engine()
        c, monitor = self._c, self._c.TessMonitorCreate()
        c.TessMonitorSetDeadlineMSecs(monitor, 1000 * seconds)
        c.TessBaseAPISetVariable(engine, b"user_defined_dpi", b"%d" % dpi)
        c.TessBaseAPISetPageSegMode(engine, layout)
        c.TessBaseAPISetImage(engine, pixels, wide, high, 1, wide)
        failed = c.TessBaseAPIRecognize(engine, monitor)
        text = None if failed else c.TessBaseAPIGetTsvText(engine, 0)
        table = ctypes.string_at(text) if text else b""
        c.TessDeleteText(text)
        c.TessMonitorDelete(monitor)
        c.TessBaseAPIClear(engine)
        self._idle.append(engine)
        return table

    def _make_engine(self) -> int:
        engine = int(self._c.TessBaseAPICreate())
        if self._c.TessBaseAPIInit3(engine, None, b"eng"):
            raise OSError("tesseract has no English")
        return engine


loaded: dict[str, _Library] = {}


def load_library(program: str | None) -> None:
    """Load the library that the program names. Where that fails, the program itself is run."""
    if program and program not in loaded:
        with suppress(OSError, AttributeError):
            if name := re.search(rb"libtesseract\.so\.5", Path(program).read_bytes()):
                loaded[program] = _Library(name[0].decode())
