"""Tells the other services about subject access requesters."""

from __future__ import annotations

from services.intake.domain.case_records import CaseRecord
from services.intake.domain.cases import Case, CaseState
from services.intake.handlers.case_records import Recording
from services.intake.handlers.desk import SERVICE, Desk
from services.intake.review.handlers.information_requests import SUBJECT_ACCESS, list_requests
from shared.ports.unit_of_work import UnitOfWorkFactory


def announce_request(key: str, at: Recording) -> None:
    """Emit the present state of one request, if it is for subject access."""
    at.uow.save(at.uow.get(Case, at.case))  # so that an older state cannot overtake a newer one
    for asked in list_requests(at):
        if asked.id == key and not asked.is_foi:
            body = {"request": key, "audience": asked.audience, "open": not asked.clock.stopped_on}
            at.uow.emit("requester.changed", case=at.case, aggregate=f"{key}.requester", body=body)


def announce_requests(done: set[str], units: UnitOfWorkFactory, desk: Desk) -> None:
    """Announce each subject access request that is not in ``done``, and add it there.

    A process starts with an empty set, which covers the requests of earlier releases.
    """
    with units() as uow:
        requests = uow.tally(CaseRecord, ("case", "about"), record_kind=SUBJECT_ACCESS)
    for case, key in requests:
        if key not in done:
            with units() as uow:
                if uow.count(Case, id=case, state=CaseState.OPEN):
                    announce_request(key, Recording(case, SERVICE, uow, desk))
                    uow.commit()
            done.add(key)
