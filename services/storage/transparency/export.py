"""The log with its entries, written to a folder for the auditor. It is confidential."""

from pathlib import Path

from services.storage.transparency.log import Log
from services.storage.transparency.publishing import publish
from services.storage.transparency.tiles import HASHES_ONLY, Folder
from shared.domain.errors import Invalid
from shared.ports.unit_of_work import UnitOfWorkFactory


def export_log(units: UnitOfWorkFactory, log: Log, folder: Path, cosignatures: str = "") -> int:
    """Write tiles, entries, checkpoint and key as they are now; how many entries there are.

    A folder that holds an earlier export is brought up to date. Raises Invalid
    ``log-folder-public`` for the public folder or a copy of it.
    """
    if Folder(folder).read(HASHES_ONLY) is not None:
        raise Invalid(
            "log-folder-public", "This folder holds the public log. Export to a private folder."
        )
    with units() as uow:
        note = log.checkpoint(uow)
    return publish(units, log, Folder(folder), note, cosignatures)
