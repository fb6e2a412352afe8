"""The web server: one request never becomes part of the next."""

import socket
import threading
from collections.abc import Callable, Iterator
from contextlib import suppress
from http.client import HTTPConnection

import flask
import pytest

from shared.web.server import serving as web_server
from shared.web.server.serving import make_server


@pytest.fixture
def port() -> Iterator[int]:
    """A server that refuses every upload without reading it, or reads only its beginning."""
    application = flask.Flask(__name__)

    @application.post("/refused")
    def refused() -> tuple[str, int]:
        return "no", 403

    @application.post("/begun")
    def begun() -> str:
        return flask.request.stream.read(4).decode()

    @application.get("/next")
    def following() -> str:
        return "next"

    server = make_server("127.0.0.1", 0, application, 2)
    thread = threading.Thread(target=server.serve)
    thread.start()
    yield int(server.bind_addr[1])
    server.stop()
    thread.join(20)


def _chunks(*pieces: bytes) -> bytes:
    return b"".join(b"%x\r\n%s\r\n" % (len(piece), piece) for piece in pieces) + b"0\r\n\r\n"


def _post(path: str, body: bytes, framing: str = "Transfer-Encoding: chunked") -> bytes:
    return f"POST {path} HTTP/1.1\r\nHost: x\r\n{framing}\r\n\r\n".encode() + body


def _sized(path: str, body: bytes) -> bytes:
    return _post(path, body, f"Content-Length: {len(body)}")


_NEXT = b"GET /next HTTP/1.1\r\nHost: x\r\nConnection: close\r\n\r\n"
_SMUGGLED = b"GET /next HTTP/1.1\r\nHost: x\r\n\r\n"


def _spoken(port: int, sent: bytes) -> bytes:
    """Everything that comes back on one connection."""
    received = b""
    with socket.create_connection(("127.0.0.1", port), timeout=60) as connection:
        with suppress(ConnectionError):  # the server gave the connection up
            connection.sendall(sent)
        with suppress(ConnectionError):
            while piece := connection.recv(65536):
                received += piece
    return received


@pytest.mark.parametrize("path", ["/refused", "/begun"])
@pytest.mark.parametrize(
    "upload",
    [
        lambda path: _post(path, _chunks(b"abcd", b"efgh", _SMUGGLED)),
        lambda path: _sized(path, b"abcdefgh" + _SMUGGLED),
        lambda path: _sized(path, _SMUGGLED * 100_000),
    ],
    ids=["chunked", "sized", "large"],
)
def test_what_is_left_of_a_body_is_not_the_next_request(
    port: int, path: str, upload: Callable[[str], bytes]
):
    """After an upload that nobody read, the next request is answered as what it is."""
    answer = _spoken(port, upload(path) + _NEXT)
    assert answer.count(b"HTTP/1.1 ") == 2
    assert b"400" not in answer
    assert answer.count(b"next") == 1


def test_the_connections_of_many_threads_are_kept(port: int):
    """Another service's next question needs no new connection, however many threads it has."""
    asked = [HTTPConnection("127.0.0.1", port, timeout=60) for _ in range(30)]
    for _ in range(2):
        for connection in asked:
            connection.request("GET", "/next")
            answer = connection.getresponse()
            assert (answer.read(), answer.will_close) == (b"next", False)
    for connection in asked:
        connection.close()


def test_an_answer_does_not_wait_for_a_body_that_nobody_reads(port: int):
    """What is refused is not first taken into memory: its sender is answered while it sends."""
    with socket.create_connection(("127.0.0.1", port), timeout=60) as connection:
        connection.sendall(_post("/refused", b"x", "Content-Length: 500000000"))
        assert connection.recv(65536).startswith(b"HTTP/1.1 403 ")


@pytest.mark.parametrize("sized", [False, True])
def test_a_body_without_end_costs_the_connection(
    port: int, monkeypatch: pytest.MonkeyPatch, *, sized: bool
):
    """Past the bound nothing more is read, and nothing after it is answered."""
    monkeypatch.setattr(web_server, "READ_AWAY", 1 << 20)
    endless = [b"x" * 65536] * 48
    upload = (
        _sized("/refused", b"".join(endless)) if sized else _post("/refused", _chunks(*endless))
    )
    answer = _spoken(port, upload + _NEXT)
    assert answer.count(b"next") == 0
    assert answer.count(b"HTTP/1.1 ") <= 1


def test_a_length_below_nothing_is_refused(port: int):
    """It would have the server read into memory until the sender hangs up."""
    answer = _spoken(port, _post("/begun", b"abcd", "Content-Length: -1") + _NEXT)
    assert answer.startswith(b"HTTP/1.1 400 ")
    assert answer.count(b"HTTP/1.1 ") == 1


def test_a_body_that_is_no_body_costs_the_connection(port: int):
    """What is not in chunks, though it says so, ends the conversation."""
    answer = _spoken(port, _post("/refused", b"zz\r\nabcd\r\n") + _NEXT)
    assert answer.count(b"next") == 0
