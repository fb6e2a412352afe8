"""No site starts empty while its keyring shows that it has had cases."""

from services.storage.sealing.case_keys import DIRECTORY
from shared.domain.errors import Conflict
from shared.files.durable import data_folder
from shared.files.listing import is_there
from shared.ports.keyring import Keyring
from shared.runtime import compose
from shared.settings import Settings


def refuse_used_keyring(keyring: Keyring) -> None:
    """For a site that has no data: raise Conflict ``site-data-lost`` if its keyring has cases."""
    # The directory's key is made first, and reaches the keyring a moment before the database.
    if {*keyring.cases(), *keyring.graves()} - {DIRECTORY}:
        raise Conflict(
            "site-data-lost",
            "The database is empty, but the keyring or its mirror holds the keys of a site. Mount "
            "the data's disk, or restore the site: docs/runbooks/restore.md",
        )


def refuse_lost_data_folder(settings: Settings) -> None:
    """On one machine, do so before any signing key is made, which would stop a restore."""
    with data_folder():
        has_signing_keys = is_there(settings.under_data("keys", "log.pem"))
    if not has_signing_keys and compose.is_before_first_start(settings):
        refuse_used_keyring(compose.open_keyring(settings))
