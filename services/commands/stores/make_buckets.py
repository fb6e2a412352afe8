"""``lockgate make-buckets``: prepare the stores, and fill the keyring's copies from each other."""

from collections.abc import Callable

from services.storage.domain.key_sets import case_of
from services.storage.domain.records import KeyState
from services.storage.fsck import layout
from services.storage.fsck.tables import UnreadableError, open_tables
from shared.adapters.keyring.blobs import BlobKeyring
from shared.adapters.keyring.stores import is_absent
from shared.domain.errors import Conflict, LockgateError, Unavailable
from shared.runtime import compose
from shared.settings import Settings

_RUNBOOK = "docs/runbooks/keys.md#replacing-a-copy-of-the-keyring"


def prepare_stores(
    settings: Settings, warn: Callable[[str], None], *, allows_new_copy: bool = False
) -> int:
    """Make the missing buckets and folders, fill the keyring's, and return how many there are.

    Raises Conflict ``keyring-copy-new`` for a new copy of a used keyring, unless that is allowed,
    and Unavailable if a copy cannot say whether it is empty.
    """
    keyring = compose.open_keyring(settings, fills_new_mirrors=allows_new_copy)
    empty_copies = _find_empty_copies(keyring)
    # Counted first: a running Lockgate certifies these as soon as the new copy answers.
    waiting = _count_waiting_destructions(settings) if empty_copies else None
    is_used = len(empty_copies) < len(keyring.copies) or waiting is not None
    new_copies = empty_copies if is_used else []
    if new_copies and not allows_new_copy:
        raise Conflict(
            "keyring-copy-new",
            f"The keyring is in use, but {' and '.join(new_copies)} is missing or empty. If its "
            "disk or share is only away, mount it. To make a new copy there, run this command "
            f"with --new-copy: {_RUNBOOK}",
        )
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


def _find_empty_copies(keyring: BlobKeyring) -> list[str]:
    """Return the copies that are not there, or hold nothing. Any other fault is raised."""
    unlisted = keyring.find_unlisted()
    for name, error in unlisted.items():
        if not is_absent(error):
            said = f"{name} of the keyring does not answer, so nothing was made. {error.message}"
            raise Unavailable("keyring-unavailable", said, copy=name) from error
    empty = {*unlisted, *keyring.list_empty_copies()}
    return [name for name in keyring.copies if name in empty]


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
