"""The questions between services, over HTTP: openings, releases, names, notices and tokens."""

from datetime import datetime
from typing import Any

from shared.adapters.between_services.client import ServiceClient
from shared.contracts.inner_wire import MAILINGS, NAMES, RELEASED, TOKEN_HOLDER, VIEWINGS
from shared.domain.errors import Unavailable
from shared.domain.organisations.bodies import Body
from shared.observe.log import logger
from shared.ports.mailings import Addressee, ShownMailing
from shared.ports.releases import Released
from shared.ports.reviewer_tokens import TokenHolder

_PAGE_PATIENCE = (3.0, 10.0)
"""Seconds to connect and to answer, for a question whose page can be shown without it."""


def viewings(client: ServiceClient, case: str, document: str) -> tuple[tuple[str, str, str], ...]:
    """Person, purpose and time of each opening, oldest first; raises Unavailable."""
    answer = client.json("GET", VIEWINGS, params={"case": case, "document": document})
    try:
        return tuple(
            (str(person), str(purpose), str(at)) for person, purpose, at in answer["viewings"]
        )
    except (KeyError, TypeError, ValueError) as error:
        raise client.unreadable() from error


def released(client: ServiceClient, case: str, person: str, audience: str) -> Released | None:
    """Their release, if it can be read in a browser now; raises Unavailable."""
    asked = {"case": case, "person": person, "audience": audience}
    answer = client.json("GET", RELEASED, params=asked)
    try:
        if (found := answer["released"]) is None:
            return None
        items = {str(key): (str(item), str(cited)) for key, (item, cited) in found["items"].items()}
        return Released(
            str(found["release"]),
            found["downloads"] is True,
            items,
            str(found["reader"]),
            int(found["paused_documents"]),
        )
    except (AttributeError, KeyError, TypeError, ValueError) as error:
        raise client.unreadable() from error


def mailings(client: ServiceClient, case: str, person: str) -> list[ShownMailing]:
    """Return a case's notices to national bodies, read by this person; raises Unavailable."""
    asked = {"case": case, "person": person}
    answer = client.json("GET", MAILINGS, params=asked, timeout=_PAGE_PATIENCE)
    try:
        return [_read_mailing(mailing) for mailing in answer["mailings"]]
    except (KeyError, TypeError, ValueError) as error:
        raise client.unreadable() from error


def _read_mailing(untrusted: dict[str, Any]) -> ShownMailing:
    return ShownMailing(
        title=str(untrusted["title"]),
        created_at=datetime.fromisoformat(untrusted["created_at"]),
        subject=str(untrusted["subject"]),
        text=str(untrusted["text"]),
        file_count=int(untrusted["file_count"]),
        hashes=tuple(str(digest) for digest in untrusted["hashes"]),
        addressees=tuple(_read_addressee(addressee) for addressee in untrusted["addressees"]),
    )


def _read_addressee(untrusted: dict[str, Any]) -> Addressee:
    sent_at = untrusted["sent_at"]
    return Addressee(
        delivery=str(untrusted["delivery"]),
        body=Body(untrusted["body"]),
        state=str(untrusted["state"]),
        reason=str(untrusted["reason"]),
        sent_at=datetime.fromisoformat(sent_at) if sent_at else None,
    )


def find_token_holder(client: ServiceClient, untrusted_secret: str) -> TokenHolder | None:
    """Return whose token this is, or None if it does not work; raises Unavailable."""
    answer = client.json(
        "POST", TOKEN_HOLDER, data={"secret": untrusted_secret}, timeout=_PAGE_PATIENCE
    )
    try:
        return None if answer["holder"] is None else TokenHolder(**answer["holder"])
    except (KeyError, TypeError) as error:
        raise client.unreadable() from error


def fetch_description(client: ServiceClient) -> dict[str, Any]:
    """Return the OpenAPI description that the other service serves; raises Unavailable."""
    return client.json("GET", "/api/v1/openapi.json", timeout=_PAGE_PATIENCE)


def name(client: ServiceClient, person: str) -> str:
    """What a person is called on pages; their id while the front desk does not answer."""
    try:
        return str(client.json("GET", NAMES, params={"person": person}).get("name", person))
    except Unavailable as error:
        logger().warning("name-not-had", reason=error.code)
        return person
