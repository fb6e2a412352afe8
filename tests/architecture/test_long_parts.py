"""Every long test is in exactly one part of `make test-long`."""

import subprocess
import sys
from collections import Counter
from pathlib import Path

from tests.builders.project import PROJECT
from tests.long_parts import PARTS, find_part

BEGINNINGS = [beginning for beginnings in PARTS.values() for beginning in beginnings]
TWO_TESTS = """
import pytest

@pytest.mark.long
def test_long(): ...

def test_short(): ...
"""


def collect(folder: Path, files: list[str], *options: str) -> subprocess.CompletedProcess[str]:
    """Collect a made-up project in which each file has a long and a short test."""
    (folder / "pytest.ini").write_text("[pytest]\nmarkers =\n  long\n  gate\n")
    for name in files:
        (folder / name).parent.mkdir(parents=True, exist_ok=True)
        (folder / name).write_text(TWO_TESTS)
    command = [sys.executable, "-m", "pytest", "-p", "tests.tiers", "--collect-only", "-q"]
    return subprocess.run(
        [*command, *options, str(folder)], cwd=PROJECT, capture_output=True, text=True, check=False
    )


def test_no_two_parts_name_the_same_tests() -> None:
    """With that, the longest beginning that fits a test belongs to one part only."""
    assert [beginning for beginning, count in Counter(BEGINNINGS).items() if count > 1] == []


def test_the_parts_name_only_files_and_tests_that_exist() -> None:
    """A renamed test would otherwise fall to its folder's part, and make that too long."""
    for beginning in BEGINNINGS:
        path, _, test = beginning.partition("::")
        assert (PROJECT / path).exists(), beginning
        if test:
            function = test.partition("[")[0]
            assert f"def {function}(" in (PROJECT / path).read_text(encoding="utf-8"), beginning


def test_a_test_belongs_to_the_part_that_names_it_most_closely() -> None:
    """Its folder's part takes it only if no other does."""
    assert find_part("tests/security/test_leak_vectors.py::test_new") == "leak-vectors"
    assert find_part("tests/security/test_new.py::test_new") == "security"


def test_a_part_runs_its_own_long_tests_and_no_others(tmp_path: Path) -> None:
    """It leaves out short tests, other folders, and a file that another part names."""
    files = [
        "tests/security/test_new.py",
        "tests/security/test_leak_vectors.py",
        "tests/unit/test_other.py",
    ]
    done = collect(tmp_path, files, "--part", "security")
    chosen = [line for line in done.stdout.splitlines() if "::" in line]
    assert chosen == ["tests/security/test_new.py::test_long"], done.stdout + done.stderr


def test_a_long_test_in_no_part_fails_the_gate(tmp_path: Path) -> None:
    """It does so although the gate would not run it."""
    done = collect(tmp_path, ["tests/new_folder/test_new.py"], "-m", "not long")
    assert done.returncode != 0
    assert "This long test is in no part" in done.stdout
