"""The trusted side of unlocking. Passwords go to the sandbox over its socket, and nowhere else.

A container is never rewritten around a protected file. Each protected file gets an unlocked copy,
found by the fingerprint of its protected bytes, and the copy is as untrusted as the file.
"""

import re
from collections.abc import Collection, Mapping, Sequence
from hashlib import sha256

from shared.domain.errors import Invalid
from shared.domain.file_types.refusals import REFUSALS
from shared.ports.sandbox import Limits, Sandbox
from shared.ports.source import BytesSource, Source
from shared.ports.vault import ObjectContext

PROGRAM = "shared.unlocking.program"
MAX_FILES = 200
MAX_BYTES = 256 << 20
"""Of one protected file, and of all the unlocked copies of an upload: they are held in memory."""
LIMITS = Limits(
    wall_seconds=240.0, memory_bytes=2 << 30, frame_bytes=MAX_BYTES, total_bytes=MAX_BYTES
)
_FINGERPRINT = re.compile(r"[0-9a-f]{32}")

Copies = dict[str, Source | None]
"""Each protected file's fingerprint to its unlocked copy; None while it is locked."""


def fingerprint_file(source: Source) -> str:
    """The first half of the file's SHA-256, which fits into an object's id."""
    digest = sha256()
    for chunk in source.chunks():
        digest.update(chunk)
    return digest.hexdigest()[:32]


def locate_copy(original: ObjectContext, fingerprint: str) -> tuple[str, ObjectContext]:
    """The id and context under which intake seals an unlocked copy, and redaction finds it."""
    place = f"{original.document}.{fingerprint}"
    return place, ObjectContext(original.case, place, original.version, "part")


def unlock_outermost(
    sandbox: Sandbox, source: Source, passwords: Sequence[str], skip: Collection[str] = ()
) -> Copies:
    """Try the passwords on the file, or on the protected files in it. Raises as Sandbox does."""
    request = {"passwords": list(passwords), "skip": list(skip)}
    frames = sandbox.run(PROGRAM, request, source, LIMITS)
    copies: Copies = {}
    for untrusted in frames:
        fingerprint = str(untrusted.get("protected")) if isinstance(untrusted, dict) else ""
        data = next(frames, None)
        if not _FINGERPRINT.fullmatch(fingerprint) or not isinstance(data, bytes):
            raise Invalid("sandbox-crash", REFUSALS["sandbox-crash"])
        copies[fingerprint] = BytesSource(data) if data else None
        _check_limits(copies)
    return copies


def unlock_all(
    sandbox: Sandbox, source: Source, passwords: Sequence[str], known: Mapping[str, Source]
) -> Copies:
    """Every protected file at any depth; ``known`` are the copies made with earlier passwords.

    Raises as Sandbox does, and Invalid ``too-many-files`` or ``file-too-large``.
    """
    copies: Copies = {}
    waiting = [source]
    while waiting:
        found = unlock_outermost(sandbox, waiting.pop(), passwords, {*known, *copies})
        fresh = {key: known.get(key, copy) for key, copy in found.items() if key not in copies}
        copies |= fresh
        _check_limits(copies)
        waiting += filter(None, fresh.values())
    return copies


def _check_limits(copies: Copies) -> None:
    if len(copies) > MAX_FILES:
        raise Invalid("too-many-files", REFUSALS["too-many-files"])
    if sum(copy.size for copy in copies.values() if copy) > MAX_BYTES:
        raise Invalid("file-too-large", REFUSALS["file-too-large"])
