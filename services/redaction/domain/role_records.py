"""Which version of the roles of a case's table is the newest."""

from __future__ import annotations

from dataclasses import dataclass

from shared.ports.records import Record


@dataclass(frozen=True, slots=True)
class RolesVersion:
    """It grows whenever a role of the case ``id`` may have begun or ceased to hold.

    ``digest`` is of the confirmed rows as they were last seen. A case without roles has no record.
    """

    id: str
    version: int
    digest: str
    revision: int = 0


RECORDS = (Record(RolesVersion, "roles_version"),)
