"""Whether every case has been converted since the last upgrade."""

from services.commands.doctor.check import ATTENTION, BROKEN, OK, Check
from services.hosting.composition import open_records
from services.redaction.earlier_data.conversions import list_unconverted
from shared.adapters.clock_system import SystemClock
from shared.runtime import compose
from shared.settings import Settings

NAME = "conversion of cases"
MEND = "docs/runbooks/alerts.md#a-case-could-not-be-converted"


def check_conversions(settings: Settings) -> Check:
    """Name the cases that failed, with the reason. Redaction's tables must be of this version."""
    engine = compose.open_database(settings, "redaction")
    try:
        with open_records("redaction", engine, SystemClock())() as uow:
            waiting = list_unconverted(uow)
    finally:
        engine.dispose()
    failures = [
        f"{record.reference or record.id} ({record.conversion_failure})"
        for record in waiting
        if record.conversion_failure
    ]
    if failures:
        return Check(NAME, BROKEN, f"copies wait in {', '.join(failures)}", MEND)
    if waiting:
        return Check(NAME, ATTENTION, f"{len(waiting)} still to be converted", MEND)
    return Check(NAME, OK, "none waits")
