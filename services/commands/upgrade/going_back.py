"""``lockgate upgrade --back``: the former release, with its data from the upgrade's backup.

The mark of an unfinished restore is set first and removed last. No release starts while it is
there, so an interruption at any step leaves a site that waits for the same command.
"""

import os
from datetime import UTC, datetime
from pathlib import Path

import click

from services.commands.setup import installing, machine
from services.commands.setup.configuration import _UNIT_FOLDER, PROGRAM
from services.commands.upgrade import releases
from services.commands.upgrade.building import check_room, measure
from services.commands.upgrade.command import read_site
from services.commands.upgrade.progress import outlast_terminal, say
from services.commands.upgrade.replacing import _COMMAND, _VERIFY
from services.hosting.restore_marker import MARK
from shared.domain.errors import Invalid
from shared.files.durable import sync_folder, write_whole
from shared.runtime.compose import _IN_USE
from shared.settings import Settings

_RESTORED = ("databases", "blobs", "transparency-log", _IN_USE)
"""What a restore makes anew. The keys and the keyring stay: a destroyed case stays destroyed."""


def go_back(*, asks: bool) -> None:
    """Raises Invalid ``upgrade-back``, and Unavailable for a step that fails."""
    variables, home = read_site(), releases.find_site_home()
    way_back = releases.read_way_back(PROGRAM)
    former = Path(way_back.program) if way_back else home
    if way_back is None or not former.is_dir() or home.resolve() not in (PROGRAM, former):
        raise Invalid("upgrade-back", "This release has replaced none, so there is no way back.")
    outlast_terminal()
    with (
        machine.holding_site(),
        machine.naming_file_errors(),
        machine.using_variables(variables) as settings,
    ):
        if home.resolve() == PROGRAM:
            _check_and_confirm(home, way_back, settings, asks=asks)
            say(f"If this is interrupted, finish it with:\n  {_COMMAND} upgrade --back")
            say("Stopping the site")
            machine.stop_site()
            say(f"The newer data is kept in {_set_data_aside(settings, way_back.backup)}")
            releases.switch(home, former, PROGRAM)
        installing.write_files({_UNIT_FOLDER / name: text for name, text in way_back.units.items()})
        if settings.under_data(MARK).exists():
            say("Restoring the backup")
            machine.stop_site()  # a reboot may have started the nightly jobs
            # Nobody would see its questions. The keyring is live, so it needs no certificates.
            restore = 'echo | .venv/bin/lockgate restore --backup "$0" "$BACKUPS"'
            say(machine.run_as_site(home, restore, way_back.backup).rstrip())
        machine.start_site(settings)
    version = releases.format_version(releases.read_version(former))
    say(f"The site runs Lockgate {version}. Now follow docs/runbooks/restore.md#afterwards")


def _check_and_confirm(
    home: Path, way_back: releases.WayBack, settings: Settings, *, asks: bool
) -> None:
    is_elsewhere = settings.database_url or settings.blobs_url or settings.bus_url
    if is_elsewhere or any(os.path.ismount(settings.under_data(name)) for name in _RESTORED):
        raise Invalid(
            "upgrade-back",
            "Some of this site's data is on a server or disk of its own, and cannot be moved "
            f"aside. Go back by hand, to {way_back.program} and the backup {way_back.backup}: "
            "docs/runbooks/upgrade.md#other-installations",
        )
    check_room(settings.data_dir, sum(measure(settings.under_data(name)) for name in _RESTORED))
    say(machine.run_as_site(home, _VERIFY, way_back.backup).rstrip())
    say("The site will be as it was at that time. Whatever was uploaded since must be sent again.")
    if asks:
        click.confirm("Go back?", abort=True)


def _set_data_aside(settings: Settings, backup: str) -> Path:
    aside = settings.under_data(f"set-aside-{datetime.now(UTC):%Y%m%dT%H%M%SZ}")
    with machine.acting_as_site():
        write_whole(settings.under_data(MARK), [f"{backup}\n".encode()])
        aside.mkdir()
        for name in _RESTORED:
            if settings.under_data(name).exists():
                settings.under_data(name).rename(aside / name)
        sync_folder(aside)
        sync_folder(settings.data_dir)
    return aside
