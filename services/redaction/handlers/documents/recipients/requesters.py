"""Who has made a subject access request on a case, as far as intake has told it."""

from services.redaction.domain.second_reading.records import Requester
from shared.contracts.envelope import Event
from shared.domain.copies.audience import Audience
from shared.ports.unit_of_work import UnitOfWork
from shared.records.newest import keep_newest


def on_requester_changed(event: Event, uow: UnitOfWork) -> None:
    """Keep the newest that was heard of a request, in whatever order it is heard."""
    body = event.body
    heard = Requester(body["request"], event.case, body["audience"], body["open"], event.sequence)
    keep_newest(heard, uow)


def list_requesters(case: str, uow: UnitOfWork) -> set[Audience]:
    """The people on the register whose subject access request is open, even if it is paused."""
    found = {Audience.parse(one.audience) for one in uow.find(Requester, case=case, open=True)}
    return {one for one in found if one.label}


def is_requester(case: str, audience: Audience | str, uow: UnitOfWork) -> bool:
    """Whether an audience is one of ``list_requesters``."""
    return str(audience) in map(str, list_requesters(case, uow))
