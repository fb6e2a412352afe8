"""Loads the parts of "Redaction and sharing" that intake and storage know."""

from collections.abc import Callable
from dataclasses import dataclass
from typing import TypeVar

from shared.domain.errors import Unavailable
from shared.observe.log import logger
from shared.ports.page_facts import FindReturns, ListAccess, ask_nobody

_Answer = TypeVar("_Answer")


@dataclass(frozen=True, slots=True)
class OtherServices:
    """The questions that the page asks."""

    find_returns: FindReturns = ask_nobody
    list_access: ListAccess = ask_nobody


NOT_CONNECTED = OtherServices()


def load_part(question: Callable[[str], _Answer], case: str) -> _Answer | None:
    """Return the answer, or None if the service gives none. The page then says so in its place."""
    try:
        return question(case)
    except Unavailable as error:
        logger().warning("page-part-not-loaded", reason=error.code)
        return None
