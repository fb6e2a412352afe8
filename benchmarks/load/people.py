"""People of the load: managers signed in as a browser is, and agencies' officers who send."""

import os
import secrets
import threading
from collections.abc import Iterator, Sequence
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager
from itertools import cycle
from typing import Any
from unittest.mock import patch

import pyotp
import requests
from requests.adapters import HTTPAdapter

from services.commands.demo.stories.client import Player
from services.hosting.standalone import open_people
from services.intake.domain.cases import Case
from services.intake.people.handlers import directory
from services.intake.people.seed import SeedPerson, seed_people
from shared.domain.access.policy import Role
from shared.settings import Settings, load_settings
from tests.installations import Apart


@contextmanager
def as_service(lockgate: Apart, service: str) -> Iterator[Settings]:
    """The settings that a service of the installation has."""
    with patch.dict(os.environ, lockgate.environment(service, "web"), clear=True):
        yield load_settings()


def invent_manager(name: str) -> SeedPerson:
    """Return a manager with a password and a code of their own."""
    return SeedPerson(
        key=f"load-{name}",
        name=f"Manager {name}",
        email=f"load-{name}@example.org",
        password=secrets.token_urlsafe(16),
        totp=pyotp.random_base32(),
        roles=(Role.MANAGER.value,),
    )


def browsers(lockgate: Apart, count: int) -> list[requests.Session]:
    """Sessions of so many managers, each signed in through the pages with a code of its own."""
    seeds = [invent_manager(str(number)) for number in range(count)]
    with as_service(lockgate, "intake") as settings:
        seed_people((), seeds, open_people(settings))
    base = lockgate.settings.base_url
    found = [Player(base, one.email, one.password, one.totp).browser() for one in seeds]
    for number, session in enumerate(found):
        session.mount("http://", FromAddress(number))
    return found


@contextmanager
def keep_signed_in(
    base: str, people: Sequence[requests.Session], every: float = 600.0
) -> Iterator[None]:
    """Let everybody open a page now and at intervals: half an hour without ends a session."""
    stop = threading.Event()

    def open_pages() -> None:
        for one in people:
            one.get(f"{base}/cases", timeout=60).raise_for_status()

    def repeat() -> None:
        while not stop.wait(every):
            open_pages()

    open_pages()
    with ThreadPoolExecutor(1) as beside:
        repeating = beside.submit(repeat)
        try:
            yield
        finally:
            stop.set()
    repeating.result()


def give_cases(lockgate: Apart, count: int) -> list[str]:
    """Make each of so many managers manage one of the cases; answers which, in their order."""
    with as_service(lockgate, "intake") as settings:
        desk = open_people(settings)
    given = []
    with desk.uow_factory() as uow:
        cases = [one.id for one in uow.find(Case)]
        known = directory.see_people(uow=uow, vault=desk.vault)
        ids = {one.email: one.id for one in known}
        for number, case in zip(range(count), cycle(cases)):
            person, role = ids[f"load-{number}@example.org"], Role.MANAGER.value
            directory.grant(
                case, person, role, uow=uow, vault=desk.vault, clock=desk.clock, by=person
            )
            uow.commit()
            given.append(case)
    return given


class FromAddress(HTTPAdapter):
    """Connections from an address of one's own, as people elsewhere have: limits count by it."""

    def __init__(self, number: int) -> None:
        self._source = f"127.1.{number // 250}.{number % 250 + 1}"
        super().__init__()

    def init_poolmanager(self, *words: Any, **given: Any) -> None:
        """As always, from this address."""
        super().init_poolmanager(*words, source_address=(self._source, 0), **given)
