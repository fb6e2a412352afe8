"""The list of a case's withheld passages, where two people lift one whose document is gone."""

from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass
from functools import cache, partial
from typing import Any

from flask import Blueprint, flash, redirect, render_template, request, url_for
from flask.typing import ResponseReturnValue

from services.redaction.domain.records import CaseRegister, Item
from services.redaction.domain.withholding.withheld import LEFT_OUT, REASONS, Passage
from services.redaction.handlers.deciding.withholding import lifting
from services.redaction.handlers.deciding.withholding.case_places import (
    find_hits,
    list_doubts,
    list_open_likenesses,
    show_likenesses,
    show_places,
)
from services.redaction.handlers.deciding.withholding.lifting import CasePassage
from services.redaction.handlers.documents.case_files import open_text
from services.redaction.handlers.documents.reviews import name_documents
from services.redaction.handlers.rules.catching_up import catch_up_passages
from services.redaction.web.desk import Desk
from services.redaction.web.held_back import WORDS_CLOSED, WORDS_HELD
from services.redaction.web.withholding.withhold import shorten_words
from shared.domain.access.policy import Action, Target
from shared.domain.copies.audience import name_audiences
from shared.domain.errors import Conflict
from shared.ports.vault import Actor
from shared.web.access.guard import get_case_target, guarded, identity, may


@dataclass(frozen=True, slots=True)
class _Card:
    """A passage as the page shows it. ``no_words`` says why there are no ``words``."""

    passage: CasePassage
    document: str
    words: str
    no_words: str
    audiences: str
    reason: str
    repeated_in: Mapping[str, str]
    given_away_in: Sequence[Mapping[str, Any]]


def add(pages: Blueprint, desk: Desk) -> None:
    """Add the page, the officer's form and the second reader's two."""

    @pages.get("/cases/<case>/withheld")
    @guarded(Action.REDACTION_SEE, get_case_target)
    def case_passages_page(case: str) -> str:
        return _render(desk, case)

    @pages.post("/cases/<case>/withheld/ask")
    @guarded(Action.REDACTION_DECIDE, get_case_target)
    def ask_to_lift_passage(case: str) -> ResponseReturnValue:
        done = "It stays withheld until a second reader agrees on this page."
        return _change(desk, case, lifting.ask_to_lift, done)

    @pages.post("/cases/<case>/withheld/agree")
    @guarded(Action.REDACTION_APPROVE, get_case_target)
    def agree_to_lift_passage(case: str) -> ResponseReturnValue:
        done = "It is no longer withheld. Each copy will show it once that copy is approved again."
        return _change(desk, case, partial(lifting.agree_to_lift, clock=desk.clock), done)

    @pages.post("/cases/<case>/withheld/refuse")
    @guarded(Action.REDACTION_APPROVE, get_case_target)
    def refuse_to_lift_passage(case: str) -> ResponseReturnValue:
        return _change(desk, case, lifting.refuse_lifting, "It stays withheld.")


def _change(desk: Desk, case: str, act: Callable[..., None], done: str) -> ResponseReturnValue:
    secret_id = request.form.get("passage", "")
    try:
        with desk.units() as uow:
            act(case, secret_id, person=identity().actor, uow=uow, vault=desk.vault)
            uow.commit()
    except Conflict as error:
        return _render(desk, case, error.message), 409
    catch_up_passages(case, desk.units, desk.vault)
    flash(done, "success")
    return redirect(url_for("redaction.case_passages_page", case=case), 303)


def _render(desk: Desk, case: str, error: str = "") -> str:
    with desk.units() as uow:
        record = uow.get(CaseRegister, case)
    cards = _list_cards(desk, case)
    gone = [card for card in cards if not card.passage.is_in_document]
    return render_template(
        "redaction/case_passages.html",
        record=record,
        waiting=[card for card in gone if card.passage.asked_by],
        gone=[card for card in gone if not card.passage.asked_by],
        in_documents=[card for card in cards if card.passage.is_in_document],
        me=identity().actor,
        may_ask=may(Action.REDACTION_DECIDE, Target(case=case)),
        may_agree=may(Action.REDACTION_APPROVE, Target(case=case)),
        errors={"": error} if error else {},
    )


def _list_cards(desk: Desk, case: str) -> list[_Card]:
    with desk.units() as uow:
        passages = lifting.list_case_passages(case, uow, desk.vault)
        names = name_documents(case, uow)
        hits = find_hits(case, uow)
    # What was only left out is on the relative's own page for as long as its document is there.
    secrets = [passage for passage in passages if passage.secret.reason != LEFT_OUT]
    left_out = [
        passage
        for passage in passages
        if passage.secret.reason == LEFT_OUT and not passage.is_in_document
    ]
    read = cache(partial(open_text, vault=desk.vault, actor=Actor(identity().actor, "review")))

    cards = []
    for passage in (*secrets, *left_out):
        repeated_in = {
            hit.document: names[hit.document]
            for hit in hits
            if hit.secret == passage.secret.id
            and hit.document != passage.origin.document
            and any(place.certain for place in hit.places)
        }
        no_words = _explain_no_words(passage)
        card = _Card(
            passage=passage,
            document=names[passage.origin.document],
            words="" if no_words else _read_words(passage, read),
            no_words=no_words,
            audiences=name_audiences(passage.secret.audiences),
            reason=REASONS[passage.secret.reason],
            repeated_in=repeated_in,
            given_away_in=_list_giveaways(desk, case, passage.secret.id),
        )
        cards.append(card)
    return cards


def _list_giveaways(desk: Desk, case: str, secret: str) -> list[dict[str, Any]]:
    """Return the places that may give a secret away and are not withheld, with their words."""
    with desk.units() as uow:
        hits = find_hits(case, uow, secret=(secret,))
        doubts = list_doubts(hits, uow.find(Passage, case=case))
        likenesses = list_open_likenesses(case, uow, [secret])
    if not doubts and not likenesses:
        return []
    actor = Actor(identity().actor, "review")
    return [
        *show_places(case, doubts, desk.units, desk.vault, actor)["places"],
        *show_likenesses(case, likenesses, desk.units, desk.vault, actor),
    ]


def _explain_no_words(passage: CasePassage) -> str:
    if passage.is_wrong_childs:
        return WORDS_CLOSED
    if passage.is_held:
        return WORDS_HELD
    if passage.origin.whole:
        return "The whole document"
    if passage.origin.takes_file:
        return "A whole file of the document"
    if passage.is_destroyed:
        return (
            "Destroyed with the original documents. Lockgate can still recognise the words if "
            "they are repeated."
        )
    return ""


def _read_words(passage: CasePassage, read: Callable[[Item], str]) -> str:
    return shorten_words(read(passage.item)[passage.origin.start : passage.origin.end])
