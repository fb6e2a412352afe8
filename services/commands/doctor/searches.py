"""Whether a case has waited too long to be searched for its new register."""

from functools import partial

from services.commands.doctor.check import ATTENTION, OK, Check
from services.commands.doctor.outside import reach_vault
from services.hosting.composition import open_records
from services.redaction.domain.records import CaseRegister
from services.redaction.handlers.documents.register.searching import (
    is_case_destroyed,
    list_late_searches,
)
from services.storage.domain.records import CaseKey, KeyState
from shared.adapters.clock_system import SystemClock
from shared.runtime import compose
from shared.settings import Settings

NAME = "register searches"
MEND = "docs/runbooks/alerts.md#a-case-is-still-being-searched"


def check_searches(settings: Settings, service: str = "") -> Check:
    """Name the cases whose search is late. Redaction's tables must be of this version."""
    clock = SystemClock()
    engine = compose.open_database(settings, "redaction")
    try:
        with open_records("redaction", engine, clock)() as uow:
            late = list_late_searches(uow, clock.now(), partial(_is_destroyed, settings, service))
    finally:
        engine.dispose()
    if not late:
        return Check(NAME, OK, "none is late")
    progress = ", ".join(
        f"{search.case} ({search.searched} of {search.documents} documents)" for search in late
    )
    return Check(NAME, ATTENTION, f"copies wait for the search of {progress}", MEND)


def _is_destroyed(settings: Settings, service: str, record: CaseRegister) -> bool:
    if service:
        # A service that runs apart may read only its own tables.
        return is_case_destroyed(record, reach_vault(settings, service))
    # Storage's rows need neither the root key nor the keyring, which may be what is wrong.
    engine = compose.open_database(settings, "storage")
    try:
        with open_records("storage", engine, SystemClock())() as uow:
            gone = (KeyState.DESTROYING, KeyState.DESTROYED)
            return uow.count(CaseKey, id=record.id, state=gone) > 0
    finally:
        engine.dispose()
