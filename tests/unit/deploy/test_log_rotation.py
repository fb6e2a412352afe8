"""Logs are rotated while Lockgate runs: no process ends of it, and no line is lost."""

import gzip
import os
import pwd
import shutil
import signal
import subprocess
from collections.abc import Callable
from dataclasses import replace
from pathlib import Path

import pytest

from services.hosting import embedded, standalone
from shared.domain.errors import Conflict
from shared.observe.log_file import LogFile
from shared.runtime.runner import Lanes
from shared.settings import Settings, load_settings

CONFIGURATION = Path(__file__).resolve().parents[3] / "deploy" / "systemd" / "logrotate"
STARTS: dict[str, Callable[[Settings], None]] = {
    "run": lambda settings: embedded.serve(settings, print, print),
    "serve": lambda settings: standalone.serve("storage", settings, print),
    "work": lambda settings: standalone.work("storage", settings, Lanes(), print),
}


@pytest.mark.parametrize("terminal", [False, True])
@pytest.mark.parametrize("start", STARTS.values(), ids=STARTS)
def test_a_rotation_ends_no_process(
    start: Callable[[Settings], None],
    terminal: bool,  # noqa: FBT001 - a parameter of the test
    monkeypatch: pytest.MonkeyPatch,
    tmp_path: Path,
) -> None:
    """SIGHUP is not heard from the first moment on, unless a terminal can be closed."""
    heard: list[int] = []

    def hung_up(*_words: object) -> None:
        os.kill(os.getpid(), signal.SIGHUP)
        raise Conflict("enough", "That was all.")

    monkeypatch.setattr(os, "isatty", lambda _file: terminal)
    monkeypatch.setattr(embedded, "configure", lambda *_words, **_more: None)
    monkeypatch.setattr(embedded, "running", hung_up)
    monkeypatch.setattr(standalone, "compose_apart", hung_up)
    monkeypatch.setattr(standalone, "configure", lambda *_, **__: None)
    before = signal.signal(signal.SIGHUP, lambda number, _frame: heard.append(number))
    try:
        with pytest.raises(Conflict, match="enough"):
            start(replace(load_settings(), data_dir=tmp_path))
    finally:
        signal.signal(signal.SIGHUP, before)
    assert bool(heard) is terminal


@pytest.mark.skipif(shutil.which("logrotate") is None, reason="logrotate is not on this machine")
def test_the_shipped_rotation_loses_no_line(tmp_path: Path) -> None:
    """Followed by logrotate itself, some times in a row, while lines are written."""
    own = pwd.getpwuid(os.getuid()).pw_name
    text = CONFIGURATION.read_text(encoding="utf-8").replace(
        "/var/lib/lockgate/logs", str(tmp_path)
    )
    configuration = tmp_path / "configuration"
    configuration.write_text(text.replace("su lockgate lockgate", f"su {own} {own}"))
    configuration.chmod(0o600)
    log = LogFile(tmp_path / "lockgate.log")
    for number in range(4):
        log.write(f"before {number}\n")
        subprocess.run(
            ["logrotate", "--force", "--state", tmp_path / "state", configuration],
            check=True, capture_output=True, timeout=30,
        )  # fmt: skip
        log.write(f"after {number}\n")

    found = [
        (gzip.decompress(path.read_bytes()) if path.suffix == ".gz" else path.read_bytes()).decode()
        for path in tmp_path.glob("lockgate.log*")
    ]
    lines = [f"{when} {number}" for number in range(4) for when in ("before", "after")]
    assert sorted("".join(found).split("\n")) == sorted(["", *lines])
