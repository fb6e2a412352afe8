"""The options of ``lockgate bring-in``. Commands import what they need when they run."""

import sys
from pathlib import Path

import click

from services.commands.options import EXISTING_FILE


@click.command(name="bring-in")
@click.option("--url", required=True, help="The address of Lockgate.")
@click.option("--email", required=True, help="The manager's. Her password and code are asked for.")
@click.option(
    "--dates", type=EXISTING_FILE, help="A TOML file with the stage and dates of a new case."
)
@click.option("--case", default="", help="In place of that, the reference of a case to add to.")
@click.option(
    "--agency",
    multiple=True,
    metavar="SUBFOLDER=NAME[:KIND]",
    help="Whose everything under a subfolder is, at any depth. The deepest one counts.",
)
@click.option(
    "--own-records", multiple=True, metavar="SUBFOLDER", help="It holds the partnership's records."
)
@click.argument("folder", type=click.Path(path_type=Path, exists=True, file_okay=False))
def bring_in(
    url: str,
    email: str,
    dates: Path | None,
    case: str,
    agency: tuple[str, ...],
    folder: Path,
    own_records: tuple[str, ...] = (),
) -> None:
    """Bring in an existing case, from a FOLDER that keeps each agency's files in subfolders.

    Ends with 3 if anything was not accepted. The dates: docs/guides/administrator.md.
    """
    from services.commands.answers_file import read_answers
    from services.commands.existing_cases.bring_in import bring_in as send
    from services.intake.domain.documents.accepted import OWN_RECORDS

    if bool(dates) == bool(case):
        raise click.UsageError("Give either --dates or --case.")
    chosen = {}
    for option in agency:
        subfolder, _, name = option.partition("=")
        chosen[subfolder] = name
    chosen |= dict.fromkeys(own_records, OWN_RECORDS)
    sys.exit(0 if send(url, email, folder, case, read_answers(dates), chosen) else 3)
