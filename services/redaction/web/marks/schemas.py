"""What the workbench's API takes and answers.

Offsets count code points into a file's text; boxes are in points from a page's top left.
"""

from collections.abc import Mapping
from typing import Any

from marshmallow import Schema, ValidationError, fields, validate

from services.redaction.domain.records import ProposalState, SpotState
from services.redaction.domain.spans import Category
from services.redaction.domain.withholding.withheld import TO_THE_END
from services.redaction.web.undo_api import UndoNoteSchema
from shared.domain.copies.audience import TYPED_LABEL
from shared.domain.errors import Invalid

Field = fields.Field[Any]
_MOST_MARKS = 30_000  # SQLite takes 32,766 values in one question
_LABEL_ERROR = (
    "Enter a label of up to 40 characters that starts with a letter, for example Person 3"
)


def _id(**how: Any) -> Field:
    return fields.String(validate=validate.Regexp(r"\A[\w.\-]{1,200}\Z"), **how)


def _number(least: int, **how: Any) -> Field:
    return fields.Integer(strict=True, validate=validate.Range(least, TO_THE_END), **how)


def _many(one: Field) -> Field:
    return fields.List(one, required=True, validate=validate.Length(1, _MOST_MARKS))


def _label(*, required: bool) -> Field:
    pattern = rf"\A({TYPED_LABEL}){'' if required else '?'}\Z"
    how: dict[str, Any] = {"required": True} if required else {"load_default": ""}
    return fields.String(validate=validate.Regexp(pattern, error=_LABEL_ERROR), **how)


_ITEM, _PAGE = _id(required=True), _number(1, required=True)
_EVERYWHERE = fields.Boolean(load_default=False)
_CATEGORY = fields.Enum(Category, by_value=True, load_default=Category.OTHER)
_EDGES = {name: fields.Float(required=True) for name in ("x0", "y0", "x1", "y1")}
_KEY = fields.String(required=True, validate=validate.Regexp(r"\A[A-Za-z0-9_\-]{8,64}\Z"))
_SEEN = fields.Dict(
    _id(),
    fields.Enum(ProposalState, by_value=True),
    required=True,
    validate=validate.Length(1, _MOST_MARKS),
)
_ARGUMENTS: Mapping[str, dict[str, Field]] = {
    "decide": {
        "marks": _SEEN,
        "state": fields.Enum(ProposalState, by_value=True, required=True),
        "everywhere": _EVERYWHERE,
        "scope": fields.String(validate=validate.OneOf(("case", "here"))),
        # The marks that the screen showed with "Who is this?". Any other doubt is a conflict.
        "asked": fields.List(_id(), validate=validate.Length(0, _MOST_MARKS)),
    },
    "label": {
        "marks": _many(_id()),
        "label": _label(required=True),
        "everywhere": fields.Boolean(),
        "was": fields.String(),
    },
    "describe": {"marks": _many(_id()), "category": _CATEGORY, "label": _label(required=False)},
    "identify": {"marks": _SEEN, "entry": fields.String(required=True)},
    "confirm-birth": {"marks": _SEEN},
    "select": {
        "item": _ITEM,
        "start": _number(0, required=True),
        "end": _number(0, required=True),
        "category": _CATEGORY,
        "label": _label(required=False),
        "everywhere": _EVERYWHERE,
    },
    "column": {"item": _ITEM, "start": _number(0, required=True)},
    "box": {"item": _ITEM, "page": _PAGE, **_EDGES, "label": _label(required=False), "mark": _id()},
    "move-box": {"box": _id(required=True), **_EDGES},
    "label-box": {"box": _id(required=True), "label": _label(required=True)},
    "cover": {"item": _ITEM, "page": _PAGE},
    "unbox": {"box": _id(required=True)},
    "spots": {
        "spots": _many(_id()),
        "state": fields.Enum(SpotState, by_value=True, required=True),
        "seen": fields.Enum(SpotState, by_value=True),
    },
    "checked": {"item": _ITEM, "page": _PAGE},
    "seen": {"item": _ITEM, "pages": _many(_number(1))},
    "withhold": {
        "item": _id(load_default=""),
        "start": _number(0, load_default=0),
        "end": _number(0, load_default=0),
        "whole": fields.Boolean(load_default=False),
        "audiences": fields.List(fields.String(), required=True),
        "reason": fields.String(required=True),
    },
    "unwithhold": {"passage": _id(required=True)},
    "visit": {"faults": fields.List(_id(), required=True, validate=validate.Length(1, 200))},
    "alike": {
        "difference": _id(required=True),
        "state": fields.String(required=True, validate=validate.OneOf(("accepted", "rejected"))),
    },
    "undo": {"change": _KEY, "document": _id()},
}
_CHANGES = {
    op: Schema.from_dict(
        {
            "key": _KEY,
            "op": fields.String(),
            "ask_first": fields.Boolean(),
            "shown_copies": fields.String(),
            **arguments,
        }
    )()
    for op, arguments in _ARGUMENTS.items()
}


def checked_change(untrusted: Mapping[str, Any]) -> dict[str, Any]:
    """A change with its defaults; raises Invalid ``change-invalid``, naming what is wrong."""
    schema = _CHANGES.get(str(untrusted.get("op")))
    if schema is None:
        raise Invalid("change-invalid", f"Give one of these as op: {', '.join(_CHANGES)}.")
    try:
        checked: dict[str, Any] = schema.load(untrusted)
    except ValidationError as error:
        wrong = [name for name in schema.fields if name in error.messages]
        said = f"Check {', '.join(wrong)}" if wrong else f"Send only {', '.join(schema.fields)}"
        said = _LABEL_ERROR if wrong == ["label"] else said
        raise Invalid("change-invalid", f"{said}.") from error
    return checked


def _wait_for_outcomes() -> Field:
    said = (
        "With false, a workbench whose outcomes are not worked out yet comes without any, and says "
        "`outcomes_pending`. To get them, ask for it again without this and without its ETag."
    )
    return fields.Boolean(load_default=True, metadata={"description": said})


class ChangesSchema(Schema):
    """Changes in their order. ``workbench: false`` asks for the results alone, which is quicker."""

    changes = fields.List(
        fields.Dict(
            metadata={
                "description": "A random key of 8 to 64 characters, an op and its arguments: "
                + "; ".join(f"{op} ({', '.join(names)})" for op, names in _ARGUMENTS.items())
                + ". With ask_first, a change that would withdraw copies is refused and names them."
                + " To agree to those alone, send it again with the refusal's shown_copies."
            }
        ),
        required=True,
        validate=validate.Length(1, 1000),
    )
    workbench = fields.Boolean(load_default=True)
    wait_for_outcomes = _wait_for_outcomes()


class OutlineSchema(Schema):
    """With ``marks=false`` a document with thousands answers at once without them: ``loading``."""

    marks = fields.Boolean(load_default=True)
    wait_for_outcomes = _wait_for_outcomes()


class SearchSchema(Schema):
    """Words to look for, whatever their case."""

    words = fields.String(required=True, validate=validate.Length(1, 200))


class ResolutionSchema(Schema):
    """Dots an inch."""

    dpi = fields.Integer(load_default=100, validate=validate.OneOf((100, 200)))


class PagePictureSchema(ResolutionSchema):
    """Dots an inch, and whether to draw the page as it was sent: not cut out, and not turned."""

    whole = fields.Boolean(load_default=False)


def _shape(name: str, texts: str, numbers: str = "", flags: str = "", **more: Field) -> Field:
    """A list of objects with these fields."""
    kinds = ((texts, fields.String), (numbers, fields.Integer), (flags, fields.Boolean))
    plain: dict[str, Field] = {one: kind() for names, kind in kinds for one in names.split()}
    return fields.List(fields.Nested(Schema.from_dict(plain | more, name=f"Workbench{name}")))


_TEXTS = fields.List(fields.String())
_OUTCOMES = fields.Dict(
    fields.String(),
    fields.Integer(),
    metadata={
        "description": "For each state, or for `always`, a place in the workbench's outcomes. "
        "A state whose outcome is not known yet is left out."
    },
)


class RepeatsSchema(Schema):
    """Where else in the case a page stands. ``differences`` are ranges of this file's text."""

    document = fields.String()
    item = fields.String()
    page = fields.Integer()
    same = fields.Boolean()
    differences = fields.List(fields.List(fields.Integer()))
    heading = fields.String()
    advice = fields.String()


class WorkbenchSchema(Schema):
    """A document as an officer works on it. A mark is a proposal."""

    state = fields.String()
    may_decide = fields.Boolean()
    loading = fields.Boolean()
    items = _shape(
        "File", "id name", "", "paged by_model",
        pages=_shape(
            "FilePage", "", "number start end", "unread handwritten checked seen",
            width=fields.Float(), height=fields.Float(),
            repeats=fields.Nested(RepeatsSchema, allow_none=True),
        ),
    )  # fmt: skip
    groups = _shape(
        "Group", "id label kind", "", "doubt", values=_shape("Value", "id text", marks=_TEXTS)
    )
    marks = _shape(
        "Mark",
        "id item category label state added_by found_in",
        "page start end",
        "doubt mine case_label registered handwritten by_case keep_waits may_be_birth is_birth "
        "needless from_all",
        candidates=_TEXTS,
        outcomes=_OUTCOMES,
        may_be=_shape("KnownPerson", "label name"),
    )
    boxes = _shape("Box", "id item label entry mark", "page", "", outcomes=_OUTCOMES, **_EDGES)
    spots = _shape("Spot", "id item kind name state", "page", "", outcomes=_OUTCOMES, **_EDGES)
    withheld = _shape(
        "Passage",
        "id item reason source",
        "start end",
        "whole lost implied",
        audiences=_TEXTS,
        outcomes=_OUTCOMES,
    )
    outcomes = _shape("Outcome", "look said")
    outcomes_pending = fields.Boolean()
    case_wide = fields.Dict(
        metadata={
            "description": "A decision can hold for the case on marks of these categories, but "
            "not on those in_place, and a Keep only if keeps. Each of a named kind has a label."
        }
    )
    faults = _shape("Fault", "id item words why advice", "page start end", "visited")
    doubts = fields.Integer()
    recipients = _shape("Recipient", "audience name")
    labels = _TEXTS
    people = _TEXTS
    strangers = _TEXTS
    categories = _shape("Category", "value name")
    readers = _shape("Readers", "category", exact=_TEXTS, broad=_TEXTS, hidden=_TEXTS)
    attachment_readers = _shape(
        "AttachmentReaders", "category", exact=_TEXTS, broad=_TEXTS, hidden=_TEXTS
    )
    withhold_reasons = _shape("Reason", "value name")


class PageSchema(Schema):
    """A page's text from offset ``start``; a word is [start, end, x0, y0, x1, y1]."""

    text = fields.String()
    start = fields.Integer()
    picture = fields.String(allow_none=True)
    words = fields.List(fields.List(fields.Float()))
    bold = fields.List(fields.List(fields.Integer()))
    styles = _shape("Style", "ink highlight", "start end", "italic underlined struck")
    handwritten = fields.List(fields.List(fields.Integer()))
    paragraphs = fields.List(fields.List(fields.Integer()))
    cells = fields.List(fields.List(fields.Integer()))
    blocks = _shape(
        "Block", "kind", "level start end table", "header",
        cells=fields.List(fields.List(fields.Integer())),
    )  # fmt: skip


class HitsSchema(Schema):
    """The first thousand places, and whether there are more."""

    hits = _shape("Hit", "item", "page start end")
    more = fields.Boolean()


class SecretsSchema(Schema):
    """Ids of a case's secrets."""

    secrets = fields.List(_id(), load_default=list, validate=validate.Length(0, 1000))


class CasePlacesSchema(Schema):
    """Places with the words around them, ``open`` if they can be decided; there may be ``more``."""

    places = _shape(
        "CasePlace", "document item name before words after state", "start end", "open taken_out"
    )
    more = fields.Boolean()


class DifferencesSchema(Schema):
    """Values hidden in one of two near copies only, at their place here; how many copies it has."""

    copies = fields.Integer()
    differences = _shape(
        "Difference",
        "id item words document said",
        "start end",
        "hidden_here may_keep sent_on registered",
    )


class NextDocumentSchema(Schema):
    """The next document that waits for an officer, if any, and what is ``left`` in the case."""

    document = fields.String(allow_none=True)
    is_paper = fields.Boolean()
    left = fields.String()


class ResultsSchema(Schema):
    """What became of each change. To undo one, send those in ``undo``, each with a new key."""

    results = _shape(
        "Result", "", "changed",
        key=fields.Raw(allow_none=True), conflicts=_TEXTS, error=fields.Dict(allow_none=True),
        undo=fields.List(fields.Dict()), reach=fields.Dict(),
        notes=fields.List(fields.Nested(UndoNoteSchema)),
    )  # fmt: skip
    workbench = fields.Nested(WorkbenchSchema, allow_none=True)
