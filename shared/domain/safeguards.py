"""The safeguards that a machine can lack, and the error with which work waits for one."""

from enum import StrEnum

from shared.domain.errors import Unavailable


class Safeguard(StrEnum):
    """Each is installed apart from Lockgate, and has a setting with which a site goes without."""

    NAME_MODEL = "name-model"
    LANDLOCK = "landlock"
    TESSERACT = "tesseract"


class SafeguardMissing(Unavailable):
    """The work needs a safeguard that is missing. Its message is retried for however long."""


def report_missing(safeguard: Safeguard) -> SafeguardMissing:
    """Return the error for work that waits for a safeguard."""
    said = "This waits for a safeguard that the server lacks. Run 'lockgate doctor' there."
    return SafeguardMissing(f"{safeguard}-missing", said)
