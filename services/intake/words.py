"""Words for codes that intake shows."""

from types import MappingProxyType

from services.intake.domain.documents.uploads import (
    LATE_HELP,
    LEFT_LOCKED,
    LEFT_OUT,
    LOCKED_INSIDE,
    LOCKED_WHOLE,
    PASSWORD_LATE,
    REPEATED,
)
from services.intake.inspection.reasons import REASONS
from shared.ports.vault import WRONG_CHILD
from shared.text.identifiers import KINDS

_OWN = MappingProxyType(
    {
        "file-infected": "The antivirus check found something harmful in the file. Do not send it "
        "again; ask your IT service to look at it.",
        "file-changed": "The file changed or was damaged while it was being sent. Send it again.",
        "not-scanned": (
            "The antivirus check has not finished. The file is kept encrypted, and will be checked "
            "again automatically."
        ),
        LOCKED_WHOLE: "The file is protected by a password. Enter the password to finish "
        "sending it.",
        LOCKED_INSIDE: "A file inside it is protected by a password. Enter the password to finish "
        "sending it.",
        REPEATED: "This agency has already sent an identical file for this case.",
        WRONG_CHILD: "This file is closed in this case, because it is about the wrong child. Send "
        "the right file. If it was closed by mistake, tell the case's manager and save a new copy.",
        LEFT_OUT: "No agency was chosen for it.",
        "folder-empty": "The folder is empty. If it should not be, find its files and add them.",
        "system-file": "This is a system file that the computer made, not a record.",
        PASSWORD_LATE: LATE_HELP,
        LEFT_LOCKED: (
            "A password-protected file inside it has not been read. Send that file again by itself."
        ),
        "antivirus-not-configured": "No antivirus check is installed here.",
        "antivirus-incomplete": "The antivirus check may have left out large parts of the file.",
    }
)
OTHERWISE = "The file could not be checked. Save it again and upload the new copy."

_ROLES = MappingProxyType(
    {
        "child": "child",
        "sibling": "brother or sister",
        "parent": "parent",
        "carer": "carer",
        "relative": "relative",
        "professional": "professional",
    }
)
_NUMBERS = MappingProxyType(
    {kind.register_types[0]: kind.page_name for kind in KINDS if kind.page_name}
)


def role_called(role: str) -> str:
    """A role of the register for people; empty for one that says nothing."""
    return _ROLES.get(role, "")


def number_called(kind: str) -> str:
    """A kind of number of the register for people."""
    return _NUMBERS.get(kind.casefold(), f"Number ({kind})")


def refusal_help(code: str) -> str:
    """What to tell the person who sent a file; plain words for any code."""
    if code in _OWN:
        return _OWN[code]
    return REASONS[code].text if code in REASONS else OTHERWISE
