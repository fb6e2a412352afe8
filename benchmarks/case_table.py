"""Times the table and the board of a whole case that is read, with nothing decided yet.

python -m benchmarks.case_table [--quick] [--text] [--data FOLDER]
"""

import argparse
import re
import secrets
import shutil
import statistics
import sys
import tempfile
import time
from collections.abc import Callable
from functools import partial
from pathlib import Path
from typing import Any

from benchmarks.case.measure import make_case, read_case, serve_folder, wait_until_idle
from benchmarks.page import PROJECT, describe_machine, name_commit
from benchmarks.speed.cost import spent
from benchmarks.speed.report import Row, table
from services.commands.demo.command import players
from services.commands.demo.stories.client import Player, StoryError

_LOTS, _RUNS = 10, 5
_AS_TEXT = " The words of each file were sent as a text file, which costs less to read."
_TEXT = """\
## The table and the board

Measured by `{command}` on commit {commit}: {machine}.

The case of `benchmarks/case` is read and nothing is decided: {documents} documents, and a table of
{rows:,} rows with {places:,} places.{sent}

{table}

Figures are medians of {runs} turns over HTTP; CPU is that of all processes. Each decision takes out
a row of {least:,} to {most:,} places, and is timed until a workbench shows it.
"""


def time_work(work: Callable[[], object]) -> tuple[float, float]:
    """Seconds by the clock, and CPU seconds of the processes that this one started."""
    before, began = spent() - time.process_time(), time.monotonic()
    work()
    return time.monotonic() - began, spent() - time.process_time() - before


def open_page(officer: Player, path: str) -> None:
    """Fetch a page; raises an error unless it is the one that answers."""
    answer = officer.browser().get(officer.base + path, allow_redirects=False)
    if not answer.ok or answer.is_redirect:
        raise StoryError(f"{path}: {answer.status_code}")


def time_decision(officer: Player, api: str, row: dict[str, Any]) -> tuple[float, float]:
    """Take out a row, and fetch a workbench; raises StoryError unless that shows the decision."""
    row = officer.api("GET", f"{api}/table/rows/{row['id']}")
    bench = f"/redaction/api/v1/documents/{row['sentences'][-1]['document']}/workbench"

    def count_open() -> int:
        return sum(one["state"] == "open" for one in officer.api("GET", bench)["marks"])

    def decide() -> None:
        change = {"op": "take-out", "row": row["id"], "version": row["version"]}
        officer.api("POST", f"{api}/table/changes", json={"key": secrets.token_hex(16), **change})
        if count_open() >= before:
            raise StoryError("the workbench does not show the decision")

    before = count_open()
    took = time_work(decide)
    if officer.api("GET", f"{api}/table/rows/{row['id']}")["undecided"]:
        raise StoryError("a decision left some places undecided")
    return took


def make_median_row(what: str, runs: list[tuple[float, float]]) -> Row:
    """The median by the clock, beside that of CPU."""
    clock, cpu = (statistics.median(one) for one in zip(*runs, strict=True))
    return Row(what, f"{clock:.2f} s", f"CPU: {cpu:.2f} s")


def measure_table(officer: Player) -> dict[str, object]:
    """What the section says of the only case of a running Lockgate."""
    listed = officer.browser().get(f"{officer.base}/redaction/").text
    (case,) = set(re.findall(r"/cases/([\w-]+)/board", listed))
    api, lines = f"/redaction/api/v1/cases/{case}", list[Row]()
    rows = officer.api("GET", f"{api}/table")
    for what, page in (("the table opens", "people"), ("the board opens", "board")):
        fetch = partial(open_page, officer, f"/redaction/cases/{case}/{page}")
        lines.append(make_median_row(what, [time_work(fetch) for _ in range(_RUNS)]))
    undecided = [one for one in rows if one["undecided"] == one["places"]]
    largest = sorted(undecided, key=lambda one: -one["places"])[:_RUNS]
    decisions = [time_decision(officer, api, one) for one in largest]
    return {
        "documents": len(officer.api("GET", f"{api}/documents")),
        "rows": len(rows),
        "places": sum(one["places"] for one in rows),
        "most": largest[0]["undecided"],
        "least": largest[-1]["undecided"],
        "table": table([*lines, make_median_row("a decision shows", decisions)]),
    }


def main() -> int:
    """Measure, and print the figures with their method."""
    parser = argparse.ArgumentParser(description="The table and the board of a whole case.")
    parser.add_argument("--quick", action="store_true", help="200 pages in place of 2,000")
    parser.add_argument("--text", action="store_true", help="send each file's words as plain text")
    parser.add_argument("--data", type=Path, help="a folder that keeps the case once it is read")
    options = parser.parse_args()
    text = options.text or not shutil.which("tesseract")
    with tempfile.TemporaryDirectory(prefix="lockgate-case-") as folder:
        read = (options.data or Path(folder, "read")).resolve()
        if not read.exists():
            read_case(PROJECT, read, *make_case(1 if options.quick else _LOTS, as_text=text))
        with serve_folder(PROJECT, shutil.copytree(read, Path(folder, "copy"))) as settings:
            wait_until_idle()
            found = measure_table(players(settings)["redaction-officer"])
    command = "python -m benchmarks.case_table" + " --quick" * options.quick + " --text" * text
    run = {"command": command, "commit": name_commit(), "machine": describe_machine()}
    print(_TEXT.format(**found, **run, runs=_RUNS, sent=_AS_TEXT * text))
    return 0


if __name__ == "__main__":
    sys.exit(main())
