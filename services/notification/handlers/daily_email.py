"""At most one email a day tells a person that redaction work waits, whatever their cases.

The first goes at once. For work that comes later in the day, redaction is asked next morning
whether anything still waits.
"""

from datetime import time

from services.notification.domain.records import DeferredWork, Delivery
from services.notification.handlers.telling import Telling, make_email_id, recipients, tell
from shared.contracts.envelope import Event
from shared.domain.access.policy import Role
from shared.domain.calendar import LONDON, local_date
from shared.ports.clock import Clock
from shared.ports.unit_of_work import UnitOfWork, UnitOfWorkFactory

_TEMPLATE = "review-waiting"
_MORNING = time(8)
_TO_THE_PERSON = Telling(_TEMPLATE, "", people=("person",))
NEW_WORK = {
    "document.proposed": Telling(_TEMPLATE, "", roles=(Role.REDACTION_OFFICER,)),
    "review.submitted": Telling(_TEMPLATE, "", roles=(Role.REDACTION_APPROVER,)),
    "review.waiting": _TO_THE_PERSON,
}
"""By event type, who has new work."""


def on_new_work(event: Event, uow: UnitOfWork, *, clock: Clock) -> None:
    """Write to those who have had no such email today; for the others, ask again tomorrow."""
    for person in sorted(recipients(event, NEW_WORK[event.type], uow)):
        if _write_once_today(person, event.case, uow, clock):
            continue
        later = DeferredWork(f"{event.case}/{person}", event.case, person, local_date(clock.now()))
        if not uow.count(DeferredWork, id=later.id):
            uow.add(later)


def ask_what_waits(units: UnitOfWorkFactory, clock: Clock) -> None:
    """From 8am UK time, ask redaction once about the work that was put off on an earlier day."""
    now = clock.now().astimezone(LONDON)
    if now.time() < _MORNING:
        return
    with units() as uow:
        for one in uow.find(DeferredWork):
            if one.day < now.date():
                uow.remove(DeferredWork, one.id)
                uow.emit(
                    "work.asked", case=one.case, aggregate=one.case, body={"person": one.person}
                )
        uow.commit()


def on_work_counted(event: Event, uow: UnitOfWork, *, clock: Clock) -> None:
    """Write today's email if something still waits."""
    for person in recipients(event, _TO_THE_PERSON, uow) if event.body["documents"] else ():
        _write_once_today(person, event.case, uow, clock)


def _write_once_today(person: str, case: str, uow: UnitOfWork, clock: Clock) -> bool:
    """Whether it was queued now. Its id is made from the day, so there cannot be a second."""
    cause = f"work.{local_date(clock.now())}"
    if uow.count(Delivery, id=make_email_id(cause, _TEMPLATE, person)):
        return False
    tell(uow, cause=cause, template=_TEMPLATE, person=person, case=case, subject=case, clock=clock)
    for covered in uow.find(DeferredWork, person=person):
        uow.remove(DeferredWork, covered.id)
    return True
