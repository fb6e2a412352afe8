"""``lockgate run``: the services, a worker for slow work, and a receiver where no Panel is set.

The receiver is a real separate program with keys and a folder of its own. It and the worker end
when this process ends, however that happens. Stopping (Ctrl-C, SIGTERM) lets work in hand finish;
kill -9 loses nothing, because every step is durable before the next. SIGHUP ends nothing but a
terminal's run.
"""

import fcntl
import signal
import subprocess
import sys
import threading
from collections.abc import Callable, Iterator
from contextlib import AbstractContextManager, contextmanager, nullcontext
from dataclasses import replace
from functools import partial
from pathlib import Path
from types import FrameType

from cheroot.wsgi import Server

from services.hosting.composition import (
    Site,
    compose_site,
    read_panel,
    system_clock,
    warn_without_landlock,
    write_sender_key,
)
from services.hosting.lost_data import refuse_lost_data_folder
from services.hosting.monitoring import loops_ready, of_worker, watched
from services.hosting.restore_marker import check_ready
from services.hosting.worker import Worker, open_worker
from shared.domain.errors import Conflict, Unavailable
from shared.files.durable import data_folder
from shared.observe.log import configure, logger
from shared.observe.log_file import LogFile, outlive_rotation
from shared.runtime.compose import _refuse_lost_root_file
from shared.runtime.runner import Running
from shared.settings import Settings
from shared.system.heap import stand
from shared.web.server.serving import make_server

PATIENCE = 30.0
_PROJECT = Path(__file__).resolve().parents[2]
_LOCK = "running.lock"


@contextmanager
def panel_receiver(settings: Settings) -> Iterator[Settings]:
    """Settings that know a Panel: those given, or for a rehearsal a receiver of our own."""
    # Before the key for packs is made, which would stand in the way of a restore.
    _refuse_lost_root_file(settings)
    refuse_lost_data_folder(settings)
    if settings.panel_mailbox:
        with data_folder():
            write_sender_key(settings)  # what the Panel can check a manifest with
    if settings.panel_mailbox or settings.panel_key_file is not None:
        yield settings
        return
    data = settings.under_data("panel-gateway")
    with data_folder():
        data.mkdir(parents=True, exist_ok=True, mode=0o700)
        sender = write_sender_key(settings).resolve()
    command = [
        sys.executable,
        "-m",
        "services.panel_gateway",
        "--data",
        str(data.resolve()),
        "--sender",
        str(sender),
        "--while-input",
    ]
    process = subprocess.Popen(  # noqa: S603 - our own module, no shell, nothing from outside
        command, cwd=_PROJECT, stdin=subprocess.PIPE, stdout=subprocess.PIPE
    )
    try:
        assert process.stdout is not None
        address = process.stdout.readline().decode().strip()
        if not address:
            raise Unavailable("panel-receiver", "The reference Panel receiver did not start.")
        yield replace(
            settings, panel_url=address, panel_key_file=data / "public-keys.json", rehearsal=True
        )
    finally:
        for pipe in (process.stdin, process.stdout):
            assert pipe is not None
            pipe.close()
        process.wait(timeout=PATIENCE)


@contextmanager
def running(
    settings: Settings, prepare: Callable[[Site], None], worker: Worker | None = None
) -> Iterator[tuple[Site, Server]]:
    """A site at work and its web server, bound but not yet serving; stopped in order at the end.

    ``prepare`` is called before anything runs, for example to add the first people. Without a
    ``worker``, slow work is done in this process.
    """
    with data_folder():
        settings.data_dir.mkdir(parents=True, exist_ok=True, mode=0o700)
    check_ready(settings.data_dir)
    with alone(settings), panel_receiver(settings) as known:
        site = compose_site(known, read_panel(known), system_clock())
        prepare(site)
        server = make_server(known.host, known.port, site.wsgi(), known.web_threads)
        stop = threading.Event()
        loops = worker.start_site(site, stop) if worker else site.start(stop)
        try:
            with _watched(site, loops):
                yield site, server
        finally:
            server.stop()
            stop.set()
            for loop in loops:
                loop.join(PATIENCE)


@contextmanager
def _watched(site: Site, loops: list[Running]) -> Iterator[None]:
    """The whole site's health, figures and spans."""
    parts = {one.service.name: partial(loops_ready, one) for one in loops}
    bus = site.ground.bus
    figures = [figure for one in loops for figure in of_worker(one, bus, site.settings)]
    with watched(site.settings, "site", parts, figures):
        yield


@contextmanager
def alone(settings: Settings) -> Iterator[None]:
    """Hold the data folder; raises Conflict ``already-running`` when another process does.

    Raises Unavailable ``data-folder-unavailable`` where it cannot be written.
    """
    with data_folder():
        lock = settings.under_data(_LOCK).open("w")
    with lock:
        try:
            fcntl.flock(lock, fcntl.LOCK_EX | fcntl.LOCK_NB)
        except BlockingIOError as error:
            raise Conflict(
                "already-running", "Another Lockgate runs on this data folder. Stop it first."
            ) from error
        yield


def is_running(settings: Settings) -> bool:
    """Return whether a process holds the data folder. Services that run apart hold none."""
    try:
        lock = settings.under_data(_LOCK).open()
    except FileNotFoundError:
        return False
    with lock:
        try:
            fcntl.flock(lock, fcntl.LOCK_SH | fcntl.LOCK_NB)
        except BlockingIOError:
            return True
    return False


def serve(
    settings: Settings, prepare: Callable[[Site], None], ready: Callable[[Site], None]
) -> None:
    """Run until told to stop. ``ready`` is called once the site answers.

    Raises Unavailable ``worker-lost`` when the worker is dead and cannot be started again.
    """
    outlive_rotation()
    logs = settings.under_data("logs")
    with data_folder():
        logs.mkdir(parents=True, exist_ok=True, mode=0o700)
        file = LogFile(logs / "lockgate.log")
    configure("lockgate", json=settings.log_json, file=file)
    warn_without_landlock(settings)
    with _open_worker(settings) as worker, running(settings, prepare, worker) as (site, server):
        ending = threading.Event()

        def end(_number: int, _frame: FrameType | None) -> None:
            ending.set()

        signal.signal(signal.SIGTERM, end)
        signal.signal(signal.SIGINT, end)
        web = threading.Thread(target=server.serve, name="web", daemon=True)
        stand()
        web.start()
        ready(site)
        while not ending.wait(1.0):
            if not web.is_alive():
                logger().error("web-server-ended")
                break
            if worker and worker.lost:
                raise Unavailable("worker-lost", "The worker is gone. Start Lockgate again.")


def _open_worker(settings: Settings) -> AbstractContextManager[Worker | None]:
    """No worker for a program that has started threads: its fork could find a lock held."""
    if threading.active_count() > 1:
        logger().warning("worker-not-started", reason="threads-running")
        return nullcontext()
    return open_worker(settings)
