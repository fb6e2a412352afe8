"""The API of the integrated chronology."""

from collections.abc import Mapping, Sequence
from dataclasses import asdict
from typing import Any

from flask import Response
from flask_smorest import Blueprint
from marshmallow import Schema, fields, validate

from services.redaction.chronology.columns import Column
from services.redaction.chronology.export import COLUMNS, TYPES, as_row
from services.redaction.chronology.merged import Event
from services.redaction.domain.records import Item
from services.redaction.handlers.building.editions import Workshop
from services.redaction.handlers.chronology import checks, marks, views
from services.redaction.handlers.chronology.files import confirm
from services.redaction.handlers.chronology.filters import FIELDS, filter_of
from shared.domain.access.policy import Action, Target
from shared.domain.errors import Invalid
from shared.ports.releases import Releases
from shared.web.access.guard import get_case_target, guarded, identity, subject
from shared.web.downloads import download

_MOST_ROWS = 1000

_FilterSchema = Schema.from_dict({name: fields.String(load_default="") for name in ("as", *FIELDS)})
ChronologyRowSchema = Schema.from_dict(
    {name: fields.String() for name in ("key", *COLUMNS, "age", "address", "note")}
    | {"episode": fields.Integer()},
    name="ChronologyRowSchema",
)


class ChronologyQuerySchema(_FilterSchema):  # type: ignore[valid-type, misc]
    """The filter, and which of its rows."""

    skip = fields.Integer(load_default=0, validate=validate.Range(min=0))
    limit = fields.Integer(load_default=100, validate=validate.Range(1, _MOST_ROWS))


class ChronologyFileSchema(_FilterSchema):  # type: ignore[valid-type, misc]
    """The filter, and the type of file."""

    type = fields.String(required=True, validate=validate.OneOf(TYPES))


class IncompleteFileSchema(Schema):
    """A file that ``gave`` "none" or "some" events; of the latter, ``passages`` are in none."""

    reference = fields.String()
    gave = fields.String()
    passages = fields.Integer()


class ChronologySchema(Schema):
    """Some ``rows`` of ``total``; ``left_out`` has the reference and reason of missing files.

    ``listed``, if there is any, has the place, reason and words of what is no event.
    ``incomplete``, if there is any, has the caller's files that gave no events or only some.
    ``paused_documents``, if there are any, give no rows for now.
    """

    total = fields.Integer()
    rows = fields.List(fields.Nested(ChronologyRowSchema))
    left_out = fields.List(fields.List(fields.String()))
    listed = fields.List(fields.List(fields.String()))
    incomplete = fields.List(fields.Nested(IncompleteFileSchema))
    paused_documents = fields.Integer()


class RowMarkSchema(Schema):
    """The key practice ``episode`` of the row ``key``, 0 for none, and one's own ``note``."""

    key = fields.String(required=True)
    episode = fields.Integer(required=True, validate=validate.Range(0, marks.MOST_EPISODES))
    note = fields.String(load_default="", validate=validate.Length(max=marks.LONGEST_NOTE))


class UnderstoodSchema(Schema):
    """One file: its ``tables``, each with its ``mapping`` and ``columns``, and rows ``to_mend``."""

    item = fields.String()
    tables = fields.List(fields.Dict())
    rows = fields.Integer()
    flagged = fields.Integer()
    to_mend = fields.List(fields.Dict())
    strays = fields.List(fields.Integer())
    listed = fields.List(fields.Dict())


class ColumnsSchema(Schema):
    """By ``mapping``, what each column holds; an empty list for a table that is no chronology.

    ``taken_in`` are all the ``listed`` lines that are to be events; without it nothing changes.
    """

    item = fields.String(required=True)
    tables = fields.Dict(
        fields.String(), fields.List(fields.Enum(Column, by_value=True)), required=True
    )
    taken_in = fields.List(fields.Integer())


def blueprint(workshop: Workshop, releases: Releases) -> Blueprint:
    """The routes."""
    api = Blueprint("redaction_chronology_api", __name__, url_prefix="/api/v1")

    def of_document(args: Mapping[str, Any]) -> Target:
        with workshop.units() as uow:
            return checks.target_of(args["document"], uow)

    def opened(case: str, view: str = "") -> views.Chronology:
        return views.opened(views.viewer_of(case, subject(), view, workshop, releases), workshop)

    @api.get("/cases/<case>/chronology")
    @guarded(Action.CHRONOLOGY_READ, get_case_target)
    @api.arguments(ChronologyQuerySchema, location="query")
    @api.response(200, ChronologySchema)
    def chronology(asked: dict[str, Any], case: str) -> dict[str, Any]:
        """The integrated chronology as the caller may read it."""
        return _listed(opened(case, asked["as"]), asked, workshop)

    @api.get("/cases/<case>/chronology/download")
    @guarded(Action.CHRONOLOGY_READ, get_case_target)
    @api.arguments(ChronologyFileSchema, location="query")
    @api.response(200, content_type="application/octet-stream")
    def chronology_file(asked: dict[str, Any], case: str) -> Response:
        """The same as a file that the verifier has passed."""
        found = opened(case, asked["as"])
        episodes = marks.episodes_of(found.viewer, workshop)
        events = _filtered(found, asked, episodes)
        made = views.exported(found, events, asked["type"], episodes, workshop)
        return download([made], f"chronology.{asked['type']}", len(made))

    @api.put("/cases/<case>/chronology/marks")
    @guarded(Action.CHRONOLOGY_MARK, get_case_target)
    @api.arguments(RowMarkSchema)
    @api.response(204)
    def mark_row(body: dict[str, Any], case: str) -> None:
        """Put a row in a key practice episode, or take it out."""
        marks.mark(opened(case), body["key"], body["episode"], body["note"], workshop)

    @api.get("/documents/<document>/chronology")
    @guarded(Action.UPLOAD_SEE, of_document)
    @api.response(200, UnderstoodSchema(many=True))
    def understood(document: str) -> list[dict[str, Any]]:
        """What was understood of a document's tables."""
        return list(map(asdict, checks.understood(document, subject(), workshop)))

    @api.put("/documents/<document>/chronology/columns")
    @guarded(Action.CHRONOLOGY_CONFIRM, of_document)
    @api.arguments(ColumnsSchema)
    @api.response(204)
    def confirm_columns(body: dict[str, Any], document: str) -> None:
        """Confirm or correct the columns, for all of the agency's files with these headings."""
        with workshop.units() as uow:
            items = uow.find(Item, id=body["item"], document=document)
        if not items:
            raise Invalid("item-unknown", "Name a file of this document.")
        confirm(items[0], body["tables"], identity().actor, workshop, body.get("taken_in"))

    return api


def _filtered(
    chronology: views.Chronology, asked: Mapping[str, Any], episodes: Mapping[str, int]
) -> Sequence[Event]:
    wanted, errors = filter_of(asked, chronology, episodes)
    for name, message in errors.items():
        raise Invalid("filter-invalid", f"{message}.", field=name)
    return wanted.applied(chronology.events, chronology.dating)


def _listed(
    chronology: views.Chronology, asked: Mapping[str, Any], workshop: Workshop
) -> dict[str, Any]:
    viewer, dating, child = chronology.viewer, chronology.dating, chronology.child(asked["person"])
    episodes, notes = marks.episodes_of(viewer, workshop), marks.notes_of(viewer, workshop)
    events = _filtered(chronology, asked, episodes)
    rows = [
        dict(zip(COLUMNS, as_row(one, dating), strict=True))
        | {
            "key": one.row.key,
            "age": dating.age(child, one.when, birth=one.birth) if child else "",
            "address": chronology.address(one),
            "episode": episodes.get(one.row.key, 0),
            "note": notes.get(one.row.key, ""),
        }
        for one in events[asked["skip"] : asked["skip"] + asked["limit"]]
    ]
    answer = {"total": len(events), "rows": rows, "left_out": chronology.left_out}
    listed = [(one.reference, one.reason, one.words) for one in chronology.list_unused()]
    if listed:
        answer["listed"] = listed
    incomplete = [
        {
            "reference": lack.cited,
            "gave": "some" if lack.passages else "none",
            "passages": lack.passages,
        }
        for _, lack in chronology.list_shortfalls()
    ]
    if incomplete:
        answer["incomplete"] = incomplete
    released = chronology.viewer.released
    if released and released.paused_documents:
        answer["paused_documents"] = released.paused_documents
    return answer
