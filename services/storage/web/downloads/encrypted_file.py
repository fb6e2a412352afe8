"""A temporary file that is encrypted under a key which only this process holds."""

import io
import os
import secrets
from typing import IO, Any

from cryptography.hazmat.primitives.ciphers import Cipher, algorithms, modes

_BLOCK = 16


class EncryptedFile(io.RawIOBase):
    """Written once at the end of ``disk``, then read anywhere. Several may share one ``disk``."""

    def __init__(self, disk: IO[bytes]) -> None:
        super().__init__()
        self._disk, self._start = disk, disk.seek(0, io.SEEK_END)
        self._key, self._at, self.size = secrets.token_bytes(32), 0, 0

    def readable(self) -> bool:
        """It is."""
        return True

    writable = seekable = readable

    def seek(self, offset: int, whence: int = io.SEEK_SET, /) -> int:
        """Move the place of the next read."""
        self._at = max((0, self._at, self.size)[whence] + offset, 0)
        return self._at

    def write(self, data: Any, /) -> int:
        """Append, so that no part of the key stream is used twice."""
        self._disk.write(self._apply_key(bytes(data), self.size))
        self._disk.flush()
        self._at = self.size = self.size + len(data)
        return len(data)

    def readinto(self, buffer: Any, /) -> int:
        """Fill the buffer, as far as the file goes."""
        length = max(min(len(buffer), self.size - self._at), 0)
        stored = os.pread(self._disk.fileno(), length, self._start + self._at)
        buffer[: len(stored)] = self._apply_key(stored, self._at)
        self._at += len(stored)
        return len(stored)

    def _apply_key(self, data: bytes, offset: int) -> bytes:
        block, within = divmod(offset, _BLOCK)
        stream = Cipher(algorithms.AES(self._key), modes.CTR(block.to_bytes(_BLOCK))).encryptor()
        stream.update(bytes(within))
        return stream.update(data)
