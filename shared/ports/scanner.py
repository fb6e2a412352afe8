"""The scanner port: does an antivirus engine know something against these bytes?

Five answers, because silence is not health: only an engine that looked at every byte and found
nothing says CLEAN. UNKNOWN is everything that went wrong and must be treated like infected until
somebody asks again. TOO_LARGE is a file that the engine will not look at to its end, however often
it is asked. NOT_CONFIGURED says that no engine was ever asked; it is recorded as such and
shown, and whether files may go on then is the operator's choice, made by not configuring one.
"""

from dataclasses import dataclass
from enum import StrEnum
from typing import Protocol, runtime_checkable

from shared.ports.source import Source


class ScanResult(StrEnum):
    """What may be said about a file after asking."""

    CLEAN = "clean"
    INFECTED = "infected"
    UNKNOWN = "unknown"
    TOO_LARGE = "too-large"
    NOT_CONFIGURED = "not-configured"

    @property
    def may_proceed(self) -> bool:
        """Whether the file may go on: known clean, or no engine is part of this installation."""
        return self in {ScanResult.CLEAN, ScanResult.NOT_CONFIGURED}


@dataclass(frozen=True, slots=True)
class ScanReport:
    """The answer and, where there is one, a code safe to log.

    ``detail`` is the engine's own name of what it found or of the limit that it reached, or a
    kebab-case reason for UNKNOWN.
    """

    result: ScanResult
    detail: str = ""


class Scanner(Protocol):
    """Asks an antivirus engine."""

    @property
    def max_bytes(self) -> int | None:
        """The largest file that it may look at; None where no size is known to be too large."""
        ...

    def scan(self, source: Source) -> ScanReport:
        """Report on all bytes of ``source``.

        Trouble with the engine is UNKNOWN, never an exception; trouble with the source is raised.
        """
        ...


@runtime_checkable
class SkippingScanner(Scanner, Protocol):
    """A scanner whose engine can be set up to leave parts of a file out and still say CLEAN."""

    def reports_skips(self) -> bool | None:
        """Whether the engine is set up to say so instead; None when it gives no clear answer."""
        ...
