"""The last part of a case's table: the words that nothing proposed and that could be names."""

from typing import Any

from flask import Blueprint, redirect, render_template, request, url_for

from services.redaction.domain.records import CaseRegister
from services.redaction.web.case_table.api import TableChangeSchema
from services.redaction.web.case_table.contents import (
    WORDS_SHOWN,
    change_table,
    open_word_list,
    quote_words,
)
from services.redaction.web.case_table.page import SECTIONS, Answer
from services.redaction.web.case_table.place import read_table_place
from services.redaction.web.desk import Desk
from services.redaction.web.undone import describe_undo
from services.redaction.web.withdrawing import ask_if_withdrawing
from shared.domain.access.policy import Action, Target
from shared.domain.errors import Conflict, Invalid
from shared.domain.ids import new_id
from shared.web.access.guard import get_case_target, guarded, may
from shared.web.pages.forms import Form, read_form

_DONE = {
    "take-out-word": "The last word is redacted everywhere, and gets a row in the table. "
    "Where it may be an everyday word, another row asks.",
    "pass-words": "Saved as not a name, for later documents too. "
    "Where relatives would read [Name], the second reader must agree first.",
}


def add(pages: Blueprint, desk: Desk) -> None:
    """The page and its form."""

    @pages.get("/cases/<case>/table/words")
    @guarded(Action.REDACTION_SEE, get_case_target)
    def words_page(case: str) -> str:
        return _show(desk, case, {})

    @pages.post("/cases/<case>/table/words")
    @guarded(Action.REDACTION_DECIDE, get_case_target)
    def decide_words(case: str) -> Answer:
        form, asked = read_form(TableChangeSchema()), _keep_asked(desk, case)
        if form.ok:
            try:
                change_table(desk, case, form.values)
            except (Conflict, Invalid) as error:
                ask_if_withdrawing(error, url_for("redaction.words_page", case=case, **asked))
                form = Form({}, form.typed, {"": error.message})
        if not form.ok:
            return _show(desk, case, form.errors), 422
        where: dict[str, Any] = {"did": form.values["op"], "word": request.args.get("next")}
        if form.values["op"] == "undo":
            where["undone"] = form.values["key"]
        elif form.values["words"]:
            where |= {"change": form.values["key"], "was": form.values["words"][0]}
        return redirect(url_for("redaction.words_page", case=case, **where, **asked), 303)


def _keep_asked(desk: Desk, case: str) -> dict[str, Any]:
    """Return which list is open, and the document from which the table was opened."""
    lists = {name: "yes" if request.args.get(name) else None for name in ("passed", "rest")}
    return lists | {"from": read_table_place(desk, case)["from"]}


def _show(desk: Desk, case: str, errors: object) -> str:
    with desk.units() as uow:
        record = uow.get(CaseRegister, case)
    left, passed = open_word_list(desk, case)
    likely = [word for word in left if word.is_likely]
    rest = [word for word in left if not word.is_likely]
    asked = _keep_asked(desk, case)
    if asked["passed"]:
        words = passed
    elif asked["rest"]:
        words = rest
    else:
        words = likely
    ids = {at: one.id for at, one in enumerate(words)}
    at = next((at for at, key in ids.items() if key == request.args.get("word")), 0)
    first = at - at % WORDS_SHOWN
    shown = quote_words(desk, case, words[first : first + WORDS_SHOWN])
    return render_template(
        "redaction/words.html",
        record=record,
        asked=asked,
        sections=SECTIONS,
        words_left=len(likely),
        words_folded=len(rest),
        words_passed=len(passed),
        words=shown,
        chosen=shown[at - first] if shown else None,
        first=first,
        total=len(words),
        steps={
            "before": ids.get(at - 1),
            "after": ids.get(at + 1),
            "earlier": ids.get(first - WORDS_SHOWN),
            "further": ids.get(first + WORDS_SHOWN),
        },
        decides=may(Action.REDACTION_DECIDE, Target(case=case)),
        done=_DONE.get(request.args.get("did", ""), ""),
        undone=describe_undo(desk, case),
        key=new_id("change"),
        errors=errors,
    )
