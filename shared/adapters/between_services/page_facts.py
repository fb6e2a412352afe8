"""The questions of ``shared.ports.page_facts`` over HTTP. Each raises Unavailable."""

from shared.adapters.between_services.client import ServiceClient
from shared.contracts.inner_wire import ACCESS, SENDER
from shared.domain.access.policy import Target
from shared.ports.page_facts import PersonAccess, ReceivedDocument, RequestRow, Returns

# Somebody is waiting for the page, which can be shown without these parts.
_SECONDS = 10.0


def find_returns(client: ServiceClient, path: str, case: str) -> Returns:
    """Return what a case has asked for and received. ``path`` is intake's, or storage's relay."""
    answer = client.json("GET", path, params={"case": case}, timeout=_SECONDS)
    try:
        requests = tuple(RequestRow(**row) for row in answer.pop("requests"))
        documents = tuple(ReceivedDocument(**row) for row in answer.pop("documents"))
        doubted = tuple(answer.pop("doubted_labels"))
        return Returns(requests=requests, documents=documents, doubted_labels=doubted, **answer)
    except (KeyError, TypeError) as error:
        raise client.unreadable() from error


def find_sender(client: ServiceClient, document: str) -> Target:
    """Return the case, agency and request that a document belongs to."""
    answer = client.json("GET", SENDER, params={"document": document}, timeout=_SECONDS)
    try:
        return Target(case=answer["case"], agency=answer["agency"], request=answer["request"])
    except KeyError as error:
        raise client.unreadable() from error


def list_access(client: ServiceClient, case: str) -> tuple[PersonAccess, ...]:
    """Return who has or had access to a case's copies."""
    answer = client.json("GET", ACCESS, params={"case": case}, timeout=_SECONDS)
    try:
        return tuple(PersonAccess(**row) for row in answer["access"])
    except (KeyError, TypeError) as error:
        raise client.unreadable() from error
