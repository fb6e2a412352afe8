"""One document's page: the workbench, and the forms that do its work without JavaScript."""

import io
from collections.abc import Collection, Sequence
from functools import partial
from itertools import groupby
from operator import attrgetter
from typing import Any

from flask import Blueprint, Response, flash, redirect, render_template, request, session, url_for
from marshmallow import Schema, ValidationError, fields, validate, validates_schema
from PIL import Image, ImageDraw
from werkzeug.wrappers import Response as Redirect

from services.redaction.domain.copies.boxes import find_moved_marks, is_handwritten
from services.redaction.domain.dates.birth_dates import QUESTIONS, is_confirmed
from services.redaction.domain.marks.decisions import unread_unchecked
from services.redaction.domain.marks.looks import Look, Outcome
from services.redaction.domain.marks.workbench_records import AppliedChange
from services.redaction.domain.names.strangers import is_stranger
from services.redaction.domain.reading.model import Reading, SpotKind, Word
from services.redaction.domain.records import (
    CaseRegister,
    Edition,
    Item,
    Proposal,
    ProposalState,
    Region,
    Review,
    ReviewState,
    Spot,
    SpotState,
)
from services.redaction.domain.second_reading.records import Why
from services.redaction.domain.second_reading.residual import Risk
from services.redaction.domain.spans import Category, Reason
from services.redaction.domain.withholding.secret_records import SecretPlace
from services.redaction.engine.copies.kept_values import select_registered
from services.redaction.handlers.approving.approvals import sent_back_note
from services.redaction.handlers.approving.copies.closed_copies import explain_closed_copies
from services.redaction.handlers.approving.copies.outcomes import ALWAYS, Outcomes
from services.redaction.handlers.approving.needless_marks import (
    list_needless_marks,
    load_record_recipients,
)
from services.redaction.handlers.approving.second_reading import take
from services.redaction.handlers.deciding.changes import find_new_secrets
from services.redaction.handlers.deciding.marks import faults, page_views
from services.redaction.handlers.deciding.marks.proposals import (
    find_labelled,
    find_named,
    new_region_id,
    open_review,
)
from services.redaction.handlers.deciding.undo.notes import list_notes, summarise_notes
from services.redaction.handlers.deciding.withholding.case_places import describe_reach, show_places
from services.redaction.handlers.documents.register.stored_register import open_register
from services.redaction.handlers.documents.reviews import current_items, name_documents
from services.redaction.handlers.documents.second_reading.reopenings import (
    find_reopening,
    list_reasons,
)
from services.redaction.handlers.documents.withheld_passages import passages_of
from services.redaction.handlers.reading.open_files import OpenFiles
from services.redaction.handlers.reading.reading_requests import can_read_again
from services.redaction.handlers.reading.repeats.repeated_pages import describe_copies
from services.redaction.handlers.rules.found_names import (
    describe_origins,
    list_found_by_rules,
    list_shared_late_names,
)
from services.redaction.readers.base.warnings import WARNINGS
from services.redaction.web import views
from services.redaction.web.copies import preview
from services.redaction.web.desk import Desk, Sight
from services.redaction.web.held_back import explain_held_back
from services.redaction.web.marks.known_outcomes import recall_outcomes
from services.redaction.web.marks.marked_page import Edges, draw_looks
from services.redaction.web.named import (
    KINDS_OF_FINDING,
    SPOT_NAMES,
    audience_named,
    documents_named,
    how_found,
    list_people,
)
from services.redaction.web.queue_page import state_of
from services.redaction.web.second_reading import approval
from services.redaction.web.withdrawing import ask_if_withdrawing, read_shown_copies
from shared.domain.access.policy import Action, Target
from shared.domain.copies.audience import TYPED_LABEL
from shared.domain.errors import Conflict, Invalid
from shared.ports.vault import Actor
from shared.web.access.guard import guarded, identity, may
from shared.web.pages.forms import Form, read_form

IMAGE_DPI = 100
_POINTS = 72
_ROOM = 2  # pixels
_LONG = 30  # pages, above which the workbench does not wait for the forms to be made
_MANY_MARKS = 100  # The same for marks: the forms say who reads each, which takes time to work out.
_FORMS = "redaction-forms"
_EDGES = ("left", "top", "right", "bottom")
_JUST_CHANGED = Outcome(Look.OPEN, "Load this page again to see who reads it.")
SPOTS = SPOT_NAMES
_SPOT = (29, 112, 184)
_IN_WORDS = {
    Reason.DIRECT_ID: "Identifies somebody directly",
    Reason.QUASI_ID: "Identifies somebody together with other facts",
    Reason.THIRD_PARTY: "About a third party",
    Reason.HARM: "Could cause harm",
    Reason.LEGAL_PRIV: "Legal privilege",
    Reason.POLICE_SENS: "Sensitive for the police",
    Reason.COURT_RESTRICT: "Restricted by a court",
    Reason.NOT_RELEVANT: "Not relevant",
    Reason.STAFF: "A member of staff",
}
REASONS = tuple((str(reason), _IN_WORDS[reason]) for reason in Reason)
CATEGORIES = tuple(
    sorted(KINDS_OF_FINDING.items(), key=lambda one: (one[0] != Category.OTHER, one))
)


class WordsSchema(Schema):
    """Words to take out everywhere in the document."""

    words = fields.String(
        required=True, validate=validate.Length(1, 200, error="Enter the words to redact")
    )
    category = fields.String(
        required=True, validate=validate.OneOf([str(c) for c in Category], error="Choose a kind")
    )
    label = fields.String(
        required=True,
        validate=validate.Regexp(
            rf"\A{TYPED_LABEL}\Z",
            error="Enter a label that starts with a letter, for example Person 3",
        ),
    )
    reason = fields.String(
        required=True, validate=validate.OneOf([str(r) for r in Reason], error="Choose a reason")
    )


def _edge() -> fields.Float:
    said = "Enter a number from 0 to 100"
    return fields.Float(
        required=True,
        validate=validate.Range(0, 100, error=said),
        error_messages={"required": said, "invalid": said, "special": said},
    )


class RegionSchema(Schema):
    """A box on a page in per cent of its width and height."""

    left = _edge()
    top = _edge()
    right = _edge()
    bottom = _edge()
    box_label = fields.String(
        load_default="",
        validate=validate.Regexp(
            rf"\A({TYPED_LABEL})?\Z",
            error="Start the label with a letter, for example Person 3, or leave it empty",
        ),
    )

    mark = fields.String(load_default="")

    @validates_schema
    def _has_a_size(self, data: dict[str, Any], **_: object) -> None:
        if data["right"] <= data["left"]:
            raise ValidationError("The right edge must be to the right of the left edge", "right")
        if data["bottom"] <= data["top"]:
            raise ValidationError("The bottom edge must be below the top edge", "bottom")


def add(pages: Blueprint, desk: Desk) -> None:
    """The review's routes."""

    @pages.get("/documents/<document>")
    @guarded(Action.REDACTION_SEE, desk.find_target)
    def document_page(document: str) -> str:
        return _page(desk, document, Form())

    @pages.get("/items/<item>/pages/<int:page>.png")
    @guarded(Action.REDACTION_SEE, lambda args: desk.item_target(args["item"]))
    def page_image(item: str, page: int) -> Response:
        return Response(_marked_image(desk, item, page), mimetype="image/png")

    _deciding(pages, desk)
    _adding(pages, desk)
    _covering(pages, desk)
    _pointed_out(pages, desk)
    _approving(pages, desk)
    approval.add(pages, desk)
    preview.add(pages, desk)


def _deciding(pages: Blueprint, desk: Desk) -> None:
    @pages.post("/documents/<document>/decide")
    @guarded(Action.REDACTION_DECIDE, desk.find_target)
    def decide(document: str) -> Redirect | str:
        chosen, seen = request.form.getlist("proposal"), _read_seen()
        if "entry" in request.form:
            marks, entry = dict.fromkeys(chosen, seen), request.form["entry"]
            _report(
                desk.apply_change(document, "identify", marks=marks, entry=entry),
                "decision",
                "saved",
            )
            return _back(document, request.form.get("proposal"))
        if "birth" in request.form:
            marks = dict.fromkeys(chosen, seen)
            _report(desk.apply_change(document, "confirm-birth", marks=marks), "decision", "saved")
            return _back(document, request.form.get("proposal"))
        if "person" in request.form:
            named = {"marks": chosen, "label": _read_person(desk, document), "everywhere": False}
            _report(desk.apply_change(document, "label", **named), "decision", "saved")
            return _back(document, request.form.get("proposal"))
        state, how = wanted_for()
        unconfirmed = state is ProposalState.REJECTED and "confirmed" not in request.form
        if unconfirmed and (words := _list_registered_words(desk, document, how)):
            return _ask_before_keeping(document, words)
        ask = "ask_first" in request.form and how != "one"
        shown = read_shown_copies()
        try:
            if how == "label":
                asked = {"under": request.form["label"], "state": state, "seen": seen}
                made = desk.apply_change(
                    document, "decide-label", **asked, ask_first=ask, shown_copies=shown
                )
            else:
                made = desk.decide_marks(
                    document,
                    chosen,
                    state,
                    seen,
                    everywhere=how == "value",
                    ask_first=ask,
                    shown_copies=shown,
                )
        except Conflict as error:
            ask_if_withdrawing(error, _back(document).location)
            raise
        _report_unless_left(desk, made, "decision", "saved")
        with desk.units() as uow:
            if secrets := find_new_secrets(made, uow):
                flash(
                    f"Redacted: {describe_reach(made.case, secrets, uow, made.closed or ())}",
                    "success",
                )
        return _back(document, request.form.get("proposal"))

    @pages.post("/documents/<document>/accept-rest")
    @guarded(Action.REDACTION_DECIDE, desk.find_target)
    def accept_rest(document: str) -> Redirect:
        changed = desk.accept_rest(document)
        flash(f"{changed} {'suggestion' if changed == 1 else 'suggestions'} redacted.", "success")
        return _back(document)


def _list_registered_words(desk: Desk, document: str, how: str) -> list[str]:
    """The words of those marks that the form would decide and that hold a registered value."""
    with desk.units() as uow:
        review = open_review(document, uow)
        if how == "label":
            marks = find_labelled(review.case, request.form["label"], uow)
        else:
            marks = find_named(review, request.form.getlist("proposal"), uow)
        record = uow.get(CaseRegister, review.case)
    register = open_register(record, desk.vault, Actor(identity().actor, "register")).register
    words: set[str] = set()
    for item in {one.item for one in marks}:
        text, here = desk.reading(desk.item(item)).text, [one for one in marks if one.item == item]
        found = select_registered(text, here, register)
        words |= {text[one.start : one.end] for one in here if one.id in found}
    return sorted(words)


def _ask_before_keeping(document: str, words: Sequence[str]) -> str:
    """A page that sends the same form again, confirmed."""
    names = ("proposal", "label", "seen", "decision")
    here = {name: _asked(name) or None for name in ("item", "page")}
    return render_template(
        "redaction/keep.html",
        words=words,
        sent=[(name, value) for name in names for value in request.form.getlist(name)],
        action=url_for("redaction.decide", document=document, item=here["item"], page=here["page"]),
        back=_back(document, request.form.get("proposal")).location,
    )


def _read_person(desk: Desk, document: str) -> str:
    """The registered person whom the form names. Raises Invalid ``person-unknown``."""
    _, register = desk.register(desk.document_target(document).case)
    if request.form["person"] not in list_people(register):
        raise Invalid("person-unknown", "Choose somebody who is on the register.")
    return request.form["person"]


def _read_seen() -> str:
    """The state in which the page showed what is being decided."""
    return request.form.get("seen", ProposalState.OPEN)


def _report(made: AppliedChange, thing: str, done: str) -> None:
    """Tell the officer how much was saved, and where a colleague came first."""
    saved = f"{made.changed} {thing}{'' if made.changed == 1 else 's'} {done}."
    if lost := len(made.conflicts):
        places = f"{lost} {'place' if lost == 1 else 'places'}"
        flash(f"A colleague decided differently in {places}. Their decision stands. {saved}")
    else:
        flash(saved, "success")


def _report_unless_left(desk: Desk, made: AppliedChange, thing: str, done: str) -> None:
    """Report a change, or for an Undo that left something decided, say what and why."""
    with desk.units() as uow:
        notes = list_notes(made, uow)
    if notes:
        flash(" ".join([summarise_notes(notes), *(note.message for note in notes)]))
    if made.conflicts or not notes:
        _report(made, thing, done)


def wanted_for() -> tuple[ProposalState, str]:
    """The button pressed says what (``accepted``) and how far (``one``, ``value``, ``label``)."""
    what, _, how = request.form.get("decision", "").partition(":")
    try:
        return ProposalState(what), how
    except ValueError as error:
        raise Invalid("decision-unknown", "Choose redact, keep or undo.") from error


def _adding(pages: Blueprint, desk: Desk) -> None:
    @pages.post("/documents/<document>/words")
    @guarded(Action.REDACTION_DECIDE, desk.find_target)
    def add_words(document: str) -> Redirect | tuple[str, int]:
        form = read_form(WordsSchema())
        if form.ok:
            values = form.values
            try:
                found = desk.add_words(
                    document,
                    values["words"],
                    Category(values["category"]),
                    values["label"],
                    Reason(values["reason"]),
                )
            except Invalid as error:
                field = "label" if error.code == "label-identifies" else "words"
                form = Form({}, form.typed, {field: error.message})
            else:
                flash(f"Redacted in {found} {'place' if found == 1 else 'places'}.", "success")
                return _back(document)
        return _page(desk, document, form), 422


def _covering(pages: Blueprint, desk: Desk) -> None:
    @pages.post("/documents/<document>/items/<item>/pages/<int:page>/boxes")
    @guarded(Action.REDACTION_DECIDE, desk.find_item_target)
    def draw(document: str, item: str, page: int) -> Redirect | tuple[str, int]:
        form = read_form(RegionSchema())
        if not form.ok:
            return _page(desk, document, form), 422
        try:
            desk.draw(_region(desk, document, item, page, form.values))
        except Invalid as error:
            if error.code != "label-identifies":
                raise
            return _page(desk, document, Form({}, form.typed, {"box_label": error.message})), 422
        flash("The box was added.", "success")
        return _back(document)

    @pages.post("/documents/<document>/boxes/<region>/remove")
    @guarded(
        Action.REDACTION_DECIDE,
        lambda args: desk.region_target(args["region"], args["document"]),
    )
    def undraw(document: str, region: str) -> Redirect:
        desk.undraw(document, region)
        flash("The box was removed.", "success")
        return _back(document)

    @pages.post("/documents/<document>/items/<item>/pages/<int:page>/checked")
    @guarded(Action.REDACTION_DECIDE, desk.find_item_target)
    def check_page(document: str, item: str, page: int) -> Redirect:
        if request.form.get("withhold"):
            whole = dict(zip(_EDGES, (0.0, 0.0, 100.0, 100.0), strict=True))
            whole_page = {**whole, "box_label": "Withheld"}
            desk.withhold(_region(desk, document, item, page, whole_page))
            flash("The whole page is withheld.", "success")
        else:
            desk.check_page(document, item, page)
            flash("The page is recorded as checked.", "success")
        return _back(document)


def _pointed_out(pages: Blueprint, desk: Desk) -> None:
    @pages.post("/documents/<document>/spots")
    @guarded(Action.REDACTION_DECIDE, desk.find_target)
    def decide_spots(document: str) -> Redirect:
        try:
            state = SpotState(request.form.get("decision", ""))
        except ValueError as error:
            raise Invalid("decision-unknown", "Choose cover, leave or undo.") from error
        chosen = request.form.getlist("spot")
        if request.form.get("every"):
            spots = desk.sight(document).spots
            chosen = [spot.id for spot in spots if spot.state is SpotState.OPEN]
        made = desk.apply_change(document, "spots", spots=chosen, state=state, seen=_read_seen())
        _report_unless_left(desk, made, "place", "decided")
        return _back(document, request.form.get("spot"))


def _approving(pages: Blueprint, desk: Desk) -> None:
    @pages.post("/documents/<document>/submit")
    @guarded(Action.REDACTION_DECIDE, desk.find_target)
    def submit(document: str) -> Redirect | tuple[str, int]:
        try:
            desk.submit(document)
        except Conflict as error:
            return _page(desk, document, Form(errors={"": error.message})), 409
        flash("The document was sent to the second reader.", "success")
        case = desk.document_target(document).case
        return redirect(url_for("redaction.board_page", case=case), 303)


def _back(document: str, decided: str | None = None) -> Redirect:
    """The page the person was on, at the proposal or region they decided."""
    where = url_for(
        "redaction.document_page",
        document=document,
        item=_asked("item") or None,
        page=_asked("page") or None,
        _anchor=decided,
    )
    return redirect(where, 303)


def _asked(name: str) -> str:
    """Which file or page the person is on: from the address of what they do, or its query."""
    return str((request.view_args or {}).get(name, request.args.get(name, "")))


def _page(desk: Desk, document: str, form: Form) -> str:
    forms = _wants_forms() or bool(form.errors)
    with desk.units() as uow:
        review = uow.get(Review, document)
        deciding = review.state is ReviewState.PROPOSED and may(
            Action.REDACTION_DECIDE, Target(case=review.case)
        )
        items = current_items(review, uow)
        stopped = faults.list_stopped(review, uow)
        closed = explain_closed_copies(review, uow)
        reasons = {why for why, _ in list_reasons(find_reopening(review, uow))}
        count = sum(seen.pages for _, seen in page_views.views_of(review, uow))
        marks = uow.count(Proposal, item=[item.id for item in items])
        if deciding:
            take(review, identity().actor, uow)
        note = sent_back_note(review, uow, desk.vault)
        by_rules = list_found_by_rules(items, uow)
        late = list_shared_late_names(review, uow) if review.state is ReviewState.SUBMITTED else []
        uow.commit()
    item, workbench = _chosen_item(items), deciding and count > 0
    # The workbench asks for the next document's page without the forms, which it would hide.
    is_large = count > _LONG or marks > _MANY_MARKS
    long = workbench and not forms and (is_large or "paging" in request.args)
    shown: dict[str, Any] = {"page": _chosen_number(count)}
    if not long:
        shown = _forms(desk, document, item, deciding=deciding)
    return render_template(
        "redaction/document.html",
        review=review,
        items=items,
        item=item,
        called=documents_named(desk, review.case),
        deciding=deciding,
        workbench=workbench and not forms,
        offers_workbench=workbench and forms,
        long=long,
        note=note,
        by_rules=by_rules,
        late=_show_late(desk, review, late),
        rereadable=can_read_again(review, items)
        and may(Action.REDACTION_DECIDE, Target(case=review.case)),
        addressee=desk.addressee(document),
        stopped=_explain_stops(stopped),
        closed=closed,
        reopened=[faults.REOPENED_BECAUSE[why] for why in sorted(reasons - {Why.SECOND_READER})],
        refusal=explain_held_back,
        named=audience_named,
        warning_words=_warning,
        form=form,
        errors=form.errors,
        **shown,
    )


def _show_late(desk: Desk, review: Review, late: Sequence[Risk]) -> list[dict[str, Any]]:
    """The places of names that were found after a document was sent on, with the words around."""
    places = {(one.item, SecretPlace(*place)) for one in late for place in one.places}
    actor = Actor(identity().actor, "review")
    shown = show_places(review.case, places, desk.units, desk.vault, actor) if places else {}
    return list(shown.get("places", ()))


def _forms(desk: Desk, document: str, item: Item | None, *, deciding: bool) -> dict[str, Any]:
    """What the forms show of one page, which an officer has thereby been shown."""
    sight = desk.sight(document)
    reading = desk.reading(item) if item and item.state == "read" else None
    pages = views.screens(reading) if reading else 0
    page = _chosen_number(pages)
    proposals = [p for p in sight.proposals if item and p.item == item.id]
    here = views.on_screen(reading, proposals, page) if reading else ()
    handwritten = bool(item and page in (item.handwritten_pages or ()))
    spots = [one for one in sight.spots if item and (one.item, one.page) == (item.id, page)]
    first_shown = False
    with desk.units() as uow:
        if deciding and item and reading:
            first_shown = bool(page_views.mark_seen(item, reading, [page], uow=uow))
        unseen = page_views.unseen(sight.review, uow) if deciding else []
        repeats = describe_copies(sight.review, uow).get((item.id, page)) if item else None
        origins = describe_origins(here, partial(name_documents, sight.review.case, uow), uow)
        recipients = load_record_recipients(sight.review, uow)
        needless = {mark.id for mark in list_needless_marks(recipients, uow, desk.vault)}
        uow.commit()
    waiting = [
        mark
        for mark in sight.proposals
        if mark.state is ProposalState.OPEN and mark.id not in needless
    ]
    outcomes = _load_outcomes(desk, item, reading) if item and reading else {}
    withheld = _list_withheld(desk, sight.review, outcomes)
    # Asking whom it may go to opens the register, which is put on the record: only when needed.
    approving = sight.review.state is ReviewState.SUBMITTED and may(
        Action.REDACTION_APPROVE, Target(case=sight.review.case)
    )
    return {
        "sight": sight,
        "reading": reading,
        "page": page,
        "pages": pages,
        "paged": bool(reading and page <= len(reading.pages)),
        "blocks": views.shown_blocks(reading, proposals, page, withheld) if reading else (),
        "first_shown": first_shown,
        "unseen": unseen,
        "faults": _find_faults(desk, sight.review) if deciding else [],
        "repeats": repeats,
        "here": [(p, views.context_of(reading, p)) for p in here] if reading else [],
        "origins": origins,
        "outcomes": {mark.id: _choose_outcome(mark, outcomes, needless) for mark in proposals},
        "open_count": len(waiting),
        "needless": needless,
        "next_open": _next_open(waiting, item, reading, page),
        "labels": sorted({p.label for p in sight.proposals}),
        "unchecked": unread_unchecked(sight.items, sight.checks),
        "spots": spots,
        "open_lines": [s for s in spots if (s.kind, s.state) == (SpotKind.UNREAD, SpotState.OPEN)],
        "handwritten": handwritten,
        "movable": [p for p in here if reading and is_handwritten(p, reading)],
        "people": list_people(desk.register(sight.review.case)[1]) if handwritten else [],
        "open_spots": _open_spots(sight),
        "spot_kinds": SPOTS,
        "unregistered": len({p.fingerprint for p in sight.proposals if is_stranger(p)}),
        "looked": desk.look(document, ()) if approving else None,
        "findings": KINDS_OF_FINDING,
        "answered": any(one.answers for one in sight.editions),
        "how_found": how_found,
        "own_work": identity().actor in desk.authors(document),
        "approving": approving,
        "state": state_of(desk, sight.review),
        "categories": CATEGORIES,
        "reasons": REASONS,
        "birth_questions": QUESTIONS,
        "is_confirmed": is_confirmed,
        "reason_words": dict(REASONS),
    }


def _load_outcomes(desk: Desk, item: Item, reading: Reading) -> Outcomes:
    with desk.units() as uow:
        record = uow.get(CaseRegister, item.case)
    return recall_outcomes(desk, item, reading, desk.open_register(record))


def _list_withheld(desk: Desk, review: Review, outcomes: Outcomes) -> list[views.Withheld]:
    """Return the withheld passages of the file that has these outcomes, but not a whole file."""
    with desk.units() as uow:
        passages = passages_of(review, uow)
    return [
        (passage.start, passage.end, outcomes[passage.id][ALWAYS].look)
        for passage in passages
        if passage.id in outcomes and not passage.takes_file
    ]


def _choose_outcome(mark: Proposal, outcomes: Outcomes, needless: Collection[str]) -> Outcome:
    """A mark that needs no decision is redacted when its document is sent on."""
    state = ProposalState.ACCEPTED if mark.id in needless else mark.state
    return outcomes.get(mark.id, {}).get(state, _JUST_CHANGED)


def _chosen_item(items: Sequence[Item]) -> Item | None:
    wanted = _asked("item")
    return next((item for item in items if item.id == wanted), items[0] if items else None)


def _chosen_number(pages: int) -> int:
    wanted = _asked("page")
    number = int(wanted) if wanted.isdecimal() and len(wanted) < 7 else 1  # noqa: PLR2004
    return min(max(1, number), max(1, pages))


def _next_open(
    waiting: Sequence[Proposal], item: Item | None, reading: Reading | None, page: int
) -> tuple[Proposal, int] | None:
    """The next proposal that waits, and its page: from this page on, then from the beginning.

    Once this file has none, it is one of another file, and the page that file's first.
    """
    if item and reading:
        top = views.top_of(reading, page)
        mine = [p for p in waiting if p.item == item.id]
        if mine:
            found = min(mine, key=lambda p: (p.end <= top, p.start))
            return found, views.number_of(reading, found.start)
    return (waiting[0], 1) if waiting else None


def _wants_forms() -> bool:
    """Whether the person chose the forms in place of the workbench; it holds for the sign-in."""
    if "view" in request.args:
        session[_FORMS] = request.args["view"] == "forms"
    return bool(session.get(_FORMS))


def _warning(code: str) -> str:
    """What a reader's warning says to a person."""
    said = WARNINGS.get(code) or code.replace("-", " ").capitalize()
    return said if said.endswith(".") else f"{said}."


def _open_spots(sight: Sight) -> list[tuple[Item, int, list[Spot]]]:
    """The pages with regions that wait to be covered or left."""
    waiting: dict[tuple[str, int], list[Spot]] = {}
    for spot in sight.spots:
        if spot.state is SpotState.OPEN:
            waiting.setdefault((spot.item, spot.page), []).append(spot)
    items = {item.id: item for item in sight.items}
    return [(items[key], page, spots) for (key, page), spots in waiting.items()]


def _explain_stops(stopped: Sequence[Edition]) -> list[str]:
    """A sentence for each reason that stopped copies, with everybody whose copy it stopped."""
    said = []
    for reason in dict.fromkeys(one.reason for one in stopped):
        *others, last = sorted({audience_named(e.audience) for e in stopped if e.reason == reason})
        whom = f"{', '.join(others)} and {last}" if others else last
        said.append(f"Stopped for {whom}: {faults.explain_stop(reason)}. Nothing was shared.")
    return said


def _find_faults(desk: Desk, review: Review) -> list[faults.Fault]:
    """The places to look at in a document that came back. No file of any other is opened."""
    with desk.units() as uow:
        reopening, stopped = find_reopening(review, uow), faults.list_stopped(review, uow)
        if not (reopening or stopped):
            return []
        items, record = current_items(review, uow), uow.get(CaseRegister, review.case)
    opener, actor = OpenFiles(desk.vault, desk.clock), Actor(identity().actor, "review")
    files = {one.id: opener.open(one, actor) for one in items if one.state == "read"}
    register = open_register(record, desk.vault, Actor(identity().actor, "register")).register
    found = faults.find_stopped_faults(stopped, files, register, desk.units, desk.vault)
    # A reason for opening it again that names no page is said at the top of the page already.
    named = [fault for fault in faults.list_named_faults(reopening, files) if fault.page]
    return [*named, *found]


def _region(desk: Desk, document: str, item: str, page: int, box: Any) -> Region:
    found = desk.item(item)
    reading = desk.reading(found)
    if not 1 <= page <= len(reading.pages):
        raise Invalid("page-missing", "There is no such page.")
    shown = reading.pages[page - 1]
    return Region(
        id=new_region_id(),
        item=item,
        document=document,
        case=found.case,
        page=page,
        x0=shown.width * box["left"] / 100,
        y0=shown.height * box["top"] / 100,
        x1=shown.width * box["right"] / 100,
        y1=shown.height * box["bottom"] / 100,
        label=box["box_label"],
        drawn_by=identity().actor,
        drawn_at=desk.clock.now(),
        mark=box.get("mark") or None,
    )


def _marked_image(desk: Desk, item_id: str, number: int) -> bytes:
    """A page as a picture with what is proposed, decided or covered drawn on it."""
    item = desk.item(item_id)
    drawn = desk.page_pixels(item, number, IMAGE_DPI)
    reading, sight = desk.reading(item), desk.sight(item.document)
    page = reading.pages[number - 1]
    pixels = drawn.upright(page)
    image = Image.frombytes(
        pixels.mode, (pixels.width_px, pixels.height_px), pixels.pixels
    ).convert("RGB")
    scale = pixels.dpi / _POINTS
    outcomes = _load_outcomes(desk, item, reading)
    with desk.units() as uow:
        recipients = load_record_recipients(sight.review, uow)
        needless = {mark.id for mark in list_needless_marks(recipients, uow, desk.vault)}
    moved = find_moved_marks(sight.regions, sight.proposals)
    boxed = {box.mark for box in sight.regions if box.id in moved}
    areas: list[tuple[Edges, Look]] = []
    places = _list_withheld(desk, sight.review, outcomes)
    places += [
        (mark.start, mark.end, _choose_outcome(mark, outcomes, needless).look)
        for mark in sight.proposals
        if mark.item == item.id and mark.id not in boxed
    ]
    for start, end, look in places:
        if start < page.end and page.start < end:
            words = [word for word in page.words if word.start < end and start < word.end]
            for _, line in groupby(words, key=attrgetter("line")):
                areas.append((_find_edges(list(line), scale), look))
    for region in sight.regions:
        if region.item == item.id and region.page == number:
            look = outcomes.get(region.id, {}).get(ALWAYS, _JUST_CHANGED).look
            areas.append((_find_edges([region], scale), look))
    spots = [spot for spot in sight.spots if (spot.item, spot.page) == (item.id, number)]
    # A covered spot is among the boxes.
    for spot in spots:
        if spot.state is not SpotState.COVERED:
            look = outcomes.get(spot.id, {}).get(spot.state, _JUST_CHANGED).look
            areas.append((_find_edges([spot], scale), look))
    marked = draw_looks(image, areas)
    for count, spot in enumerate(spots, start=1):
        if spot.state is not SpotState.COVERED:
            corner = (spot.x0 * scale + 5, spot.y0 * scale + 4)
            ImageDraw.Draw(marked).text(corner, str(count), fill=_SPOT, font_size=18)
    out = io.BytesIO()
    marked.save(out, "PNG")
    return out.getvalue()


def _find_edges(things: Sequence[Word | Region | Spot], scale: float) -> Edges:
    """Return the edges around these things, with room for a frame that touches no letter."""
    return (
        round(min(thing.x0 for thing in things) * scale) - _ROOM,
        round(min(thing.y0 for thing in things) * scale) - _ROOM,
        round(max(thing.x1 for thing in things) * scale) + _ROOM,
        round(max(thing.y1 for thing in things) * scale) + _ROOM,
    )
