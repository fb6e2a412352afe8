"""Managers and administrators reopen or end what a restore closed."""

from collections.abc import Collection, Mapping

from services.intake.handlers.case_records import Recording
from services.intake.people.guest import Guest
from services.intake.people.handlers import directory, guests
from services.intake.people.handlers.account_changes.held_accounts import is_confirmed_by_case
from services.intake.people.handlers.restore_holds import lift_account_hold, lift_hold
from services.intake.people.handlers.signing_in import sessions
from services.intake.review.handlers.decision import signing
from services.intake.review.handlers.national_review import pool
from services.intake.review.handlers.publication import publishing as publication
from shared.domain.access.policy import Role
from shared.domain.errors import Conflict
from shared.records.restore_holds import ENDED_AFTER_RESTORE, HoldKind, RestoreHold


def decide_holds(
    reopen: Mapping[str, bool], allowed: Collection[RestoreHold], at: Recording
) -> None:
    """Reopen or end these holds of one case, by id; without a case, those of the pool or accounts.

    Raises Conflict ``hold-decided`` if one is not, or no longer, among those that are ``allowed``.
    """
    holds = [hold for hold in allowed if hold.case == at.case and hold.id in reopen]
    if len(holds) < len(reopen):
        raise Conflict(
            "hold-decided",
            "Some of this was already decided, so nothing was saved. Check the remaining "
            "questions.",
        )
    # Endings come first, so that no reopened mail overtakes them. Among them mail is first, so
    # that the notices of a takedown are not stopped with it.
    for hold in sorted(holds, key=lambda one: (reopen[one.id], one.what is not HoldKind.MAIL)):
        if reopen[hold.id]:
            _reopen(hold, at)
        else:
            _end(hold, at)


def _reopen(hold: RestoreHold, at: Recording) -> None:
    if at.uow.count(Guest, id=hold.about):  # they may have signed out since the backup
        sessions.end_all(hold.about, uow=at.uow, clock=at.desk.clock)
    lift_hold(hold, reopened=True, by=at.by, uow=at.uow, vault=at.desk.vault)
    if hold.what is HoldKind.PERSON and is_confirmed_by_case(hold.about, at.case, at.uow):
        lift_account_hold(hold.about, reopened=True, by=at.by, uow=at.uow, vault=at.desk.vault)


def _end(hold: RestoreHold, at: Recording) -> None:
    uow, vault, clock = at.uow, at.desk.vault, at.desk.clock
    if hold.what is HoldKind.PUBLICATION:
        publication.take_down(ENDED_AFTER_RESTORE, hold.id, at)  # any takedown lifts the hold
        return
    if hold.what is HoldKind.ACCOUNT:  # any deactivation lifts the hold
        directory.set_active(hold.about, active=False, uow=uow, vault=vault, clock=clock, by=at.by)
        return
    if hold.what is HoldKind.DESTRUCTION:  # it can only be confirmed
        return
    if hold.what is HoldKind.POOL_ENTRY:
        pool.remove_reviewer(hold.about, by=at.by, uow=uow, desk=at.desk)
    elif hold.what in {HoldKind.PERSON, HoldKind.LINK}:
        _remove_from_case(hold.about, at)
    lift_hold(hold, reopened=False, by=at.by, uow=uow, vault=vault)


def _remove_from_case(person: str, at: Recording) -> None:
    uow, vault, clock = at.uow, at.desk.vault, at.desk.clock
    for member in directory.members_of(at.case, uow=uow):
        if member.person == person and member.role != Role.MANAGER:
            directory.revoke(member.id, uow=uow, vault=vault, clock=clock, by=at.by)
            if member.role == Role.SIGNATORY:
                signing.follow_removal(at.case, uow, at.desk)
    for guest in uow.find(Guest, id=person):
        guests.shut_out(guest, by=at.by, uow=uow, vault=vault, clock=clock)
