"""The standing team's seats and posts, and making a case's team the standing one."""

from dataclasses import replace

from services.intake.domain.decision.decisions import CaseSeat, Seat, check_cover_line
from services.intake.handlers import text_checks
from services.intake.handlers.deadlines import open_case_record
from services.intake.handlers.desk import Desk
from services.intake.handlers.national import is_national
from services.intake.people.domain import STAFF_ROLES
from services.intake.people.handlers import directory, team, team_leavers
from services.intake.people.handlers.signing_in.sign_in import DIRECTORY
from services.intake.people.records import Person
from services.intake.people.team import LeaveCover, TeamMember, TeamSeat
from services.intake.review.handlers.seats import POST, posts_of, seats_of, serving
from shared.domain.access.policy import Role
from shared.domain.errors import Conflict
from shared.domain.ids import new_id
from shared.domain.typed_text import SEAT_BODY, SIGNATORY_POST
from shared.ports.unit_of_work import UnitOfWork
from shared.ports.vault import LogEntry


def list_seats(uow: UnitOfWork, desk: Desk) -> list[CaseSeat]:
    """The seats that a new case starts with, in the order of the partners."""
    seats = {one.value: CaseSeat(one.value, "", one) for one in Seat}
    for one in uow.find(TeamSeat):
        body = desk.open_text(DIRECTORY, SEAT_BODY.name, one.sealed_body)
        seats[one.id] = CaseSeat(one.id, "", one.partner, one.number, body)
    return sorted(seats.values(), key=lambda one: (list(Seat).index(one.partner), one.number))


def seal_post(untrusted: str, desk: Desk) -> bytes | None:
    """A member's post as it is stored; raises Invalid ``post``."""
    post = check_cover_line(untrusted, "post", "the post")
    return desk.seal_text(DIRECTORY, POST, post) if post else None


def open_post(member: TeamMember, desk: Desk) -> str:
    """A member's post, or nothing."""
    return desk.open_text(DIRECTORY, POST, member.sealed_post)


def check_local_case(case: str, uow: UnitOfWork) -> None:
    """Raises Conflict ``national-review`` or ``case-destroyed``."""
    open_case_record(case, uow)
    if is_national(case, uow):
        raise Conflict("national-review", "A national review does not use the standing team.")


def adopt_team(case: str, *, by: str, uow: UnitOfWork, desk: Desk) -> None:
    """Replace the standing team and seats with this case's, but for those who only stand in.

    Whoever has left the team is not brought back by a role that they keep on the case.

    Raises Conflict ``text-held``, and as ``check_local_case`` and ``team.save_team``.
    """
    check_local_case(case, uow)
    named = [one for one in seats_of(case, uow, desk) if one.body]
    members = _list_case_team(case, uow, desk)
    texts = [(SEAT_BODY, one.id) for one in named]
    texts += [(SIGNATORY_POST, one.person) for one in members if one.sealed_post]
    # Another case's register would not find this case's names in them.
    if not all(text_checks.is_clear(typed, case, about, uow) for typed, about in texts):
        raise Conflict(
            "text-held",
            "A partner's post or organisation is being checked, or was held back. Try again in a "
            "minute, or change it under Who signs.",
        )
    leavers = team_leavers.find_leavers(uow)
    left = {one.place: one for one in uow.find(TeamMember) if one.id in leavers}
    members = [left.get(one.place, one) for one in members]
    deputies = [one for one in uow.find(TeamMember) if one.deputy_for]
    team.save_team([*members, *deputies], by=by, uow=uow, vault=desk.vault, clock=desk.clock)
    for old in uow.find(TeamSeat):
        uow.remove(TeamSeat, old.id)
    for seat in named:
        sealed = desk.seal_text(DIRECTORY, SEAT_BODY.name, seat.body)
        uow.add(TeamSeat(seat.value, seat.partner, seat.number, sealed))
    desk.vault.log(LogEntry(new_id("fact"), "team-adopted", case, {"actor": by}))


def remove_place(key: str, *, by: str, uow: UnitOfWork, desk: Desk) -> None:
    """Take off the team the member with this id, or the further seat with this code."""
    seats = [one.id for one in uow.find(TeamSeat) if one.id == key and one.number > 1]
    left = [one for one in uow.find(TeamMember) if one.id != key and one.seat not in seats]
    team.save_team(left, by=by, uow=uow, vault=desk.vault, clock=desk.clock)
    for seat in seats:
        uow.remove(TeamSeat, seat)
        facts = {"actor": by, "seat": seat}
        desk.vault.log(LogEntry(new_id("fact"), "team-seat-removed", "", facts))


def _list_case_team(case: str, uow: UnitOfWork, desk: Desk) -> list[TeamMember]:
    appointed = {one.person: one for one in serving(case, uow, desk) if not one.valid_until}
    posts = posts_of(list(appointed.values()), desk)
    found = []
    for held in directory.members_of(case, uow=uow):
        if held.role not in STAFF_ROLES or not uow.get(Person, held.person).active:
            continue
        member = TeamMember(new_id("team"), held.person, held.role)
        if held.role != Role.SIGNATORY:
            found += [] if uow.count(LeaveCover, id=held.id) else [member]
        elif one := appointed.get(held.person):
            post = seal_post(posts.get(held.person, ""), desk)
            found.append(
                replace(member, seat=one.seat_code, delegate=one.delegate, sealed_post=post)
            )
    return found
