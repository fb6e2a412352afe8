"""The four services in this process, on a given clock, and browsers that call them by WSGI."""

import logging
import re
from collections.abc import Iterator, Mapping
from contextlib import contextmanager
from dataclasses import dataclass, replace
from functools import partial
from pathlib import Path
from typing import Any
from urllib.parse import urlsplit

import pyotp
import pytest
import structlog
from flask import g, request
from marshmallow import Schema
from werkzeug.exceptions import HTTPException
from werkzeug.routing import Rule
from werkzeug.test import Client, TestResponse

from services.hosting import composition
from services.intake.people.hashing import Passwords
from shared.observe.log import configure
from shared.ports.bus import Verdict
from shared.runtime.consumer import ConsumerLoop
from shared.runtime.relay import Relay
from shared.runtime.runner import queues_of
from shared.service import Service
from shared.settings import load_settings
from shared.web.access.identity import Identity
from shared.web.settings import WebSettings
from tests.builders.intake.people import CHEAP, PASSWORD, TOTP
from tests.platform_kit import FakeClock
from tests.security.canary.queries import QueryUse, WatchedQuery

BODIES = ("panel", "dfe", "ofsted", "nspcc")


@dataclass(frozen=True, slots=True, eq=False)
class Route:
    """One rule of one service's route map."""

    service: Service
    rule: Rule

    @property
    def path(self) -> str:
        """The rule with the service's mount."""
        return self.service.mount + self.rule.rule

    @property
    def view(self) -> Any:
        """The function that answers."""
        return self.service.web.view_functions[self.rule.endpoint]

    def list_fields(self, location: str) -> dict[str, Any]:
        """The fields that the API declares for the ``json`` body or the ``query``."""
        declared = getattr(self.view, "_apidoc", {}).get("arguments", {}).get("parameters", ())
        schemas = (one["schema"] for one in declared if one["in"] == location)
        return {
            field.data_key or name: field
            for schema in schemas
            for name, field in (schema if isinstance(schema, Schema) else schema()).fields.items()
            if not field.dump_only
        }


@dataclass(frozen=True, slots=True)
class Exchange:
    """A request that was sent with :meth:`Browser.send`; ``body`` is its JSON or its form."""

    sender: str
    method: str
    address: str
    body: Any
    answer: TestResponse


class _SilentTexter:
    def send_code(self, number: str, code: str, *, reference: str) -> None:
        """Send nothing: in the story a manager reads the code out."""


class Site:
    """A whole installation without threads: events move only in :meth:`deliver_events`.

    Of the last request, ``identity`` is whom the guard let in, if it let the view run, and
    ``query_use`` is what was done with the query.
    """

    def __init__(self, folder: Path, clock: FakeClock | None = None) -> None:
        self.folder, self.clock = folder, clock or FakeClock()
        mailboxes = {f"{body}_mailbox": f"{body}-mailbox@example.org" for body in BODIES}
        settings = replace(
            load_settings(), data_dir=folder, base_url="http://localhost", **mailboxes
        )
        with pytest.MonkeyPatch.context() as patch:
            patch.setattr(composition, "Passwords", partial(Passwords, CHEAP))
            patch.setattr(composition, "WebSettings", partial(WebSettings, rate_limit=""))
            patch.setattr(composition, "open_texter", lambda _: _SilentTexter())
            build = partial(composition.intake.build, passwords=Passwords(CHEAP))
            patch.setattr(composition.intake, "build", build)
            self.parts = composition.compose_site(
                settings, composition.read_panel(settings), self.clock
            )
        self.bus = self.parts.ground.bus
        self.bus.declare()
        self.wsgi = self.parts.wsgi()
        self.identity: Identity | None = None
        self.query_use = QueryUse()
        self.exchanges: list[Exchange] = []
        self._routes: dict[int, Route] = {}
        for service in self.parts.services:
            self._routes |= {id(r): Route(service, r) for r in service.web.url_map.iter_rules()}
            service.web.before_request_funcs[None].insert(0, self._watch_query)
            service.web.before_request(self._note_identity)
        self.routes = list(self._routes.values())

    def _watch_query(self) -> None:
        request.args = query = WatchedQuery(request.args)
        self.identity, self.query_use = None, QueryUse()
        query.use = self.query_use

    def _note_identity(self) -> None:
        self.identity = g.get("identity")  # an address without a route has none

    def find_service(self, name: str) -> Service:
        """One of the four services."""
        (service,) = (one for one in self.parts.services if one.name == name)
        return service

    def match_route(self, address: str, method: str) -> tuple[Route, Mapping[str, Any]] | None:
        """The route of an address and its arguments, if it has one."""
        path = urlsplit(address).path
        mounted = (one for one in self.parts.services if path.startswith(f"{one.mount}/"))
        service = max(mounted, key=lambda one: len(one.mount))
        try:
            rule, arguments = service.web.url_map.bind("localhost").match(
                path.removeprefix(service.mount), method, return_rule=True
            )
        except HTTPException:
            return None
        return self._routes[id(rule)], arguments

    def deliver_events(self) -> None:
        """Relay and handle events until none is due; fails for one that dies."""
        services, verify = self.parts.services, self.parts.ground.identity.verify
        while sum(Relay(one.uow.outbox, self.bus).send_all() for one in services):
            for service in services:
                for queue in queues_of(service.name):
                    while self.bus.depth(queue) and (claim := self.bus._claim(queue)):
                        loop = ConsumerLoop(service, queue, self.bus, verify)
                        outcome = loop.handle(claim.received)
                        assert outcome.verdict is Verdict.DONE, (
                            claim.received.message.type,
                            outcome,
                        )
                        self.bus._settle(claim, outcome)

    def run_timers(self) -> None:
        """Run every timer, with all that follows from it, until no more mail leaves."""
        sent = -1
        while sent < (sent := len(list(self.folder.glob("mail/**/*")))):
            for service in self.parts.services:
                for tick in service.ticks:
                    tick.run()
                self.deliver_events()


@contextmanager
def open_site(folder: Path, clock: FakeClock | None = None) -> Iterator[Site]:
    """The installation in a folder, or a fresh one, which writes its process log to the data folder meanwhile."""
    site, before, root = Site(folder, clock), structlog.get_config(), logging.getLogger()
    handlers, level = root.handlers[:], root.level
    try:
        with (folder / "lockgate.log").open("w") as file:
            configure("lockgate", file=file)
            yield site
    finally:
        structlog.configure(**before)
        structlog.contextvars.clear_contextvars()
        root.handlers[:] = handlers
        root.setLevel(level)
        site.bus.close()
        for service in site.parts.services:
            service.uow.engine.dispose()


class Browser:
    """One person's cookies. It follows no redirect."""

    def __init__(self, site: Site, name: str) -> None:
        self.site, self.name, self._client = site, name, Client(site.wsgi)

    def copy(self, site: Site | None = None) -> Browser:
        """A browser with the same cookies, for this site or another; this one keeps its own."""
        made = Browser(site or self.site, self.name)
        made._client._cookies = dict(self._client._cookies)
        return made

    def get(self, address: str) -> TestResponse:
        """Open an address as if it was typed into the browser."""
        return self._client.get(address, headers={"Sec-Fetch-Site": "none"}, buffered=True)

    def renew_access(self) -> None:
        """Get a fresh access token, if the session still holds."""
        self.get("/session/refresh")

    def read_page(self, address: str) -> str:
        """The HTML of a page, which must open."""
        self.renew_access()
        answer = self.get(address)
        assert answer.status_code == 200, f"{self.name}, {address}: {describe_answer(answer)}"
        return answer.text

    def send(self, method: str, address: str, **given: Any) -> TestResponse:
        """Call the API, or send ``form`` from ``page``, and let the services act on it."""
        self.site.clock.forward(0.1)
        self.renew_access()
        if "form" in given:
            page = self.get(given.pop("page", address)).text
            hidden = re.findall(r'type="hidden" name="([^"]+)" value="([^"]*)"', page)
            given["data"] = dict(hidden) | given.pop("form")
        answer = self.open(method, address, **given)
        body = given.get("json", given.get("data"))
        self.site.exchanges.append(Exchange(self.name, method, address, body, answer))
        self.site.deliver_events()
        return answer

    def open(self, method: str, address: str, **given: Any) -> TestResponse:
        """One request from this site, to the API with the access token; no event is handled."""
        headers = {"Sec-Fetch-Site": "same-origin", **given.pop("headers", {})}
        if "/api/" in address and (access := self._client.get_cookie("lockgate-access")):
            headers["Authorization"] = f"Bearer {access.value}"
        return self._client.open(address, method=method, headers=headers, buffered=True, **given)

    def call(self, method: str, address: str, **given: Any) -> Any:
        """As :meth:`send`, but it must succeed; gives the JSON of the answer."""
        answer = self.send(method, address, **given)
        assert answer.status_code < 400, f"{self.name}, {address}: {describe_answer(answer)}"
        return answer.json if answer.data else None

    def post(self, address: str, /, **body: Any) -> Any:
        """Send JSON, which must succeed."""
        return self.call("POST", address, json=body)

    def make_code(self, ahead: int = 0) -> str:
        """The second factor's code, so many steps from now."""
        return pyotp.TOTP(TOTP).at(int(self.site.clock.now().timestamp()) + 30 * ahead)

    def sign_in(self) -> None:
        """Sign in by the pages."""
        known = {"email": f"{self.name}@example.org", "password": PASSWORD}
        self.call("POST", "/sign-in", form=known)
        self.call("POST", "/sign-in/code", form={"code": self.make_code()})


def describe_answer(answer: TestResponse) -> str:
    """The status and the first words of an answer."""
    words = re.sub(r"<[^>]*>", " ", answer.text.rpartition("<main")[2]).split()
    return f"{answer.status_code} {' '.join(words)[:400]}"
