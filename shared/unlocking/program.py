"""The program that tries passwords on an untrusted file; runs inside the sandbox only."""

from collections.abc import Mapping
from typing import Any

from shared.ports.program import Emit, ProgramRefusal, ProgramSource
from shared.ports.source import BytesSource
from shared.unlocking.client import fingerprint_file
from shared.unlocking.formats import decrypt_file
from shared.unlocking.search import find_protected


def main(request: Mapping[str, Any], source: ProgramSource, emit: Emit) -> None:
    """Emit each protected file's fingerprint, then its unlocked bytes.

    The bytes are empty if it stays locked or the request lists it under ``skip``.
    """
    for file in find_protected(source):
        fingerprint = fingerprint_file(BytesSource(file.read_at(0, file.size)))
        skipped = fingerprint in request["skip"]
        try:
            data = None if skipped else decrypt_file(file, request["passwords"])
        except ProgramRefusal:
            if file is source:
                raise
            data = None  # it stays locked, and does not stop the files beside it
        emit({"protected": fingerprint})
        emit(data or b"")
