"""JSON that is too long for one sealed value, in pieces."""

import json
from collections import defaultdict
from collections.abc import Sequence
from typing import Any

from services.redaction.domain.marks.term_records import FileTerms, SealedWords
from shared.ports.vault import Vault

_PIECE = 24_000  # bytes: a hundred sealed values are opened in one request


def seal_pieces(keys: str, purpose: str, value: object, vault: Vault) -> list[bytes]:
    """The pieces, in order, sealed under the key set ``keys``."""
    data = json.dumps(value).encode()
    starts = range(0, len(data), _PIECE)
    return [vault.seal_value(keys, purpose, data[at : at + _PIECE]) for at in starts]


def open_pieces(
    keys: str, purpose: str, rows: Sequence[FileTerms | SealedWords], vault: Vault
) -> dict[str, Any]:
    """By file, the value whose pieces these rows hold in order."""
    data: dict[str, bytes] = defaultdict(bytes)
    opened = vault.open_values(keys, purpose, [one.sealed for one in rows]) if rows else []
    for one, piece in zip(rows, opened, strict=True):
        data[one.item] += piece
    return {item: json.loads(its) for item, its in data.items()}
