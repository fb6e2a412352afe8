"""``lockgate make-buckets``: prepare the stores, and fill the keyring's copies from each other."""

from collections.abc import Callable

from services.storage.domain.key_sets import case_of
from services.storage.domain.records import KeyState
from services.storage.fsck import layout
from services.storage.fsck.tables import UnreadableError, open_tables
from shared.domain.errors import LockgateError
from shared.runtime import compose
from shared.settings import Settings

_RUNBOOK = "docs/runbooks/keys.md#replacing-a-copy-of-the-keyring"


def prepare_stores(settings: Settings, warn: Callable[[str], None]) -> int:
    """Make the missing buckets and folders, fill the keyring's, and return how many there are."""
    keyring = compose.open_keyring(settings)
    new_copies = keyring.find_empty()
    # Counted first: a running Lockgate certifies these as soon as the new copy answers.
    waiting = _count_waiting_destructions(settings) if new_copies else None
    places = compose.make_buckets(settings)
    # Said before the filling, after which nothing shows that the copy was new.
    for name in new_copies:
        warn(_describe_new_copy(name, waiting))
    if keyring.find_unerased() and _count_waiting_destructions(settings) is None:
        # This may be a snapshot that waits for a restore, and the tombstones may be planted.
        warn("Some keys have a tombstone, so the next restore or start will fill the copies.")
    elif keyring.find_incomplete():
        for name in keyring.reconcile().outstanding:
            warn(f"{name} could not be brought up to date. Run lockgate doctor to see why.")
    return places


def _count_waiting_destructions(settings: Settings) -> int | None:
    """Return how many cases wait for a copy to erase keys, or None if the database cannot say."""
    try:
        key_sets = list(open_tables(compose.database_url(settings))(layout.CASE_KEY))
    except UnreadableError, LockgateError:
        return None  # In containers, this command is given no way to the database.
    if not key_sets:
        return None  # The keyring is in use, so its database is elsewhere or not yet restored.
    return len({case_of(row["id"]) for row in key_sets if row["state"] == KeyState.DESTROYING})


def _describe_new_copy(name: str, waiting: int | None) -> str:
    count = "not known, because the database cannot be read" if waiting is None else waiting
    return (
        f"Warning: {name} is a new copy of a keyring that already has keys.\n"
        "If it replaces another copy, that copy still holds keys and must be erased.\n"
        "Destructions no longer reach the old copy, and will be certified without it.\n"
        f"Destructions waiting now: {count}.\n"
        "If the old copy is only away, put it back in this one's place, and restart Lockgate.\n"
        f"See {_RUNBOOK}"
    )
