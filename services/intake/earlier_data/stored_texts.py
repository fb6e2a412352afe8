"""Typed text that releases before 0.3.0 stored is sealed and checked, once for each case."""

from collections.abc import Iterator
from dataclasses import replace

from services.intake.domain.case_records import CaseRecord
from services.intake.domain.cases import HASHED, Case, CaseState, hash_key
from services.intake.domain.deadlines.facts import ClockFact, FactKind
from services.intake.domain.decision.decisions import Appointment, CaseSeat
from services.intake.domain.documents.uploads import Upload
from services.intake.domain.requests.asking import AgencyRequest
from services.intake.handlers import deadlines, text_checks
from services.intake.handlers.case_records import Recording, begin_checks, holding, values_of
from services.intake.handlers.desk import SERVICE, Desk
from services.intake.handlers.requests.asking import read_letter
from services.intake.review.handlers import seats
from services.intake.review.handlers.decision.completing import settle_cover
from services.intake.review.kinds import declared
from services.intake.review.kinds.contact import CONTACT
from shared.domain import typed_text
from shared.domain.typed_text import TypedText
from shared.ports.unit_of_work import UnitOfWork, UnitOfWorkFactory
from shared.service import run_for_each


def submit_stored_texts(units: UnitOfWorkFactory, desk: Desk) -> None:
    """Convert each case in a transaction of its own."""

    def submit(case: Case) -> None:
        with units() as uow:
            for still in uow.find(Case, id=case.id, texts_submitted=False):
                _submit_case(still, uow, desk)
            uow.commit()

    with units() as uow:
        cases = uow.find(Case, texts_submitted=False)
    run_for_each(cases, submit)


def _submit_case(case: Case, uow: UnitOfWork, desk: Desk) -> None:
    key = case.idempotency_key and hash_key(case.idempotency_key)
    uow.save(replace(case, idempotency_key=key, texts_submitted=True))
    for upload in uow.find(Upload, case=case.id):
        if not upload.idempotency_key.startswith(HASHED):
            uow.save(replace(upload, idempotency_key=hash_key(upload.idempotency_key)))
    for fact in uow.find(ClockFact, case=case.id):
        uow.save(deadlines.seal_reference(fact, desk))
    for seat in uow.find(CaseSeat, case=case.id):
        uow.save(seats.seal_body(seat, desk))
    if case.state is not CaseState.OPEN:
        return
    for typed, about, text in _find_texts(case.id, uow, desk):
        text_checks.submit_text(typed, case.id, about, text, by=SERVICE, uow=uow, desk=desk)
    kinds = {one.name: one for one in declared() if one.audiences or one.for_linked_cases}
    records = uow.find(CaseRecord, case=case.id, record_kind=tuple(kinds))
    at = Recording(case.id, SERVICE, uow, desk)
    for record, values in zip(records, values_of(records, desk), strict=True):
        begin_checks(kinds[record.record_kind], record, values, at)
    settle_cover(case.id, "", uow, desk)


def _find_texts(case: str, uow: UnitOfWork, desk: Desk) -> Iterator[tuple[TypedText, str, str]]:
    if sent := deadlines.timeline(case, uow).fact(FactKind.SIN_SENT):
        yield typed_text.SIN_REFERENCE, case, deadlines.open_reference(sent, desk).evidence
    for seat in seats.seats_of(case, uow, desk):
        yield typed_text.SEAT_BODY, seat.id, seat.body
    last = {one.person: one for one in uow.find(Appointment, case=case, order_by="recorded_at")}
    for person, post in seats.posts_of(list(last.values()), desk).items():
        yield typed_text.SIGNATORY_POST, person, post
    for request in uow.find(AgencyRequest, case=case):
        asked, details = read_letter(request, manages=True, uow=uow, desk=desk)
        yield typed_text.REQUEST_LETTER, request.id, asked
        yield typed_text.REQUEST_CONTACT, request.id, details.contact
    for values in values_of(holding(CONTACT.name, case, uow), desk):
        yield typed_text.FAMILY_TELEPHONE, case, values["telephone"]
