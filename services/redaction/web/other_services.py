"""Loads the parts of "Redaction and sharing" that intake and storage know."""

from collections.abc import Callable, Iterable
from dataclasses import dataclass

from shared.domain.copies.audience import AudienceKind
from shared.domain.errors import Unavailable
from shared.observe.log import logger
from shared.ports.page_facts import FindReturns, ListAccess, ask_nobody


@dataclass(frozen=True, slots=True)
class OtherServices:
    """The questions that the page asks."""

    find_returns: FindReturns = ask_nobody
    list_access: ListAccess = ask_nobody


NOT_CONNECTED = OtherServices()


def load_part[Answer](question: Callable[[str], Answer], case: str) -> Answer | None:
    """Return the answer, or None if the service gives none. The page then says so in its place."""
    try:
        return question(case)
    except Unavailable as error:
        logger().warning("page-part-not-loaded", reason=error.code)
        return None


def list_family_holds(others: OtherServices, case: str, audiences: Iterable[object]) -> list[str]:
    """Return why relatives get nothing new. Intake is asked only if a copy is for a relative."""
    if not any(str(audience).startswith(AudienceKind.FAMILY) for audience in audiences):
        return []
    returns = load_part(others.find_returns, case)
    # Storage keeps the copy back whether or not the hold can be shown here.
    return list(returns.family_holds) if returns else []
