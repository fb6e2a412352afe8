"""The questions between services, over HTTP: who opened a document, what is released, a name."""

from __future__ import annotations

from shared.adapters.service_http import ServiceClient
from shared.contracts.inner_wire import NAMES, RELEASED, VIEWINGS
from shared.domain.errors import Unavailable
from shared.observe.log import logger
from shared.ports.releases import Released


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
            str(found["release"]), found["downloads"] is True, items, str(found["reader"])
        )
    except (AttributeError, KeyError, TypeError, ValueError) as error:
        raise client.unreadable() from error


def name(client: ServiceClient, person: str) -> str:
    """What a person is called on pages; their id while the front desk does not answer."""
    try:
        return str(client.json("GET", NAMES, params={"person": person}).get("name", person))
    except Unavailable as error:
        logger().warning("name-not-had", reason=error.code)
        return person
