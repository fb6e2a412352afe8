"""Modules that moved into the review process keep the names that 0.1.0 gave them."""

import importlib
import subprocess
import sys

import pytest

from services.intake import MOVED


@pytest.mark.parametrize(("old", "new"), MOVED.items())
def test_an_old_name_gives_the_module_itself(old, new) -> None:
    """Classes are the same ones, and the module keeps its own name."""
    assert importlib.import_module(old) is importlib.import_module(new)
    assert importlib.import_module(old).__spec__.name == new


def test_an_old_name_can_be_a_programs_first_import() -> None:
    """In each way of writing an import."""
    program = (
        "import services.intake.pages.board\n"
        "from services.intake.domain import clocks\n"
        "from services.intake.handlers.cases import open_case\n"
        "print(services.intake.pages.board.add.__name__, clocks.c1.__name__, open_case.__name__)"
    )
    done = subprocess.run([sys.executable, "-c", program], capture_output=True, check=True)
    assert done.stdout.split() == [b"add", b"c1", b"open_case"]
