"""Opaque identifiers. They carry no meaning about a child, a family or a place."""

import re
import secrets
import time
from datetime import UTC, datetime

_ALPHABET = "0123456789abcdefghjkmnpqrstvwxyz"  # Crockford base 32: no i, l, o, u
_ID = re.compile(rf"[a-z]{{2,5}}-[{_ALPHABET}]{{26}}")


FOLDER_UPLOAD, FOLDER_DOCUMENT = "fupl", "fdoc"
"""What the ids of a file begin with that was brought in with a folder."""
NATIONAL = "NR"
"""What the reference of a national review begins with."""


def new_id(prefix: str) -> str:
    """A fresh id such as ``doc-01k9…``: 48 bits of milliseconds, then 80 random bits.

    Ids sort by time of making to the millisecond and cannot be guessed.
    """
    return _written(prefix, (int(time.time() * 1000) << 80) | secrets.randbits(80))


def scattered_id(prefix: str) -> str:
    """A fresh id of the same form, all random, for records that many change at the same time.

    Ids that sort by time lie on one page of an index, and PostgreSQL takes transactions that read
    and change one page for rivals: it would undo one of them.
    """
    return _written(prefix, secrets.randbits(128))


def is_id(text: str) -> bool:
    """Whether a text has the form of these ids, with a prefix of two to five letters."""
    return _ID.fullmatch(text) is not None


def read_time(made_id: str) -> datetime:
    """When ``new_id`` made an id."""
    milliseconds = 0
    for digit in made_id.partition("-")[2][:10]:
        milliseconds = milliseconds * 32 + _ALPHABET.index(digit)
    return datetime.fromtimestamp(milliseconds / 1000, UTC)


def _written(prefix: str, number: int) -> str:
    digits = []
    for _ in range(26):
        number, rest = divmod(number, 32)
        digits.append(_ALPHABET[rest])
    return f"{prefix}-{''.join(reversed(digits))}"
