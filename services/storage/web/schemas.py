"""What storage's API and forms take and give."""

import re
from collections.abc import Mapping
from typing import Any

from marshmallow import Schema, fields, validate

from services.storage.domain.releases import MANAGER_REASONS
from services.storage.handlers.audit.logbook import Question
from services.storage.handlers.audit.seen import Sought
from shared.domain.calendar import MONTHS, start_of_day

_TYPED_DAY = re.compile(r"(\d{1,2})[ ./-]+(\d{1,2}|[A-Za-z]{3,9})[ ./-]+(\d{4})")
_PAGE = "Enter a page as a number, for example 3."


class ItemSchema(Schema):
    """One file of a release."""

    id = fields.String()
    name = fields.String()
    document = fields.String()
    version = fields.Integer()
    sha256 = fields.String()
    added_at = fields.AwareDateTime()


class ReleaseSchema(Schema):
    """One release and what can be read of it."""

    id = fields.String(attribute="release.id")
    case = fields.String(attribute="release.case")
    reference = fields.String()
    audience = fields.String(attribute="release.audience")
    person = fields.String(attribute="release.person")
    state = fields.String(
        metadata={"description": "open, expired, recalled, or paused after a restore or an upgrade"}
    )
    readable = fields.Boolean()
    downloads = fields.Boolean()
    opened_at = fields.AwareDateTime(attribute="release.opened_at")
    expires_at = fields.AwareDateTime(attribute="release.expires_at")
    recall_reason = fields.String(attribute="release.recall_reason")
    items = fields.List(fields.Nested(ItemSchema))
    paused_documents = fields.Integer(
        metadata={"description": "How many documents are paused, and so are not among the items"}
    )


class RecallSchema(Schema):
    """Why a release is recalled."""

    reason = fields.String(
        required=True,
        validate=validate.OneOf(list(MANAGER_REASONS), error="Choose a reason."),
        error_messages={"required": "Choose a reason."},
    )


class DownloadsSchema(Schema):
    """Whether the files of a release may be downloaded."""

    allowed = fields.Boolean(
        required=True,
        error_messages=dict.fromkeys(("required", "invalid"), "Choose whether to allow it."),
    )


class ExpirySchema(Schema):
    """When a release ends."""

    expires_at = fields.AwareDateTime(required=True)


def make_date_field(name: str, low: int, high: int, of: str = "of the last day") -> fields.Integer:
    """The required field for the day, month or year of a date."""
    message = f"Enter the {name} {of} as a number."
    return fields.Integer(
        required=True,
        validate=validate.Range(low, high, error=message),
        error_messages={"required": message, "invalid": message},
    )


class LastDayForm(Schema):
    """The last day on which a release can be read, in three fields."""

    day = make_date_field("day", 1, 31)
    month = make_date_field("month", 1, 12)
    year = make_date_field("year", 2000, 9998)


class _OptionalDate(fields.Date):
    """A date as people or systems write it; an empty field is none."""

    def _deserialize(self, value: Any, *rest: Any, **more: Any) -> Any:
        return super()._deserialize(_plain_day(str(value)), *rest, **more) if value else None


def _plain_day(typed: str) -> str:
    """``31 3 2027``, ``31/3/2027`` and ``31 March 2027`` as ``2027-03-31``; the rest as it is."""
    found = _TYPED_DAY.fullmatch(typed)
    if not found:
        return typed
    day, month, year = found.groups()
    names = {name[:3].lower(): str(number) for number, name in enumerate(MONTHS, 1)}
    return f"{year}-{names.get(month[:3].lower(), month):>02}-{day:>02}"


def optional_day() -> fields.Date:
    """A day, or none."""
    message = "Enter a real date, for example 31 3 2027."
    return _OptionalDate(load_default=None, error_messages={"invalid": message})


class QuestionSchema(Schema):
    """What is asked of the log."""

    case = fields.String(load_default="", validate=validate.Length(max=80))
    document = fields.String(load_default="", validate=validate.Length(max=80))
    actor = fields.String(load_default="", validate=validate.Length(max=80))
    kind = fields.String(load_default="", validate=validate.Length(max=60))
    since = optional_day()
    before = optional_day()


class _OptionalNumber(fields.Integer):
    """A number; an empty field is none."""

    def _deserialize(self, value: Any, *rest: Any, **more: Any) -> Any:
        return super()._deserialize(value, *rest, **more) if value else 0


class SoughtSchema(Schema):
    """Whose openings are sought."""

    document = fields.String(load_default="", validate=validate.Length(max=80))
    page = _OptionalNumber(
        load_default=0,
        validate=validate.Range(0, 1_000_000, error=_PAGE),
        error_messages={"invalid": _PAGE},
    )
    person = fields.String(load_default="", validate=validate.Length(max=80))
    since = optional_day()
    before = optional_day()
    services = fields.Boolean(load_default=False)


class LineSchema(Schema):
    """One entry of the log."""

    index = fields.Integer()
    at = fields.AwareDateTime()
    kind = fields.String()
    case = fields.String()
    document = fields.String()
    actor = fields.String()
    entry = fields.String()
    leaf_hash = fields.String()
    facts = fields.Dict(keys=fields.String(), values=fields.Raw())


class ProofQuery(Schema):
    """Which proof is asked for."""

    first = fields.Integer(required=True, strict=False, validate=validate.Range(min=0))
    size = fields.Integer(required=True, strict=False, validate=validate.Range(min=0))


class ProofSchema(Schema):
    """The hashes of a proof, in hex."""

    hashes = fields.List(fields.String())


def to_question(asked: Mapping[str, Any]) -> Question:
    """The question that checked values ask."""
    return Question(
        case=asked["case"],
        document=asked["document"],
        actor=asked["actor"],
        kind=asked["kind"],
        since=start_of_day(asked["since"]) if asked["since"] else None,
        before=start_of_day(asked["before"]) if asked["before"] else None,
    )


def to_sought(case: str, asked: Mapping[str, Any]) -> Sought:
    """The question that checked values ask."""
    return Sought(
        case=case,
        document=asked["document"],
        page=asked["page"],
        person=asked["person"],
        since=start_of_day(asked["since"]) if asked["since"] else None,
        before=start_of_day(asked["before"]) if asked["before"] else None,
        services=asked["services"],
    )
