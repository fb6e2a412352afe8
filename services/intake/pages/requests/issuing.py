"""Asking agencies: one letter to many; another date for one, or other people to search for."""

from collections.abc import Mapping, Sequence
from dataclasses import asdict
from typing import Any

from flask import Blueprint, flash, redirect, render_template, request

from services.intake.domain.register_people import RegisteredPerson
from services.intake.domain.requests.asking import (
    LEGAL_BASIS,
    AgencyRequest,
    RequestState,
    ReturnType,
)
from services.intake.domain.requests.letter_names import Passage, mark_names, use_labels
from services.intake.front import Front, actor
from services.intake.handlers.deadlines import return_clock
from services.intake.handlers.documents.listing import shown_uploads
from services.intake.handlers.doubted_children import list_doubted_labels
from services.intake.handlers.register_people import people_of
from services.intake.handlers.requests import agency_forms, recipients
from services.intake.handlers.requests import asking as requests
from services.intake.handlers.requests.details import Details, details_of
from services.intake.handlers.requests.return_dates import (
    ReturnDates,
    check_return_date,
    find_return_dates,
)
from services.intake.pages.times import PARTS, TypedWrongError, needed_day, typed_day
from services.intake.people.handlers import address_book, directory
from services.intake.review.handlers.start.case_details import load_case_details
from services.intake.review.handlers.start.notification_pack import answers
from services.intake.words import role_called
from shared.domain.access.policy import Action
from shared.domain.calendar import in_words
from shared.domain.errors import Conflict, Invalid
from shared.ports.unit_of_work import UnitOfWork
from shared.ports.vault import Actor
from shared.web.access.guard import guarded, may
from shared.web.pages.forms import Form

RETURNS = tuple((kind.value, kind.called) for kind in ReturnType)
_NOBODY = "Nobody there will be told until you give a name and address, on the next page."
_LETTER = "Please search your records for the people in this request, and send what you hold."
_NAMED = "The letter names somebody on the register. Use a label, or choose to send it as it is"
_LISTS = ("agencies", "return_types", "people", "forms", "contacts")
_FIELDS = {
    "asked": "asked",
    "return-types": "return_types",
    "period-order": "from",
    "due-past": "due_on",
    "due-far": "due_on",
    "request-people": "people",
    "request-contact": "contact",
    "request-forms": "forms",
}


def add(pages: Blueprint, front: Front) -> None:
    """The routes of issuing and extending."""

    @pages.get("/cases/<case>/requests/new")
    @guarded(Action.REQUEST_ISSUE, target=front.of_case)
    def issue_form(case: str) -> str:
        return _form(front, case)

    @pages.post("/cases/<case>/requests/new")
    @guarded(Action.REQUEST_ISSUE, target=front.of_case)
    def issue(case: str) -> Any:
        return _issue(front, case)

    @pages.get("/requests/<request_id>/details")
    @guarded(Action.REQUEST_ISSUE, target=front.of_request)
    def details_form(request_id: str) -> str:
        return _details_form(front, request_id)

    @pages.post("/requests/<request_id>/details")
    @guarded(Action.REQUEST_ISSUE, target=front.of_request)
    def change_details(request_id: str) -> Any:
        return _change_details(front, request_id)

    @pages.get("/requests/<request_id>/extension")
    @guarded(Action.REQUEST_ISSUE, target=front.of_request)
    def extension_form(request_id: str) -> str:
        return _extension(front, request_id, Form())

    @pages.post("/requests/<request_id>/extension")
    @guarded(Action.REQUEST_ISSUE, target=front.of_request)
    def extend(request_id: str) -> Any:
        return _extend(front, request_id)

    @pages.post("/requests/<request_id>/cancel")
    @guarded(Action.REQUEST_ISSUE, target=front.of_request)
    def take_back(request_id: str) -> Any:
        with front.units() as uow:
            case = uow.get(AgencyRequest, request_id).case
            requests.cancel_request(request_id, by=actor(), uow=uow, desk=front.desk)
            uow.commit()
        flash("The request was withdrawn. The agency is told by email.", "success")
        return redirect(f"/cases/{case}", 303)


def _typed() -> dict[str, Any]:
    return {**request.form.to_dict(), **{name: request.form.getlist(name) for name in _LISTS}}


def _details(typed: Mapping[str, Any]) -> Details:
    return Details(tuple(typed["people"]), typed.get("contact", ""), tuple(typed["forms"]))


def _missing_details(given: Details) -> dict[str, str]:
    missing = {} if given.people else {"people": "Choose who the request is about"}
    if not given.contact.strip():
        missing["contact"] = "Enter who the agency can contact"
    return missing


def _issue(front: Front, case: str) -> Any:
    typed = _typed()
    missing = {} if typed["agencies"] else {"agencies": "Choose at least one agency"}
    if "contact" in typed:  # a form without this field names the people in its letter
        missing |= _missing_details(_details(typed))
    if not typed.get("asked", "").strip():
        missing["asked"] = "Enter what the agency is asked for"
    marked = _check_names(front, case, typed) if "contact" in typed else []
    if marked and not typed.get("keep_names"):
        missing["asked"] = _NAMED
    if missing or typed.get("use_labels"):  # the writer reads the new wording before it goes
        return _form(front, case, Form({}, typed, missing), marked), 422 if missing else 200
    try:
        ask = requests.Ask(
            typed.get("asked", ""),
            tuple(kind for kind in ReturnType if kind.value in typed["return_types"]),
            typed_day(typed, "from"),
            typed_day(typed, "to"),
            _details(typed),
            typed_day(typed, "due_on"),
        )
        with front.units() as uow:
            _warn_if_late(typed, "due_on", find_return_dates(case, uow, front.desk), front)
            made = requests.issue_requests(
                case, typed["agencies"], ask, by=actor(), uow=uow, desk=front.desk
            )
            recipients.send_contact_links(
                made, typed["contacts"], uow=uow, desk=front.desk, people=front.people
            )
            untold = recipients.find_untold(made, uow)
            uow.commit()
    except TypedWrongError as error:
        return _form(front, case, Form({}, typed, {error.field: str(error)}), marked), 422
    except (Invalid, Conflict) as error:
        wrong = {_FIELDS.get(error.code, "agencies"): error.message}
        return _form(front, case, Form({}, typed, wrong), marked), 422
    return _report_asked(case, len(made) - len(untold), untold)


def _warn_if_late(typed: dict[str, Any], field: str, dates: ReturnDates, front: Front) -> None:
    """Raise TypedWrongError for a day that misses the rapid review, until she has kept that day.

    The form then has ``late_date``, and offers to keep it.
    """
    day = typed_day(typed, field)
    if day is None or dates.review_due_on is None or not dates.is_too_late(day):
        return
    check_return_date(day, front.desk.today(), "due")  # An absurd day cannot be kept.
    typed["late_date"] = day.isoformat()
    if typed.get("keep_date") != typed["late_date"]:
        due = in_words(dates.review_due_on)
        raise TypedWrongError(
            field, f"The rapid review is due on {due}. Enter an earlier date, or keep this one"
        )


def _report_asked(case: str, told: int, untold: Sequence[str]) -> Any:
    """Go on to the case, or to the first request that needs somebody to be told."""
    asked = f"{told} {'agency was' if told == 1 else 'agencies were'} asked."
    if not untold:
        flash(asked, "success")
        return redirect(f"/cases/{case}", 303)
    where = f"{len(untold)} agencies. This is the first" if untold[1:] else "this agency"
    flash(f"{asked if told else ''} Nobody has been told at {where}.".strip())
    return redirect(f"/requests/{untold[0]}", 303)


def _check_names(front: Front, case: str, typed: dict[str, Any]) -> list[Passage]:
    """Put labels into the typed letter if asked to; returns it marked if it still has names."""
    with front.units() as uow:
        people = people_of(case, Actor(actor(), "choose-people"), uow=uow, desk=front.desk)
    if typed.get("use_labels"):
        typed["asked"] = use_labels(mark_names(typed.get("asked", ""), people))
    marked = mark_names(typed.get("asked", ""), people)
    return marked if any(one.labels for one in marked) else []


def _offer_agencies(front: Front, case: str, uow: UnitOfWork) -> dict[str, Any]:
    """The agencies that can be asked, each with who would be told, and those contacts' ids."""
    waiting = uow.find(AgencyRequest, case=case, state=RequestState.OPEN, question="")
    asked = {one.agency for one in waiting}
    offered = [one for one in directory.agencies(uow=uow) if one.active and one.id not in asked]
    book = address_book.list_contacts([one.id for one in offered], uow, front.people)
    contacts = [one for some in book.values() for one in some if one.needs_link]
    names = front.staff.person_names({one.record.saved_by for one in contacts}, uow)
    hints = {
        one: ["Its records officers are emailed."] for one in directory.staffed_agencies(uow=uow)
    }
    for one in contacts:
        who, by = one.who, one.record.saved_by
        texted = who.mobile and front.people.texter
        code = f"code by text to {who.mobile}" if texted else "you read out the code"
        saved = "" if by == actor() else f" Contact saved by {names[by]}."
        hints.setdefault(one.record.agency, []).append(
            f"Link to {who.name}, {who.email}; {code}.{saved}"
        )
    offered.sort(key=lambda one: not one.usual)
    return {
        "agencies": [(one.id, one.name, " ".join(hints.get(one.id, [_NOBODY]))) for one in offered],
        "contacts": [one.record.id for one in contacts],
    }


def _form(front: Front, case: str, form: Form | None = None, marked: Sequence[Passage] = ()) -> str:
    with front.units() as uow:
        people = _people(front, case, uow)
        choices = _choices(front, case, people, uow) | _offer_agencies(front, case, uow)
        dates = find_return_dates(case, uow, front.desk)
        proposed = {f"due_on-{part}": str(getattr(dates.proposed, part)) for part in PARTS}
        form = form or Form(typed=_first_answers(front, case, people, uow) | proposed)
        known = load_case_details(case, uow=uow, desk=front.desk)
    return render_template(
        "intake/issue.html",
        **choices,
        known=known,
        marked=marked,
        edits_book=may(Action.ADDRESS_BOOK_EDIT),
        returns=RETURNS,
        review_due_on=dates.review_due_on,
        legal_basis=LEGAL_BASIS,
        form=form,
        errors=form.errors,
        back=f"/cases/{case}",
    )


def _first_answers(
    front: Front, case: str, people: Sequence[RegisteredPerson], uow: UnitOfWork
) -> dict[str, Any]:
    """At first the usual agencies; the children, every form, and the last contact or the asker."""
    last = uow.find(
        AgencyRequest, case=case, question="", order_by="issued_at", descending=True, limit=1
    )
    contact = details_of(last[0], uow, front.desk).contact if last else ""
    return {
        "agencies": [] if last else [one.id for one in directory.agencies(uow=uow) if one.usual],
        "asked": _LETTER,
        "return_types": [ReturnType.SUMMARY.value, ReturnType.RECORDS.value],
        "people": [one.label for one in people if one.role == "child"],
        "contact": contact or _offer_contact(front, case, uow),
        "forms": [one.id for one in agency_forms.accepted_forms(case, uow)],
    }


def _offer_contact(front: Front, case: str, uow: UnitOfWork) -> str:
    """The asker's name, with their telephone number if the notification has it."""
    name = front.staff.person_names([actor()], uow)[actor()]
    notifier = answers("notifier", case, uow, front.desk)
    phone = notifier.get("phone") if notifier.get("name") == name else ""
    return f"{name}, {phone}" if phone else name


def _people(front: Front, case: str, uow: UnitOfWork) -> tuple[RegisteredPerson, ...]:
    people = people_of(case, Actor(actor(), "choose-people"), uow=uow, desk=front.desk)
    doubted = list_doubted_labels(case, uow, front.desk)
    return tuple(person for person in people if person.label not in doubted)


def _choices(
    front: Front, case: str, people: Sequence[RegisteredPerson], uow: UnitOfWork
) -> dict[str, Any]:
    forms = shown_uploads(agency_forms.accepted_forms(case, uow), front.desk)
    return {
        "case": case,
        "people": [(one.label, one.label, _who(one)) for one in people],
        "forms": [(one.upload.id, one.name) for one in forms],
    }


def _who(person: RegisteredPerson) -> str:
    name = person.names[0] if person.names else "No name yet"
    return ", ".join(filter(None, (name, role_called(person.role))))


def _details_form(front: Front, request_id: str, form: Form | None = None) -> str:
    with front.units() as uow:
        found = requests.open_request(request_id, uow)
        form = form or Form(typed=asdict(details_of(found, uow, front.desk)))
        return render_template(
            "intake/details.html",
            **_choices(front, found.case, _people(front, found.case, uow), uow),
            agency=front.staff.agency_name(found.agency, uow),
            form=form,
            errors=form.errors,
            back=f"/requests/{request_id}",
        )


def _change_details(front: Front, request_id: str) -> Any:
    typed = _typed()
    given = _details(typed)
    if missing := _missing_details(given):
        return _details_form(front, request_id, Form({}, typed, missing)), 422
    try:
        with front.units() as uow:
            requests.change_details(request_id, given, by=actor(), uow=uow, desk=front.desk)
            uow.commit()
    except Invalid as error:
        wrong = {_FIELDS.get(error.code, "people"): error.message}
        return _details_form(front, request_id, Form({}, typed, wrong)), 422
    flash("The request was changed. The agency is told by email.", "success")
    return redirect(f"/requests/{request_id}", 303)


def _extend(front: Front, request_id: str) -> Any:
    typed = request.form.to_dict()
    try:
        until = needed_day(typed, "until")
        with front.units() as uow:
            case = uow.get(AgencyRequest, request_id).case
            _warn_if_late(typed, "until", find_return_dates(case, uow, front.desk), front)
            made = requests.extend_request(
                request_id, until, typed.get("reason", ""), by=actor(), uow=uow, desk=front.desk
            )
            uow.commit()
    except TypedWrongError as error:
        return _extension(front, request_id, Form({}, typed, {error.field: str(error)})), 422
    except Invalid as error:
        field = "reason" if error.code == "reason-required" else "until"
        return _extension(front, request_id, Form({}, typed, {field: error.message})), 422
    flash(f"The date is now {in_words(until)}. The agency is told by email.", "success")
    return redirect(f"/cases/{made.case}", 303)


def _extension(front: Front, request_id: str, form: Form) -> str:
    with front.units() as uow:
        found = uow.get(AgencyRequest, request_id)
        agency = front.staff.agency_name(found.agency, uow)
        due = return_clock(found, front.desk.today(), front.desk.calendar(uow)).due
        dates = find_return_dates(found.case, uow, front.desk)
    return render_template(
        "intake/extension.html",
        due=due,
        review_due_on=dates.review_due_on,
        agency=agency,
        form=form,
        errors=form.errors,
        back=f"/cases/{found.case}",
    )
