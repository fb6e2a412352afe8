"""The relatives' copies that an upgrade pauses."""

from contextlib import contextmanager
from dataclasses import replace

from services.commands.demo.stories.client import NotNow, wait_for
from services.hosting.composition import open_records
from services.redaction.domain.copies.approved import ApprovedCopy
from services.redaction.domain.copies.pausing import Pause
from services.redaction.domain.records import Edition
from services.redaction.handlers.documents.copies.withdrawals import LIVE
from services.storage.domain.records import CopyWait
from shared.adapters.clock_system import SystemClock
from shared.domain.errors import Unavailable
from shared.runtime import compose


@contextmanager
def look_again_if_busy():
    """Have ``wait_for`` go on while the running site holds the database's lock."""
    try:
        yield
    except Unavailable as error:
        raise NotNow(error.code) from error


@contextmanager
def _open_tables(settings, service):
    engine = compose.open_database(settings, service)
    try:
        with open_records(service, engine, SystemClock())() as uow:
            yield uow
    finally:
        engine.dispose()


def _list_paused(settings, pause):
    with _open_tables(settings, "redaction") as uow:
        paused = [record.id for record in uow.find(ApprovedCopy, pause=pause)]
        return [edition.id for edition in uow.find(Edition, id=paused, state=LIVE)]


def await_search(settings):
    """Wait until the upgrade has searched every relative's copy, and so closed or resumed it."""

    def is_searched():
        with look_again_if_busy():
            return not _list_paused(settings, Pause.UPGRADE)

    wait_for("the search of relatives' copies", is_searched)


def lift_pauses_in_vault(settings):
    """Check that the vault has paused each copy with an unasked passage, and then let it open.

    People would make such a copy again. The tests need the old one, to compare it with what its
    reader had before. Redaction still lists it for the manager.
    """

    def lift_once_all_are_paused():
        with look_again_if_busy():
            unasked = _list_paused(settings, Pause.UNASKED)
            with _open_tables(settings, "storage") as uow:
                paused = [wait for wait in uow.find(CopyWait, id=unasked) if wait.paused]
                if len(paused) < len(unasked):
                    return False
                for wait in paused:
                    uow.save(replace(wait, resumed=wait.paused))
                uow.commit()
        return True

    wait_for("the vault to pause the unasked copies", lift_once_all_are_paused)
