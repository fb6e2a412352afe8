"""The web server that every program of the house answers with.

A body that was not read to its end would be taken for the next request on the same connection,
which behind a proxy may be somebody else's. So what is left of a body is read away after the
answer if it comes at once; else the connection is closed, lingering, and its thread is free.
How long a client may keep a thread waiting is in ``slots``.
"""

import socket
from typing import Any

from cheroot.server import HTTPConnection
from cheroot.wsgi import Gateway_10, Server

from shared.domain.errors import Unavailable
from shared.web.server.body import ChunkedBody
from shared.web.server.lingering import Lingering
from shared.web.server.slots import CLIENT, ClientSocket, Slots

READ_AWAY = 4 << 30
"""As large as a file can be: a browser reads the answer once it has sent all of it."""
PAUSE = 120.0
"""Seconds that a client with a slot may send or take nothing. The proxy waits a little longer."""
GRACE = 2.0
"""Seconds in all that a request waits for its client without a slot."""
_PIECE = 64 * 1024
_KEPT = 1000
"""So many connections may rest: each thread of every other service has one of its own."""
_BACKLOG = 128


class _Server(Server):
    """cheroot's server with slots for slow clients, and a lingering close."""

    def __init__(
        self, address: tuple[str, int], application: Any, threads: int, pause: float, grace: float
    ) -> None:
        super().__init__(
            address, application, numthreads=threads, max=2 * threads, request_queue_size=_BACKLOG
        )
        self.gateway = _WholeRequests
        self.ConnectionClass = _Connection
        self.max_request_body_size = 0  # the guard limits each route
        self.keep_alive_conn_limit = _KEPT
        self.pause, self.grace = pause, grace
        self.slots = Slots(threads, lambda: self.requests.grow(1))
        self.lingering = Lingering(pause)

    def stop(self) -> None:
        """Let requests in hand end; a body that is still on its way then is answered 503."""
        self.slots.close(self.shutdown_timeout / 2)  # before cheroot makes it look cut short
        super().stop()
        self.lingering.close()


class _Connection(HTTPConnection):
    """A connection over a ``ClientSocket``. With ``linger``, its client may still be sending."""

    def __init__(self, server: _Server, accepted: socket.socket, makefile: Any) -> None:
        self.client = ClientSocket(accepted, server.slots, server.grace)
        super().__init__(server, self.client, makefile)

    def communicate(self) -> bool:
        """Answer one request; whether the connection may have another."""
        self.client.begin(self.server.timeout)
        try:
            return bool(super().communicate())  # type: ignore[no-untyped-call]
        finally:
            self.client.release()

    def close(self) -> None:
        """Close it, without a reset for a client that has not read its answer yet."""
        self.wfile.raw.close()  # else what is unsent is tried again when the writer is collected
        super().close()
        if self.linger:
            self.linger = False
            self.server.lingering.add(socket.socket(fileno=self.client.detach()), READ_AWAY)


class _WholeRequests(Gateway_10):
    """Leaves nothing of a request on its connection, and keeps nothing of it in memory."""

    def respond(self) -> None:
        """Answer, then read the rest of the body or give the connection up."""
        if self.req.chunked_read:
            self.env["wsgi.input"] = ChunkedBody(self.req.conn.rfile)
        body = self.env["wsgi.input"]
        if getattr(body, "remaining", 0) < 0:  # cheroot takes -1 for a length, and for "to the end"
            self.req.close_connection = True
            self.start_response("400 Bad Request", [("Content-Length", "0")])
            return
        self.req.rfile = None  # from which cheroot would read all that is left, at once
        client = self.env[CLIENT] = self.req.conn.client
        client.begin(self.req.server.pause, body=True)
        super().respond()
        unread = not body.ended if self.req.chunked_read else body.remaining > 0
        if unread and (self.req.close_connection or not _read_away(body, client)):
            self.req.close_connection = self.req.conn.linger = True

    def start_response(self, status: str, headers: Any, exc_info: Any = None) -> Any:
        """Begin the answer, which says so where the connection ends with it."""
        if self.req.conn.client.given_up:
            self.req.close_connection = True
        return super().start_response(status, headers, exc_info)


def _read_away(body: Any, client: ClientSocket) -> bool:
    """Whether the body was read to its end, with no more than a moment's waiting."""
    client.begin_draining()
    try:
        return any(not body.read(_PIECE) for _ in range(READ_AWAY // _PIECE))
    except OSError, ValueError:  # it is slow, broke off, or is no chunked body
        return False


def make_server(
    host: str,
    port: int,
    application: Any,
    threads: int,
    *,
    pause: float = PAUSE,
    grace: float = GRACE,
) -> Server:
    """A server of ``application``, bound to its address; each route limits its own bodies.

    Port 0 chooses a free one; ``bind_addr`` tells which. Raises Unavailable ``address-taken``.
    """
    server = _Server((host, port), application, threads, pause, grace)
    try:
        server.prepare()
    except OSError as error:
        raise Unavailable(
            "address-taken",
            "The address cannot be listened on; free it or set another host and port.",
            host=host,
            port=port,
        ) from error
    return server
