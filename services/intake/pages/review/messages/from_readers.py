"""The page on which a reader writes to the partnership and finds the answers."""

from typing import Any

from flask import Blueprint, flash, redirect, render_template, request

from services.intake.domain.case_records import WrongFields
from services.intake.domain.cases import Case
from services.intake.front import Front
from services.intake.handlers import text_checks
from services.intake.handlers.case_records import holding, values_of
from services.intake.people.handlers.directory import members_of
from services.intake.review.handlers.messages import from_readers as messages
from services.intake.review.handlers.messages.agency_questions import find_progress
from services.intake.review.kinds.contact import CONTACT
from shared.domain.access.policy import Action, Role
from shared.domain.typed_text import FAMILY_TELEPHONE
from shared.ports.unit_of_work import UnitOfWork
from shared.web.access.guard import guarded, subject
from shared.web.pages.forms import Form

_HERE = "/cases/<case>/messages"


def add(pages: Blueprint, front: Front) -> None:
    """The reader's routes. ``?document=…&page=…`` says what a message is about.

    With ``passage`` in place of ``page``, it is a question for that document's agency.
    """
    readers = guarded(Action.MESSAGE_SEND, target=front.of_case)

    @pages.get("/messages")
    @guarded(Action.OWN_BUNDLES)
    def own_messages() -> Any:
        with front.units() as uow:
            cases = uow.find(Case, id=messages.cases_of(subject(), uow), order_by="reference")
        if len(cases) == 1:
            return redirect(f"/cases/{cases[0].id}/messages", 303)
        return render_template("review/message_cases.html", cases=cases)

    @pages.get(_HERE)
    @readers
    def messages_page(case: str) -> str:
        return _page(front, case, Form())

    @pages.post(_HERE)
    @readers
    def send_message(case: str) -> Any:
        typed, passage = request.form.get("message", ""), request.args.get("passage", "")
        try:
            with front.units() as uow:
                sender = messages.sender_of(case, subject(), uow)
                messages.send(sender, typed, *_place(), uow=uow, desk=front.desk, passage=passage)
                uow.commit()
        except WrongFields as error:
            return _page(front, case, Form({}, {"message": typed}, error.errors)), 422
        flash("Your message was sent. The answer will be on this page.", "success")
        return redirect(request.path, 303)


def _place() -> tuple[str, int]:
    return request.args.get("document", ""), request.args.get("page", 0, int)


def contact_of(front: Front, case: str, uow: UnitOfWork) -> tuple[str, str]:
    """The name of the case's first manager, and the number for relatives; either may be empty."""
    managers = front.staff.managers(case, uow)
    held = [one for one in members_of(case, uow=uow, role=Role.MANAGER) if one.person in managers]
    first = [one.person for one in sorted(held, key=lambda one: one.id)[:1]]
    numbers = values_of(holding(CONTACT.name, case, uow), front.desk)
    name = next(iter(front.staff.person_names(first, uow).values()), "")
    shown = numbers and text_checks.is_clear(FAMILY_TELEPHONE, case, case, uow)
    return name, numbers[-1]["telephone"] if shown else ""


def _page(front: Front, case: str, form: Form) -> str:
    with front.units() as uow:
        sender = messages.sender_of(case, subject(), uow)
        about = messages.place_called(sender, *_place(), uow)
        if passage := request.args.get("passage", ""):
            cited = messages.open_own_passage(sender, _place()[0], passage, uow, front.desk)
            about = cited.citation
        sent = messages.own_messages(sender, uow=uow, desk=front.desk)
        progress = find_progress([one.message for one in sent], uow)
        contact, telephone = contact_of(front, case, uow)
        reference = uow.get(Case, case).reference
    return render_template(
        "review/messages.html",
        reference=reference,
        about=about,
        sent=sent,
        for_agency=bool(passage),
        progress=progress,
        contact=contact,
        telephone=telephone,
        form=form,
        errors=form.errors,
        back="/deliveries/packs" if sender.audience == "PANEL" else "/library/",
    )
