"""Lifts a hold that a restore placed, on the log and in every service."""

from services.intake.log_entries import log_made_again
from shared.ports.unit_of_work import UnitOfWork
from shared.ports.vault import Vault
from shared.records.restore_holds import RestoreHold


def lift_hold(hold: RestoreHold, *, reopened: bool, by: str, uow: UnitOfWork, vault: Vault) -> None:
    """Unless it is ``reopened``, storage and notification end their part of what was held."""
    uow.remove(RestoreHold, hold.id)
    facts = {"what": hold.what.value, "about": hold.about, "actor": by}
    body = {**facts, "hold": hold.id, "reopened": reopened}
    uow.emit("restore-hold.decided", case=hold.case, aggregate=hold.id, body=body)
    kind = "reopened-after-restore" if reopened else "ended-after-restore"
    logged = {**facts, "backup_at": hold.backup_at.isoformat()}
    log_made_again(f"{kind}-{hold.id}", kind, hold.case, logged, vault)
