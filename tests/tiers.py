"""Which command runs a test: `make test`, `make gate` (marked `gate`) or `make test-long` (`long`)."""

from __future__ import annotations

from collections.abc import Iterator

import pytest

from tests.servers import mark_needs

LEAK_VECTORS = "tests/security/test_leak_vectors.py"
"""Its cases carry their own marks."""
IN_MAKE_TEST = ("tests/architecture/", "tests/unit/", LEAK_VECTORS)
"""Tests elsewhere, those that need a server, and slow ones that use a program are marked `gate`."""
LONGEST = "tests/security/canary/test_canary.py"
"""The file of the longest test in the gate."""


def pytest_itemcollected(item: pytest.Item) -> None:
    """Mark the test before ``-m`` chooses."""
    mark_needs(item)
    marks = {one.name for one in item.iter_markers()}
    # CI would run such a test twice: without the programs, and with them.
    costly = marks >= {"outside", "slow"} and not item.nodeid.startswith(LEAK_VECTORS)
    if "server" in marks or costly or not item.nodeid.startswith(IN_MAKE_TEST):
        item.add_marker(pytest.mark.gate)


def pytest_collection_modifyitems(items: list[pytest.Item]) -> None:
    """Start the longest test first, or it runs alone at the end while the other workers wait."""
    items.sort(key=lambda item: not item.nodeid.startswith(LONGEST))


@pytest.hookimpl(wrapper=True)
def pytest_runtest_makereport(item: pytest.Item) -> Iterator[None]:
    """Fail a skip in `make test` unless CI runs that test again with every program installed."""
    report = yield
    again = any(item.get_closest_marker(name) for name in ("outside", "gate", "long"))
    if report.skipped and not again and not hasattr(report, "wasxfail"):
        report.outcome = "failed"
        report.longrepr = f"{report.longrepr[2]}. Mark the test `outside`, or CI never runs it."
    return report
