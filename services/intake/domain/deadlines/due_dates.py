"""When things are due. One pure function per statutory or guidance clock.

Where a paragraph or section is known it is named. Local practice (C4, C6 to C9, the interval of
C16) is shown as such. C6 is chosen per request, C8 and C16 by a setting; the rest is not
negotiable in the product.
"""

from dataclasses import dataclass, replace
from datetime import date, datetime, timedelta
from enum import StrEnum

from shared.domain.calendar import (
    Calendar,
    Holiday,
    add_elapsed_hours,
    add_months,
    add_working_days,
    add_years_forward,
    local_date,
    next_working_day,
    previous_working_day,
    subtract_working_days,
)
from shared.settings import PANEL_ANSWER_DAYS, REVIEW_CHECK_DAYS

NOTIFY_DAYS = 5
RAPID_REVIEW_DAYS = 15
REQUEST_DAYS = 1
SIGN_OFF_TARGET_DAYS = 12
RETURN_DAYS = 10
REVIEW_MONTHS = 6
COPY_DAYS = 7
REVIEWER_NOTICE_DAYS = 2
FOI_DAYS = 20
BREACH_HOURS = 72
ONLINE_YEARS_LOCAL = 1
ONLINE_YEARS_NATIONAL = 3
SAR_MONTHS = 1
SAR_MONTHS_COMPLEX = 3


class RuleSet(StrEnum):
    """Which event starts the rapid review's fifteen working days."""

    FROM_NOTIFICATION = "from-notification"
    FROM_AWARENESS = "from-awareness"

    @property
    def in_words(self) -> str:
        """How the rule-set is shown to people."""
        if self is RuleSet.FROM_NOTIFICATION:
            return "counted from the day the notification was sent to the Panel"
        return "counted from the day the local authority became aware (2018 guidance)"


@dataclass(frozen=True, slots=True)
class LocalPractice:
    """The working days that a partnership sets for itself: C8 and C16."""

    panel_answer_days: int = PANEL_ANSWER_DAYS
    review_check_days: int = REVIEW_CHECK_DAYS


@dataclass(frozen=True, slots=True)
class Due:
    """A due date and how it came about.

    ``due_on`` is the last day that is in time, ``target_on`` the working day to aim for (the same
    day unless the rule or a weekend says otherwise). ``excluded`` names the holidays that were not
    counted. ``provisional`` means that the holidays that far ahead are not published yet.
    """

    day0: date
    due_on: date
    target_on: date
    rule: str
    calendar: str
    excluded: tuple[Holiday, ...] = ()
    provisional: bool = False


def _due(day0: date, due_on: date, target_on: date, rule: str, calendar: Calendar) -> Due:
    last = max(due_on, target_on)
    return Due(
        day0,
        due_on,
        target_on,
        rule,
        calendar.area,
        calendar.holidays_between(day0, last),
        not calendar.covers(last),
    )


def _working_days(day0: date, count: int, calendar: Calendar) -> Due:
    due_on = add_working_days(day0, count, calendar)
    return _due(day0, due_on, due_on, f"working day {count}", calendar)


def _months(count: int) -> str:
    return f"{count} month{'' if count == 1 else 's'}"


def notification(aware_on: date, calendar: Calendar) -> Due:
    """C1: tell the Panel by working day 5 after becoming aware."""
    return _working_days(aware_on, NOTIFY_DAYS, calendar)


def rapid_review(started_on: date, calendar: Calendar) -> Due:
    """C5: rapid review with the Panel by working day 15 after the day its rule-set names."""
    return _working_days(started_on, RAPID_REVIEW_DAYS, calendar)


def requests(sin_sent_on: date, calendar: Calendar) -> Due:
    """C4 (local practice): agencies are asked by working day 1 after the notification."""
    return _working_days(sin_sent_on, REQUEST_DAYS, calendar)


def sign_off(started_on: date, calendar: Calendar) -> Due:
    """C7 (local practice): the partners sign from working day 12, and by the last day of C5."""
    target = add_working_days(started_on, SIGN_OFF_TARGET_DAYS, calendar)
    return replace(rapid_review(started_on, calendar), target_on=target)


def return_day0(issued_on: date, sin_sent_on: date | None, calendar: Calendar) -> date:
    """C6: requests issued by working day 1 after the SIN count from it, later ones on their own.

    Otherwise an agency found missing on day 6 would have one day to answer.
    """
    if sin_sent_on and sin_sent_on <= issued_on <= add_working_days(sin_sent_on, 1, calendar):
        return sin_sent_on
    return issued_on


def agency_return(day0: date, calendar: Calendar, given: date | None = None) -> Due:
    """C6 (local practice): the day that the agency was given, or else working day 10."""
    if given:
        return Due(day0, given, given, "the partnership set the date", calendar.area)
    return _working_days(day0, RETURN_DAYS, calendar)


def propose_return(day0: date, today: date, review_due_on: date | None, calendar: Calendar) -> date:
    """C6: working day 10, or sooner if the rapid review, whose last day is ahead, needs that."""
    usual = agency_return(day0, calendar).due_on
    if review_due_on is None:
        return usual
    # Best before the partners begin to sign, and at least before the last day.
    for days_before in (RAPID_REVIEW_DAYS - SIGN_OFF_TARGET_DAYS, 1):
        day = subtract_working_days(review_due_on, days_before, calendar)
        if day > today:
            return min(usual, day)
    return today


def local_review(decided_on: date, calendar: Calendar) -> Due:
    """C10: complete and published within six months of the decision, clipped to the month's end.

    The due date stands even at a weekend; the target is the last working day up to it.
    """
    due_on = add_months(decided_on, REVIEW_MONTHS)
    target = previous_working_day(due_on, calendar)
    return _due(decided_on, due_on, target, _months(REVIEW_MONTHS), calendar)


def by_practice(day0: date, calendar: Calendar, days: int) -> Due:
    """C8 and C16 (local practice): as many working days as the partnership sets."""
    return _working_days(day0, days, calendar)


def reviewer_notice(appointed_on: date, calendar: Calendar) -> Due:
    """C9 (local practice for "as soon as"): working day 2 after the appointment."""
    return _working_days(appointed_on, REVIEWER_NOTICE_DAYS, calendar)


def copies(publish_on: date, calendar: Calendar) -> Due:
    """C11: counted back from the day on which publication is planned."""
    due_on = latest_copy(publish_on, calendar)
    skipped = calendar.holidays_between(due_on, publish_on)
    rule = f"{COPY_DAYS} working days back"
    return Due(
        publish_on, due_on, due_on, rule, calendar.area, skipped, not calendar.covers(publish_on)
    )


def stays_public(published_on: date, calendar: Calendar, *, national: bool = False) -> Due:
    """C12: the day of ``earliest_takedown``; holidays do not matter to it."""
    until = earliest_takedown(published_on, national=national)
    rule = f"{ONLINE_YEARS_NATIONAL} years" if national else f"{ONLINE_YEARS_LOCAL} year"
    return Due(published_on, until, until, rule, calendar.area)


def breach(aware_at: datetime, calendar: Calendar) -> Due:
    """C15: the London day on which ``breach_report`` falls."""
    last = local_date(breach_report(aware_at))
    return Due(local_date(aware_at), last, last, f"{BREACH_HOURS} hours", calendar.area)


def latest_copy(publish_on: date, calendar: Calendar) -> date:
    """C11: the last day to send the Panel, the Secretary of State and Ofsted their copies."""
    return subtract_working_days(publish_on, COPY_DAYS, calendar)


def earliest_publication(copied_on: date, calendar: Calendar) -> date:
    """C11: the first day to publish for which a last copy sent on ``copied_on`` is in time.

    Counting back alone would allow the Saturday after the sixth working day.
    """
    day = add_working_days(copied_on, COPY_DAYS, calendar)
    while latest_copy(day, calendar) < copied_on:
        day += timedelta(days=1)
    return day


def earliest_takedown(published_on: date, *, national: bool = False) -> date:
    """C12: the first day a published review may go offline (one year local, three national)."""
    return add_years_forward(
        published_on, ONLINE_YEARS_NATIONAL if national else ONLINE_YEARS_LOCAL
    )


def subject_access(
    received_on: date, calendar: Calendar, *, complex_: bool = False, paused_days: int = 0
) -> Due:
    """C13: the same-numbered day next month (third when complex), or the next working day."""
    months = SAR_MONTHS_COMPLEX if complex_ else SAR_MONTHS
    due_on = next_working_day(add_months(received_on, months) + timedelta(paused_days), calendar)
    rule = _months(months) + (", and the wait for clarification" if paused_days else "")
    return replace(_due(received_on, due_on, due_on, rule, calendar), excluded=())


def information_request(received_on: date, uk_wide: Calendar, *, extended: bool = False) -> Due:
    """C14: working day 20 with the holidays of every part of the UK (FOIA s10(6)).

    An extension to weigh the public interest (s10(3)) is by practice 20 more.
    """
    return _working_days(received_on, FOI_DAYS * (2 if extended else 1), uk_wide)


def breach_report(aware_at: datetime) -> datetime:
    """C15: 72 elapsed hours, weekends included, as a UTC instant."""
    return add_elapsed_hours(aware_at, BREACH_HOURS)
