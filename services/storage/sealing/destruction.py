"""Destroying a case, or its source documents: every key of it, in every copy of the keyring.

It needs two different people, and a legal hold forbids it. The steps, each of which may be the last
before a power cut, and is taken up again by ``StorageVault.tend``:

1. In one transaction the case is DESTROYING, the log says who decided and over what, and its
   releases are recalled: from here on nothing is opened or sealed, and nobody can call it back.
2. The keyring erases the keys in every copy. A copy that is away leaves the case DESTROYING.
3. In one transaction the case is DESTROYED and the certificate of it is on the log.
"""

from dataclasses import replace
from hashlib import sha256

from services.storage.domain.key_sets import case_of, is_sources
from services.storage.domain.records import CaseKey, KeyState, LogLeaf
from services.storage.domain.releases import CASE_DESTROYED, STORAGE
from services.storage.sealing.case_keys import known
from services.storage.sealing.request_holds import require_no_open_request
from services.storage.transparency.log import Log, read_facts
from services.storage.transparency.release_entries import recall_all
from shared.crypto.framing import encode_context
from shared.domain.errors import Conflict, Refused, Unavailable
from shared.ports.blobs import unreadable
from shared.ports.keyring import Keyring
from shared.ports.unit_of_work import UnitOfWork
from shared.ports.vault import LogEntry


def digest(keyring: Keyring, row: CaseKey) -> str:
    """SHA-256 in hex over a key set's records in the keyring; the keys' ids are part of it."""
    hashed = sha256(encode_context("lockgate/destroyed/1", row.id))
    for key_id in sorted({row.key_id, *row.previous, *keyring.ids(row.id)}):
        hashed.update(encode_context(key_id, _record(keyring, row.id, key_id)))
    return hashed.hexdigest()


def _record(keyring: Keyring, key_set: str, key_id: str) -> bytes:
    """What will be erased; nothing for a record that is lost or lies on a bad sector."""
    try:
        return keyring.find(key_set, key_id) or b""
    except Unavailable as error:
        if not unreadable(error):
            raise
        return b""


def decide(
    uow: UnitOfWork, log: Log, decided: CaseKey, destroyed: str, first: str, second: str
) -> None:
    """Put it beyond recall; a second call does nothing.

    ``decided`` is the key set's row when ``destroyed``, the digest, was taken. Raises Refused
    ``two-people`` unless two different people ask, Conflict ``case-held`` under a legal hold and
    ``case-key-changed`` when a key was added meanwhile.
    """
    check_two(first, second)
    record = known(uow, decided.id)
    if record.state is not KeyState.ACTIVE:
        return
    case = case_of(record.id)
    if known(uow, case).held:
        raise Conflict(
            "case-held", "This case is under a legal hold, so it cannot be destroyed.", case=case
        )
    require_no_open_request(case, uow)
    if (record.key_id, record.previous) != (decided.key_id, decided.previous):
        raise Conflict("case-key-changed", "The case's keys changed meanwhile. Try again.")
    uow.save(replace(record, state=KeyState.DESTROYING))
    facts = {"key": record.key_id, "actor": first, "second": second, "digest": destroyed}
    log.append(uow, LogEntry(_decision(record.id), "case-key.destroying", case, facts))
    _tell(uow, log, record, second)


def finish(uow: UnitOfWork, log: Log, key_set: str, copies: int) -> None:
    """The certificate: every copy of the keyring is rid of the keys. A second call does nothing."""
    for record in uow.find(CaseKey, id=key_set, state=KeyState.DESTROYING):
        uow.save(replace(record, state=KeyState.DESTROYED))
        [decision] = uow.find(LogLeaf, entry=_decision(key_set))
        facts = {**read_facts(decision), "copies": copies}
        entry = f"case-key-destroyed:{key_set}"
        log.append(uow, LogEntry(entry, "case-key.destroyed", case_of(key_set), facts))


def found_erased(uow: UnitOfWork, log: Log, key_set: str) -> None:
    """A database from before the destruction learns of it from the keyring's tombstone."""
    record = known(uow, key_set)
    if record.state is not KeyState.ACTIVE:
        return
    uow.save(replace(record, state=KeyState.DESTROYED))
    facts, entry = {"key": record.key_id}, f"case-key-erased:{key_set}"
    log.append(uow, LogEntry(entry, "case-key.found-erased", case_of(key_set), facts))
    _tell(uow, log, record, STORAGE)


def _tell(uow: UnitOfWork, log: Log, record: CaseKey, actor: str) -> None:
    """Recall every release of a case, and let those who still work on it know that it is gone."""
    body = {"key": record.key_id}
    if is_sources(record.id):
        uow.emit("sources.destroyed", case=case_of(record.id), aggregate=record.id, body=body)
    else:
        recall_all(record.id, CASE_DESTROYED, actor, uow=uow, log=log)
        uow.emit("case.destroyed", case=record.id, aggregate=record.id, body=body)


def check_two(first: str, second: str) -> None:
    """Raise Refused ``two-people`` unless two different people are named."""
    if not first or not second or first == second:
        raise Refused("two-people", "Destroying a case's key needs two different people.")


def _decision(key_set: str) -> str:
    return f"case-key-destroying:{key_set}"
