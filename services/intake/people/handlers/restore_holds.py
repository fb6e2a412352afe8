"""Lifts a hold that a restore placed, on the log and in every service."""

from services.intake.log_entries import log_made_again
from shared.ports.unit_of_work import UnitOfWork
from shared.ports.vault import Vault
from shared.records.restore_holds import HoldKind, RestoreHold


def lift_hold(hold: RestoreHold, *, reopened: bool, by: str, uow: UnitOfWork, vault: Vault) -> None:
    """Unless it is ``reopened``, storage and notification end their part of what was held."""
    uow.remove(RestoreHold, hold.id)
    if hold.what is HoldKind.LINK:  # No other service has it, and no restore placed it.
        checked: dict[str, str | int] = {
            "person": hold.about,
            "actor": by,
            "reopened": int(reopened),
        }
        log_made_again(f"checked-{hold.id}", "guest-link-checked", hold.case, checked, vault)
        return
    facts = {"what": hold.what.value, "about": hold.about, "actor": by}
    body = {**facts, "hold": hold.id, "reopened": reopened}
    uow.emit("restore-hold.decided", case=hold.case, aggregate=hold.id, body=body)
    if hold.what is HoldKind.PERSON:
        uow.emit("role-hold.lifted", case=hold.case, aggregate=hold.id, body={"hold": hold.id})
    log_decision(hold, reopened=reopened, by=by, vault=vault)


def log_decision(hold: RestoreHold, *, reopened: bool, by: str, vault: Vault) -> None:
    """Put on the log who reopened or ended what a restore had closed."""
    kind = "reopened-after-restore" if reopened else "ended-after-restore"
    facts = {"what": hold.what.value, "about": hold.about, "actor": by}
    logged = {**facts, "backup_at": hold.backup_at.isoformat()}
    log_made_again(f"{kind}-{hold.id}", kind, hold.case, logged, vault)


def lift_account_hold(
    person: str, *, reopened: bool, by: str, uow: UnitOfWork, vault: Vault
) -> None:
    """Lift the hold on this person's account, if it has one."""
    for hold in uow.find(RestoreHold, what=HoldKind.ACCOUNT, about=person):
        lift_hold(hold, reopened=reopened, by=by, uow=uow, vault=vault)
