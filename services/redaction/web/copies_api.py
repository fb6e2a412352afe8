"""The API by which a second reader fetches the copies themselves, and confirms what she fetched.

One receipt stands for all that the pages put before her: the pages of the copies, a relative's
passages with their warnings, and the secrets that a paper must not retell. It is made of the same
values that those pages' forms carry.
"""

from collections.abc import Collection, Sequence
from dataclasses import dataclass
from typing import Any

from flask import Response, url_for
from marshmallow import Schema, fields, validate

from services.redaction.domain.marks.decisions import require_other_person
from services.redaction.domain.records import Review, ReviewState
from services.redaction.handlers.approving.approved_selections import (
    require_submitted,
)
from services.redaction.handlers.approving.papers import paper_secrets
from services.redaction.handlers.approving.passages import checking
from services.redaction.handlers.building.copy_reading import CopyToRead
from services.redaction.handlers.documents.papers.own_papers import is_paper
from services.redaction.web.desk import Desk
from services.redaction.web.paper_secrets import list_my_secrets
from services.redaction.web.papers.secrets_beside import quote_secrets
from services.redaction.web.passages.api import StopSchema, quote_passage
from services.redaction.web.passages.checking import Row, list_rows_beside
from services.redaction.web.second_reading import copy_pages
from shared.domain.access.policy import Action
from shared.domain.copies.audience import Audience
from shared.domain.errors import Conflict
from shared.web.access.guard import guarded, identity

_PATH = "/documents/<document>/copies"
_MOST_AUDIENCES = 50
_BODY = 2 << 20  # a receipt grows with the passages of a record


class CopyAudiencesSchema(Schema):
    """The audiences whose copies are to be read."""

    audience = fields.List(
        fields.String(), required=True, validate=validate.Length(1, _MOST_AUDIENCES)
    )


class CopyAudienceSchema(Schema):
    """The audience whose copy is meant."""

    audience = fields.String(required=True)


class CopyPageSchema(Schema):
    """A page of a file's copy, which is the same for all its ``audiences``."""

    item = fields.String()
    audiences = fields.List(fields.String())
    title = fields.String()
    number = fields.Integer()
    text = fields.String()
    descriptions = fields.List(
        fields.String(), metadata={"description": "What a screen reader says for its pictures."}
    )
    picture = fields.String(
        allow_none=True, metadata={"description": "The address of its PNG. A sheet has none."}
    )


class CheckedPassageSchema(Schema):
    """A passage of the source, with what is said beside it.

    A subject access requester's passages include those that are left out, with the ``reason``.
    """

    audience = fields.String()
    id = fields.String()
    text = fields.String()
    state = fields.String()
    stops = fields.List(fields.Nested(StopSchema))
    notes = fields.List(fields.String())
    reason = fields.String()


class PaperSecretSchema(Schema):
    """Words that are withheld from these audiences, and that a paper must not retell."""

    audiences = fields.List(fields.String())
    words = fields.String()


class CopiesSchema(Schema):
    """What a second reader has yet to confirm. The ``receipt`` is empty if there is nothing."""

    pages = fields.List(fields.Nested(CopyPageSchema))
    passages = fields.List(fields.Nested(CheckedPassageSchema))
    secrets = fields.List(fields.Nested(PaperSecretSchema))
    receipt = fields.String()


class CopyReceiptSchema(Schema):
    """The receipt for what she has read of these audiences' copies."""

    audiences = fields.List(
        fields.String(), required=True, validate=validate.Length(1, _MOST_AUDIENCES)
    )
    receipt = fields.String(required=True)


class UnconfirmedSchema(Schema):
    """How many pages, passages and secrets she has still to fetch and confirm."""

    unconfirmed = fields.Integer()


def add(api: Any, desk: Desk) -> None:
    """Add the routes to the blueprint."""

    @api.get(_PATH)
    @guarded(Action.REDACTION_APPROVE, desk.find_target)
    @api.arguments(CopyAudiencesSchema, location="query")
    @api.response(200, CopiesSchema)
    def fetch_copies(asked: dict[str, Any], document: str) -> dict[str, Any]:
        """The next pages of the copies that a second reader has yet to confirm."""
        return _describe(desk, _open(desk, document, asked["audience"]))

    @api.post(_PATH)
    @guarded(Action.REDACTION_APPROVE, desk.find_target, max_body=_BODY)
    @api.arguments(CopyReceiptSchema)
    @api.response(200, UnconfirmedSchema)
    def confirm_copies(body: dict[str, Any], document: str) -> dict[str, int]:
        """Confirm what was fetched with a receipt, unless it has changed since."""
        to_read, quoted = _open(desk, document, body["audiences"]), set(body["receipt"].split())
        unconfirmed = desk.confirm_pages(document, to_read.copies, quoted)
        for check in to_read.checks:
            unconfirmed += _confirm_passages(desk, check, quoted)
        unconfirmed += _confirm_secrets(desk, to_read, quoted)
        return {"unconfirmed": unconfirmed}

    @api.get(f"{_PATH}/<item>/pages/<int:page>/picture")
    @guarded(Action.REDACTION_SEE, desk.find_item_target)
    @api.arguments(CopyAudienceSchema, location="query")
    @api.response(200, {"type": "string", "format": "binary"}, content_type="image/png")
    def copy_picture(asked: dict[str, str], document: str, item: str, page: int) -> Response:
        """A page of a copy as it would be built now."""
        draft = desk.draft_copy(desk.file(document, item), Audience.parse(asked["audience"]))
        return Response(draft.draw_page(page), mimetype="image/png")


@dataclass(frozen=True, slots=True)
class _ToRead:
    """A document's copies, with each relative's passages or with a paper's unread secrets."""

    review: Review
    copies: Sequence[CopyToRead]
    checks: Sequence[checking.Checking]
    secrets: Sequence[paper_secrets.PaperSecret]


def _open(desk: Desk, document: str, asked: Sequence[str]) -> _ToRead:
    """Raises Refused ``own-work``, and Conflict unless officers have sent all of it on."""
    person, audiences = identity().actor, [Audience.parse(text) for text in dict.fromkeys(asked)]
    require_other_person(desk.authors(document), person)
    with desk.units() as uow:
        review = uow.get(Review, document)
    if review.state is not ReviewState.SUBMITTED:
        raise Conflict("review-not-submitted", "This document is not waiting for approval.")
    looked = desk.look(document, audiences)

    checks = []
    for relative, selection in looked.selections.items():
        require_submitted(relative, selection)
        record = desk.open_record(document, relative)
        checking.require_second_reader(record, person)
        checks.append(desk.check_passages(record, looked))
    with desk.units() as uow:
        has_secrets = is_paper(review, uow)
        secrets = list_my_secrets(review, audiences, uow, desk.vault) if has_secrets else []
        unread = paper_secrets.list_unread(review, secrets, person, uow)
    unread_secrets = [listed for listed in secrets if listed.secret.id in unread]
    return _ToRead(review, desk.list_copies(document, audiences), checks, unread_secrets)


def _describe(desk: Desk, to_read: _ToRead) -> dict[str, Any]:
    if to_read.secrets:
        # A paper is read from end to end for its secrets, which may be newer than her last look.
        numbers = {copy: list(copy.describe_pages()) for copy in to_read.copies}
    else:
        numbers = copy_pages.find_next_pages(desk, to_read.copies).numbers
    pages, passages, receipts = [], [], []
    for copy, own_numbers in numbers.items():
        for number in own_numbers:
            pages.append(_describe_page(copy, number))
            receipts += [copy.make_receipt(number, audience) for audience in copy.audiences]

    for check in to_read.checks:
        for row in list_rows_beside(desk, check, numbers):
            passages.append(_describe_passage(row, check.record.audience))
            receipts += check.hash_page([row.source.position])

    quotations = quote_secrets(desk, to_read.secrets)
    secrets = [
        {"audiences": listed.readers, "words": quotations[listed.secret.id]}
        for listed in to_read.secrets
    ]
    receipts += [listed.secret.id for listed in to_read.secrets]
    return {"pages": pages, "passages": passages, "secrets": secrets, "receipt": " ".join(receipts)}


def _describe_page(copy: CopyToRead, number: int) -> dict[str, Any]:
    item, draft = copy.item, copy.draft
    page, picture = draft.read_page(number), None
    if draft.file_type == "pdf":
        picture = url_for(
            ".copy_picture",
            document=item.document,
            item=item.id,
            page=number,
            audience=str(draft.audience),
        )
    return {
        "item": item.id,
        "audiences": copy.audiences,
        "title": copy.title,
        "number": number,
        "text": page.text,
        "descriptions": page.descriptions,
        "picture": picture,
    }


def _describe_passage(row: Row, relative: Audience) -> dict[str, Any]:
    position = row.source.position
    return {
        "audience": relative,
        "id": position.id,
        "text": quote_passage(position),
        "state": position.state,
        "stops": row.stops,
        "notes": row.notes,
        "reason": row.reason,
    }


def _confirm_passages(desk: Desk, check: checking.Checking, quoted: Collection[str]) -> int:
    """Confirm the passages that were fetched with all of today's warnings. Count the others."""
    unconfirmed = check.list_unconfirmed_passages()
    fetched = [
        position
        for position in unconfirmed
        if all(fact in quoted for fact in check.hash_page([position]))
    ]
    if fetched:
        hashes = check.hash_page(fetched)
        with desk.units() as uow:
            checking.confirm(check.record, hashes, uow)
            checking.forget_left_out(check.record, fetched, identity().actor, uow)
            uow.commit()
    return len(unconfirmed) - len(fetched)


def _confirm_secrets(desk: Desk, to_read: _ToRead, quoted: Collection[str]) -> int:
    """Note that she read a paper for the secrets that she fetched. Count the others."""
    fetched = [listed.secret.id for listed in to_read.secrets if listed.secret.id in quoted]
    if fetched:
        with desk.units() as uow:
            paper_secrets.note_reading(
                to_read.review, fetched, person=identity().actor, uow=uow, clock=desk.clock
            )
            uow.commit()
    return len(to_read.secrets) - len(fetched)
