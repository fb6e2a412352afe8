"""Sends to every writing route as every person, reads the answer, and takes the change back.

Each route gets an empty body, for its error page, and each body that the story sent it, that a
page's form sends or that the API's description allows. No body holds a marker.
"""

import json
import re
import sqlite3
from collections import defaultdict
from collections.abc import Callable, Iterable, Iterator
from contextlib import ExitStack, closing
from functools import partial
from pathlib import Path
from typing import Any

import pytest

from shared.web.access import guard
from tests.security.canary.forms import PLAIN
from tests.security.canary.site import Browser, Route
from tests.security.canary.sweep import Sweep, Visit, classify_value

_Bodies = dict[Any, dict[str, Any]]
"""By the shape of a body, the addresses to which one was sent, each with that body."""


class _Snapshot:
    """A service's database as it was, to go back to."""

    def __init__(self, file: Path, stack: ExitStack) -> None:
        self._live = stack.enter_context(closing(sqlite3.connect(file)))
        self._kept = stack.enter_context(closing(sqlite3.connect(":memory:")))
        self._live.execute("PRAGMA synchronous=OFF")
        self._live.backup(self._kept)
        self._version = self._read_version()
        stack.callback(self.roll_back)

    def _read_version(self) -> int:
        return self._live.execute("PRAGMA data_version").fetchone()[0]

    def roll_back(self) -> None:
        if self._read_version() != self._version:
            self._kept.backup(self._live)
            self._version = self._read_version()


class Writes:
    """``unreached`` has the paths of the writing routes whose view has not run for anybody."""

    def __init__(self, sweep: Sweep) -> None:
        self.sweep, self.site = sweep, sweep.site
        self.routes = [
            (route, method)
            for route in self.site.routes
            for method in sorted(route.rule.methods - {"GET", "HEAD"})
        ]
        self.unreached = {route.path for route, _ in self.routes}
        self._refused_unread: set[tuple[Route, str]] = set()
        """Where a schema refuses the empty body, before any view could answer one person otherwise."""
        self._snapshots: dict[str, _Snapshot] = {}

    def send_all(self, people: Iterable[Browser]) -> None:
        """Send as these people, leaving the databases and their cookies as they were."""
        visits, known = [Visit(self.sweep, one) for one in people], self._collect_bodies()
        with ExitStack() as stack, pytest.MonkeyPatch.context() as patch:
            patch.setattr(guard, "_check_form_token", lambda *_: None)  # see test_csrf.py
            self._snapshots = {
                one.name: _Snapshot(Path(one.uow.engine.url.database), stack)
                for one in self.site.parts.services
            }
            for route, method in self.routes:
                bodies = known[route, method]
                addresses = {
                    address: self.site.match_route(address, method)[1]
                    for sent in bodies.values()
                    for address in sent
                } | self.sweep.list_paths(route)
                if not bodies and (body := self.sweep.description.make_body(route, method)):
                    bodies["described"] = {"": body}
                for visit in visits:
                    is_allowed = partial(visit.is_allowed, route, method=method)
                    for address, body in _choose_requests(addresses, is_allowed, bodies):
                        if body or (route, method) not in self._refused_unread:
                            self._send(visit.person.copy(), route, method, address, body)

    def _collect_bodies(self) -> dict[tuple[Route, str], _Bodies]:
        sent = [
            (one.method, one.address, one.body)
            for one in self.site.exchanges
            if one.method != "GET" and one.answer.status_code < 400
        ]
        sent += [("POST", to, one) for to, some in self.sweep.submissions.items() for one in some]
        known: dict[tuple[Route, str], _Bodies] = defaultdict(lambda: defaultdict(dict))
        for method, address, body in sent:
            route, _ = self.site.match_route(address, method)
            self.sweep.learn_link(address.partition("?")[0], method)
            shape = "sent" if "/api/" in address else _describe_shape(body)
            known[route, method][shape].setdefault(address, body or {})
        return known

    def _send(self, person: Browser, route: Route, method: str, address: str, body: Any) -> None:
        address = _remove_markers(address)
        body = json.loads(_remove_markers(json.dumps(body))) if isinstance(body, dict) else PLAIN
        how = "json" if "/api/" in address and isinstance(body, dict) else "data"
        headers = {"Idempotency-Key": "a-key-that-is-taken-back", "Upload-Offset": "0"}
        answer = person.open(method, address, headers=headers, **{how: body})
        if self.site.identity:
            self.unreached.discard(route.path)
        self.sweep.read_answer(person.name, f"{method} {address}", answer, body)
        if not body and answer.status_code == 422 and b'"Missing data for required' in answer.data:
            self._refused_unread.add((route, method))
        if re.match(r"/(?!/).*\?", answer.location or ""):  # without a query, the sweep read it
            place = f"{answer.location} after {method} {address}"
            self.sweep.read_answer(person.name, place, person.get(answer.location), body)
        for name, snapshot in self._snapshots.items():
            # Storage logs every reading, and its database is large: it goes back when it is asked.
            if name != "storage" or (name == route.service.name and answer.status_code < 400):
                snapshot.roll_back()


def _choose_requests(
    addresses: dict[str, Any], is_allowed: Callable[[Any], bool], bodies: _Bodies
) -> Iterator[tuple[str, Any]]:
    """An empty body, and one of each shape, at its own address if that is allowed."""
    first = next((one for one, arguments in addresses.items() if is_allowed(arguments)), None)
    if not first:
        return
    yield first, {}
    for sent in bodies.values():
        address = next((one for one in sent if one and is_allowed(addresses[one])), first)
        if body := sent.get(address, next(iter(sent.values()))):
            yield address, body


def _describe_shape(form: dict[str, Any]) -> tuple[Any, ...]:
    """A form's names, without those of its rows, and its last value, which is the button's."""
    names = {classify_value(name) for name in form} - {"csrf_token"}
    last = str(next(reversed(form.values()), ""))
    return frozenset(names), classify_value(last) if re.fullmatch(r"[a-z-]+", last) else ""


def _remove_markers(text: str) -> str:
    return re.sub(r"(?i)unzq[a-z]{8}able", PLAIN, text)
