"""Storage's web application, and its visitors."""

from flask.testing import FlaskClient

from services.storage.domain.records import LogLeaf, Release, ReleaseItem
from shared.domain.access.access_tokens import AccessClaims, TokenKind, mint
from shared.domain.access.policy import Role
from tests.builders.storage.room import Room
from tests.builders.storage.room import service as made
from tests.platform_kit import fake_sign

HERE = "http://localhost"


class Site:
    """The service's application, asked by different people."""

    def __init__(self, room: Room, **more: object) -> None:
        self.room = room
        service, self.vault = made(room, "/library", **more)
        self.service = service
        self.app = service.web
        self.app.config["TESTING"] = True

    def client(self, person: str = "", *roles: Role) -> FlaskClient:
        """A browser in which this person is signed in."""
        client = self.app.test_client()
        if person:
            client.set_cookie("lockgate-access", self._token(person, roles))
        return client

    def bearer(self, person: str, *roles: Role) -> dict[str, str]:
        """The header of an API client."""
        return {"Authorization": f"Bearer {self._token(person, roles)}"}

    def _token(self, person: str, roles: tuple[Role, ...]) -> str:
        now = int(self.room.clock.now().timestamp())
        claims = AccessClaims(
            TokenKind.SESSION, "intake", person, "lockgate", now, now + 300, session="ses-1",
            roles=tuple(role.value for role in roles),
        )  # fmt: skip
        return mint(claims, fake_sign("intake"))


def release_of(room: Room, person: str) -> Release:
    """The one release of a person."""
    with room.units() as uow:
        [found] = uow.find(Release, person=person)
    return found


def items_of(room: Room, release: Release) -> list[ReleaseItem]:
    """A release's items."""
    with room.units() as uow:
        return uow.find(ReleaseItem, release=release.id, order_by="number")


def openings(room: Room) -> list[tuple[str, str]]:
    """Person and document of every opening on the log."""
    with room.units() as uow:
        leaves = uow.find(LogLeaf, entry_kind="object.opened")
    return [(leaf.actor, leaf.document) for leaf in leaves]


def form_token(client: FlaskClient, page: str) -> str:
    """The token of the form on a page."""
    text = client.get(page).text
    return text.partition('name="csrf_token" value="')[2].partition('"')[0]


def post(client: FlaskClient, page: str, path: str, **fields: str):
    """Send the form of a page."""
    data = {**fields, "csrf_token": form_token(client, page)}
    return client.post(path, data=data, headers={"Origin": HERE})
