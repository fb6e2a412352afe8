"""How long each test file took: the slowest are printed, and all are written to ``--file-times``.

A file's time is the sum of its tests' set-up, call and tear-down on every worker. So a fixture that
several files share is counted for the file that asked for it first.
"""

from collections import Counter
from pathlib import Path

import pytest

SLOWEST_PRINTED = 20


def pytest_addoption(parser: pytest.Parser) -> None:
    """Only the targets of the Makefile ask for the times, so that a run of one file stays quiet."""
    parser.addoption("--file-times", type=Path, help="write the seconds of each test file there")


def pytest_terminal_summary(terminalreporter: pytest.TerminalReporter) -> None:
    """Write down the time of every file, slowest first, and print the first of them."""
    record = terminalreporter.config.getoption("file_times")
    if record is None:
        return
    seconds_by_file: Counter[str] = Counter()
    for reports in terminalreporter.stats.values():
        for report in reports:
            # The reporter also keeps warnings and deselected tests here.
            if isinstance(report, pytest.TestReport):
                seconds_by_file[report.fspath] += report.duration
    lines = [f"{seconds:8.1f} s  {file}" for file, seconds in seconds_by_file.most_common()]
    record.parent.mkdir(parents=True, exist_ok=True)
    record.write_text("".join(f"{line}\n" for line in lines))

    terminalreporter.section(f"slowest {SLOWEST_PRINTED} files (all are in {record})")
    for line in lines[:SLOWEST_PRINTED]:
        terminalreporter.write_line(line)
