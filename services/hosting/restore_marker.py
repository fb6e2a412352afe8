"""No service starts on a data folder whose restore began and did not end."""

from pathlib import Path

from shared.domain.errors import Conflict
from shared.files.durable import data_folder
from shared.files.listing import is_there

MARK = "restoring"


def check_ready(folder: Path) -> None:
    """Raise Conflict ``restore-unfinished`` where restoring began and did not end."""
    with data_folder():
        is_unfinished = is_there(folder / MARK)
    if is_unfinished:
        raise Conflict(
            "restore-unfinished", "Restoring was interrupted. Run lockgate restore again."
        )
