"""The ways from a document's other pages to each relative's passages."""

from dataclasses import dataclass
from functools import partial

from flask import Blueprint, url_for

from services.redaction.domain.passages.selection_records import Selection, SelectionState
from services.redaction.domain.records import UNDER_REVIEW, Review, ReviewState
from services.redaction.handlers.approving.approved_selections import load_selections
from services.redaction.handlers.approving.board.work_queue import work_on
from services.redaction.handlers.documents.recipients.choices import CaseRecipients
from services.redaction.web.desk import Desk
from shared.domain.access.policy import Action, Target
from shared.domain.copies.audience import Audience
from shared.web.access.guard import identity, may


@dataclass(frozen=True, slots=True)
class RelativesLink:
    """Where one relative's passages stand, and what the present person can do about them."""

    label: str
    state: str
    action: str = ""
    address: str = ""


def add(pages: Blueprint, desk: Desk) -> None:
    """What the templates call."""
    pages.add_app_template_global(partial(_list_links, desk), "list_relatives_links")
    pages.add_app_template_global(partial(_is_unchosen, desk), "is_unchosen")


def _list_links(desk: Desk, review: Review) -> list[RelativesLink]:
    if review.state not in UNDER_REVIEW:
        return []
    family = desk.family(review.case)
    with desk.units() as uow:
        recipients = CaseRecipients(review.case, uow, document=review.id)
        offered = [
            relative for relative in family if recipients.is_offered(review.id, str(relative))
        ]
        chosen_for = recipients.list_chosen(review)
        offered.sort(key=lambda relative: str(relative) not in chosen_for)  # Recipients come first.
        selections = load_selections(review, offered, uow)
    return [_make_link(review, relative, chosen) for relative, chosen in selections.items()]


def _make_link(review: Review, relative: Audience, selection: Selection) -> RelativesLink:
    label, case = relative.label, Target(case=review.case)
    state = _describe_state(selection)
    if may(Action.REDACTION_DECIDE, case):
        address = url_for("redaction.choose_passages", document=review.id, audience=str(relative))
        return RelativesLink(label, state, "Choose passages", address)
    is_ready = selection.is_sent_on and review.state is ReviewState.SUBMITTED
    if is_ready and may(Action.REDACTION_APPROVE, case):
        address = url_for("redaction.check_passages", document=review.id, audience=str(relative))
        return RelativesLink(label, state, "Check the passages", address)
    return RelativesLink(label, state)


def _describe_state(selection: Selection) -> str:
    if selection.state is SelectionState.APPROVED:
        return "approved"
    if selection.state is SelectionState.SUBMITTED:
        return "chosen by an officer"
    if selection.sealed_note:
        return "sent back to the officer"
    return "an officer is choosing" if selection.officers else "no officer has chosen yet"


def _is_unchosen(desk: Desk, review: Review, audience: str) -> bool:
    """Return whether an audience is a relative for whom nobody has chosen passages of a record."""
    with desk.units() as uow:
        selections = load_selections(review, [Audience.parse(audience)], uow).values()
    return any(
        not chosen.officers and chosen.state is SelectionState.CHOOSING for chosen in selections
    )


def find_only_check(desk: Desk, document: str) -> str:
    """Return the address at which to check a relative's passages, if nothing else waits."""
    with desk.units() as uow:
        review = uow.get(Review, document)
        work = work_on(review, uow)
        selections = load_selections(review, map(Audience.parse, work.to_approve), uow)
    if not work.waits_for_approver or not may(Action.REDACTION_APPROVE, Target(case=review.case)):
        return ""
    chosen = [str(relative) for relative, selection in selections.items() if selection.officers]
    if (
        not chosen
        or len(chosen) < len(work.to_approve)
        or identity().actor in desk.authors(document)
    ):
        return ""
    return url_for("redaction.check_passages", document=document, audience=chosen[0])
