"""What a recipient may read now, told to redaction for their chronology."""

from collections.abc import Callable

from services.storage.domain.records import Release
from services.storage.handlers.reader.reading import release_view
from shared.ports.clock import Clock
from shared.ports.releases import Released, Releases
from shared.ports.unit_of_work import UnitOfWorkFactory


def over(units: UnitOfWorkFactory, clock: Clock, called: Callable[[str], str] = str) -> Releases:
    """The question. A release that is sealed to its recipient's key is not read in a browser."""

    def look(case: str, person: str, audience: str) -> Released | None:
        with units() as uow:
            found = uow.find(Release, case=case, person=person, audience=audience)
            view = release_view(found[0].id, uow=uow, clock=clock) if found else None
        if view is None or not view.readable or view.release.recipient_key:
            return None
        items = {one.edition: (one.id, view.name_file(one)) for one in view.items}
        return Released(
            view.release.id, view.downloads, items, called(person), view.paused_documents
        )

    return look
