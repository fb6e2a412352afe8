"""The new release's half of an upgrade: stop, back up, switch, migrate and start."""

from collections.abc import Mapping
from pathlib import Path

from services.commands.setup import checks, installing, machine
from services.commands.setup.configuration import _UNIT_FOLDER, PROGRAM, read_file
from services.commands.upgrade import releases
from services.commands.upgrade.building import check_room, measure
from services.commands.upgrade.progress import say
from services.commands.upgrade.safeguards import check_safeguards
from services.hosting.restore_marker import check_ready
from shared.settings import Settings
from shared.version import __version__

_BACK_UP = '.venv/bin/lockgate backup make "$BACKUPS"'
_VERIFY = '.venv/bin/lockgate backup verify --backup "$0" "$BACKUPS"'
_COMMAND = PROGRAM / ".venv/bin/lockgate"


def replace_site(home: Path, variables: Mapping[str, str], archive: Path) -> None:
    """Make this release the site's, from wherever an earlier attempt ended."""
    again = f"{_COMMAND} upgrade {archive}"
    with machine.using_variables(variables) as settings:
        check_ready(settings.data_dir)
        say(f"If this is interrupted, finish it with:\n  {again}")
        if home.resolve() != PROGRAM:
            check_safeguards(settings)
            _check_site(home, variables, settings)
            _switch_over(home, settings)
        way_back = releases.read_way_back(PROGRAM)
        assert way_back is not None  # written before the switch
        back = f"from the backup {way_back.backup}:\n  {_COMMAND} upgrade --back"
        try:
            _migrate_and_start(home, variables, settings)
        except BaseException:
            say(
                "The upgrade did not finish, and the old version must not run on this data.\n"
                f"Mend the fault below, and finish with:\n  {again}\nOr go back, {back}"
            )
            raise
    say(f"The site runs Lockgate {__version__}. If you must, you can go back, {back}")
    releases.remove_other_releases(home, PROGRAM, Path(way_back.program))


def _check_site(home: Path, variables: Mapping[str, str], settings: Settings) -> None:
    """Find what would stop the upgrade while the site still runs."""
    say("Checking the site, and making a first backup. The site keeps running.")
    checks.check_python(PROGRAM)
    checks.check_answers(variables, settings)
    checks.check_root_key(variables["SITE"], settings)
    machine.run("nginx", "-t")
    if not (backups := machine.name_backups(variables["SITE"])).is_dir():
        raise machine.failed(f"There is no {backups} for the backup. The site is as it was.")
    # A migration copies a table, and the database's journal holds it once more.
    check_room(settings.data_dir, 2 * measure(settings.under_data("databases")))
    # Backups share their objects, so the one for which the site is stopped will be quick.
    machine.run_as_site(home, _BACK_UP)


def _switch_over(home: Path, settings: Settings) -> None:
    """Stop the site, back it up and switch the link. Any failure starts the old version again."""
    try:
        say("Stopping the site")
        machine.stop_site()
        say("Backing it up")
        backup = machine.run_as_site(home, _BACK_UP).splitlines()[-1].split()[0]
        machine.run_as_site(home, _VERIFY, backup)
        say("Switching to the new version")
        former = releases.name_former_program(home)
        units = {file.name: read_file(file) for file in _UNIT_FOLDER.glob("lockgate*.service")}
        releases.write_way_back(PROGRAM, releases.WayBack(str(former), backup, units))
        releases.switch(home, PROGRAM, former)
    except BaseException:
        if home.resolve() != PROGRAM:
            machine.start_site(settings)
            say("The old version runs again, and its data is unchanged.")
        raise


def _migrate_and_start(home: Path, variables: Mapping[str, str], settings: Settings) -> None:
    say("Migrating the data")
    machine.stop_site()  # a reboot may have started it
    installing.write_files(installing.find_changed_files(variables))
    machine.run_as_site(home, ".venv/bin/lockgate migrate")
    copies = machine.run_as_site(home, ".venv/bin/lockgate copies-to-close")
    say(f"For the managers, the copies to check:\n{copies.rstrip()}")
    say("Starting the site")
    machine.start_servers()
    machine.start_site(settings)
