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
import re
import shutil
import sqlite3
import subprocess
import sys
from collections import Counter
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

This page shows whether Lockgate loses or repeats work when something breaks. A *fault* is a failure
that a test causes on purpose, such as a killed process or a full disk. `make faults` writes this
page, so do not edit it. [faults.json](faults.json) lists each fault by itself, with seeds and
versions. To try only some of them, run `python -m tests.faults -- tests/faults/test_events.py`.

## Method

A test starts some work, such as uploading files or playing a whole review, and causes a fault in
the middle of it. It then lets the work finish. A checker, which shares no code with what wrote the
data, accounts for every upload, record, copy, pack, notice and public page, and verifies the log.
It counts three kinds of harm:

| Harm | Meaning |
|---|---|
| lost | Lockgate had accepted something, and it is gone or changed. |
| doubled | Something took effect twice, or took effect when it should have been refused. |
| stuck | Something was still waiting at the end, or had been set aside for a person to deal with. |

Two things can happen twice after a process is killed, and neither counts as doubled:

- An email can be sent again, with the same Message-ID.
- The log can have two entries for one form. Lockgate writes the entry just before it saves the
  form. If it is killed in between, that entry names a form that was never saved, and sending the
  form again adds a second entry.

## What was not tried

- No machine really lost its power. Instead, a trace of the system calls shows that data is written
  to the disk (fsync) before Lockgate says that it has accepted it.
- Some steps were interrupted only in an installation on one machine, and not with separate
  services. These are saving a form, emailing the pack, publishing a review and taking it down.
- The upgrade faults on this page use messages and database rows that were recorded from earlier
  releases. They do not run an earlier release, although [other tests](../CONTRIBUTING.md#a-release)
  do.

## Results
"""
CONTROLS = """
## Without a protection

A checker that never finds harm might be broken. So the tests also switch off each of Lockgate's
protections in turn, and repeat a fault. The checker should then find harm in every run.

"""
_KINDS = {
    "a wire to the broker that swallows what is sent": (
        "The network silently drops messages on their way to the message broker, RabbitMQ."
    ),
    "an export killed and resumed": "An export of cases is killed, and then started again.",
    "an export to a full disk": "The disk fills up during an export.",
    "broker": "The broker is killed, stops answering, runs out of room or loses its data.",
    "clock jumps": "The clock jumps forwards or backwards, by anything from seconds to days.",
    "EIO": "System calls are delayed, or fail with a disk error, a full disk or a reset.",
    "engines struck under the whole product": (
        "The broker and the database fail in turn while whole reviews are played."
    ),
    "events replayed in reverse order": (
        "Every message between the services is sent again, the last one first."
    ),
    "events twice": "Every message arrives twice, late and out of order.",
    "fsync before each acknowledgement": (
        "Nothing is broken. A trace checks that data is on the disk before it is acknowledged."
    ),
    "hostile events": "A service gets messages that are forged, altered or malformed.",
    "kill -9 at named points": (
        "A process is killed just before, or just after, a step such as saving to the database or "
        "sending an email. `tests/faults/points.py` finds these steps in the code."
    ),
    "kill -9 at random": "Lockgate is killed at random moments during a whole review.",
    "kill -9 where only the inbox helps": (
        "A process is killed after it has handled a message, but before it has said so."
    ),
    "kill -9 where only the outbox helps": (
        "A process is killed just before it saves a change that it must send a message about."
    ),
    "least privilege": (
        "Nothing is broken. The test checks that each service has exactly the rights that it needs "
        "in the database and the broker. An action that is wrongly allowed is counted under "
        '"doubled", and one that is wrongly refused under "stuck".'
    ),
    "messages of a clock that was ahead": "Messages are sent while the clock is set too far ahead.",
    "name of what is needed does not resolve": (
        "The host name of one server, such as the database or the mail server, cannot be looked up."
    ),
    "names that do not resolve": "For a while, no service can look up another's host name.",
    "object store answers badly": "The store of files fails, is slow or full, or answers wrongly.",
    "poisoned event among 200": (
        "One message in 200 kills whichever process handles it, in a whole installation."
    ),
    "poisoned message among 200": (
        "One message in 200 kills whichever process handles it, in a small test program."
    ),
    "PostgreSQL": (
        "The database is killed, restarts, fills its disk, drops connections, refuses "
        "transactions that conflict, or is replaced by its standby."
    ),
    "SIGKILL at system calls": "A process is killed at a chosen call to the operating system.",
    "three nodes": "In a cluster of three brokers, one or two are stopped, cut off or wiped.",
    "upgrade": (
        "Messages pass between this release and earlier ones, and their database rows are "
        "migrated up and down again."
    ),
}
"""What each kind of fault does. A kind that is missing here is shown by its name alone."""
_PROTECTIONS = {
    "fsync": "Data is written to the disk before it is acknowledged.",
    "inbox": "A service remembers which messages it has handled, and ignores a repeat.",
    "one transaction": "A change and all that must follow from it are saved together.",
    "outbox": "A message is saved together with the change that it reports, and sent afterwards.",
    "publisher confirms": "A message counts as sent only when the broker has confirmed it.",
    "sending again": "The services send again whatever the broker has lost.",
    "synchronous replication": "The standby database has each change before it is acknowledged.",
    "the same Message-ID": "An email that is sent again can be recognised as the same email.",
}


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
    PAGE.write_text(_make_page(rows, _machine()), encoding="utf-8")
    FIGURES.write_text(_figures(rows), encoding="utf-8")
    sys.stdout.write(f"{_table(rows)}\n{CONTROLS}{_controls(rows)}\n")
    return int(bool(status))


def _list_files() -> list[str]:
    """Every file of faults, the longest first."""
    first = [f"tests/faults/test_{name}.py" for name in LONGEST]
    found = {str(path.relative_to(PROJECT)) for path in PROJECT.glob("tests/faults/test_*.py")}
    return [*first, *sorted(found - set(first)), *ELSEWHERE]


def _did_harm(row: Row) -> bool:
    return bool(row.outcome.lost or row.outcome.doubled or row.outcome.stuck)


def _make_page(rows: list[Row], machine: str) -> str:
    """The whole page, for faults that were tried on this commit and machine."""
    tried = [row for row in rows if not row.removed]
    controls = [row for row in rows if row.removed]
    parts = [HEAD, f"Last run: {machine}.\n", _summarise(tried), _describe_kinds(tried)]
    return "\n".join(parts) + CONTROLS + _describe_protections(controls)


def _summarise(tried: list[Row]) -> str:
    """For the page: the total, and each fault that did harm."""
    return "\n".join([
        _line("fault", "times tried", "lost", "doubled", "stuck"), "|---|--:|--:|--:|--:|",
        *(_add_up(row.fault, [row]) for row in tried if _did_harm(row)),
        _add_up(f"all {len(tried)} faults", tried), "",
    ])  # fmt: skip


def _describe_kinds(tried: list[Row]) -> str:
    """For the page: what each kind of fault does, and how many of the faults are of that kind."""
    kinds = Counter(re.split("[:,]", row.fault)[0] for row in tried)
    return "\n".join([
        "## The kinds of fault\n",
        _line("What the test does", "Faults", "Their name in faults.json"), "|---|--:|---|",
        *(_line(_KINDS.get(kind, kind), count, f"`{kind}`") for kind, count in kinds.items()), "",
    ])  # fmt: skip


def _describe_protections(controls: list[Row]) -> str:
    """For the page: what each protection does, and whether the checker noticed its absence."""
    runs = Counter(row.removed for row in controls)
    noticed = Counter(row.removed for row in controls if _did_harm(row))
    lines = [_line("Protection", "What it does", "Runs in which harm was found"), "|---|---|--:|"]
    for name, count in runs.items():
        lines.append(_line(name, _PROTECTIONS.get(name, ""), f"{noticed[name]} of {count}"))
    return "\n".join([*lines, _line("all", "", f"{noticed.total()} of {runs.total()}"), ""])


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
