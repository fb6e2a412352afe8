"""The runbook for a lost broker, followed word by word on services that run apart.

The broker's disk is taken away under them, with events waiting on it; whoever follows the page has
the rights that ``lockgate prepare`` gives, and nothing else mends it. A minute and a half, so it is
followed with the other runbooks (`make runbooks`).
"""

import json
import os
import re
import subprocess
import sys
from collections.abc import Iterator, Mapping
from dataclasses import dataclass, field
from pathlib import Path

import pytest

from services.commands.demo.stories.story import Story
from services.commands.prepare import broker
from services.commands.prepare.database import OPERATOR
from shared.contracts.events import SERVICES
from tests.builders.runbooks import EVERY, blocks
from tests.faults.broker_work import until
from tests.installations import PROJECT, Apart
from tests.server_processes.rabbitmq import RabbitMQ
from tests.servers import started

PAGE, SECTION = "alerts.md", "RabbitMQ is down"
WORDS = {name: f"the password of {name}" for name in (*SERVICES, OPERATOR)}

pytestmark = [
    pytest.mark.slow,
    pytest.mark.server,
    pytest.mark.skipif(not EVERY, reason="minutes; make runbooks"),
]


@dataclass
class LeastRights(Apart):
    """Services apart whose users on the broker have the rights of the definitions."""

    passwords: Mapping[str, str] = field(default_factory=dict)

    def environment(self, service: str, place: str) -> dict[str, str]:
        """As any service's, with its own user on the broker."""
        return super().environment(service, place) | self.bus_of(service)

    def operator(self) -> dict[str, str]:
        """What a command has that looks at everything."""
        own = {"LOCKGATE_DATA_DIR": str(self.folder)}
        return super().environment("storage", "web") | own | self.bus_of(OPERATOR)

    def bus_of(self, user: str) -> dict[str, str]:
        """Where the broker is for one of its users."""
        file = self.folder / f"{user}.password"
        file.write_text(self.passwords[user])
        file.chmod(0o600)
        place = self.amqp_url.rpartition("@")[2].partition("/")[0]
        return {
            "LOCKGATE_BUS_URL": f"amqp://{user}@{place}/{broker.VHOST}",
            "LOCKGATE_BUS_PASSWORD_FILE": str(file),
        }


@pytest.fixture
def node(tmp_path: Path) -> Iterator[RabbitMQ]:
    """A broker of its own, made from definitions that lie where the page looks for them."""
    definitions = tmp_path / "prepared" / "broker" / "definitions.json"
    definitions.parent.mkdir(parents=True)
    definitions.write_text(json.dumps(broker.definitions(WORDS)))
    with started(RabbitMQ) as server:
        server.control("import_definitions", str(definitions))
        yield server


@pytest.fixture
def installation(tmp_path: Path, node: RabbitMQ, postgres_url: str) -> Iterator[LeastRights]:
    """Services apart on that broker."""
    running = LeastRights(tmp_path / "apart", postgres_url, node.url, passwords=WORDS)
    yield running
    running.stop()


def commands(block: str) -> list[str]:
    """The commands of a block, without what the shell writes before them."""
    return re.findall(r"^[$#] (.+)$", block, flags=re.MULTILINE)


def typed(command: str, running: LeastRights, node: RabbitMQ, folder: Path) -> tuple[int, str]:
    """What a person sees who types a command where the page says."""
    everything = re.search(r"lockgate (dead-letters|fsck)", command)
    own = running.operator() if everything else running.environment("intake", "work")
    script = "\n".join(
        [
            "set -o pipefail",
            f'lockgate() {{ "{sys.executable}" -m services.cli "$@"; }}',
            node.shell,
            command.replace(":8082/", f":{running.manage_port('intake', 'work')}/"),
        ]
    )
    environment = own | {"PYTHONPATH": str(PROJECT), "PATH": os.environ["PATH"]}
    done = subprocess.run(
        ["bash", "-c", script], cwd=folder, env=environment, capture_output=True, text=True,
        check=False, timeout=120,
    )  # fmt: skip
    return done.returncode, done.stdout + done.stderr


def nothing_waits(figures: str) -> bool:
    """Whether every event is on the broker."""
    found = re.findall(r"^lockgate_outbox_waiting\S* (\S+)$", figures, flags=re.MULTILINE)
    return [float(one) for one in found] == [0]


def test_a_lost_broker_is_mended_by_its_page(
    installation: LeastRights, node: RabbitMQ, tmp_path: Path
) -> None:
    """What the page says is seen; after its one command, uploads from before and meanwhile arrive."""
    story = Story(installation.players(), lambda _line: None)
    story.open_case()
    story.invite()
    story.fill_register()
    story.ask_agencies()
    node.wipe()
    node.start()

    looking, mending, over = (commands(block) for block in blocks(PAGE, "console", SECTION))
    code, said = typed(looking[0], installation, node, tmp_path)
    assert code != 0
    assert "bus-unknown-user" in said, said
    for command in looking[1:]:
        assert "command not found" not in typed(command, installation, node, tmp_path)[1]

    for command in mending:
        code, said = typed(command, installation, node, tmp_path)
        assert code == 0, said

    story.upload()
    assert until(lambda: nothing_waits(typed(over[0], installation, node, tmp_path)[1]), 120)
    for command in over:
        code, said = typed(command, installation, node, tmp_path)
        if "doctor" in command:  # all services share a role of the database here, and it says so
            assert re.search(r"^ok +bus:", said, flags=re.MULTILINE), said
            assert re.search(r"^ok +bus rights", said, flags=re.MULTILINE), said
        else:
            assert code == 0, f"{command}\n{said}"
