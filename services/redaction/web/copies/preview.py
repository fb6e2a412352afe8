"""The preview: the file that would leave for a recipient, built anew and shown as they read it."""

from dataclasses import replace
from typing import Any

from flask import Blueprint, Response, render_template, request, url_for

from services.redaction.domain.papers.authorship import PARTNERSHIP
from services.redaction.domain.reading.model import Reading
from services.redaction.domain.records import Item, Region, Review
from services.redaction.editions.pages.closing_pages import list_comment_blocks
from services.redaction.editions.papers.paper_edition import list_left_out
from services.redaction.engine.copies import pipeline
from services.redaction.handlers.approving.copies.edition_plans import wanted_for
from services.redaction.handlers.building.papers import add_paper
from services.redaction.handlers.building.reader import open_source_screen
from services.redaction.web.desk import Desk, Sight
from services.redaction.web.named import (
    audience_named,
    documents_named,
    files_named,
    recipients_of,
)
from shared.domain.access.policy import Action
from shared.domain.copies.audience import Audience
from shared.domain.errors import Invalid
from shared.ports.source import BytesSource
from shared.ports.vault import Actor
from shared.reader.released import released_screen
from shared.reader.screens import PAGES_AT_ONCE, Screen, number_in, screen_of
from shared.web.access.guard import guarded, identity


def add(pages: Blueprint, desk: Desk) -> None:
    """The routes of the page and of its pictures."""

    @pages.get("/documents/<document>/preview")
    @guarded(Action.REDACTION_SEE, desk.find_target)
    def preview(document: str) -> str:
        sight, audience = desk.sight(document), _audience()
        item = desk.file(document, request.args.get("item", ""))
        here: dict[str, Any] = {"document": document, "item": item.id, "audience": str(audience)}
        screen, refusal = None, ""
        try:
            screen = _screen(desk, item, audience, number_in(request.args.get("part", "")))
        except Invalid as error:
            refusal = error.message
        return render_template(
            "redaction/preview.html",
            review=sight.review,
            here=here,
            files=files_named(sight.items),
            named_audience=audience_named(str(audience)),
            audiences=recipients_of(desk, sight.review),
            called=documents_named(desk, sight.review.case),
            screen=screen,
            open_source=lambda part: open_source_screen(item, part, identity().actor, desk.vault),
            refusal=refusal,
            left_out=list_dropped(desk, item, audience),
            address=lambda part=None, **other: url_for(
                "redaction.preview", part=part, **{**here, **other}
            ),
            picture=lambda page: url_for("redaction.preview_picture", page=page, **here),
        )

    @pages.get("/documents/<document>/preview/<item>/pages/<int:page>.png")
    @guarded(Action.REDACTION_SEE, desk.find_item_target)
    def preview_picture(document: str, item: str, page: int) -> Response:
        drawn = desk.draft_copy(desk.file(document, item), _audience()).draw_page(page)
        return Response(drawn, mimetype="image/png")


def is_paged(desk: Desk, item: Item, reading: Reading, audience: Audience) -> bool:
    """Whether this recipient's copy is made of the source's own pages."""
    if not reading.pages:
        return False
    wanted = wanted_for(item, reading, audience, desk.units, desk.vault, _actor())
    return pipeline.is_paged(reading, wanted)


def list_boxes(
    desk: Desk, sight: Sight, item: Item, reading: Reading, audience: Audience
) -> list[Region]:
    """The boxes that cover something in this recipient's copy, with what is written on them."""
    stored = {(b.page, b.x0, b.y0, b.x1, b.y1): b for b in sight.regions if b.item == item.id}
    if not stored:
        return []
    wanted = wanted_for(item, reading, audience, desk.units, desk.vault, _actor(), open_too=True)
    drawn = {(b.page, b.x0, b.y0, b.x1, b.y1): b.label for b in wanted.regions}
    return [replace(box, label=drawn[place]) for place, box in stored.items() if place in drawn]


def _plan_paper(desk: Desk, item: Item, reading: Reading, audience: Audience) -> pipeline.Wanted:
    wanted = wanted_for(item, reading, audience, desk.units, desk.vault, _actor(), open_too=True)
    return add_paper(wanted, item, reading, desk.publisher, units=desk.units, vault=desk.vault)


def list_dropped(desk: Desk, item: Item, audience: Audience) -> list[str]:
    """What the copy of a paper drops of this file: the copy has no notice that says so."""
    with desk.units() as uow:
        if uow.get(Review, item.document).agency != PARTNERSHIP:
            return []
    reading = desk.reading(item)
    wanted = _plan_paper(desk, item, reading, audience)
    if wanted.paper is None:
        lacks_comments = pipeline.is_paged(reading, wanted) and not wanted.has_comments
        return ["comments"] if lacks_comments and list_comment_blocks(reading) else []
    left_out = list_left_out(reading, wanted.withheld, wanted.paper)
    if desk.publisher.name and not wanted.paper.publisher.name:
        left_out.append("the partnership's name and logo, because words in the name are redacted")
    return left_out


def _audience() -> Audience:
    return Audience.parse(request.args.get("audience", "REVIEWER"))


def _actor() -> Actor:
    return Actor(identity().actor, "review")


def _screen(desk: Desk, item: Item, audience: Audience, asked: int) -> Screen:
    """Of a copy made of the source's pages, only those of this screen are built."""
    draft = desk.draft_copy(item, audience)
    if not draft.is_paged:
        source = BytesSource(draft.build_typeset())
        return released_screen(desk.sandbox, source, draft.file_type, asked)
    number, count, places = screen_of(asked, draft.page_count, PAGES_AT_ONCE)
    sections = tuple(draft.read_page(place + 1).section for place in places)
    return Screen(number, count, sections, redacted=True)
