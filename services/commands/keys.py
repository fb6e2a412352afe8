"""``lockgate keys``: rotation, progress, recovery shares of the root key.

Works whether Lockgate runs or not: jobs are rows that any process works on. Commands import what
they need when they run.
"""

from pathlib import Path
from typing import TYPE_CHECKING, Any

import click

if TYPE_CHECKING:
    from services.storage.domain.records import Job
    from services.storage.maintenance.key_jobs import KeyJobs

_ACTOR = "command-line"


@click.group()
def keys() -> None:
    """The keys: rotate them, see how far that is, split and recover the root key."""


def _background(command: Any) -> Any:
    return click.option(
        "--background", is_flag=True, help="Only begin it; a running Lockgate does the work."
    )(command)


@keys.command(name="rotate-root")
@_background
def rotate_root(*, background: bool) -> None:
    """Wrap every case key under a new root key, and give up the old one once it is not needed."""
    _job("rotate-root", "", background=background)


@keys.command(name="rotate-case")
@_background
@click.argument("case")
def rotate_case(case: str, *, background: bool) -> None:
    """Give a case a new key and wrap its document keys under it; no blob changes."""
    _job("rotate-case", case, background=background)


@keys.command()
@_background
@click.argument("case")
def reseal(case: str, *, background: bool) -> None:
    """Seal every object of a case anew under new document keys."""
    _job("reseal", case, background=background)


@keys.command()
def status() -> None:
    """Print the root key's id, the copies of the keyring, and the state of each rotation."""
    from services.commands.key_operations import describe_kept_root, open_vault
    from services.storage.domain.key_sets import case_of
    from services.storage.maintenance.old_root_keys import is_old_root_in_use
    from services.storage.sealing.case_keys import DIRECTORY

    with open_vault() as (vault, jobs):
        click.echo(f"root key  {vault.ring.keys.root_id}")
        if kept := describe_kept_root(vault):
            click.echo(f"          {kept}")
        elif is_old_root_in_use(vault):
            click.echo(
                "          some keys need an older root key, so keep it until a rotation ends"
            )
        click.echo(f"keyring   {', '.join(vault.ring.keyring.copies)}")
        for copy in vault.ring.keyring.away():
            click.echo(f"          {copy} does not answer, or cannot accept a key")
        cases = set(map(case_of, vault.ring.keyring.cases())) - {DIRECTORY}
        click.echo(f"          {len(cases)} cases")
        for case in vault.outstanding():
            click.echo(f"outstanding: {case} is destroyed but not yet erased in every copy")
        for job in jobs.listed():
            click.echo(_line(job))


def _job(kind: str, case: str, *, background: bool) -> None:
    from services.commands.key_operations import count_new_snapshots, open_vault
    from services.storage.domain.key_sets import case_of
    from services.storage.domain.records import JobKind

    with open_vault() as (vault, jobs):
        count_new_snapshots(vault)
        jobs.start(JobKind(kind), case, _ACTOR)
        for job in reversed(jobs.listed()):  # a case has two key sets to rotate
            if (job.state, job.kind, case_of(job.case)) != ("running", kind, case):
                continue
            if background:
                click.echo(_line(job))
            else:
                _follow(jobs, job)


def _follow(jobs: KeyJobs, job: Job) -> None:
    ended = jobs.run(job, lambda now: click.echo(_line(now), err=True))
    click.echo(_line(ended))
    if ended.failed or ended.state != "done":
        raise SystemExit(1)


def _line(job: Job) -> str:
    failed = f", {job.failed} could not be done" if job.failed else ""
    return f"{job.id}  {job.kind} {job.case}  {job.state}: {job.done} of {job.total}{failed}"


@keys.command()
@click.option("--shares", type=click.IntRange(2, 16), required=True, help="How many to make.")
@click.option("--needed", type=click.IntRange(2, 16), required=True, help="How many recover it.")
def split(shares: int, needed: int) -> None:
    """Print recovery shares of the root key, each on a page of its own, for paper only."""
    from services.commands.key_operations import split_root

    for page in split_root(shares, needed):
        click.echo(page)


@keys.command()
@click.option(
    "--out",
    type=click.Path(path_type=Path, dir_okay=False),
    required=True,
    help="Where the root key file is written; it must not be there yet.",
)
def recover(out: Path) -> None:
    """Put the root key together again from shares, typed in one at a time."""
    from services.commands.key_operations import recover_root

    click.echo(recover_root(out, lambda number: str(click.prompt(f"Share {number}"))))


@keys.command(name="set-passphrase")
def set_passphrase() -> None:
    """Give the root key a passphrase, or another one. Stop Lockgate first."""
    from services.commands.key_operations import change_passphrase

    click.echo(
        change_passphrase(click.prompt("New passphrase", hide_input=True, confirmation_prompt=True))
    )
