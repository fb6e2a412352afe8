"""The patterns of the broker's rights are short enough for it, and allow no more than they must."""

import re

import pytest

from services.commands.prepare.broker import definitions, sent_by
from services.commands.prepare.database import OPERATOR
from shared.contracts import events

USERS = (*events.SERVICES, OPERATOR)
DEFINITIONS = definitions(dict.fromkeys(USERS, "a password"))
LONGEST_PATTERN = 1024


def test_no_pattern_is_longer_than_the_broker_takes():
    """RabbitMQ 4.3 does not start with a longer one. Each new type of event makes one grow."""
    for rights in (*DEFINITIONS["permissions"], *DEFINITIONS["topic_permissions"]):
        for action in ("configure", "write", "read"):
            assert len(rights.get(action, "").encode()) <= LONGEST_PATTERN, (rights["user"], action)


@pytest.mark.parametrize("rights", DEFINITIONS["permissions"], ids=USERS)
def test_the_right_to_ask_after_every_queue_opens_no_way_into_one(rights):
    """RabbitMQ 4.3 wants some right on a queue. A way in needs a binding, or the default exchange."""
    assert all(re.search(rights["write"], queue["name"]) for queue in DEFINITIONS["queues"])
    exchanges = [exchange["name"] for exchange in DEFINITIONS["exchanges"]]
    assert not any(re.search(rights["read"], name) for name in exchanges)
    assert not re.search(rights["write"], "amq.default")
    own_prefixes = ("lockgate.", f"{rights['user']}.")
    for name in exchanges:
        if name.endswith((".retry", ".dead")) and not name.startswith(own_prefixes):
            assert not re.search(rights["write"], name)


@pytest.mark.parametrize("user", USERS)
def test_a_user_may_send_its_own_events_and_no_others(user):
    """Every subject is tried with every ending, and a key must end in the number of a part."""
    [rights] = [rights for rights in DEFINITIONS["topic_permissions"] if rights["user"] == user]
    pattern = re.compile(rights["write"])
    halves = [spec.type.partition(".") for spec in events.specs()]
    candidates = {f"{subject}.{ending}" for subject, _, _ in halves for _, _, ending in halves}
    assert {kind for kind in candidates if pattern.search(f"{kind}.12")} == set(sent_by(user))
    assert not pattern.search(".1")
    for kind in sent_by(user):
        for key in (kind, f"x{kind}.1", f"{kind}.1.x", f"{kind}x1", f"{kind.replace('.', 'x')}.1"):
            assert not pattern.search(key)
