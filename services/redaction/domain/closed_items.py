"""What redaction keeps about the twins of a wrong child's file."""

from dataclasses import dataclass

from shared.domain.wrong_child import FileAccess, WrongFile
from shared.ports.records import Record


@dataclass(frozen=True, slots=True)
class WrongFileFact(WrongFile):
    """Intake's decision on some bytes, as it was heard."""


@dataclass(frozen=True, slots=True)
class ClosedItem:
    """A file that is closed or held, because it or a file around it has the bytes ``sha256``.

    ``id`` is the item's. Nobody works on the file meanwhile, so its release needs to know how far
    its document was: whether it ``was_submitted``, and with which ``register_version``.
    """

    id: str
    case: str
    document: str
    path: str
    sha256: str
    access: FileAccess
    was_submitted: bool
    register_version: int


RECORDS = (
    Record(WrongFileFact, "wrong_file_fact", indexed=(("case",),)),
    Record(ClosedItem, "closed_item", indexed=(("case",), ("document",))),
)
