"""Loads the parts of "Redaction and sharing" that intake and storage know."""

from collections.abc import Callable
from dataclasses import dataclass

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
