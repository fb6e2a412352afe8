"""Who is to get each document, and who is to work on it. A corrected version inherits both."""

from collections.abc import Iterator, Mapping
from dataclasses import dataclass

from shared.ports.records import Record


@dataclass(frozen=True, slots=True)
class RecipientChoice:
    """What people said about the recipients of the document ``id``, as audiences in text.

    ``approved`` are all for whom it was ever approved. ``takes_defaults`` is false for a document
    that was approved before recipients could be chosen: it gains none unless somebody says so.
    With the case's ``id``, it is what was said for all the agencies' documents at once.
    """

    id: str
    case: str
    given: tuple[str, ...] = ()
    not_given: tuple[str, ...] = ()
    approved: tuple[str, ...] = ()
    takes_defaults: bool = True
    revision: int = 0


@dataclass(frozen=True, slots=True)
class Assignment:
    """The officer and the second reader to whom the document ``id`` was given, if anybody."""

    id: str
    case: str
    officer: str = ""
    second_reader: str = ""
    revision: int = 0


RECORDS = (
    Record(RecipientChoice, "recipient_choice", indexed=(("case",),)),
    Record(Assignment, "assignment", indexed=(("case",),)),
)


def walk_versions(document: str, replaces: Mapping[str, str]) -> Iterator[str]:
    """A document, then the one that it corrects, and so on; each once."""
    passed = set()
    while document and document not in passed:
        yield document
        passed.add(document)
        document = replaces.get(document, "")
