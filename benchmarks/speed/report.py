"""The table of a run, and the part of it that the page keeps."""

import shutil
import subprocess
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from importlib.metadata import version
from typing import Any

from benchmarks.page import describe_run
from benchmarks.speed.jobs import AUDIENCES, KINDS, RELEASE, STAGES
from benchmarks.speed.release import COMMIT

Results = dict[str, dict[str, Any]]
_HEADS = ("what", "Lockgate", "compared with", "ratio")
_MIB = 1 << 20
_LIBRARIES = ("presidio-analyzer", "spacy", "pypdfium2", "typst", "pyahocorasick")
_NOTES = f"""
The rows of editions run without OCR unless they name it.
Rows beside {RELEASE} (commit {COMMIT}) use tesseract and 16 entries. A further letter is the mean
of the PDFs after the first, from bytes to certificate. Bare tesseract reads the scan at 200 dpi.
The workbook has six columns; its memory is the largest process's peak.
"""


@dataclass(frozen=True, slots=True)
class Row:
    """One line of the table."""

    what: str
    own: str
    other: str = ""
    ratio: str = ""

    def cells(self) -> tuple[str, ...]:
        """The line's cells in order."""
        return (self.what, self.own, self.other, self.ratio)


def rows(results: Results) -> list[Row]:
    """Every line that the results allow; what was not measured is left out."""
    parts = (_detection, _growth, _quality, _documents, _pages, _casework, _limits, _memory)
    return [row for part in parts for row in part(_given(results))]


def not_measured(results: Results) -> Iterator[str]:
    """A sentence for each thing that the machine lacked, with the jobs that needed it."""
    for why in dict.fromkeys(one["lacks"] for one in results.values() if "lacks" in one):
        names = ", ".join(name for name, one in results.items() if one.get("lacks") == why)
        yield f"Not measured, because {why}: {names}."


def _given(results: Results) -> Results:
    return {name: one for name, one in results.items() if "lacks" not in one}


def table(lines: list[Row]) -> str:
    """The lines as a table for a terminal, which is Markdown as well."""
    return format_cells([_HEADS, *(line.cells() for line in lines)])


def format_cells(cells: Sequence[Sequence[str]]) -> str:
    """Rows of cells as a Markdown table with aligned columns; the first row is the heading."""
    wide = [max(len(row[at]) for row in cells) for at in range(len(cells[0]))]
    shown = [
        "| " + " | ".join(cell.ljust(size) for cell, size in zip(row, wide, strict=True)) + " |"
        for row in cells
    ]
    rule = "|" + "|".join("-" * (size + 2) for size in wide) + "|"
    return "\n".join([shown[0], rule, *shown[1:]])


def _detection(results: Results) -> Iterator[Row]:
    for kind in KINDS:
        own = results.get(f"lockgate {kind}")
        for which in ("uk", "default"):
            peer = results.get(f"presidio {which} {kind}")
            if own and peer:
                yield Row(
                    f"detection, {kind}, 60 entries",
                    f"{own['rate']:,.0f} characters/s",
                    f"Presidio {which}, {peer['recognisers']:.0f} recognisers: {peer['rate']:,.0f}",
                    f"{own['rate'] / peer['rate']:.2f}",
                )


def _growth(results: Results) -> Iterator[Row]:
    few, many = results.get("register 10"), results.get("register 1000")
    if few and many:
        yield Row(
            "detection, notes, 1,000 entries",
            f"{many['rate']:,.0f} characters/s",
            f"10 entries: {few['rate']:,.0f}",
            f"{few['rate'] / many['rate']:.2f} times the cost",
        )
        yield Row(
            "a register of 1,000 entries made ready, once a process",
            f"{many['ready']:.2f} s",
            f"10 entries: {few['ready']:.2f} s",
        )
    small, large = results.get("text small"), results.get("text large")
    if small and large:
        times = round(large["seconds"] * large["rate"] / (small["seconds"] * small["rate"]))
        yield Row(
            f"one text of {large['seconds'] * large['rate'] / 1e6:.1f} million characters",
            f"{large['rate']:,.0f} characters/s",
            f"a text 1/{times} of that: {small['rate']:,.0f}",
            f"{small['rate'] / large['rate']:.2f} times the cost a character",
        )


def _quality(results: Results) -> Iterator[Row]:
    names = {
        "register": "register values found", "direct": "other direct identifiers found",
        "quasi": "quasi-identifiers found", "keep": "must-keep phrases kept",
    }  # fmt: skip
    held_out, tuned = results.get("quality sealed", {}), results.get("quality open", {})
    for group, share in (held_out or tuned).items():
        what = f"UK case files, {'held-out' if held_out else 'open'} half: {names[group]}"
        other = f"open half: {tuned[group]:.4f}" if held_out and tuned else ""
        yield Row(what, f"{share:.4f}", other)
    for what, figure in results.get("quality tab", {}).items():
        yield Row(f"court judgments: {what}", f"{figure:.4f}")


def _documents(results: Results) -> Iterator[Row]:
    for name, what in (
        ("pdf text", "typed PDF to text edition, verified"),
        ("pdf text ocr", "the same with OCR"),
        ("pdf page", "typed PDF to page edition at 150 dpi, verified"),
        ("pdf page ocr", "the same with OCR"),
    ):
        if one := results.get(name):
            yield Row(f"{what}, {one['pages']:.0f} pages", f"{one['rate']:.1f} pages/s")
    for name, what in (("docx", "DOCX, {} pages"), ("eml", "e-mail, {} attachments")):
        if one := results.get(name):
            own = f"{one['seconds']:.2f} s ({one['state']}, files: {one['files']:.0f})"
            yield Row(f"{what}, to certificate".format(int(one["asked"])), own)


def _pages(results: Results) -> Iterator[Row]:
    one, bare = results.get("scan"), results.get("bare")
    if one and bare:
        each = {key: one[key] / one["pages"] for key in ("read", "build", "verify")}
        each["bare"] = bare["bare"] / bare["pages"]
        yield Row(
            "scan, read with OCR",
            f"{each['read']:.2f} s a page",
            f"bare tesseract: {each['bare']:.2f}",
            f"{each['bare'] / each['read']:.2f}",
        )


def _casework(results: Results) -> Iterator[Row]:
    for name, what in (
        ("case first", "a typed PDF of four pages, the whole command"),
        ("case letter", "a further two-page letter"),
        ("case recipient", "a further recipient of that letter"),
        ("case scan", "a scan of four pages, the whole command"),
    ):
        if one := results.get(name):
            old = results.get(f"{name} {RELEASE}")
            beside = ("", "")
            if old:
                beside = f"{RELEASE}: {old['each']:.2f} s", _times(one["each"], old["each"])
            yield Row(what, f"{one['each']:.2f} s", *beside)
    one, bare = results.get("case scan"), results.get("case scan bare")
    if one and bare:
        other = f"bare tesseract: {bare['bare']:.2f} s"
        yield Row("the same scan", "", other, _times(one["each"], bare["bare"]))
    if one := results.get("case jobs"):
        yield Row(
            f"eight scans of two pages on {one['cores']:.0f} cores",
            f"{one['all']:.1f} s",
            f"`--jobs 1`: {one['one']:.1f} s",
            f"{one['one'] / one['all']:.2f} times as fast",
        )
    for audience, made in AUDIENCES.items():
        if one := results.get(f"case workbook {audience}"):
            old = results.get(f"case workbook {audience} {RELEASE}")
            other = f"{RELEASE}: {_fate(old)}" if old else ""
            what = f"a workbook of {one['rows']:,.0f} rows to {made}"
            yield Row(what, _fate(one), other)


def _times(own: float, other: float) -> str:
    return f"{own / other:.2f} times the cost"


def _fate(one: dict[str, Any]) -> str:
    return f"{one['state']}, {one['peak'] / 1e6:,.0f} MB, {one['seconds']:.0f} s"


def _limits(results: Results) -> Iterator[Row]:
    for name, what in (
        ("limit extraction", "limit: pypdfium2, extraction alone"),
        ("limit rendering", "limit: pypdfium2, rendering alone at 150 dpi"),
    ):
        if one := results.get(name):
            yield Row(what, "", f"{one['each'] * 1000:.1f} ms a page, {one['rate']:.0f} pages/s")


def _memory(results: Results) -> Iterator[Row]:
    for name, what in (
        ("pdf text", "peak memory, text edition"),
        ("pdf long", "peak memory, text edition"),
        ("pdf page", "peak memory, page edition"),
        ("pdf page long", "peak memory, page edition"),
        ("scan", "peak memory, scan"),
    ):
        if one := results.get(name):
            own = f"{one['peak'] / _MIB:.0f} MiB"
            pages = "1 page" if one["pages"] == 1 else f"{one['pages']:.0f} pages"
            yield Row(f"{what}, {pages}", own)


def describe_quality(results: Results, *, quick: bool) -> list[str]:
    """Return the page's paragraphs on how many identifiers the rules find."""
    return [describe_run("bench", quick=quick), table(list(_quality(_given(results))))]


def describe_speed(results: Results, *, quick: bool) -> list[str]:
    """Return the page's paragraphs on how fast the rules are, beside Presidio's British ones."""
    shown = [
        row
        for row in rows(results)
        if row.what.startswith("detection") and "Presidio default" not in row.other
    ]
    return [f"{describe_run('bench', quick=quick)} Libraries: {libraries()}.", table(shown)]


def describe_everything(results: Results) -> str:
    """Return all that a run measured, for the terminal."""
    lines = [table(rows(results)), _NOTES, *not_measured(results), *_shares(_given(results))]
    return "\n".join(lines)


def _shares(results: Results) -> Iterator[str]:
    yield from ("The share of each stage in the CPU seconds of a PDF:", "")
    yield "| edition | pages | " + " | ".join(STAGES) + " |"
    yield "|---|---|" + "---|" * len(STAGES)
    for name, what in (
        ("pdf text", "text"),
        ("pdf text ocr", "text with OCR"),
        ("pdf page", "page"),
        ("pdf page ocr", "page with OCR"),
        ("scan", "scan"),
    ):
        if one := results.get(name):
            total = sum(one.get(stage, 0.0) for stage in STAGES)
            cells = [f"{one[stage] / total:.0%}" if stage in one else "" for stage in STAGES]
            yield f"| {what} | {one['pages']:.0f} | " + " | ".join(cells) + " |"
    yield ""


def libraries() -> str:
    """Versions of what is compared and of what does the work."""
    return ", ".join([*(f"{name} {version(name)}" for name in _LIBRARIES), engine()])


def engine() -> str:
    """The OCR engine by name and version."""
    found = shutil.which("tesseract")
    if found is None:
        return "no OCR engine"
    shown = subprocess.run([found, "--version"], capture_output=True, text=True, check=True)
    return (shown.stdout or shown.stderr).splitlines()[0].strip()
