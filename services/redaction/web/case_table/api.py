"""The API of a case's table: its rows, and what officers and second readers decide there."""

from typing import Any

from flask_smorest import Blueprint
from marshmallow import Schema, fields, validate

from services.redaction.domain.marks.workbench_records import AppliedChange
from services.redaction.handlers.deciding.case_table.changes import OFFICERS, SECOND_READERS
from services.redaction.web.case_table.contents import (
    WORDS_SHOWN,
    change_table,
    is_table_behind,
    open_roles,
    open_table,
    open_word_list,
    quote_words,
    show_places,
)
from services.redaction.web.desk import Desk
from services.redaction.web.undo_api import UndoNoteSchema, report_notes
from shared.domain.access.policy import Action
from shared.domain.copies.audience import TYPED_LABEL
from shared.domain.errors import Invalid
from shared.web.access.guard import get_case_target, guarded

MAX_ROLE = 80
MOST_WORDS = 200
_KEY = validate.Regexp(r"\A[A-Za-z0-9_\-]{8,64}\Z")
_LABEL = validate.Regexp(
    rf"\A({TYPED_LABEL})?\Z",
    error="Enter a label of up to 40 characters that starts with a letter, for example Neighbour 1",
)
_ROLE = validate.Regexp(
    rf"\A[\w ,.'’()/&-]{{0,{MAX_ROLE}}}\Z",  # noqa: RUF001 - a typed apostrophe
    error=f"Enter a role of up to {MAX_ROLE} letters and numbers, for example a neighbour",
)


class _RowChangeSchema(Schema):
    key = fields.String(required=True, validate=_KEY)
    row = fields.String(load_default="")
    version = fields.String(load_default="")
    change = fields.String(load_default="")
    ask_first = fields.Boolean(load_default=False)
    shown_copies = fields.String(load_default="")


class TableChangeSchema(_RowChangeSchema):
    """A random ``key``, and an ``op`` on the ``version`` of a ``row``; or undo a ``change``.

    ``keep`` may name ``forms``, and ``split`` must. ``label`` takes a ``label`` and a ``role``,
    ``merge`` the row ``into``. With ``ask_first``, one that would withdraw copies is refused,
    unless they are among the ``shown_copies`` that an earlier refusal gave.
    ``identify`` gives the forms ``names`` to the ``person`` with that label, wherever they stand.
    ``hide`` takes a row out even for those who would read its kind.
    ``take-out-word`` and ``pass-words`` take the ids of ``words`` on the last list, and no row.
    """

    op = fields.String(required=True, validate=validate.OneOf(OFFICERS))
    forms = fields.List(fields.String(), load_default=[])
    label = fields.String(load_default="", validate=_LABEL)
    role = fields.String(load_default="", validate=_ROLE)
    person = fields.String(load_default="")
    names = fields.List(fields.String(), load_default=[])
    into = fields.String(load_default="")
    words = fields.List(fields.String(), load_default=[], validate=validate.Length(max=MOST_WORDS))


class TableConfirmationSchema(_RowChangeSchema):
    """The same for a second reader. To agree to a Keep takes a ``reason``, as for a risk.

    For relatives it covers the ``sentences`` with these ids; without any, the row's first three.
    With ``for_public`` it covers the named sentences for the public too.
    ``agree-take-outs`` confirms several ``rows``, each as ``id:version``, that are ``plain``.
    """

    op = fields.String(required=True, validate=validate.OneOf(SECOND_READERS))
    reason = fields.String(load_default="")
    sentences = fields.List(fields.String(), validate=validate.Length(max=MOST_WORDS))
    for_public = fields.Boolean(load_default=False)
    rows = fields.List(fields.String(), load_default=[], validate=validate.Length(max=MOST_WORDS))


class TableChangedSchema(Schema):
    """How many marks followed the change. An Undo may have ``notes``."""

    changed = fields.Integer()
    notes = fields.List(fields.Nested(UndoNoteSchema))


class TableFormSchema(Schema):
    """One way in which a row is written."""

    id = fields.String()
    text = fields.String()
    places = fields.Integer()


class TableSentenceSchema(Schema):
    """One place of a row, with the words around it."""

    id = fields.String()
    document = fields.String()
    name = fields.String()
    item = fields.String()
    start = fields.Integer()
    end = fields.Integer()
    before = fields.String()
    words = fields.String()
    after = fields.String()


class TableWordSchema(TableSentenceSchema):
    """A word that nothing proposed, where it is likeliest a name."""

    places = fields.Integer()


class TableWordsSchema(Schema):
    """How many words are ``left`` and were ``passed``, and some of them."""

    left = fields.Integer()
    passed = fields.Integer()
    words = fields.List(fields.Nested(TableWordSchema))


class TableWordsQuerySchema(Schema):
    """Whether those that were ``passed`` are wanted, and how many to ``skip``."""

    passed = fields.Boolean(load_default=False)
    skip = fields.Integer(load_default=0, validate=validate.Range(min=0))


class TablePictureSchema(Schema):
    """One place of a picture, in points from the top left of its page."""

    document = fields.String()
    name = fields.String()
    item = fields.String()
    id = fields.String()
    page = fields.Integer()
    x0 = fields.Float()
    y0 = fields.Float()
    x1 = fields.Float()
    y1 = fields.Float()


class TableRowSchema(Schema):
    """A person, place, body, detail or repeated picture, or the numbers of one kind."""

    id = fields.String()
    version = fields.String()
    section = fields.String()
    category = fields.String()
    label = fields.String()
    role = fields.String()
    registered = fields.Boolean()
    doubt = fields.Boolean()
    forms = fields.List(fields.Nested(TableFormSchema))
    places = fields.Integer()
    undecided = fields.Integer()
    taken_out = fields.Integer()
    kept = fields.Integer()
    documents = fields.Integer()
    state = fields.String()
    second_reader = fields.String()
    read_by = fields.List(fields.String())
    read_broadly_by = fields.List(fields.String())
    hidden_from = fields.List(fields.String())
    needless = fields.Boolean()
    plain = fields.Boolean()
    unread_sentences = fields.Integer()
    documents_behind = fields.Boolean(
        metadata={"description": "Documents of the case have yet to catch up, so counts may rise."}
    )
    more_sentences = fields.List(fields.Nested(TableSentenceSchema))
    sentences = fields.List(fields.Nested(TableSentenceSchema))
    pictures = fields.List(fields.Nested(TablePictureSchema))


def blueprint(desk: Desk) -> Blueprint:
    """The routes."""
    api = Blueprint("redaction_table_api", __name__, url_prefix="/api/v1/cases/<case>/table")

    @api.get("")
    @guarded(Action.REDACTION_SEE, get_case_target)
    @api.response(200, TableRowSchema(many=True))
    def list_rows(case: str) -> list[dict[str, Any]]:
        """The people, places, bodies and numbers of a case, doubtful ones first."""
        table = open_table(desk, case)
        roles = open_roles(desk, case, table.rows)
        behind = is_table_behind(desk, case)
        return [
            table.describe(row) | {"role": roles.get(row.id, ""), "documents_behind": behind}
            for row in table.rows
        ]

    @api.get("/rows/<row>")
    @guarded(Action.REDACTION_SEE, get_case_target)
    @api.response(200, TableRowSchema)
    def see_row(case: str, row: str) -> dict[str, Any]:
        """One row, with three of its sentences, or of a picture's places."""
        table = open_table(desk, case)
        if (found := table.find(row)) is None:
            raise Invalid("row-missing", "There is no such row in this table.")
        role = open_roles(desk, case, [found]).get(row, "")
        more = {"role": role, "documents_behind": is_table_behind(desk, case)}
        return table.describe(found) | more | show_places(desk, table, found)

    @api.get("/words")
    @guarded(Action.REDACTION_SEE, get_case_target)
    @api.arguments(TableWordsQuerySchema, location="query")
    @api.response(200, TableWordsSchema)
    def list_words(asked: dict[str, Any], case: str) -> dict[str, Any]:
        """Twenty of the words that nothing proposed and that could be names, likeliest first."""
        left, passed = open_word_list(desk, case)
        some = (passed if asked["passed"] else left)[asked["skip"] :][:WORDS_SHOWN]
        return {"left": len(left), "passed": len(passed), "words": quote_words(desk, case, some)}

    @api.post("/changes")
    @guarded(Action.REDACTION_DECIDE, get_case_target)
    @api.arguments(TableChangeSchema)
    @api.response(200, TableChangedSchema)
    def decide_row(body: dict[str, Any], case: str) -> object:
        """Decide a row for every document of the case, earlier and later."""
        return _report(desk, change_table(desk, case, body))

    @api.post("/confirmations")
    @guarded(Action.REDACTION_APPROVE, get_case_target)
    @api.arguments(TableConfirmationSchema)
    @api.response(200, TableChangedSchema)
    def confirm_row(body: dict[str, Any], case: str) -> object:
        """Agree or disagree with an officer's decision. A Keep spreads only once it is agreed."""
        return _report(desk, change_table(desk, case, body))

    return api


def _report(desk: Desk, made: AppliedChange) -> dict[str, Any]:
    return {"changed": made.changed, **report_notes(desk, made)}
