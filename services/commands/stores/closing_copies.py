"""``lockgate copies-to-close``: what the first start after an upgrade will close or list."""

import click

from services.commands.key_operations import open_vault
from services.redaction.bootstrap import NAME, RECORDS
from services.redaction.earlier_data.forecast import list_copies_to_close, name_unasked_copies
from shared.adapters.database.unit_of_work import sql_unit_of_work
from shared.runtime.compose import open_database
from shared.settings import load_settings

_UNASKED = (
    "These relatives' copies show a passage that nobody was asked about. Unless it is named above, "
    "each is paused until people have chosen its passages:"
)


def print_copies_to_close() -> None:
    """Print, for each case of an earlier release, the copies that show what it hides.

    Then print the relatives' copies that their manager is asked to look at.
    """
    settings = load_settings()
    with open_vault(settings) as (vault, _jobs):
        engine = open_database(settings, NAME)
        # Nothing is committed, so its events need no signature.
        units = sql_unit_of_work(NAME, engine, RECORDS, lambda _event: b"", vault.clock)
        lines = [f"{case}: {copies}" for case, copies in list_copies_to_close(units, vault)]
        unasked = [f"{case}: {copies}" for case, copies in name_unasked_copies(units, vault)]
    click.echo("\n".join(lines) or "No copy will be closed for showing hidden words.")
    if unasked:
        click.echo("\n".join(["", _UNASKED, *unasked]))
