"""The places at which the verifier stopped an edition, sealed in its row.

They may quote the source, so they are sealed under its key and are destroyed with it.
"""

import json
from collections.abc import Sequence
from dataclasses import asdict

from services.redaction.domain.records import Edition
from services.redaction.engine.copies.stops import Stop
from shared.domain.document_names import name_key_set
from shared.ports.vault import Vault
from shared.sealed.sealed_text import open_unless_destroyed, seal_unless_destroyed

_PURPOSE = "redaction-stops"


def seal_stops(edition: Edition, stops: Sequence[Stop], vault: Vault) -> bytes:
    """Return the value for an edition's ``sealed_stops``."""
    key_set = name_key_set(edition.case, edition.document)
    listed = json.dumps([asdict(stop) for stop in stops])
    return seal_unless_destroyed(key_set, _PURPOSE, listed, vault)


def open_stops(edition: Edition, vault: Vault) -> list[Stop]:
    """Return an edition's stops; none if it has none, or if its source was destroyed."""
    key_set = name_key_set(edition.case, edition.document)
    listed = open_unless_destroyed(key_set, _PURPOSE, edition.sealed_stops, vault)
    return [Stop(**fields) for fields in json.loads(listed or "[]")]
