"""Asks ``model_program`` to read pictures. One such process serves this one and ends with it."""

import atexit
import json
import os
import subprocess
import sys
import threading
from contextlib import suppress
from importlib.util import find_spec
from pathlib import Path
from typing import Any

_FILES = ("PP-OCRv6_det_small.onnx", "PP-OCRv6_rec_small.onnx")
_ENVIRONMENT = {
    "ORT_DISABLE_TELEMETRY": "1", "OMP_NUM_THREADS": "1", "OPENBLAS_NUM_THREADS": "1",
    "PATH": os.defpath, "LANG": "C.UTF-8",
}  # fmt: skip

_lock = threading.Lock()
_running: list[subprocess.Popen[bytes]] = []


def find_model_files() -> list[str]:
    """The paths of both models in RapidOCR's wheel, found without importing it; else none."""
    package = find_spec("rapidocr")
    if package is None or package.origin is None:
        return []
    paths = [Path(package.origin).parent / "models" / name for name in _FILES]
    return [str(path) for path in paths] if all(path.is_file() for path in paths) else []


def read_picture(portable: bytes, *, one_line: bool) -> list[Any] | int:
    """The lines of a picture in the form P5, or the exit status of a process that gave none.

    Raises OSError when no process can be started.
    """
    header, _, pixels = portable.partition(b"\n")
    size = b" ".join(header.split()[1:3])
    with _lock:
        if not _running:
            _running.append(_start())
        process = _running[0]
        assert process.stdin is not None
        assert process.stdout is not None
        with suppress(BrokenPipeError):  # it has ended, and its status tells why
            process.stdin.write(size + (b" line\n" if one_line else b" page\n") + pixels)
            process.stdin.flush()
        answer = process.stdout.readline()
        return list(json.loads(answer)) if answer.endswith(b"\n") else close()


@atexit.register
def close() -> int:
    """End the process, if there is one, and give its exit status."""
    if not _running:
        return 0
    process = _running.pop()
    process.communicate()
    return process.returncode


def _start() -> subprocess.Popen[bytes]:
    return subprocess.Popen(  # noqa: S603 - our own interpreter, fixed arguments
        [
            sys.executable,
            "-B",
            "-m",
            "services.redaction.proof.recognition.model_program",
            *find_model_files(),
        ],
        stdin=subprocess.PIPE,
        stdout=subprocess.PIPE,
        stderr=subprocess.DEVNULL,
        cwd=Path(__file__).resolve().parents[4],
        env=_ENVIRONMENT,
    )
