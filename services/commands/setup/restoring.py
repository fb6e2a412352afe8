"""``lockgate setup --restore``: a site's data, from its backups, its mirror and its root key."""

import shutil
import time
from collections.abc import Mapping
from dataclasses import dataclass, field, replace
from datetime import UTC, datetime
from pathlib import Path

import click

from services.commands.backup import command as backups
from services.commands.backup.destructions import Evidence, gather_evidence
from services.commands.backup.locks import Lock, RecoveryLock, RootLock
from services.commands.backup.manifests import Manifest
from services.commands.backup.opening import choose_backup
from services.commands.backup.reporting import Warnings, report_restore
from services.commands.backup.saved_settings import SavedSettings, read_settings
from services.commands.backup.store import Store
from services.commands.packages.keeping import parse_public
from services.commands.setup.checks import has_mirrored_keys
from services.commands.setup.installing import give_to_site, list_folders
from services.commands.setup.machine import USER, acting_as_site, name_backups
from services.hosting.restore_marker import MARK
from shared.adapters.blobs.folder import FolderBlobs
from shared.adapters.keys.file import FileKeys, list_older_files, read_passphrase
from shared.crypto.recipients import RecipientSecret
from shared.crypto.root import protect_root, root_key_id, unprotect_root
from shared.domain.errors import Conflict, Corrupt, Invalid, LockgateError
from shared.files.durable import keep_first, write_whole
from shared.files.mounts import find_share_server
from shared.runtime import compose
from shared.settings import Settings, read_secret, variable


@dataclass(frozen=True, slots=True)
class Restore:
    """What the administrator has given. Without a backup's id, the newest that opens is taken."""

    root_key: Path | None = None
    passphrase_file: Path | None = None
    backup: str = ""
    recovery: RecipientSecret | None = field(default=None, repr=False)
    certificates: tuple[Path, ...] = ()
    asks: bool = False


@dataclass(frozen=True, slots=True)
class RestorePlan:
    """A backup that opens, and the root key that the site will have, unless a server holds it."""

    manifest: Manifest
    root: bytes | None = field(repr=False)
    passphrase: str | None = field(repr=False)
    recovery: RecipientSecret | None = field(repr=False)
    older_roots: list[bytes] = field(repr=False)
    evidence: Evidence


def _check_place(site: str, settings: Settings) -> None:
    is_interrupted = settings.under_data(MARK).exists()
    if settings.under_data("keys", "log.pem").exists() and not is_interrupted:
        raise Conflict(
            "installation-not-empty",
            f"There is a site in {settings.data_dir}, and a restore never overwrites one. To start "
            "it, run setup without --restore. To replace it, stop it and move that folder aside.",
        )
    place = name_backups(site)
    if not compose.has_backups(place):
        raise Invalid("backup-missing", f"Mount or copy the backups at {place} first.")


def plan_restore(site: str, settings: Settings, given: Restore) -> RestorePlan:
    """Check all that a restore needs, and change nothing."""
    _check_place(site, settings)
    if not has_mirrored_keys(settings):
        said = f"Mount or copy the keyring's mirror first: {', '.join(settings.keyring_mirrors)}"
        raise Invalid("keyring-missing", said)

    store, root, passphrase = _open_store(site, settings, given)
    manifest = choose_backup(store, given.backup, Warnings().warn)
    if root is None and isinstance(store.lock, RecoveryLock) and compose.root_file(settings):
        root = store.lock.root(manifest.id, store.head(manifest.id))
    if given.asks and settings.keyring_snapshot_days:
        click.echo(f"The backup was made {manifest.made_at:%Y-%m-%d %H:%MZ}.")
    evidence = gather_evidence(given.certificates, settings, asks=given.asks)
    older_roots = _read_older_roots(given, root, passphrase)
    return RestorePlan(manifest, root, passphrase, given.recovery, older_roots, evidence)


def read_saved_settings(site: str, settings: Settings, given: Restore) -> SavedSettings | None:
    """Return the settings in the backup that will be restored, if it holds any."""
    _check_place(site, settings)
    store, _, _ = _open_store(site, settings, given)
    unopened: list[str] = []
    try:
        manifest = choose_backup(store, given.backup, unopened.append)
    except LockgateError:
        # Otherwise the plan names these backups, just before the one that it will restore.
        for warning in unopened:
            click.echo(warning, err=True)
        raise
    if manifest.settings and not store.is_whole(manifest.settings):
        click.echo("The backup's settings are damaged. Give yours as answers.", err=True)
        return None
    saved = read_settings(store, manifest)
    return saved and _follow_recovery_key(saved, store.head(manifest.id).recovery, given)


def _follow_recovery_key(saved: SavedSettings, key_id: str, given: Restore) -> SavedSettings:
    """A recovery key that was replaced must not come back: ``rekey`` rewrites only manifests."""
    path, files = saved.variables.get(variable("backup_recovery_key_file")), dict(saved.files)
    if path and given.recovery:
        files[path] = f"{given.recovery.public.to_text()}\n".encode()
    elif path in files and parse_public(files[path]).key_id != key_id:
        del files[path]
    return replace(saved, files=files)


def _open_store(
    site: str, settings: Settings, given: Restore
) -> tuple[Store, bytes | None, str | None]:
    """Return the backups, with the root key and its passphrase where those are at hand."""
    passphrase_file = given.passphrase_file or Path("/etc", site, "root.passphrase")
    passphrase = read_secret(passphrase_file) if passphrase_file.exists() else None
    root = _read_root_key(settings, given, passphrase)
    lock = _choose_lock(settings, root, _read_older_roots(given, root, passphrase), given.recovery)
    return Store(FolderBlobs(name_backups(site), time.time(), make=False), lock), root, passphrase


def _read_older_roots(given: Restore, root: bytes | None, passphrase: str | None) -> list[bytes]:
    """Return the keys that a rotation kept, whose files lie beside the root key that was given."""
    files = list_older_files(given.root_key) if given.root_key and root else []
    return [_open_root_key(file, passphrase) for file in files]


def _read_root_key(settings: Settings, given: Restore, passphrase: str | None) -> bytes | None:
    """Return the root key that was given, or else the one that is in its place."""
    placed = compose.root_file(settings)
    if placed is None:
        return None
    files = [file for file in (given.root_key, placed) if file and file.exists()]
    if files and passphrase is None:
        raise Invalid("setup-answer", "Give the root key's passphrase with --passphrase-file.")
    roots = {_open_root_key(file, passphrase) for file in files}
    if len(roots) > 1:
        raise Conflict("file-exists", f"{placed} is another root key. Move it aside first.")
    return roots.pop() if roots else None


def _open_root_key(file: Path, passphrase: str | None) -> bytes:
    """A copy on a memory stick cannot be private to its owner, so its mode is not looked at."""
    try:
        return unprotect_root(file.read_bytes(), passphrase)
    except Corrupt as error:
        said = f"{file} is not a root key, or is damaged. Check that you gave the file root.key."
        raise Corrupt(error.code, said) from error


def _choose_lock(
    settings: Settings,
    root: bytes | None,
    older_roots: list[bytes],
    recovery: RecipientSecret | None,
) -> Lock:
    if recovery is not None:
        return RecoveryLock(recovery)
    if root is not None:
        return RootLock(FileKeys(root, older=older_roots))
    if compose.root_file(settings) is None:
        return RootLock(compose.open_keys(settings))
    raise Invalid(
        "root-key-missing",
        "Give your copy of the root key with --root-key, or the recovery key with --recovery.",
    )


def list_new_keys(variables: Mapping[str, str], plan: RestorePlan) -> list[str]:
    """Return a warning for each key of the lost site that the restored one will not have."""
    folder, warnings = Path("/etc", variables["SITE"]), []
    public = Path(variables["LOCKGATE_BACKUP_RECOVERY_KEY_FILE"])
    if plan.recovery is None and not public.exists():
        warnings.append(
            f"The site gets a new recovery key, because there is no {public}. The one that you "
            "have kept will open no later backup."
        )
    if not variables["CERTIFICATE"] and not (folder / "authority.pem").exists():
        warnings.append(f"Browsers must trust a new authority: {folder}/authority.pem")
    return warnings


def place_recovery_key(variables: Mapping[str, str], plan: RestorePlan) -> None:
    """Have later backups made for the recovery key that was given, and not for a new one."""
    public = Path(variables["LOCKGATE_BACKUP_RECOVERY_KEY_FILE"])
    if plan.recovery is not None:
        keep_first(public, f"{plan.recovery.public.to_text()}\n".encode())


def place_passphrase(site: str, plan: RestorePlan) -> None:
    """Give the site the passphrase of its root key. Another that is there is kept beside it."""
    file = Path("/etc", site, "root.passphrase")
    if plan.passphrase is None:
        return
    content = f"{plan.passphrase}\n".encode()
    if file.exists() and file.read_bytes() != content:
        kept = file.with_name(f"{file.name}.{datetime.now(UTC):%Y%m%dT%H%M%SZ}")
        keep_first(kept, file.read_bytes())
    write_whole(file, [content])
    shutil.chown(file, USER, USER)


def restore_data(site: str, settings: Settings, plan: RestorePlan) -> bool:
    """Restore the backup as the site's user, and return whether all of it could be restored."""
    for folder in list_folders(site):
        # Root copied it, or another machine, whose user had another number. A share is the
        # user's already, and its server may refuse a change of owner.
        if find_share_server(folder) is None:
            give_to_site(folder)
    with acting_as_site():
        key_file = compose.root_file(settings)
        if key_file is not None and plan.root is not None:
            key_file.parent.mkdir(exist_ok=True, mode=0o700)
            passphrase = read_passphrase(settings.root_passphrase_file)
            keep_first(key_file, protect_root(plan.root, passphrase))
            for older in plan.older_roots:
                older_file = key_file.with_name(f"{key_file.name}.{root_key_id(older)}")
                keep_first(older_file, protect_root(older, passphrase))
        click.echo(f"Restoring {len(plan.manifest.blobs)} objects")
        _, done, keyless = backups.restore(
            settings,
            name_backups(site),
            plan.manifest.id,
            recovery=plan.recovery,
            evidence=plan.evidence,
        )
    click.echo(f"Restored the backup of {plan.manifest.made_at:%Y-%m-%d %H:%MZ}.")
    return report_restore(done, keyless)
