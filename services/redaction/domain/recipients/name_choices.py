"""What is kept of the names that a reviewer may know. No name is stored."""

from dataclasses import dataclass
from datetime import datetime

from shared.ports.records import Record


@dataclass(frozen=True, slots=True)
class NameChoice:
    """A manager's choice of one name of one person, for the reviewer who holds ``membership``.

    ``name_key`` is a keyed hash of the label, of who it then stood for, and of the name. So a
    choice finds its name only while all three are the same, and never once the source documents
    are destroyed. ``agreed_by`` is the second reader, and is empty while it waits for one.
    ``known_secrets`` are those that were kept from the reviewer when she agreed.
    """

    id: str
    case: str
    membership: str
    label: str
    name_key: str
    is_registered: bool
    chosen_by: str
    chosen_at: datetime
    agreed_by: str = ""
    known_secrets: tuple[str, ...] = ()
    revision: int = 0


RECORDS = (Record(NameChoice, "name_choice", indexed=(("case",),)),)
