"""What a scanned page costs in the service, beside the last release, and a long scan's memory.

python -m benchmarks.scans [--long | --changed] [--out FILE]
"""

from __future__ import annotations

import argparse
import shutil
import sys
import tempfile
from pathlib import Path

from benchmarks.case.measure import measure_change, measure_scan
from benchmarks.page import PAGE, PROJECT, describe_machine, name_commit, write_section
from benchmarks.speed import release
from benchmarks.speed.release import COMMIT, NAME
from benchmarks.speed.report import Row, table

_PAGES, _CHANGED, _LONG = 10, 100, 300
_RUN = "Measured by `python -m benchmarks.scans{option}` on commit {commit}: {machine}."
_TEXT = """\
## Scans

{run}

A clean scan of {pages} full pages at 200 dpi goes through one `lockgate run`, with tesseract
and without the name model. It is approved for one recipient and then for four more. Figures are CPU
seconds a page, of all the service's processes and the requests that people make, in one run of
each version. A scan of one page goes first, so that starting up is not counted.

{table}
"""
_LONG_TEXT = """\
## A long scan

{run}

The same with {pages} pages. Memory is the proportional set sizes of all the service's processes
each second, and the whole size of their anonymous files.

{table}
"""
_CHANGED_TEXT = """\
## A changed decision

{run}

Five recipients have a scan of {pages} pages. The officer opens it again and draws one box, and the
second reader approves it again.

{table}
"""
_STEPS = (
    ("read, decided and submitted", "read"),
    ("the first recipient", "first"),
    ("each further recipient", "each"),
    ("a page for five recipients", "five"),
)


def compare_with_release() -> list[Row]:
    """Each step's CPU seconds a page, here and in the release."""
    own = measure_scan(PROJECT, _PAGES)
    with tempfile.TemporaryDirectory() as folder:
        old = measure_scan(Path(release.unpacked(Path(folder), COMMIT)), _PAGES)
    return [
        Row(
            what,
            f"{own[key]:.2f} s",
            f"{NAME}: {old[key]:.2f} s",
            f"{own[key] / old[key]:.2f}",
        )
        for what, key in _STEPS
    ]


def measure_long_scan() -> list[Row]:
    """The peak of memory, and the CPU seconds a page."""
    own = measure_scan(PROJECT, _LONG)
    return [
        Row("peak memory", f"{own['peak'] / 1e6:,.0f} MB", "", ""),
        Row(_STEPS[-1][0], f"{own['five']:.2f} s", "", ""),
    ]


def measure_changed_scan() -> list[Row]:
    """The second time beside the first, by the clock and by CPU."""
    own, rows = measure_change(PROJECT, _CHANGED), []
    for what, unit in (("all have it again", ""), ("CPU", " cpu")):
        again, first = own[f"again{unit}"], own[f"first{unit}"]
        for since, other in (("submission", first), ("upload", first + own[f"read{unit}"])):
            beside = f"first, from {since}: {other:,.0f} s"
            rows.append(Row(what, f"{again:,.0f} s", beside, f"{again / other:.2f}"))
    return rows


def main() -> int:
    """Measures, prints the table and writes the section."""
    parser = argparse.ArgumentParser(description="A scan through the service.")
    other = parser.add_mutually_exclusive_group()
    other.add_argument("--long", action="store_true", help=f"the memory of {_LONG} pages")
    other.add_argument("--changed", action="store_true", help=f"one more box on {_CHANGED} pages")
    parser.add_argument("--out", type=Path, default=PAGE, help="the page that is written")
    options = parser.parse_args()
    lacks = release.lacks(COMMIT) or ("" if shutil.which("tesseract") else "tesseract is missing")
    option = " --long" * options.long + " --changed" * options.changed
    if lacks and not option:
        print(f"Scans are not measured, because {lacks}.", file=sys.stderr)
        return 0
    measure, text, pages = {
        "": (compare_with_release, _TEXT, _PAGES),
        " --long": (measure_long_scan, _LONG_TEXT, _LONG),
        " --changed": (measure_changed_scan, _CHANGED_TEXT, _CHANGED),
    }[option]
    run = _RUN.format(option=option, commit=name_commit(), machine=describe_machine())
    lines = table(measure())
    print(lines)
    write_section(options.out, text.format(run=run, pages=pages, table=lines))
    return 0


if __name__ == "__main__":
    sys.exit(main())
