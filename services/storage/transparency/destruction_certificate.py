"""What is left to say of what was destroyed: its entry on the log, and the signed certificate."""

import json
from datetime import date
from hashlib import sha256

from services.storage.domain.key_sets import case_of, is_sources, set_of_key
from services.storage.domain.records import CaseDestruction, LogLeaf, StoredObject
from services.storage.transparency.log import Log, receipt
from services.storage.transparency.snapshot_periods import find_last_expiry
from shared.crypto.framing import encode_context
from shared.crypto.receipts import sign_receipt
from shared.ports.unit_of_work import UnitOfWork

_ENTRIES = ("case-key-destroyed:{}", "case-key-erased:{}", "case-key-destroying:{}")


def entry_of(key_set: str, *, uow: UnitOfWork) -> LogLeaf | None:
    """The log's entry of the destruction of a key set, the one that says most."""
    for form in _ENTRIES:
        found = uow.find(LogLeaf, entry=form.format(key_set))
        if found:
            return found[0]
    return None


def read_last_expiry(signed: bytes) -> date | None:
    """Return the day on which a stored certificate says that the last snapshot expires, if any."""
    day = json.loads(signed)["fields"].get("snapshots_expire_on")
    return date.fromisoformat(day) if day else None


def certificate(one: CaseDestruction, *, uow: UnitOfWork, log: Log) -> tuple[bytes, str]:
    """The signed certificate, and its SHA-256; the keys must be gone.

    It holds ids, codes, times and digests. Layout: docs/formats/destruction-certificate.md.
    """
    leaf = entry_of(one.id, uow=uow)
    assert leaf is not None  # keys go in the same transaction as their entry
    facts = json.loads(leaf.body)["facts"]
    proof = receipt(uow, leaf)
    count, objects = _objects(one.id, uow)
    last_expiry = find_last_expiry(leaf.at, uow)
    signed = sign_receipt(
        log.signer.key,
        {
            "kind": "sources-destroyed" if is_sources(one.id) else "case-destroyed",
            "case": case_of(one.id),
            "proposal": one.proposal,
            "reason": one.reason,
            "proposed_by": one.proposed_by,
            "proposed_at": one.proposed_at.isoformat(),
            "confirmed_by": one.confirmed_by,
            "confirmed_at": one.confirmed_at.isoformat() if one.confirmed_at else "",
            "destroyed_at": leaf.at.isoformat(),
            "snapshots_expire_on": last_expiry.isoformat() if last_expiry else "",
            "keys_digest": facts.get("digest", ""),
            "keyring_copies": facts.get("copies", 0),
            "objects": count,
            "objects_digest": objects,
            "log": {
                "index": proof.index,
                "leaf_hash": proof.entry_hash,
                "proof": list(proof.proof),
                "checkpoint": proof.checkpoint,
            },
        },
    )
    return signed, sha256(signed).hexdigest()


def _objects(key_set: str, uow: UnitOfWork) -> tuple[int, str]:
    """How many objects went with the keys, and one digest over their ids and sealed bytes."""
    hashed, count = sha256(encode_context("lockgate/destroyed-objects/1", key_set)), 0
    for one in uow.find(StoredObject, case=case_of(key_set), order_by="id"):
        if is_sources(key_set) and set_of_key(one.case, one.key_id) != key_set:
            continue
        hashed.update(encode_context(one.id, one.sealed_sha256))
        count += 1
    return count, hashed.hexdigest()
