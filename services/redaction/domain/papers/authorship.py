"""Who wrote a document of the partnership's own, and whom it is for."""

from dataclasses import dataclass
from datetime import datetime

PARTNERSHIP = "partnership"
"""The agency of such a document."""


@dataclass(frozen=True, slots=True)
class Authorship:
    """``id`` is the document's. ``audience`` is empty unless it was written to one recipient."""

    id: str
    case: str
    people: tuple[str, ...]
    audience: str


@dataclass(frozen=True, slots=True)
class AuthorList:
    """The last list of words to change that was sent about the paper ``id``.

    ``object`` is the sealed list, and ``people`` are the authors who were told.
    """

    id: str
    case: str
    object: str
    people: tuple[str, ...]
    sent_by: str
    sent_at: datetime
