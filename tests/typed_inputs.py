"""Every place where a person or a program can type text, found from the code and the templates."""

import importlib
import re
from collections.abc import Iterator
from operator import attrgetter
from pathlib import Path

from marshmallow import Schema, fields, validate

ROOT = Path(__file__).parent.parent
_SCHEMA = re.compile(
    r"(?:\.arguments\(|read_form\(|_read_with_days\(|case, (?=\w+Schema\())\s*((?:schemas\.)?_?[A-Z][a-z]\w+)"
)
_CONTROL = re.compile(
    r"""fields\.text(?:area)?\(\s*"?([\w.-]+)"""
    r"""|govuk(?:Input|Textarea|CharacterCount)\(\{[^{}]*?"name": "?([\w.-]+)"""
    r"""|<(?:textarea|input class="govuk-input)[^>]*? name="([\w-]+)""",
    re.DOTALL,
)


def find_inputs() -> set[str]:
    """``service/Schema.field`` for schemas, ``service/template.field`` for controls on pages."""
    found = set()
    for path in sorted((ROOT / "services").glob("*/**/*.py")):
        parts = path.relative_to(ROOT).with_suffix("").parts
        for name in _SCHEMA.findall(path.read_text()):
            schema = attrgetter(name)(importlib.import_module(".".join(parts)))
            found |= {f"{parts[1]}/{one}" for one in find_text_fields(schema())}
    for path in (ROOT / "services").rglob("*.html"):
        service = path.relative_to(ROOT).parts[1]
        found |= {f"{service}/{path.stem}.{one}" for one in find_controls(path.read_text())}
    return found


def find_controls(template: str) -> list[str]:
    """The names of a template's text boxes; for a computed name, how its expression begins."""
    return ["".join(one) for one in _CONTROL.findall(template)]


def find_text_fields(schema: Schema) -> Iterator[str]:
    """The fields that take more than a number, a date or one of a list."""
    closed = fields.Number | fields.Boolean | fields.Enum | fields.Date | fields.DateTime
    for name, field in schema.load_fields.items():
        inner = getattr(field, "inner", field)
        listed = any(isinstance(one, validate.OneOf) for one in inner.validators)
        if isinstance(inner, fields.Nested):
            yield from find_text_fields(inner.schema)
        elif not (listed or isinstance(inner, closed)):
            yield f"{type(schema).__name__}.{name}"
