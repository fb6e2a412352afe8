"""Giving the standing team its roles on a case, and deputies theirs for the days of a leave."""

from services.intake.domain.cases import Case, CaseState
from services.intake.domain.deadlines.facts import FactKind
from services.intake.domain.decision.decisions import CaseSeat
from services.intake.handlers.deadlines import timeline
from services.intake.handlers.desk import SERVICE, Desk
from services.intake.handlers.national import is_national
from services.intake.notices import send_notice
from services.intake.people.handlers import directory, team, team_leavers
from services.intake.people.records import CaseMembership
from services.intake.people.team import LeaveCover, TeamMember
from services.intake.review.handlers.decision import signing
from services.intake.review.handlers.seats import appointment_of, seats_of
from services.intake.review.handlers.start.partners import speakers
from services.intake.review.handlers.team import seating, standing_team
from shared.domain.access.policy import Role
from shared.domain.errors import Conflict
from shared.ports.unit_of_work import UnitOfWork, UnitOfWorkFactory


def staff_case(case: str, by: str, uow: UnitOfWork, desk: Desk) -> None:
    """Give a case the standing seats, and the members whom its manager ``by`` has agreed to.

    Whoever was taken off the case stays off. The manager is told if anybody is left out.
    """
    standing_team.check_local_case(case, uow)
    agreed = [one for one in team_leavers.list_present_members(uow) if one.has_agreement_of(by)]
    seats = _copy_seats(case, by, uow, desk) if agreed else {}
    for one in team.list_missing_members(case, uow):
        if one in agreed and (not one.seat or one.seat in seats):
            _give_role(case, one, seats.get(one.seat), by, uow, desk)
    for one in agreed:
        if one.stands_in_on(desk.today()):
            _start_cover(case, one, uow, desk)
    if team.list_missing_members(case, uow):
        send_notice("team-incomplete", case, case, uow, people=[by])


def update_cover(units: UnitOfWorkFactory, desk: Desk) -> None:
    """End each deputy's role that would not be given now, then give those that are due today."""
    with units() as uow:
        present = team_leavers.list_present_members(uow)
        on_duty = {one.id: one for one in present if one.stands_in_on(desk.today())}
        for cover in uow.find(LeaveCover):
            deputy = on_duty.get(cover.member)
            if not deputy or not _find_agreeing_manager(cover.case, deputy, uow, desk):
                _end_cover(cover, uow, desk)
                uow.commit()
        for deputy in on_duty.values():
            for case in list_uncovered_cases(deputy, uow, desk):
                _start_cover(case.id, deputy, uow, desk)
                uow.commit()


def list_uncovered_cases(deputy: TeamMember, uow: UnitOfWork, desk: Desk) -> list[Case]:
    """The running local cases of the colleague on leave on which the deputy cannot act for them."""

    def is_covered(case: str) -> bool:
        if deputy.seat:
            seats = speakers(case, uow, desk)
            return deputy.person in seats and seats[deputy.person] == seats.get(deputy.deputy_for)
        return bool(_find_role(case, deputy.person, deputy.role, uow))

    held = uow.find(CaseMembership, person=deputy.deputy_for, role=deputy.role, revoked_at=None)
    ids = tuple(one.case for one in held)
    return [
        one
        for one in uow.find(Case, id=ids, state=CaseState.OPEN, order_by="reference")
        if not is_national(one.id, uow)
        and not timeline(one.id, uow).fact(FactKind.CASE_CLOSED)
        and not is_covered(one.id)
    ]


def group_uncovered_cases(deputy: TeamMember, uow: UnitOfWork, desk: Desk) -> dict[str, list[Case]]:
    """Return the uncovered cases by the role conflict that bars the deputy, or by "" if none."""
    grouped: dict[str, list[Case]] = {}
    for case in list_uncovered_cases(deputy, uow, desk):
        try:
            directory.check_roles_at_address(case.id, deputy.person, deputy.role, uow, desk.vault)
        except Conflict as conflict:
            grouped.setdefault(conflict.message, []).append(case)
        else:
            grouped.setdefault("", []).append(case)
    return grouped


def _copy_seats(case: str, by: str, uow: UnitOfWork, desk: Desk) -> dict[str, CaseSeat]:
    """The case's seat for the code of each standing one. A case that has set its own keeps them."""
    standing = standing_team.list_seats(uow, desk)
    for one in () if uow.count(CaseSeat, case=case) else standing:
        if one.number > 1:
            seating.add_seat(case, one.partner, one.body, by=by, uow=uow, desk=desk)
        elif one.body:
            seating.name_seat(case, one.value, one.body, by=by, uow=uow, desk=desk)
    return {
        one.value: own
        for own in seats_of(case, uow, desk)
        for one in standing
        if one.partner is own.partner
        and (one.body == own.body if one.body and own.body else one.number == own.number)
    }


def _give_role(
    case: str, member: TeamMember, seat: CaseSeat | None, by: str, uow: UnitOfWork, desk: Desk
) -> CaseMembership | None:
    """The new role; None for somebody whose duties on the case rule it out."""
    try:
        if seat:
            signing.appoint(
                case,
                member.person,
                seat.partner,
                by=by,
                uow=uow,
                desk=desk,
                delegate=member.delegate or bool(member.deputy_for),
                valid_until=member.leave_until,
                number=seat.number,
                post=standing_team.open_post(member, desk),
            )
        else:
            desk.staff.grant(case, member.person, Role(member.role), "", by=by, uow=uow)
    except Conflict as error:
        if error.code in {"seat-held", "role-conflict"}:  # raised before anything is written
            return None
        raise
    given = _find_role(case, member.person, member.role, uow)
    if given and member.person != by:
        send_notice("member-added", case, given.id, uow, people=[member.person])
    return given


def _find_agreeing_manager(case: str, deputy: TeamMember, uow: UnitOfWork, desk: Desk) -> str:
    """The manager on whose word the deputy stands in here; nobody if the colleague has left.

    A manager who only stands in does not count, or deputies could keep each other on a case.
    """
    if not _find_role(case, deputy.deputy_for, deputy.role, uow):
        return ""
    covers = {one.id for one in uow.find(LeaveCover, case=case)}
    held = directory.members_of(case, uow=uow, role=Role.MANAGER.value)
    own = {one.person for one in held if one.id not in covers}
    managers = [one for one in desk.staff.managers(case, uow) if one in own]
    return next(filter(deputy.has_agreement_of, managers), "")


def _start_cover(case: str, deputy: TeamMember, uow: UnitOfWork, desk: Desk) -> None:
    manager = _find_agreeing_manager(case, deputy, uow, desk)
    earlier = uow.find(CaseMembership, case=case, person=deputy.person)
    taken_off = any(one.revoked_at and one.revoked_by != SERVICE for one in earlier)
    if not manager or taken_off or _find_role(case, deputy.person, deputy.role, uow):
        return
    seat = speakers(case, uow, desk).get(deputy.deputy_for) if deputy.seat else None
    if deputy.seat and not seat:
        return
    if given := _give_role(case, deputy, seat, manager, uow, desk):
        uow.add(LeaveCover(given.id, deputy.id, case, _find_appointment(given, uow)))


def _end_cover(cover: LeaveCover, uow: UnitOfWork, desk: Desk) -> None:
    """Take the role away, unless the case has appointed the deputy itself since."""
    if _find_appointment(uow.get(CaseMembership, cover.id), uow) == cover.appointment:
        directory.revoke(cover.id, uow=uow, vault=desk.vault, clock=desk.clock, by=SERVICE)
    uow.remove(LeaveCover, cover.id)


def _find_appointment(held: CaseMembership, uow: UnitOfWork) -> str:
    found = appointment_of(held.case, held.person, uow) if held.role == Role.SIGNATORY else None
    return found.id if found else ""


def _find_role(case: str, person: str, role: str, uow: UnitOfWork) -> CaseMembership | None:
    held = uow.find(CaseMembership, case=case, person=person, role=role, revoked_at=None)
    return held[0] if held else None
