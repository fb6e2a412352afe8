"""Which list of a case's roles is in force."""

from dataclasses import dataclass

from shared.ports.records import Record


@dataclass(frozen=True, slots=True)
class RolesFact:
    """The newest version of the roles of the case ``id``; ``object`` is empty until listed."""

    id: str
    version: int
    object: str
    revision: int = 0


RECORDS = (Record(RolesFact, "roles_fact"),)
