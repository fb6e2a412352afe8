"""The one command, ``lockgate``. Exit: 0 done, 1 found or failed, 2 usage, 3 some quarantined.

A PIN that the hardware module refuses ends it with 78, and so does a lost root key.

Commands import what they need when they run, so that each starts quickly. Nothing printed holds
text from a document unless the command exists to print it.
"""

from __future__ import annotations

import gc
import json
import os
import sys
from pathlib import Path
from typing import TYPE_CHECKING, Any

import click

from services.commands.backup.cli import backup, restore
from services.commands.dead_letters import dead_letters
from services.commands.keys import keys
from services.commands.models.cli import models
from services.commands.packages.cli import open_, recipient_key
from shared.domain.errors import Invalid, LockgateError
from shared.system.cores import ONE_THREAD, count_cores
from shared.system.heap import collector_paused, share_heaps
from shared.version import __version__

if TYPE_CHECKING:
    from services.redaction.commands.redact import Run

_FILE = click.Path(path_type=Path, exists=True, dir_okay=False)


class _Group(click.Group):
    """Prints the errors Lockgate raises on purpose as one line; anything else is a defect."""

    def invoke(self, ctx: click.Context) -> Any:
        try:
            return super().invoke(ctx)
        except LockgateError as error:
            click.echo(f"lockgate: {error.message} [{error.code}]", err=True)
            for name, value in sorted(error.facts.items()):
                click.echo(f"  {name}: {value}", err=True)
            if error.facts.get("reason") == "pin-refused" or error.code == "root-key-lost":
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


# --- running --------------------------------------------------------------------------------------
@cli.command()
@click.option("--no-demo-people", is_flag=True, help="Add nobody; there must be people already.")
@click.option("--trial-link", is_flag=True, help="In a container: enter by a secret link.")
def run(*, no_demo_people: bool, trial_link: bool = False) -> None:
    """Start Lockgate: all four services, their workers and pages, on this machine."""
    import secrets
    from dataclasses import replace
    from urllib.parse import urlsplit

    from services.commands.demo.free_port import free_port
    from services.commands.demo.stories.people import demo_people, sign_in_lines
    from services.commands.demo.trial.link import KEY, require_link
    from services.commands.demo.trial.pages import open_trial
    from services.hosting.embedded import serve
    from shared.settings import load_settings

    settings = load_settings()
    if not settings.port:  # chosen before the start: the site's address stands in emails
        settings = load_settings(port=free_port())

    trial, secret = False, secrets.token_urlsafe(24)
    entrance = f"{settings.base_url}/?{KEY}={secret}" if trial_link else settings.base_url

    def ready(_site: Any) -> None:
        click.echo(f"\nLockgate answers on {entrance}")
        if urlsplit(settings.base_url).port != settings.port:
            click.echo(f"It listens on {settings.host}:{settings.port}")
        click.echo(f"Data lies in {settings.data_dir.resolve()}\n")
        if not no_demo_people:
            click.echo(sign_in_lines(settings))
        if trial:
            click.echo(f"New here? Open {entrance} and try a file, or press 'Load example cases'.")
            click.echo("You pick a person there, and need no password or code.\n")
        click.echo("Press Ctrl-C to stop. Your data stays.")
        sys.stdout.flush()

    def prepare(site: Any) -> None:
        nonlocal trial
        for service in site.services if trial_link else ():
            require_link(service.web, secret)
        if not no_demo_people:
            demo_people(site.settings, site.people)
            trial = open_trial(
                site, replace(settings, host="127.0.0.1") if trial_link else settings
            )

    serve(settings, prepare, ready)


@cli.command()
@click.option("--pilot", is_flag=True, help="For closed cases: no mail, and nothing to the Panel.")
@click.option("--answers", type=_FILE, help="A TOML file of answers, and of any other settings.")
@click.option("--yes", is_flag=True, help="Ask nothing.")
@click.option("--no-start", is_flag=True, help="Start and restart no service.")
@click.option("--restore", "restores", is_flag=True, help="Take its data from its backups.")
@click.option("--root-key", type=_FILE, help="To restore: your copy of root.key.")
@click.option("--passphrase-file", type=_FILE, help="To restore: your copy of root.passphrase.")
@click.option("--recovery", type=_FILE, help="To restore: the recovery key's private key file.")
@click.option("--backup", "backup_id", default="", help="To restore: its id, if not the newest.")
def setup(
    answers: Path | None,
    *,
    pilot: bool,
    yes: bool,
    no_start: bool,
    restores: bool = False,
    root_key: Path | None = None,
    passphrase_file: Path | None = None,
    recovery: Path | None = None,
    backup_id: str = "",
) -> None:
    """Set a site up on this machine, as root, or change its answers.

    It overwrites no secret and no data, and can be run again.
    """
    from services.commands.answers_file import read_answers
    from services.commands.backup.cli import _unlocked
    from services.commands.setup.command import set_up_site
    from services.commands.setup.restoring import Restore

    given = None
    if restores:
        given = Restore(root_key, passphrase_file, backup_id, _unlocked(recovery, None))
    elif root_key or passphrase_file or recovery or backup_id:
        raise click.UsageError("Those options need --restore.")
    set_up_site(
        read_answers(answers), pilot=pilot, asks=not yes, starts=not no_start, restore=given
    )


@cli.command()
@click.option("--back", is_flag=True, help="Undo the last upgrade, from the backup that it made.")
@click.option("--yes", is_flag=True, help="With --back: ask nothing.")
@click.argument("archive", type=_FILE, required=False)
def upgrade(archive: Path | None, *, back: bool, yes: bool) -> None:
    """Take this machine's site to the release in ARCHIVE, as root.

    The release's SHA256SUMS must lie beside it. After an interruption, run it again.
    """
    if back == (archive is not None):
        raise click.UsageError("Give either a release's source archive or --back.")
    if archive is None:
        from services.commands.upgrade.going_back import go_back

        go_back(asks=not yes)
    else:
        from services.commands.upgrade.command import upgrade_site

        upgrade_site(archive)


@cli.command()
@click.argument("service")
def serve(service: str) -> None:
    """Answer the pages and the API of one service that runs apart."""
    from services.hosting import standalone
    from shared.settings import load_settings

    settings = load_settings()
    standalone.serve(
        service,
        settings,
        lambda port: click.echo(f"{service} answers on {settings.host}:{port}"),
    )


@cli.command()
@click.argument("service")
@click.option("--queue", "queues", multiple=True, help="Only this queue; may be repeated.")
@click.option("--consumers", type=int, help="Consumers for slow work: 1, for redaction 2.")
def work(service: str, queues: tuple[str, ...], consumers: int | None) -> None:
    """Send the events of one service that runs apart, handle those it hears, run its timers."""
    from services.hosting import standalone
    from shared.runtime.runner import Lanes
    from shared.settings import load_settings

    if consumers is None:
        consumers = 2 if service == "redaction" else 1  # a long scan leaves a letter its turn
    lanes = Lanes(queues=queues, consumers=consumers)
    standalone.work(service, load_settings(), lanes, lambda: click.echo(f"{service} works"))


@cli.command()
@click.argument("folder", type=click.Path(path_type=Path, file_okay=False))
def issue(folder: Path) -> None:
    """Make the keys folder of each service, for services that run apart."""
    from services.hosting.identity import issue as issue_keys

    issue_keys(folder)
    click.echo("One folder was made for each service. Carry each to where its service runs.")


@cli.command()
@click.argument("folder", type=click.Path(path_type=Path, file_okay=False))
@click.option("--site", multiple=True, default=("localhost", "127.0.0.1"), show_default=True)
@click.option("--group", multiple=True, help="PART=ID: this group may read that part's folder.")
def prepare(folder: Path, site: tuple[str, ...], group: tuple[str, ...]) -> None:
    """Make the keys, passwords, certificates and definitions of services that run apart.

    One folder for each part of the installation. What is there is kept: run it again after an
    upgrade.
    """
    from services.commands.prepare.folders import prepare as prepare_folders
    from shared.adapters.clock_system import SystemClock

    groups = {part: int(number) for part, _, number in (one.partition("=") for one in group)}
    prepare_folders(folder, site, SystemClock().now(), groups)
    click.echo("Everything is prepared.")


@cli.command(name="make-buckets")
def make_buckets() -> None:
    """Make the buckets and folders of the object store and of the keyring that are not there.

    A new copy of the keyring is filled from the others. Do not run this while a copy's disk or
    share is only away: its empty mount point would take its place.
    """
    from services.commands.make_buckets import prepare_stores
    from shared.settings import load_settings

    places = prepare_stores(load_settings(), warn=lambda text: click.echo(text, err=True))
    click.echo(f"{places} places of objects and keys are there")


@cli.command()
@click.option("--url", default="", help="A running Lockgate; without it the demo starts its own.")
@click.option(
    "--out",
    type=click.Path(path_type=Path, file_okay=False),
    default=Path("demo-output"),
    show_default=True,
    help="What each recipient received is written here.",
)
@click.option("--data", type=click.Path(path_type=Path), help="Data folder of the running one.")
@click.option(
    "--story",
    type=click.Choice(["rapid-review", "whole"]),
    default="rapid-review",
    show_default=True,
    help="To the Panel's receipt, or on to publication and a national review.",
)
def demo(url: str, out: Path, data: Path | None, story: str = "rapid-review") -> None:
    """Play a review with made-up records, and check what each recipient got."""
    from services.commands.demo import extra

    extra.require()
    from services.commands.demo.command import play

    sys.exit(play(url, out, data, story))


@cli.command()
@click.argument("email")
def code(email: str) -> None:
    """Print the present sign-in code of a demo person."""
    from services.commands.demo.stories.people import present_code
    from shared.settings import load_settings

    click.echo(present_code(load_settings(), email))


@cli.command(name="bring-in")
@click.option("--url", required=True, help="The address of Lockgate.")
@click.option("--email", required=True, help="The manager's. Her password and code are asked for.")
@click.option("--dates", type=_FILE, help="A TOML file with the stage and dates of a new case.")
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

    Ends with 3 if anything was not accepted. The dates: docs/guides/pilot.md.
    """
    from services.commands.answers_file import read_answers
    from services.commands.bring_in import bring_in as send
    from services.intake.domain.documents.accepted import OWN_RECORDS

    if bool(dates) == bool(case):
        raise click.UsageError("Give either --dates or --case.")
    chosen = {top: name for top, _, name in (one.partition("=") for one in agency)}
    chosen |= dict.fromkeys(own_records, OWN_RECORDS)
    sys.exit(0 if send(url, email, folder, case, read_answers(dates), chosen) else 3)


@cli.command(name="add-demo-people")
def add_demo_people() -> None:
    """Add the people of the demo story and print how they sign in; never where records are real."""
    from services.commands.add_administrator import front_desk
    from services.commands.demo.stories.people import demo_people, sign_in_lines
    from shared.settings import load_settings

    settings = load_settings()
    with front_desk(settings) as desk:
        demo_people(settings, desk)
    click.echo(sign_in_lines(settings))


@cli.command(name="add-administrator")
@click.argument("name")
@click.argument("email")
def add_administrator(name: str, email: str) -> None:
    """Add a system administrator and print the link by which they set a password."""
    from services.commands.add_administrator import invite_administrator
    from shared.settings import load_settings

    click.echo(invite_administrator(load_settings(), name, email))


@cli.command(name="reset-link")
@click.argument("email")
def reset_link(email: str) -> None:
    """Print a link that resets an account, where nobody on its cases can agree to one."""
    from services.commands.add_administrator import reset_link as link_for
    from shared.settings import load_settings

    click.echo(link_for(load_settings(), email))


@cli.command()
@click.option("--service", default="", help="Only this service's, which runs apart.")
def migrate(service: str) -> None:
    """Bring every service's database up to date, or that of one service."""
    from shared.adapters.migrate import migrate as bring_up
    from shared.contracts.events import SERVICES
    from shared.runtime.compose import open_database
    from shared.settings import load_settings

    settings = load_settings()
    for name in (service,) if service else SERVICES:
        engine = open_database(settings, name)
        bring_up(name, engine)
        engine.dispose()
        click.echo(f"{name}: up to date")


@cli.command()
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

    from services.commands.doctor import BROKEN, examine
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


# --- redaction ------------------------------------------------------------------------------------
def _register_option(command: Any) -> Any:
    said = "The register: JSON, or people as CSV or a workbook."
    return click.option("--register", type=_FILE, required=True, help=said)(command)


def _password_file_option(command: Any) -> Any:
    said = "A text file with the passwords of protected files, one on each line."
    return click.option("--password-file", type=_FILE, help=said)(command)


def _sandbox() -> Any:
    from shared.adapters.sandbox.process import ProcessSandbox
    from shared.settings import load_settings

    return ProcessSandbox(require_landlock=load_settings().require_landlock)


@cli.command()
@_register_option
@click.option("--json", "as_json", is_flag=True, help="Print JSON.")
@click.argument("file", type=click.File("rb"), default="-")
def detect(register: Path, file: Any, *, as_json: bool) -> None:
    """Find what identifies somebody in plain text."""
    from services.hosting.name_model import open_name_model
    from services.redaction.detectors.base import spans_to_json
    from services.redaction.engine.detection.detectors import detection
    from services.redaction.engine.register.importing import register_in
    from shared.settings import load_settings

    settings = load_settings()
    loaded = register_in(register.read_bytes(), _sandbox)
    text = _text_of(file.read())
    model = open_name_model(settings, count_cores())
    find = detection(settings.detectors, settings.ner_model, model)
    found = spans_to_json(text, find(text, loaded))
    if as_json:
        click.echo(json.dumps(found, ensure_ascii=False))
        return
    for span in found["spans"]:
        click.echo("{start}-{end}\t{label}\t{confidence:.2f}\t{rule}".format_map(span))


def _text_of(data: bytes) -> str:
    """Text in any encoding that ``redact`` reads, with line feeds as line ends."""
    from shared.domain.file_types.filetypes import text_encoding
    from shared.domain.file_types.text_encodings import decode_text

    encoding = text_encoding(data)
    try:
        # A byte order mark counts in the offsets of UTF-8, and so do control characters.
        text = data.decode() if encoding in {"utf-8", None} else decode_text(data)
    except UnicodeDecodeError as error:
        if encoding is None:
            said = "This is not plain text. For other files use: lockgate redact."
            raise Invalid("file-not-text", said) from error
        text = decode_text(data)
    return text.replace("\r\n", "\n").replace("\r", "\n")


@cli.command()
@_register_option
@click.option("--audience", required=True, help="REVIEWER, PARTNER, PANEL, PUBLIC, FAMILY:<label>.")
@click.option("--out", type=click.Path(path_type=Path, file_okay=False), required=True)
@click.option("--no-ocr", is_flag=True, help="Do not read pictures of text.")
@_password_file_option
@click.option(
    "--jobs",
    type=click.IntRange(min=1),
    help="Files and scanned pages to work on side by side. [default: the cores]",
)
@click.argument("files", nargs=-1, required=True, type=_FILE)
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
    """Rebuild files without what identifies somebody, and prove it. Takes all that is proposed."""
    with collector_paused():  # modules and word lists stay to the end, so searching them is waste
        from services.redaction.commands.progress_bar import ProgressBar
        from services.redaction.commands.redact import redact as rebuild

        run_ = _offline(register, audience, out, password_file, no_ocr=no_ocr, jobs=jobs)
        gc.freeze()
    with ProgressBar(len(files)) as bar:
        rows = rebuild(run_, files, bar.print_line, bar.advance_file, bar.print_line)
    sys.exit(3 if any(row["status"] != "released" or row["held_back"] for row in rows) else 0)


@cli.command()
@_register_option
@click.option("--audience", required=True, help="REVIEWER, PARTNER, PANEL, PUBLIC, FAMILY:<label>.")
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
    from services.hosting.name_model import open_name_model
    from services.redaction.commands.redact import Run
    from services.redaction.engine.detection.detectors import detection
    from services.redaction.engine.register.importing import register_in
    from shared.adapters.clock_system import SystemClock
    from shared.adapters.sandbox import landlock
    from shared.domain.copies.audience import Audience
    from shared.domain.file_types.text_encodings import decode_text
    from shared.settings import load_settings

    settings = load_settings()
    passwords = decode_text(password_file.read_bytes()).splitlines() if password_file else []
    if password_file and not any(passwords):
        raise Invalid("password-file-empty", "The password file is empty. Put one on each line.")
    if not landlock.version():
        click.echo("This kernel has no Landlock: docs/runbooks/sandbox-unavailable.md", err=True)
    jobs = jobs or count_cores()
    return Run(
        sandbox=_sandbox(),
        register=register_in(register.read_bytes(), _sandbox),
        audience=Audience.parse(audience),
        out=out,
        ocr=not no_ocr and settings.ocr,
        now=SystemClock().now(),
        find=detection(settings.detectors, settings.ner_model, open_name_model(settings, jobs)),
        dpi=settings.page_dpi,
        passwords=tuple(filter(None, passwords)),
        jobs=jobs,
    )


@cli.command()
@_register_option
@click.option("--audience", help="Leave out what this audience may read, such as FAMILY:<label>.")
@click.option("--show", is_flag=True, help="Show file names and the values found.")
@click.argument("files", nargs=-1, required=True, type=_FILE)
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


# --- sealing --------------------------------------------------------------------------------------
def _key_option(command: Any) -> Any:
    return click.option("--key", type=_FILE, required=True, help="A file of 32 random bytes.")(
        command
    )


@cli.command()
@_key_option
@click.argument("source", type=_FILE)
@click.argument("target", type=click.Path(path_type=Path, dir_okay=False))
def seal(key: Path, source: Path, target: Path) -> None:
    """Seal a file under a key."""
    from shared.adapters.sealed_files import seal_file

    seal_file(_key(key), source, target)


@cli.command()
@_key_option
@click.argument("source", type=_FILE)
@click.argument("target", type=click.Path(path_type=Path, dir_okay=False))
def unseal(key: Path, source: Path, target: Path) -> None:
    """Open a sealed file; the target appears only when it is whole and authentic."""
    from shared.adapters.sealed_files import open_file

    open_file(_key(key), source, target)


def _key(path: Path) -> bytes:
    key = path.read_bytes()
    if len(key) != 32:  # noqa: PLR2004 - 256 bits
        raise click.UsageError("The key file must hold exactly 32 bytes.")
    return key


@cli.command(name="pdf-certificate")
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


# --- the record -----------------------------------------------------------------------------------
@cli.group()
def log() -> None:
    """The transparency log."""


@log.command(name="verify")
@click.argument("place", default="")
@click.option("--checkpoint", type=_FILE, multiple=True, help="A checkpoint or receipt you kept.")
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
    from services.commands.audit import HeldTo, verify_log

    sys.exit(verify_log(place, log_key, HeldTo(checkpoint, witness, quorum), need_entries=entries))


@log.command(name="receipt")
@click.argument("file", type=_FILE)
@click.option(
    "--signer", type=_FILE, help="The public key, PEM, of who signed it; else the log itself did."
)
@click.option("--log-key", default="", help="The log's public key, or a file of it.")
def log_receipt(file: Path, signer: Path | None, log_key: str) -> None:
    """Verify a receipt: who signed it, and that what it speaks of is on the log."""
    from services.commands.audit import verify_receipt

    sys.exit(verify_receipt(file, log_key, signer))


@log.command(name="verifier")
def log_verifier() -> None:
    """Print the verifier as a program of its own, for whoever does not run Lockgate."""
    from services.commands.audit import verifier

    click.echo(verifier(), nl=False)


@log.command(name="key")
def log_key() -> None:
    """Print the log's public key."""
    from services.commands.audit import own_log_key
    from shared.settings import load_settings

    click.echo(own_log_key(load_settings()))


@log.command(name="export")
@click.argument("folder", type=click.Path(path_type=Path, file_okay=False))
def log_export(folder: Path) -> None:
    """Write the log with its confidential entries to a folder, or update an earlier export."""
    from services.commands.audit import export_log

    click.echo(f"{export_log(folder)} entries written")


@cli.command()
@click.option("--folder", type=click.Path(path_type=Path, file_okay=False), required=True)
@click.option("--name", required=True, help="Its name in signatures, for example agency.gov.uk/w1.")
@click.option("--log", "logs", multiple=True, required=True, help="A log's public key.")
@click.option("--host", default="127.0.0.1", show_default=True)
@click.option("--port", default=0, show_default=True, help="0 takes a free one.")
def witness(folder: Path, name: str, logs: tuple[str, ...], host: str, port: int) -> None:
    """Witness other people's logs: cosign checkpoints that only ever go on.

    Prints what to put into LOCKGATE_LOG_WITNESSES there. FOLDER holds its key and what it saw.
    """
    from services.commands.witness import run

    sys.exit(run(folder, name, logs, host, port))


@cli.command()
@click.option("--deep", is_flag=True, help="Also read and hash every stored byte.")
@click.option("--running", is_flag=True, help="Lockgate is running: later steps may be on the way.")
@click.option("--strict", is_flag=True, help="Not whole while anything waits or is unexpected.")
@click.option("--json", "as_json", is_flag=True, help="Print JSON.")
def fsck(*, deep: bool, running: bool, strict: bool, as_json: bool) -> None:
    """Account for every document: lost, doubled, unexpected, recovered. Changes nothing."""
    from services.commands.audit import account_for

    sys.exit(account_for(deep=deep, running=running, strict=strict, as_json=as_json))


@cli.command()
def copies_to_close() -> None:
    """After migrate, list the copies that the first start will close. Closes none."""
    from services.commands.closing_copies import print_copies_to_close

    print_copies_to_close()


@cli.command()
@click.option("--remove-orphans", is_flag=True, help="Remove blobs unclaimed for a week.")
def scrub(*, remove_orphans: bool) -> None:
    """Read every stored object now and authenticate each byte; list what is lost or altered."""
    from services.commands.scrub import scrub_store

    sys.exit(scrub_store(remove_orphans=remove_orphans))


@cli.command()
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


cli.add_command(keys)
cli.add_command(models)
cli.add_command(dead_letters)
cli.add_command(backup)
cli.add_command(restore)
cli.add_command(open_)
cli.add_command(recipient_key)


if __name__ == "__main__":
    sys.exit(main())
