"""A link to one request, for somebody at the agency who has no account."""

from __future__ import annotations

from flask import Blueprint, Response, make_response, render_template

from services.intake.domain.requests import AgencyRequest
from services.intake.front import Front, actor
from services.intake.people.guest import Guest
from services.intake.people.handlers import guest_links
from services.intake.people.pages import guests
from shared.domain.errors import Invalid
from shared.domain.policy import Action
from shared.web.forms import Form
from shared.web.guard import guarded


def add(pages: Blueprint, front: Front) -> None:
    """The manager's routes."""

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
                made = guest_links.for_officer(asked, who, by=actor(), uow=uow, desk=front.people)
                uow.commit()
        except Invalid as error:
            failed = Form({}, typed, {error.code: error.message})
            return make_response(_page(front, request_id, failed), 422)
        return guests.link_page(made, front.people, emailed=True)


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
        form=form,
        errors=form.errors,
        back=f"/requests/{request_id}",
    )
