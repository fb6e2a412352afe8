"""Giving up the root keys that a rotation kept, once no snapshot of the mirror needs them."""

from dataclasses import dataclass
from datetime import UTC, date

from services.storage.domain.records import Job, JobKind, JobState, LogLeaf
from services.storage.maintenance import jobs
from services.storage.sealing.custody import Custody
from services.storage.transparency.snapshot_periods import find_last_expiry
from shared.ports.unit_of_work import UnitOfWork
from shared.ports.vault import LogEntry


@dataclass(frozen=True, slots=True)
class KeptRoot:
    """A finished rotation whose old key is kept, and the day on which that key goes."""

    job: Job
    until: date


def find_kept_root(uow: UnitOfWork) -> KeptRoot | None:
    """Return the latest rotation of the root key, if it has kept the old key for snapshots."""
    rotations = [job for job in jobs.listed(uow) if job.kind is JobKind.ROTATE_ROOT]
    if not rotations or any(job.state is JobState.RUNNING for job in rotations):
        return None
    job = rotations[0]
    if job.failed or job.finished_at is None or uow.find(LogLeaf, entry=_name_entry(job)):
        return None
    until = find_last_expiry(job.finished_at, uow)
    return KeptRoot(job, until) if until else None


def retire_kept_roots(vault: Custody) -> None:
    """Give up the old root keys if their snapshots have expired, and no key is wrapped by them."""
    kept = vault.turns.read(find_kept_root)
    if kept is None or vault.clock.now().astimezone(UTC).date() < kept.until:
        return
    # After a restore, the root key or the keyring may be of another day than the database.
    # The next rotation then brings them together, and takes the old keys with its own.
    if kept.job.target != vault.ring.keys.root_id or is_old_root_in_use(vault):
        return

    def retire(uow: UnitOfWork) -> None:
        if find_kept_root(uow) != kept:
            return
        # A rotation begins with an entry too, so none can begin until this transaction ends.
        # Otherwise the key that it had just replaced would go with the old ones.
        facts = {"job": kept.job.id, "source": kept.job.source}
        vault.on_log.append(uow, LogEntry(_name_entry(kept.job), "root-key.retired", "", facts))
        vault.ring.keys.retire(kept.job.source)

    vault.turns.write(retire)


def is_old_root_in_use(vault: Custody) -> bool:
    """Return whether any key of a case is wrapped by another root key than the current one."""
    keys, keyring = vault.ring.keys, vault.ring.keyring
    current = keys.root_id
    records = (
        keyring.find(key_set, key_id)
        for key_set in keyring.cases()
        for key_id in keyring.ids(key_set)
    )
    return any(record and keys.wrapped_by(record) != current for record in records)


def _name_entry(job: Job) -> str:
    return f"root-retired:{job.id}"
