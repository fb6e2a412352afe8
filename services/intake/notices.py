"""Telling people of a case by email: the notice names a template of the notification service."""

from collections.abc import Iterable
from datetime import date

from shared.domain.access.policy import Role
from shared.ports.unit_of_work import UnitOfWork


def send_notice(
    notice: str,
    case: str,
    about: str,
    uow: UnitOfWork,
    *,
    roles: Iterable[Role] = (),
    people: Iterable[str] = (),
    due_on: date | None = None,
) -> None:
    """Tell these people, and whoever holds one of the roles on the case. ``about`` is an id."""
    uow.emit(
        "case.notice",
        case=case,
        aggregate=f"{case}.notices",
        body={
            "about": about,
            "notice": notice,
            "roles": sorted(set(roles)),
            "people": sorted(set(people)),
            "due_on": due_on.isoformat() if due_on else "",
        },
    )
