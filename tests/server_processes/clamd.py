"""A private clamd that knows two signatures, both made up here."""

from pathlib import Path

from services.commands.demo.free_port import free_port
from tests.server_processes.process import Process, listens, need
from tests.simulators.clamd import EICAR_MARK

MARKER = b"a made-up marker that stands for a virus"
_CONFIG = """
Foreground yes
TCPAddr 127.0.0.1
TCPSocket {port}
DatabaseDirectory {folder}/signatures
TemporaryDirectory {folder}
"""


class Clamd:
    """Runs with ``limits``, lines of clamd.conf, until it is closed."""

    def __init__(self, folder: Path, limits: str) -> None:
        program = need("/usr/sbin/clamd")
        (folder / "signatures").mkdir(parents=True)
        (folder / "signatures" / "own.ndb").write_text(
            f"Made.Up:0:*:{MARKER.hex()}\nTest.File:0:*:{EICAR_MARK.hex()}\n"
        )
        port = free_port()
        self.address = ("127.0.0.1", port)
        self.url = f"tcp://127.0.0.1:{port}"
        config = folder / "clamd.conf"
        config.write_text(_CONFIG.format(port=port, folder=folder) + limits)
        self._process = Process([program, "--config-file", str(config)], folder / "clamd.log")
        self._process.await_ready(lambda: listens(port))

    def close(self) -> None:
        """End it; it keeps nothing that an orderly end would save."""
        self._process.end(signal=9)
