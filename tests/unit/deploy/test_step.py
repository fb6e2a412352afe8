"""A long step of the Makefile shows its progress, and a failed one shows why."""

import os
import pty
import subprocess
import sys

import pytest

from tests.builders.project import PROJECT

pytestmark = pytest.mark.slow

WAITING = "print('Collecting a package (from a list)'); input()"


def start_step(program: str, errors: int) -> subprocess.Popen[str]:
    """Start a step that runs this Python program, with its errors sent to ``errors``."""
    return subprocess.Popen(
        [sys.executable, "-m", "deploy.step", "Installing", sys.executable, "-c", program],
        cwd=PROJECT, stdin=subprocess.PIPE, stdout=subprocess.PIPE, stderr=errors, text=True,
    )  # fmt: skip


def test_a_pipe_gets_whole_lines_while_the_command_still_runs():
    """They say what the command last said."""
    with start_step(WAITING, subprocess.PIPE) as step:
        line = next(line for line in step.stderr if "Installing" not in line)
        printed, _ = step.communicate("\n")
    assert line.endswith(" s  Collecting a package ...\n")
    assert (step.returncode, printed) == (0, "")


def test_a_terminal_gets_one_line_that_is_rewritten():
    """So a long step does not push what came before it off the screen."""
    screen, terminal = pty.openpty()
    with start_step(WAITING, terminal) as step:
        shown = b""
        while shown.count(b"Collecting a package") < 2:
            shown += os.read(screen, 1000)
        step.communicate("\n")
    os.close(terminal)
    os.close(screen)
    assert b"\r" in shown
    assert b"\n" not in shown


def test_a_failed_step_keeps_its_exit_status_and_its_words():
    """Make stops, and the person reads both the error and what led to it."""
    failing = "import sys; print('two versions conflict'); print('ERROR', file=sys.stderr); exit(3)"
    with start_step(failing, subprocess.PIPE) as step:
        printed, errors = step.communicate()
    assert step.returncode == 3
    assert "two versions conflict" in printed
    assert "ERROR" in errors
