"""The reader's pages: contents, a document, search, the key to the labels, notes."""

import hmac
from collections.abc import Callable, Mapping
from dataclasses import dataclass
from functools import partial
from typing import Any

from flask import Blueprint, Response, current_app, redirect, render_template, request, url_for
from werkzeug.wrappers import Response as Redirect

from services.storage.domain.passages import Highlighter
from services.storage.domain.records import ReleaseItem
from services.storage.domain.search import LONGEST, Query
from services.storage.handlers.reader.label_key import list_bracketed
from services.storage.handlers.reader.reading import ReleaseView
from services.storage.web.reader.api import BundleSearchSchema, PageNoteSchema
from services.storage.web.reader.notes import Notes
from services.storage.web.reader.passages import Passages
from services.storage.web.reader.passages_api import NewPassageSchema, PassageNoteSchema
from services.storage.web.reader.reading import (
    HITS_AT_ONCE,
    Found,
    Reader,
    highlights,
    open_for_page,
    open_to,
)
from services.storage.web.reader.reviewer_names import list_named_labels, show_names
from shared.domain.access.policy import Action
from shared.domain.errors import Invalid
from shared.web.access.guard import guarded, identity, subject
from shared.web.downloads import download
from shared.web.pages.forms import read_form

Guard = Callable[[Any], Any]
_LONGEST_NUMBER = 7


@dataclass(frozen=True, slots=True)
class Viewing:
    """How a file is being read: as pictures of its pages or as text, and with which words marked.

    A relative gets text, and no words in addresses, which a browser's history would keep.
    """

    view: ReleaseView
    item: ReleaseItem
    pictures: bool
    words: str

    @classmethod
    def asked(cls, view: ReleaseView, item: ReleaseItem) -> Viewing:
        """As the address says."""
        how = request.args.get("view", "text" if view.for_family else "pages")
        words = request.args.get("words", "")[:LONGEST]
        return cls(view, item, how == "pages" and item.file_type == "pdf", words)

    def address(self, page: int, endpoint: str = "library.read", **other: Any) -> str:
        """Another page, read in the same way."""
        usual = self.item.file_type != "pdf" or self.pictures != self.view.for_family
        how = None if usual else "pages" if self.pictures else "text"
        kept: dict[str, Any] = {"view": how, "words": self.words or None} | other
        return url_for(endpoint, release=self.view.release.id, item=self.item.id, page=page, **kept)


def add(pages: Blueprint, reader: Reader) -> None:
    """The routes."""
    desk = reader.desk
    own = guarded(Action.RELEASE_READ, lambda args: desk.release_target(args["release"]))
    _add_bundle(pages, reader, own)
    _add_document(pages, reader, own)
    _add_notes(pages, reader, own)
    _add_passages(pages, reader, own)


def _render(name: str, view: ReleaseView, /, **more: Any) -> str:
    """A page of the reader. The key lets its script keep unsent notes in the browser, sealed."""
    secret = current_app.secret_key or b""
    secret = secret.encode() if isinstance(secret, str) else secret
    key = hmac.digest(secret, f"unsent-notes/{view.release.id}".encode(), "sha256").hex()
    more.setdefault("back", url_for("library.bundle", release=view.release.id))
    return render_template(
        f"library/{name}.html", bundle=view, notes_key="" if view.for_family else key, **more
    )


def _add_bundle(pages: Blueprint, reader: Reader, own: Guard) -> None:
    desk = reader.desk

    @pages.get("/bundles/<release>")
    @own
    def bundle(release: str) -> str:
        view = desk.readable(release, subject())
        return _render(
            "bundle",
            view,
            shows=desk.shows,
            counts=reader.page_counts(view),
            repeats=reader.find_repeats(view),
            places=reader.places(view),
            back=url_for("library.bundles"),
        )

    @pages.route("/bundles/<release>/search", methods=["GET", "POST"])
    @own
    def search(release: str) -> Redirect | tuple[str, int]:
        view = desk.readable(release, subject())
        form = read_form(BundleSearchSchema(), request.values)
        words, errors = form.typed.get("words", ""), dict(form.errors)
        if cited := reader.cited(view, words):
            address = url_for("library.read", release=release, item=cited[0].id, page=cited[1])
            return redirect(address, 303)
        query = Query.of(words)
        if "words" in form.typed and not query:
            errors = {"words": "Enter a word to search for."}
        skip, within = form.values.get("skip", 0), form.values.get("within", "")
        found = Found() if errors else reader.search(view, query, skip, within)
        page = _render(
            "search", view, found=found, words=words, errors=errors, skip=skip, within=within,
            at_once=HITS_AT_ONCE, watermark=reader.watermark(view),
        )  # fmt: skip
        return page, 422 if errors else 200

    @pages.get("/bundles/<release>/labels")
    @own
    def labels(release: str) -> str:
        view = desk.readable(release, subject())
        found, unsearched = reader.labels(view)
        names = show_names(desk, view, identity(), [label.text for label in found])
        return _render("labels", view, labels=found, unsearched=unsearched, names=names)

    @pages.get("/bundles/<release>/read/<item>/pages/<int:page>/name")
    @own
    def name_for_label(release: str, item: str, page: int) -> str:
        """Say who a label on this page stands for, if the reviewer was given that name."""
        view, file = open_for_page(desk, release, item, subject())
        label = request.args.get("label", "")
        on_page = list_bracketed(reader.page(view, file, page, words=False).text)
        asked = [label] if label in on_page else []
        name = show_names(desk, view, identity(), asked, file.document).get(label, "")
        roles = view.open_roles() if name else None
        role = roles.get(label, "") if roles else ""
        back = url_for("library.read", release=release, item=item, page=page)
        citation = view.citation(file, page)
        return _render(
            "name", view, citation=citation, label=label, name=name, role=role, back=back
        )


def _add_document(pages: Blueprint, reader: Reader, own: Guard) -> None:
    desk = reader.desk

    @pages.get("/bundles/<release>/read/<item>")
    @own
    def read(release: str, item: str) -> Redirect | tuple[str, int]:
        view, typed = desk.readable(release, subject()), request.args.get("page")
        of_document = next((one for one in view.items if one.document == item), None)
        if newer := of_document or reader.successor(view, item):
            return redirect(
                url_for("library.read", release=release, item=newer.id, page=typed), 303
            )
        viewing = Viewing.asked(view, view.item(item))
        reader.check_page(view, viewing.item, 1)
        place, count = reader.places(view).get(item), reader.page_count(view, viewing.item) or 1
        number, passage = (place.page, place.passage) if place else (1, 0)
        if typed is None:
            reader.keep_place(view, viewing.item, number, passage)
            return _document(reader, viewing, number, passage=passage), 200
        wanted = typed.strip()
        if not (wanted.isdecimal() and len(wanted) <= _LONGEST_NUMBER and 0 < int(wanted) <= count):
            errors = {"page": f"Enter a page from 1 to {count}."}
            return _document(reader, viewing, number, errors=errors, typed_page=typed), 422
        reader.keep_place(view, viewing.item, int(wanted), 0)
        return _document(reader, viewing, int(wanted)), 200

    @pages.get("/bundles/<release>/read/<item>/pages/<int:page>")
    @own
    def sheet(release: str, item: str, page: int) -> str:
        """One page alone, for the script to add to those on the screen."""
        viewing = Viewing.asked(*open_for_page(desk, release, item, subject()))
        return _render("_sheet", viewing.view, **_sheet(reader, viewing, page))

    @pages.get("/bundles/<release>/read/<item>/pages/<int:page>.png")
    @own
    def picture(release: str, item: str, page: int) -> Response:
        view, file = open_for_page(desk, release, item, subject())
        return Response(reader.picture(view, file, page), mimetype="image/png")


def _document(reader: Reader, viewing: Viewing, number: int, **more: Any) -> str:
    return _render("read", viewing.view, **_sheet(reader, viewing, number), **more)


def _sheet(reader: Reader, viewing: Viewing, number: int) -> Mapping[str, Any]:
    view, item, query = viewing.view, viewing.item, Query.of(viewing.words)
    shown = reader.page(view, item, number, words=viewing.pictures)
    notes = Notes(reader.desk).of(view, document=item.document, page=number)
    passages = Passages(reader)
    marked = [] if view.for_family else passages.list_on_page(view, item, number)
    return {
        "passages": marked,
        "passage_boxes": [box for one in marked for box in one.find_boxes(shown)],
        "seal_for_question": partial(passages.seal_for_question, view),
        "answered": passages.list_answered(view, item) if number == 1 else (),
        "named_labels": list_named_labels(
            reader.desk, view, identity(), list_bracketed(shown.text)
        ),
        "viewing": viewing,
        "item": item,
        "page": number,
        "shown": shown,
        "query": Highlighter(query, [one.words for one in marked]) if marked else query,
        "highlights": highlights(shown, query),
        "watermark": reader.watermark(view),
        "note": next((one for one in notes if one.item == item.id), None),
        "earlier_notes": [one for one in notes if one.text and not one.current],
    }


def _add_notes(pages: Blueprint, reader: Reader, own: Guard) -> None:
    desk, notes = reader.desk, Notes(reader.desk)

    @pages.post("/bundles/<release>/read/<item>/pages/<int:page>/note")
    @own
    def save_note(release: str, item: str, page: int) -> Redirect | tuple[str, int]:
        view, file = open_to(desk, release, item, subject())
        reader.check_page(view, file, page)
        viewing, form = Viewing.asked(view, file), read_form(PageNoteSchema())
        try:
            if not form.ok:
                raise Invalid("note-form", "Your note was not saved. Save it again.")  # noqa: TRY301
            notes.save(view, file, page, form.values["text"], form.values["version"])
        except Invalid as error:
            errors, typed = {f"note-{page}": error.message}, form.typed.get("text", "")
            return _document(reader, viewing, page, errors=errors, typed_note=typed), 422
        return redirect(viewing.address(page), 303)

    @pages.get("/bundles/<release>/notes")
    @own
    def own_notes(release: str) -> str:
        view = desk.readable(release, subject())
        written = [one for one in notes.of(view) if one.text.strip()]
        passages, watermark = Passages(reader).list_all(view), reader.watermark(view)
        return _render("notes", view, notes=written, passages=passages, watermark=watermark)

    @pages.get("/bundles/<release>/notes.csv")
    @guarded(Action.RELEASE_READ, lambda args: desk.release_target(args["release"]), file=True)
    def export_notes(release: str) -> Response:
        view = desk.own(release, subject())
        made = notes.export(view, partial(Passages(reader).list_for_export, view))
        return download([made], "notes.csv")


def _add_passages(pages: Blueprint, reader: Reader, own: Guard) -> None:
    desk, passages = reader.desk, Passages(reader)
    on_page = "/bundles/<release>/read/<item>/pages/<int:page>/passages"

    @pages.post(on_page)
    @own
    def mark_passage(release: str, item: str, page: int) -> Redirect | tuple[str, int]:
        view, file = open_to(desk, release, item, subject())
        viewing, form = Viewing.asked(view, file), read_form(NewPassageSchema())
        words, text = form.typed.get("quotation", ""), form.typed.get("text", "")
        try:
            made = passages.mark(view, file, page, words, text, form.values.get("near", 0))
        except Invalid as error:
            errors = {f"quotation-{page}" + "-note" * (error.code == "note-long"): error.message}
            return _document(reader, viewing, page, errors=errors, typed=form.typed), 422
        return redirect(viewing.address(page, _anchor=made.id), 303)

    @pages.post(f"{on_page}/<passage>")
    @own
    def change_passage(
        release: str, item: str, page: int, passage: str
    ) -> Redirect | tuple[str, int]:
        view, file = open_to(desk, release, item, subject())
        viewing, form = Viewing.asked(view, file), read_form(PassageNoteSchema())
        if request.form.get("step") == "remove":
            passages.remove(view, passage)
            return redirect(viewing.address(page), 303)
        try:
            text, seen = form.typed.get("text", ""), form.values.get("version", 0)
            passages.save_note(view, passage, text, seen)
        except Invalid as error:
            if error.code != "note-long":
                raise
            errors = {f"note-{passage}": error.message}
            return _document(reader, viewing, page, errors=errors, typed=form.typed), 422
        return redirect(viewing.address(page, _anchor=passage), 303)
