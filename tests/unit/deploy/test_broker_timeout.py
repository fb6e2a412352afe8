"""The broker waits for an acknowledgement for longer than any work may take."""

import re
from pathlib import Path

from services.redaction.engine.copies.pipeline import PROOF_SECONDS
from services.redaction.handlers.reading.file_tree import MAX_ITEMS
from services.redaction.readers.host.client import OCR_LIMITS, RENDER_LIMITS
from shared.adapters.bus.rabbit_topology import PARTS

PROJECT = Path(__file__).resolve().parents[3]
SHIPPED = PROJECT / "deploy" / "compose" / "broker" / "rabbitmq.conf"


def milliseconds(text: str) -> int:
    """The timeout that a text sets."""
    [given] = re.findall(r"consumer_timeout = (\d+)", text)
    return int(given)


def test_the_guide_for_other_brokers_gives_the_shipped_timeout():
    """Whoever brings a broker sets the same."""
    guide = PROJECT / "docs" / "runbooks" / "deployments.md"
    assert milliseconds(guide.read_text()) == milliseconds(SHIPPED.read_text())


def test_the_shipped_timeout_is_above_the_longest_work():
    """One message reads every file of a document, and a worker holds one message of each part."""
    reading = MAX_ITEMS * OCR_LIMITS.wall_seconds
    building = RENDER_LIMITS.wall_seconds + 2 * PROOF_SECONDS
    assert milliseconds(SHIPPED.read_text()) / 1000 > PARTS * max(reading, building)


def test_the_broker_takes_the_shipped_timeout(rabbitmq):
    """A node that was started with that line has it in force, in place of its 30 minutes."""
    said = rabbitmq.control("eval", "application:get_env(rabbit, consumer_timeout).")
    assert said.strip() == f"{{ok,{milliseconds(SHIPPED.read_text())}}}"
