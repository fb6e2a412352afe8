"""Whether a case's manager and partners read its documents with names."""

from dataclasses import dataclass


@dataclass(frozen=True, slots=True)
class CaseReading:
    """The newest choice heard of; ``id`` is the case. A case without one is restricted.

    ``number`` counts the case's choices, so that a late one cannot undo a newer one.
    """

    id: str
    names: bool
    number: int
    revision: int = 0
