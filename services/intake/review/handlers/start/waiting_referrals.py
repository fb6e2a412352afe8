"""Every manager is reminded of a referral that nobody has taken on.

A referral starts no clock, so no deadline reminds anybody. Yet the five days for notifying the
Panel may be running.
"""

from datetime import time

from services.intake.domain.case_records import CaseRecord
from services.intake.domain.cases import Case, CaseState
from services.intake.domain.deadlines.clocks import is_over
from services.intake.handlers.deadlines import timeline
from services.intake.handlers.desk import Desk
from services.intake.notices import send_notice
from services.intake.review.handlers.start.referrals import REFERRAL
from shared.domain.calendar import LONDON, local_date
from shared.ports.unit_of_work import UnitOfWorkFactory

_MORNING = time(8)


def remind_of_referrals(units: UnitOfWorkFactory, desk: Desk) -> None:
    """Remind on each working day after the referral. Notification sends one of these a day."""
    now = desk.clock.now().astimezone(LONDON)
    with units() as uow:
        if now.time() < _MORNING or not desk.calendar(uow).is_working(now.date()):
            return
        referred = uow.tally(CaseRecord, ("case",), record_kind=REFERRAL.name, holds=True)
        cases = {case for (case,) in referred}
        unmanaged = cases - desk.staff.managed(cases, uow)
        for case in uow.find(Case, id=tuple(unmanaged), state=CaseState.OPEN):
            if local_date(case.opened_at) < now.date() and not is_over(timeline(case.id, uow)):
                managers = desk.staff.list_all_managers(uow)
                send_notice("referral-waiting", case.id, case.id, uow, people=managers)
        uow.commit()
