"""Tells storage of the relatives whom earlier releases recorded as not told yet."""

from services.intake.domain.case_records import CaseRecord
from services.intake.domain.cases import Case, CaseState
from services.intake.review.handlers.holds import NOT_TOLD, announce_family_holds
from shared.ports.unit_of_work import UnitOfWorkFactory
from shared.service import run_for_each


def announce_not_told(done: set[str], units: UnitOfWorkFactory) -> None:
    """Announce each case with such a record that is not in ``done``, and add it there.

    A process starts with an empty set, which covers the records of earlier releases.
    """
    with units() as uow:
        tallied = uow.tally(CaseRecord, ("case",), record_kind=NOT_TOLD, holds=True)

    def announce(case: str) -> None:
        with units() as uow:
            if uow.count(Case, id=case, state=CaseState.OPEN):
                announce_family_holds(case, uow)
                uow.commit()
        done.add(case)

    run_for_each(sorted({case for (case,) in tallied} - done), announce)
