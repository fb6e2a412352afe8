"""``lockgate detect``, ``redact``, ``chronology`` and ``verify``, which work on files.

Commands import what they need when they run.
"""

import json
import shutil
import sys
from pathlib import Path
from typing import TYPE_CHECKING, Any

import click

from services.commands.options import EXISTING_FILE
from shared.domain.errors import Corrupt, Invalid
from shared.system.cores import count_cores
from shared.system.heap import loading_for_good

if TYPE_CHECKING:
    from services.redaction.commands.redact import Run
    from services.redaction.ner.scoring import Scorer
    from shared.settings import Settings


def _register_option(command: Any) -> Any:
    said = "The register: JSON, or people as CSV or a workbook."
    return click.option("--register", type=EXISTING_FILE, required=True, help=said)(command)


def _password_file_option(command: Any) -> Any:
    said = "A text file with the passwords of protected files, one on each line."
    return click.option("--password-file", type=EXISTING_FILE, help=said)(command)


def _sandbox() -> Any:
    from shared.adapters.sandbox.process import ProcessSandbox
    from shared.settings import load_settings

    return ProcessSandbox(require_landlock=not load_settings().waives_landlock)


def _obtain_name_model(settings: Settings, jobs: int) -> Scorer | None:
    """Return the name model, fetched if need be; None only if it is turned off."""
    from services.commands.models.cli import fetch_for_command
    from services.hosting.name_model import open_name_model

    try:
        model = open_name_model(settings, jobs)
    except Corrupt as error:
        click.echo(f"The name model must be fetched again ({error.code}).", err=True)
        model = None
    if model is None and settings.ner:
        fetch_for_command(settings.models_dir)
        model = open_name_model(settings, jobs)
    return model


@click.command()
@_register_option
@click.option("--json", "as_json", is_flag=True, help="Print JSON.")
@click.argument("file", type=click.File("rb"), default="-")
def detect(register: Path, file: Any, *, as_json: bool) -> None:
    """Find what identifies somebody in plain text."""
    from services.redaction.detectors.base import spans_to_json
    from services.redaction.engine.detection.detectors import detection
    from services.redaction.engine.register.importing import register_in
    from shared.settings import load_settings

    settings = load_settings()
    model = _obtain_name_model(settings, count_cores())
    loaded = register_in(register.read_bytes(), _sandbox)
    text = _text_of(file.read())
    find = detection(settings.detectors, settings.ner_model, model)
    found = spans_to_json(text, find(text, loaded))
    if as_json:
        click.echo(json.dumps(found, ensure_ascii=False))
        return
    for span in found["spans"]:
        click.echo("{start}-{end}\t{label}\t{confidence:.2f}\t{rule}".format_map(span))


def _text_of(data: bytes) -> str:
    """Text in any encoding that ``redact`` reads, with line feeds as line ends."""
    from shared.domain.file_types.filetypes import is_text
    from shared.domain.file_types.text_encodings import require_text

    if not is_text(data):
        said = "This is not plain text. Save it as UTF-8, or for other files use: lockgate redact."
        raise Invalid("file-not-text", said)
    text = require_text(data, "text")
    return text.replace("\r\n", "\n").replace("\r", "\n")


@click.command()
@_register_option
@click.option("--audience", required=True, help="REVIEWER, PARTNER, PANEL or PUBLIC.")
@click.option(
    "--out",
    type=click.Path(path_type=Path, file_okay=False),
    required=True,
    help="The folder that the copies are written to.",
)
@click.option("--no-ocr", is_flag=True, help="Do not read pictures of text.")
@_password_file_option
@click.option(
    "--jobs",
    type=click.IntRange(min=1),
    help="Files and scanned pages to work on side by side. [default: the cores]",
)
@click.argument("files", nargs=-1, required=True, type=EXISTING_FILE)
def redact(
    register: Path,
    audience: str,
    out: Path,
    files: tuple[Path, ...],
    *,
    no_ocr: bool,
    password_file: Path | None = None,
    jobs: int | None = None,
) -> None:
    """Make redacted copies of files, and verify them. Every suggestion is accepted."""
    with loading_for_good():
        from services.redaction.commands.progress_bar import ProgressBar
        from services.redaction.commands.redact import redact as rebuild

        run_ = _offline(register, audience, out, password_file, no_ocr=no_ocr, jobs=jobs)
    with ProgressBar(len(files)) as bar:
        rows = rebuild(run_, files, bar.print_line, bar.advance_file, bar.print_line)
    sys.exit(3 if any(row["status"] != "released" or row["held_back"] for row in rows) else 0)


@click.command()
@_register_option
@click.option("--audience", required=True, help="REVIEWER, PARTNER, PANEL or PUBLIC.")
@click.option(
    "--out",
    type=click.Path(path_type=Path, dir_okay=False),
    required=True,
    help="The file to write: .csv, .xlsx or .pdf.",
)
@click.option("--no-ocr", is_flag=True, help="Do not read pictures of text.")
@_password_file_option
@click.argument("files", nargs=-1, required=True, metavar="[AGENCY=]FILE...")
def chronology(
    register: Path,
    audience: str,
    out: Path,
    files: tuple[str, ...],
    *,
    no_ocr: bool,
    password_file: Path | None = None,
) -> None:
    """Merge the chronologies in agencies' files into one for an audience, and prove it."""
    from services.redaction.commands.merge_chronologies import agency_and_file, merge

    run_ = _offline(register, audience, out, password_file, no_ocr=no_ocr)

    def tell(line: str) -> None:
        click.echo(line, err=True)

    rows = merge(run_, list(map(agency_and_file, files)), tell, tell)
    click.echo(f"{rows} row{'s' * (rows != 1)} written to {out}")


def _offline(
    register: Path,
    audience: str,
    out: Path,
    password_file: Path | None,
    *,
    no_ocr: bool,
    jobs: int | None = None,
) -> Run:
    from services.redaction.commands.redact import Run
    from services.redaction.engine.detection.detectors import detection
    from services.redaction.engine.register.importing import register_in
    from shared.adapters.clock_system import SystemClock
    from shared.adapters.sandbox import landlock
    from shared.adapters.sandbox.process import report_missing_landlock
    from shared.domain.copies.audience import Audience
    from shared.domain.file_types.text_encodings import require_text
    from shared.settings import load_settings

    settings = load_settings()
    if not (landlock.version() or settings.waives_landlock):
        raise report_missing_landlock()
    jobs = jobs or count_cores()
    model = _obtain_name_model(settings, jobs)
    passwords = []
    if password_file:
        passwords = require_text(password_file.read_bytes(), "password file").splitlines()
    if password_file and not any(passwords):
        raise Invalid("password-file-empty", "The password file is empty. Put one on each line.")
    return Run(
        sandbox=_sandbox(),
        register=register_in(register.read_bytes(), _sandbox),
        audience=Audience.parse(audience),
        out=out,
        ocr=not no_ocr and settings.ocr,
        now=SystemClock().now(),
        find=detection(settings.detectors, settings.ner_model, model),
        dpi=settings.page_dpi,
        passwords=tuple(filter(None, passwords)),
        jobs=jobs,
        holds_scans=settings.require_tesseract and shutil.which("tesseract") is None,
    )


@click.command()
@_register_option
@click.option("--audience", help="Leave out what this audience may read, such as FAMILY:<label>.")
@click.option("--show", is_flag=True, help="Show file names and the values found.")
@click.argument("files", nargs=-1, required=True, type=EXISTING_FILE)
def verify(register: Path, audience: str | None, files: tuple[Path, ...], *, show: bool) -> None:
    """Look for the register's values in files; exit 1 with the places when any can be recovered."""
    from services.redaction.engine.register.importing import register_json
    from services.redaction.proof.command import verify_command

    text = register_json(register.read_bytes(), _sandbox)
    if audience is not None:
        from services.redaction.domain.register.entries import load_register
        from services.redaction.engine.copies.pipeline import proof_register
        from shared.domain.copies.audience import Audience

        text = proof_register(load_register(text), Audience.parse(audience))
    status, lines = verify_command(text, files, audience=audience, show=show)
    for line in lines:
        click.echo(line)
    sys.exit(status)
