"""The options of ``lockgate issue`` and ``prepare``.

Commands import what they need when they run.
"""

from pathlib import Path

import click


@click.command()
@click.argument("folder", type=click.Path(path_type=Path, file_okay=False))
def issue(folder: Path) -> None:
    """Make a folder of keys for each separate service.

    It makes none of the other things that prepare makes. Give it a FOLDER that holds no keys yet.
    """
    from services.hosting.identity import issue as issue_keys

    issue_keys(folder)
    click.echo("One folder was made for each service. Carry each to where its service runs.")


@click.command()
@click.argument("folder", type=click.Path(path_type=Path, file_okay=False))
@click.option(
    "--site",
    multiple=True,
    default=("localhost", "127.0.0.1"),
    show_default=True,
    help="A name by which people reach the site, for its certificate; may be repeated.",
)
@click.option("--group", multiple=True, help="PART=ID: this group may read that part's folder.")
def prepare(folder: Path, site: tuple[str, ...], group: tuple[str, ...]) -> None:
    """Make the keys, passwords, certificates and definitions of services that run apart.

    One folder for each part of the installation. What is there is kept: run it again after an
    upgrade.
    """
    from services.commands.prepare.folders import prepare as prepare_folders
    from shared.adapters.clock_system import SystemClock

    groups = {}
    for option in group:
        part, _, number = option.partition("=")
        groups[part] = int(number)
    prepare_folders(folder, site, SystemClock().now(), groups)
    click.echo("Everything is prepared.")
