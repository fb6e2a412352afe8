"""The page on which an officer gives a document's files better titles than the standard ones."""

from __future__ import annotations

from collections.abc import Mapping

from flask import Blueprint, flash, redirect, render_template, request, url_for
from werkzeug.wrappers import Response

from services.redaction.domain.file_titles import normalise_title
from services.redaction.domain.records import Review, ReviewState
from services.redaction.domain.spans import Category
from services.redaction.handlers.approving.title_checker import TitleChecker
from services.redaction.handlers.deciding.file_titles import (
    TitledFile,
    list_titled_files,
    save_titles,
)
from services.redaction.web.desk import Desk
from services.redaction.web.pages.named import audience_named, documents_named, recipients_of
from shared.contracts.marks import LIKE_WITHHELD, REGISTERED, WITHHELD, Mark
from shared.domain.errors import Conflict, Invalid
from shared.domain.policy import Action, Target
from shared.web.forms import Form
from shared.web.guard import guarded, identity, may

_REASONS = {
    REGISTERED: "it is on the register. You can use a label, such as Child A",
    WITHHELD: "it is taken out or withheld in this case",
    LIKE_WITHHELD: "it is like a withheld passage",
    Category.DATE: "the date is too exact for one of the recipients ({})",
}


def blueprint(desk: Desk, checker: TitleChecker) -> Blueprint:
    """The page, and ``list_files_with_titles`` for the templates of other pages."""
    pages = Blueprint("file_titles", __name__)

    @pages.app_template_global()
    def list_files_with_titles(review: Review) -> list[TitledFile]:
        return list_titled_files(review, desk.units, desk.vault)

    @pages.get("/documents/<document>/titles")
    @guarded(Action.REDACTION_SEE, desk.find_target)
    def show(document: str) -> str:
        review, files = _load_files(desk, document)
        typed = {field: one.typed for field, one in files.items()}
        errors = _check_titles(desk, checker, review, typed)
        return _render_page(desk, review, files, Form(typed=typed, errors=errors))

    @pages.post("/documents/<document>/titles")
    @guarded(Action.REDACTION_DECIDE, desk.find_target)
    def save(document: str) -> Response | tuple[str, int]:
        review, files = _load_files(desk, document)
        typed = {field: request.form.get(field, one.typed) for field, one in files.items()}
        if errors := _check_titles(desk, checker, review, typed):
            return _render_page(desk, review, files, Form(typed=typed, errors=errors)), 422
        titles = {files[field]: normalise_title(one) for field, one in typed.items()}
        changed = {file.item: one for file, one in titles.items() if one != file.typed}
        version = request.form.get("version", 0, type=int)
        try:
            with desk.units() as uow:
                save_titles(
                    document, version, changed, person=identity().actor, uow=uow, vault=desk.vault
                )
                uow.commit()
        except Conflict as error:
            form = Form(typed=typed, errors={"": error.message})
            return _render_page(desk, review, files, form), 409
        if changed:
            flash("Saved. Recipients see a new title once the document is approved.", "success")
        return redirect(url_for("redaction.document_page", document=document), 303)

    return pages


def _load_files(desk: Desk, document: str) -> tuple[Review, dict[str, TitledFile]]:
    """The document, and its files by the names of their fields."""
    with desk.units() as uow:
        review = uow.get(Review, document)
    files = list_titled_files(review, desk.units, desk.vault)
    return review, {f"title-{number}": one for number, one in enumerate(files, 1)}


def _check_titles(
    desk: Desk, checker: TitleChecker, review: Review, typed: Mapping[str, str]
) -> dict[str, str]:
    """By field, why a title cannot go to everybody whom the document may be approved for."""
    titles, errors = {}, {}
    for field, untrusted_title in typed.items():
        try:
            if title := normalise_title(untrusted_title):
                titles[field] = title
        except Invalid as error:
            errors[field] = error.message
    for audience, _ in recipients_of(desk, review) if titles else ():
        for field, mark in checker.find_marks(review.case, audience, titles).items():
            errors[field] = _explain_mark(mark, titles.pop(field), audience)
    return {field: errors[field] for field in typed if field in errors}


def _explain_mark(mark: Mark, title: str, audience: str) -> str:
    if mark.start == mark.end:
        return "Use other words: the title holds a name or number from the register"
    reason = _REASONS.get(mark.category, "it could identify somebody")
    return f"Change “{title[mark.start : mark.end]}”: {reason.format(audience_named(audience))}"


def _render_page(desk: Desk, review: Review, files: Mapping[str, TitledFile], form: Form) -> str:
    decides = may(Action.REDACTION_DECIDE, Target(case=review.case))
    return render_template(
        "redaction/titles.html",
        review=review,
        called=documents_named(desk, review.case)[review.id],
        files=files,
        form=form,
        errors=form.errors,
        deciding=decides and review.state is ReviewState.PROPOSED,
    )
