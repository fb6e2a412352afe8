"""The page on which an officer gives a document's files better titles than the standard ones."""

from collections.abc import Callable, Mapping
from functools import partial

from flask import Blueprint, flash, redirect, render_template, request, url_for
from werkzeug.wrappers import Response

from services.redaction.domain.copies.file_titles import normalise_title
from services.redaction.domain.records import Item, Review, ReviewState
from services.redaction.domain.spans import Category
from services.redaction.handlers.approving.copies.edition_plans import wanted_for
from services.redaction.handlers.approving.typed_text.title_checker import TitleChecker
from services.redaction.handlers.building.contents_entries import write_edition_title
from services.redaction.handlers.building.editions import reserved_labels
from services.redaction.handlers.deciding.copies.file_titles import (
    TitledFile,
    list_titled_files,
    propose_title,
    save_titles,
)
from services.redaction.handlers.deciding.copies.own_titles import (
    OwnTitle,
    find_opening,
    quote_opening,
)
from services.redaction.handlers.documents.reviews import current_items
from services.redaction.web.desk import Desk
from services.redaction.web.named import audience_named, documents_named, recipients_of
from shared.contracts.marks import LIKE_WITHHELD, PROFESSIONAL, REGISTERED, WITHHELD, Mark
from shared.domain.access.policy import Action, Target
from shared.domain.copies.audience import Audience, AudienceKind
from shared.domain.document_names import SELF_TITLED
from shared.domain.errors import Conflict, Invalid
from shared.ports.vault import Actor
from shared.web.access.guard import guarded, identity, may
from shared.web.pages.forms import Form
from shared.web.titles import titles_of

_SHOWN_FOR = str(AudienceKind.REVIEWER)
_QUOTED_PAGES = 200  # a longer file would keep the workbench waiting
_REASONS = {
    REGISTERED: "it matches the register. You can use a label, such as Child A",
    WITHHELD: "it is redacted or withheld in this case",
    PROFESSIONAL: "it is redacted in this case",
    LIKE_WITHHELD: "it is similar to a withheld passage",
    Category.DATE: "the date is too exact for one of the recipients ({})",
}


def blueprint(desk: Desk, checker: TitleChecker) -> Blueprint:
    """The page, and what the templates of other pages ask about titles."""
    pages = Blueprint("file_titles", __name__)

    @pages.app_template_global()
    def list_files_with_titles(review: Review) -> list[TitledFile]:
        return list_titled_files(review, desk.units, desk.vault)

    @pages.app_template_global()
    def propose_file_title(review: Review, item: Item, audience: str) -> str:
        """Before the check, which can only make it plainer; empty if it is typed or standard."""
        untyped = [f for f in list_files_with_titles(review) if f.item == item.id and not f.typed]
        title = _propose_title(desk, review, item, audience, lambda _: True) if untyped else ""
        return "" if untyped and title == untyped[0].standard else title

    @pages.app_template_global()
    def quote_file_title(review: Review, item: Item) -> str:
        """In the file's own words, so that it stays true while the officer decides."""
        typed = (one.typed for one in list_files_with_titles(review) if one.item == item.id)
        with desk.units() as uow:
            purpose = titles_of([review.id], uow)[review.id].purpose
        quoted = item.state == "read" and purpose in SELF_TITLED and item.pages <= _QUOTED_PAGES
        return next(typed, "") or (quote_opening(desk.reading(item)) if quoted else "")

    @pages.get("/documents/<document>/titles")
    @guarded(Action.REDACTION_SEE, desk.find_target)
    def show(document: str) -> str:
        review, files = _load_files(desk, document)
        typed = {field: one.typed for field, one in files.items()}
        errors = _check_titles(desk, checker, review, typed)
        return _render_page(desk, checker, review, files, Form(typed=typed, errors=errors))

    @pages.post("/documents/<document>/titles")
    @guarded(Action.REDACTION_DECIDE, desk.find_target)
    def save(document: str) -> Response | tuple[str, int]:
        review, files = _load_files(desk, document)
        typed = {field: request.form.get(field, one.typed) for field, one in files.items()}
        if errors := _check_titles(desk, checker, review, typed):
            form = Form(typed=typed, errors=errors)
            return _render_page(desk, checker, review, files, form), 422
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
            return _render_page(desk, checker, review, files, form), 409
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
        return "Use other words: the title includes a name or number from the register"
    reason = _REASONS.get(mark.category, "it could identify somebody")
    return f"Change “{title[mark.start : mark.end]}”: {reason.format(audience_named(audience))}"


def _propose_title(
    desk: Desk, review: Review, item: Item, audience: str, passes: Callable[[str], bool]
) -> str:
    """A file's title for an audience if none is typed, and all that is open were taken out."""
    with desk.units() as uow:
        name, items = titles_of([review.id], uow)[review.id], current_items(review, uow)
    own, ports = OwnTitle(), (desk.units, desk.vault)
    if name.purpose in SELF_TITLED and find_opening(reading := desk.reading(item)):
        reader, actor = Audience.parse(audience), Actor(identity().actor, "register")
        wanted = wanted_for(item, reading, reader, *ports, actor, open_too=True)
        own = write_edition_title(
            reading, wanted, reserved_labels(item.case, reading, wanted, *ports)
        )
    return propose_title(item.id, items, name, own, passes)


def _render_page(
    desk: Desk, checker: TitleChecker, review: Review, files: Mapping[str, TitledFile], form: Form
) -> str:
    passes = partial(checker.is_readable, review.case, _SHOWN_FOR)
    proposed = {
        field: _propose_title(desk, review, desk.item(one.item), _SHOWN_FOR, passes)
        for field, one in files.items()
    }
    decides = may(Action.REDACTION_DECIDE, Target(case=review.case))
    return render_template(
        "redaction/titles.html",
        review=review,
        called=documents_named(desk, review.case)[review.id],
        files=files,
        proposed=proposed,
        form=form,
        errors=form.errors,
        deciding=decides and review.state is ReviewState.PROPOSED,
    )
