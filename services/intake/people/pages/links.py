"""Changes to accounts, and the page on which a second person agrees to a link or stops it."""

from collections.abc import Mapping
from typing import Any, cast

from flask import Blueprint, Response, flash, make_response, redirect, render_template
from marshmallow import Schema

from services.intake.people import domain
from services.intake.people.handlers import directory
from services.intake.people.handlers.account_changes import agreements, changes, links
from services.intake.people.handlers.account_changes.overview import SHOWN_FOR, overview
from services.intake.people.handlers.signing_in import sign_in
from services.intake.people.pages.labels import CHANGES, ROLES
from services.intake.people.pages.secret_fields import make_secret_field
from services.intake.people.ports import Desk
from services.intake.people.records import CaseMembership, Invitation, Person
from services.intake.people.team import TeamMember
from shared.domain.access.policy import Action, Target
from shared.domain.errors import Conflict, Invalid, Refused
from shared.ports.retry import commit_with_retry
from shared.ports.unit_of_work import UnitOfWork
from shared.web.access.guard import TargetOf, guarded, subject
from shared.web.pages.forms import Form, read_form

CHANGES_PAGE = "/account/changes"


class _Agreement(Schema):
    code = make_secret_field("Enter the code", 40)


def blueprint(desk: Desk) -> Blueprint:
    """The pages over the desk's ports."""
    pages = Blueprint("links", __name__, template_folder="../templates")
    _add_changes(pages, desk)
    _add_link(pages, desk)
    return pages


def _add_changes(pages: Blueprint, desk: Desk) -> None:
    @pages.get(CHANGES_PAGE)
    @guarded(Action.OWN_ACCOUNT)
    def changes_page() -> str:
        with desk.uow_factory() as uow:
            seen = overview(subject().person, now=desk.clock.now(), uow=uow)
            about = [*seen.own, *(one.link for one in seen.links)]
            people = {who for one in about for who in (one.person, one.made_by)}
            people |= {who for one in seen.changes for who in (one.person, one.made_by)}
            names = _names(people, uow, desk)
        return render_template(
            "people/changes.html",
            seen=seen,
            names=names,
            words=CHANGES,
            days=SHOWN_FOR.days,
            back="/account",
        )

    @pages.post("/account/link/stop")
    @guarded(Action.OWN_ACCOUNT)
    def stop_own() -> Response:
        return _stop(desk, person=subject().person)


def _add_link(pages: Blueprint, desk: Desk) -> None:
    known = _case_of_link(desk)

    @pages.get("/cases/<case>/links/<link>")
    @guarded(Action.LINK_AGREE, target=known)
    def link_page(case: str, link: str) -> str:
        return _page(desk, case, link, Form())

    @pages.post("/cases/<case>/links/<link>/agree")
    @guarded(Action.LINK_AGREE, target=known)
    def agree_send(case: str, link: str) -> Response:
        form, me = read_form(_Agreement()), subject().person
        if not form.ok:
            return make_response(_page(desk, case, link, form), 422)
        try:
            sign_in.confirm_presence(
                me,
                form.values["code"],
                uow_factory=desk.uow_factory,
                vault=desk.vault,
                key=desk.key,
                clock=desk.clock,
            )
        except Refused as error:
            failed = Form({}, {}, {"code": error.message})
            return make_response(_page(desk, case, link, failed), 422)
        uow = desk.uow_factory()

        def agree() -> bool:
            found = _living(link, uow, desk)
            agreements.agree(found, by=me, uow=uow, vault=desk.vault, clock=desk.clock)
            return bool(agreements.waiting(found, desk.clock.now(), uow))

        waits = commit_with_retry(agree, uow)  # the code is used up
        then = (
            "The link still needs agreement for another case." if waits else "The link works now."
        )
        flash(f"You have agreed. {then}", "success")
        return cast(Response, redirect(CHANGES_PAGE, 303))

    @pages.post("/cases/<case>/links/<link>/stop")
    @guarded(Action.LINK_AGREE, target=known)
    def stop_send(case: str, link: str) -> Response:  # noqa: ARG001 - checked by the guard
        return _stop(desk, id=link)


def _case_of_link(desk: Desk) -> TargetOf:
    def target(args: Mapping[str, Any]) -> Target:
        with desk.uow_factory() as uow:
            person = uow.get(Person, uow.get(Invitation, args["link"]).person)
            cases = changes.cases_of(person, desk.clock.now(), uow)
        if args["case"] not in cases:
            raise Invalid("invitation-missing", "There is no such link on this case.")
        return Target(case=args["case"])

    return target


def _living(link: str, uow: UnitOfWork, desk: Desk) -> Invitation:
    found = links.living(desk.clock.now(), uow, id=link)
    if not found:
        raise Conflict("link-over", "This link was used, stopped or replaced, or has expired.")
    return found[0]


def _stop(desk: Desk, **which: str) -> Response:
    with desk.uow_factory() as uow:
        links.stop(desk.clock.now(), uow, desk.vault, by=subject().person, **which)
        uow.commit()
    flash("The link cannot be used any more.", "success")
    return cast(Response, redirect(CHANGES_PAGE, 303))


def _page(desk: Desk, case: str, link: str, form: Form) -> str:
    now = desk.clock.now()
    with desk.uow_factory() as uow:
        found = _living(link, uow, desk)
        person = directory.see_person(found.person, uow=uow, vault=desk.vault)
        held = uow.find(CaseMembership, case=case, person=person.id, revoked_at=None)
        asked = agreements.waiting(found, now, uow).get(case)
        on_team = uow.count(TeamMember, person=person.id) > 0
        lately = changes.since(now - SHOWN_FOR, [person.id], uow)
        names = _names({found.made_by, *(asked or ())}, uow, desk)
    return render_template(
        "people/link.html",
        case=case,
        link=found,
        made_at=found.expires_at - domain.INVITATION_LIFE,
        person=person,
        roles=[one.role for one in held],
        role_names=dict(ROLES),
        on_team=on_team,
        asked=asked,
        mine=subject().person in (asked or ()),
        lately={one.change.value for one in lately},
        days=SHOWN_FOR.days,
        names=names,
        form=form,
        errors=form.errors,
        back=CHANGES_PAGE,
    )


def _names(people: set[str], uow: UnitOfWork, desk: Desk) -> dict[str, str]:
    names = directory.names_of(people, uow=uow, vault=desk.vault)
    return {**names, domain.OPERATOR: "The person who runs Lockgate"}
