"""No service starts on a data folder whose restore began and did not end."""

from pathlib import Path

from shared.domain.errors import Conflict

MARK = "restoring"


def check_ready(folder: Path) -> None:
    """Raise Conflict ``restore-unfinished`` where restoring began and did not end."""
    if (folder / MARK).exists():
        raise Conflict(
            "restore-unfinished", "Restoring was interrupted. Run lockgate restore again."
        )
