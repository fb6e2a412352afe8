"""``lockgate backup nightly``: make a backup, read it back, and only then prune."""

from collections.abc import Callable
from pathlib import Path

from services.commands import routines
from services.commands.backup import command, pruning
from services.commands.backup.manifests import Manifest
from services.commands.backup.opening import open_backups
from services.storage.maintenance.routines import BACKUP, FSCK
from shared.domain.errors import Corrupt, Invalid
from shared.settings import Settings

Say = Callable[[str], None]


def back_up(settings: Settings, place: Path, say: Say) -> Manifest:
    """Return a new backup of which every byte was read back. Raises as ``make`` and ``verify``."""
    if not place.is_dir():  # a mistyped path would count as a good night for ever
        raise Invalid("backup-missing", f"There is no folder {place}. Mount it, or make it first.")
    try:
        manifest = _make_and_verify(settings, place, say)
    except Corrupt as error:
        if error.code != "backup-damaged":
            raise
        # It reused parts that have been damaged since. Those are marked now, and are stored anew.
        manifest = _make_and_verify(settings, place, say)
    routines.note_run(settings, BACKUP)
    return manifest


def _make_and_verify(settings: Settings, place: Path, say: Say) -> Manifest:
    manifest, _ = command.make(settings, place)
    command.verify(settings, place, manifest.id, told=say)
    return manifest


def prune_old(settings: Settings, place: Path, verified: Manifest, say: Say) -> None:
    """Keep the backups of the days that the site has chosen, and say what was done."""
    if not settings.backup_days:
        say("Nothing is pruned, because LOCKGATE_BACKUP_DAYS is not set.")
        return
    if routines.has_failed(settings, FSCK):
        say("Nothing is pruned until the nightly fsck passes: only old backups may hold the loss.")
        return
    with command.holding_store(settings, place) as store:
        keep = pruning.count_recent(open_backups(store, command.nothing), settings.backup_days)
        backups, parts = pruning.prune(store, keep, command.nothing, say, verified)
    say(f"{backups} backups and {parts} parts removed")
