"""The second reader's page: read a document as any recipient, then approve it or send it back.

All of it is one form, so that choosing another recipient or part loses no tick, answer or note.
Its script sends the same form with the header ``X-In-Place`` and shows the answer without a load.
"""

import unicodedata
from collections.abc import Callable
from contextlib import suppress
from functools import cache
from typing import Any

from flask import Blueprint, flash, redirect, render_template, request, url_for
from werkzeug.wrappers import Response as Redirect

from services.redaction.domain.papers.authorship import PARTNERSHIP
from services.redaction.domain.reading.model import Reading
from services.redaction.domain.records import UNDER_REVIEW, Review, ReviewState
from services.redaction.domain.second_reading.records import NamedPlace
from services.redaction.handlers.approving import approvals, second_reading
from services.redaction.handlers.approving.approved_selections import load_selections
from services.redaction.handlers.approving.questions.clearance import Clearance
from services.redaction.handlers.approving.second_reading import Change, Copies
from services.redaction.handlers.deciding.marks.page_views import unseen
from services.redaction.handlers.documents.papers.own_papers import is_paper
from services.redaction.handlers.documents.recipients.choices import list_chosen
from services.redaction.readers.base.warnings import WARNINGS
from services.redaction.web.desk import Desk, Sight
from services.redaction.web.named import (
    KINDS_OF_FINDING,
    audience_named,
    documents_named,
    files_named,
    recipients_of,
)
from services.redaction.web.queue_page import next_document, state_of
from services.redaction.web.relatives_links import find_only_check
from services.redaction.web.second_reading import question_cards, release, sides
from services.redaction.web.undone import list_undone
from shared.domain.access.policy import Action, Target
from shared.domain.copies.audience import Audience
from shared.domain.errors import Conflict, Invalid, Refused
from shared.reader.screens import number_in
from shared.web.access.guard import guarded, identity, may
from shared.web.pages.forms import Form

_LOOK_FIRST = frozenset({"risks-unanswered", "near-copy-differs"})
_READ_FIRST = frozenset({"copy-unread", "secrets-unread"})
_IN_PLACE = "X-In-Place"

Answer = Redirect | tuple[str, int]


def add(pages: Blueprint, desk: Desk) -> None:
    """The page and what its form is sent to."""

    @pages.route("/documents/<document>/approval", methods=["GET", "POST"])
    @guarded(Action.REDACTION_SEE, desk.find_target)
    def approval_page(document: str) -> Answer:
        if "shown" in request.form and may(
            Action.REDACTION_APPROVE, desk.document_target(document)
        ):
            # Whoever cannot approve it as it was shown may still read on; the pages stay new.
            with suppress(Conflict, Refused):
                _record_shown(desk, document)
        is_plain_visit = request.method == "GET" and not request.args
        if is_plain_visit and (address := find_only_check(desk, document)):
            return redirect(address, 204 if _IN_PLACE in request.headers else 303)
        return _page(desk, document)

    @pages.post("/documents/<document>/answers")
    @guarded(Action.REDACTION_APPROVE, desk.find_target)
    def save_second_reading(document: str) -> Answer:
        audiences = [Audience.parse(text) for text in request.form.getlist("audience")]
        return _answer(desk, document, audiences, then_approve=False)

    @pages.post("/documents/<document>/approve")
    @guarded(Action.REDACTION_APPROVE, desk.find_target)
    def approve(document: str) -> Answer:
        audiences = [Audience.parse(text) for text in request.form.getlist("audience")]
        if not audiences:
            return _page(desk, document, {"audience": "Choose at least one recipient"}, 422)
        if "seen" in request.form:
            return _answer(desk, document, audiences, then_approve=True)
        return _approve_only(desk, document, audiences)

    @pages.post("/documents/<document>/send-back")
    @guarded(Action.REDACTION_SEE, desk.find_target)
    def send_back(document: str) -> Answer:
        return _send_back(desk, document)


def _send_back(desk: Desk, document: str) -> Answer:
    """The page asks for a note; a form without ``seen`` may leave it out."""
    note, here = request.form.get("note", "").strip(), "seen" in request.form
    if here and not note:
        return _page(desk, document, {"note": "Say what the officer should change"}, 422)
    try:
        with desk.units() as uow:
            approvals.send_back_with_note(
                document, note.replace("\r\n", "\n"), person=identity().actor, uow=uow,
                vault=desk.vault, clock=desk.clock, places=_read_places(),
            )  # fmt: skip
            uow.commit()
    except Invalid as error:
        return _page(desk, document, {"note": error.message}, 422)
    except Conflict as error:
        return _page(desk, document, {"": error.message}, 409)
    if here:
        return lead_on(desk, document, "was sent back with your note.")
    flash("The document is open for decisions again.", "success")
    return redirect(url_for("redaction.document_page", document=document), 303)


def _read_places() -> list[NamedPlace]:
    """The form's places, each ``item:start:end:page``. Raises Invalid ``place-missing``."""
    try:
        return [
            NamedPlace(item, int(start), int(end), int(page))
            for item, start, end, page in (one.split(":") for one in request.form.getlist("place"))
        ]
    except ValueError as error:
        raise Invalid("place-missing", "There is no such place in this document.") from error


def _record_shown(desk: Desk, document: str) -> None:
    """Record the pages that the form was shown with, as text beside its result."""
    shown = (one.rpartition(":") for one in request.form.getlist("shown"))
    pages = [(item, number_in(page)) for item, _, page in shown]
    desk.see_pages(document, request.form.get("seen", ""), pages)


def _answer(desk: Desk, document: str, audiences: list[Audience], *, then_approve: bool) -> Answer:
    """Keep what the form withholds and answers. The page says what is wrong or what was done."""
    told = ""
    try:
        _record_shown(desk, document)
        answered, told = release.apply_answers(desk, document, audiences)
        if not answered.ok:
            return _page(desk, document, dict(answered.errors), 422)
        made = desk.approve(document, audiences) if then_approve else None
    except Conflict as error:
        if error.code in _READ_FIRST:
            return _lead_to_copies(desk, document, audiences, told)
        if not told:
            return _page(desk, document, {"": error.message}, 409)
        flash(f"{told} The document is not approved yet. {error.message}", "warning")
        return _page(desk, document, status=409, saved=True)
    if made is None:
        flash(told or "Your answers are on the record.", "success")
        return _page(desk, document, saved=True)
    return lead_on(desk, document, f"was approved. {describe_made(made)} {told}".strip())


def _approve_only(desk: Desk, document: str, audiences: list[Audience]) -> Answer:
    """For a form that names only recipients: questions are asked on a page of their own."""
    try:
        made = desk.approve(document, audiences)
    except Conflict as error:
        if error.code in _READ_FIRST:
            return _lead_to_copies(desk, document, audiences)
        if error.code not in _LOOK_FIRST:
            return _page(desk, document, {"": error.message}, 409)
        flash(error.message, "warning")
        chosen = [str(one) for one in audiences]
        return redirect(url_for("redaction.release_page", document=document, audience=chosen), 303)
    flash(f"Approved. {describe_made(made)}" if made else describe_made(made), "success")
    return redirect(url_for("redaction.document_page", document=document), 303)


def _lead_to_copies(
    desk: Desk, document: str, audiences: list[Audience], told: str = ""
) -> Redirect:
    """To the page on which she reads the copies themselves, and approves them."""
    if told:
        flash(told, "success")
    chosen = [str(audience) for audience in audiences]
    with desk.units() as uow:
        is_own_paper = is_paper(uow.get(Review, document), uow)
    if is_own_paper:
        address = url_for("paper_check.show", document=document, ticks=1, audience=chosen)
    else:
        address = url_for("redaction.read_copies", document=document, audience=chosen)
    return redirect(address, 204 if _IN_PLACE in request.headers else 303)


def describe_made(made: list[str]) -> str:
    """Return what to tell a second reader whose approval ordered these editions."""
    if not made:
        return "These recipients were approved before. Nothing new is being built and checked."
    return f"{len(made)} {'copy is' if len(made) == 1 else 'copies are'} being built and checked."


def lead_on(desk: Desk, document: str, happened: str) -> Redirect:
    """To the passages of this document that wait for the same person, or else to the next one."""
    if address := find_only_check(desk, document):
        with desk.units() as uow:
            case = uow.get(Review, document).case
        flash(f"{documents_named(desk, case)[document]} {happened}", "success")
        return redirect(address, 204 if _IN_PLACE in request.headers else 303)
    return _lead_to_next(desk, document, happened)


def _lead_to_next(desk: Desk, document: str, happened: str) -> Redirect:
    """To the next document that waits for this person, or to the board after the last."""
    with desk.units() as uow:
        review = uow.get(Review, document)
    flash(f"{documents_named(desk, review.case)[document]} {happened}", "success")
    approves = may(Action.REDACTION_APPROVE, Target(case=review.case))
    if approves and (following := next_document(desk, review, approving=True)):
        if address := find_only_check(desk, following):
            return redirect(address, 204 if _IN_PLACE in request.headers else 303)
        with desk.units() as uow:
            is_own_paper = is_paper(uow.get(Review, following), uow)
        if is_own_paper:
            address = url_for("paper_check.show", document=following)
            return redirect(address, 204 if _IN_PLACE in request.headers else 303)
        return redirect(url_for("redaction.approval_page", document=following), 303)
    # A script is only told where to go, so that the banner is still there when it arrives.
    board = url_for("redaction.board_page", case=review.case)
    return redirect(board, 204 if _IN_PLACE in request.headers else 303)


def _page(
    desk: Desk,
    document: str,
    errors: dict[str, str] | None = None,
    status: int = 200,
    *,
    saved: bool = False,
) -> Answer:
    """The page; ``saved`` says that what the form withheld and answered has been kept."""
    sight, errors = desk.sight(document), errors or {}
    review, files = sight.review, files_named(sight.items)
    if review.state not in UNDER_REVIEW or not files:
        if errors:
            raise Conflict("review-not-submitted", "This document is not waiting for approval.")
        return redirect(url_for("redaction.document_page", document=document), 303)
    waits, own_work = (
        review.state is ReviewState.SUBMITTED,
        identity().actor in desk.authors(document),
    )
    approving = waits and not own_work and may(Action.REDACTION_APPROVE, Target(case=review.case))
    with desk.units() as uow:
        copies, never_shown = second_reading.copies_of(review, uow), len(unseen(review, uow))
        note = approvals.sent_back_note(review, uow, desk.vault, answered=waits)
    offered = dict(recipients_of(desk, review))
    looked, apart = _look_for_ticked(desk, review, list(offered))
    ticked = list(looked.audiences)
    seen, changes = _look(desk, review, copies, approving=approving)
    read = cache(lambda item: desk.reading(desk.item(item)))  # each opening is on the log
    if changes:
        changes = [change for change in changes if not _is_only_punctuation(change, read)]
    undone = [] if copies.approved else list_undone(desk, sight)
    unasked = [
        Change("words", mark.item, mark.start, mark.end, mark.label, added=True)
        for mark in looked.unasked
    ]
    form = Form(typed=_typed(saved=saved), errors=errors)
    called, shown = (
        documents_named(desk, review.case),
        _document(desk, sight, list(offered), ticked),
    )
    risks = release.shown_risks(desk, looked, most=None) if approving else []
    here = {(shown["item"].id, page.number) for page in shown["sides"]["pages"]}
    page = render_template(
        "redaction/approval.html",
        review=review,
        called=called,
        state=state_of(desk, review),
        waits=waits,
        own_work=own_work,
        approving=approving,
        following=next_document(desk, review, approving=True) if approving else None,
        never_shown=never_shown,
        held_back=sum(1 for item in sight.items if item.state == "quarantined"),
        note=note,
        changes=changes and sides.changes_shown(changes, read),
        undone=sides.changes_shown(undone, read),
        unasked=sides.changes_shown(unasked, read),
        unasked_count=len(unasked),
        more_undone=max(0, len(undone) - sides.MOST_LINES),
        more_changes=max(0, len(changes or ()) - sides.MOST_LINES),
        # Showing another part of the document does not make changes to the rest seen.
        seen=seen if errors or saved else request.form.get("seen", seen),
        offered=offered,
        apart=apart,
        copies_made=copies,
        files=files,
        named=audience_named,
        findings=KINDS_OF_FINDING,
        ticked=ticked,
        form=form,
        looked=looked,
        in_place=_IN_PLACE in request.headers,
        cards=question_cards.describe_cards(looked, risks, called),
        unseen_elsewhere=[one for one in looked.unseen if one not in here],
        **shown,
        **release.questions(desk, looked, form, risks),
    )
    return page, status


def _look_for_ticked(desk: Desk, review: Review, offered: list[str]) -> tuple[Clearance, set[str]]:
    """Return the questions for the ticked recipients, and the relatives who cannot be ticked here.

    A relative's copy of a record is checked on a page of its own.
    """
    with desk.units() as uow:
        apart = set(map(str, load_selections(review, map(Audience.parse, offered), uow)))
    wanted = _ticked(desk, review)
    ticked = [Audience.parse(text) for text in offered if text in wanted and text not in apart]
    return desk.look(review.id, ticked), apart


def _typed(*, saved: bool) -> dict[str, str | list[str]]:
    """The form as it was sent, to be shown again; without its answers once they are ``saved``."""
    sent = request.form
    return {
        name: sent.getlist(name) if name.startswith("withhold-") else sent[name]
        for name in sent
        if not saved or name == "note"
    }


def _ticked(desk: Desk, review: Review) -> list[str]:
    """As sent with the form; else those for whom the document is chosen."""
    if request.method == "POST":
        return request.form.getlist("audience")
    if "ticked" in request.args:
        return request.args.getlist("ticked")
    with desk.units() as uow:
        return list(list_chosen(review, uow))


def _look(
    desk: Desk, review: Review, copies: Copies, *, approving: bool
) -> tuple[str, list[Change] | None]:
    """The digest of the decisions and, for a second reader, what changed since their last look."""
    person, changes = identity().actor, None
    register = desk.register(review.case)[1] if approving else None
    with desk.units() as uow:
        now = second_reading.decisions_of(review, uow)
        if approving:
            changes = second_reading.look_again(
                review, now, person, uow=uow, clock=desk.clock, register=register
            )
            second_reading.take(review, person, uow)
            uow.commit()
    return second_reading.digest_of(now), None if copies.approved else changes


def _is_only_punctuation(change: Change, read: Callable[[str], Reading]) -> bool:
    """Return whether a passage merely gained or lost a full stop or a space at its edge."""
    if change.kind not in {"passage", "left-out"}:
        return False
    text = read(change.item).text
    if change.start == 0 and change.end >= len(text):
        return False  # A whole file, which may be a picture with no text.
    if change.kind == "left-out" and change.start > len(text):
        return False  # A picture on a page.
    piece = text[change.start : change.end]
    return all(sign.isspace() or unicodedata.category(sign).startswith("P") for sign in piece)


def _document(desk: Desk, sight: Sight, offered: list[str], ticked: list[str]) -> dict[str, Any]:
    """The file, part and recipient asked for; at first a relative, whose copy risks most."""
    asked = {**request.args.to_dict(), **request.form.to_dict()}
    item = desk.file(sight.review.id, asked.get("to-item") or asked.get("item", ""))
    part = "" if "to-item" in asked else asked.get("to-part") or asked.get("part", "")
    shown = asked.get("to-recipient") or asked.get("recipient", "")
    if shown not in offered:
        shown = min(ticked or offered[:1], key=lambda one: not Audience.parse(one).label)
        if sight.review.agency == PARTNERSHIP and "PUBLIC" in (ticked or offered):
            shown = "PUBLIC"
    compared = ticked if len(ticked) > 1 else offered
    return {
        "item": item,
        "viewer": (asked.get("to-view") or asked.get("view")) != "sides",
        "shown": shown,
        "warnings": [WARNINGS.get(code) or code.replace("-", " ") for code in item.warnings],
        "sides": sides.side_by_side(desk, sight, item, shown, compared, number_in(part)),
    }
