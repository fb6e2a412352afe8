"""A link to one request, for somebody at the agency who has no account."""

from collections.abc import Iterable
from typing import Any

from flask import Blueprint, Response, make_response, render_template

from services.intake.domain.requests.asking import AgencyRequest
from services.intake.front import Front, actor
from services.intake.handlers.requests import recipients
from services.intake.people.guest import Guest
from services.intake.people.handlers import directory, guest_codes
from services.intake.people.handlers.address_book import save_contact
from services.intake.people.pages import guests
from shared.domain.access.policy import Action
from shared.domain.errors import Conflict, Invalid
from shared.ports.unit_of_work import UnitOfWork
from shared.web.access.guard import guarded, may
from shared.web.pages.forms import Form


def add(pages: Blueprint, front: Front) -> None:
    """The manager's routes."""

    @pages.app_template_global()
    def find_untold(requests: Iterable[AgencyRequest]) -> list[str]:
        with front.units() as uow:
            return recipients.find_untold(list(requests), uow)

    @pages.get("/requests/<request_id>/link")
    @guarded(Action.REQUEST_ISSUE, target=front.of_request)
    def officer_link_page(request_id: str) -> str:
        return _page(front, request_id, Form())

    @pages.post("/requests/<request_id>/link")
    @guarded(Action.REQUEST_ISSUE, target=front.of_request)
    def officer_link_send(request_id: str) -> Response:
        who, typed = guests.typed_details()
        try:
            with front.units() as uow:
                asked = uow.get(AgencyRequest, request_id)
                made = recipients.send_link(
                    asked, who, by=actor(), uow=uow, desk=front.desk, people=front.people
                )
                if typed.get("keep") and who.email and may(Action.ADDRESS_BOOK_EDIT):
                    save_contact(asked.agency, who, by=actor(), uow=uow, desk=front.people)
                uow.commit()
        except (Invalid, Conflict) as error:
            field = "email" if error.code == "role-conflict" else error.code
            failed = Form({}, typed, {field: error.message})
            return make_response(_page(front, request_id, failed), 422)
        return guests.link_page(made, front.people, emailed=True)


def describe_recipients(front: Front, request: AgencyRequest, uow: UnitOfWork) -> dict[str, Any]:
    """What the manager is shown under "Who was told"."""
    found, desk = recipients.list_recipients([request], uow)[request.id], front.people
    people = directory.see_some([one.person for one in found], uow=uow, vault=desk.vault)
    return {
        "recipients": found,
        "people": {one.id: one for one in people},
        "nobody": bool(recipients.find_untold([request], uow)),
        "texted": {
            one.person for one in found if one.guest and guest_codes.gets_texts(one.guest, desk)
        },
        "texts": desk.texter is not None,
        "keeps": may(Action.ADDRESS_BOOK_EDIT),
        "now": desk.clock.now(),
    }


def _page(front: Front, request_id: str, form: Form) -> str:
    with front.units() as uow:
        agency = front.staff.agency_name(uow.get(AgencyRequest, request_id).agency, uow)
        present = uow.find(Guest, request=request_id, revoked_at=None)
        shown = guests.shown(present, uow, front.people)
    return render_template(
        "people/officer_new.html",
        agency=agency,
        guests=shown,
        texts=front.people.texter is not None,
        keeps=may(Action.ADDRESS_BOOK_EDIT),
        form=form,
        errors=form.errors,
        back=f"/requests/{request_id}",
    )
