"""A place on disk where what a command has read waits for its turn."""

import os
import pickle
import secrets
import tempfile
import threading
from collections.abc import Callable
from pathlib import Path
from typing import Self, cast

from shared.crypto import stream

_PIECE = 1 << 20


class Spool:
    """Values in a file without a name, encrypted under a key that only this process has."""

    def __init__(self, folder: Path | None = None) -> None:
        self.file = tempfile.TemporaryFile(dir=folder)  # noqa: SIM115 - closed on leaving
        self._key, self._lock = secrets.token_bytes(32), threading.Lock()

    def __enter__(self) -> Self:
        """Itself."""
        return self

    def __exit__(self, *_: object) -> None:
        """Forget every value."""
        self.file.close()

    def put[T](self, value: T) -> Callable[[], T]:
        """Keep a value, and give the function that fetches it. Any thread may call either."""
        data = pickle.dumps(value, pickle.HIGHEST_PROTOCOL)
        with self._lock:
            start = self.file.tell()
            pieces = (data[at : at + _PIECE] for at in range(0, len(data), _PIECE))
            self.file.writelines(stream.encrypt(self._key, start.to_bytes(8), pieces))
            self.file.flush()
            end = self.file.tell()
        return lambda: cast(T, self._fetch(start, end))

    def _fetch(self, start: int, end: int) -> object:
        handle = self.file.fileno()
        sealed = (os.pread(handle, min(_PIECE, end - at), at) for at in range(start, end, _PIECE))
        data = b"".join(stream.decrypt(self._key, start.to_bytes(8), sealed))
        return pickle.loads(data)  # noqa: S301 - authenticated as this process's own
