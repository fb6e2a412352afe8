"""The options of ``lockgate log``, ``witness``, ``fsck`` and ``scrub``.

Commands import what they need when they run.
"""

import sys
from pathlib import Path

import click

from services.commands.options import EXISTING_FILE


@click.group()
def log() -> None:
    """The transparency log."""


@log.command(name="verify")
@click.argument("place", default="")
@click.option(
    "--checkpoint", type=EXISTING_FILE, multiple=True, help="A checkpoint or receipt you kept."
)
@click.option("--witness", multiple=True, help="A witness's public key, or a file of it.")
@click.option("--quorum", type=int, help="How many witnesses must have seen it; default all.")
@click.option("--log-key", default="", help="The log's public key, or a file of it.")
@click.option("--entries", is_flag=True, help="Refuse a log of hashes only; for an export.")
def log_verify(
    place: str,
    checkpoint: tuple[Path, ...],
    witness: tuple[str, ...],
    quorum: int | None,
    log_key: str,
    *,
    entries: bool = False,
) -> None:
    """Verify a log from its public hashes or an export in PLACE, a folder or an address.

    Without PLACE, the rows of this installation. The code that verifies did not write the log.
    """
    from services.commands.integrity.audit import HeldTo, verify_log

    sys.exit(verify_log(place, log_key, HeldTo(checkpoint, witness, quorum), need_entries=entries))


@log.command(name="receipt")
@click.argument("file", type=EXISTING_FILE)
@click.option(
    "--signer",
    type=EXISTING_FILE,
    help="The public key, PEM, of who signed it; else the log itself did.",
)
@click.option("--log-key", default="", help="The log's public key, or a file of it.")
def log_receipt(file: Path, signer: Path | None, log_key: str) -> None:
    """Verify a receipt: who signed it, and that what it speaks of is on the log."""
    from services.commands.integrity.audit import verify_receipt

    sys.exit(verify_receipt(file, log_key, signer))


@log.command(name="verifier")
def log_verifier() -> None:
    """Print the verifier as a program of its own, for whoever does not run Lockgate."""
    from services.commands.integrity.audit import verifier

    click.echo(verifier(), nl=False)


@log.command(name="key")
def log_key() -> None:
    """Print the log's public key."""
    from services.commands.integrity.audit import own_log_key
    from shared.settings import load_settings

    click.echo(own_log_key(load_settings()))


@log.command(name="export")
@click.argument("folder", type=click.Path(path_type=Path, file_okay=False))
def log_export(folder: Path) -> None:
    """Write the log with its confidential entries to a folder, or update an earlier export."""
    from services.commands.integrity.audit import export_log

    click.echo(f"{export_log(folder)} entries written")


@click.command()
@click.option(
    "--folder",
    type=click.Path(path_type=Path, file_okay=False),
    required=True,
    help="Where it keeps its key, and what it saw.",
)
@click.option("--name", required=True, help="Its name in signatures, for example agency.gov.uk/w1.")
@click.option("--log", "logs", multiple=True, required=True, help="A log's public key.")
@click.option("--host", default="127.0.0.1", show_default=True, help="The address to listen on.")
@click.option("--port", default=0, show_default=True, help="0 takes a free one.")
def witness(folder: Path, name: str, logs: tuple[str, ...], host: str, port: int) -> None:
    """Witness other people's logs: cosign checkpoints that only ever go on.

    Prints what to put into LOCKGATE_LOG_WITNESSES there.
    """
    from services.commands.integrity.witness import run

    sys.exit(run(folder, name, logs, host, port))


@click.command()
@click.option("--deep", is_flag=True, help="Also read and hash every stored byte.")
@click.option("--running", is_flag=True, help="Lockgate is running: later steps may be on the way.")
@click.option("--strict", is_flag=True, help="Not whole while anything waits or is unexpected.")
@click.option("--json", "as_json", is_flag=True, help="Print JSON.")
@click.option("--notify", is_flag=True, help="For a nightly run: email administrators if it fails.")
def fsck(*, deep: bool, running: bool, strict: bool, as_json: bool, notify: bool = False) -> None:
    """Account for every document: lost, doubled, unexpected, recovered. Repairs nothing."""
    from services.commands.integrity.audit import account_for
    from services.commands.routines import note_run
    from services.storage.maintenance.routines import FSCK
    from shared.settings import load_settings

    status = None
    try:
        status = account_for(deep=deep, running=running, strict=strict, as_json=as_json)
    finally:
        if notify and load_settings().under_data("keys", "log.pem").exists():
            note_run(load_settings(), FSCK, failed=status != 0)
    sys.exit(status)


@click.command()
@click.option("--remove-orphans", is_flag=True, help="Remove blobs unclaimed for a week.")
def scrub(*, remove_orphans: bool) -> None:
    """Read every stored object now and authenticate each byte; list what is lost or altered."""
    from services.commands.integrity.scrub import scrub_store

    sys.exit(scrub_store(remove_orphans=remove_orphans))
