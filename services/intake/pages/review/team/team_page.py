"""The standing team's page, and the two buttons that copy between it and a case."""

from collections.abc import Mapping
from dataclasses import replace
from datetime import date
from typing import Any

from flask import Blueprint, flash, redirect, render_template, request

from services.intake.front import Front, actor
from services.intake.pages.times import TypedWrongError, typed_day
from services.intake.people.handlers import colleagues, directory, team, team_leavers
from services.intake.people.pages.labels import ROLES
from services.intake.people.pages.members import check_who
from services.intake.people.team import TeamMember
from services.intake.review.handlers.team import roles as team_roles
from services.intake.review.handlers.team import standing_team
from shared.domain.access.policy import Action, Role
from shared.domain.errors import Conflict, Invalid, Refused
from shared.domain.ids import new_id
from shared.ports.unit_of_work import UnitOfWork
from shared.web.access.guard import guarded, may
from shared.web.pages.forms import Form

_ROLES = (Role.MANAGER.value, Role.REDACTION_OFFICER.value, Role.REDACTION_APPROVER.value)
_FIELDS = ("email", "name", "post", "place")
_WHY_LEFT = {
    team_leavers.Reason.SHUT_OUT: "Their account was deactivated.",
    team_leavers.Reason.ROLE_LOST: "An administrator took a role from them.",
    team_leavers.Reason.TAKEN_OFF: (
        "They were removed from a case, and have this role on no open case."
    ),
    team_leavers.Reason.COLLEAGUE_LEFT: "Their colleague has left the team.",
}


def add(pages: Blueprint, front: Front) -> None:
    """The standing team's routes."""

    @pages.get("/team")
    @guarded(Action.CASE_OPEN)
    def team_page() -> str:
        return _render_team(front, Form())

    @pages.post("/team")
    @guarded(Action.CASE_OPEN)
    def change_team() -> Any:
        return _change_team(front)

    @pages.post("/cases/<case>/team/adopt")
    @guarded(Action.CASE_MANAGE, target=front.of_case)
    def adopt_team(case: str) -> Any:
        _check_partnership_manager()
        with front.units() as uow:
            standing_team.adopt_team(case, by=actor(), uow=uow, desk=front.desk)
            uow.commit()
        flash("Your new cases will start with this team.", "success")
        return redirect("/team", 303)

    @pages.post("/cases/<case>/team/add")
    @guarded(Action.CASE_MANAGE, target=front.of_case)
    def add_team(case: str) -> Any:
        _check_partnership_manager()
        with front.units() as uow:
            standing_team.check_local_case(case, uow)
            shown = request.form.getlist("agree")
            team.agree_to_members(shown, by=actor(), uow=uow, vault=front.desk.vault)
            team_roles.staff_case(case, actor(), uow, front.desk)
            left_out = team.list_missing_members(case, uow)
            uow.commit()
        if left_out:
            flash("Some could not be added: they left the team, or a role or seat does not fit.")
            return redirect(f"/cases/{case}/people", 303)
        flash("The standing team is on this case.", "success")
        return redirect(f"/cases/{case}", 303)


def _check_partnership_manager() -> None:
    if not may(Action.CASE_OPEN):
        raise Refused("not-partnership-manager", "Only a partnership manager can do this.")


def _change_team(front: Front) -> Any:
    typed, desk = request.form.to_dict(), front.desk
    try:
        with front.units() as uow:
            if "remove" in typed:
                standing_team.remove_place(typed["remove"], by=actor(), uow=uow, desk=desk)
                said = "The team was changed. Open cases keep their people, except deputies."
            elif "agree" in typed:
                shown = request.form.getlist("agree")
                team.agree_to_members(shown, by=actor(), uow=uow, vault=desk.vault)
                said = "Your new cases will start with this team."
            else:
                said = _add_member(typed, uow, front)
            uow.commit()
    except TypedWrongError as error:
        return _render_team(front, Form({}, typed, {error.field: str(error)})), 422
    except (Invalid, Conflict) as error:
        field = error.code if error.code in _FIELDS else "person"
        return _render_team(front, Form({}, typed, {field: error.message})), 422
    team_roles.update_cover(front.units, desk)
    flash(said, "success")
    return redirect("/team", 303)


def _add_member(typed: Mapping[str, str], uow: UnitOfWork, front: Front) -> str:
    """Put somebody on the team, inviting them if they are new; returns what to tell the manager."""
    if unclear := check_who(typed):
        raise Invalid("person", unclear["person"])
    case, member = team.require_managed_case(actor(), uow), _read_place(typed, uow, front)
    known = typed.get("person") or colleagues.find_account(typed["email"], uow, front.people)
    ports: dict[str, Any] = {"by": actor(), "uow": uow, "desk": front.people}
    person = known or colleagues.invite_newcomer(
        case, typed.get("name", ""), typed["email"], member.role, **ports
    )
    directory.exists(person, uow=uow)
    if not directory.see_person(person, uow=uow, vault=front.desk.vault).active:
        raise Conflict("person-inactive", "This person's account is deactivated.")
    if person == member.deputy_for:
        raise Invalid("person", "Choose somebody else as their deputy")
    members = uow.find(TeamMember)
    post = next((one.sealed_post for one in members if one.person == person and one.seat), None)
    member = replace(member, person=person, sealed_post=member.sealed_post or post)
    team.save_team(
        [*members, member], by=actor(), uow=uow, vault=front.desk.vault, clock=front.desk.clock
    )
    return "The team was changed." + ("" if known else " We are emailing them a link.")


def _read_place(typed: Mapping[str, str], uow: UnitOfWork, front: Front) -> TeamMember:
    """The place that the form describes, with nobody in it yet."""
    place, (first, last) = typed.get("place", ""), _read_leave(typed, front.desk.today())
    post = standing_team.seal_post(typed.get("post", ""), front.desk)
    member = TeamMember(
        new_id("team"), "", place, sealed_post=post, leave_from=first, leave_until=last
    )
    for away in uow.find(TeamMember, deputy_for=""):
        if away.id == place:
            return replace(member, role=away.role, seat=away.seat, deputy_for=away.person)
    if last:
        raise Invalid("place", "Choose whose deputy they are, or leave the days of leave empty")
    if place in {one.value for one in standing_team.list_seats(uow, front.desk)}:
        return replace(member, role=Role.SIGNATORY.value, seat=place)
    if place not in _ROLES:
        raise Invalid("place", "Choose their role on the team")
    return member


def _read_leave(typed: Mapping[str, str], today: date) -> tuple[date | None, date | None]:
    first, last = typed_day(typed, "from"), typed_day(typed, "until")
    if not first and not last:
        return None, None
    if not last or last < max(first or today, today):
        raise TypedWrongError(
            "until", "The last day must not be before the first day, or in the past"
        )
    return first or today, last


def _render_team(front: Front, form: Form) -> str:
    desk, today = front.desk, front.desk.today()
    with front.units() as uow:
        members = uow.find(TeamMember, order_by="deputy_for")
        leavers = team_leavers.find_leavers(uow)
        present = [one for one in members if one.id not in leavers]
        seats = standing_team.list_seats(uow, desk)
        people = directory.see_some({one.person for one in members}, uow=uow, vault=desk.vault)
        known = colleagues.known_to(actor(), uow=uow, vault=desk.vault)
        named = {who for one in members for who in (one.person, one.added_by)}
        names = front.staff.person_names(named, uow)
        uncovered = {
            one.id: team_roles.group_uncovered_cases(one, uow, desk)
            for one in present
            if one.stands_in_on(today)
        }
    places = {one: dict(ROLES)[one] for one in _ROLES} | {one.value: one.called for one in seats}
    return render_template(
        "review/team.html",
        members=present,
        leavers=[(one, _WHY_LEFT[leavers[one.id]]) for one in members if one.id in leavers],
        waiting=[one for one in present if not one.has_agreement_of(actor())],
        people={one.id: one for one in people},
        names=names,
        posts={one.id: standing_team.open_post(one, desk) for one in members},
        places=places,
        further=[one.value for one in seats if one.number > 1],
        deputies=[
            (one.id, f"Deputy for {names[one.person]}: {places[one.seat or one.role]}")
            for one in present
            if not one.deputy_for
        ],
        uncovered=uncovered,
        choices=list({one.id: one.called for one in (*known, *people) if one.active}.items()),
        today=today,
        form=form,
        errors=form.errors,
        back="/cases",
    )
