"""Changing who is on the standing team: each change is logged, and the other managers are told."""

from collections.abc import Collection, Sequence
from dataclasses import replace
from itertools import combinations

from services.intake.log_entries import log_made_again
from services.intake.people.handlers import team_leavers
from services.intake.people.handlers.account_changes import changes
from services.intake.people.records import CaseMembership, Person
from services.intake.people.team import FormerMember, TeamMember
from shared.domain.access.policy import Role
from shared.domain.errors import Conflict
from shared.ports.clock import Clock
from shared.ports.unit_of_work import UnitOfWork
from shared.ports.vault import Vault


def save_team(
    wanted: Sequence[TeamMember], *, by: str, uow: UnitOfWork, vault: Vault, clock: Clock
) -> None:
    """Make these the team. ``by`` agrees to the new ones; a deputy leaves with their colleague.

    Other managers' agreements pass to an entry only if it gives no more than the one it replaces,
    and that person had not left the team.

    Raises Conflict ``seat-held``, ``role-conflict`` or ``no-case``.
    """
    require_managed_case(by, uow)
    held = {one.place for one in wanted}
    kept = {
        one.place: one
        for one in wanted
        if not one.deputy_for or (one.deputy_for, one.role, one.seat, "") in held
    }
    _check_duties(kept.values())
    before = {one.id: one for one in uow.find(TeamMember)}
    present = team_leavers.list_present_members(uow)
    for key in sorted(before.keys() - {one.id for one in kept.values()}):
        uow.remove(TeamMember, key)
        uow.add(FormerMember(key, before[key].person, before[key].agreed_by, clock.now()))
        _log_change("team-member-removed", before[key], by, vault)
    for one in kept.values():
        if one.id not in before:
            managers = tuple(sorted({by, *_find_agreements(one, present)}))
            agreed = replace(one, added_by=by, agreed_by=managers, days_agreed_by=managers)
            roles = uow.get(Person, one.person).roles
            uow.add(replace(agreed, account_roles=roles, added_at=clock.now()))
            _log_change("team-member-added", one, by, vault)
    others = {one.id for one in uow.find(Person, active=True) if Role.MANAGER in one.roles} - {by}
    changes.tell("team-changed", by, others, uow)


def agree_to_members(members: Collection[str], *, by: str, uow: UnitOfWork, vault: Vault) -> None:
    """Let these members join the cases of the manager ``by``; raises Conflict ``no-case``."""
    require_managed_case(by, uow)
    for one in uow.find(TeamMember):
        if one.id in members and not one.has_agreement_of(by):
            managers = tuple(sorted({by, *one.agreed_by}))
            uow.save(replace(one, agreed_by=managers, days_agreed_by=(*one.days_agreed_by, by)))
            _log_change("team-member-agreed", one, by, vault)


def require_managed_case(manager: str, uow: UnitOfWork) -> str:
    """The manager's latest case. Without one, nobody would be asked before a member's reset."""
    held = uow.find(
        CaseMembership,
        person=manager,
        role=Role.MANAGER.value,
        revoked_at=None,
        order_by="granted_at",
    )
    if not held:
        raise Conflict("no-case", "Open or take on a case first. Then you can choose the team.")
    return held[-1].case


def list_missing_members(case: str, uow: UnitOfWork) -> list[TeamMember]:
    """The members, deputies apart, who have never had their role on this case."""
    ever = uow.tally(CaseMembership, ("person", "role"), case=case)
    members = uow.find(TeamMember, deputy_for="", order_by="id")
    return [one for one in members if (one.person, one.role) not in ever]


def _find_agreements(entry: TeamMember, present: Collection[TeamMember]) -> set[str]:
    covering = [one for one in present if entry.is_within(one)]
    return {by for one in covering for by in one.agreed_by if one.has_agreement_of(by)}


def _check_duties(members: Collection[TeamMember]) -> None:
    for one, other in combinations(members, 2):
        if one.person != other.person:
            continue
        if one.seat and other.seat and one.seat != other.seat:
            raise Conflict(
                "seat-held", "One person cannot sign for two partners, even as a deputy."
            )
        if {one.role, other.role} == {Role.REDACTION_OFFICER, Role.REDACTION_APPROVER}:
            raise Conflict(
                "role-conflict", "One person cannot both redact and approve, even as a deputy."
            )


def _log_change(kind: str, member: TeamMember, by: str, vault: Vault) -> None:
    facts = {
        "actor": by,
        "person": member.person,
        "role": member.role,
        "seat": member.seat,
        "deputy_for": member.deputy_for,
        "from": str(member.leave_from or ""),
        "until": str(member.leave_until or ""),
    }
    log_made_again(f"{kind}-{member.id}", kind, "", facts, vault)
