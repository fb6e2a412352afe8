"""The page on which a manager chooses the names that a reviewer may know, and a reader agrees."""

from collections.abc import Mapping, Sequence
from typing import NamedTuple

from flask import Blueprint, flash, redirect, render_template, request, url_for
from werkzeug.wrappers import Response

from services.redaction.domain.case_table.terms import derive_id
from services.redaction.domain.records import CaseRegister
from services.redaction.domain.register.entries import Register
from services.redaction.handlers.approving.names_and_roles import name_lists
from services.redaction.handlers.approving.names_and_roles.name_lists import NameList
from services.redaction.handlers.approving.names_and_roles.name_offers import Offer
from services.redaction.handlers.rules.case_table.taken_words import open_index_key
from services.redaction.handlers.rules.name_changes import list_reviewers
from services.redaction.web.desk import Desk
from services.redaction.web.other_services import OtherServices
from shared.domain.access.policy import Action, Target
from shared.domain.errors import Conflict, Invalid, Refused
from shared.ports.page_facts import Returns
from shared.web.access.guard import get_case_target, guarded, identity, may

_PAGE = "/cases/<case>/reviewers/<reviewer>/names"
_Answer = Response | str | tuple[str, int]


class NameLink(NamedTuple):
    """The way to one reviewer's list. It ``waits`` if a second reader has yet to agree to it."""

    reviewer: str
    address: str
    waits: bool
    waits_for_me: bool


class _Subject(NamedTuple):
    """Whose list a request is about, and the register of her case."""

    record: CaseRegister
    register: Register
    reviewer: str
    reviewer_name: str
    doubted: Sequence[str]


class _Line(NamedTuple):
    """One person in the manager's form. ``field`` is named after the label, and not its place."""

    offer: Offer
    field: str
    is_ticked: bool
    name_key: str


def list_name_links(desk: Desk, case: str, returns: Returns | None) -> list[NameLink]:
    """Return a link for each appointed reviewer whose list the present person may open."""
    target = Target(case=case)
    if returns is None or not returns.reviewers or not may(Action.REVIEWER_NAMES_SEE, target):
        return []
    with desk.units() as uow:
        reviewers = set(list_reviewers(case, uow).values())
        waiting = name_lists.list_waiting_reviewers(case, uow)
    agrees = may(Action.REVIEWER_NAMES_AGREE, target)
    return [
        NameLink(
            reviewer=name,
            address=url_for("redaction.reviewer_names_page", case=case, reviewer=person),
            waits=person in waiting,
            waits_for_me=agrees and person in waiting,
        )
        for person, name in returns.reviewers.items()
        if person in reviewers and not returns.is_destroyed
    ]


def add(pages: Blueprint, desk: Desk, others: OtherServices) -> None:
    """Add the page and its two forms."""

    def open_subject(case: str, reviewer: str) -> _Subject:
        returns = others.find_returns(case)
        appointed = returns.reviewers
        if reviewer not in appointed:
            raise Conflict("names-not-offered", "Only an appointed reviewer can be given names.")
        open_index_key(case, desk.units, desk.vault)  # A case without documents has none yet.
        record, register = desk.register(case)
        return _Subject(record, register, reviewer, appointed[reviewer], returns.doubted_labels)

    @pages.get(_PAGE)
    @guarded(Action.REVIEWER_NAMES_SEE, get_case_target)
    def reviewer_names_page(case: str, reviewer: str) -> str:
        subject = open_subject(case, reviewer)
        return _render(subject, _load(desk, subject), {})

    @pages.post(_PAGE)
    @guarded(Action.REVIEWER_NAMES_CHOOSE, get_case_target)
    def choose_reviewer_names(case: str, reviewer: str) -> _Answer:
        return _choose(desk, open_subject(case, reviewer))

    @pages.post(f"{_PAGE}/agreement")
    @guarded(Action.REVIEWER_NAMES_AGREE, get_case_target)
    def agree_reviewer_names(case: str, reviewer: str) -> _Answer:
        return _agree(desk, open_subject(case, reviewer))


def _load(desk: Desk, subject: _Subject) -> NameList:
    with desk.units() as uow:
        return name_lists.load_name_list(
            subject.record.id, subject.reviewer, subject.register, subject.doubted, uow, desk.vault
        )


def _choose(desk: Desk, subject: _Subject) -> _Answer:
    """Save the manager's form, or show it again with the professionals ticked or with an error."""
    names, version = _load(desk, subject), request.form.get("version", "")
    lines = _read_lines(names)
    is_current = version == names.choice_version
    if is_current and request.form.get("do") == "professionals":
        return _render(subject, names, {}, [_tick_professional(line) for line in lines])
    errors = {
        line.field: f"Choose which name to show for {line.offer.label}"
        for line in lines
        if line.is_ticked and not line.name_key
    }
    if is_current and errors:
        return _render(subject, names, errors, lines), 422

    # A ticked person who is no longer offered has no line, and must get the form refused.
    name_keys = [request.form.get(field, "") for field in request.form.getlist("person")]
    try:
        with desk.units() as uow:
            name_lists.choose_names(
                names,
                name_keys,
                version=version,
                person=identity().actor,
                now=desk.clock.now(),
                uow=uow,
                vault=desk.vault,
            )
            waits = subject.reviewer in name_lists.list_waiting_reviewers(names.case, uow)
            uow.commit()
    except (Conflict, Invalid) as error:
        return _refuse(desk, subject, error)
    said = "The list is saved."
    flash(f"{said} Ask a second reader to agree to it." if waits else said, "success")
    page = url_for("redaction.reviewer_names_page", case=names.case, reviewer=subject.reviewer)
    return redirect(page, 303)


def _agree(desk: Desk, subject: _Subject) -> _Answer:
    names = _load(desk, subject)
    try:
        with desk.units() as uow:
            name_lists.agree_names(
                names,
                request.form.getlist("choice"),
                version=request.form.get("version", ""),
                person=identity().actor,
                uow=uow,
                vault=desk.vault,
            )
            uow.commit()
    except (Conflict, Refused) as error:
        return _refuse(desk, subject, error)
    flash(f"{subject.reviewer_name} can read only the names that you agreed to.", "success")
    return redirect(url_for("redaction.board_page", case=names.case), 303)


def _refuse(desk: Desk, subject: _Subject, error: Conflict | Invalid | Refused) -> tuple[str, int]:
    status = 409 if isinstance(error, Conflict) else 422
    return _render(subject, _load(desk, subject), {"": error.message}), status


def _name_field(offer: Offer) -> str:
    return f"name-{derive_id(offer.label)}"


def _list_saved_lines(names: NameList) -> list[_Line]:
    standing = names.standing
    lines = []
    for offer in names.offers:
        choice = standing.get(offer.label)
        name_key = choice.name_key if choice else _suggest_name(offer)
        lines.append(_Line(offer, _name_field(offer), choice is not None, name_key))
    return lines


def _suggest_name(offer: Offer) -> str:
    """Return the key of the name to start with. An entry may hold a former or an adoptive name."""
    if offer.is_registered and len(offer.names) > 1:
        return ""
    return next(iter(offer.names))


def _read_lines(names: NameList) -> list[_Line]:
    ticked = request.form.getlist("person")
    lines = []
    for offer in names.offers:
        field = _name_field(offer)
        lines.append(_Line(offer, field, field in ticked, request.form.get(field, "")))
    return lines


def _tick_professional(line: _Line) -> _Line:
    """Tick a professional, unless there is a warning that the manager has to weigh."""
    if line.offer.is_professional and not line.offer.withheld_for:
        return line._replace(is_ticked=True)
    return line


def _render(
    subject: _Subject, names: NameList, errors: Mapping[str, str], lines: list[_Line] | None = None
) -> str:
    target, standing = Target(case=names.case), names.standing
    chose_some = any(choice.chosen_by == identity().actor for choice in standing.values())
    chooses = may(Action.REVIEWER_NAMES_CHOOSE, target)
    # Somebody who holds both roles is the second reader of a colleague's list while it waits.
    agrees = may(Action.REVIEWER_NAMES_AGREE, target) and not (
        chooses and (chose_some or not names.waits)
    )
    return render_template(
        "redaction/reviewer_names.html",
        subject=subject,
        names=names,
        standing=standing,
        dropped=sorted({choice.label for choice in names.choices} - standing.keys()),
        lines=_list_saved_lines(names) if lines is None else lines,
        is_unsaved=lines is not None,
        agrees=agrees,
        errors=errors,
    )
