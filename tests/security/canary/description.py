"""Reads the API's published description: query parameters, and bodies that it allows."""

import re
from dataclasses import dataclass
from typing import Any

from tests.security.canary.forms import PLAIN
from tests.security.canary.site import Browser, Route, Site


@dataclass(frozen=True, slots=True)
class Parameter:
    """A declared query parameter: ``choices`` if it lists its values, and values that fit it."""

    required: bool
    choices: tuple[str, ...]
    examples: tuple[str, ...]


class Description:
    """The OpenAPI documents of the four services; ``day`` is what is given for a date."""

    def __init__(self, site: Site, day: str) -> None:
        self._day, stranger = day, Browser(site, "stranger")
        self._documents = {
            one.name: stranger.get(f"{one.mount}/api/v1/openapi.json").json
            for one in site.parts.services
        }

    def list_parameters(self, route: Route, method: str = "GET") -> dict[str, Parameter]:
        """The query parameters of an operation, by name."""
        found = {}
        for one in self._find_operation(route, method).get("parameters", ()):
            if one.get("in") == "query":
                schema = one["schema"].get("items", one["schema"])
                choices = tuple(str(value) for value in schema.get("enum", ()))
                examples = choices or (str(self._make_value(route, schema)),)
                if "boolean" in schema.get("type", ""):
                    examples = ("true", "false")
                elif examples == (PLAIN,):  # any text: pages know better values
                    examples = ()
                found[one["name"]] = Parameter(one["required"], choices, examples)
        return found

    def make_body(self, route: Route, method: str) -> Any:
        """JSON with every required field of an operation; empty if it declares none."""
        content = self._find_operation(route, method).get("requestBody", {}).get("content", {})
        schema = content.get("application/json", {}).get("schema")
        return self._make_value(route, schema) if schema else {}

    def _find_operation(self, route: Route, method: str) -> dict[str, Any]:
        path = re.sub(r"<(?:\w+:)?(\w+)>", r"{\1}", route.rule.rule)
        return self._documents[route.service.name]["paths"].get(path, {}).get(method.lower(), {})

    def _make_value(self, route: Route, schema: dict[str, Any]) -> Any:
        if "$ref" in schema:
            schemas = self._documents[route.service.name]["components"]["schemas"]
            schema = schemas[schema["$ref"].rpartition("/")[2]]
        kind = schema.get("type", "string")
        kind = kind if isinstance(kind, str) else kind[0]
        if "enum" in schema:
            return schema["enum"][0]
        if kind == "array":
            return [self._make_value(route, schema["items"])]
        if kind == "object":
            fields = schema.get("properties", {})
            return {one: self._make_value(route, fields[one]) for one in schema.get("required", ())}
        if kind == "string":
            times = {"date": self._day, "date-time": f"{self._day}T08:00:00Z"}
            return times.get(schema.get("format"), PLAIN)
        return kind == "boolean" or max(1, schema.get("minimum", 1))
