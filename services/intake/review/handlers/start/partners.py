"""The safeguarding partners at the start of a case: who speaks for which seat, and telling them."""

from services.intake.domain.deadlines.facts import FactKind
from services.intake.domain.decision.decisions import CaseSeat
from services.intake.handlers.deadlines import NewFact, record_fact, timeline
from services.intake.handlers.desk import Desk
from services.intake.notices import send_notice
from services.intake.review.handlers.seats import seats_of, serving
from shared.ports.unit_of_work import UnitOfWork


def speakers(case: str, uow: UnitOfWork, desk: Desk) -> dict[str, CaseSeat]:
    """By person, the seat that they speak for today; a delegate past their last day has none."""
    seats = {one.value: one for one in seats_of(case, uow, desk)}
    today = desk.today()
    return {
        one.person: seats[one.seat_code]
        for one in serving(case, uow, desk)
        if one.seat_code in seats and one.valid_from <= today <= (one.valid_until or today)
    }


def empty_seats(case: str, uow: UnitOfWork, desk: Desk) -> list[CaseSeat]:
    """The seats for which nobody speaks today."""
    taken = {one.value for one in speakers(case, uow, desk).values()}
    return [one for one in seats_of(case, uow, desk) if one.value not in taken]


def tell_partners(case: str, about: str, *, by: str, uow: UnitOfWork, desk: Desk) -> None:
    """Email the partners of the notification. They count as told only if no seat is empty."""
    people = speakers(case, uow, desk)
    if people:
        send_notice("partners-told", case, about, uow, people=people)
    if not empty_seats(case, uow, desk) and not timeline(case, uow).fact(FactKind.PARTNERS_TOLD):
        told = NewFact(FactKind.PARTNERS_TOLD, desk.clock.now())
        record_fact(case, told, by=by, uow=uow, desk=desk)
