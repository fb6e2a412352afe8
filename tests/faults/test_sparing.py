"""The named points leave a message alone before their own kills would have it parked."""

from pathlib import Path
from types import SimpleNamespace

import pika
import pytest

from shared.adapters.bus.rabbit_message import delivery
from shared.adapters.bus.routes import DELIVERY_LIMIT
from tests.faults.armed import Armed


@pytest.mark.parametrize(("deaths", "spared"), [(1, False), (DELIVERY_LIMIT - 4, True)])
def test_deaths_that_rabbitmq_counted_spare_a_message(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, deaths: int, *, spared: bool
) -> None:
    """The broker counts them as deliveries, not as defects; the acknowledgement is spared too."""
    monkeypatch.setattr("tests.faults.armed.time", SimpleNamespace(monotonic=lambda: 100.0))
    (tmp_path / "kill").touch()
    armed = Armed(tmp_path, "redaction-work")
    about = pika.BasicProperties(message_id="evt-1", headers={"x-delivery-count": deaths})
    with armed._take_in_hand([delivery("redaction.work", about, b"").received]):
        assert bool(armed._plan_death("inside the handler", 1)) is not spared
    assert bool(armed._plan_death("before the acknowledgement", 1)) is not spared
