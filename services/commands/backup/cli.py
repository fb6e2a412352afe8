"""``lockgate backup`` and ``lockgate restore``. Commands import what they need when they run."""

from pathlib import Path
from typing import TYPE_CHECKING

import click

from services.commands.backup.reporting import Warnings, report_restore
from services.commands.options import certificate_option

if TYPE_CHECKING:
    from services.commands.backup.manifests import Manifest
    from shared.crypto.recipients import RecipientSecret

_PLACE = click.Path(path_type=Path, file_okay=False)
_KEY = click.Path(path_type=Path, exists=True, dir_okay=False)
_recovery_option = click.option(
    "--recovery", type=_KEY, help="The recovery key's private key file, instead of the root key."
)
_passphrase_option = click.option(
    "--passphrase-file", type=_KEY, help="Its passphrase; else that is asked, or shares are."
)
_backup_option = click.option(
    "--backup", default="", help="Its id; without it the newest that opens."
)


class _MakingGroup(click.Group):
    """``lockgate backup TARGET`` is short for ``lockgate backup make TARGET``."""

    def parse_args(self, ctx: click.Context, args: list[str]) -> list[str]:
        if args and args[0] not in self.commands and not args[0].startswith("-"):
            args = ["make", *args]
        return super().parse_args(ctx, args)


@click.group(cls=_MakingGroup)
def backup() -> None:
    """Backups: make one while Lockgate runs, list, verify and prune them."""


@backup.command()
@click.argument("target", type=_PLACE)
def make(target: Path) -> None:
    """Add a backup to the folder TARGET; objects that are there already are not stored again."""
    from services.commands.backup import command
    from services.commands.routines import note_run
    from services.storage.maintenance.routines import BACKUP
    from shared.settings import load_settings

    settings = load_settings()
    manifest, new = command.make(settings, target)
    click.echo(f"{_line(manifest)}, {new} new")
    note_run(settings, BACKUP)


@backup.command()
@click.argument("target", type=_PLACE)
def nightly(target: Path) -> None:
    """Add a backup to the folder TARGET, verify it, and prune by LOCKGATE_BACKUP_DAYS."""
    from services.commands.backup.nightly import back_up, prune_old
    from shared.settings import load_settings

    settings = load_settings()
    manifest = back_up(settings, target, click.echo)
    click.echo(f"{_line(manifest)}: whole and authentic")
    prune_old(settings, target, manifest, click.echo)


@backup.command(name="list")
@_recovery_option
@_passphrase_option
@click.argument("source", type=_PLACE)
def list_(source: Path, recovery: Path | None, passphrase_file: Path | None) -> None:
    """List the backups in SOURCE, newest first; ends with 1 if any does not open."""
    from services.commands.backup import command
    from shared.settings import load_settings

    secret, warnings = _unlocked(recovery, passphrase_file), Warnings()
    for manifest in command.listed(load_settings(), source, secret, warnings.warn):
        click.echo(_line(manifest))
    if warnings.count:
        raise SystemExit(1)


@backup.command()
@_backup_option
@_recovery_option
@_passphrase_option
@click.argument("source", type=_PLACE)
def verify(source: Path, backup: str, recovery: Path | None, passphrase_file: Path | None) -> None:
    """Authenticate every byte of a backup in SOURCE without restoring it.

    It names every damaged part; the next backup stores what that held anew.
    """
    from services.commands.backup import command
    from shared.settings import load_settings

    secret, warnings = _unlocked(recovery, passphrase_file), Warnings()
    manifest, parts = command.verify(
        load_settings(), source, backup, secret, click.echo, warnings.warn
    )
    click.echo(f"{_line(manifest)}: {parts} parts are whole and authentic")
    if warnings.count:  # the newest may be among them, and is then not verified
        raise SystemExit(1)


@backup.command()
@click.option("--keep", type=click.IntRange(1), required=True, help="How many of the newest.")
@_recovery_option
@_passphrase_option
@click.argument("source", type=_PLACE)
def prune(source: Path, keep: int, recovery: Path | None, passphrase_file: Path | None) -> None:
    """Remove all but the newest backups in SOURCE and the last good one."""
    from services.commands.backup import command
    from shared.settings import load_settings

    secret = _unlocked(recovery, passphrase_file)
    backups, parts = command.prune(
        load_settings(), source, keep, recovery=secret, warn=Warnings().warn
    )
    click.echo(f"{backups} backups and {parts} parts removed")


@backup.command()
@click.option("--recovery", type=_KEY, required=True, help="The recovery key's private key file.")
@_passphrase_option
@click.argument("source", type=_PLACE)
def rekey(source: Path, recovery: Path, passphrase_file: Path | None) -> None:
    """Make the older backups in SOURCE open with today's root key and recovery key."""
    from services.commands.backup import command
    from shared.settings import load_settings

    done = command.rekey(load_settings(), source, _opened(recovery, passphrase_file))
    click.echo(f"{done} backups are under the root key of today now")


@backup.command(name="recover-root")
@_backup_option
@click.option("--recovery", type=_KEY, required=True, help="The recovery key's private key file.")
@_passphrase_option
@click.option(
    "--out",
    type=click.Path(path_type=Path, dir_okay=False),
    required=True,
    help="Where the root key file is written; it must not be there yet.",
)
@click.argument("source", type=_PLACE)
def recover_root(
    source: Path, backup: str, recovery: Path, passphrase_file: Path | None, out: Path
) -> None:
    """Take a lost root key out of a backup in SOURCE, with the recovery key."""
    from services.commands.backup import command
    from shared.settings import load_settings

    secret = _opened(recovery, passphrase_file)
    root = command.recover_root(load_settings(), source, secret, out, backup, Warnings().warn)
    click.echo(f"{root} is written")


@backup.command(name="settings")
@_backup_option
@_recovery_option
@_passphrase_option
@click.option("--out", type=_PLACE, required=True, help="A folder that is not there yet.")
@click.argument("source", type=_PLACE)
def settings_(
    source: Path, backup: str, recovery: Path | None, passphrase_file: Path | None, out: Path
) -> None:
    """Take the settings, and the files that they name, out of a backup in SOURCE."""
    from services.commands.backup import command
    from services.commands.backup.saved_settings import write_out
    from shared.settings import load_settings

    secret = _unlocked(recovery, passphrase_file)
    saved = command.find_settings(load_settings(), source, backup, secret, Warnings().warn)
    for line in write_out(saved, out):
        click.echo(line)


@click.command()
@_backup_option
@_recovery_option
@_passphrase_option
@certificate_option
@click.argument("source", type=_PLACE)
def restore(
    source: Path,
    backup: str,
    recovery: Path | None,
    passphrase_file: Path | None,
    certificates: tuple[Path, ...],
) -> None:
    """Put a backup in SOURCE into this installation, which must be empty.

    The root key and the keyring must be in place. After an interruption run it again. The recovery
    key also opens backups of an earlier root key. At the end it asks which administrators and
    managers may sign in again, as ``lockgate confirm-accounts`` does.
    """
    from services.commands.accounts.confirming import ask_about_accounts
    from services.commands.backup import command
    from services.commands.backup.destructions import gather_evidence
    from shared.settings import load_settings

    settings, secret = load_settings(), _unlocked(recovery, passphrase_file)
    evidence = gather_evidence(certificates, settings, asks=True)
    manifest, done, keyless = command.restore(
        settings, source, backup, recovery=secret, warn=Warnings().warn, evidence=evidence
    )
    click.echo(f"{_line(manifest)}: restored, {done.again} events are sent again")
    is_whole = report_restore(done, keyless)
    ask_about_accounts(load_settings())
    if not is_whole:
        raise SystemExit(1)


def _line(manifest: Manifest) -> str:
    lost = f", {len(manifest.missing)} missing" if manifest.missing else ""
    rotten = f", {len(manifest.altered)} altered" if manifest.altered else ""
    return (
        f"{manifest.id}  {manifest.made_at:%Y-%m-%d %H:%M:%SZ}  "
        f"{len(manifest.blobs)} objects{lost}{rotten}"
    )


def _unlocked(recovery: Path | None, passphrase_file: Path | None) -> RecipientSecret | None:
    return None if recovery is None else _opened(recovery, passphrase_file)


def _opened(recovery: Path, passphrase_file: Path | None) -> RecipientSecret:
    from services.commands.packages import keeping
    from services.commands.packages.cli import asker

    return keeping.unlock(recovery, asker(passphrase_file))
