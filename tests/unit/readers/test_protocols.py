"""Which module reads a type of file, and when it is loaded."""

import subprocess
import sys

from services.redaction.readers.program import AHEAD, READERS, RENDERERS
from services.redaction.readers.protocols import load_reader, load_renderer


def test_the_fork_server_preloads_the_very_modules_that_are_used():
    """Each name leads to the module of that name."""
    used = [*map(load_reader, READERS.values()), *map(load_renderer, RENDERERS.values())]
    assert tuple(dict.fromkeys(one.__name__ for one in used)) == AHEAD


def test_the_program_starts_without_any_reader():
    """They are imported when a file needs them."""
    check = (
        "import sys; from services.redaction.readers.program import AHEAD; "
        "assert not set(AHEAD) & set(sys.modules)"
    )
    subprocess.run([sys.executable, "-c", check], check=True)
