"""The API of every kind of record, at the address of its page under ``/api/v1``."""

from typing import Any

from flask import Response
from flask_smorest import Blueprint
from marshmallow import Schema, fields

from services.intake.api import uploads
from services.intake.api.schemas import Input
from services.intake.domain.case_records import CaseRecord, Field, FieldType, Values
from services.intake.domain.documents.uploads import MAX_SIZE
from services.intake.front import Front, actor
from services.intake.handlers import case_records, text_checks
from services.intake.handlers.case_records import Kind
from services.intake.review.handlers.papers.own_documents import Sending, send_file
from services.intake.review.kinds import declared
from services.intake.views.changes_seen import require_changes_seen
from services.intake.views.held_texts import find_held_texts
from services.intake.views.record_cards import Card, cards_of
from shared.domain.access.policy import Action
from shared.domain.errors import Invalid
from shared.web.access.guard import guarded, may, subject
from shared.web.descriptions import BYTES

_FORMATS = {FieldType.DAY: {"format": "date"}, FieldType.INSTANT: {"format": "date-time"}}


class TextCheckSchema(Schema):
    """A check of typed text that has not passed: it is ``waiting``, or found these ``words``."""

    id = fields.String()
    audience = fields.String()
    waiting = fields.Boolean()
    words = fields.List(fields.String())


class HeldTextSchema(Schema):
    """A text that its readers do not get: the id of its ``check``, the words, and what to do."""

    check = fields.String(attribute="check.id")
    kind = fields.String(attribute="typed.name")
    about = fields.String(attribute="check.record")
    passable = fields.Boolean(attribute="check.passable")
    advice = fields.String(attribute="typed.advice")
    words = fields.List(fields.String())


class PassedWordsSchema(Input):
    """The check whose marked words its audience may have."""

    check = fields.String(required=True)


class PaperSchema(Input):
    """What a file is for, as the field that will name it says, and the file's name."""

    purpose = fields.String(required=True)
    name = fields.String(required=True)


class NewPaperSchema(Schema):
    """A file that was taken in; ``id`` is that of its document."""

    id = fields.String()
    upload = fields.String()
    state = fields.String()


class CaseRecordSchema(Schema):
    """A record with its values. One that was replaced or ``taken_back`` no longer ``holds``."""

    id = fields.String()
    record_kind = fields.String()
    about = fields.String()
    recorded_at = fields.AwareDateTime()
    recorded_by = fields.String()
    replaces = fields.String()
    holds = fields.Boolean()
    taken_back = fields.Boolean()
    values = fields.Dict(keys=fields.String())
    checks = fields.List(fields.Nested(TextCheckSchema))
    answers = fields.List(fields.Dict(keys=fields.String()))


def add(api: Blueprint, front: Front) -> None:
    """Two routes for each kind, and those for their files and their checks."""
    kinds = declared()
    for kind in kinds:
        add_kind(api, front, kind)
    _add_papers(api, front, kinds)

    @api.get("/cases/<case>/held-texts")
    @guarded(Action.CASE_MANAGE, target=front.of_case)
    @api.response(200, HeldTextSchema(many=True))
    def held_texts(case: str) -> Any:
        """Request letters, references and other typed text that is held back from its readers."""
        with front.units() as uow:
            return find_held_texts(
                case_records.Recording(case, actor(), uow, front.desk, subject=subject())
            )

    @api.post("/cases/<case>/passed-words")
    @guarded(Action.CASE_MANAGE, target=front.of_case)
    @api.arguments(PassedWordsSchema)
    @api.response(204)
    def pass_record_words(sent: dict[str, Any], case: str) -> Response:
        """Pass the words that a check marked, unless one of them is on the register."""
        with front.units() as uow:
            text_checks.pass_words(case, sent["check"], by=actor(), uow=uow, desk=front.desk)
            uow.commit()
        return Response(status=204)


def _purposes(kind: Kind) -> set[str]:
    return {one.purpose for one in kind.fields if one.type is FieldType.FILE}


def _add_papers(api: Blueprint, front: Front, kinds: tuple[Kind, ...]) -> None:
    @api.post("/cases/<case>/papers", endpoint="add-paper-cases")
    @guarded(Action.PAPER_ADD, target=front.of_case, max_body=MAX_SIZE, streamed=True)
    @api.doc(requestBody={"required": True, "content": {"application/octet-stream": BYTES}})
    @api.arguments(PaperSchema, location="query")
    @api.response(201, NewPaperSchema)
    def add_paper(sent: dict[str, Any], **address: str) -> Any:
        """Take a file in. Its ``id`` is the value of a record's field for that purpose."""
        place = front.of_case(address)
        allowed = [one for one in kinds if may(one.writes, place)]
        taking = [one for one in allowed if sent["purpose"] in _purposes(one)]
        if not taking:
            offered = ", ".join(sorted({p for one in allowed for p in _purposes(one)})) or "none"
            raise Invalid("paper-purpose", f"The purposes that you can send a file for: {offered}.")
        with front.units() as uow:
            at = case_records.recording(address, actor(), uow, front.desk, subject())
            unbarred = [one for one in taking if not (one.barred and one.barred(at))]
            case_records.check_open((unbarred or taking)[0], at)
            done = send_file(Sending(sent["purpose"]), sent["name"], uploads.body(), at)
        return {"id": done.document, "upload": done.id, "state": done.state}


def add_kind(api: Blueprint, front: Front, kind: Kind) -> None:
    """The routes of one kind."""
    path = ("/requests/<request_id>/" if kind.of_request else "/cases/<case>/") + kind.name
    target = front.of_request if kind.of_request else front.of_case

    @api.get(path, endpoint=f"see-{kind.name}")
    @guarded(kind.reads, target=target)
    @api.doc(summary=f"{kind.title}: what is on record, oldest first.")
    @api.response(200, CaseRecordSchema(many=True))
    def see(**address: str) -> Any:
        asked_about = target(address)
        with front.units() as uow:
            at = case_records.recording(address, actor(), uow, front.desk, subject())
            return [_of_card(one) for one in cards_of(kind, at, asked_about)]

    more: dict[str, fields.Field[Any]] = {"replaces": fields.String(load_default="")}
    if kind.preview:
        about = {"description": "The receipt that came with the changes of the copy."}
        more["receipt"] = fields.String(load_default="", metadata=about)

    @api.post(path, endpoint=f"add-{kind.name}")
    @guarded(kind.writes, target=target)
    @api.doc(summary=f"{kind.title}: add a record, or correct the one that it replaces.")
    @api.arguments(schema_of(kind.name, kind.all_fields, **more))
    @api.response(201, CaseRecordSchema)
    def record(sent: dict[str, Any], **address: str) -> Any:
        with front.units() as uow:
            at = case_records.recording(address, actor(), uow, front.desk, subject())
            seen = require_changes_seen(kind, sent.get("receipt", ""), at)
            made = case_records.add_record(
                kind, sent, at, replaces=sent["replaces"], previewed=seen
            )
            uow.commit()
        return _shown(made, case_records.values_of([made], front.desk)[0])


def schema_of(name: str, asked: tuple[Field, ...], **more: fields.Field[Any]) -> type[Schema]:
    """The shape of what is sent; what the values may be is for ``check_values`` to say."""
    shape = {one.name: _shape(one) for one in asked} | more
    return Input.from_dict(shape, name=f"{name.title().replace('-', '')}Record")


def _shape(field: Field) -> fields.Field[Any]:
    options = {"enum": [option[0] for option in field.options]} if field.options else {}
    about = {"description": field.label, **_FORMATS.get(field.type, {})}
    if field.type is FieldType.CHOICES:
        one = fields.String(metadata=options)
        return fields.List(one, required=bool(field.missing), metadata=about)
    return fields.String(required=bool(field.missing), metadata=about | options)


def _shown(record: CaseRecord, values: Values) -> dict[str, Any]:
    names = CaseRecordSchema().fields.keys() - {"values", "checks", "answers", "taken_back"}
    return {name: getattr(record, name) for name in names} | {"values": values, "taken_back": False}


def _of_card(card: Card) -> dict[str, Any]:
    checks = [
        {
            "id": one.id,
            "audience": one.audience,
            "waiting": one.waiting,
            "words": [mark.in_context(card.text)[1] for mark in one.found],
        }
        for one in card.checks
    ]
    answers = [CaseRecordSchema().dump(_of_card(one)) for one in card.every_answer]
    more = {"checks": checks, "answers": answers, "taken_back": card.is_taken_back}
    return _shown(card.record, card.values) | more
