"""Notification's own gauges: deliveries and packs by state."""

from services.notification.domain.records import (
    Delivery,
    DeliveryKind,
    DeliveryState,
    Pack,
    PackState,
)
from shared.observe.metrics import METRICS
from shared.ports.tally import Tally


def look(tally: Tally) -> None:
    """Set them: e-mails, packs being put together, packs on their way; and packs by state."""
    deliveries, packs = tally(Delivery, "kind", "state"), tally(Pack, "state")
    for kind in DeliveryKind:
        for state in DeliveryState:
            METRICS.gauge(
                "lockgate_deliveries",
                "Emails, packs that are being put together, and packs that are being sent. Those "
                "that are `parked` wait for a person.",
                deliveries[kind, state],
                kind=kind,
                state=state,
            )
    for pack in PackState:
        METRICS.gauge(
            "lockgate_packs", "Packs for the Panel, in each state.", packs[pack,], state=pack
        )
