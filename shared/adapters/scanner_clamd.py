"""The scanner port over clamd's INSTREAM command, by TCP or a local socket.

Only the two replies the protocol promises for a finished scan count, and the one for a file over
its limit. A connection lost, a time-out, a version that answers differently: all UNKNOWN.

clamd answers OK for what a limit kept it from looking at, unless ``AlertExceedsMax`` is on. Even
then it cuts a member of a ZIP file at ``MaxFileSize`` without a word. That cut is reported only
where ``MaxScanSize`` is no larger, because the part that was unpacked then exceeds it.
"""

import re
import socket
import struct
import tarfile
import time
from datetime import UTC, datetime
from urllib.parse import urlsplit

from shared.domain.errors import Invalid
from shared.ports.scanner import ScanReport, ScanResult
from shared.ports.source import BytesSource, Source

_COMMAND = b"zINSTREAM\0"
_CLEAN = b"stream: OK"
_OVER_LIMIT = b"INSTREAM size limit exceeded. ERROR\0"
_FOUND = re.compile(rb"stream: ([!-~][ -~]{0,199}) FOUND\Z")
_LIMIT_ALERT = "Heuristics.Limits.Exceeded"
_LARGEST_TAR_MEMBER = (1 << 31) - 1
"""clamd passes over the header of a larger one."""
_PIECE = 1 << 16
_MAX_REPLY = 4096
_PORT = 3310
_MAX_BYTES = 2000 << 20
"""No version looks at a file of 2 GiB or more, whatever its settings say."""

Address = tuple[str, int] | str


def clamd_address(url: str) -> Address:
    """``tcp://host:port`` or ``unix:///path`` as an address. Raises Invalid ``scanner-url``."""
    parts = urlsplit(url)
    if parts.scheme == "tcp" and parts.hostname:
        return parts.hostname, parts.port or _PORT
    if parts.scheme == "unix" and parts.path:
        return parts.path
    raise Invalid("scanner-url", "Give the scanner as tcp://host:port or unix:///path/of/socket.")


class ClamdScanner:
    """Streams a source to clamd.

    A source over ``max_bytes`` or a limit of clamd's own is TOO_LARGE, because an engine that stops
    half-way has not looked. ``seconds`` bounds the whole scan. What was learned about the engine's
    settings is kept for ``keep_seconds``.
    """

    def __init__(
        self,
        address: Address,
        *,
        max_bytes: int = _MAX_BYTES,
        seconds: float = 600.0,
        keep_seconds: float = 600.0,
    ) -> None:
        self._address = address
        self._max_bytes = max_bytes
        self._seconds = seconds
        self._keep_seconds = keep_seconds
        self._reports_skips: bool | None = None
        self._kept_until = 0.0

    @property
    def max_bytes(self) -> int:
        """The largest file that is handed to the engine."""
        return self._max_bytes

    def scan(self, source: Source) -> ScanReport:
        """Report on all bytes; never CLEAN unless clamd said so about exactly these bytes."""
        if source.size > self.max_bytes:
            return ScanReport(ScanResult.TOO_LARGE)
        deadline = time.monotonic() + self._seconds
        try:
            with self._connected(deadline) as connection:
                return _judge(_Conversation(connection, deadline).ask(source))
        except _OverLimit:
            return ScanReport(ScanResult.TOO_LARGE)
        except _EngineTrouble as trouble:
            return ScanReport(ScanResult.UNKNOWN, trouble.code)

    def reports_skips(self) -> bool | None:
        """Whether clamd alerts on its limits, and reaches MaxScanSize before MaxFileSize.

        None when it gives no clear answer.
        """
        if self._reports_skips is None or time.monotonic() >= self._kept_until:
            limit = self._first_limit()
            self._reports_skips = None if limit is None else limit == "MaxScanSize"
            self._kept_until = time.monotonic() + self._keep_seconds
        return self._reports_skips

    def read_signature_date(self) -> datetime | None:
        """Return when the daily signatures were built, or None if clamd does not say."""
        deadline = time.monotonic() + self._seconds
        try:
            with self._connected(deadline) as connection:
                version = _Conversation(connection, deadline).ask_version()
            # "ClamAV 1.4.3/27000/Mon Jan  4 09:00:00 2027", in clamd's local time
            date = version.decode("ascii").rpartition("/")[2].strip()
            return datetime.strptime(date, "%a %b %d %H:%M:%S %Y").astimezone(UTC)
        except _EngineTrouble, _OverLimit, ValueError:
            return None

    def _first_limit(self) -> str | None:
        """The name of the lowest size limit that clamd alerts on; empty when it alerts on none.

        No command tells its settings. But it judges a tar member by the size in its header, so
        bisecting with bare headers finds the limit without any large file.
        """
        fits, over, limit = 0, _LARGEST_TAR_MEMBER + 1, ""
        size = _LARGEST_TAR_MEMBER
        while size > fits:
            report = self.scan(_tar_header(size))
            if report.result is ScanResult.CLEAN:
                fits = size
            elif report.result is ScanResult.TOO_LARGE:
                over, limit = size, report.detail
            else:
                return None
            size = (fits + over) // 2
        return limit

    def _connected(self, deadline: float) -> socket.socket:
        patience = max(deadline - time.monotonic(), 0.001)
        try:
            if not isinstance(self._address, str):
                return socket.create_connection(self._address, timeout=patience)
            connection = socket.socket(socket.AF_UNIX, socket.SOCK_STREAM)
            try:
                connection.settimeout(patience)
                connection.connect(self._address)
            except OSError:
                connection.close()
                raise
        except OSError as error:
            raise _EngineTrouble("unreachable") from error
        return connection


class _EngineTrouble(Exception):
    """The engine did not answer as the protocol says."""

    def __init__(self, code: str) -> None:
        super().__init__(code)
        self.code = code


class _OverLimit(Exception):
    """The engine said that it looks at no file as large as this one."""


class _Conversation:
    """One exchange under one deadline."""

    def __init__(self, connection: socket.socket, deadline: float) -> None:
        self._connection = connection
        self._deadline = deadline

    def ask(self, source: Source) -> bytes:
        self._send(_COMMAND)
        sent = 0
        for chunk in source.chunks():
            for at in range(0, len(chunk), _PIECE):
                piece = chunk[at : at + _PIECE]
                self._send(struct.pack(">L", len(piece)) + piece)
            sent += len(chunk)
        if sent != source.size:
            raise _EngineTrouble("source-size")
        self._send(struct.pack(">L", 0))
        return self._reply()

    def ask_version(self) -> bytes:
        self._send(b"zVERSION\0")
        return self._reply()

    def _send(self, data: bytes) -> None:
        try:
            self._in_time().sendall(data)
        except TimeoutError as error:
            raise _EngineTrouble("timeout") from error
        except OSError as error:
            self._reply()  # says so if the engine hung up because the file is over its limit
            raise _EngineTrouble("connection-lost") from error

    def _reply(self) -> bytes:
        reply = bytearray()
        while not reply.endswith(b"\0"):
            try:
                piece = self._in_time().recv(_MAX_REPLY)
            except TimeoutError as error:
                raise _EngineTrouble("timeout") from error
            except OSError as error:
                raise _EngineTrouble("connection-lost") from error
            if not piece or len(reply) > _MAX_REPLY:
                raise _EngineTrouble("no-answer")
            reply += piece
        if reply == _OVER_LIMIT:
            raise _OverLimit
        return bytes(reply[:-1])

    def _in_time(self) -> socket.socket:
        left = self._deadline - time.monotonic()
        if left <= 0:
            raise _EngineTrouble("timeout")
        self._connection.settimeout(left)
        return self._connection


def _tar_header(size: int) -> Source:
    member = tarfile.TarInfo("lockgate-limit-probe")
    member.size = size
    return BytesSource(member.tobuf(tarfile.USTAR_FORMAT) + bytes(2 * tarfile.BLOCKSIZE))


def _judge(reply: bytes) -> ScanReport:
    if reply == _CLEAN:
        return ScanReport(ScanResult.CLEAN)
    if found := _FOUND.match(reply):
        name = found[1].decode("ascii")
        if name.startswith(_LIMIT_ALERT):
            return ScanReport(ScanResult.TOO_LARGE, name.removeprefix(_LIMIT_ALERT).lstrip("."))
        return ScanReport(ScanResult.INFECTED, name)
    return ScanReport(ScanResult.UNKNOWN, "unexpected-answer")
