"""Whether records would survive a lost machine: keyring mirrors, the recovery key and backups."""

from datetime import timedelta
from pathlib import Path

from services.commands.backup.command import listed
from services.commands.doctor.check import ATTENTION, BROKEN, OK, Check, tried
from services.commands.packages.keeping import read_public
from services.commands.setup.mirror import GUIDE, has_mirror_elsewhere
from services.storage.maintenance.routines import OVERDUE
from shared.adapters.clock_system import SystemClock
from shared.settings import Settings

_BACKUP = "newest backup"
_MAKE = "run `lockgate backup nightly FOLDER` every night: docs/runbooks/install.md"
_REKEY = "rekey or move the backups that do not open: docs/formats/backup.md#root-keys"


def check_mirrors(settings: Settings) -> Check:
    """Whether the keyring has a mirror on another machine, by what is mounted now."""
    name = "keyring mirror"
    if has_mirror_elsewhere(settings):
        return Check(name, OK, "on another machine; keep it out of every backup")
    found = "none is on another machine" if settings.keyring_mirrors else "none is set"
    harm = "every case would be lost with the keyring's machine, whatever the backups hold"
    return Check(name, ATTENTION, f"{found}; {harm}", f"use a network share or a bucket: {GUIDE}")


def check_recovery_key(settings: Settings) -> Check:
    """Whether a recovery key is set. One that cannot be read is broken: it stops every backup."""
    name, file = "backup recovery key", settings.backup_recovery_key_file
    do = "set LOCKGATE_BACKUP_RECOVERY_KEY_FILE: docs/runbooks/keys.md#the-recovery-key"
    if file is None:
        found = "none is set; backups are lost when the root key is lost or rotated"
        return Check(name, ATTENTION, found, do)
    return tried(name, lambda: f"fingerprint {read_public(file).fingerprint}", do)


def check_newest_backup(settings: Settings, folder: Path | None) -> Check:
    """The age of the newest backup in ``folder``, by its manifest; its parts are not read."""
    if folder is None:
        return Check(_BACKUP, ATTENTION, "not looked for", "run `lockgate doctor --backups FOLDER`")
    return tried(_BACKUP, lambda: _check_age(settings, folder), _REKEY)


def _check_age(settings: Settings, folder: Path) -> Check:
    try:
        empty = not folder.is_dir() or not any(folder.iterdir())
    except OSError:
        return Check(_BACKUP, BROKEN, "the folder cannot be read", "mend its rights")
    warnings: list[str] = []
    backups = [] if empty else listed(settings, folder, warn=warnings.append)
    if not backups:
        return Check(_BACKUP, ATTENTION, "there is none in that folder", _MAKE)
    made = backups[0].made_at
    age = SystemClock().now() - made
    found = f"made {made:%Y-%m-%d %H:%MZ}, {age // timedelta(hours=1)} h ago"
    if warnings:
        return Check(_BACKUP, ATTENTION, " ".join([f"{found}.", *warnings]), _REKEY)
    return Check(_BACKUP, ATTENTION, found, _MAKE) if age > OVERDUE else Check(_BACKUP, OK, found)
