"""Lists intake's conversions. Each is safe to repeat, and does nothing once it is through."""

from functools import partial

from services.intake.earlier_data import (
    decisions,
    documents,
    family_holds,
    guests,
    requesters,
    stored_texts,
)
from services.intake.handlers.desk import Desk
from services.intake.people.ports import Desk as PeopleDesk
from shared.ports.unit_of_work import UnitOfWorkFactory
from shared.service import Tick


def list_timers(
    units: UnitOfWorkFactory, desk: Desk, people: PeopleDesk | None
) -> tuple[Tick, ...]:
    """Return a timer for each conversion. Without ``people``, guests are not converted."""
    announced_cases: set[str] = set()
    timers = [
        Tick(
            "intake.announce-not-told", 20.0, partial(family_holds.announce_not_told, set(), units)
        ),
        Tick("intake.check-texts", 60.0, partial(decisions.check_the_rest, units, desk)),
        Tick(
            "intake.submit-stored-texts",
            20.0,
            partial(stored_texts.submit_stored_texts, units, desk),
        ),
        Tick(
            "intake.announce-requests",
            20.0,
            partial(requesters.announce_requests, announced_cases, units, desk),
        ),
        Tick("intake.close-older-twins", 60.0, partial(documents.close_older_twins, units, desk)),
        Tick("intake.name-documents", 60.0, partial(documents.name_the_rest, units, desk.vault)),
    ]
    if people:
        timers.insert(
            0, Tick("intake.upgrade-guests", 20.0, partial(guests.upgrade_guests, people))
        )
    return tuple(timers)
