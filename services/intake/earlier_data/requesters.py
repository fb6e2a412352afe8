"""Tells the other services of the subject access requests that earlier releases recorded."""

from services.intake.domain.case_records import CaseRecord
from services.intake.domain.cases import Case, CaseState
from services.intake.handlers.case_records import Recording
from services.intake.handlers.desk import SERVICE, Desk
from services.intake.review.handlers.information_requests.on_record import (
    SUBJECT_ACCESS,
)
from services.intake.review.handlers.information_requests.requesters import announce_case
from shared.ports.unit_of_work import UnitOfWorkFactory
from shared.service import run_for_each


def announce_requests(done: set[str], units: UnitOfWorkFactory, desk: Desk) -> None:
    """Announce each case with a subject access request that is not in ``done``, and add it there.

    A process starts with an empty set, which covers the requests of earlier releases.
    """
    with units() as uow:
        cases = {case for (case,) in uow.tally(CaseRecord, ("case",), record_kind=SUBJECT_ACCESS)}

    def announce(case: str) -> None:
        with units() as uow:
            if uow.count(Case, id=case, state=CaseState.OPEN):
                announce_case(Recording(case, SERVICE, uow, desk))
                uow.commit()
        done.add(case)

    run_for_each(sorted(cases - done), announce)
