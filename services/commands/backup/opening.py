"""Finds the backups that open, and names those that do not.

A backup's date is sealed with the rest of it. So one that does not open may be the newest, and
nobody is handed an older one without being told.
"""

from collections.abc import Callable

from services.commands.backup.manifests import Manifest
from services.commands.backup.store import Store
from shared.domain.errors import Corrupt, Invalid, Refused

Warn = Callable[[str], None]


def open_backups(store: Store, warn: Warn | None) -> list[Manifest]:
    """Return the backups that open, newest first, and warn of each other one.

    With nobody to warn, or if none opens, it raises as ``Store.open`` does.
    """
    if warn is None:
        return store.all()
    opened: list[Manifest] = []
    errors: dict[str, Corrupt | Refused] = {}
    for backup in sorted(store.ids()):
        try:
            opened.append(store.open(backup))
        except (Corrupt, Refused) as error:
            errors[backup] = error
    for backup, fault in errors.items():
        why = "it is damaged" if fault.code == "backup-damaged" else "it is under another key"
        warn(f"The backup {backup} does not open: {why} [{fault.code}]. It may be newer.")
    if errors and not opened:
        raise next(iter(errors.values()))
    return sorted(opened, key=lambda manifest: (manifest.made_at, manifest.id), reverse=True)


def choose_backup(store: Store, backup: str, warn: Warn | None) -> Manifest:
    """Return the backup with that id, or without one the newest that opens."""
    if backup:
        return store.open(backup)
    opened = open_backups(store, warn)
    if not opened:
        raise Invalid("backup-missing", "There is no such backup here.")
    return opened[0]
