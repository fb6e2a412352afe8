"""The types of options that several commands take."""

from pathlib import Path

import click

EXISTING_FILE = click.Path(path_type=Path, exists=True, dir_okay=False)

certificate_option = click.option(
    "--certificate",
    "certificates",
    type=EXISTING_FILE,
    multiple=True,
    help="To restore: a destruction certificate that is later than the backup. Can be repeated.",
)
