"""Notification's web application, and its visitors."""

import re

from cryptography.hazmat.primitives.asymmetric.ed25519 import Ed25519PrivateKey

from services.notification.bootstrap import Panel, build
from shared.domain.access.access_tokens import AccessClaims, TokenKind, mint
from shared.domain.access.policy import Role
from shared.ports.bus import DeadLetter, Message
from shared.web.settings import WebSettings
from tests.builders.notification.room import Room
from tests.platform_kit import START, fake_sign, fake_verify

HERE = "http://localhost"
QUEUE = "redaction.work"
FORM_TOKEN = re.compile(r'name="csrf_token" value="([^"]+)"')


class Letters:
    """A bus that only has dead letters."""

    def __init__(self) -> None:
        self.kept = {"evt-1": '<script>alert("x")</script>'}

    def dead_letters(self, queue: str) -> list[DeadLetter]:
        """Those of one queue."""
        if queue != QUEUE:
            return []
        return [
            DeadLetter(queue, Message(key, kind, "case-1", b""), "consumer-failed", 5, START)
            for key, kind in self.kept.items()
        ]

    def replay(self, queue: str, message_id: str) -> bool:
        """Put one back."""
        return self.kept.pop(message_id, None) is not None


class Site:
    """The application over a room."""

    def __init__(self, room: Room) -> None:
        self.room, self.letters = room, Letters()
        self.app = build(
            units=room.units, vault=room.vault, bus=self.letters, clock=room.clock,
            mail=room.mail, site=HERE, panel=Panel(None, None, None),
            signing_key=Ed25519PrivateKey.generate(),
            web=WebSettings(secret_key=b"k" * 32, rate_limit=""), verify=fake_verify,
        ).web  # fmt: skip
        self.app.config["TESTING"] = True

    def client(self, person: str, *roles: Role):
        """A browser in which somebody is signed in."""
        now = int(self.room.clock.now().timestamp())
        claims = AccessClaims(
            TokenKind.SESSION, "intake", person, "lockgate", now, now + 300, session="ses-1",
            revision=1, roles=tuple(role.value for role in roles),
        )  # fmt: skip
        client = self.app.test_client()
        client.set_cookie("lockgate-access", mint(claims, fake_sign("intake")))
        return client


def post(client, page: str, path: str, status: int = 303):
    """Send the form of a page."""
    found = FORM_TOKEN.search(client.get(page).text)
    assert found, client.get(page).text[-3000:]
    answer = client.post(path, data={"csrf_token": found[1]}, headers={"Origin": HERE})
    assert answer.status_code == status, answer.text[-2000:]
    return answer
