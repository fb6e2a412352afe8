"""Counts the clicks and keystrokes of three tasks in a browser.

python -m benchmarks.clicks

The tasks are tests, which check that each ends well and record what the browser counted.
"""

import subprocess
import sys
import tempfile
from pathlib import Path
from xml.etree import ElementTree as ET

from benchmarks.page import PROJECT, describe_machine, name_commit
from benchmarks.speed.report import format_cells

_TASKS = {
    "an officer redacts a report of nine pages": (
        "test_effort.py::test_a_report_of_nine_pages_is_redacted"
    ),
    "a second reader approves forty of them for four recipients": (
        "test_effort.py::test_forty_reports_are_approved_for_four"
    ),
    "a manager takes her second case from referral to pack": (
        "test_manager_effort.py::test_a_second_case_goes_from_the_referral_to_the_pack"
    ),
}
_WAYS = ("mouse", "keyboard")
_TEXT = """\
## Clicks and keystrokes

Counted by `python -m benchmarks.clicks` on commit {commit}: {machine}.

Chromium counts them, without the name model. An action is a click or a keystroke; signing in and
scrolling are not counted. For the manager only presses of links, buttons, radios and checkboxes
count.

{table}
"""


def _count_task(test: str) -> list[str]:
    """What a test recorded by mouse and by keyboard; exits if it failed or was skipped."""
    with tempfile.TemporaryDirectory() as folder:
        report = Path(folder, "report.xml")
        options = ["-q", "-n2", "-o", "junit_family=xunit1", f"--junitxml={report}"]
        command = [sys.executable, "-m", "pytest", *options, f"tests/browser/{test}"]
        subprocess.run(command, cwd=PROJECT, check=True)
        tree, name = ET.parse(report), test.partition("::")[2]
    found = [one for way in _WAYS for one in tree.findall(f".//*[@name='{name}[{way}]']//property")]
    if len(found) != len(_WAYS):
        sys.exit(f"{test} counted nothing. Install Chromium, then run this again.")
    return [one.attrib["value"] for one in found]


def main() -> int:
    """Plays the tasks, and prints the counts."""
    commit = name_commit()
    rows = [(task, *_count_task(test)) for task, test in _TASKS.items()]
    table = format_cells([("task", *_WAYS), *rows])
    print(_TEXT.format(table=table, commit=commit, machine=describe_machine()))
    return 0


if __name__ == "__main__":
    sys.exit(main())
