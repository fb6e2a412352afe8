"""What a release offered to programs, and whether the changelog names each part that has gone."""

import re
from collections.abc import Iterable, Iterator, Mapping
from dataclasses import dataclass, fields
from typing import Any

import click

from services.cli import cli
from shared.settings import Settings, variable
from tests.upgrade.public_names import still_takes

type Json = Mapping[str, Any]


@dataclass(frozen=True, slots=True)
class Break:
    """Something that a program of the last release can no longer rely on."""

    names: tuple[str, ...]
    """What one line of the changelog must give, each between backticks."""
    what: str = "is gone"

    def __str__(self) -> str:
        return f"{' '.join(f'`{name}`' for name in self.names)} {self.what}"


def find_unannounced(breaks: Iterable[Break], changelog: str, release: str) -> list[Break]:
    """Return the breaks that no line names in the changelog's sections after this release's."""
    start, end = changelog.index("\n## ["), changelog.index(f"\n## [{release}]")
    entries = [set(re.findall("`([^`]+)`", line)) for line in changelog[start:end].splitlines()]
    return [
        broken for broken in breaks if not any(entry.issuperset(broken.names) for entry in entries)
    ]


# --- Python names ---------------------------------------------------------------------------------
def compare_names(before: Json, now: Json) -> Iterator[Break]:
    """Yield each name or member that is no longer declared, or refuses a call that it took."""
    for module, names in before.items():
        declared = now.get(module, {})
        for name, took in names.items():
            owner = name.partition(".")[0]
            if name in declared:
                takes = declared[name]
                if took is not None and not still_takes(took, takes or ""):
                    yield Break((module, name), f"took ({took}), and takes ({takes})")
            elif name == owner or owner in declared:  # a class that is gone stands for its members
                yield Break((module, name))


# --- commands and settings ------------------------------------------------------------------------
def describe_commands(command: click.Command = cli, name: str = "lockgate") -> dict[str, list[str]]:
    """Return every spelling of the options of a command, and of each command under it."""
    options = [param for param in command.params if isinstance(param, click.Option)]
    spellings = [word for option in options for word in (*option.opts, *option.secondary_opts)]
    described = {name: sorted(spellings)}
    if isinstance(command, click.Group):
        for word, subcommand in command.commands.items():
            described |= describe_commands(subcommand, f"{name} {word}")
    return described


def compare_commands(before: Json, now: Json) -> Iterator[Break]:
    """Yield each command and each option that is gone."""
    for command, options in before.items():
        if command not in now:
            yield Break((command,))
            continue
        for option in options:
            if option not in now[command]:
                yield Break((command, option))


def list_settings() -> list[str]:
    """Return the variable of every setting."""
    return sorted(variable(field.name) for field in fields(Settings))


def compare_settings(before: list[str], now: list[str]) -> Iterator[Break]:
    """Yield each setting that is gone."""
    return (Break((setting,)) for setting in before if setting not in now)


# --- HTTP -----------------------------------------------------------------------------------------
@dataclass(frozen=True, slots=True)
class Route:
    """What a client sends to one route, and gets from it. A nested field is ``outer.inner``."""

    takes: dict[str, bool]
    """Whether it is required, for each field of the body and each parameter."""
    answers: dict[str, set[str]]
    """The fields of the answer, for each status of success."""


def compare_routes(before: Json, now: Json) -> Iterator[Break]:
    """Yield each route or field that is gone, and each field that a request newly needs.

    Both arguments hold each service's OpenAPI description.
    """
    routes_now = _read_routes(now)
    for name, route in _read_routes(before).items():
        if name in routes_now:
            yield from _compare_requests(name, route, routes_now[name])
            yield from _compare_answers(name, route, routes_now[name])
        else:
            yield Break((name,))


def _compare_requests(name: str, before: Route, now: Route) -> Iterator[Break]:
    for field in _list_outermost(before.takes.keys() - now.takes.keys()):
        yield Break((name, field), "is no longer taken")
    for field, is_required in now.takes.items():
        outer = field.rpartition(".")[0]
        # An old client never sends a new object, so what that requires cannot break it.
        is_in_old_request = not outer or outer in before.takes
        if is_required and is_in_old_request and not before.takes.get(field):
            yield Break((name, field), "is now required")


def _compare_answers(name: str, before: Route, now: Route) -> Iterator[Break]:
    for status, answered in before.answers.items():
        if status not in now.answers:
            yield Break((name, status), "is no longer answered")
            continue
        for field in _list_outermost(answered - now.answers[status]):
            yield Break((name, field), "is no longer answered")


def _list_outermost(lost: set[str]) -> list[str]:
    """Return the lost fields without those inside another, for which that one stands."""
    return sorted(field for field in lost if field.rpartition(".")[0] not in lost)


def _read_routes(descriptions: Json) -> dict[str, Route]:
    """Return every route by its method and whole path, as docs/routes.md writes them."""
    routes = {}
    for description in descriptions.values():
        [server] = description["servers"]
        mount = server["url"].removesuffix("/")
        for path, methods in description["paths"].items():
            for method, operation in methods.items():
                if method != "parameters":
                    routes[f"{method.upper()} {mount}{path}"] = _read_route(description, operation)
    return routes


def _read_route(description: Json, operation: Json) -> Route:
    takes = _read_body(description, operation.get("requestBody", {}))
    for reference in operation.get("parameters", ()):
        parameter = _resolve(description, reference)
        takes[parameter["name"]] = parameter.get("required", False)
    answers = {
        status: set(_read_body(description, answer))
        for status, answer in operation.get("responses", {}).items()
        if status.startswith("2")
    }
    return Route(takes, answers)


def _read_body(description: Json, body: Json) -> dict[str, bool]:
    """Return whether each field of a request's or an answer's body is required."""
    found: dict[str, bool] = {}
    for media in _resolve(description, body).get("content", {}).values():
        found.update(_walk_fields(description, media.get("schema", {})))
    return found


def _walk_fields(description: Json, schema: Json, prefix: str = "") -> Iterator[tuple[str, bool]]:
    """Yield each field of a schema at any depth, and whether it is required."""
    schema = _resolve(description, schema)
    for name, field in schema.get("properties", {}).items():
        yield prefix + name, name in schema.get("required", ())
        yield from _walk_fields(description, field, f"{prefix}{name}.")
    # The fields of a list's items, of a map's values and of each alternative count as its own.
    for inner in (
        schema.get("items"),
        schema.get("additionalProperties"),
        *schema.get("anyOf", ()),
    ):
        if isinstance(inner, dict):
            yield from _walk_fields(description, inner, prefix)


def _resolve(description: Json, part: Json) -> Json:
    """Return what a part of a description refers to, or the part itself."""
    while "$ref" in part:
        steps = part["$ref"].removeprefix("#/").split("/")
        part = description
        for step in steps:
            part = part[step]
    return part
