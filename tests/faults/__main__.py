"""``python -m tests.faults``: every fault wide, then the table, and docs/measurements.md's totals.

``make faults`` does the same. Words after ``--`` go to pytest, to try some faults only; rows of the
others stay as they were tried last (``--fresh`` forgets them first). Exit 1 when any fault did harm
or a control went unnoticed.
"""

import argparse
import json
import os
import platform
import re
import shutil
import sqlite3
import subprocess
import sys
from dataclasses import asdict
from importlib.metadata import version
from pathlib import Path

from benchmarks.page import describe_machine, name_commit, write_figures
from tests.faults.frame import SEED, Row, read_rows, write_rows

PROJECT = Path(__file__).resolve().parents[2]
ROWS = PROJECT / "build" / "faults"
FIGURES = PROJECT / "docs" / "faults.json"
LONGEST = (
    "named_points", "system_calls_apart", "named_points_apart", "system_calls",
    "writers", "broker", "kill_story", "clock_and_names", "store", "engines",
)  # fmt: skip
"""The files that begin first, so that none of them runs alone at the end."""
ELSEWHERE = ["tests/security/test_least_privilege.py", "tests/upgrade/test_upgrade.py"]
SIDE_BY_SIDE = ["-n", "4", "--dist", "loadfile", "--no-loadscope-reorder"]
"""More processes than cores: each strikes servers of its own, and much of it is waiting."""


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
    write_figures("faults", *describe_faults(rows, _machine()))
    FIGURES.write_text(_figures(rows), encoding="utf-8")
    sys.stdout.write(f"{_table(rows)}\nWithout a protection:\n\n{_controls(rows)}\n")
    return int(bool(status))


def _list_files() -> list[str]:
    """Every file of faults, the longest first."""
    first = [f"tests/faults/test_{name}.py" for name in LONGEST]
    found = {str(path.relative_to(PROJECT)) for path in PROJECT.glob("tests/faults/test_*.py")}
    return [*first, *sorted(found - set(first)), *ELSEWHERE]


def _did_harm(row: Row) -> bool:
    return bool(row.outcome.lost or row.outcome.doubled or row.outcome.stuck)


def describe_faults(rows: list[Row], machine: str) -> list[str]:
    """Return the page's paragraphs, for faults that were tried on this commit and machine."""
    tried = [row for row in rows if not row.removed]
    controls = [row for row in rows if row.removed]
    run = f"Measured by `make faults` on {machine}."
    return [run, _summarise(tried), _describe_controls(controls)]


def _summarise(tried: list[Row]) -> str:
    """For the page: the total, and each fault that did harm."""
    return "\n".join([
        _line("fault", "times tried", "lost", "doubled", "stuck"), "|---|--:|--:|--:|--:|",
        *(_add_up(row.fault, [row]) for row in tried if _did_harm(row)),
        _add_up(f"all {len(tried)} faults", tried),
    ])  # fmt: skip


def _describe_controls(controls: list[Row]) -> str:
    """For the page: whether the checker noticed each time that a protection was switched off."""
    unnoticed = [row.removed for row in controls if not _did_harm(row)]
    noticed = len(controls) - len(unnoticed)
    text = f"Without a protection, the checker found harm in {noticed} of {len(controls)} runs."
    if unnoticed:
        text += f" It found none without these: {', '.join(unnoticed)}."
    return text


def _table(rows: list[Row]) -> str:
    """The faults by kind, and all together. One that did harm keeps a line of its own."""
    tried = [row for row in rows if not row.removed]
    kinds: dict[str, list[Row]] = {}
    for row in tried:
        harmed = _did_harm(row)
        kinds.setdefault(row.fault if harmed else re.split("[:,]", row.fault)[0], []).append(row)
    lines = [_line("fault", "tried", "lost", "doubled", "stuck"), "|---|--:|--:|--:|--:|"]
    for kind, some in kinds.items():
        lines.append(_add_up(f"{kind} ({len(some)} kinds)" if some[1:] else some[0].fault, some))
    return "\n".join([*lines, _add_up(f"all {len(tried)}", tried), ""])


def _add_up(name: str, rows: list[Row]) -> str:
    """One line of the table for these faults together."""
    total = [row.outcome for row in rows]
    return _line(
        name,
        f"{sum(one.tried for one in total):,}",
        sum(one.lost for one in total),
        sum(one.doubled for one in total),
        sum(one.stuck for one in total),
    )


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
