"""The PINs that a hardware module has refused, so that none is tried twice: it would lock its user.

They are remembered in memory and, for the next process, in a file in each of the folders given: a
line for each, a salt and the scrypt hash under it. A mistyped PIN is near the right one, so the
file is its owner's alone and is removed at the next login that succeeds.
"""

import hashlib
import secrets
from collections.abc import Sequence
from pathlib import Path

from shared.domain.errors import Unavailable
from shared.files.durable import write_whole
from shared.observe.log import logger

FILE = "refused-pins"


class RefusedPins:
    """Any one of ``folders`` is enough: some are read-only, and some begin empty at each start."""

    def __init__(self, folders: Sequence[Path] = ()) -> None:
        self._files = [folder / FILE for folder in folders]
        self._known = set[str]()

    def __contains__(self, pin: str) -> bool:
        """Whether this process or one before it was refused with this PIN."""
        if pin not in self._known and any(
            line == _line(pin, line.partition(" ")[0]) for line in self._lines()
        ):
            self._known.add(pin)
        return pin in self._known

    def add(self, pin: str) -> None:
        """Remember a PIN; it is logged when no folder takes the file."""
        self._known.add(pin)
        text = "\n".join([*self._lines(), _line(pin, secrets.token_hex(16)), ""])
        failures = list[OSError]()
        for file in self._files:
            try:
                write_whole(file, [text.encode()])
            except OSError as error:
                failures.append(error)
        if failures and len(failures) == len(self._files):
            logger().warning("refused-pin-not-kept", code=failures[0].errno)

    def clear(self) -> None:
        """Forget all: a login has succeeded, and the module counts from nothing again."""
        self._known.clear()
        for file in filter(Path.exists, self._files):
            try:
                file.unlink(missing_ok=True)
            except OSError as error:
                logger().warning("refused-pin-not-removed", code=error.errno)

    def _lines(self) -> set[str]:
        try:
            texts = [file.read_text("ascii", "ignore") for file in self._files if file.exists()]
        except OSError as error:
            raise Unavailable(
                "keys-unavailable",
                f"The file {FILE} cannot be read, so no PIN is tried. Give it to Lockgate's user.",
                errno=error.errno,
            ) from error
        return {line for text in texts for line in text.splitlines()}


def _line(pin: str, salt: str) -> str:
    hashed = hashlib.scrypt(pin.encode(), salt=salt.encode(), n=2**14, r=8, p=5, dklen=32)
    return f"{salt} {hashed.hex()}"
