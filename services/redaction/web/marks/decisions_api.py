"""The API with which a program decides on a document's proposals and regions."""

from typing import Any

from marshmallow import Schema, fields, validate

from services.redaction.domain.marks.workbench_records import AppliedChange
from services.redaction.domain.records import ProposalState, SpotState
from services.redaction.domain.spans import Category, Reason
from services.redaction.web.desk import Desk
from services.redaction.web.documents_api import (
    ChangedSchema,
)
from services.redaction.web.undo_api import report_notes
from shared.domain.access.policy import Action
from shared.domain.copies.audience import TYPED_LABEL
from shared.web.access.guard import guarded


def _state() -> fields.Field[Any]:
    return fields.Enum(ProposalState, by_value=True, required=True)


def _seen(states: type[ProposalState | SpotState] = ProposalState) -> fields.Field[Any]:
    said = "The state in which you saw them. Needed to show what a colleague has hidden."
    return fields.Enum(states, by_value=True, load_default=None, metadata={"description": said})


class DecideSchema(Schema):
    """A decision on named proposals."""

    proposals = fields.List(fields.String(), required=True, validate=validate.Length(1, 5000))
    state = _state()
    seen = _seen()


class DecideValueSchema(Schema):
    """A decision on a value wherever it stands in the case."""

    proposal = fields.String(required=True)
    state = _state()
    seen = _seen()


class DecideLabelSchema(Schema):
    """A decision on everything under one label in the case."""

    label = fields.String(required=True)
    state = _state()
    seen = _seen()


class WordsSchema(Schema):
    """Words to take out wherever they stand in the document."""

    words = fields.String(required=True, validate=validate.Length(1, 200))
    category = fields.Enum(Category, by_value=True, required=True)
    label = fields.String(required=True, validate=validate.Regexp(rf"\A{TYPED_LABEL}\Z"))
    reason = fields.Enum(Reason, by_value=True, load_default=Reason.DIRECT_ID)


class DecideSpotsSchema(Schema):
    """A decision on regions that were pointed out."""

    spots = fields.List(fields.String(), required=True, validate=validate.Length(1, 5000))
    state = fields.Enum(SpotState, by_value=True, required=True)
    seen = _seen(SpotState)


def _report(desk: Desk, made: AppliedChange) -> dict[str, Any]:
    conflicts = {"conflicts": made.conflicts} if made.conflicts else {}
    return {"changed": made.changed, **conflicts, **report_notes(desk, made)}


def add(api: Any, desk: Desk) -> None:
    """Add the routes of decisions to the blueprint."""

    @api.post("/documents/<document>/decisions")
    @guarded(Action.REDACTION_DECIDE, desk.find_target)
    @api.arguments(DecideSchema)
    @api.response(200, ChangedSchema)
    def decide(body: dict[str, Any], document: str) -> dict[str, Any]:
        """Accept, reject or reopen proposals."""
        return _report(
            desk, desk.decide_marks(document, body["proposals"], body["state"], body["seen"])
        )

    @api.post("/documents/<document>/decisions/value")
    @guarded(Action.REDACTION_DECIDE, desk.find_target)
    @api.arguments(DecideValueSchema)
    @api.response(200, ChangedSchema)
    def decide_value(body: dict[str, Any], document: str) -> dict[str, Any]:
        """Decide a value everywhere in the case."""
        chosen, state = [body["proposal"]], body["state"]
        return _report(
            desk, desk.decide_marks(document, chosen, state, body["seen"], everywhere=True)
        )

    @api.post("/documents/<document>/decisions/label")
    @guarded(Action.REDACTION_DECIDE, desk.find_target)
    @api.arguments(DecideLabelSchema)
    @api.response(200, ChangedSchema)
    def decide_label(body: dict[str, Any], document: str) -> dict[str, Any]:
        """Decide everything under a label, everywhere in the case."""
        asked = {"under": body["label"], "state": body["state"], "seen": body["seen"]}
        made = desk.apply_change(document, "decide-label", **asked)
        return _report(desk, made)

    @api.post("/documents/<document>/decisions/rest")
    @guarded(Action.REDACTION_DECIDE, desk.find_target)
    @api.response(200, ChangedSchema)
    def accept_rest(document: str) -> dict[str, int]:
        """Accept every open proposal but a paper's coming days; an ambiguous name as nobody's."""
        return {"changed": desk.accept_rest(document)}

    @api.post("/documents/<document>/words")
    @guarded(Action.REDACTION_DECIDE, desk.find_target)
    @api.arguments(WordsSchema)
    @api.response(200, ChangedSchema)
    def add_words(body: dict[str, Any], document: str) -> dict[str, int]:
        """Take out words that nobody proposed."""
        return {"changed": desk.add_words(document, **body)}

    @api.post("/documents/<document>/readings")
    @guarded(Action.REDACTION_DECIDE, desk.find_target)
    @api.response(202)
    def read_again(document: str) -> None:
        """Have scanned pages read by today's reader. The document's copies are withdrawn."""
        desk.read_again(document)

    @api.post("/documents/<document>/hold")
    @guarded(Action.REDACTION_DECIDE, desk.find_target)
    @api.response(204)
    def hold_document(document: str) -> None:
        """Hold a document that seems to be about the wrong child. Its copies close."""
        desk.hold(document)

    @api.post("/documents/<document>/spots")
    @guarded(Action.REDACTION_DECIDE, desk.find_target)
    @api.arguments(DecideSpotsSchema)
    @api.response(200, ChangedSchema)
    def decide_spots(body: dict[str, Any], document: str) -> dict[str, Any]:
        """Cover, leave or reopen regions that were pointed out."""
        made = desk.apply_change(document, "spots", **body)
        return _report(desk, made)
