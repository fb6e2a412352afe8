"""The reverse proxy with the configuration that is shipped."""

from collections.abc import Mapping
from pathlib import Path

from services.commands.demo.free_port import free_port
from tests.server_processes.process import Process, listens, need

_TEMPLATES = Path(__file__).resolve().parents[2] / "deploy/proxy"


class Nginx:
    """One proxy in front of services at ``upstreams`` (name to host:port)."""

    def __init__(self, folder: Path, upstreams: Mapping[str, str]) -> None:
        folder.mkdir(parents=True)
        self.port = free_port()
        own = {
            "LISTEN": f"127.0.0.1:{self.port}",
            "TLS": "",
            "RUN": str(folder),
            **{name.upper(): place for name, place in upstreams.items()},
        }
        for template in _TEMPLATES.iterdir():
            text = template.read_text(encoding="utf-8")
            for name, value in own.items():  # as envsubst does, for these names alone
                text = text.replace("${" + name + "}", value)
            assert "${" not in text, "a variable of the configuration was not given"
            (folder / template.stem).write_text(text, encoding="utf-8")
        self._process = Process(
            [need("nginx"), "-c", str(folder / "nginx.conf"), "-g", "daemon off;"],
            folder / "nginx.log",
        )
        self._process.await_ready(lambda: listens(self.port))

    @property
    def pid(self) -> int:
        """The process id of the master, whose children do the work."""
        return self._process.pid

    def close(self) -> None:
        """End it."""
        self._process.end()
