"""Has the words of release 0.1.0's decisions checked as today's are."""

from dataclasses import replace

from services.intake.domain.cases import Case, CaseState
from services.intake.domain.decision.decisions import (
    Decision,
    DecisionState,
)
from services.intake.handlers.desk import Desk
from services.intake.review.handlers.decision.decisions import (
    current_decision,
)
from services.intake.review.handlers.decision.marks import describe_check, find_dissents
from shared.ports.unit_of_work import UnitOfWorkFactory
from shared.service import run_for_each


def check_the_rest(units: UnitOfWorkFactory, desk: Desk) -> None:
    """Have checked fully what release 0.1.0 only compared with the register, unless it has left."""
    states = (DecisionState.BLOCKED, DecisionState.OPEN, DecisionState.COMPLETE)
    with units() as uow:
        found = uow.find(Decision, checked_fully=None, receipt="", state=states)

    def check(unchecked: Decision) -> None:
        with units() as uow:
            decision = uow.get(Decision, unchecked.id)
            kept = uow.get(Case, unchecked.case).state is not CaseState.DESTROYED
            if kept and decision == current_decision(unchecked.case, uow):
                for dissent in (None, *find_dissents(decision, uow).values()):
                    body = describe_check(decision, dissent, uow, desk)
                    aggregate = str(body["decision"])
                    uow.emit(
                        "decision.prepared", case=unchecked.case, aggregate=aggregate, body=body
                    )
            uow.save(replace(decision, checked_fully=True))
            uow.commit()

    run_for_each(found, check)
