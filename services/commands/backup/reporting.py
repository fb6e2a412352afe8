"""What the commands say about backups that did not open, and about a restore."""

from dataclasses import dataclass
from typing import TYPE_CHECKING

import click

if TYPE_CHECKING:
    from services.commands.backup.restoring import Restored


@dataclass(slots=True)
class Warnings:
    """Prints warnings, and remembers that there were some."""

    count: int = 0

    def warn(self, line: str) -> None:
        """Print one to standard error."""
        self.count += 1
        click.echo(line, err=True)


def report_restore(done: Restored, keyless: list[str]) -> bool:
    """Say what a person has to know after a restore, and return whether it was whole."""
    click.echo("Accounts, cases, public pages and links stay closed until they are confirmed.")
    for key in done.lost:
        click.echo(f"damaged in the backup and not restored: {key}", err=True)
    if keyless:
        advice = "These cases cannot be read. See docs/runbooks/restore.md#errors"
        click.echo("\n  ".join([advice, *keyless]), err=True)
    return not (keyless or done.lost)
