"""The one way in which measured figures reach docs/measurements.md.

The page's explanations are edited on the page. Each command's figures stand in a block between two
comments, and a run replaces only that block.
"""

import os
import platform
import shutil
import subprocess
from pathlib import Path

PROJECT = Path(__file__).resolve().parents[1]
PAGE = PROJECT / "docs" / "measurements.md"
_END = "<!-- end of figures -->"
_MEASURED = ("services", "shared", "benchmarks", "tests", "requirements")


def write_figures(name: str, *paragraphs: str, page: Path = PAGE) -> None:
    """Replace the page's block of that name with these paragraphs, and change nothing else.

    A page that has no such block gets one at its end, so that a long run is never lost.
    Raises ValueError, and leaves the page as it is, if the block has lost its closing comment.
    """
    start = f"<!-- figures: {name} -->"
    text = page.read_text(encoding="utf-8") if page.exists() else ""
    if start not in text:
        text += f"\n{start}\n{_END}\n"
    before, _, rest = text.partition(start)
    old_figures, end, after = rest.partition(_END)
    if not end or "<!-- figures:" in old_figures:
        raise ValueError(f"In {page.name}, put the line {_END} after the figures of {name}.")
    block = "\n\n".join([start, *paragraphs, _END])
    page.write_text(before + block + after, encoding="utf-8")


def describe_run(module: str, *, quick: bool = False) -> str:
    """Return a sentence with the command of a benchmark, the commit and the machine."""
    command = f"python -m benchmarks.{module}" + (" --quick" if quick else "")
    return f"Measured by `{command}` on commit {name_commit()}: {describe_machine()}."


def name_commit() -> str:
    """The commit that is checked out, and whether its code was changed since."""
    if shutil.which("git") is None:
        return "unknown"
    commit, changed = (
        subprocess.run(["git", *asked], cwd=PROJECT, capture_output=True, text=True, check=False)
        for asked in (("rev-parse", "--short=8", "HEAD"), ("status", "--porcelain", *_MEASURED))
    )
    return (commit.stdout.strip() or "unknown") + (" with changes" if changed.stdout else "")


def describe_machine() -> str:
    """The machine in words that tell nothing about whose it is."""
    system = platform.freedesktop_os_release()["PRETTY_NAME"]
    return f"{os.cpu_count()} virtual cores, {system}, Python {platform.python_version()}"
