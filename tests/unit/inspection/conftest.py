"""The real sandbox around the inspector."""

import pytest

from services.intake.inspection.client import Inspection, inspect
from services.intake.inspection.names import known_ending
from shared.ports.source import BytesSource
from tests.build_once import SANDBOX


@pytest.fixture
def look():
    """Inspect bytes under a name."""

    def inspector(data: bytes, name: str) -> Inspection:
        return inspect(SANDBOX, BytesSource(data), known_ending(name))

    return inspector
