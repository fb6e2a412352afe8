"""How a service says which of its dataclasses are kept, without naming a database.

Each service lists its records in ``domain/records.py``; the SQL adapter makes one table of each
from the field types: str, int, bool, float, bytes, date, aware datetime, StrEnum, these or None,
and tuples or mappings of JSON values.
"""

from dataclasses import dataclass


@dataclass(frozen=True, slots=True)
class Record:
    """One kept dataclass: its table, its primary key field, unique and indexed field groups.

    With ``tracked_by``, every write of a row renews the ``ChangeToken`` whose id is in that field.
    Such a record has a ``case``, and neither field of a row ever changes.
    """

    kind: type
    table: str
    key: str = "id"
    unique: tuple[tuple[str, ...], ...] = ()
    indexed: tuple[tuple[str, ...], ...] = ()
    tracked_by: str = ""


@dataclass(frozen=True, slots=True)
class ChangeToken:
    """A random value that the unit of work renews with each write of the rows that it stands for.

    Transactions that find the same token, or none, find the same rows. A count would not do: one
    that was rolled back is used again.
    """

    id: str
    case: str
    token: str


CHANGE_TOKENS = Record(ChangeToken, "change_token", indexed=(("case",),))
