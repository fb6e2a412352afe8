"""``lockgate doctor``: its options, and how its findings are printed.

Commands import what they need when they run.
"""

import json
import sys
from pathlib import Path

import click


@click.command()
@click.option("--service", default="", help="For this service, which runs apart.")
@click.option("--json", "as_json", is_flag=True, help="Print JSON.")
@click.option(
    "--backups",
    type=click.Path(path_type=Path, file_okay=False),
    help="The folder of backups, to check the age of the newest.",
)
def doctor(service: str, *, as_json: bool, backups: Path | None = None) -> None:
    """Try this machine and each dependency, and say what to mend; ends with 1 if any is broken."""
    from dataclasses import asdict

    from services.commands.doctor.check import BROKEN
    from services.commands.doctor.examination import examine
    from shared.settings import load_settings

    checks = examine(load_settings(), service, backups)
    if as_json:
        click.echo(json.dumps([asdict(check) for check in checks], indent=1))
    else:
        group = ""
        for check in checks:
            if check.group != group:
                group = check.group
                click.echo(f"\n{group}")
            click.echo(f"{check.verdict:9} {check.name}: {check.finding}")
            if check.do:
                click.echo(f"{'':9} → {check.do}")
    sys.exit(1 if any(check.verdict == BROKEN for check in checks) else 0)
