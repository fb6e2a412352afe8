"""Plays the case on this source and on the last release, and writes its section of the page.

python -m benchmarks.case [--quick] [--figures FILE] [--out FILE]
"""

from __future__ import annotations

import argparse
import json
import shutil
import sys
import tempfile
from collections.abc import Callable, Iterator
from pathlib import Path

from benchmarks.case.measure import make_case, measure_case, measure_floor
from benchmarks.case.papers import LOT_PAGES
from benchmarks.page import PAGE, PROJECT, describe_run, write_section
from benchmarks.speed import release
from benchmarks.speed.report import Row, table

_LOTS = 10
_TEXT = """\
## A whole case

{run}

Eight agencies send {pages:,} pages in {files} files, made from a seed by
`benchmarks/case/papers.py`: typed PDFs, Word files, mail chains and sheets. A tenth is scanned at
200 dpi. A quarter is repeated: forwarded, sent twice, quoted, printed to PDF or scanned again. One
`lockgate run` takes them from upload to five proved bundles. People never pause, take out all that
is proposed, and approve each document for all five recipients. One that would be sent back to the
officer, because its copies differ or the verifier stopped it, is left out of the bundles.

{table}

Each figure is of one run. Times are by the clock; CPU and memory are of all the service's
processes, memory as their proportional set sizes each second. Pages are counted as the workbench
shows them. The floor is tesseract on the scans' own pixels, on all cores, and pdfium's text of the
other pages.
"""

Figures = dict[str, float]


def list_costs(own: Figures, old: Figures) -> Iterator[Row]:
    """What one case cost, beside the release on the same case."""
    for what, key, unit, size, aim in (
        ("first document on the workbench", "first", " s", 1, ""),
        ("all read, decided and submitted", "submitted", " s", 1, ""),
        ("five proved bundles", "whole", " s", 1, "0.5 or less"),
        ("CPU", "cpu", " s", 1, ""),
        ("peak memory", "peak", " MB", 1e6, "below 2,000 MB"),
        (f"pages to look at, of {own['shown']:,.0f}", "to_look_at", " pages", 1, ""),
        ("documents sent back", "sent_back", "", 1, ""),
    ):
        other = f"{release.NAME}: {old[key] / size:,.0f}{unit}"
        ratio = f"{own[key] / old[key]:.2f}" if old[key] else ""
        yield Row(what, f"{own[key] / size:,.0f}{unit}", other, ratio, aim)


def list_ratios(own: Figures, floor: Figures, tenth: Figures | None) -> Iterator[Row]:
    """The case beside its repeats, the floor, and ``tenth``, the same at a tenth of the size."""
    share = f"{own['recognised'] / own['repeated']:.2f}"
    of = f"repeated: {own['repeated']:,.0f}"
    yield Row("repeated pages recognised", f"{own['recognised']:,.0f}", of, share, "0.9 or more")
    for what, key in (("five proved bundles", "whole"), ("CPU", "cpu")):
        yield Row(what, "", f"the floor: {floor[key]:,.0f} s", f"{own[key] / floor[key]:.1f}")
    if tenth:
        other, ratio = (
            f"a tenth of the case: {tenth['whole']:,.0f} s",
            own["whole"] / tenth["whole"],
        )
        yield Row("five proved bundles", "", other, f"{ratio:.1f}", "12 or less")


def main() -> int:
    """Measures, prints the table and writes the section."""
    parser = argparse.ArgumentParser(description="A whole case through the service.")
    parser.add_argument("--quick", action="store_true", help="200 pages in place of 2,000")
    parser.add_argument("--out", type=Path, default=PAGE, help="the page that is written")
    parser.add_argument("--figures", type=Path, help="a JSON file to keep and go on from")
    options = parser.parse_args()
    if why := release.lacks() or (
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

    lots = 1 if options.quick else _LOTS
    run = found.setdefault(f"run {lots}", describe_run(quick=options.quick))
    register, papers = make_case(lots)
    few = papers[: len(papers) // lots]
    tenth = measure("own 1", lambda: measure_case(PROJECT, register, few))
    own = measure(f"own {lots}", lambda: measure_case(PROJECT, register, papers))
    floor = measure(f"floor {lots}", lambda: measure_floor(papers))
    with tempfile.TemporaryDirectory() as folder:
        tree = Path(release.unpacked(Path(folder)))
        old = measure(f"{release.NAME} {lots}", lambda: measure_case(tree, register, papers))
    ratios = list_ratios(own, floor, None if options.quick else tenth)
    lines = table([*list_costs(own, old), *ratios])
    print(lines)
    text = _TEXT.format(run=run, pages=lots * LOT_PAGES, files=len(papers), table=lines)
    write_section(options.out, text)
    return 0


if __name__ == "__main__":
    sys.exit(main())
