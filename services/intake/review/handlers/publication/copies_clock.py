"""Keeps C11 in step with the version to publish: each version needs its own copies."""

from datetime import datetime

from services.intake.domain.cases import Case, CaseState
from services.intake.domain.deadlines.clocks import ClockCode
from services.intake.domain.deadlines.facts import ClockFact, FactKind
from services.intake.domain.deadlines.standing import Standing
from services.intake.domain.publication import PUBLISHED_AS, Outcome, Publication
from services.intake.handlers.case_records import Recording
from services.intake.handlers.deadlines import NewFact, record_fact, timeline
from services.intake.handlers.desk import SERVICE, Desk
from services.intake.review.handlers.papers.own_documents import sent_of
from services.intake.review.handlers.publication.public_reviews import standing
from services.intake.review.handlers.publication.publishing import (
    COPIES,
    is_draft,
    mailing,
    planned,
)
from shared.ports.unit_of_work import UnitOfWorkFactory


def reconcile_copies(units: UnitOfWorkFactory, desk: Desk) -> None:
    """Reopen C11 of each planned review whose copies are not of the version to publish.

    It stops again, at the original time, if the plan returns to a version whose copies went.
    """
    with units() as uow:
        started = [case for (case,) in uow.tally(Standing, ("case",), code=ClockCode.C11.value)]
        facts = uow.tally(ClockFact, ("case", "kind"), case=started)
        copied = {case for case, kind in facts if kind == FactKind.COPIES_SENT}
        online = {case for (case,) in uow.tally(Publication, ("id",), down_at=None)}
    for case in sorted(copied - online):
        with units() as uow:
            found = uow.get(Case, case)
            at = Recording(case, SERVICE, uow, desk)
            if found.state is CaseState.OPEN and (fact := _find_missing_fact(at)):
                uow.save(found)  # a last copy that goes at this moment must conflict
                record_fact(case, fact, by=SERVICE, uow=uow, desk=desk)
                uow.commit()


def _find_missing_fact(at: Recording) -> NewFact | None:
    outcome, times = planned(at), timeline(at.case, at.uow)
    if outcome is None or outcome not in PUBLISHED_AS or not times.awaits_publication():
        return None
    sent_at = _find_last_copy(outcome, at)
    known = times.fact(FactKind.COPIES_SENT)
    if sent_at is None:
        return NewFact(FactKind.COPIES_OUTDATED, at.desk.clock.now()) if known else None
    same = known and known.happened_at == sent_at
    return None if same else NewFact(FactKind.COPIES_SENT, sent_at)


def _find_last_copy(outcome: Outcome, at: Recording) -> datetime | None:
    """When the last copy of the accepted version went; None until all have gone."""
    versions = sent_of(at.case, PUBLISHED_AS[outcome], at.uow)
    documents = [version.upload.document for version in versions if version.stands]
    if not documents or is_draft(outcome, documents[-1], at):
        return None
    editions = standing(at.uow, document=documents[-1:])
    copies = [one for edition in editions for one in mailing(COPIES, edition.file.id, at)]
    gone = [one.sent_at for one in copies if one.sent_at]
    return max(gone) if gone and len(gone) == len(copies) else None
