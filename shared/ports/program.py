"""What a program inside the sandbox is given, and how it says no.

A program is a module with ``main(request, source, emit)``. It is imported after the process has
given up its rights, so importing it can do no harm either.
"""

import errno
import io
from collections.abc import Callable
from typing import Protocol, cast, runtime_checkable

from shared.ports.sandbox import Frame
from shared.ports.source import BytesSource

Emit = Callable[[Frame], None]

SCRATCH = "SANDBOX_SCRATCH"
"""The environment variable that names the run's scratch folder; not set when it has none."""

_OF_THE_MACHINE = frozenset(
    {errno.EIO, errno.ENOSPC, errno.EDQUOT, errno.ESTALE, errno.ENFILE, errno.ENOBUFS}
)
"""Errors of disk and kernel. Those that a run's own limits cause, such as ENOMEM, are not here."""


class ProgramSource(Protocol):
    """The untrusted file as a program sees it: random access, never whole in memory."""

    @property
    def size(self) -> int:
        """Total number of bytes."""
        ...

    def read_at(self, offset: int, length: int) -> bytes:
        """The bytes of ``[offset, offset+length)`` cut at the end."""
        ...

    def file(self) -> io.RawIOBase:
        """A fresh seekable, read-only file object over the same bytes."""
        ...


@runtime_checkable
class Asking(Protocol):
    """A ProgramSource through which a program can put questions to a caller that expects them."""

    def ask(self, question: bytes, /) -> bytes:
        """The caller's answer. May be used by several threads."""
        ...


class MemorySource(BytesSource):
    """A ProgramSource over bytes that a program has unpacked or decrypted."""

    def file(self) -> io.RawIOBase:
        """A fresh file object over the same bytes."""
        return cast("io.RawIOBase", io.BytesIO(self._data))


class ProgramRefusal(Exception):
    """The program will not go on with this file.

    ``code`` is one of ``shared.domain.file_types.refusals.REFUSALS``; nothing else leaves the
    process.
    """

    def __init__(self, code: str) -> None:
        super().__init__(code)
        self.code = code


class ProgramStopped(Exception):
    """Something outside ended what the program had started, which says nothing of the file."""


def is_machine_fault(error: BaseException | None) -> bool:
    """Whether an error, or one that led to it, is a failure of the disk or the kernel."""
    seen = set()
    while error is not None and id(error) not in seen:
        if isinstance(error, OSError) and error.errno in _OF_THE_MACHINE:
            return True
        seen.add(id(error))
        error = error.__cause__ or error.__context__
    return False
