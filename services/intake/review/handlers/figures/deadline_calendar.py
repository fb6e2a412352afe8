"""Open deadlines as an iCalendar file (RFC 5545).

A calendar leaves the partnership's keeping, so an entry holds the case's reference and the stage:
no person, no agency, nothing typed.
"""

import re
from collections.abc import Iterator
from datetime import UTC, date, datetime, timedelta
from hashlib import sha256

from services.intake.domain.cases import Case, CaseState
from services.intake.domain.deadlines.clocks import ClockCode, ClockState
from services.intake.domain.deadlines.standing import Standing
from services.intake.handlers.case_records import list_versions
from services.intake.handlers.desk import Desk
from services.intake.review.handlers.downloads import Download, logged
from services.intake.review.handlers.learning import recommendations_and_themes as learning
from shared.domain.access.policy import Action, Subject, Target, allows
from shared.ports.unit_of_work import UnitOfWork

_OPEN = tuple(set(ClockState) - {ClockState.STOPPED, ClockState.NOT_STARTED})
_EPOCH = datetime(2020, 1, 1, tzinfo=UTC)
"""SEQUENCE counts seconds from here: it fits 32 bits, and rises with each download."""
_HEADER = (
    "BEGIN:VCALENDAR",
    "VERSION:2.0",
    "PRODID:-//Lockgate//Deadlines//EN",
    "METHOD:PUBLISH",
    "X-WR-CALNAME:Lockgate deadlines",
)
_WIDEST = 74
"""Bytes of a line, after the space that continues it."""


def deadline_calendar(subject: Subject, *, by: str, uow: UnitOfWork, desk: Desk) -> Download:
    """All-day entries for the cases that the person may see.

    An entry keeps its UID when it moves, and Outlook takes the one with the highest SEQUENCE
    (MS-STANOICAL, on RFC 5546 section 2.1.5). A deadline that ended before its day is cancelled.
    """
    now = desk.clock.now().astimezone(UTC)
    stamp, today, lines = f"{now:%Y%m%dT%H%M%SZ}", desk.today(), list(_HEADER)
    for due_on, reference, stage, key in sorted(_deadlines(subject, uow)):
        if not stage and due_on < today:
            continue
        summary = f"{reference}: {stage or 'No longer due'}"
        text = re.sub(r"([\\;,])", r"\\\1", " ".join(summary.split()))
        lines += [
            "BEGIN:VEVENT",
            f"UID:{sha256(key.encode()).hexdigest()[:32]}@lockgate",
            f"DTSTAMP:{stamp}",
            f"LAST-MODIFIED:{stamp}",
            f"SEQUENCE:{(now - _EPOCH) // timedelta(seconds=1)}",
            f"STATUS:{'CONFIRMED' if stage else 'CANCELLED'}",
            f"DTSTART;VALUE=DATE:{due_on:%Y%m%d}",
            f"DTEND;VALUE=DATE:{due_on + timedelta(days=1):%Y%m%d}",
            f"SUMMARY:{text}",
            "CLASS:PRIVATE",
            "TRANSP:TRANSPARENT",
            "END:VEVENT",
        ]
    content = b"".join(map(_folded, [*lines, "END:VCALENDAR"]))
    made = Download("deadlines.ics", "text/calendar; charset=utf-8", content)
    return logged(made, "deadlines", by=by, desk=desk)


def _deadlines(subject: Subject, uow: UnitOfWork) -> Iterator[tuple[date, str, str, str]]:
    """Day, case reference, stage and key of each deadline; one that has ended has no stage."""
    cases = dict(uow.tally(Case, ("id", "reference"), state=CaseState.OPEN).keys())

    def seen(action: Action) -> list[str]:
        return [case for case in cases if allows(subject, action, Target(case=case))]

    for one in uow.find(Standing, case=seen(Action.CASE_SEE)):
        if one.due_on:
            stage = ClockCode(one.code).called if one.state in _OPEN else ""
            yield one.due_on, cases[one.case], stage, one.id
    for made in learning.recommendations(uow, case=seen(Action.REVIEW_SEE)):
        if made.record.due_on:
            stage = "Recommendation due" if made.state is learning.State.OPEN else ""
            yield made.due_on, cases[made.case], stage, list_versions(made.record, uow)[-1].id


def _folded(line: str) -> bytes:
    parts = [b""]
    for sign in map(str.encode, line):
        if len(parts[-1]) + len(sign) > _WIDEST:
            parts.append(b"")
        parts[-1] += sign
    return b"\r\n ".join(parts) + b"\r\n"
