"""The questions of ``page_facts`` and ``case_holds`` over HTTP. Each raises Unavailable."""

from datetime import date
from typing import Any

from shared.adapters.between_services.client import ServiceClient
from shared.contracts.inner_wire import ACCESS, SENDER, STANDING
from shared.domain.access.policy import Target
from shared.ports.case_holds import CaseHold, CaseStanding, DatedStep, HoldCode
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
        answer["family_holds"] = tuple(answer["family_holds"])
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


def find_standing(client: ServiceClient, case: str) -> CaseStanding:
    """Return what holds a case's destruction, and the days that its end must follow."""
    answer = client.json("GET", STANDING, params={"case": case}, timeout=_SECONDS)
    try:
        return CaseStanding(
            holds=tuple(
                CaseHold(hold["id"], HoldCode(hold["code"]), hold["words"])
                for hold in answer["holds"]
            ),
            began_on=date.fromisoformat(answer["began_on"]),
            last_step=_read_step(answer["last_step"]),
            closing=answer["closing"] and _read_step(answer["closing"]),
            has_unsent_takedown=answer["has_unsent_takedown"],
        )
    except (KeyError, TypeError, ValueError) as error:
        raise client.unreadable() from error


def _read_step(step: dict[str, Any]) -> DatedStep:
    return DatedStep(step["called"], date.fromisoformat(step["day"]))
