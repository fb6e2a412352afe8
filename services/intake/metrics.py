"""Intake's own gauges: where the statutory clocks stand, how uploads fare, and late packs."""

from services.intake.domain.deadlines.clocks import ClockCode, ClockState
from services.intake.domain.deadlines.standing import Reminder, Standing
from services.intake.domain.documents.uploads import Upload, UploadState
from services.intake.review.handlers.panel.unsent_packs import find_unsent_packs
from shared.observe.metrics import METRICS
from shared.ports.clock import Clock
from shared.ports.tally import Tally
from shared.ports.unit_of_work import UnitOfWorkFactory

EXPLAINED = "overdue-explained"


def look(tally: Tally) -> None:
    """Set them: clocks by how near their day is, those overdue with a reason apart."""
    found = tally(Standing, "code", "reminder", "state")
    explained = (Reminder.OVERDUE, ClockState.LATE_EXPLAINED)
    for code in ClockCode:
        by_state = dict.fromkeys([*Reminder, EXPLAINED], 0)
        for (of, reminder, state), count in found.items():
            if of == code:
                by_state[EXPLAINED if (reminder, state) == explained else reminder] += count
        for state, count in by_state.items():
            METRICS.gauge(
                "lockgate_clocks",
                "Statutory deadlines, by their `code` and how near they are. The `state` is "
                "`none`, `three-days`, `one-day`, `due` or `overdue`. It is `overdue-explained` "
                "once a reason has been recorded, and `passed` for a date that has gone by but is "
                "not a deadline.",
                count,
                code=code,
                state=state,
            )
    uploads = tally(Upload, "state")
    for upload in UploadState:
        METRICS.gauge(
            "lockgate_uploads",
            "Uploads in each state. Those that are `waiting` wait for the antivirus check.",
            uploads[upload,],
            state=upload,
        )


def look_at_packs(units: UnitOfWorkFactory, clock: Clock) -> None:
    """Set how many packs that every partner has signed are late in leaving."""
    with units() as uow:
        late = sum(one.is_late(clock.now()) for one in find_unsent_packs(uow))
    METRICS.gauge(
        "lockgate_signed_packs_late",
        "Packs that every partner signed at least five minutes ago, and that have not been sent. "
        "Intake's web process reports this, as well as its workers.",
        late,
    )
