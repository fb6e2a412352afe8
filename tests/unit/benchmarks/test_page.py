"""The page of measurements: a run replaces its own figures, and nothing else."""

import json
import re
from pathlib import Path

import pytest

from benchmarks.load import report as load
from benchmarks.page import PAGE, PROJECT, write_figures
from tests.faults.__main__ import FIGURES, describe_faults
from tests.faults.frame import Outcome, Row, read_rows, write_rows

END = "<!-- end of figures -->"
NAMES = re.findall(r"<!-- figures: (\w+) -->", PAGE.read_text(encoding="utf-8"))


@pytest.mark.parametrize("name", NAMES)
def test_a_run_replaces_only_its_own_figures(name: str, tmp_path: Path) -> None:
    """Every other character of the real page stays as it was."""
    text = PAGE.read_text(encoding="utf-8")
    page = tmp_path / "page.md"
    page.write_text(text, encoding="utf-8")
    write_figures(name, "an earlier run", page=page)
    write_figures(name, "a run", "a table", page=page)
    start = text.index(f"<!-- figures: {name} -->")
    end = text.index(END, start)
    block = f"<!-- figures: {name} -->\n\na run\n\na table\n\n"
    assert page.read_text(encoding="utf-8") == text[:start] + block + text[end:]


def test_each_block_of_the_page_has_one_writer() -> None:
    """No block is left without a command, and no command writes a block that the page lacks."""
    sources = [*PROJECT.glob("benchmarks/**/*.py"), PROJECT / "tests/faults/__main__.py"]
    code = "".join(path.read_text(encoding="utf-8") for path in sources)
    assert sorted(re.findall(r'write_figures\(\s*"(\w+)"', code)) == sorted(NAMES)


def test_a_page_without_the_block_gets_it_at_its_end(tmp_path: Path) -> None:
    """The figures of a long run are not lost."""
    page = tmp_path / "page.md"
    page.write_text("# Notes\n")
    write_figures("scans", "a table", page=page)
    assert page.read_text() == f"# Notes\n\n<!-- figures: scans -->\n\na table\n\n{END}\n"


@pytest.mark.parametrize("rest", ["", f"<!-- figures: load -->\n{END}\n"])
def test_a_block_without_its_end_is_refused(rest: str, tmp_path: Path) -> None:
    """The text after it would otherwise be overwritten."""
    page = tmp_path / "page.md"
    text = f"<!-- figures: scans -->\nold\n\n## A method\n{rest}"
    page.write_text(text)
    with pytest.raises(ValueError, match="after the figures of scans"):
        write_figures("scans", "new", page=page)
    assert page.read_text() == text


def test_the_page_agrees_with_the_kept_figures(tmp_path: Path) -> None:
    """The tables of load and faults are those that load.json and faults.json give."""
    text = PAGE.read_text(encoding="utf-8")
    scenarios = json.loads((PROJECT / "docs/load.json").read_text(encoding="utf-8"))
    assert load.tabulate(scenarios) in text
    faults = json.loads(FIGURES.read_text(encoding="utf-8"))
    write_rows(tmp_path, faults["rows"])
    assert "\n\n".join(describe_faults(read_rows(tmp_path), faults["machine"])) in text


def test_harm_and_an_unnoticed_control_are_named() -> None:
    """Neither disappears into a total."""
    rows = [
        Row("a full disk", "", Outcome(tried=3, lost=1), 1.0),
        Row("a killed worker", "", Outcome(tried=2), 1.0),
        Row("a killed worker", "", Outcome(tried=2), 1.0, removed="outbox"),
    ]
    _run, table, controls = describe_faults(rows, "commit 0123abcd")
    assert table.endswith("| a full disk | 3 | 1 | 0 | 0 |\n| all 2 faults | 5 | 1 | 0 | 0 |")
    assert controls.endswith("in 0 of 1 runs. It found none without these: outbox.")
