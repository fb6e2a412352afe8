"""The options of ``lockgate export``. Commands import what they need when they run."""

import sys
from pathlib import Path

import click


@click.command()
@click.option(
    "--out",
    type=click.Path(path_type=Path, file_okay=False),
    required=True,
    help="A new or empty folder; the same one again to resume.",
)
@click.option("--case", "reference", default="", help="Only the case with this reference.")
@click.option("--recipient", default="", help="Encrypt to this age public key, as agreed.")
def export(out: Path, reference: str, recipient: str) -> None:
    """Write every case, or one, unredacted and in open formats; ends with 3 if any is damaged.

    Two people must first agree to it on the Retention page.
    """
    from services.commands.export.command import export_cases
    from shared.settings import load_settings

    sys.exit(3 if export_cases(load_settings(), out, reference, recipient, click.echo) else 0)
