"""Plays the case on this source and on the last release, and writes its figures to the page.

python -m benchmarks.case [--quick] [--figures FILE] [--out FILE] [--keep FOLDER]
"""

import argparse
import json
import shutil
import sys
import tempfile
from collections.abc import Callable, Iterator
from pathlib import Path

from benchmarks.case.finished import format_seconds, time_finished_case
from benchmarks.case.floor import measure_floor
from benchmarks.case.measure import WAIT, make_case, measure_case
from benchmarks.case.papers import LOT_PAGES
from benchmarks.page import PAGE, PROJECT, describe_run, write_figures
from benchmarks.speed import release
from benchmarks.speed.release import COMMIT, NAME
from benchmarks.speed.report import Row, table

_LOTS = 10
_SLOWEST_SHOWN = 3
_TENTH = "a tenth of the case"

Figures = dict[str, float]


def list_costs(own: Figures, old: Figures) -> Iterator[Row]:
    """What one case cost, beside the release on the same case."""
    for what, key, unit, size in (
        ("first document on the workbench", "first", " s", 1),
        ("all submitted", "submitted", " s", 1),
        ("all downloaded", "whole", " s", 1),
        ("CPU after submission", "after", " s", 1),
        ("CPU", "cpu", " s", 1),
        ("peak memory", "peak", " MB", 1e6),
        ("slowest request", "slowest", " ms", 1e-3),
        ("documents sent back", "sent_back", "", 1),
    ):
        other = f"{NAME}: {old[key] / size:,.0f}{unit}"
        ratio = f"{own[key] / old[key]:.2f}" if old[key] else ""
        yield Row(what, f"{own[key] / size:,.0f}{unit}", other, ratio)


def list_ratios(own: Figures, name: str, other: Figures) -> Iterator[Row]:
    """The time and the CPU of the whole case beside those of something else."""
    for what, key in (("all downloaded", "whole"), ("CPU", "cpu")):
        beside = f"{name}: {other[key]:,.0f} s"
        yield Row(what, f"{own[key]:,.0f} s", beside, f"{own[key] / other[key]:.2f}")


def describe_large(own: Figures, tenth: Figures) -> str:
    """The paragraph and the table of the case at ten times the size."""
    peak = Row("peak memory", f"{own['peak'] / 1e6:,.0f} MB", "", "")
    rows = table([*list_ratios(own, _TENTH, tenth), peak, *list_slowest_requests(own, tenth)])
    return f"The same with {_LOTS * LOT_PAGES:,} pages, and its slowest requests:\n\n{rows}"


def list_slowest_requests(own: Figures, tenth: Figures) -> Iterator[Row]:
    """The routes that people waited longest for, beside the same routes in the smaller case."""
    waits = sorted((name for name in own if name.startswith(WAIT)), key=own.__getitem__)
    for name in reversed(waits[-_SLOWEST_SHOWN:]):
        beside = f"{_TENTH}: {tenth[name]:.1f} s" if name in tenth else ""
        ratio = f"{own[name] / tenth[name]:.2f}" if name in tenth else ""
        yield Row(f"`{name.removeprefix(WAIT)}`", f"{own[name]:.1f} s", beside, ratio)


def _time_kept(data: Path) -> Figures:
    """Time a finished case. A run that goes on from kept figures may no longer have its folder."""
    return time_finished_case(data) if data.exists() else {}


def main() -> int:
    """Measures, prints the table and writes the figures."""
    parser = argparse.ArgumentParser(description="A whole case through the service.")
    parser.add_argument("--quick", action="store_true", help="without the case of 2,000 pages")
    parser.add_argument("--out", type=Path, default=PAGE, help="the page that is written")
    parser.add_argument("--figures", type=Path, help="a JSON file to keep and go on from")
    parser.add_argument("--keep", type=Path, help="where to keep the data folders small and large")
    options = parser.parse_args()
    if why := release.lacks(COMMIT) or (
        "" if shutil.which("tesseract") else "tesseract is not installed"
    ):
        print(f"The case is not measured, because {why}.", file=sys.stderr)
        return 0
    kept = options.figures
    found = json.loads(kept.read_text(encoding="utf-8")) if kept and kept.exists() else {}

    def measure(name: str, work: Callable[[], Figures]) -> Figures:
        if name not in found:
            found[name] = work()
            print(name, found[name], file=sys.stderr, flush=True)
            if kept:
                kept.write_text(json.dumps(found), encoding="utf-8")
        return dict(found[name])

    run = found.setdefault("run", describe_run("case", quick=options.quick))
    register, papers = make_case(1, faxes=True)
    floor = measure("floor", lambda: measure_floor(papers))
    with tempfile.TemporaryDirectory(prefix="lockgate-case-") as temporary:
        scratch = Path(temporary)
        folder = options.keep.resolve() if options.keep else scratch
        own = measure("own", lambda: measure_case(PROJECT, folder / "small", register, papers))
        waits = {f"{LOT_PAGES} pages": measure("own waits", lambda: _time_kept(folder / "small"))}
        old = measure(
            NAME,
            lambda: measure_case(
                Path(release.unpacked(scratch, COMMIT)), scratch / "release", register, papers
            ),
        )
        paragraphs = [run, table([*list_costs(own, old), *list_ratios(own, "the floor", floor)])]
        if not options.quick:
            data = folder / "large"
            large = measure(
                "large", lambda: measure_case(PROJECT, data, *make_case(_LOTS, faxes=True))
            )
            paragraphs.append(describe_large(large, own))
            waits[f"{_LOTS * LOT_PAGES:,} pages"] = measure("large waits", lambda: _time_kept(data))
    print(*paragraphs, format_seconds(waits), sep="\n\n")
    write_figures("case", *paragraphs, page=options.out)
    write_figures("case_waits", run, format_seconds(waits), page=options.out)
    return 0


if __name__ == "__main__":
    sys.exit(main())
