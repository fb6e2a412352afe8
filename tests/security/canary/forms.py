"""Fills forms: every field that takes free text, found by introspection, gets its own marker."""

import re
from dataclasses import dataclass, field
from datetime import date
from typing import Any

import lxml.html
from marshmallow import fields, validate
from werkzeug.test import TestResponse

from services.intake.domain.case_records import FieldType
from services.intake.review.kinds import declared
from tests.security.canary.markers import Markers
from tests.security.canary.site import Browser, Route, Site, describe_answer

KINDS = {kind.name: kind for kind in declared()}
PHRASE = "It was a {} matter."
"""A detector may take an unknown word that stands alone for a name."""
PLAIN = "routine"
"""A word that is no marker, and that the documents of the story hold."""
_TEXT_INPUTS = (
    ".//textarea/@name | .//input[not(@type) or @type='text' or @type='email' or @type='tel'"
    " or @type='search' or @type='url'][not(@inputmode='numeric' or @inputmode='decimal')]/@name"
)


def name_form(route: Route) -> str:
    """A form's name, which a page shares with its API: ``meeting``, ``questions/answer``."""
    return re.sub(r"/api/v1|/(cases|requests)/<\w+>|/<[\w:]+>|/new$", "", route.path).strip("/")


def list_api_fields(route: Route) -> list[str]:
    """The fields of a route's body that take any text."""
    kind = KINDS.get(name_form(route))
    if kind:
        return [one.name for one in kind.fields if one.type in {FieldType.LINE, FieldType.TEXT}]
    return [name for name, one in route.list_fields("json").items() if _takes_text(one)]


def _takes_text(one: fields.Field) -> bool:
    if isinstance(one, fields.List):
        return _takes_text(one.inner)
    if isinstance(one, fields.Nested):
        return any(map(_takes_text, one.schema.fields.values()))
    chosen = any(isinstance(check, validate.OneOf) for check in one.validators)
    limited = chosen or one.metadata.keys() & {"enum", "format"}
    return isinstance(one, fields.String | fields.Dict) and not limited


def list_page_fields(element: lxml.html.HtmlElement) -> list[str]:
    """The inputs of a page or form that take any text; a table's rows count as one."""
    names = (re.sub(r"-(\d+|[0-9a-f]{24})$", "", name) for name in element.xpath(_TEXT_INPUTS))
    return [name for name in names if not name.endswith("-time")]


def list_submissions(form: lxml.html.FormElement, today: date) -> list[dict[str, str]]:
    """What a page's form sends, for each of its buttons, with something in every empty field."""
    days = {"day": today.day, "month": today.month, "year": today.year, "time": "08:00"}
    body = {name: value for name, value in form.form_values() if value}
    for one in form.xpath(
        ".//input[@name][not(@type='file')] | .//textarea[@name] | .//select[@name]"
    ):
        offered = one.xpath("@value | .//option/@value[. != '']")
        typed = days.get(one.name.rpartition("-")[2], PLAIN)
        body.setdefault(one.name, str(offered[0] if offered else typed))
    buttons = [{one.get("name"): one.get("value", "")} for one in form.xpath(".//button[@name]")]
    if not buttons or form.xpath(".//button[not(@name)]"):
        buttons.append({})
    return [body | one for one in buttons]


@dataclass(frozen=True, slots=True)
class Form:
    """A form as it was sent; ``marked`` has the name of the marker in each field."""

    name: str
    writer: Browser
    method: str
    address: str
    body: dict[str, Any]
    marked: dict[str, str]
    key: str

    def send(self, **changed: str) -> TestResponse:
        """Send it, with these fields changed."""
        how = "json" if "/api/" in self.address else "form"
        headers = {"Idempotency-Key": f"{self.key}-{self.writer.site.clock.now():%M%S%f}"}
        return self.writer.send(
            self.method, self.address, headers=headers, **{how: self.body | changed}
        )


@dataclass(slots=True)
class Forms:
    """The forms that were sent, and in ``filled`` every ``form.field`` that the story knows."""

    site: Site
    markers: Markers
    sent: list[Form] = field(default_factory=list)
    filled: set[str] = field(default_factory=set)

    def fill(self, writer: Browser, address: str, tag: str = "", /, **given: Any) -> Any:
        """Send a form with a marker ``tag form.field`` in each text field that is not ``given``.

        In a given text, ``{}`` stands for the marker; None leaves the field out.
        """
        method = "POST" if self.site.match_route(address, "POST") else "PUT"
        route, _ = self.site.match_route(address, method)
        name = name_form(route)
        if "/api/" in address:
            typed = list_api_fields(route)
        else:
            typed = list_page_fields(lxml.html.fromstring(writer.get(address).text))
        body = {k: v for k, v in (dict.fromkeys(typed, PHRASE) | given).items() if v is not None}
        marked = {
            key: f"{tag} {name}.{key}".strip()
            for key, value in body.items()
            if isinstance(value, str) and "{}" in value
        }
        body |= {key: body[key].format(self.markers.make(one)) for key, one in marked.items()}
        form = Form(
            name, writer, method, address, body, marked, self.markers.make("idempotency key")
        )
        answer = form.send()
        assert answer.status_code < 400, f"{writer.name}, {address}: {describe_answer(answer)}"
        self.sent.append(form)
        self.filled |= {f"{name}.{key}" for key in (*typed, *given)}
        return answer.json if answer.data else None
