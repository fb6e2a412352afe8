"""The API by which an officer chooses a relative's passages, and a second reader leaves more out.

The second reader confirms the rest with the copy itself, in ``web.copies_api``.
"""

from collections.abc import Sequence
from typing import Any

from marshmallow import Schema, fields, validate

from services.redaction.domain.passages.selections import SHOWN, Choice
from services.redaction.domain.withholding.withheld import LEFT_OUT
from services.redaction.handlers.approving.passages import checking, choosing
from services.redaction.handlers.approving.passages.first_choices import add_first_choices
from services.redaction.handlers.approving.passages.relatives_copies import name_copies_showing
from services.redaction.handlers.approving.passages.relatives_record import (
    Position,
    RelativesRecord,
)
from services.redaction.handlers.approving.passages.stops import list_stops
from services.redaction.web.desk import Desk
from services.redaction.web.passages import record_pages
from shared.domain.access.policy import Action
from shared.domain.errors import Conflict, Invalid
from shared.web.access.guard import guarded, identity

Range = tuple[int, int]

_PATH = "/documents/<document>/passages"
_MOST_CHOICES = 5000
_BODY = 2 << 20  # one request for all the passages of a long record


class RelativeSchema(Schema):
    """The relative whose passages are meant."""

    audience = fields.String(required=True, validate=validate.Length(1))


class StopSchema(Schema):
    """A reason to stop before a passage is shown, with the secrets that it may give away."""

    id = fields.String()
    words = fields.String()
    secrets = fields.List(fields.String())
    repeats = fields.List(
        fields.List(fields.String()),
        metadata={"description": "Words that were left out, each with the name of that record."},
    )


class PassagePartSchema(Schema):
    """A sentence, cell or picture that can be chosen by itself. A picture has no text."""

    start = fields.Integer()
    text = fields.String()
    is_shown = fields.Boolean()


class RecordPassageSchema(Schema):
    """A passage of the source. A heading is shown with whatever is shown under it."""

    id = fields.String()
    item = fields.String()
    page = fields.Integer()
    text = fields.String()
    is_heading = fields.Boolean()
    state = fields.String(metadata={"description": "undecided, shown, part, left-out or withheld"})
    needs_decision = fields.Boolean()
    parts = fields.List(fields.Nested(PassagePartSchema))
    stops = fields.List(fields.Nested(StopSchema))


class RecordPassagesSchema(Schema):
    """A record's passages for one relative. ``note`` says why a second reader sent them back."""

    version = fields.String()
    is_sent_on = fields.Boolean()
    for_request = fields.Boolean()
    note = fields.String()
    passages = fields.List(fields.Nested(RecordPassageSchema))


class LeftOutPassageSchema(Schema):
    """A passage, or only its ``parts`` with these starts.

    For a subject access requester, whatever is left out needs a ``reason``.
    """

    passage = fields.String(required=True)
    # An empty list is refused, since it would be taken for the whole passage.
    parts = fields.List(fields.Integer(strict=True), load_default=list, validate=validate.Length(1))
    reason = fields.String(
        load_default="", validate=validate.OneOf(["", *choosing.REASONS_TO_LEAVE_OUT])
    )


class ShownPassageSchema(LeftOutPassageSchema):
    """The same to be shown, with the ids of all its ``stops``. Its other parts are left out."""

    stops = fields.List(fields.String(), load_default=list)


class LeavingOutSchema(RelativeSchema):
    """What is left out of the passages that were listed with this ``version``."""

    version = fields.String(required=True)
    leave_out = fields.List(
        fields.Nested(LeftOutPassageSchema),
        load_default=list,
        validate=validate.Length(0, _MOST_CHOICES),
    )


class ChoosingSchema(LeavingOutSchema):
    """An officer's choices. ``submit`` leaves out what is undecided, and sends the rest on."""

    show = fields.List(
        fields.Nested(ShownPassageSchema),
        load_default=list,
        validate=validate.Length(0, _MOST_CHOICES),
    )
    submit = fields.Boolean(load_default=False)


class ChosenPassagesSchema(Schema):
    """The new ``version``, and the documents in which she can still read what was left out."""

    version = fields.String()
    readable_in = fields.List(fields.String())


def add(api: Any, desk: Desk) -> None:
    """Add the routes to the blueprint."""

    @api.get(_PATH)
    @guarded(Action.REDACTION_SEE, desk.find_target)
    @api.arguments(RelativeSchema, location="query")
    @api.response(200, RecordPassagesSchema)
    def list_passages(asked: dict[str, str], document: str) -> dict[str, Any]:
        """A record's passages, with what is chosen of them for a relative."""
        record = record_pages.open_record(desk, document, asked["audience"])
        add_first_choices(record)
        return {
            "version": record_pages.hash_choices(record),
            "is_sent_on": record.selection.is_sent_on,
            "for_request": record.for_request,
            "note": checking.open_note(record),
            "passages": [_describe(desk, record, position) for position in record.positions],
        }

    @api.post(_PATH)
    @guarded(Action.REDACTION_DECIDE, desk.find_target, max_body=_BODY)
    @api.arguments(ChoosingSchema)
    @api.response(200, ChosenPassagesSchema)
    def choose_passages(body: dict[str, Any], document: str) -> dict[str, Any]:
        """Show or leave out passages for a relative, and send them to the second reader."""
        record = record_pages.open_record(desk, document, body["audience"])
        add_first_choices(record)
        record_pages.require_unchanged(record, body["version"])
        return _choose(desk, record, body)

    @api.post(f"{_PATH}/check")
    @guarded(Action.REDACTION_APPROVE, desk.find_target, max_body=_BODY)
    @api.arguments(LeavingOutSchema)
    @api.response(200, ChosenPassagesSchema)
    def leave_out_passages(body: dict[str, Any], document: str) -> dict[str, Any]:
        """As the second reader, leave out more of what an officer chose for a relative."""
        record = record_pages.open_record(desk, document, body["audience"])
        checking.require_second_reader(record, identity().actor)
        if not checking.is_ready_to_check(record):
            raise Conflict("passages-not-submitted", "These passages are not waiting for you")
        record_pages.require_unchanged(record, body["version"])
        return _leave_out_more(desk, record, body["leave_out"])


def quote_passage(position: Position) -> str:
    """Return a passage's words as they stand in the source."""
    text = position.file.reading.text
    return "\n".join(text[start:end] for start, end in position.passage.text_ranges)


def _describe(desk: Desk, record: RelativesRecord, position: Position) -> dict[str, Any]:
    file = position.file
    shown = checking.list_shown_parts(position)
    parts = [
        {"start": start, "text": file.reading.text[start:end], "is_shown": (start, end) in shown}
        for start, end in _list_parts(position)
    ]
    return {
        "id": position.id,
        "item": file.item.id,
        "page": position.passage.page,
        "text": quote_passage(position),
        "is_heading": position.is_heading,
        "state": position.state,
        "needs_decision": position.needs_decision,
        "parts": parts,
        "stops": record_pages.describe_stops(desk, record, list_stops(record, position)),
    }


def _list_parts(position: Position) -> list[Range]:
    return [] if position.is_heading else position.file.list_parts(position.number)


def _find_positions(
    record: RelativesRecord, asked: Sequence[dict[str, Any]]
) -> dict[str, Position]:
    """Return the named passages by id. Raises Invalid ``passage-missing`` or ``passage-twice``."""
    positions = {position.id: position for position in record.positions}
    ids = [choice["passage"] for choice in asked]
    if not positions.keys() >= set(ids):
        raise Invalid("passage-missing", "There is no such passage in this document.")
    if len(set(ids)) < len(ids):
        raise Invalid("passage-twice", "Name each passage once.")
    return positions


def _select_parts(parts: Sequence[Range], starts: Sequence[int]) -> list[Range]:
    """Return the parts with these starts. Raises Invalid ``parts-unknown`` if one is not there."""
    selected = [(start, end) for start, end in parts if start in starts]
    if len(selected) < len(set(starts)):
        raise Invalid("parts-unknown", "Each of the parts must be the start of one that is listed.")
    return selected


def _read_verdict(record: RelativesRecord, position: Position, asked: dict[str, Any]) -> str:
    return LEFT_OUT if position.is_heading else choosing.check_reason(record, asked["reason"])


def _report(record: RelativesRecord, new: Sequence[Choice]) -> dict[str, Any]:
    left_out = [choice for choice in new if choice.verdict != SHOWN]
    return {
        "version": record_pages.hash_choices(record),
        "readable_in": name_copies_showing(record, left_out),
    }


# --- the officer ----------------------------------------------------------------------------------
def _choose(desk: Desk, record: RelativesRecord, body: dict[str, Any]) -> dict[str, Any]:
    positions = _find_positions(record, [*body["show"], *body["leave_out"]])
    new: list[Choice] = []
    for asked in body["show"]:
        new += _show(record, positions[asked["passage"]], asked)
    for asked in body["leave_out"]:
        new += _leave_out(record, positions[asked["passage"]], asked)

    with desk.units() as uow:
        changes = choosing.Changes(record, identity().actor, uow)
        changes.choose(new)
        if body["submit"]:
            undecided = [position for position in record.positions if position.needs_decision]
            new += choosing.leave_out_undecided(undecided, LEFT_OUT)
            changes.submit()
        uow.commit()
    return _report(record, new)


def _show(record: RelativesRecord, position: Position, asked: dict[str, Any]) -> list[Choice]:
    every_part = _list_parts(position)
    parts = _select_parts(every_part, asked["parts"])
    if not parts or parts == every_part:
        return choosing.show(record, position, despite_hints=True, stops_seen=asked["stops"])
    choosing.require_stops_seen(record, position, asked["stops"])
    return choosing.show_parts(position, parts, _read_verdict(record, position, asked))


def _leave_out(record: RelativesRecord, position: Position, asked: dict[str, Any]) -> list[Choice]:
    verdict = _read_verdict(record, position, asked)
    if not asked["parts"]:
        return choosing.leave_out(position, verdict)
    return choosing.choose(position, _select_parts(_list_parts(position), asked["parts"]), verdict)


# --- the second reader ----------------------------------------------------------------------------
def _leave_out_more(
    desk: Desk, record: RelativesRecord, going: Sequence[dict[str, Any]]
) -> dict[str, Any]:
    positions = _find_positions(record, going)
    left_out: list[Choice] = []
    with desk.units() as uow:
        changes = choosing.Changes(record, identity().actor, uow)
        for asked in going:
            position = positions[asked["passage"]]
            verdict = _read_verdict(record, position, asked)
            if asked["parts"]:
                parts = _select_parts(checking.list_shown_parts(position), asked["parts"])
                left_out += checking.leave_out_parts(changes, position, parts, verdict)
            else:
                left_out += checking.leave_out(changes, position, verdict)
        if checking.is_empty(record):
            checking.share_none(changes)
        uow.commit()
    return _report(record, left_out)
