"""An S3 server (moto) on loopback that gives chosen requests an answer of the test's own."""

import secrets
import threading
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from dataclasses import dataclass, field

from moto.server import create_backend_app
from werkzeug import Request, Response
from werkzeug.serving import WSGIRequestHandler, make_server

from shared.adapters.blobs.s3 import S3Blobs, S3Place

Answer = Callable[[Request], Response | None]
LATE_ERROR = (
    b'<?xml version="1.0" encoding="UTF-8"?>\n   \n'
    b"<Error><Code>InternalError</Code><Message>Please try again.</Message></Error>"
)
"""What S3 sends after 200, and after the spaces that keep the connection open, when it fails."""


def completing(body: bytes = LATE_ERROR) -> Answer:
    """Answer the end of a multipart upload with 200 and ``body``, and store nothing."""

    def answer(request: Request) -> Response | None:
        ends = request.method == "POST" and "uploadId" in request.args
        return Response(body, content_type="application/xml") if ends else None

    return answer


def every(method: str, body: bytes = LATE_ERROR, status: int = 200, **headers: str) -> Answer:
    """Answer each request of one method, and do nothing of what it asks."""
    return lambda request: (
        Response(body, status, headers, content_type="application/xml")
        if request.method == method
        else None
    )


@dataclass
class Store:
    """A fresh bucket. What ``answer`` answers does not reach it; ``heard`` has every request."""

    place: S3Place = field(init=False)
    answer: Answer | None = None
    heard: list[Request] = field(default_factory=list)


class _Quiet(WSGIRequestHandler):
    def log(self, *_words: object) -> None:
        """Say nothing."""


@contextmanager
def serving(application: Callable) -> Iterator[str]:
    """Host and port at which a WSGI application answers during the block."""
    server = make_server("127.0.0.1", 0, application, threaded=True, request_handler=_Quiet)
    thread = threading.Thread(target=server.serve_forever, args=(0.01,))
    thread.start()
    try:
        yield f"127.0.0.1:{server.port}"
    finally:
        server.shutdown()
        thread.join()


@contextmanager
def s3_store() -> Iterator[Store]:
    """The server, until the block ends."""
    store, moto = Store(), create_backend_app("s3")

    def application(environ: dict, start: Callable) -> object:
        request = Request(environ)
        store.heard.append(request)
        own = store.answer(request) if store.answer else None
        if own is None:
            return moto(environ, start)
        request.get_data()
        return own(environ, start)

    with serving(application) as address:
        bucket = f"bucket-{secrets.token_hex(4)}"
        store.place = S3Place(address, bucket, "key", "secret", secure=False)
        S3Blobs(store.place).make_bucket()
        yield store
