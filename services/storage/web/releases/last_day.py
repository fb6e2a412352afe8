"""The last day of access that the manager's form proposes for a reviewer."""

from datetime import date

from services.storage.domain.records import Release
from services.storage.domain.releases import check_expiry
from shared.domain.calendar import end_of_day
from shared.domain.copies.audience import AudienceKind
from shared.domain.errors import Invalid, Unavailable
from shared.observe.log import logger
from shared.ports.clock import Clock
from shared.ports.page_facts import FindReturns


def propose_last_day(find_returns: FindReturns, clock: Clock, release: Release) -> date | None:
    """Return the day on which a reviewer's report is due, if access may be given until then.

    For anybody else, and where intake does not answer, there is no proposal.
    """
    if release.audience != AudienceKind.REVIEWER:
        return None
    try:
        due_on = find_returns(release.case).report_due_on
    except Unavailable as error:
        # The same page removes access in an emergency, so it must open without intake.
        logger().warning("page-part-not-loaded", reason=error.code)
        return None
    if not due_on:
        return None
    day = date.fromisoformat(due_on)
    try:
        check_expiry(clock.now(), end_of_day(day))
    except Invalid:
        return None  # The report is overdue, and the form would refuse that day.
    return day
