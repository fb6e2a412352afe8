"""``lockgate copies-to-close``: what the first start after an upgrade will close."""

from __future__ import annotations

import click

from services.commands.key_operations import open_vault
from services.hosting.composition import open_records
from services.redaction.handlers.reading.outdated_copies import list_copies_to_close
from shared.runtime.compose import open_database
from shared.settings import load_settings


def print_copies_to_close() -> None:
    """Print, for each case of an earlier release, the copies that show what it hides."""
    settings = load_settings()
    with open_vault(settings) as (vault, _jobs):
        units = open_records("redaction", open_database(settings, "redaction"), vault.clock)
        lines = [f"{case}: {copies}" for case, copies in list_copies_to_close(units, vault)]
    click.echo("\n".join(lines) or "No copy will be closed.")
