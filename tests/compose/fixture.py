"""Containers for tests that are asked for by name: nothing here runs in the default test run."""

import os
from collections.abc import Iterator
from pathlib import Path

import pytest

from services.commands.demo.free_port import free_port
from tests.installations import PROJECT, Compose

CONTACT = "Ring the business unit on 01632 960999"


def write_variables(folder: Path) -> str:
    """The path of a file with ENV's variables and a contact.

    With it, Compose ignores the ``.env`` and the override of a real installation in this checkout.
    """
    given = (PROJECT / os.environ["ENV"]).read_text() if os.environ.get("ENV") else ""
    file = folder / "journeys.env"
    file.write_text(f'{given}\nCOMPOSE_FILE=docker-compose.yml\nLOCKGATE_CONTACT="{CONTACT}"\n')
    return str(file)


@pytest.fixture(scope="session")
def compose(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Compose]:
    """An installation as `make up` makes it, removed at the end.

    ENV names the file of variables. COMPOSE_PROJECT_NAME plays on an installation that is up and
    leaves it as it is; how its people sign in is kept in the build folder.
    """
    standing = os.environ.get("COMPOSE_PROJECT_NAME", "")
    ports = {f"{one}_PORT": str(free_port()) for one in ("SITE", "MAIL", "DASHBOARDS")}
    kept = PROJECT / "build" / "compose" / standing
    folder = kept if standing else tmp_path_factory.mktemp("compose")
    project = standing or "lockgate-journeys"
    variables = {} if standing else {**ports, "ENV": write_variables(folder)}
    running = Compose(folder, project, variables, standing=bool(standing))
    try:
        yield running
    finally:
        if not standing:
            running.stop()
