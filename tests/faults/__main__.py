"""``python -m tests.faults``: every fault wide, then the table: on the screen and in docs/faults.md.

``make faults`` does the same. Words after ``--`` go to pytest, to try some faults only; rows of the
others stay as they were tried last (``--fresh`` forgets them first). Exit 1 when any fault did harm
or a control went unnoticed.
"""

from __future__ import annotations

import argparse
import json
import os
import platform
import shutil
import sqlite3
import subprocess
import sys
from dataclasses import asdict
from importlib.metadata import version
from pathlib import Path

from benchmarks.page import describe_machine, name_commit
from tests.faults.frame import SEED, Row, read_rows, write_rows

PROJECT = Path(__file__).resolve().parents[2]
ROWS = PROJECT / "build" / "faults"
PAGE = PROJECT / "docs" / "faults.md"
FIGURES = PROJECT / "docs" / "faults.json"
LONGEST = (
    "named_points", "system_calls_apart", "named_points_apart", "system_calls",
    "writers", "broker", "kill_story", "clock_and_names", "store", "engines",
)  # fmt: skip
"""The files that begin first, so that none of them runs alone at the end."""
ELSEWHERE = ["tests/security/test_least_privilege.py", "tests/upgrade/test_upgrade.py"]
SIDE_BY_SIDE = ["-n", "4", "--dist", "loadfile", "--no-loadscope-reorder"]
"""More processes than cores: each strikes servers of its own, and much of it is waiting."""

HEAD = """# Faults

Written by `make faults`; do not edit. What was tried is in `tests/faults`; the figures, with seeds
and versions, are in [faults.json](faults.json).

After each fault the work goes on to its end, and one checker, which shares no code with what wrote
the data, accounts for everything: every accepted upload is there and opens to the bytes that were
sent, each edition is there once, the Panel received each pack once, every fact of the clocks is
recorded once, and the transparency log verifies. Each record opens to what was typed. The public page
serves the approved bytes, or nothing after a takedown, and each national body is told once.

- **tried**: how often the fault was put in. **lost**: accepted and no longer there, or not what it
  was. **doubled**: there twice, or took effect though it should not have. **stuck**: still waiting
  when patience was over, or given up and parked.
- A named point stands before and after everything an adapter does that is seen outside its process:
  a commit, a publication, an acknowledgement, a sealed part, a stored object, an e-mail, a delivery.
  The points are found in the code (`tests/faults/points.py`); a new one is tried without being
  listed.
- Two traces of a death do not count as doubled; the figures give their number. An email that the
  mail server had just accepted is sent again, with the same Message-ID, words and files. The log is
  written before the commit, so it can name a record that was never saved.
- Records, the pack by email, publication and takedown are tried on one machine only.
- SIGKILL leaves what the system has cached: it shows that things are done in the right order. That
  they are on the disk is seen in the system calls: an fsync before each acknowledgement. A real loss
  of power was not tried.
- Of rights, each cell is tried once: one too many counts as doubled, one too few as stuck. Buckets,
  keys and the network are tried in running containers (`tests/compose`), and are not in this table.
  Of an upgrade, each message and row that the release wrote down of itself is tried; no process of
  that release runs.
- Which versions took part, and what each row tried in detail, is in the figures.

To try some of it: `python -m tests.faults -- tests/faults/test_events.py`. In an ordinary run of the
tests each fault is tried a few times only.
"""
CONTROLS = """
## Without a protection

Each protection was taken away once, in the tests and nowhere else. The harm must be noticed.

"""


def main() -> int:
    """Try, and write down what came of it."""
    parser = argparse.ArgumentParser(prog="python -m tests.faults", description=__doc__)
    parser.add_argument("--fresh", action="store_true", help="forget what was tried before")
    parser.add_argument("--write-only", action="store_true", help="try nothing, write the table")
    parser.add_argument("words", nargs="*", help="for pytest, after --")
    asked = parser.parse_args()
    status = 0
    if not ROWS.is_dir():  # go on from what was tried elsewhere
        write_rows(ROWS, json.loads(FIGURES.read_text(encoding="utf-8"))["rows"])
    if not asked.write_only:
        if asked.fresh:
            shutil.rmtree(ROWS, ignore_errors=True)
        words = asked.words or [*SIDE_BY_SIDE, *_list_files()]
        status = subprocess.run(
            [sys.executable, "-m", "pytest", "-v", "-p", "no:cacheprovider", *words],
            cwd=PROJECT, check=False,
            env={**os.environ, "FAULTS": "wide", "FAULTS_ROWS": str(ROWS),
                 "PYTHONDONTWRITEBYTECODE": ""},
        ).returncode  # fmt: skip
    rows = read_rows(ROWS)
    page = "\n".join([HEAD, f"Last run: {_machine()}.\n", _table(rows), CONTROLS + _controls(rows)])
    PAGE.write_text(page + "\n", encoding="utf-8")
    FIGURES.write_text(_figures(rows), encoding="utf-8")
    sys.stdout.write(f"{_table(rows)}\n{CONTROLS}{_controls(rows)}\n")
    return int(bool(status))


def _list_files() -> list[str]:
    """Every file of faults, the longest first."""
    first = [f"tests/faults/test_{name}.py" for name in LONGEST]
    found = {str(path.relative_to(PROJECT)) for path in PROJECT.glob("tests/faults/test_*.py")}
    return [*first, *sorted(found - set(first)), *ELSEWHERE]


def _table(rows: list[Row]) -> str:
    """The faults, and all together."""
    tried = [row for row in rows if not row.removed]
    lines = [_line("fault", "tried", "lost", "doubled", "stuck"), "|---|--:|--:|--:|--:|"]
    for row in tried:
        one = row.outcome
        lines.append(_line(row.fault, f"{one.tried:,}", one.lost, one.doubled, one.stuck))
    total = [row.outcome for row in tried]
    lines.append(
        _line(
            f"all {len(tried)}",
            f"{sum(one.tried for one in total):,}",
            sum(one.lost for one in total),
            sum(one.doubled for one in total),
            sum(one.stuck for one in total),
        )
    )
    return "\n".join([*lines, ""])


def _controls(rows: list[Row]) -> str:
    lines = [
        _line("taken away", "fault", "tried", "lost", "doubled", "stuck"),
        "|---|---|--:|--:|--:|--:|",
    ]
    for row in rows:
        if row.removed:
            one = row.outcome
            lines.append(_line(row.removed, row.fault, one.tried, one.lost, one.doubled, one.stuck))
    return "\n".join(lines)


def _line(*cells: object) -> str:
    return f"| {' | '.join(str(cell) for cell in cells)} |"


def _figures(rows: list[Row]) -> str:
    shown = {"machine": _machine(), "versions": _versions(), "rows": [asdict(row) for row in rows]}
    return json.dumps(shown, indent=1, sort_keys=True) + "\n"


def _machine() -> str:
    return f"commit {name_commit()}, {describe_machine()}, seed {SEED}"


def _versions() -> dict[str, str]:
    """What took part."""
    return {
        "kernel": platform.release().partition("-")[0],
        "pika": version("pika"),
        "postgresql": _said("postgres", "/usr/lib/postgresql/15/bin/postgres", "--version"),
        "psycopg": version("psycopg"),
        "rabbitmq": _said("rabbitmqctl", "/usr/lib/rabbitmq/bin/rabbitmqctl", "version"),
        "sqlalchemy": version("sqlalchemy"),
        "sqlite": sqlite3.sqlite_version,
        "strace": _said("strace", "strace", "--version").partition("\n")[0],
    }


def _said(name: str, *command: str) -> str:
    if shutil.which(command[0]) is None:
        return f"{name} is not installed here"
    done = subprocess.run(command, capture_output=True, text=True, check=False)
    return done.stdout.strip()


if __name__ == "__main__":
    sys.exit(main())
