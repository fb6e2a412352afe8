"""The gate runs every test that SECURITY.md gives as evidence, and `make test` some of each."""

import re
import subprocess
import sys
from pathlib import Path

from shared.contracts.events import SERVICES
from tests.tiers import IN_MAKE_TEST

PROJECT = Path(__file__).resolve().parents[2]
CONTROL = "tests/security/test_brute_force.py::test_ten_thousand_guesses_are_judged_ten_times"
"""A test outside the gate, which the check must find."""


def test_the_gate_runs_every_test_that_the_security_page_cites() -> None:
    """Each cited folder, file or test exists, and the Makefile's selection leaves none of it out."""
    cited = set(re.findall(r"\btests/[\w/]+(?:\.py(?:::\w+)?)?", read("SECURITY.md")))
    assert cited
    assert not CONTROL.startswith(tuple(cited))
    (gate,) = re.findall(r"^IN_GATE := (.+)$", read("Makefile"), re.MULTILINE)
    assert list_tests(f"not ({gate}) or skip", CONTROL, *cited) == [CONTROL]


def test_make_test_tries_every_service_and_guarantee() -> None:
    """All that it lists is there, and each guarantee has a cited test that it really runs."""
    assert [one for one in IN_MAKE_TEST if not (PROJECT / one).exists()] == []
    for service in SERVICES:
        assert any(one.startswith(f"tests/unit/{service}/") for one in IN_MAKE_TEST), service
    rows = re.findall(r"^\| (P\d+) \|(.*)", read("SECURITY.md"), re.MULTILINE)
    cited = {name: tuple(re.findall(r"`(tests/\S+)`", row)) for name, row in rows}
    files = [one for some in cited.values() for one in some if one.startswith(IN_MAKE_TEST)]
    run = list_tests("not (gate or long or skip)", *files)
    tried = [name for name, some in cited.items() if any(one.startswith(some) for one in run)]
    assert tried == [f"P{number}" for number in range(1, 11)]


def list_tests(marked: str, *places: str) -> list[str]:
    """The ids of the tests in these places that ``-m`` chooses."""
    done = subprocess.run(
        [sys.executable, "-m", "pytest", "--collect-only", "-q", "-m", marked, *places],
        cwd=PROJECT, capture_output=True, text=True, check=False,
    )  # fmt: skip
    assert done.returncode == 0, done.stdout + done.stderr
    return [line for line in done.stdout.splitlines() if "::" in line]


def read(name: str) -> str:
    """The text of a file at the top of the project."""
    return (PROJECT / name).read_text(encoding="utf-8")
