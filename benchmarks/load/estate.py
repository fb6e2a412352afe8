"""The installation under load: servers and services in processes of their own, and their cost."""

import os
import re
import shutil
import signal
import sys
import tempfile
import time
from collections import Counter
from collections.abc import Iterator
from contextlib import ExitStack, contextmanager
from dataclasses import dataclass
from itertools import islice
from pathlib import Path

import psycopg
import requests

from shared.contracts.events import SERVICES
from tests.installations import PLACES, Apart, on_servers
from tests.server_processes.postgres import Postgres
from tests.server_processes.rabbitmq import RabbitMQ
from tests.server_processes.seaweedfs import SeaweedFS

_PATIENCE = 1500.0
"""Seconds that the services have to come to rest."""
_MOST_ERRORS = 20
_ERROR = re.compile(r'"level": "error"|(?:ERROR|FATAL):  (?!could not serialize)')
"""A lost race in the database is tried again, and is no error."""
_TICKS = os.sysconf("SC_CLK_TCK")
_PAGE = os.sysconf("SC_PAGE_SIZE")
_ANSWERED = re.compile(
    r'lockgate_http_requests_total\{method="([^"]*)",route="([^"]*)"[^}]*\} (\S+)'
)
_WAITING = re.compile(
    r'^lockgate_(outbox_waiting|queue_depth|deliveries(?=.*state="waiting"))\{[^}]*\} (\S+)$',
    re.MULTILINE,
)


@dataclass
class Estate:
    """One installation with its servers."""

    postgres: Postgres
    rabbitmq: RabbitMQ
    store: SeaweedFS | None
    """Without one, objects lie in a folder."""
    lockgate: Apart

    @contextmanager
    def nothing_read(self) -> Iterator[None]:
        """Let redaction's worker rest: what reading costs depends on the document."""
        self.lockgate.running["redaction", "work"].end(signal.SIGTERM, 40)
        yield
        self.lockgate.start("redaction", "work")

    def settle(self) -> None:
        """Wait until the services have nothing left to do by themselves.

        Raises RuntimeError with what is still to do when that takes too long.
        """
        end = time.monotonic() + _PATIENCE
        while left := self._in_hand():
            if time.monotonic() > end:
                raise RuntimeError(f"the services do not come to rest: {dict(left)}")
            time.sleep(5)

    def cpu_seconds(self) -> float:
        """What everything below this process has spent so far, servers included."""
        return sum(cpu for _, cpu, _ in _below(os.getpid()))

    def cpu_by_process(self) -> dict[str, float]:
        """CPU seconds so far of each server and living process, with what it started."""
        servers = {
            "database": self.postgres.pid,
            "broker": self.rabbitmq.pid,
            "proxy": self.lockgate.proxy.pid,
            **({"object store": self.store.pid} if self.store else {}),
        }
        services = {
            f"{service} {place}": process.pid
            for (service, place), process in self.lockgate.running.items()
            if process.runs()
        }
        return {name: _spent(pid) for name, pid in (services | servers).items()}

    def resident(self) -> dict[str, int]:
        """Bytes that each process of the services holds."""
        return {
            f"{service} {place}": _resident(self.lockgate.running[service, place].pid)
            for service in SERVICES
            for place in PLACES
        }

    def database_bytes(self) -> int:
        """The size of everything in PostgreSQL."""
        return self._ask(b"SELECT sum(pg_database_size(datname)) FROM pg_database")

    def transactions(self) -> int:
        """Transactions that PostgreSQL has committed so far."""
        return self._ask(b"SELECT sum(xact_commit) FROM pg_stat_database")

    def disk_waits(self) -> int:
        """How often PostgreSQL has waited for its log to be on the disk."""
        return self._ask(b"SELECT wal_sync FROM pg_stat_wal")

    def uploads_in_hand(self) -> int:
        """Uploads that were sent whole and whose sealed parts are not swept away yet."""
        return self._ask(
            b"SELECT count(*) FROM intake.upload u WHERE state <> 'open' AND"
            b" (state = 'received' OR EXISTS (SELECT FROM intake.upload_part WHERE upload = u.id))"
        )

    def _in_hand(self) -> Counter[str]:
        """What the services have still to do by themselves, counted by name; empty at rest."""
        found = Counter(
            clocks=self._ask(
                b"SELECT count(*) FROM intake.\"case\" WHERE state = 'open'"
                b" AND reckoned_on < (now() AT TIME ZONE 'Europe/London')::date"
            )
        )
        for service in SERVICES:
            self.lockgate.await_ready(service, "work")
            found += waiting(self._figures(service, "work"))
        return +found

    def answered(self, service: str) -> Counter[str]:
        """How many requests a service has answered so far, by method and route."""
        found = Counter[str]()
        for method, route, count in _ANSWERED.findall(self._figures(service, "web")):
            found[f"{method} {route}"] += int(float(count))
        return found

    def _figures(self, service: str, place: str) -> str:
        address = f"http://127.0.0.1:{self.lockgate.manage_port(service, place)}/metrics"
        return requests.get(address, timeout=60).text

    def stored_bytes(self) -> int:
        """The size of every object."""
        return self._ask(
            b"SELECT coalesce(sum(sealed_size), 0) FROM storage.object WHERE state = 'stored'"
        )

    def _ask(self, statement: bytes) -> int:
        with psycopg.connect(self.postgres.url.replace("+psycopg", "")) as connection:
            row = connection.execute(statement).fetchone()
        return int(row[0]) if row else 0


def waiting(figures: str) -> Counter[str]:
    """What a worker's figures say that it has still to do: events, messages, deliveries."""
    found = Counter[str]()
    for what, count in _WAITING.findall(figures):
        found[what] += int(float(count))
    return found


@contextmanager
def estate() -> Iterator[Estate]:
    """An installation in a temporary folder; everything ends with the block.

    Objects and keyring lie in SeaweedFS where its program `weed` is on the path.
    """
    with tempfile.TemporaryDirectory(prefix="lockgate-load-") as made, ExitStack() as stack:
        folder = Path(made)
        folder.chmod(0o755)
        postgres = Postgres(folder / "postgres", "fsync=on")
        stack.callback(postgres.close)
        rabbitmq = RabbitMQ(folder / "rabbitmq")
        stack.callback(rabbitmq.close)
        settings, store = {"LOCKGATE_LOG_JSON": "true"}, None
        if shutil.which("weed"):
            store = SeaweedFS(folder / "seaweedfs")
            stack.callback(store.close)
            settings |= on_servers(folder, store.place)
        lockgate = Apart(folder / "l", postgres.url, rabbitmq.url, settings)
        stack.callback(lockgate.stop)
        stack.callback(_tell_errors, lockgate, postgres)
        yield Estate(postgres, rabbitmq, store, lockgate)


def _tell_errors(lockgate: Apart, postgres: Postgres) -> None:
    """Print the errors that services and database logged: their logs go with the folder."""
    for log in (*(one.log for one in lockgate.running.values()), *postgres.folder.glob("*.log")):
        with log.open(errors="replace") as lines:
            sys.stderr.writelines(islice(filter(_ERROR.search, lines), _MOST_ERRORS))


def _below(root: int) -> Iterator[tuple[int, float, int]]:
    """Every process that descends from ``root``: its id, CPU seconds with the dead, its parent."""
    parents: dict[int, list[tuple[int, float, int]]] = {}
    for path in Path("/proc").glob("[0-9]*/stat"):
        try:
            fields = path.read_text().rsplit(")", 1)[1].split()
        except OSError:  # it has just ended
            continue
        parent, cpu = int(fields[1]), sum(map(int, fields[11:15])) / _TICKS
        parents.setdefault(parent, []).append((int(path.parent.name), cpu, parent))
    waiting = [root]
    while waiting:
        for one in parents.get(waiting.pop(), []):
            waiting.append(one[0])
            yield one


def _spent(pid: int) -> float:
    fields = Path(f"/proc/{pid}/stat").read_text().rsplit(")", 1)[1].split()
    return sum(map(int, fields[11:15])) / _TICKS + sum(cpu for _, cpu, _ in _below(pid))


def _resident(pid: int) -> int:
    """Without pages of files: a system that takes those back would hide a leak as large."""
    _, resident, of_files, *_ = map(int, Path(f"/proc/{pid}/statm").read_text().split())
    return (resident - of_files) * _PAGE
