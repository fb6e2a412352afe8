"""Takes a site to a new release. The same command finishes an upgrade that was interrupted.

The installed release builds the new one, and hands over to it: only the new one knows its own
units and migrations.

The link to the program is switched before the data is migrated. That one step parts the old site
from the new. Before it, a reboot starts old code on old data. After it, a reboot starts new code,
which migrates what is left. So old code is never started on new data.
"""

import os
import re
from collections.abc import Mapping
from pathlib import Path

from services.commands.setup import machine
from services.commands.setup.answers import parse_variables
from services.commands.setup.configuration import PROGRAM, SETTINGS, read_file
from services.commands.upgrade.building import build_release, check_archive
from services.commands.upgrade.progress import outlast_terminal
from services.commands.upgrade.releases import find_site_home
from services.commands.upgrade.replacing import replace_site
from shared.domain.errors import Invalid
from shared.settings import list_unknown_variables
from shared.version import __version__

# Wider than the lines that setup writes: systemd also takes a name with spaces around it.
_ASSIGNED_NAME = re.compile(r"(?m)^[ \t]*(\w+)[ \t]*=")


def upgrade_site(archive: Path) -> None:
    """Take the site to the release in an archive.

    Raises Invalid ``upgrade-site``, ``upgrade-archive`` or ``setting-unknown``, and Unavailable
    for a step that fails.
    """
    variables = read_site()
    home, archive = find_site_home(), archive.absolute()
    outlast_terminal()
    os.umask(0o022)
    with machine.holding_site() as lock, machine.naming_file_errors():
        program = check_archive(archive, home)
        build_release(archive, program, home, lock, variables)
        if program == PROGRAM:
            # Only the new release can tell which settings it has.
            _refuse_unknown_settings()
            replace_site(home, variables, archive)
            return
    command = str(program / ".venv/bin/lockgate")
    os.execv(command, [command, "upgrade", str(archive)])  # noqa: S606 - what was just checked and built


def _refuse_unknown_settings() -> None:
    """Name the site's settings that this release lacks. It would not start with any of them."""
    unknown = list_unknown_variables(_ASSIGNED_NAME.findall(read_file(SETTINGS)))
    if unknown:
        pronoun = "it" if len(unknown) == 1 else "them"
        raise Invalid(
            "setting-unknown",
            f"Lockgate {__version__} has no setting {', '.join(unknown)}. Remove {pronoun} from "
            f"{SETTINGS}, and run the same command again. CHANGELOG.md#upgrading says whether "
            "anything replaces a setting that has gone. The site is as it was.",
        )


def read_site() -> Mapping[str, str]:
    """Return the variables of this machine's site. Raises Invalid ``upgrade-site``."""
    if os.geteuid() != 0:
        raise Invalid("upgrade-site", "Run this as root.")
    variables = parse_variables(read_file(SETTINGS))
    if "SITE" not in variables or not machine.has_systemd():
        raise Invalid(
            "upgrade-site",
            "This is for a site that 'lockgate setup' made, under systemd. For others: "
            "docs/runbooks/upgrade.md#other-installations",
        )
    return variables
