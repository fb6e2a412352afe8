"""Run one step of the Makefile, and show its progress if it takes long.

    python -m deploy.step "What it does" COMMAND...

The command's latest line of output is shown as its progress. Its errors are passed on as they
come. If it fails, the end of its output is printed too. The exit status is the command's.
"""

import os
import subprocess
import sys
import threading
from collections import deque
from collections.abc import Iterable

from shared.system.progress import Progress

_LAST_LINES = 10


def _pass_on(errors: Iterable[str], progress: Progress) -> None:
    for line in errors:
        with progress.making_way():
            print(line.rstrip("\n"), file=sys.stderr, flush=True)


def run_step(doing: str, command: list[str]) -> int:
    """Run the command, and return its exit status."""
    last_lines: deque[str] = deque(maxlen=_LAST_LINES)
    with (
        Progress(doing) as progress,
        subprocess.Popen(  # noqa: S603 - the Makefile's own command, with no shell
            command,
            env=os.environ | {"PYTHONUNBUFFERED": "1"},
            stdout=subprocess.PIPE,
            stderr=subprocess.PIPE,
            text=True,
            errors="replace",
        ) as process,
    ):
        assert process.stdout is not None
        errors = threading.Thread(target=_pass_on, args=(process.stderr, progress), daemon=True)
        errors.start()
        for line in process.stdout:
            last_lines.append(line)
            # pip says in brackets where a requirement came from, which would fill the line.
            if latest := line.partition(" (")[0].strip():
                progress.doing = latest
        errors.join()
    if process.returncode and last_lines:
        print("The step failed. Its last output was:", "".join(last_lines), sep="\n", end="")
    return process.returncode


if __name__ == "__main__":
    try:
        sys.exit(run_step(sys.argv[1], sys.argv[2:]))
    except KeyboardInterrupt:
        sys.exit(130)  # as a shell reports Ctrl-C, without a traceback
