"""A web server with small limits, the shipped proxy before it, and requests left hanging."""

import socket
import threading
from collections.abc import Iterator, Mapping
from contextlib import contextmanager
from email.message import Message
from http.client import HTTPResponse
from pathlib import Path
from typing import Any, Self

from services.commands.demo.free_port import free_port
from shared.web.server.serving import make_server
from tests.server_processes.nginx import Nginx
from tests.servers import started

PATIENCE = 60.0
"""Seconds after which a test takes what has not happened for never."""


class Served:
    """An application on a port of this machine, which can be stopped and started there again."""

    def __init__(self, application: Any, threads: int, **limits: float) -> None:
        self._application, self._threads, self._limits = application, threads, limits
        self.port = free_port()  # cheroot cannot listen again on a port that it chose itself

    def __enter__(self) -> Self:
        self.start()
        return self

    def __exit__(self, *_error: object) -> None:
        self.stop()

    def start(self) -> None:
        """Begin to answer."""
        self.server = make_server(
            "127.0.0.1", self.port, self._application, self._threads, **self._limits
        )
        self.server.expiration_interval = 0.02  # stopping waits for so long
        self._thread = threading.Thread(target=self.server.serve)
        self._thread.start()

    def stop(self) -> None:
        """End; nothing listens on the port then."""
        self.server.stop()
        self._thread.join()


@contextmanager
def proxied(port: int) -> Iterator[int]:
    """The port of nginx with the shipped configuration, with every service at ``port``."""

    def nginx(folder: Path) -> Nginx:
        names = ("intake", "redaction", "storage", "notification")
        return Nginx(folder, dict.fromkeys(names, f"127.0.0.1:{port}"))

    with started(nginx) as proxy:
        yield proxy.port


def begin(
    port: int, method: str, path: str, headers: Mapping[str, str], sent: bytes, length: int
) -> socket.socket:
    """A connection that has announced a body of ``length`` bytes, sent some, and reads nothing."""
    lines = [f"{method} {path} HTTP/1.1", "Host: localhost", f"Content-Length: {length}"]
    lines += [f"{name}: {value}" for name, value in headers.items()]
    connection = socket.create_connection(("127.0.0.1", port), timeout=PATIENCE)
    connection.sendall("\r\n".join([*lines, "", ""]).encode() + sent)
    return connection


def answer_of(connection: socket.socket) -> tuple[int, Message, bytes]:
    """Status, headers and the beginning of the body of the next answer."""
    with HTTPResponse(connection) as answer:
        answer.begin()
        return answer.status, answer.headers, answer.read(1 << 16)
