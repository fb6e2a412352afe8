"""The pages that show how a copy of one of the partnership's papers differs from its source."""

from collections.abc import Sequence
from dataclasses import dataclass
from urllib.parse import urlencode

from flask import Blueprint, render_template, request

from services.redaction.domain.copies.approved import ApprovedCopy, CopyContents
from services.redaction.domain.copies.guesses import replace_guesses
from services.redaction.domain.ranges import Covered
from services.redaction.domain.reading.model import Reading
from services.redaction.domain.records import Edition, EditionState, Item
from services.redaction.domain.spans import Replacement
from services.redaction.editions.papers.outline import make_outline
from services.redaction.engine.copies import pipeline
from services.redaction.handlers.building import reader
from services.redaction.handlers.building.editions import reserved_labels
from services.redaction.handlers.documents.reviews import edition_context
from services.redaction.handlers.documents.second_reading.decision_hashes import is_as_approved
from services.redaction.web import views
from services.redaction.web.copies.preview import _plan_paper, list_dropped
from services.redaction.web.desk import Desk
from services.redaction.web.papers.listing import _describe_paper
from shared.domain.access.policy import Action
from shared.domain.copies.audience import Audience, AudienceKind
from shared.domain.errors import Conflict, Invalid, Unavailable
from shared.domain.purposes import REDACTED_COPY
from shared.observe.log import logger
from shared.ports.vault import Actor
from shared.reader.pages import Page
from shared.reader.released import released_pages
from shared.text.folding import fold_case
from shared.web.access.guard import guarded, identity
from shared.web.receipts import Shown, is_receipt_for, make_receipt

_AROUND = 120  # characters
_PUBLIC = Audience(AudienceKind.PUBLIC)

_Quote = tuple[str, str, str]
"""The words before a place, those in it, and those after it."""


def add(pages: Blueprint, desk: Desk) -> None:
    """Add the page for a copy made now, and that for the copy which is about to be published."""

    @pages.get("/documents/<document>/wording")
    @guarded(Action.RETURN_READ, desk.find_target)
    def show_wording(document: str) -> str:
        paper = _describe_paper(desk, document)
        item = _find_file_with_names(desk, document)
        if item is None:
            return render_template("redaction/wording.html", rows=None, **paper)
        reading = desk.reading(item)
        audience = Audience.parse(paper["audience"])
        rows = _quote_both_sides(reading, _list_changes(desk, item, reading, audience))
        dropped = list_dropped(desk, item, audience)
        return render_template("redaction/wording.html", rows=rows, dropped=dropped, **paper)

    @pages.get("/documents/<document>/public-changes")
    @guarded(Action.CASE_MANAGE, desk.find_target)
    def show_public_changes(document: str) -> str:
        changes = describe_public_changes(desk, document, request.args.get("receipt", ""))
        query = urlencode({"receipt": changes.receipt})
        return render_template(
            "redaction/public_changes.html",
            edition=changes.edition,
            rows=changes.rows,
            dropped=changes.dropped,
            copy_pages=changes.copy_pages,
            publish_form=f"/cases/{changes.edition.case}/publishing?{query}#publication",
        )


@dataclass(frozen=True, slots=True)
class PublicChanges:
    """What the manager is shown of a copy before she publishes it, and the receipt for that."""

    edition: Edition
    copy_pages: Sequence[Page]
    rows: list[list[_Quote]] | None
    """None if she may not read the author's words."""
    dropped: Sequence[str]
    receipt: str


def describe_public_changes(desk: Desk, document: str, preview_receipt: str) -> PublicChanges:
    """Return the changes of the copy that she previewed. Raises Conflict ``copy-not-previewed``."""
    edition = _find_previewed_copy(desk, document, preview_receipt)
    copy_pages = _read_copy(desk, edition)
    item = _find_file_with_names(desk, document)
    rows = None
    dropped: list[str] = []
    if item is not None and item.id == edition.item:
        rows = _quote_approved_changes(desk, item, edition, copy_pages)
        dropped = list_dropped(desk, item, _PUBLIC)
    receipt = make_receipt(Shown.CHANGES, edition.case, edition.id, desk.vault)
    return PublicChanges(edition, copy_pages, rows, dropped, receipt)


def _list_changes(
    desk: Desk, item: Item, reading: Reading, audience: Audience
) -> list[Replacement]:
    """Return what a copy made now would say in place of what, as its layout prints it."""
    plan = _plan_paper(desk, item, reading, audience)
    labeller = reserved_labels(item.case, reading, plan, desk.units, desk.vault)
    write = pipeline.write_as_published if plan.paper else pipeline.written
    return write(reading, plan, labeller)


def _find_file_with_names(desk: Desk, document: str) -> Item | None:
    """Return the paper's main file, if the case's manager and partners may read it with names."""
    with desk.units() as uow:
        offer = reader.offer(document, reader.View.NAMES, "", uow)
    return offer.item if offer.view is reader.View.NAMES else None


def _find_previewed_copy(desk: Desk, document: str, receipt: str) -> Edition:
    """Return the public's copy that the present person has previewed, if it is still valid.

    Only intake knows whether a copy is on hold, so none opens here without the preview's receipt.
    """
    with desk.units() as uow:
        editions = uow.find(
            Edition, document=document, audience=str(_PUBLIC), state=EditionState.PROVED
        )
    for edition in editions:
        if is_receipt_for(receipt, Shown.PREVIEW, edition.case, edition.id, desk.vault):
            return edition
    raise Conflict(
        "copy-not-previewed",
        "This is not the version that you previewed. Open the Publication page, and "
        "preview it again.",
    )


def _read_copy(desk: Desk, edition: Edition) -> list[Page]:
    """Return the pages of the proved file, or none if they cannot be read just now."""
    actor = Actor(identity().actor, REDACTED_COPY)
    source = desk.vault.open(edition.object, edition_context(edition), actor)
    try:
        return list(released_pages(desk.sandbox, source, edition.file_type, 1))
    except (Invalid, Unavailable) as error:
        # The page says so. She has the PDF, and a report must not stall on its web view.
        logger().warning("web-page-failed", edition=edition.id, reason=error.code)
        return []


def _quote_approved_changes(
    desk: Desk, item: Item, edition: Edition, copy_pages: Sequence[Page]
) -> list[list[_Quote]]:
    """Return a row for each change in an approved copy: the author's words, then the copy's.

    A copy can outlast the decisions or the release that made it. Today's wording would then be
    that of another copy, so a row has only the author's words, at the place that was approved.
    """
    reading = desk.reading(item)
    today = _list_changes(desk, item, reading, _PUBLIC)
    with desk.units() as uow:
        has_same_decisions = is_as_approved(edition, uow)
        records = uow.find(ApprovedCopy, id=edition.id)
    approved = today
    if records:
        places = CopyContents.from_bytes(records[0].contents).replaced
        approved = sorted(Replacement(place.start, place.end, "") for place in places)

    printed = _find_printed(desk, item, reading, today)
    approved = [change for change in approved if printed.touches(change.start, change.end)]
    today = [change for change in today if printed.touches(change.start, change.end)]
    has_same_places = _touches_all(today, approved) and _touches_all(approved, today)
    if has_same_decisions and has_same_places and _says_all(copy_pages, today):
        return _quote_both_sides(reading, today)
    return [[source_quote] for source_quote, _ in _quote_both_sides(reading, approved)]


def _find_printed(
    desk: Desk, item: Item, reading: Reading, changes: Sequence[Replacement]
) -> Covered:
    """Return the parts of the source that are in the copy: no running header or comment."""
    paper = _plan_paper(desk, item, reading, _PUBLIC).paper
    if paper is None:
        return Covered([(0, len(reading.text))])
    outline = make_outline(reading, paper, changes)
    return Covered((block.start, block.end) for block, _role in outline.blocks)


def _touches_all(changes: Sequence[Replacement], others: Sequence[Replacement]) -> bool:
    changed = Covered((change.start, change.end) for change in changes)
    return all(changed.touches(other.start, other.end) for other in others)


def _says_all(copy_pages: Sequence[Page], changes: Sequence[Replacement]) -> bool:
    """Return whether every new wording is in the copy, whatever its brackets and line breaks."""
    copy_letters = _keep_letters(" ".join(page.text for page in copy_pages))
    return all(_keep_letters(change.text) in copy_letters for change in changes)


def _keep_letters(text: str) -> str:
    return "".join(filter(str.isalnum, fold_case(text)))


def _quote_both_sides(reading: Reading, changes: Sequence[Replacement]) -> list[list[_Quote]]:
    """Return each change in its sentence, as the author wrote it and as the copy has it."""
    in_source = replace_guesses(reading, ())
    in_copy = replace_guesses(reading, changes)
    rows = []
    for change in changes:
        source_quote = views.around_of(reading, change.start, change.end, in_source, _AROUND)
        copy_quote = views.around_of(reading, change.start, change.end, in_copy, _AROUND)
        rows.append([source_quote, copy_quote])
    return rows
