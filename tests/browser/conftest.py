"""A running Lockgate to visit."""

import os
from collections.abc import Iterator
from pathlib import Path

import pytest

from tests.installations import Compose, Lockgate, fresh_settings


@pytest.fixture
def lockgate(request: pytest.FixtureRequest, tmp_path: Path) -> Iterator[Lockgate | Compose]:
    """A fresh installation, stopped at the end; with JOURNEYS=compose, containers."""
    if os.environ.get("JOURNEYS") == "compose":
        yield request.getfixturevalue("compose")
        return
    running = Lockgate(fresh_settings(tmp_path / "data"))
    try:
        yield running
    finally:
        running.stop()
