"""``lockgate seal``, ``unseal`` and ``pdf-certificate``.

Commands import what they need when they run.
"""

from pathlib import Path
from typing import Any

import click

from services.commands.options import EXISTING_FILE
from shared.domain.errors import Invalid


def _key_option(command: Any) -> Any:
    return click.option(
        "--key", type=EXISTING_FILE, required=True, help="A file of 32 random bytes."
    )(command)


@click.command()
@_key_option
@click.argument("source", type=EXISTING_FILE)
@click.argument("target", type=click.Path(path_type=Path, dir_okay=False))
def seal(key: Path, source: Path, target: Path) -> None:
    """Encrypt the file SOURCE with a key, and write it to TARGET."""
    from shared.adapters.sealed_files import seal_file

    seal_file(_key(key), source, target)


@click.command()
@_key_option
@click.argument("source", type=EXISTING_FILE)
@click.argument("target", type=click.Path(path_type=Path, dir_okay=False))
def unseal(key: Path, source: Path, target: Path) -> None:
    """Decrypt the file SOURCE. TARGET appears only when it is whole and authentic."""
    from shared.adapters.sealed_files import open_file

    open_file(_key(key), source, target)


def _key(path: Path) -> bytes:
    key = path.read_bytes()
    if len(key) != 32:  # noqa: PLR2004 - 256 bits
        raise click.UsageError("The key file must hold exactly 32 bytes.")
    return key


@click.command(name="pdf-certificate")
def pdf_certificate() -> None:
    """Print the certificate that PDFs are signed with, for whoever wants to trust it."""
    from services.hosting.composition import document_key
    from services.hosting.identity import on_one_machine
    from shared.runtime.compose import open_keys
    from shared.settings import load_settings

    settings = load_settings()
    if not settings.under_data("keys", "redaction.pem").exists():
        raise Invalid("installation-missing", "There is no Lockgate in this data folder.")
    key = document_key(settings, on_one_machine(settings.under_data("keys"), open_keys(settings)))
    click.echo(key.pem, nl=False)
    click.echo(f"SHA-256  {key.fingerprint}", err=True)
