"""Lockgate without its optional extra ``demo``."""

import subprocess
import sys

from services.commands.demo import extra

HIDDEN = f"import sys; sys.modules.update(dict.fromkeys({extra.LIBRARIES})); "


def without_extra(program, *words):
    """How a program ends that cannot import the extra's libraries."""
    command = [sys.executable, "-c", HIDDEN + program, *words]
    return subprocess.run(command, capture_output=True, text=True, check=False)


def test_the_demo_says_what_to_install():
    """One line and the status of a usage error."""
    done = without_extra("from services.cli import main; main()", "demo")
    assert (done.returncode, done.stderr.count("\n")) == (2, 1)
    assert extra.INSTALL in done.stderr


def test_what_run_imports_of_the_demo_loads():
    """`lockgate run` adds the trial's pages whether or not the extra is there."""
    done = without_extra("import services.commands.demo.trial.pages")
    assert done.returncode == 0, done.stderr
