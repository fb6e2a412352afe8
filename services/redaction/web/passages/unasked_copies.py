"""The manager's list of relatives' older copies with a passage that nobody was asked about."""

from dataclasses import dataclass, replace
from functools import partial

from flask import Blueprint, Response, flash, redirect, render_template, request, url_for
from flask.typing import ResponseReturnValue

from services.redaction.domain.records import EditionState, Item
from services.redaction.handlers.approving.passages.unasked_copies import (
    UnaskedCopy,
    close_unasked_copies,
    list_unasked_copies,
    list_without_source,
    reopen_unasked_copy,
)
from services.redaction.handlers.building import reader
from services.redaction.web.desk import Desk
from services.redaction.web.named import audience_named, documents_named
from services.redaction.web.withholding.withhold import name_file
from shared.domain.access.policy import Action
from shared.domain.errors import Invalid
from shared.domain.purposes import CHECK_PAUSED
from shared.ports.unit_of_work import UnitOfWork
from shared.reader.screens import number_in
from shared.web.access.guard import get_case_target, guarded, identity

_PATH = "/cases/<case>/unasked-copies"


@dataclass(frozen=True, slots=True)
class _Row:
    """One copy. ``files`` has the name of each file that she can read, by its edition."""

    selection: str
    document: str
    called: str
    relative: str
    for_request: bool
    has_source: bool
    may_read: bool
    files: dict[str, str]


def add(pages: Blueprint, desk: Desk) -> None:
    """The list, its button, and the pages on which a listed copy is read."""

    @pages.get(_PATH)
    @guarded(Action.CASE_MANAGE, get_case_target)
    def unasked_copies_page(case: str) -> str:
        names = documents_named(desk, case)
        without_source = list_without_source(case, desk.units, desk.vault)
        with desk.units() as uow:
            rows = [
                _make_row(copy, names, without_source, uow)
                for copy in list_unasked_copies(case, uow)
            ]
        rows.sort(key=lambda row: (row.called, row.relative))
        return render_template("redaction/unasked_copies.html", case=case, rows=rows)

    @pages.post(_PATH)
    @guarded(Action.CASE_MANAGE, get_case_target)
    def close_unasked(case: str) -> ResponseReturnValue:
        # Only those that she was shown: some cannot be made again.
        listed = request.form.get("listed", "").split()
        without_source = list_without_source(case, desk.units, desk.vault)
        if reopened := request.form.get("reopen"):
            with desk.units() as uow:
                reopen_unasked_copy(
                    case,
                    reopened,
                    without_source,
                    person=identity().actor,
                    uow=uow,
                    vault=desk.vault,
                )
                uow.commit()
            flash("The relative can read that copy again.", "success")
            return redirect(url_for("redaction.unasked_copies_page", case=case), 303)
        with desk.units() as uow:
            count = close_unasked_copies(
                case, listed, without_source, person=identity().actor, uow=uow, vault=desk.vault
            )
            uow.commit()
        flash(f"{count} {'copy was' if count == 1 else 'copies were'} closed.", "success")
        return redirect(url_for("redaction.board_page", case=case), 303)

    @pages.get(f"{_PATH}/<edition>")
    @guarded(Action.CASE_MANAGE, get_case_target)
    def read_unasked_copy(case: str, edition: str) -> str:
        offer, person = _offer(desk, case, edition), identity().actor
        assert offer.edition is not None
        number = number_in(request.args.get("part", ""))
        address = partial(url_for, case=case, edition=edition)
        return render_template(
            "redaction/unasked_copy.html",
            case=case,
            called=offer.title.called,
            relative=audience_named(offer.edition.audience),
            screen=reader.open_screen(
                offer, number, person, vault=desk.vault, sandbox=desk.sandbox
            ),
            address=lambda part=None: address("redaction.read_unasked_copy", part=part),
            picture=lambda page: address("redaction.unasked_copy_picture", page=page),
        )

    @pages.get(f"{_PATH}/<edition>/pages/<int:page>.png")
    @guarded(Action.CASE_MANAGE, get_case_target)
    def unasked_copy_picture(case: str, edition: str, page: int) -> Response:
        offer, person = _offer(desk, case, edition), identity().actor
        picture = reader.open_picture(offer, page, person, vault=desk.vault, sandbox=desk.sandbox)
        return Response(picture, mimetype="image/png")


def _make_row(
    copy: UnaskedCopy, names: dict[str, str], without_source: set[str], uow: UnitOfWork
) -> _Row:
    document = copy.selection.document
    made = [edition for edition in copy.editions if edition.state is EditionState.PROVED]
    return _Row(
        selection=copy.selection.id,
        document=document,
        called=names[document],
        relative=audience_named(copy.selection.audience),
        for_request=copy.selection.for_request,
        has_source=document not in without_source,
        may_read=reader.offer(document, reader.View.NAMES, "", uow).names_allowed,
        files={edition.id: name_file(uow.get(Item, edition.item)) for edition in made},
    )


def _offer(desk: Desk, case: str, edition_id: str) -> reader.Offer:
    """Return a listed copy to read. Raises Invalid ``item-missing``.

    A relative's copy can show names, and what is withheld from the partners. So the manager reads
    it only where she may read its source.
    """
    with desk.units() as uow:
        for copy in list_unasked_copies(case, uow):
            for edition in copy.editions:
                if edition.id == edition_id and edition.state is EditionState.PROVED:
                    offer = reader.offer(edition.document, reader.View.NAMES, edition.item, uow)
                    if offer.names_allowed:
                        return replace(offer, edition=edition, purpose=CHECK_PAUSED)
    raise Invalid("item-missing", "This copy is closed, or you may not read it.")
