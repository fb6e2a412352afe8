"""The scratch folder: the only place that can be written, bounded, and gone after every end."""

import subprocess
import sys
import time
from dataclasses import replace
from pathlib import Path

import pytest

from shared.adapters.sandbox import landlock, process, scratch
from shared.adapters.sandbox.process import ProcessSandbox
from shared.domain.errors import Invalid
from shared.ports.sandbox import Limits
from shared.ports.source import BytesSource

ROOT = Path(__file__).resolve().parents[2]
LIMITS = Limits(wall_seconds=120.0, scratch_bytes=4 << 20)

pytestmark = pytest.mark.skipif(not landlock.version(), reason="the kernel has no Landlock")


def scribble(limits=LIMITS, **request):
    """The frames of the program that tries to write."""
    program = "tests.security.sandbox_programs.scribbler"
    return ProcessSandbox((str(ROOT / "tests"),)).run(program, request, BytesSource(b""), limits)


@pytest.fixture
def other(tmp_path):
    """A folder that is not the run's, with a file that must stay as it is."""
    (tmp_path / "kept").write_text("kept")
    yield str(tmp_path)
    assert {path.name: path.read_text() for path in tmp_path.iterdir()} == {"kept": "kept"}


def test_only_the_scratch_folder_can_be_changed(other):
    """And it is gone afterwards."""
    told, found = scribble(other=other)
    assert found == {"works": ["write", "rename", "folder"]}
    assert not Path(told["folder"]).exists()


def test_a_run_that_asks_for_none_has_none(other):
    """Other parsers write nowhere."""
    frames = list(scribble(replace(LIMITS, scratch_bytes=0), other=other))
    assert frames == [{"folder": ""}, {"works": []}]


def test_without_landlock_nothing_can_be_written(other, monkeypatch):
    """The filter is not widened where nothing would hold the program to its folder."""
    without = "from shared.adapters.sandbox import landlock as it; it.version = lambda: 0; "
    start = process._START.replace("from shared", f"{without}from shared", 1)
    monkeypatch.setattr(process, "_START", start)
    assert list(scribble(other=other)) == [{"folder": ""}, {"works": ["read outside"]}]


def test_a_program_that_fills_it_is_ended():
    """While it is silent, too."""
    frames = scribble(fill=8)
    with pytest.raises(Invalid) as refused:
        list(frames)
    assert refused.value.code == "sandbox-memory"


def test_a_folder_that_is_full_before_the_greeting_is_read_refuses_the_file(monkeypatch):
    """On a busy machine the program is that far ahead; the sandbox is not at fault."""
    monkeypatch.setattr("shared.adapters.sandbox.scratch.Scratch.exceeds", lambda *_: True)
    with pytest.raises(Invalid) as refused:
        list(scribble(fill=8))
    assert refused.value.code == "sandbox-memory"


def test_a_folder_in_use_is_not_swept_and_goes_with_a_killed_caller():
    """The fork server removes it when the caller dies by kill -9."""
    script = (
        "import time; from tests.security.test_sandbox_scratch import scribble; "
        "frames = scribble(fill=1); print(next(frames)['folder'], flush=True); time.sleep(600)"
    )
    command = [sys.executable, "-c", script]
    with subprocess.Popen(command, cwd=ROOT, stdout=subprocess.PIPE, text=True) as caller:
        try:
            folder = Path(caller.stdout.readline().strip())
            scratch.sweep()
            assert folder.parent == scratch.PLACE
            assert folder.exists()
        finally:
            caller.kill()
    deadline = time.monotonic() + 60
    while folder.exists() and time.monotonic() < deadline:
        time.sleep(0.05)
    assert not folder.exists()
