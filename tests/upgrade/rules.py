"""What a release accepts, written down as plain data, and a reader of it that shares no code."""

import re
from collections.abc import Iterator, Mapping
from datetime import datetime
from typing import Any

from marshmallow import fields, validate

from shared.contracts.events import EventSpec


def rule_of(spec: EventSpec) -> dict[str, Any]:
    """One version of one event, as data."""
    return {
        "type": spec.type,
        "version": spec.version,
        "producer": spec.producer,
        "queues": sorted(spec.queues),
        "body": {name: _field(field) for name, field in sorted(spec.schema.fields.items())},
    }


def _field(field: fields.Field[Any]) -> dict[str, Any]:
    checks = field.validators
    pattern = next((c.regex.pattern for c in checks if isinstance(c, validate.Regexp)), "")
    if isinstance(field, fields.List):
        return {"kind": "list", "of": _field(field.inner)}
    if isinstance(field, fields.Dict):
        return {"kind": "map", "by": _field(field.key_field), "of": _field(field.value_field)}
    kinds = {fields.AwareDateTime: "instant", fields.Integer: "count", fields.Boolean: "flag"}
    kind = next((kind for made, kind in kinds.items() if isinstance(field, made)), "text")
    return {"kind": kind, "pattern": pattern} if kind == "text" else {"kind": kind}


def misfits(rule: Mapping[str, Any], body: Mapping[str, Any]) -> Iterator[str]:
    """The members of a body that a release's rule does not take, or misses."""
    yield from sorted(body.keys() ^ rule["body"].keys())
    for name in sorted(body.keys() & rule["body"].keys()):
        if not _fits(rule["body"][name], body[name]):
            yield name


def _fits(rule: Mapping[str, Any], value: Any) -> bool:
    match rule["kind"]:
        case "list":
            return isinstance(value, list) and all(_fits(rule["of"], one) for one in value)
        case "map":
            return isinstance(value, dict) and all(
                _fits(rule["by"], key) and _fits(rule["of"], one) for key, one in value.items()
            )
        case "count":
            return type(value) is int and value >= 0
        case "flag":
            return type(value) is bool
        case "instant":
            return datetime.fromisoformat(value).tzinfo is not None
        case _:
            return isinstance(value, str) and re.search(rule["pattern"], value) is not None
