"""The destructions that wait for the signed-in person as their second person, for Today."""

from services.intake.domain.case_records import CaseRecord
from services.intake.review.handlers.destruction import DESTRUCTION, PROPOSED
from shared.domain.access.policy import Action, Subject, Target, allows
from shared.ports.unit_of_work import UnitOfWork


def list_awaited_destructions(subject: Subject, uow: UnitOfWork) -> list[tuple[str, str, str]]:
    """Return the case, the words and the address of each that this person could confirm."""
    cases = {held.case for held in subject.memberships}
    proposals = uow.find(
        CaseRecord, case=tuple(cases), record_kind=DESTRUCTION.name, outcome=PROPOSED, holds=True
    )
    awaited = []
    for proposal in proposals:
        may_confirm = allows(subject, Action.DESTRUCTION_CONFIRM, Target(case=proposal.case))
        if may_confirm and proposal.recorded_by != subject.person:
            what = "the source documents" if proposal.about == "sources" else "this case"
            words = f"Confirm or turn down the proposal to destroy {what}"
            awaited.append((proposal.case, words, f"/library/cases/{proposal.case}/retention"))
    return awaited
