"""A clamd that speaks INSTREAM, or misbehaves as told.

    with FakeClamd() as clamd:
        ClamdScanner(clamd.address).scan(source)

``answer`` may be bytes to say instead of an honest verdict, ``stop_after`` hangs up after that many
bytes of the stream, once it has said ``answer`` if there is one; ``silent`` takes everything and
says nothing. ``signatures_built`` is the date that VERSION gives, or None for no daily signatures.
"""

import socket
import struct
import threading
from datetime import UTC, datetime
from pathlib import Path
from typing import Self

EICAR_MARK = b"EICAR-STANDARD-ANTIVIRUS-TEST-FILE"


class FakeClamd:
    """Serves one scan after another on a thread until closed."""

    def __init__(
        self,
        *,
        answer: bytes | None = None,
        stop_after: int | None = None,
        silent: bool = False,
        path: Path | None = None,
    ) -> None:
        self._answer, self._stop_after, self._silent = answer, stop_after, silent
        if path is None:
            self._listener = socket.create_server(("127.0.0.1", 0))
            self.address: tuple[str, int] | str = self._listener.getsockname()[:2]
        else:
            self._listener = socket.socket(socket.AF_UNIX)
            self._listener.bind(str(path))
            self._listener.listen()
            self.address = str(path)
        self.received: list[bytes] = []
        self.signatures_built: datetime | None = datetime.now(UTC)
        self._closing = threading.Event()
        self._thread = threading.Thread(target=self._serve, daemon=True)

    def __enter__(self) -> Self:
        self._thread.start()
        return self

    def __exit__(self, *_: object) -> None:
        self._closing.set()
        self._listener.shutdown(socket.SHUT_RDWR)
        self._listener.close()
        self._thread.join(60)

    def _serve(self) -> None:
        while not self._closing.is_set():
            try:
                connection, _ = self._listener.accept()
            except OSError:
                return
            with connection:
                connection.settimeout(60)
                try:
                    self._scan(connection)
                except OSError, struct.error:  # the other side hung up
                    continue

    def _scan(self, connection: socket.socket) -> None:
        with connection.makefile("rb") as stream:
            command = stream.read(9)
            if command == b"zVERSION\0":
                built = self.signatures_built
                daily = f"/27000/{built.astimezone().ctime()}" if built else ""
                connection.sendall(f"ClamAV 1.4.3{daily}\0".encode())
                return
            assert command + stream.read(1) == b"zINSTREAM\0"
            data = bytearray()
            while length := struct.unpack(">L", stream.read(4))[0]:
                data += stream.read(length)
                if self._stop_after is not None and len(data) > self._stop_after:
                    connection.sendall(self._answer or b"")
                    return
        self.received.append(bytes(data))
        if self._silent:
            self._closing.wait(60)
            return
        connection.sendall(self._answer if self._answer is not None else _verdict(bytes(data)))


def _verdict(data: bytes) -> bytes:
    return b"stream: Eicar-Test-Signature FOUND\0" if EICAR_MARK in data else b"stream: OK\0"
