"""Withholding without JavaScript: what is withheld in a document, and a form to withhold more.

A passage is named by its words, or by its first and last words.
"""

from collections.abc import Sequence
from dataclasses import dataclass
from functools import cache
from typing import Any

from flask import Blueprint, flash, redirect, render_template, request, url_for
from werkzeug.wrappers import Response as Redirect

from services.redaction.domain.records import UNDER_REVIEW, Item, Review, ReviewState
from services.redaction.domain.withholding.withheld import (
    EVERY_RELATIVE,
    REASONS,
    TO_THE_END,
    Passage,
    repeats,
)
from services.redaction.handlers.deciding.withholding import passages as withholding
from services.redaction.handlers.deciding.withholding.case_places import (
    describe_reach,
    list_open_likenesses,
    show_likenesses,
)
from services.redaction.handlers.deciding.withholding.lifting import explain_unreadable
from services.redaction.handlers.documents.recipients.relatives import list_relatives
from services.redaction.handlers.documents.reviews import current_items
from services.redaction.handlers.documents.withheld_passages import passages_of
from services.redaction.handlers.rules.catching_up import catch_up_passages
from services.redaction.handlers.rules.copies.closing import Closings
from services.redaction.handlers.rules.reconciling import reconcile_change
from services.redaction.handlers.rules.secret_questions import describe_repeats
from services.redaction.handlers.rules.withholding.likenesses import compare_files, drop_own_paper
from services.redaction.web import views
from services.redaction.web.desk import Desk
from services.redaction.web.held_back import IN_PLACE_OF_WORDS
from services.redaction.web.named import documents_named, recipients_of
from services.redaction.web.withdrawing import ask_if_withdrawing, read_shown_copies
from shared.domain.access.policy import Action, Target
from shared.domain.copies.audience import Audience, explain_shared_copies, name_audiences
from shared.domain.errors import Conflict, Invalid
from shared.domain.ids import new_id
from shared.ports.vault import Actor
from shared.web.access.guard import guarded, identity, may
from shared.web.pages.forms import Form

MOST_PLACES = 100
MOST_TYPED = 5000
_ENDS = 300  # characters shown of each end of a long passage
_EVERY_RELATIVE = "Every relative"
_LIFTED = "{} can read it in each document for which a second reader gives a reason and approves."
_WORDS, _WHOLE = "words", "whole"


@dataclass(frozen=True, slots=True)
class Chosen:
    """One passage that a form asks to withhold; without an item, the whole document."""

    audiences: Sequence[str]
    reason: str
    item: str = ""
    start: int = 0
    end: int = 0


@dataclass(frozen=True, slots=True)
class ShownPassage:
    """A withheld passage in words; ``removable`` by the present person."""

    passage: Passage
    words: str
    where: str
    audiences: str
    reason: str
    removable: bool
    source: str = ""
    later: Sequence[Audience] = ()
    """The relatives from whom it is withheld though nobody named them."""
    lifted: str = ""
    refusal: str = ""
    """Why nobody can stop withholding it here, if its file is held or closed."""


def add(pages: Blueprint, desk: Desk) -> None:
    """The page, and its two forms for the officer and for the second reader."""
    pages.add_app_template_global(explain_shared_copies)

    @pages.get("/documents/<document>/withhold")
    @guarded(Action.REDACTION_SEE, desk.find_target)
    def withhold_page(document: str) -> str:
        return _page(desk, document, Form())

    @pages.post("/documents/<document>/withhold")
    @guarded(Action.REDACTION_DECIDE, desk.find_target)
    def withhold_passage(document: str) -> Redirect | tuple[str, int]:
        return _posted(desk, document, at_approval=False)

    @pages.post("/documents/<document>/withhold/at-approval")
    @guarded(Action.REDACTION_APPROVE, desk.find_target)
    def withhold_at_approval(document: str) -> Redirect | tuple[str, int]:
        return _posted(desk, document, at_approval=True)

    @pages.post("/documents/<document>/withhold/lift")
    @guarded(Action.REDACTION_DECIDE, desk.find_target)
    def lift_withholding(document: str) -> Redirect | tuple[str, int]:
        passage, audience = request.form.get("passage", ""), request.form.get("audience", "")
        try:
            with desk.units() as uow:
                withholding.lift(document, passage, audience, person=identity().actor, uow=uow)
                uow.commit()
        except (Conflict, Invalid) as error:
            return _page(desk, document, Form(errors={"": error.message})), 409
        flash(_LIFTED.format(name_audiences([audience])), "success")
        return redirect(url_for("redaction.withhold_page", document=document), 303)


def withhold_all(
    desk: Desk,
    document: str,
    chosen: Sequence[Chosen],
    *,
    at_approval: bool,
    ask_first: bool = False,
    shown_copies: str = "",
) -> str:
    """Withhold all of them or none, and say how far that reaches in the case.

    What is withheld in just this way already is left alone, unless it only repeats a passage of
    another document: that ends when somebody stops withholding it there.
    """
    keys = []
    with desk.units() as uow:
        case = uow.get(Review, document).case
        closings = Closings(case, uow)
        known = {
            (one.audiences, one.reason, *_place(one))
            for one in passages_of(uow.get(Review, document), uow)
            if one.implied or not one.repeat
        }
        for one in chosen:
            if (tuple(sorted(one.audiences)), one.reason, one.item, one.start, one.end) in known:
                continue
            keys.append(new_id("passage"))
            withholding.withhold(
                keys[-1], document, item=one.item, start=one.start, end=one.end,
                whole=not one.item, audiences=one.audiences, reason=one.reason,
                person=identity().actor, uow=uow, clock=desk.clock, at_approval=at_approval,
            )  # fmt: skip
        reconcile_change(case, [document], uow, desk.vault, desk.clock.now())
        if ask_first:
            closings.refuse_any(shown_copies)
        closed = closings.list_ids()
        uow.commit()
    catch_up_passages(case, desk.units, desk.vault)
    compare_files(case, desk.units, desk.vault, desk.sandbox)
    with desk.units() as uow:
        return f"It is withheld. {describe_reach(case, keys, uow, closed)}".strip()


def _place(passage: Passage) -> tuple[str, int, int]:
    return "" if passage.whole else passage.item, passage.start, passage.end


def shown_passages(desk: Desk, document: str) -> list[ShownPassage]:
    """What is withheld in a document, for whoever may see its source."""
    with desk.units() as uow:
        review = uow.get(Review, document)
        passages = passages_of(review, uow)
        items = {one.id: one for one in current_items(review, uow)}
        sources = describe_repeats(review.case, passages, uow)
        relatives = list_relatives(review.case, uow) if passages else []
        mine = {
            passage.id
            for passage in passages
            if withholding.may_take_back(passage, identity().actor, uow)
        }
        refusals = {passage.id: explain_unreadable(passage, uow) for passage in passages}
    reading = cache(lambda item: desk.reading(items[item]))
    form = _form_for(review)
    shown = []
    for one in passages:
        words, where = "", "The whole document" if one.whole else name_file(items[one.item])
        if not one.takes_file and items[one.item].reason in IN_PLACE_OF_WORDS:
            words = IN_PLACE_OF_WORDS[items[one.item].reason]
        elif not one.takes_file:
            words = shorten_words(reading(one.item).text[one.start : one.end])
            page = views.page_of(reading(one.item), one.start)
            where += f", page {page}" if page else ""
        elif not one.whole:
            where += ", all of it"
        may_stop = review.state is ReviewState.PROPOSED or one.id in mine
        removable = bool(form) and not one.implied and may_stop and not refusals[one.id]
        whom, source = name_audiences(one.audiences), sources.get(one.id, "")
        later = [Audience.parse(text) for text in withholding.list_added_later(one, relatives)]
        shown.append(
            ShownPassage(
                one, words, where, whom, REASONS[one.reason], removable, source, later,
                name_audiences(sorted(one.lifted or ())), refusals[one.id],
            )
        )  # fmt: skip
    return shown


def shorten_words(text: str) -> str:
    """Return a passage on one line, or only both ends of a long one."""
    words = " ".join(text.split())
    if len(words) > 2 * _ENDS:
        return f"{words[:_ENDS]} … {words[-_ENDS:]}"
    return words


def name_file(item: Item) -> str:
    """What a file is called within its document, such as "Attachment 2"."""
    return "Main file" if item.path == "0" else f"Attachment {item.path[2:]}"


def _form_for(review: Review) -> str:
    """The route by which the present person may withhold now, if any."""
    case = Target(case=review.case)
    if review.state is ReviewState.PROPOSED and may(Action.REDACTION_DECIDE, case):
        return "redaction.withhold_passage"
    if review.state is ReviewState.SUBMITTED and may(Action.REDACTION_APPROVE, case):
        return "redaction.withhold_at_approval"
    return ""


def _recipients(desk: Desk, review: Review) -> dict[str, str]:
    return {EVERY_RELATIVE: _EVERY_RELATIVE, **dict(recipients_of(desk, review))}


def _files(desk: Desk, document: str) -> tuple[Review, list[Item]]:
    with desk.units() as uow:
        review = uow.get(Review, document)
        return review, [one for one in current_items(review, uow) if one.state == "read"]


def _page(desk: Desk, document: str, form: Form) -> str:
    review, files = _files(desk, document)
    return render_template(
        "redaction/withhold.html",
        review=review,
        called=documents_named(desk, review.case)[document],
        withheld=shown_passages(desk, document),
        alike=_show_likenesses(desk, review),
        files={one.id: name_file(one) for one in files} if len(files) > 1 else {},
        recipients=_recipients(desk, review),
        reasons=REASONS,
        action=_form_for(review),
        lifting=review.state in UNDER_REVIEW
        and may(Action.REDACTION_DECIDE, Target(case=review.case)),
        form=form,
        errors=form.errors,
    )


def _show_likenesses(desk: Desk, review: Review) -> list[dict[str, Any]]:
    """What resembles this document's passages anywhere, and any passage in this document."""
    with desk.units() as uow:
        secrets = [one.secret or one.id for one in passages_of(review, uow)]
        items = {one.id for one in current_items(review, uow)}
        found = list_open_likenesses(review.case, uow, secrets)
        found += [one for one in list_open_likenesses(review.case, uow) if one.item in items]
        found = drop_own_paper(found, review.id, uow)
    actor = Actor(identity().actor, "review")
    return show_likenesses(review.case, list(dict.fromkeys(found)), desk.units, desk.vault, actor)


def _posted(desk: Desk, document: str, *, at_approval: bool) -> Redirect | tuple[str, int]:
    form = Form()
    try:
        if passage := request.form.get("remove"):
            with desk.units() as uow:
                withholding.unwithhold(
                    document, passage, person=identity().actor, uow=uow, at_approval=at_approval
                )
                uow.commit()
            catch_up_passages(desk.document_target(document).case, desk.units, desk.vault)
            flash("It is no longer withheld.", "success")
        else:
            form, chosen = _asked(desk, document)
            if not form.ok:
                return _page(desk, document, form), 422
            told = withhold_all(
                desk,
                document,
                chosen,
                at_approval=at_approval,
                ask_first="ask_first" in request.form,
                shown_copies=read_shown_copies(),
            )
            flash(told, "success")
    except (Conflict, Invalid) as error:
        ask_if_withdrawing(error, url_for("redaction.withhold_page", document=document))
        return _page(desk, document, Form(typed=form.typed, errors={"": error.message})), 409
    return redirect(url_for("redaction.withhold_page", document=document), 303)


def _asked(desk: Desk, document: str) -> tuple[Form, list[Chosen]]:
    review, files = _files(desk, document)
    what, first, last, reason = (
        request.form.get(name, "").strip() for name in ("what", "first", "last", "reason")
    )
    audiences = list(dict.fromkeys(request.form.getlist("audience")))
    typed = {"what": what, "first": first, "last": last, "reason": reason, "audience": audiences}
    errors: dict[str, str] = {}
    places: list[tuple[str, int, int]] = []
    if what == _WORDS:
        texts = {one.id: desk.reading(one).text for one in files}
        places, errors = _found(texts, first, last)
    elif what == _WHOLE:
        places = [("", 0, 0)]
    elif what in {one.id for one in files}:
        places = [(what, 0, TO_THE_END)]
    else:
        errors["what"] = "Choose what to withhold"
    if not audiences or not set(audiences) <= _recipients(desk, review).keys():
        errors["audience"] = "Choose whom to withhold it from"
    if reason not in REASONS:
        errors["reason"] = "Choose why it is withheld"
    return Form(typed=typed, errors=errors), [Chosen(audiences, reason, *one) for one in places]


def _found(
    texts: dict[str, str], first: str, last: str
) -> tuple[list[tuple[str, int, int]], dict[str, str]]:
    """Every place of the words, or the one passage from the first words to the last; or errors."""
    if not first or len(first) > MOST_TYPED:
        return [], {"first": f"Enter the words to withhold, in up to {MOST_TYPED} characters"}
    places = [(item, *place) for item, text in texts.items() for place in repeats(first, text)]
    if not places:
        return [], {"first": "These words are not in the document. Copy them from its text"}
    if len(places) > (1 if last else MOST_PLACES):
        return [], {
            "first": f"These words appear in {len(places)} places. Enter more of the passage"
        }
    if not last:
        return places, {}
    item, start, end = places[0]
    ends = [stop for begin, stop in repeats(last, texts[item]) if begin >= start and stop >= end]
    if not ends:
        return [], {"last": "These words do not follow the first words in the same file"}
    return [(item, start, ends[0])], {}
