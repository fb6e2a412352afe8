"""The stored form of a withheld passage: its wording, and the hashes that outlast the wording.

The wording is sealed under the key of the case's source documents, so it is destroyed with them,
also in backups. The hashes are sealed under the key of the case itself.
"""

import hmac
import json
from collections.abc import Sequence

from services.redaction.domain.withholding.secret_records import (
    HashedBlock,
    PassageHashes,
    SealedPassage,
    Wording,
)
from services.redaction.engine.withholding.secret_matching import hash_wording
from shared.domain.document_names import SOURCE_KEYS
from shared.ports.vault import Vault
from shared.sealed.sealed_text import ignore_destroyed_key, seal_unless_destroyed

_WORDING = "redaction-passage-wording"
_HASHES = "redaction-passage-hashes"


def seal_passage(
    secret_id: str, case: str, wording: Wording, salt: bytes, vault: Vault
) -> SealedPassage:
    """Return a passage's row. It has only the hashes if the sources were destroyed already."""
    # The verifier's sandbox is given this key, and must not learn the salt.
    key = hmac.digest(salt, b"withheld-passages", "sha256")
    hashes = hash_wording(wording, key)
    lasting = {
        "key": key.hex(),
        "blocks": hashes.blocks,
        "informants": hashes.informants,
        "is_short": hashes.is_short,
        "is_common": hashes.is_common,
        "entries": wording.entries,
    }
    words = json.dumps([wording.text, wording.names, wording.strangers, wording.entries])
    return SealedPassage(
        id=secret_id,
        case=case,
        wording=seal_unless_destroyed(case + SOURCE_KEYS, _WORDING, words, vault),
        hashes=vault.seal_value(case, _HASHES, json.dumps(lasting).encode()),
    )


def parse_wording(value: bytes) -> Wording:
    """Return the wording that an opened value holds."""
    text, names, strangers, entries = json.loads(value)
    return Wording(text, tuple(names), tuple(strangers), tuple(entries))


def open_words(case: str, rows: Sequence[SealedPassage], vault: Vault) -> dict[str, Wording]:
    """Return the rows' wordings by id, or none once the source documents are destroyed."""
    sealed = {row.id: row.wording for row in rows if row.wording}
    if sealed:
        with ignore_destroyed_key():
            values = vault.open_values(case + SOURCE_KEYS, _WORDING, list(sealed.values()))
            return dict(zip(sealed, map(parse_wording, values), strict=True))
    return {}


def open_hashes(case: str, rows: Sequence[SealedPassage], vault: Vault) -> dict[str, Wording]:
    """Return, by id, wordings that have hashes in place of a text."""
    if not rows:
        return {}
    wordings = {}
    values = vault.open_values(case, _HASHES, [row.hashes for row in rows])
    for row, value in zip(rows, values, strict=True):
        lasting = json.loads(value)
        hashes = PassageHashes(
            key=bytes.fromhex(lasting["key"]),
            blocks=tuple(map(HashedBlock._make, lasting["blocks"])),
            informants=tuple(map(HashedBlock._make, lasting["informants"])),
            is_short=lasting["is_short"],
            is_common=lasting["is_common"],
        )
        wordings[row.id] = Wording("", entries=tuple(lasting["entries"]), hashes=hashes)
    return wordings
