"""A pool's processes end with their caller."""

import subprocess
import sys

import pytest

from tests.installations import PROJECT

ASK_AND_END = """
import sys
from pathlib import Path
from services.commands.models.fetching import fetch_model
from services.redaction.ner import installed, processes, published
from shared.adapters.sandbox.process import ProcessSandbox
from tests.builders.detectors.tiny_model import write_tiny_model
folder = Path(sys.argv[1])
model = published.MODELS[published.DEFAULT.name] = write_tiny_model(folder)
fetch_model(model, folder, folder)
found = installed.find_installed(folder)
sandbox = ProcessSandbox((str(found.graph),))
published.kept = processes.ModelProcesses(found, sandbox)  # outlives the sandbox's modules
published.kept.ask([[1, 2]])
sys.modules_kept = list(sys.modules.values())
"""


@pytest.mark.slow
def test_an_idle_process_is_ended_before_python_is(tmp_path):
    """Otherwise a command that has done its work prints a traceback."""
    command = [sys.executable, "-Werror", "-c", ASK_AND_END, tmp_path]
    done = subprocess.run(command, cwd=PROJECT, capture_output=True, text=True, check=False)
    assert (done.returncode, done.stderr) == (0, "")
