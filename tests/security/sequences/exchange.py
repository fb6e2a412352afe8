"""The real redaction and storage services in one process, with their events in a test's hands.

The test speaks for intake and notification, in their events. The stand-ins are a verifier that
finds nothing, so that no leak hides behind it, PDFs that are not signed, and readers without OCR.
"""

import hashlib
import json
import re
import threading
from collections.abc import Callable, Iterator, Mapping
from concurrent.futures import Future
from dataclasses import dataclass, field
from itertools import count
from pathlib import Path
from typing import Any

from cryptography.hazmat.primitives.asymmetric.ed25519 import Ed25519PrivateKey
from flask.testing import FlaskClient
from werkzeug.test import TestResponse

from services.hosting.monitoring import list_pack_figures
from services.redaction import bootstrap
from services.storage.domain.records import LogLeaf
from services.storage.handlers.reader import released
from shared.adapters.database.engines import open_engine
from shared.adapters.database.unit_of_work import sql_unit_of_work
from shared.contracts.envelope import Event, from_bytes
from shared.contracts.events import check_body, spec
from shared.domain.access.access_tokens import AccessClaims, TokenKind, mint
from shared.domain.errors import LockgateError
from shared.domain.ids import new_id
from shared.observe.metrics import METRICS
from shared.ports.sandbox import Frame, Limits
from shared.ports.source import Source
from shared.web.settings import WebSettings
from tests.build_once import SANDBOX
from tests.builders.redaction.room import FakeProof
from tests.builders.storage import room as builders
from tests.databases import make_tables
from tests.platform_kit import fake_sign, fake_verify

READ, BUILD, RELEASE = "document.accepted", "edition.approved", "edition.proved"
_SLOW = {(READ, "redaction.work"), (BUILD, "redaction.work"), (RELEASE, "storage.work")}
_PATIENCE = 300.0  # seconds after which a job counts as stuck
_DPI = 30
_FORM_TOKEN = re.compile(r'name="csrf_token" value="([^"]+)"')
_running = threading.local()


@dataclass(eq=False)
class Job:
    """A slow event that waits in its queue, or is being handled and stands still halfway.

    Reading stops before the file is parsed, building before it is proved. Only one thread ever
    runs, so a sequence replays.
    """

    event: Event
    handle: Callable[[], None]
    begun: bool = False
    outcome: Future[None] = field(default_factory=Future)
    _stopped: threading.Event = field(default_factory=threading.Event)
    _resumed: threading.Event = field(default_factory=threading.Event)

    def begin(self) -> None:
        """Run until halfway, or to the end if there is nothing to parse or prove."""
        self.begun = True
        threading.Thread(target=self._run, daemon=True).start()
        assert self._stopped.wait(_PATIENCE)

    def finish(self) -> None:
        """Run to the end; raises what the consumer raised."""
        self._resumed.set()
        if self.begun:
            self.outcome.result(_PATIENCE)
        else:
            self.handle()

    def pause(self) -> None:
        """Stand still until ``finish`` is called."""
        self._stopped.set()
        self._resumed.wait()

    def _run(self) -> None:
        _running.job = self
        try:
            self.outcome.set_result(self.handle())
        except BaseException as error:  # noqa: BLE001 - raised again by `finish`
            self.outcome.set_exception(error)
        self._stopped.set()


def _pause() -> None:
    if job := getattr(_running, "job", None):
        job.pause()


class _RememberingSandbox:
    """The real sandbox without OCR, which runs once for the same request on the same bytes."""

    def __init__(self) -> None:
        self._frames: dict[tuple[str, str, bytes], list[Frame]] = {}

    def run(
        self, program: str, request: Mapping[str, Any], source: Source, limits: Limits = Limits()
    ) -> Iterator[Frame]:
        if request.get("task") == "read":
            request = {**request, "ocr": False}
            _pause()
        digest = hashlib.sha256(b"".join(source.chunks())).digest()
        key = (program, json.dumps(request, sort_keys=True), digest)
        if key not in self._frames:
            self._frames[key] = list(SANDBOX.run(program, request, source, limits))
        yield from self._frames[key]


class Exchange:
    """Both services on SQLite, for any number of cases.

    ``jobs`` are the slow events that wait; ``failures`` those that a consumer refused. Events
    of the type ``lost`` are never delivered, which plants a fault. ``proved`` are those that
    storage has handled of editions, and ``said`` the last of each type. ``sought`` is what the
    verifier was last asked to look for in a copy, and ``hashes_sought`` the hashed part of that.
    """

    def __init__(self, folder: Path, page_dpi: int = _DPI, **built_with: Any) -> None:
        self._room = builders.Room(builders.sqlite_url(folder))
        self.clock, sandbox = self._room.clock, _RememberingSandbox()
        self.sandbox = sandbox
        storage, self.vault = builders.service(self._room, sandbox=sandbox)
        self._engine = open_engine(builders.sqlite_url(folder), bootstrap.NAME)
        units = sql_unit_of_work(
            bootstrap.NAME, self._engine, bootstrap.RECORDS, fake_sign(bootstrap.NAME), self.clock
        )
        make_tables(self._engine, bootstrap.NAME, units.tables.metadata)
        redaction = bootstrap.build(
            units=units, vault=self.vault, sandbox=sandbox, clock=self.clock,
            signing_key=Ed25519PrivateKey.generate(), sign_pdf=lambda pdf, _at: pdf,
            web=WebSettings(secret_key=b"k" * 32, mount="", rate_limit=""), verify=fake_verify,
            prove=self._prove, page_dpi=page_dpi, releases=released.over(self._room.units, self.clock),
            **built_with,
        )  # fmt: skip
        self._services = {one.name: one for one in (redaction, storage)}
        for one in self._services.values():
            one.web.config["TESTING"] = True
        self._sequence = count(1)
        self._browsers: dict[str, tuple[FlaskClient, str]] = {}
        self.jobs: list[Job] = []
        self.failures: list[str] = []
        self.proved: list[Event] = []
        self.said: dict[str, Event] = {}
        self.lost = self.sought = ""
        self.hashes_sought: list[str] = []
        self.units = units
        self.database_file = folder / f"{bootstrap.NAME}.sqlite3"

    def _prove(self, name: str, *arguments: Any) -> Any:
        _pause()
        if name.startswith("edition"):
            secrets = (one.secrets for one in arguments[5:] if one.secrets)
            self.hashes_sought = [
                run for one in arguments[5:] if one.secrets for run in one.secrets.hashed
            ]
            self.sought = repr([arguments[1], *((one.words, one.passages) for one in secrets)])
        return FakeProof()(name, *arguments)

    def close(self) -> None:
        """Let go of the databases."""
        self._room.close()
        self._engine.dispose()

    def announce(self, event_type: str, case: str, **body: object) -> None:
        """Deliver an event of intake or notification, checked against its schema."""
        producer = spec(event_type, 1).producer
        check_body(event_type, 1, producer, body)
        now, sequence = self.clock.now(), next(self._sequence)
        self._route(Event(new_id("evt"), event_type, 1, producer, now, case, case, sequence, body))

    def deliver(self) -> None:
        """Deliver all that the services have said, in order, except that slow events wait."""
        while said := [one for name in self._services for one in self._empty_outbox(name)]:
            for event in said:
                self._route(event)

    def deliver_again(self, event: Event) -> None:
        """Deliver an event that has not taken effect, as the broker does after a worker's death."""
        self._route(event)

    def finish(self, job: Job) -> None:
        """Let a job end, and deliver what it says."""
        self.jobs.remove(job)
        job.finish()
        self.proved += [job.event] if job.event.type == RELEASE else []
        self.deliver()

    def list_log_entries(self, case: str, kind: str) -> list[dict[str, Any]]:
        """The entries of one kind in a case's log."""
        with self._room.units() as uow:
            leaves = uow.find(LogLeaf, case=case, entry_kind=kind, order_by="id")
        return [json.loads(leaf.body) for leaf in leaves]

    def let_relatives_download(self, case: str, *, allowed: bool = True) -> None:
        """Choose as the manager does on "Who can download documents?"."""
        self._room.let_relatives_download(case, allowed=allowed)

    def tick(self, name: str) -> None:
        """Run one of redaction's periodic jobs, and deliver what it says."""
        [tick] = (tick for tick in self._services["redaction"].ticks if tick.name == name)
        tick.run()
        self.deliver()

    def read_gauge(self, name: str) -> float:
        """Return a gauge that both of redaction's processes report, as it is now."""
        for set_gauges in list_pack_figures(self._services["redaction"]):
            set_gauges()
        [line] = (line for line in METRICS.render().splitlines() if line.startswith(f"{name} "))
        return float(line.split()[1])

    def _empty_outbox(self, service: str) -> list[Event]:
        with self._services[service].uow.outbox.claim(1000) as messages:
            return [from_bytes(one.payload, lambda *_: True) for one in messages]

    def _route(self, event: Event) -> None:
        self.said[event.type] = event
        for queue in spec(event.type, event.version).queues if event.type != self.lost else ():
            if (event.type, queue) in _SLOW:
                self.jobs.append(Job(event, lambda queue=queue: self._consume(event, queue)))
            elif queue.partition(".")[0] in self._services:
                self._consume(event, queue)

    def _consume(self, event: Event, queue: str) -> None:
        service = self._services[queue.partition(".")[0]]
        try:
            with service.uow() as uow:
                assert uow.receive(event, queue)
                if service.admit:
                    service.admit(event, uow)
                service.consumers[event.type](event, uow)
                uow.commit()
        except LockgateError as error:
            self.failures.append(f"{event.type} fails with {error.code}")

    def _make_token(self, person: str) -> str:
        now = int(self.clock.now().timestamp())
        claims = AccessClaims(
            TokenKind.SESSION, "intake", person, "lockgate", now, now + 300, session="ses-1",
            revision=1, roles=(),
        )  # fmt: skip
        return mint(claims, fake_sign("intake"))

    def ask(self, service: str, person: str, method: str, path: str, **how: Any) -> TestResponse:
        """A person's request to an API, read to its end."""
        headers = {"Authorization": f"Bearer {self._make_token(person)}"}
        client = self._services[service].web.test_client()
        return client.open(f"/api/v1{path}", method=method, headers=headers, buffered=True, **how)

    def visit(self, service: str, person: str, path: str) -> TestResponse:
        """A person's request for a page."""
        client = self._services[service].web.test_client()
        client.set_cookie("lockgate-access", self._make_token(person))
        return client.get(path, buffered=True)

    def send_form(self, person: str, page: str, path: str, /, **form: object) -> TestResponse:
        """Send a form of redaction's that stands on ``page``."""
        if person not in self._browsers:
            client = self._services["redaction"].web.test_client()
            client.set_cookie("lockgate-access", self._make_token(person))
            self._browsers[person] = client, _FORM_TOKEN.findall(client.get(page).text)[0]
        client, token = self._browsers[person]
        client.set_cookie("lockgate-access", self._make_token(person))
        headers = {"Origin": "http://localhost"}
        return client.post(path, data={"csrf_token": token, **form}, headers=headers)

    def follow(self, person: str, answer: TestResponse) -> TestResponse:
        """The page to which a person's form led, with any message that the form left for it."""
        client, _token = self._browsers[person]
        return client.get(answer.location)
