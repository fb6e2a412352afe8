"""The options of ``lockgate upgrade``. Commands import what they need when they run."""

from pathlib import Path

import click

from services.commands.options import EXISTING_FILE


@click.command()
@click.option("--back", is_flag=True, help="Undo the last upgrade, from the backup that it made.")
@click.option("--yes", is_flag=True, help="With --back: ask nothing.")
@click.argument("archive", type=EXISTING_FILE, required=False)
def upgrade(archive: Path | None, *, back: bool, yes: bool) -> None:
    """Take this machine's site to the release in ARCHIVE, as root.

    The release's SHA256SUMS must lie beside it. After an interruption, run it again.
    """
    if back == (archive is not None):
        raise click.UsageError("Give either a release's source archive or --back.")
    if archive is None:
        from services.commands.upgrade.going_back import go_back

        go_back(asks=not yes)
    else:
        from services.commands.upgrade.command import upgrade_site

        upgrade_site(archive)
