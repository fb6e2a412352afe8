"""The one rule for a file that has the same bytes as a wrong child's file in the same case.

Such a file is called a twin. It may be an upload, an earlier version, or a file inside another.
"""

import hashlib
from collections.abc import Iterable
from dataclasses import dataclass
from enum import StrEnum


class FileAccess(StrEnum):
    """Whether people may open a file. Nobody opens a held one, but the manager can release it."""

    OPEN = "open"
    HELD = "held"
    CLOSED = "closed"


TWIN_REASONS = {FileAccess.CLOSED: "wrong-child", FileAccess.HELD: "twin-held"}
"""The ``reason`` of a twin that is held back, and of the editions that were withdrawn with it."""
TWIN_REASONS_IN_WORDS = {
    TWIN_REASONS[FileAccess.CLOSED]: "the copy showed a file about the wrong child",
    TWIN_REASONS[FileAccess.HELD]: "the copy showed a file that may be the wrong child's",
}
"""Each as staff read it, after "Closed for the reviewer:"."""
NO_AGENCY = ""
"""The ``agency`` of a file that may be harmless.

It lay inside a wrong child's email or ZIP, or has nearly the same words as a wrong child's file.
"""


@dataclass(frozen=True, slots=True)
class WrongFile:
    """What holds in one case for the bytes with this hash, wherever one agency sent them.

    ``CLOSED`` is final: the agency or the manager said that they are about the wrong child.
    ``OPEN`` means that the manager released this agency's twin.
    """

    id: str
    case: str
    sha256: str
    agency: str
    access: FileAccess


def name_wrong_file(case: str, sha256: str, agency: str) -> str:
    """Return the id of the ``WrongFile`` for these bytes and this agency."""
    return "wrong-" + hashlib.sha256(f"{case} {sha256} {agency}".encode()).hexdigest()[:26]


def judge_file(sha256: str, agency: str, wrong_files: Iterable[WrongFile]) -> FileAccess:
    """Return whether a file that an agency sent may be opened, given its case's ``wrong_files``.

    One agency's word closes its own files. It only holds another's, which may have sent the same
    letter for a good reason. A file that only lay inside a wrong child's is held for every agency.
    """
    access = FileAccess.OPEN
    for wrong_file in wrong_files:
        if wrong_file.sha256 != sha256:
            continue
        if wrong_file.agency == agency:
            return wrong_file.access
        if wrong_file.access is FileAccess.CLOSED or wrong_file.agency == NO_AGENCY:
            access = FileAccess.HELD
    return access


def rank_access(access: FileAccess) -> int:
    """Return a number that is higher for stricter access."""
    return list(FileAccess).index(access)
