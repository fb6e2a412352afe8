"""The real sandbox, because a reader that only works outside it does not work."""

import pytest

from services.redaction.readers.host.client import ReadResult, read_document
from shared.ports.source import BytesSource
from tests.build_once import SANDBOX


@pytest.fixture
def sandbox():
    """A sandbox of real processes."""
    return SANDBOX


@pytest.fixture
def read(sandbox):
    """Read bytes and answer the result."""

    def reader(data: bytes, *, ocr: bool = False, hint: str = "") -> ReadResult:
        return read_document(sandbox, BytesSource(data), ocr=ocr, hint=hint)

    return reader
