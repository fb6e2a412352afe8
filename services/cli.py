"""The one command, ``lockgate``. Exit: 0 done, 1 found or failed, 2 usage, 3 some quarantined.

A PIN that the hardware module refuses ends it with 78, and so does a lost root key.

This file only gathers the commands. Their options are beside them, in ``services/commands``.
Commands import what they need when they run, so that each starts quickly. Nothing printed holds
text from a document unless the command exists to print it.
"""

import gc
import os
import sys
from typing import Any

import click

from services.commands.accounts.cli import add_administrator, confirm_accounts, reset_link
from services.commands.backup.cli import backup, restore
from services.commands.dead_letters import dead_letters
from services.commands.demo.cli import add_demo_people, code, demo
from services.commands.doctor.cli import doctor
from services.commands.existing_cases.cli import bring_in
from services.commands.export.cli import export
from services.commands.integrity.cli import fsck, log, scrub, witness
from services.commands.keys import keys
from services.commands.models.cli import models
from services.commands.packages.cli import open_, recipient_key
from services.commands.prepare.cli import issue, prepare
from services.commands.redacting import chronology, detect, redact, verify
from services.commands.running import run, serve, work
from services.commands.sealing import pdf_certificate, seal, unseal
from services.commands.setup.cli import setup
from services.commands.stores.cli import copies_to_close, make_buckets, migrate
from services.commands.upgrade.cli import upgrade
from shared.domain.errors import LockgateError
from shared.system.cores import ONE_THREAD, count_cores
from shared.system.heap import share_heaps
from shared.version import __version__

_LOST = ("root-key-lost", "site-data-lost")


class _Group(click.Group):
    """Prints the errors Lockgate raises on purpose as one line; anything else is a defect."""

    def invoke(self, ctx: click.Context) -> Any:
        try:
            return super().invoke(ctx)
        except LockgateError as error:
            click.echo(f"lockgate: {error.message} [{error.code}]", err=True)
            for name, value in sorted(error.facts.items()):
                click.echo(f"  {name}: {value}", err=True)
            if error.facts.get("reason") == "pin-refused" or error.code in _LOST:
                ctx.exit(78)  # EX_CONFIG, which the systemd units do not restart
            ctx.exit(2 if error.family == "invalid" else 1)


@click.group(cls=_Group, context_settings={"help_option_names": ["-h", "--help"]})
@click.version_option(__version__, prog_name="lockgate")
def cli() -> None:
    """Secure document exchange for Child Safeguarding Practice Reviews."""


def main() -> int:
    """What the ``lockgate`` command calls; returns the exit status."""
    share_heaps()
    for name, value in {**ONE_THREAD, "RAYON_NUM_THREADS": str(count_cores())}.items():
        os.environ.setdefault(name, value)
    gc.set_threshold(10_000)  # at the default, a fifth of the time to load goes on collecting
    return int(cli.main(prog_name="lockgate", standalone_mode=True) or 0)


cli.add_command(add_administrator)
cli.add_command(confirm_accounts)
cli.add_command(add_demo_people)
cli.add_command(backup)
cli.add_command(bring_in)
cli.add_command(chronology)
cli.add_command(code)
cli.add_command(copies_to_close)
cli.add_command(dead_letters)
cli.add_command(demo)
cli.add_command(detect)
cli.add_command(doctor)
cli.add_command(export)
cli.add_command(fsck)
cli.add_command(issue)
cli.add_command(keys)
cli.add_command(log)
cli.add_command(make_buckets)
cli.add_command(migrate)
cli.add_command(models)
cli.add_command(open_)
cli.add_command(pdf_certificate)
cli.add_command(prepare)
cli.add_command(recipient_key)
cli.add_command(redact)
cli.add_command(reset_link)
cli.add_command(restore)
cli.add_command(run)
cli.add_command(scrub)
cli.add_command(seal)
cli.add_command(serve)
cli.add_command(setup)
cli.add_command(unseal)
cli.add_command(upgrade)
cli.add_command(verify)
cli.add_command(witness)
cli.add_command(work)


if __name__ == "__main__":
    sys.exit(main())
