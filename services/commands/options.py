"""The types of options that several commands take."""

from pathlib import Path

import click

EXISTING_FILE = click.Path(path_type=Path, exists=True, dir_okay=False)
