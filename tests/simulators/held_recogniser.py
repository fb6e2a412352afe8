"""A recogniser that holds a document's reading up for as long as a test wishes.

Lockgate loads it as ``LOCKGATE_DETECTORS=tests.simulators.held_recogniser:HeldRecogniser``.
"""

import os
import time
from pathlib import Path

WORD = "quokka"
HELD = "LOCKGATE_TEST_HELD"
"""Names a file. A text with ``WORD`` waits while it is there, and adds the process's id to it."""


class HeldRecogniser:
    """Finds nothing."""

    name = "held"

    def find(self, text: str, _register: object) -> tuple[()]:
        """Nothing, once the file is gone."""
        file = Path(os.environ[HELD])
        if WORD in text and file.exists():
            with file.open("a") as ids:
                ids.write(f"{os.getpid()}\n")
            while file.exists():
                time.sleep(0.05)
        return ()
