"""Removes old backups, but never the last good one, nor anything of one that does not open."""

from collections.abc import Callable, Sequence
from functools import cache

from services.commands.backup.manifests import Manifest, Part, damaged
from services.commands.backup.opening import Warn, open_backups
from services.commands.backup.store import Store
from shared.domain.errors import Invalid


def count_recent(backups: Sequence[Manifest], days: int) -> int:
    """Return how many backups were made on the last so many days that have one.

    Neither many backups on one day, nor a long pause, nor a wrong clock can empty that span.
    """
    recent = sorted({backup.made_at.date() for backup in backups})[-days:]
    return sum(backup.made_at.date() in recent for backup in backups)


def prune(
    store: Store,
    keep: int,
    step: Callable[[str], None],
    warn: Warn | None,
    verified: Manifest | None = None,
) -> tuple[int, int]:
    """Remove all but the newest ``keep`` and the last good backup; how many backups and parts went.

    ``verified`` has just been read whole. Raises Corrupt ``backup-damaged`` if no backup is whole,
    and as ``open_backups`` does. Not to be run beside a backup that is being made.
    """
    if keep < 1:
        raise Invalid("backup-keep", "At least one backup is kept.")
    backups = open_backups(store, warn)
    do_all_open = len(backups) == len(store.ids())
    good = _find_last_good(store, backups, verified) if backups[keep:] else set()
    old = [backup for backup in backups[keep:] if backup.id not in good]
    for backup in reversed(old):
        store.remove(backup.id)
        step("backup-removed")

    old_ids = {backup.id for backup in old}
    if do_all_open:
        kept = [backup for backup in backups if backup.id not in old_ids]
        needed = {part.name for backup in kept for part in backup.parts()}
        loose = (store.sizes().keys() | store.aside()) - needed
    else:
        # A backup that does not open may need any object, but never another backup's rows.
        loose = {part.name for backup in old for part in backup.list_unshared_parts()}
    for name in sorted(loose):
        store.remove_part(name)
        step("part-removed")
    return len(old), len(loose)


def _find_last_good(
    store: Store, backups: Sequence[Manifest], verified: Manifest | None
) -> set[str]:
    """Return the ids of the newest backup that is whole, and the newest that also lacks no object.

    They differ once the site has lost or altered a file that only earlier backups hold.
    """
    known = set(verified.parts() if verified else ())

    @cache
    def is_part_whole(part: Part) -> bool:
        return part in known or store.is_whole(part)

    def find_whole(candidates: Sequence[Manifest]) -> Manifest | None:
        whole = (backup for backup in candidates if all(map(is_part_whole, backup.parts())))
        return next(whole, None)

    newest = find_whole(backups)
    if newest is None:
        raise damaged("none of them is whole, so nothing is removed")
    complete = find_whole([backup for backup in backups if not (backup.missing or backup.altered)])
    return {newest.id, (complete or newest).id}
