"""``make demo``, the README's first command, on a machine that has only Python and make."""

import os
import subprocess

import pytest

from tests.installations import PROJECT
from tests.servers import program

pytestmark = [pytest.mark.long, pytest.mark.usefixtures("with_model")]


def test_the_demo_plays_to_its_end_with_every_other_program_hidden(tmp_path):
    """It checks its own promises, and ends by naming the page that it wrote."""
    program("unshare")
    # It makes its own environment. A developer's may depend on a Python that is now hidden.
    played = subprocess.run(
        [PROJECT / ".ci/bare", "make", "demo", f"VENV={tmp_path / 'venv'}"],
        cwd=PROJECT, env=os.environ | {"COLUMNS": "200"}, capture_output=True, text=True, check=False,
    )  # fmt: skip
    assert played.returncode == 0, played.stdout + played.stderr
    assert "demo-output/index.html" in played.stdout
