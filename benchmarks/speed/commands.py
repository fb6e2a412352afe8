"""``lockgate redact`` as a user starts it: a process of its own, its start included."""

import os
import subprocess
import sys
import tempfile
import time
import zipfile
from collections.abc import Sequence
from pathlib import Path

from benchmarks.speed.cost import cost_of
from benchmarks.speed.release import choose_rules_alone


def run_once(file: str, register: str) -> dict[str, float]:
    """CPU seconds of the whole command on one file."""
    return {"each": cost_of(lambda: _redact(register, [file]))[1]}


def compare_jobs(file: str, register: str) -> dict[str, float]:
    """Seconds by the clock for an archive's files, with one job and with all cores."""
    cores = os.sched_getaffinity(os.getppid())
    os.sched_setaffinity(0, cores)
    found = {"cores": float(len(cores))}
    with tempfile.TemporaryDirectory() as folder, zipfile.ZipFile(file) as archive:
        files = [archive.extract(one, folder) for one in archive.infolist()]
        for name, words in (("one", ["--jobs", "1"]), ("all", [])):
            began = time.monotonic()
            _redact(register, [*words, *files])
            found[name] = time.monotonic() - began
    return found


def _redact(register: str, words: Sequence[str]) -> None:
    with tempfile.TemporaryDirectory() as folder:
        command = [sys.executable, "-m", "services.cli", "redact", "--register", register]
        subprocess.run(
            [*command, "--audience", "PANEL", "--out", Path(folder), *words],
            check=True,
            env=os.environ | choose_rules_alone(Path.cwd()),
        )
