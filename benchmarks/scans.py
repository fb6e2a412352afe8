"""What a scanned page costs in the service, beside the last release, and a long scan's memory.

python -m benchmarks.scans [--long | --changed] [--out FILE]

With --long, memory is the proportional set sizes of all the service's processes each second, and
the whole size of their anonymous files. With --changed, five recipients have a scan, the officer
opens it again and draws one box, and the second reader approves it again. Neither writes the page.
"""

import argparse
import shutil
import sys
import tempfile
from pathlib import Path

from benchmarks.case.measure import measure_change, measure_scan
from benchmarks.page import PAGE, PROJECT, describe_run, write_figures
from benchmarks.speed import release
from benchmarks.speed.release import COMMIT, NAME
from benchmarks.speed.report import Row, table

_PAGES, _CHANGED, _LONG = 10, 100, 300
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
    """Measures, prints the table and writes the figures."""
    parser = argparse.ArgumentParser(description="A scan through the service.")
    other = parser.add_mutually_exclusive_group()
    other.add_argument("--long", action="store_true", help=f"the memory of {_LONG} pages")
    other.add_argument("--changed", action="store_true", help=f"one more box on {_CHANGED} pages")
    parser.add_argument("--out", type=Path, default=PAGE, help="the page that is written")
    options = parser.parse_args()
    if options.long or options.changed:
        print(table(measure_long_scan() if options.long else measure_changed_scan()))
        return 0
    lacks = release.lacks(COMMIT) or ("" if shutil.which("tesseract") else "tesseract is missing")
    if lacks:
        print(f"Scans are not measured, because {lacks}.", file=sys.stderr)
        return 0
    run = describe_run("scans")
    lines = table(compare_with_release())
    print(lines)
    write_figures("scans", run, lines, page=options.out)
    return 0


if __name__ == "__main__":
    sys.exit(main())
