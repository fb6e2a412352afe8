"""docs/benchmarks.md: each benchmark writes its own section, stamped with what it measured."""

from __future__ import annotations

import os
import platform
import re
import shutil
import subprocess
from pathlib import Path

PROJECT = Path(__file__).resolve().parents[1]
PAGE = PROJECT / "docs" / "benchmarks.md"
SECTIONS = (
    "A whole case",
    "Typed PDFs",
    "Decisions and questions",
    "Scans",
    "The name model",
    "Redaction",
    "The workbench during reading",
    "Vault",
)
"""Those of the manual. Other benchmarks print their figures, or write them to another page."""
_HEAD = """\
# Benchmarks

This page shows what Lockgate costs in machine time and in people's work. `make bench` writes it,
so do not edit it. That command also prints further figures, and `QUICK=1` measures on less
material.

Machines differ, so compare figures by their ratios within one section. A ratio is Lockgate's figure
divided by the one beside it, which comes from another program, from the last release, or from the
floor. The floor is the least that the work could cost: only the libraries that read the pages, with
nothing else of Lockgate around them.

*Model-written* material was written by an AI language model, and *model-labelled* means that such a
model, not a person, marked the right answers. [Load](load.md) shows the services under many people,
and the [model card](model-card.md) shows how well names are found.
"""
_DETAILS = re.compile(
    r"^\| (limit:|SHA-256|\w+ a buffer|open a file|log (entries in|written|verified)|consistency"
    r"|presses of Next|page loads|pages shown|documents approved|search, (three|a phrase)"
    r"|all marks and|its marks|a register of|detection, \w+, 60 .*default"
    r"|typed PDF to|the same (with|scan)"
    r"|DOCX|e-mail|scan, read|a typed PDF|a further|a scan of|a workbook|peak memory, |one text of"
    r"|log entries, (1,|one by one,)|inclusion|1 MiB|sealed into a \w+  "
    r"|seal a file(,|.*(Rust|AWS))"
    r"|fsck over|memory beyond|the same words|eight scans|of them|marks undec"
    r"|with the rows|all three, (m|9)).*\n"
    r"|^The rows of editions.*\n|^Rows beside (.+\n)+\n|^The share of each stage.*\n\n(.+\n)+",
    re.MULTILINE,
)
"""Rows that a run prints, but that help nobody to choose or size an installation."""
_MEASURED = ("services", "shared", "benchmarks", "tests", "requirements")


def write_section(page: Path, section: str) -> None:
    """Put a section, which begins with its heading, in its place on the page."""
    before = page.read_text(encoding="utf-8") if page.exists() else ""
    parts = [*re.split(r"^(?=## )", before, flags=re.MULTILINE), section]
    found = {part.partition("\n")[0]: part.rstrip() + "\n" for part in parts}
    names = SECTIONS if page == PAGE else sorted(one[3:] for one in found if one[:3] == "## ")
    kept = [
        _DETAILS.sub("", found[f"## {name}"]).rstrip() + "\n"
        for name in names
        if f"## {name}" in found
    ]
    page.write_text("\n".join([_HEAD, *kept]), encoding="utf-8")


def describe_run(*, quick: bool) -> str:
    """The command, the commit and the machine, as a sentence."""
    command = "make bench QUICK=1" if quick else "make bench"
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
