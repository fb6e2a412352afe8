"""A manager's pages about guests: inviting a relative, reading out a code, stopping a link."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from typing import Any

from flask import Blueprint, Response, flash, make_response, render_template, request

from services.intake.people.guest import Guest
from services.intake.people.handlers import access_sources, directory, guest_codes, guest_links
from services.intake.people.handlers.directory import PersonView
from services.intake.people.handlers.guest_links import Details, MadeLink
from services.intake.people.pages.guest_entry import MINUTES
from services.intake.people.pages.session import go
from services.intake.people.ports import Desk
from services.intake.people.records import Agency, CaseMembership
from services.intake.people.relatives import Advocate, EmailChoice
from shared.domain.access.one_time_codes import spaced
from shared.domain.access.policy import Action, Target
from shared.domain.copies.audience import Audience
from shared.domain.errors import Conflict, Invalid
from shared.ports.unit_of_work import UnitOfWork
from shared.web.access.guard import TargetOf, guarded, subject
from shared.web.pages.forms import Form

_GUEST = "/cases/<case>/guests/<guest>"


@dataclass(frozen=True, slots=True)
class ShownGuest:
    """A guest as their case's manager sees them; ``stands_for`` is a label or an agency's name."""

    guest: Guest
    person: PersonView
    stands_for: str
    lives: bool
    paused: bool = False
    """An advocate's link that would work if the relative had access."""

    @property
    def path(self) -> str:
        """The manager's page about them."""
        return f"/cases/{self.guest.case}/guests/{self.guest.id}"

    @property
    def state(self) -> tuple[str, str]:
        """Words and colour of their tag."""
        if self.paused:
            return "Paused", "grey"
        if not self.lives:
            return "Stopped" if self.guest.revoked_at else "Link expired", "grey"
        if self.guest.waits_since:
            return "Needs a code", "orange"
        return (
            ("Has signed in", "green") if self.guest.entered_at else ("Not signed in yet", "blue")
        )


def shown(guests: Sequence[Guest], uow: UnitOfWork, desk: Desk) -> list[ShownGuest]:
    """These guests by name."""
    by_id, now = {one.id: one for one in guests}, desk.clock.now()

    def stands_for(person: PersonView) -> str:
        if person.agency:
            return uow.get(Agency, person.agency).name
        label = Audience.parse(uow.get(CaseMembership, by_id[person.id].membership).audience).label
        return f"{label} (their advocate)" if uow.count(Advocate, id=person.id) else label

    def show(person: PersonView) -> ShownGuest:
        guest = by_id[person.id]
        lives = access_sources.compute_link_access(guest, uow).holds_at(now)
        return ShownGuest(guest, person, stands_for(person), lives, guest.lives(now) and not lives)

    return [show(one) for one in directory.see_some(by_id.keys(), uow=uow, vault=desk.vault)]


def case_of(args: Mapping[str, Any]) -> Target:
    """The case in the address; whether it exists shows in who holds a role on it."""
    return Target(case=args["case"])


def case_of_guest(desk: Desk) -> TargetOf:
    """The case of the guest in the address, when it is the case in the address."""

    def target(args: Mapping[str, Any]) -> Target:
        with desk.uow_factory() as uow:
            known = uow.count(Guest, id=args["guest"], case=args["case"])
            if not known or access_sources.is_destroyed(args["case"], uow):
                raise Invalid("guest-missing", "There is no such person on this case.")
        return Target(case=args["case"])

    return target


def typed_details() -> tuple[Details, dict[str, str]]:
    """The guest that the form describes, and all that was typed."""
    typed = {name: value.strip() for name, value in request.form.items()}
    return Details(*(typed.get(name, "") for name in ("name", "email", "mobile"))), typed


def link_page(made: MadeLink, desk: Desk, *, emailed: bool) -> Response:
    """The page that shows a link, this once; ``emailed`` says that a notice of it is on its way."""
    return _one(made.guest.id, desk, link=address_of(made), emailed=emailed)


def address_of(made: MadeLink) -> str:
    """The whole address of a link."""
    return request.host_url.rstrip("/") + made.path


def blueprint(desk: Desk) -> Blueprint:
    """The pages over the desk's ports."""
    pages = Blueprint("guests", __name__, template_folder="../templates")
    _add_relative(pages, desk)
    _add_guest(pages, desk)
    return pages


def _add_relative(pages: Blueprint, desk: Desk) -> None:
    def form_page(case: str, form: Form) -> str:
        with desk.uow_factory() as uow:
            labels = desk.labels(case, uow)
        return render_template(
            "people/relative_new.html",
            case=case,
            labels=[(label, label) for label in labels],
            texts=desk.texter is not None,
            form=form,
            errors=form.errors,
            back=f"/cases/{case}/people",
        )

    @pages.get("/cases/<case>/people/family")
    @guarded(Action.CASE_MANAGE, target=case_of)
    def relative_page(case: str) -> str:
        return form_page(case, Form(typed={"label": request.args.get("label", "")}))

    @pages.post("/cases/<case>/people/family")
    @guarded(Action.CASE_MANAGE, target=case_of)
    def relative_send(case: str) -> Response:
        who, typed = typed_details()
        try:
            with desk.uow_factory() as uow:
                made = guest_links.for_relative(
                    case, typed.get("label", ""), who, by=subject().person, uow=uow, desk=desk
                )
                uow.commit()
        except (Invalid, Conflict) as error:
            is_address_taken = error.code == "role-conflict"
            field = "email" if is_address_taken else error.code.removeprefix("audience-")
            return make_response(form_page(case, Form({}, typed, {field: error.message})), 422)
        return link_page(made, desk, emailed=False)


def _add_guest(pages: Blueprint, desk: Desk) -> None:
    known = case_of_guest(desk)

    @pages.get(_GUEST)
    @guarded(Action.CASE_MANAGE, target=known)
    def guest_page(case: str, guest: str) -> Response:  # noqa: ARG001 - checked by the guard
        return _one(guest, desk)

    @pages.post(f"{_GUEST}/code")
    @guarded(Action.CASE_MANAGE, target=known)
    def code_send(case: str, guest: str) -> Response:  # noqa: ARG001 - checked by the guard
        with desk.uow_factory() as uow:
            code = guest_codes.read_out(guest, by=subject().person, uow=uow, desk=desk)
            uow.commit()
        return _one(guest, desk, code=spaced(code))

    @pages.post(f"{_GUEST}/rung")
    @guarded(Action.CASE_MANAGE, target=known)
    def call_send(case: str, guest: str) -> Response:  # noqa: ARG001 - checked by the guard
        with desk.uow_factory() as uow:
            guest_codes.record_call(guest, by=subject().person, uow=uow, desk=desk)
            uow.commit()
        flash("The call is recorded.", "success")
        return go("/today")

    @pages.post(f"{_GUEST}/renew")
    @guarded(Action.CASE_MANAGE, target=known)
    def renew_send(case: str, guest: str) -> Response:  # noqa: ARG001 - checked by the guard
        with desk.uow_factory() as uow:
            made = guest_links.renew(guest, by=subject().person, uow=uow, desk=desk)
            uow.commit()
        return link_page(made, desk, emailed=True)

    @pages.post(f"{_GUEST}/revoke")
    @guarded(Action.CASE_MANAGE, target=known)
    def revoke_send(case: str, guest: str) -> Response:
        with desk.uow_factory() as uow:
            guest_links.revoke(guest, by=subject().person, uow=uow, desk=desk)
            uow.commit()
        flash("The link is stopped, and the person is signed out.", "success")
        return go(f"/cases/{case}/people")


def _one(guest_id: str, desk: Desk, **once: object) -> Response:
    with desk.uow_factory() as uow:
        [one] = shown([uow.get(Guest, guest_id)], uow, desk)
        refused = uow.count(EmailChoice, id=f"{one.guest.case}/{guest_id}", wanted=False)
        is_relative = not one.person.agency and not uow.count(Advocate, id=guest_id)
    page = render_template(
        "people/guest.html",
        one=one,
        is_relative=is_relative,
        emails=bool(one.person.email) and not refused,
        mobile=guest_links.mobile_of(one.guest, desk.vault),
        texts=guest_codes.gets_texts(one.guest, desk),
        minutes=MINUTES,
        back=f"/cases/{one.guest.case}/people",
        **once,
    )
    return make_response(page)
