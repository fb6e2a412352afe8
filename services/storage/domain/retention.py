"""The rules of retention: what is due when. Nothing here destroys anything.

* Time runs from the day the case ended: its report was published, or it was closed. Without that
  day nothing is ever due.
* Copies of agencies' source documents may go after some months and are due after some more; the
  case's own record is due after years. Each installation sets these (``Rules``).
* A month or year later is the same day of the month, or the month's last day where there is none.
* A legal hold, or an open request for information, wins over every date and every reason.
* Proceedings and a running review win over every date. For another reason, both people answer each.
"""

from collections.abc import Collection
from dataclasses import dataclass
from datetime import date
from enum import StrEnum

from services.storage.domain.records import CaseEnd
from shared.domain.calendar import add_months, in_words
from shared.domain.errors import Conflict, Invalid, Refused
from shared.ports.case_holds import FIRM_HOLDS, CaseHold, CaseStanding, HoldCode

MONTHS = 12
RETENTION_OVER, OPENED_BY_MISTAKE = "retention-over", "opened-by-mistake"
PUBLISHER = "intake"
"""Who is on record for the end that a publication in Lockgate set."""

EVENTS: dict[str, str] = {
    "published": "The report was published",
    "closed": "The case was closed without a published report",
}
"""What starts the time: code and sentence."""

HOLD_REASONS: dict[str, str] = {
    "inquiry": "A public inquiry may ask for the records",
    "proceedings": "Court or tribunal proceedings",
    "police": "A police investigation",
    "complaint": "A complaint or claim",
    "press": "Press interest, recent contact or seriousness",
}
LIFT_REASONS: dict[str, str] = {
    "hold-ended": "The reason for the hold has ended",
    "hold-mistake": "It was set by mistake",
}
TAKE_BACK_REASONS: dict[str, str] = {
    "not-ended": "The case has not ended",
    "wrong-case": "It was meant for another case",
    "wrong-day": "The date is wrong",
}
DESTRUCTION_REASONS: dict[str, str] = {
    RETENTION_OVER: "The time for keeping its records is over",
    "erasure-ordered": "The law or an order requires erasure",
    OPENED_BY_MISTAKE: "The case was opened by mistake",
}
PARTS: dict[str, str] = {
    "case": "The whole case",
    "sources": "The source documents alone",
}
"""What can be destroyed: code and words."""


class Due(StrEnum):
    """How something stands: not ended yet, kept, may go, due, or held whatever the dates say."""

    OPEN = "open"
    KEPT = "kept"
    MAY_GO = "may-go"
    DUE = "due"
    HELD = "held"


@dataclass(frozen=True, slots=True)
class Rules:
    """How long an installation keeps what; the defaults suit most."""

    sources_from_months: int = 6
    sources_due_months: int = 12
    record_years: int = 35

    def __post_init__(self) -> None:
        """Raise Invalid ``retention-rules`` for times that contradict each other."""
        if (
            not 0
            <= self.sources_from_months
            <= self.sources_due_months
            <= (self.record_years * MONTHS)
        ):
            raise Invalid("retention-rules", "The times for keeping records contradict each other.")


@dataclass(frozen=True, slots=True)
class Retention:
    """What is due of a case on a day, and the days; these are None while the case goes on."""

    sources: Due
    record: Due
    sources_from: date | None = None
    sources_due: date | None = None
    record_due: date | None = None


def retention_of(rules: Rules, ended_on: date | None, today: date, *, held: bool) -> Retention:
    """How a case stands today."""
    if ended_on is None:
        due = Due.HELD if held else Due.OPEN
        return Retention(due, due)
    sources_from = add_months(ended_on, rules.sources_from_months)
    sources_due = add_months(ended_on, rules.sources_due_months)
    record_due = add_months(ended_on, rules.record_years * MONTHS)
    return Retention(
        _due(sources_from, sources_due, today, held=held),
        _due(record_due, record_due, today, held=held),
        sources_from,
        sources_due,
        record_due,
    )


def _due(may_go: date, due: date, today: date, *, held: bool) -> Due:
    if held:
        return Due.HELD
    if today >= due:
        return Due.DUE
    return Due.MAY_GO if today >= may_go else Due.KEPT


def check_end(end: CaseEnd, today: date) -> None:
    """Raise Invalid ``case-end-event`` or ``case-end-day`` for an end that cannot be."""
    if end.event not in EVENTS:
        raise Invalid("case-end-event", "Choose what ended the case.")
    if end.ended_on > today:
        raise Invalid("case-end-day", "The day the case ended must be today or in the past.")


def check_end_follows(end: CaseEnd, standing: CaseStanding) -> None:
    """Raise Invalid ``case-end-early`` for an end before the last step, or while it goes on."""
    last = standing.last_step
    if end.event == "closed" and standing.closing and standing.closing.day >= last.day:
        last = standing.closing
    if end.ended_on < last.day:
        raise Invalid(
            "case-end-early",
            f"The case cannot have ended on {in_words(end.ended_on)}. Its last step, "
            f"\u2018{last.called}\u2019, was on {in_words(last.day)}.",
            see=f"/cases/{end.id}/record",
        )
    if standing.goes_on:
        raise Invalid(
            "case-end-early",
            "The case has not ended: its History shows no publication, and it is not closed. "
            "Record the publication, or close the case, first.",
            see=f"/cases/{end.id}/record",
        )


def describe_impossible_end(end: CaseEnd | None, standing: CaseStanding) -> str:
    """Return why a stored end must be corrected before anything is destroyed; else nothing."""
    if end is None or end.ended_on >= standing.began_on:
        return ""
    return (
        f"The case is recorded as ended on {in_words(end.ended_on)}, but it began on "
        f"{in_words(standing.began_on)}. Nothing can be destroyed until the manager corrects its "
        "end, or takes it back."
    )


def list_holds(standing: CaseStanding, *, sources: bool) -> list[CaseHold]:
    """Return the holds on a case, or on its ``sources``, without which a review stays public."""
    return [hold for hold in standing.holds if not (sources and hold.code is HoldCode.PUBLIC)]


def check_holds(reason: str, holds: Collection[CaseHold], answered: Collection[str]) -> None:
    """Raise unless a destruction for this reason may pass these holds.

    Raises Conflict ``case-held`` for a hold that this reason never overrides, and
    ``holds-unanswered`` for one whose id is not among those ``answered``.
    """
    for hold in holds:
        if hold.code in FIRM_HOLDS:
            raise Conflict("case-held", hold.words)
        # A review may stay public after its time. Then people need only know that it will go.
        if reason == RETENTION_OVER and hold.code is not HoldCode.PUBLIC:
            raise Conflict("case-held", f"{hold.words} Nothing can be destroyed for its age yet.")
    unanswered = [hold for hold in holds if hold.id not in answered]
    if reason == OPENED_BY_MISTAKE:
        # Every such case is still open, so that alone is no news to anybody.
        unanswered = [hold for hold in unanswered if hold.code is not HoldCode.CASE_OPEN]
    if unanswered:
        words = " ".join(dict.fromkeys(hold.words for hold in unanswered))
        raise Conflict(
            "holds-unanswered",
            f"Confirm for each hold that the records must go in spite of it. {words}",
            holds=",".join(hold.id for hold in unanswered),
        )


def check_destruction(reason: str, retention: Retention, *, sources: bool = False) -> None:
    """Whether a case, or its ``sources`` alone, may be destroyed for this reason today.

    Raises Invalid ``destruction-reason``, Conflict ``case-held`` under a legal hold, and Conflict
    ``retention-not-over`` when the reason is that the time is over and it is not.
    """
    if reason not in DESTRUCTION_REASONS:
        raise Invalid("destruction-reason", "Choose a reason from the list.")
    if retention.record is Due.HELD:
        raise Conflict("case-held", "This case is under a legal hold, so it cannot be destroyed.")
    if reason != RETENTION_OVER:
        return
    if sources and retention.sources not in {Due.MAY_GO, Due.DUE}:
        raise Conflict("retention-not-over", "The time for keeping source documents is not over.")
    if not sources and retention.record is not Due.DUE:
        raise Conflict("retention-not-over", "The time for keeping this case is not over.")


def check_second(proposed_by: str, confirmed_by: str) -> None:
    """Raise Refused ``two-people`` unless another person confirms."""
    if not confirmed_by or proposed_by == confirmed_by:
        raise Refused("two-people", "Somebody else has to confirm what you proposed.")
