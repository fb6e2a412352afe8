"""Whether a case has waited too long to be searched for its new register."""

from __future__ import annotations

from services.commands.doctor.check import ATTENTION, OK, Check
from services.hosting.composition import open_records
from services.redaction.handlers.documents.searching import list_late_searches
from shared.adapters.clock_system import SystemClock
from shared.runtime import compose
from shared.settings import Settings

NAME = "register searches"
MEND = "docs/runbooks/search-late.md"


def check_searches(settings: Settings) -> Check:
    """Name the cases whose search is late. Redaction's tables must be of this version."""
    clock = SystemClock()
    engine = compose.open_database(settings, "redaction")
    try:
        with open_records("redaction", engine, clock)() as uow:
            late = list_late_searches(uow, clock.now())
    finally:
        engine.dispose()
    if not late:
        return Check(NAME, OK, "none is late")
    progress = ", ".join(
        f"{search.case} ({search.searched} of {search.documents} documents)" for search in late
    )
    return Check(NAME, ATTENTION, f"copies wait for the search of {progress}", MEND)
