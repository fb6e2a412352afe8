"""The front desk as it was while its timers included the conversion of guests."""

from dataclasses import replace

from services.intake.earlier_data.conversions import make_guests_timer
from services.intake.people.desk import FrontDesk, build_front_desk
from services.intake.people.ports import Desk
from shared.ports.identity_provider import IdentityProvider


def front_desk(desk: Desk, provider: IdentityProvider | None = None) -> FrontDesk:
    """Blueprints, access reader, API tokens and timers over one set of ports."""
    built = build_front_desk(desk, provider)
    return replace(built, ticks=(*built.ticks, make_guests_timer(desk)))
