"""The options of ``lockgate setup``. Commands import what they need when they run."""

from pathlib import Path

import click

from services.commands.options import EXISTING_FILE, certificate_option


@click.command()
@click.option("--pilot", is_flag=True, help="For closed cases: no mail, and nothing to the Panel.")
@click.option(
    "--answers", type=EXISTING_FILE, help="A TOML file of answers, and of any other settings."
)
@click.option("--yes", is_flag=True, help="Ask nothing.")
@click.option("--no-start", is_flag=True, help="Start and restart no service.")
@click.option("--restore", "restores", is_flag=True, help="Take its data from its backups.")
@click.option("--root-key", type=EXISTING_FILE, help="To restore: your copy of root.key.")
@click.option(
    "--passphrase-file", type=EXISTING_FILE, help="To restore: your copy of root.passphrase."
)
@click.option(
    "--recovery", type=EXISTING_FILE, help="To restore: the recovery key's private key file."
)
@click.option("--backup", "backup_id", default="", help="To restore: its id, if not the newest.")
@certificate_option
def setup(
    answers: Path | None,
    *,
    pilot: bool,
    yes: bool,
    no_start: bool,
    restores: bool = False,
    root_key: Path | None = None,
    passphrase_file: Path | None = None,
    recovery: Path | None = None,
    backup_id: str = "",
    certificates: tuple[Path, ...] = (),
) -> None:
    """Set a site up on this machine, as root, or change its answers.

    It overwrites no secret and no data, and can be run again.
    """
    from services.commands.answers_file import read_answers
    from services.commands.backup.cli import _unlocked
    from services.commands.setup.command import set_up_site
    from services.commands.setup.restoring import Restore

    given = None
    if restores:
        given = Restore(
            root_key,
            passphrase_file,
            backup_id,
            _unlocked(recovery, None),
            certificates,
            asks=not yes,
        )
    elif root_key or passphrase_file or recovery or backup_id or certificates:
        raise click.UsageError("Those options need --restore.")
    set_up_site(
        read_answers(answers), pilot=pilot, asks=not yes, starts=not no_start, restore=given
    )
