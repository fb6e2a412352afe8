"""A document's doubtful names by their form, each place with its own answer."""

from collections import defaultdict
from functools import cache

from flask import Blueprint, flash, redirect, render_template, request, url_for
from flask.typing import ResponseReturnValue

from services.redaction.domain.records import CaseRegister, Proposal, ProposalState
from services.redaction.handlers.documents.labels import open_labels, rename_candidates
from services.redaction.web import views
from services.redaction.web.case_table.contents import open_table
from services.redaction.web.case_table.place import (
    is_from_table,
    link_after_answer,
    link_to_row,
    read_way_back,
)
from services.redaction.web.desk import Desk, Sight
from services.redaction.web.named import documents_named
from shared.domain.access.policy import Action
from shared.domain.errors import Invalid
from shared.web.access.guard import guarded

_AROUND = 160  # characters
_MOST = 100  # places on one form
_NOBODY = "?"


def add(pages: Blueprint, desk: Desk) -> None:
    """The page and its form."""

    @pages.get("/documents/<document>/who")
    @guarded(Action.REDACTION_DECIDE, desk.find_target)
    def show_doubtful_names(document: str) -> str:
        sight, forms = desk.sight(document), defaultdict(list)
        read = cache(lambda item: desk.reading(desk.file(document, item)))
        table = open_table(desk, sight.review.case)
        marks = _list_doubts(desk, sight)
        for one in marks[:_MOST]:
            around = views.around_of(read(one.item), one.start, one.end, (), _AROUND)
            forms[one.fingerprint].append((one, around))
        return render_template(
            "redaction/who.html",
            review=sight.review,
            row_address=link_to_row(desk, sight.review.case) if is_from_table() else "",
            called=documents_named(desk, sight.review.case)[document],
            forms=list(forms.values()),
            more=len(marks[_MOST:]),
            everybody=table.name_everybody(),
            nobody=_NOBODY,
        )

    @pages.post("/documents/<document>/who")
    @guarded(Action.REDACTION_DECIDE, desk.find_target)
    def identify_doubtful_names(document: str) -> ResponseReturnValue:
        chosen, doubts = defaultdict(list), _list_doubts(desk, desk.sight(document))
        for one in (one for one in doubts if one.id in request.form):
            if label := request.form[one.id] or request.form.get(one.fingerprint[:16]):
                chosen[label, label in {_NOBODY, *one.candidates}].append(one.id)
        if not {label for label, fits in chosen if not fits} <= _list_labels(desk, document):
            raise Invalid("candidate-unknown", "Choose one of the people of this case.")
        for (label, fits), marks in chosen.items():
            if fits:
                seen = dict.fromkeys(marks, ProposalState.OPEN)
                desk.apply_change(document, "identify", marks=seen, entry=label.strip(_NOBODY))
            else:
                desk.apply_change(document, "label", marks=marks, label=label, everywhere=False)
        left = len(doubts) - sum(map(len, chosen.values()))
        if chosen:
            flash("Your answers are saved.", "success")
        return redirect(_link_onward(desk, document, left, has_more=len(doubts) > _MOST), 303)


def _link_onward(desk: Desk, document: str, left: int, *, has_more: bool) -> str:
    """Return where an answer leads. If the form ``has_more``, some places were not shown."""
    if not is_from_table():
        page = "show_doubtful_names" if left else "document_page"
        return url_for(f"redaction.{page}", document=document)
    case = desk.document_target(document).case
    if left and has_more:
        way_back = read_way_back(desk, case)
        return url_for("redaction.show_doubtful_names", document=document, **way_back)
    # A name that she passed over here has a row of its own, which asks again.
    return link_after_answer(desk, case)


def _list_labels(desk: Desk, document: str) -> set[str]:
    return set(open_table(desk, desk.document_target(document).case).name_everybody())


def _list_doubts(desk: Desk, sight: Sight) -> list[Proposal]:
    with desk.units() as uow:
        record = uow.get(CaseRegister, sight.review.case)
    register, labeller = desk.open_register(record), open_labels(record, desk.vault)
    return [
        rename_candidates(one, register, labeller)
        for one in sorted(sight.proposals, key=lambda one: (one.item, one.start))
        if one.candidates and one.state is ProposalState.OPEN
    ]
