"""Sealing over HTTP: a service apart sends bytes to storage, which seals them into a folder."""

import os
import tempfile
import threading
from collections.abc import Callable, Iterator
from concurrent.futures import ProcessPoolExecutor
from contextlib import contextmanager
from functools import partial
from multiprocessing import get_context
from pathlib import Path
from typing import Any

from benchmarks.vault.memory import quickest_of
from benchmarks.vault.peers import copied
from benchmarks.vault.stores import in_bucket, pieces, room_with
from services.storage.bootstrap import build
from shared.adapters.between_services.vault import HttpVault
from shared.adapters.blobs.folder import FolderBlobs
from shared.web.access.tokens import service_token
from shared.web.server.serving import make_server
from shared.web.settings import WebSettings
from tests.builders.storage.room import ACTOR, ORIGIN, Room, StillClock, context

_THREADS = 4


def sent(*, size: int) -> dict[str, Any]:
    """Bytes a second by the clock: sealed over HTTP into a folder, and ``cp`` to the same disk.

    Both end when the disk has the bytes.
    """
    with tempfile.TemporaryDirectory() as made:
        folder = Path(made)
        source = folder / "source"
        source.write_bytes(b"".join(pieces(size)))
        room = room_with(folder, FolderBlobs(folder / "sealed", 0))
        found = _rates(room, partial(_copied, source, folder / "copy"), size)
        room.close()
    return found


def _copied(source: Path, target: Path) -> None:
    target.unlink(missing_ok=True)
    copied(source, target)
    handle = os.open(target, os.O_RDONLY)
    os.fsync(handle)
    os.close(handle)


def sent_on(*, size: int) -> dict[str, Any]:
    """The same into a bucket, beside a bare put; the store is in this process both times."""
    with in_bucket(size) as (room, bare):
        return _rates(room, bare, size)


def _rates(room: Room, bare: Callable[[], object], size: int) -> dict[str, Any]:
    numbers = iter(range(1, 1000))
    with _served(room) as url, ProcessPoolExecutor(1, get_context("spawn")) as service:
        service.submit(_send, url, 0, 0).result()  # it has started, and knows the way

        def seal() -> None:
            service.submit(_send, url, next(numbers), size).result()

        seconds = quickest_of({"bare put": bare, "sealed": seal})
    return {name: size / spent for name, spent in seconds.items()}


def _send(url: str, number: int, size: int) -> None:
    """What the service that sends does, in its own process."""
    clock = StillClock()
    client = HttpVault(
        url, lambda: service_token("redaction", "storage", lambda _message: bytes(64), clock)
    )
    client.seal(f"object-{number}", context(version=number + 1), pieces(size), ACTOR)
    client.close()


@contextmanager
def _served(room: Room) -> Iterator[str]:
    service, _ = build(
        units=room.units, blobs=room.blobs, keys=room.keys, keyring=room.keyring, clock=room.clock,
        log_key=room.signing, bundles_key=room.bundles, log_origin=ORIGIN,
        web=WebSettings(secret_key=b"k" * 32, rate_limit=""), verify=lambda *_: True,
        serve_vault=True,
    )  # fmt: skip
    server = make_server("127.0.0.1", 0, service.web, _THREADS)
    thread = threading.Thread(target=server.serve)
    thread.start()
    try:
        yield f"http://127.0.0.1:{server.bind_addr[1]}"
    finally:
        server.stop()
        thread.join()
