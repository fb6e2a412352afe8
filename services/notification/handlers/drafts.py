"""The pack before the last signature: what it would be, for those who are about to sign."""

from services.notification.domain.records import Draft
from services.notification.handlers.references import seal_reference
from shared.contracts.envelope import Event
from shared.ports.unit_of_work import UnitOfWork
from shared.ports.vault import Vault
from shared.records.newest import keep_newest


def on_pack_drafted(event: Event, uow: UnitOfWork, *, vault: Vault | None = None) -> None:
    """Keep the newest draft of a case; an older one heard late changes nothing."""
    body = event.body
    heard = Draft(
        id=event.case,
        decision=body["decision"],
        version=body["version"],
        content=body["object"],
        signatures=body["signatures"],
        content_hash=body["content_hash"],
        sin_reference=body["sin_reference"],
        annexes=tuple(body["annexes"]),
        created_at=event.occurred_at,
        sequence=event.sequence,
    )
    keep_newest(seal_reference(heard, vault) if vault else heard, uow)
