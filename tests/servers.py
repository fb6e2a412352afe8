"""Real servers for tests, each started at most once a worker.

In order: a server given by URL (LOCKGATE_TEST_DATABASE_URL, LOCKGATE_TEST_AMQP_URL,
LOCKGATE_TEST_S3_URL), what is installed on this machine, a container where Docker answers
(``containers``), or the test is skipped; where CI is set it fails instead. Each parallel worker starts its own.
"""

import os
import re
import secrets
import shutil
import tempfile
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from dataclasses import replace
from functools import cache
from pathlib import Path
from typing import NoReturn
from urllib.parse import unquote, urlsplit

import pytest
from sqlalchemy import create_engine, make_url, text

from shared.adapters.blobs.s3 import S3Blobs, S3Place
from tests.server_processes import containers
from tests.server_processes.postgres import Postgres, PostgresPair
from tests.server_processes.process import NotInstalled
from tests.server_processes.rabbitmq import SERVER, RabbitCluster, RabbitMQ
from tests.server_processes.swift import Swift

FIXTURES = {
    "postgres_cluster", "postgres_url", "postgres_pair", "amqp_url", "rabbitmq", "rabbit_cluster",
    "s3_server", "s3_place",
}  # fmt: skip
PARAMETERS = {"postgresql", "rabbitmq", "s3", "folder and s3", "apart"}
"""Those for which a fixture asks for a server only when it runs."""
_IN_CONTAINERS = {"postgres_cluster", "amqp_url", "postgresql", "rabbitmq", "apart"}
_PRIVATE = {"postgres_pair", "rabbitmq", "rabbit_cluster"}
"""Fixtures whose tests kill or reconfigure the server's own processes."""
_LOOKS = re.compile(r"\b(?:which|program|absent|started)\(|tests\.installations|tesseract|skipif")
_MARKS_ITS_OWN_CASES = "tests/security/test_leak_vectors.py"
"""Most of its cases hide tesseract, so CI would only repeat them with every program installed."""
_VERIFY_WITH_OCR = tuple(
    f"tests/unit/redaction/{folder}/test_{name}.py"
    for folder, names in {
        "chronology": "command",
        "editions/typeset": "page_marks",
        "proof": "verify",
        "proof/recognition": "eyes rotated_and_faint",
        "service": "pages",
        "service/chronology": "chronology",
        "service/commands": "offline_parts",
        "service/copies": "editions number_editions",
        "service/detection": "detection",
        "service/names": "case_labels labels ordinary_names",
        "service/register": "linked_registers",
    }.items()
    for name in names.split()
)
"""Files that do not name tesseract, but run the verifier, which uses it where it is installed."""


def mark_needs(item: pytest.Item) -> None:
    """Mark a test that asks for a server or another program."""
    given = item.callspec.params.values() if hasattr(item, "callspec") else ()
    asked = {one for one in given if isinstance(one, str)} & PARAMETERS
    fixtures = FIXTURES & set(getattr(item, "fixturenames", ()))
    if asked or fixtures:
        item.add_marker(pytest.mark.server)
    if (asked | fixtures) & _IN_CONTAINERS and not fixtures & _PRIVATE:
        item.add_marker(pytest.mark.containers)
    uses_program = _looks_for_programs(item.path) or item.nodeid.startswith(_VERIFY_WITH_OCR)
    if item.nodeid.startswith(_MARKS_ITS_OWN_CASES):
        uses_program = False
    if uses_program or item.get_closest_marker("server"):
        item.add_marker(pytest.mark.outside)


@cache
def _looks_for_programs(file: Path) -> bool:
    return bool(_LOOKS.search(file.read_text(encoding="utf-8")))


@pytest.fixture(autouse=True)
def _servers_are_declared(request: pytest.FixtureRequest) -> Iterator[None]:
    """A test that came to use a server is marked so, or `make test` would need one."""
    yield
    used = FIXTURES & set(request.fixturenames)
    assert not used or request.node.get_closest_marker("server"), f"mark it: it uses {used}"


@contextmanager
def started(*ways: Callable[[Path], object]) -> Iterator[object]:
    """The first of several kinds of server that this machine has, in a temporary folder."""
    base = Path(tempfile.mkdtemp(prefix="lockgate-server-"))
    base.chmod(0o755)
    missing = list[str]()
    try:
        for make in ways:
            try:
                server = make(base / make.__name__)
            except NotInstalled as error:
                missing.append(str(error))
                continue
            try:
                yield server
            finally:
                server.close()
            return
    finally:
        shutil.rmtree(base, ignore_errors=True)
    absent(", ".join(missing))


def preferred(
    variable: str, installed: Callable[[Path], object], contained: Callable[[Path], object]
) -> tuple[Callable[[Path], object], ...]:
    """What is installed before a container, unless a container is asked for."""
    return (contained,) if containers.is_wanted(variable) else (installed, contained)


def absent(what: str) -> NoReturn:
    """Skip for want of a server or program; fail where CI is set."""
    if os.environ.get("CI"):
        pytest.fail(f"CI must have this for the test: {what}")
    pytest.skip(f"not on this machine: {what}")


def program(name: str) -> str:
    """The path of an outside program that the test needs; without it the test is ``absent``."""
    return shutil.which(name) or absent(name)


@pytest.fixture(scope="session")
def postgres_cluster() -> Iterator[str]:
    """The URL of a PostgreSQL server on which databases may be made."""
    given = os.environ.get("LOCKGATE_TEST_DATABASE_URL")
    if given:
        yield given
        return
    ways = preferred(containers.POSTGRES, Postgres, containers.ContainedPostgres)
    with started(*ways) as server:
        yield server.url


@pytest.fixture
def postgres_url(postgres_cluster: str) -> Iterator[str]:
    """A fresh database on PostgreSQL."""
    name = f"lockgate_{secrets.token_hex(6)}"
    admin = create_engine(postgres_cluster, isolation_level="AUTOCOMMIT")
    with admin.connect() as connection:
        connection.execute(text(f"CREATE DATABASE {name} TEMPLATE template0"))
    yield make_url(postgres_cluster).set(database=name).render_as_string(hide_password=False)
    with admin.connect() as connection:
        connection.execute(text(f"DROP DATABASE {name} WITH (FORCE)"))
    admin.dispose()


@pytest.fixture(scope="session")
def rabbitmq() -> Iterator[RabbitMQ]:
    """A private node that a test may kill and start again; never a given one."""
    with started(RabbitMQ) as server:
        yield server


@pytest.fixture
def rabbit_cluster() -> Iterator[RabbitCluster]:
    """Three private nodes, of which a test may lose any; never given ones."""
    with started(RabbitCluster) as cluster:
        yield cluster


@pytest.fixture
def postgres_pair() -> Iterator[PostgresPair]:
    """A private primary with a standby that has every commit; never given ones."""
    with started(PostgresPair) as pair:
        yield pair


@pytest.fixture(scope="session")
def amqp_url(request: pytest.FixtureRequest) -> Iterator[str]:
    """The URL of a RabbitMQ node."""
    given = os.environ.get("LOCKGATE_TEST_AMQP_URL")
    if given or (SERVER.exists() and not containers.is_wanted(containers.RABBITMQ)):
        yield given or request.getfixturevalue("rabbitmq").url
        return
    with started(containers.ContainedRabbitMQ) as server:
        yield server.url


@pytest.fixture(scope="session")
def s3_server() -> Iterator[S3Place]:
    """An S3 server that checks signatures.

    A given one is named as ``s3+http://ACCESS:SECRET@HOST:PORT/``, parts quoted as in any URL.
    """
    given = os.environ.get("LOCKGATE_TEST_S3_URL")
    if given:
        yield _given_s3(given)
        return
    with started(Swift) as server:
        yield S3Place(server.endpoint, "", server.access_key, server.secret_key, secure=False)


def _given_s3(url: str) -> S3Place:
    parts = urlsplit(url)
    return S3Place(
        parts.netloc.rpartition("@")[2],
        "",
        unquote(parts.username or ""),
        unquote(parts.password or ""),
        secure=parts.scheme == "s3+https",
    )


@pytest.fixture
def s3_place(s3_server: S3Place) -> S3Place:
    """A fresh bucket."""
    place = replace(s3_server, bucket=f"lockgate-{secrets.token_hex(6)}")
    S3Blobs(place).make_bucket()
    return place
