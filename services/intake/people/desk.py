"""The front desk put together: what intake's bootstrap adds to its application."""

from dataclasses import dataclass

import flask

from services.intake.people import api
from services.intake.people.access import DirectoryAccess, DirectoryApiTokens
from services.intake.people.handlers.signing_in import throttle
from services.intake.people.pages import (
    account,
    admin,
    guest_entry,
    guests,
    links,
    members,
    reviewer_tokens,
    session,
    sign_in,
    work_account,
)
from services.intake.people.ports import Desk
from shared.ports.identity_provider import IdentityProvider
from shared.service import Tick


@dataclass(frozen=True, slots=True)
class FrontDesk:
    """What to hand to ``create_app`` and to the runner."""

    blueprints: tuple[flask.Blueprint, ...]
    access: DirectoryAccess
    api_tokens: DirectoryApiTokens
    ticks: tuple[Tick, ...]


def build_front_desk(desk: Desk, provider: IdentityProvider | None = None) -> FrontDesk:
    """Blueprints, access reader, API tokens and timers over one set of ports."""

    def forget_old_counts() -> None:
        with desk.uow_factory() as uow:
            throttle.forget_old(uow, desk.clock)
            uow.commit()

    return FrontDesk(
        blueprints=(
            sign_in.blueprint(desk),
            session.blueprint(desk),
            account.blueprint(desk),
            admin.blueprint(desk),
            members.blueprint(desk),
            guests.blueprint(desk),
            guest_entry.blueprint(desk),
            links.blueprint(desk),
            reviewer_tokens.blueprint(desk),
            api.blueprint(desk),
            *([work_account.blueprint(desk, provider)] if provider else []),
        ),
        access=DirectoryAccess(desk.uow_factory),
        api_tokens=DirectoryApiTokens(desk.uow_factory, desk.key, desk.clock),
        ticks=(Tick("forget-old-throttles", 600.0, forget_old_counts),),
    )
