"""The API of every kind of record, at the address of its page under ``/api/v1``."""

from __future__ import annotations

from typing import Any

from flask_smorest import Blueprint
from marshmallow import Schema, fields

from services.intake.api.schemas import Input
from services.intake.front import Front, actor
from services.intake.review.domain.case_records import CaseRecord, Field, FieldType, Values
from services.intake.review.handlers import case_records
from services.intake.review.handlers.case_records import Kind
from services.intake.review.kinds import declared
from shared.web.guard import guarded

_FORMATS = {FieldType.DAY: {"format": "date"}, FieldType.INSTANT: {"format": "date-time"}}


class CaseRecordSchema(Schema):
    """A record with its values. One that a later record replaced no longer ``holds``."""

    id = fields.String()
    record_kind = fields.String()
    about = fields.String()
    recorded_at = fields.AwareDateTime()
    recorded_by = fields.String()
    replaces = fields.String()
    holds = fields.Boolean()
    values = fields.Dict(keys=fields.String())


def add(api: Blueprint, front: Front) -> None:
    """Two routes for each kind."""
    for kind in declared():
        add_kind(api, front, kind)


def add_kind(api: Blueprint, front: Front, kind: Kind) -> None:
    """The routes of one kind."""
    path = ("/requests/<request_id>/" if kind.of_request else "/cases/<case>/") + kind.name
    target = front.of_request if kind.of_request else front.of_case

    @api.get(path, endpoint=f"see-{kind.name}")
    @guarded(kind.reads, target=target)
    @api.doc(summary=f"{kind.title}: what is on record, oldest first.")
    @api.response(200, CaseRecordSchema(many=True))
    def see(**address: str) -> Any:
        with front.units() as uow:
            at = case_records.recording(address, actor(), uow, front.desk)
            return [_shown(*one) for one in case_records.records_at(kind, at)]

    @api.post(path, endpoint=f"add-{kind.name}")
    @guarded(kind.writes, target=target)
    @api.doc(summary=f"{kind.title}: add a record, or correct the one that it replaces.")
    @api.arguments(schema_of(kind.name, kind.fields, replaces=fields.String(load_default="")))
    @api.response(201, CaseRecordSchema)
    def record(sent: dict[str, Any], **address: str) -> Any:
        with front.units() as uow:
            at = case_records.recording(address, actor(), uow, front.desk)
            made = case_records.add_record(kind, sent, at, replaces=sent["replaces"])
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
    names = CaseRecordSchema().fields.keys() - {"values"}
    return {name: getattr(record, name) for name in names} | {"values": values}
