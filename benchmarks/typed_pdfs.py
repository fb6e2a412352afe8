"""Typed PDFs through the whole command, beside the last release and Presidio with PyMuPDF.

python -m benchmarks.typed_pdfs [FILE...]

With files of your own, it prints the table and leaves the page as it is.
"""

import ctypes
import os
import subprocess
import sys
import tempfile
from collections.abc import Sequence
from contextlib import suppress
from pathlib import Path
from statistics import median

from benchmarks.case.measure import measure_sharing
from benchmarks.case.papers import Family, _type
from benchmarks.page import PROJECT, describe_run, write_figures
from benchmarks.speed import release
from benchmarks.speed.cost import costing
from benchmarks.speed.release import COMMIT, NAME
from benchmarks.speed.report import format_cells
from services.redaction.domain.register.entries import dump_register

_RUNS = 3
_FEW_PAGES, _MANY_PAGES = 4, 60
_REDACT = ("services.cli", "redact", "--jobs", "1", "--audience", "REVIEWER")
_CHILD_SUBREAPER = 36  # of prctl


def measure_command(tree: Path, words: Sequence[str]) -> tuple[float, int]:
    """The CPU seconds of a module and all that it starts, and the bytes of its PDFs."""
    with tempfile.TemporaryDirectory() as out:
        command = [sys.executable, "-m", *words, "--out", out]
        environment = os.environ | release.choose_rules_alone(tree)
        with costing() as cost, suppress(ChildProcessError):
            subprocess.run(command, cwd=tree, env=environment, check=True, stdout=sys.stderr)
            while True:
                os.wait()
        return cost.seconds, sum(one.stat().st_size for one in Path(out).glob("*.pdf"))


def measure_page(tree: Path, short: Sequence[str], long: Sequence[str]) -> float:
    """Return the CPU seconds of each page that the long command has more than the short one."""
    (few, _), (many, _) = measure_command(tree, short), measure_command(tree, long)
    return (many - few) / (_MANY_PAGES - _FEW_PAGES)


def measure_prose(earlier: Path, register: Path) -> str:
    """Return the table of what a page of plain typed prose costs, beside the last release."""
    pages, commands = Family().write_pages(_MANY_PAGES), []
    for count in (_FEW_PAGES, _MANY_PAGES):
        file = register.with_name(f"prose-{count}.pdf")
        file.write_bytes(_type(pages[:count]).content)
        commands.append([*_REDACT, "--register", str(register), str(file)])
    turns = [
        (measure_page(PROJECT, *commands), measure_page(earlier, *commands)) for _ in range(_RUNS)
    ]
    milliseconds = [f"{1000 * median(seconds):.0f} ms" for seconds in zip(*turns, strict=True)]
    ratio = median(own / old for own, old in turns)
    return format_cells(
        [
            ("CPU", "Lockgate", f"Lockgate {NAME}", "ratio"),
            ("a page of plain prose", *milliseconds, f"{ratio:.2f}"),
        ]
    )


def measure_site(family: Family, earlier: Path) -> str:
    """The table of what four PDFs cost a running site, beside the last release."""
    papers = [_type(family.write_pages(pages), headed=True) for pages in (1, 4, 4, 4, 4)]
    own, old = (measure_sharing(tree, family.register, papers) for tree in (PROJECT, earlier))
    cells = [("CPU", "Lockgate", f"Lockgate {NAME}", "ratio")]
    for what, key in (
        ("until submission", "before"),
        ("after submission", "after"),
        ("all", "cpu"),
    ):
        cells.append((what, f"{own[key]:.1f} s", f"{old[key]:.1f} s", f"{own[key] / old[key]:.2f}"))
    return format_cells(cells)


def main() -> None:
    """Measures, prints the table and writes the figures."""
    if why := release.lacks(COMMIT):
        print(f"Typed PDFs are not measured, because {why}.", file=sys.stderr)
        return
    ctypes.CDLL(None).prctl(_CHILD_SUBREAPER, 1, 0, 0, 0)  # servers end after their command
    family, files = Family(), [Path(one).resolve() for one in sys.argv[1:]]
    with tempfile.TemporaryDirectory() as folder:
        (register := Path(folder, "register.json")).write_text(dump_register(family.register))
        for number in range(0 if files else 4):
            files.append(Path(folder, f"{number}.pdf"))
            files[-1].write_bytes(_type(family.write_pages(4), headed=True).content)
        given = ["--register", str(register), *map(str, files)]
        redact = [*_REDACT, *given]
        earlier = Path(release.unpacked(Path(folder), COMMIT))
        commands = {
            "Lockgate": (PROJECT, redact),
            f"Lockgate {NAME}": (earlier, redact),
            "Presidio with PyMuPDF": (PROJECT, ["benchmarks.speed.presidio_pdfs", *given]),
        }
        turns = [[measure_command(*one) for one in commands.values()] for _ in range(_RUNS)]
        prose = "" if sys.argv[1:] else measure_prose(earlier, register)
        sharing = "" if sys.argv[1:] else measure_site(family, earlier)
    cells = [("program", "CPU", "Lockgate's CPU divided by this", "size of the copies")]
    for at, name in enumerate(commands):
        seconds = median(turn[at][0] for turn in turns)
        ratio = median(turn[0][0] / turn[at][0] for turn in turns)
        cells.append((name, f"{seconds:.1f} s", f"{ratio:.2f}", f"{turns[0][at][1] / 1e3:,.0f} kB"))
    print(table := format_cells(cells))
    if not sys.argv[1:]:
        print(f"Through a site with the name model, for five recipients:\n{sharing}")
        print(prose)
        write_figures("typed_pdfs", describe_run("typed_pdfs"), table)
        write_figures("typed_prose", describe_run("typed_pdfs"), prose)


if __name__ == "__main__":
    main()
