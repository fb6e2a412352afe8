"""Which version of the roles of a case's table is the newest."""

from dataclasses import dataclass

from shared.ports.records import Record


@dataclass(frozen=True, slots=True)
class RolesVersion:
    """It grows whenever a role of the case ``id`` may have begun or ceased to hold.

    ``digest`` is of the confirmed rows as they were last seen, and ``names_digest`` of what a
    reviewer's names rested on. A case that never had roles or names has no record.
    """

    id: str
    version: int
    digest: str
    revision: int = 0
    names_digest: str | None = None


RECORDS = (Record(RolesVersion, "roles_version"),)
