"""Checks the answers, shows the plan, then makes the machine match it.

Nothing is written or stopped until every check has passed. If a later step fails all the same, the
earlier files are put back, and a site that was running is started again.
"""

import os
import re
import sys
from collections.abc import Iterator, Mapping
from contextlib import contextmanager
from pathlib import Path

import click

from services.commands.accounts.confirming import ask_about_accounts
from services.commands.setup import checks, installing, machine
from services.commands.setup.answers import (
    _QUESTIONS,
    LIVE,
    PILOT,
    gather_variables,
    has_settings,
    parse_variables,
)
from services.commands.setup.configuration import CLAMD, PROGRAM, SETTINGS, _find_home, read_file
from services.commands.setup.mirror import (
    ask_for_snapshot_days,
    list_mirror_warnings,
    require_mirror_elsewhere,
)
from services.commands.setup.restored_settings import using_saved_settings
from services.commands.setup.restoring import (
    Restore,
    RestorePlan,
    list_new_keys,
    place_passphrase,
    place_recovery_key,
    plan_restore,
    restore_data,
)
from shared.domain.errors import Invalid, LockgateError
from shared.runtime import compose
from shared.settings import Settings, variable


def set_up_site(
    given: Mapping[str, str],
    *,
    pilot: bool,
    asks: bool,
    starts: bool,
    restore: Restore | None = None,
) -> None:
    """Set a site up or change it; with ``restore``, its data comes from a backup.

    Raises Invalid ``setup-answer`` or ``setup-machine``, Conflict ``pilot-has-cases`` or
    ``root-key-lost``, Unavailable ``setup-step``, and what a start or a restore would raise.
    """
    _check_machine()
    site = PILOT if pilot else LIVE
    with (
        machine.holding_site(),
        machine.naming_file_errors(),
        using_saved_settings(site, given, _read_earlier_answers(site), restore) as answers,
    ):
        earlier = _list_first_settings(site, answers.earlier) | answers.earlier
        variables = _settle_answers(site, answers.given, earlier, asks=asks)
        if site == LIVE:
            variables |= _settle_mirror(variables, answers.given, asks=asks, restores=bool(restore))
        with machine.using_variables(variables) as settings:
            plan = plan_restore(site, settings, restore) if restore else None
            if plan is None:
                checks.check_root_key(site, settings)
            files = installing.find_changed_files(variables)
            warnings = list_new_keys(variables, plan) if plan else []
            if site == LIVE:
                warnings += list_mirror_warnings(settings)
            _show_plan(site, files, plan, warnings)
            if asks:
                click.confirm("Go on?", abort=True)
            with _undoing_on_failure(files, starts=starts):
                _install(variables, files, plan, starts=starts)
                answers.give_files_to_site()
                is_whole = plan is None or restore_data(site, settings, plan)
                if plan:
                    with machine.acting_as_site():
                        ask_about_accounts(settings, asks=asks)
                invitation = _start(settings, starts=starts)
    _say_what_is_left(site, is_running=starts and machine.has_systemd())
    click.echo("\n".join([*warnings, invitation]))
    if not is_whole:
        raise SystemExit(1)


def _check_machine() -> None:
    is_plain = re.fullmatch(r"(?!/home/|/root/)[\w./-]+", str(PROGRAM))
    for holds, advice in (
        (os.geteuid() == 0, "Run this as root."),
        (
            (PROGRAM / "deploy/systemd/shell.sh").exists() and is_plain,
            "Run this from a release's source archive, in /opt/lockgate.",
        ),
        (
            _find_home().resolve() == PROGRAM,
            f"The site runs another release. Run {_find_home()}/.venv/bin/lockgate setup.",
        ),
        (CLAMD.exists() and Path("/etc/nginx").is_dir(), "First install nginx and clamav-daemon."),
    ):
        if not holds:
            raise Invalid("setup-machine", advice)
    checks.check_python(PROGRAM / ".venv")


def _read_earlier_answers(site: str) -> dict[str, str]:
    earlier = parse_variables(read_file(SETTINGS))
    if not earlier:
        return machine.read_proxy_answers()
    if earlier.get("SITE", LIVE) == site:
        return earlier
    if site == PILOT:
        raise Invalid("setup-machine", "This machine has a live site. Use another for a pilot.")
    if earlier["SITE"] == PILOT:
        checks.check_pilot_is_empty()
    click.echo("The pilot will be stopped. Its folders stay, and the live site begins empty.")
    return machine.read_proxy_answers()


def _list_first_settings(site: str, earlier: Mapping[str, str]) -> dict[str, str]:
    """Only a new site prunes unasked: another's administrator may count on every backup."""
    is_new = not has_settings(earlier) and not compose.has_backups(machine.name_backups(site))
    return {"LOCKGATE_BACKUP_DAYS": "30"} if is_new else {}


def _settle_answers(
    site: str, given: Mapping[str, str], earlier: Mapping[str, str], *, asks: bool
) -> dict[str, str]:
    """Return the site's variables, once they have passed every check."""
    ask = _ask if asks else None
    while True:
        variables = gather_variables(site, given, earlier, ask)
        _follow_certificate(variables)
        try:
            with machine.using_variables(variables) as settings:
                checks.check_answers(variables, settings)
        except LockgateError as error:
            if not asks:
                raise
            click.echo(f"{error.message}\nNothing has been changed.", err=True)
            click.confirm("Go through the answers again?", default=True, abort=True)
            # What was typed is offered again, so that only the wrong answer has to be retyped.
            earlier = variables
            given = {name: answer for name, answer in given.items() if name not in _QUESTIONS}
        else:
            return variables


def _settle_mirror(
    variables: Mapping[str, str], given: Mapping[str, str], *, asks: bool, restores: bool
) -> dict[str, str]:
    """Make sure that a new live site's keys leave its machine, and return how long snapshots last.

    A restore without a file of answers asks too, because the answer was lost with the machine.
    """
    is_new = not restores and not checks.has_site(LIVE)
    if is_new:
        with machine.using_variables(variables) as settings:
            checks.check_root_key(LIVE, settings)  # a site that has lost its data is not new
            require_mirror_elsewhere(settings, asks=asks)
    name = variable("keyring_snapshot_days")
    if variables.get(name) or not (is_new or (restores and asks and not given)):
        return {}
    return {name: ask_for_snapshot_days(_ask if asks else None, proposes=is_new)}


def _ask(question: str) -> str:
    return str(click.prompt(question, default="", show_default=False))


def _follow_certificate(variables: dict[str, str]) -> None:
    """A pilot's own certificate comes with its own key and authority, and goes with them."""
    own_authority = f"/etc/{variables['SITE']}/authority.pem"
    if not variables["CERTIFICATE"]:
        variables["LOCKGATE_INNER_CA_FILE"] = own_authority
        variables.pop("CERTIFICATE_KEY", None)
    elif variables.get("LOCKGATE_INNER_CA_FILE") == own_authority:
        del variables["LOCKGATE_INNER_CA_FILE"]


def _show_plan(
    site: str, files: Mapping[Path, str], plan: RestorePlan | None, warnings: list[str]
) -> None:
    click.echo(re.sub(r"(?<=://)[^\s/:]+:[^\s/]+@", "", files.get(SETTINGS, "")))
    new_folders = [folder for folder in installing.list_folders(site) if not folder.exists()]
    for path in [*files, *new_folders]:
        click.echo(f"Will {'change' if path.exists() else 'make'} {path}")
    click.echo(f"Will make the user {machine.USER}, and the keys that /etc/{site} lacks")
    if plan:
        made = f"{plan.manifest.made_at:%Y-%m-%d %H:%MZ}"
        click.echo(f"Will restore the backup {plan.manifest.id}, made {made}")
    for warning in warnings:
        click.echo(warning)


def _install(
    variables: Mapping[str, str],
    files: Mapping[Path, str],
    plan: RestorePlan | None,
    *,
    starts: bool,
) -> None:
    """Write everything, and stop Lockgate only once nginx has accepted its part."""
    os.umask(0o022)
    installing.make_user_and_folders(variables["SITE"])
    if plan:
        place_passphrase(variables["SITE"], plan)
        place_recovery_key(variables, plan)
    installing.make_keys(variables)
    installing.write_files(files)
    if starts:
        machine.run("nginx", "-t")
        if machine.has_systemd():
            machine.stop_site()


def _start(settings: Settings, *, starts: bool) -> str:
    """Make the databases and start everything; returns the line that says how to sign in."""
    said = machine.run_as_site(
        PROGRAM, '"$0" -m services.commands.setup.first_start', sys.executable
    )
    if starts:
        machine.start_servers()
        if machine.has_systemd():
            machine.start_site(settings)
    return said.splitlines()[-1]


@contextmanager
def _undoing_on_failure(files: Mapping[Path, str], *, starts: bool) -> Iterator[None]:
    earlier_files = installing.read_files(files)
    earlier_variables = parse_variables(read_file(SETTINGS))
    was_running = starts and machine.has_systemd() and machine.read_site_state() == "running"
    if not earlier_variables:
        del earlier_files[SETTINGS]  # they are the next attempt's defaults
    try:
        yield
    except BaseException:
        installing.put_files_back(earlier_files)
        if was_running:
            machine.stop_site()
            machine.run("systemctl", "restart", *machine.SERVERS)
            with machine.using_variables({"SITE": LIVE, **earlier_variables}) as earlier_settings:
                machine.start_site(earlier_settings)
            click.echo("The site runs again, with its earlier settings.", err=True)
        click.echo("Setup did not finish. Mend any fault below, and run it again.", err=True)
        raise


def _say_what_is_left(site: str, *, is_running: bool) -> None:
    command = f"{_find_home()}/deploy/systemd/shell.sh {machine.USER} -c '.venv/bin/lockgate"
    if not is_running:
        click.echo(f"\nLockgate is not started yet:\n  {command} run --no-demo-people'")
    click.echo(f"\nCheck it once clamd has its signatures:\n  {command} doctor'\n")
    if Path("/etc", site, "recovery.key").exists():
        click.echo(
            f"Move recovery.key and recovery.passphrase from /etc/{site} to two safe places."
        )
    if site == PILOT:
        click.echo("A pilot is for closed cases. It sends no email: hand each person their link.")
    else:
        click.echo(
            "Before real records: docs/runbooks/install.md#go-live-checklist, with the ceremony."
        )
