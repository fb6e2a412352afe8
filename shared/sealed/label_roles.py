"""The roles that a case's recipients may read beside its labels: a sealed object for each version.

Redaction writes it, and storage shows each recipient those of the labels in their own copies. The
object also holds the names that each reviewer was given, so that these go whenever the roles do.
"""

import json
import secrets
from collections.abc import Mapping

from shared.contracts.envelope import canonical
from shared.ports.vault import Actor, ObjectContext, Vault

_PADDED_TO = 4096


def make_names_key(person: str) -> str:
    """Return what stands in place of an audience for the names that one reviewer was given."""
    return f"names:{person}"


def seal_roles(
    case: str, object_id: str, roles: Mapping[str, Mapping[str, str]], vault: Vault, actor: Actor
) -> None:
    """Seal the roles, which are by audience and label."""
    # The log has each object's size and digest: neither may confirm a guess at a role.
    content = canonical({"roles": roles, "salt": secrets.token_hex(16)})
    padded = content + b" " * (-len(content) % _PADDED_TO)
    vault.seal(object_id, _make_context(case, object_id), [padded], actor)


def read_roles(
    case: str, object_id: str, audience: str, vault: Vault, actor: Actor
) -> dict[str, str]:
    """One audience's roles, by label."""
    content = vault.read(object_id, _make_context(case, object_id), actor)
    return dict(json.loads(content)["roles"].get(audience, {}))


def _make_context(case: str, object_id: str) -> ObjectContext:
    """Of the kind of a title: it goes with the source documents, and no export has it."""
    return ObjectContext(case, object_id, 1, "title")
