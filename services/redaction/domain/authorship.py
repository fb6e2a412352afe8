"""Who wrote a document of the partnership's own, and whom it is for."""

from __future__ import annotations

from dataclasses import dataclass

PARTNERSHIP = "partnership"
"""The agency of such a document."""


@dataclass(frozen=True, slots=True)
class Authorship:
    """``id`` is the document's. ``audience`` is empty unless it was written to one recipient."""

    id: str
    case: str
    people: tuple[str, ...]
    audience: str
