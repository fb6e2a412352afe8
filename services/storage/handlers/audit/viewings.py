"""Who opened a document, told to the front desk for the page of the document."""

from collections.abc import Callable

from services.storage.handlers.audit.seen import Sought, who_saw
from shared.ports.unit_of_work import UnitOfWork, UnitOfWorkFactory

Seen = tuple[str, str, str]
"""A person's id, the purpose they gave, and the time in ISO 8601."""

Viewings = Callable[[str, str], tuple[Seen, ...]]
"""(case, document) -> who opened it, oldest first."""


def over(units: UnitOfWorkFactory) -> Viewings:
    """The question, each time in a unit of work of its own."""

    def look(case: str, document: str) -> tuple[Seen, ...]:
        with units() as uow:
            return of_document(case, document, uow=uow)

    return look


def of_document(case: str, document: str, *, uow: UnitOfWork) -> tuple[Seen, ...]:
    """Every opening of the document, its parts, readings and editions, oldest first."""
    lines = who_saw(Sought(case=case, document=document, services=True), uow=uow)
    return tuple(
        (line.actor, str(line.facts.get("purpose", "")), line.at.isoformat())
        for line in reversed(lines)
    )
