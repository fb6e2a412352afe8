"""The tables of docs/routes.md: each operation of each service's OpenAPI description."""

import os
import re
from collections import defaultdict
from tempfile import TemporaryDirectory
from typing import NamedTuple
from unittest.mock import patch

from flask import Flask

from services.hosting.composition import compose_site, read_panel, system_clock
from services.hosting.embedded import panel_receiver
from shared.domain.access.policy import Action
from shared.service import Service
from shared.settings import load_settings
from shared.web.access.guard import mark_of
from shared.web.descriptions import read_description
from tests.environment import RULES_ALONE, clear_settings
from tests.manual.markdown import unwrap, write_table

SOURCE = "the services' OpenAPI descriptions, whose summaries are the routes' docstrings,"
_READS_RECORDS = ": what is on record, oldest first."


class Operation(NamedTuple):
    """One method of one path."""

    method: str
    path: str
    summary: str
    action: Action


def read_parts() -> dict[str, object]:
    """Return what the template can use. The services are put together, but not started."""
    with TemporaryDirectory() as folder:
        variables = clear_settings() | RULES_ALONE | {"LOCKGATE_DATA_DIR": folder}
        with (
            patch.dict(os.environ, variables, clear=True),
            panel_receiver(load_settings()) as settings,
        ):
            site = compose_site(settings, read_panel(settings), system_clock())
            operations = {service.name: _list_operations(service) for service in site.services}

    operations["intake"], record_rows = _take_out_records(operations["intake"])
    return {
        "routes": {name: _write_routes(found) for name, found in operations.items()},
        "records": write_table(("Path", "Record", "Action to read", "Action to add"), record_rows),
    }


def _list_operations(service: Service) -> list[Operation]:
    actions = _find_actions(service.web)
    operations = []
    for path, methods in sorted(read_description(service.web)["paths"].items()):
        for method, described in methods.items():
            if method != "parameters":
                summary, action = unwrap(described["summary"]), actions[path][method]
                operations.append(Operation(method.upper(), service.mount + path, summary, action))
    return operations


def _write_routes(operations: list[Operation]) -> str:
    rows = [(f"`{op.method} {op.path}`", op.summary, f"`{op.action}`") for op in operations]
    return write_table(("Request", "What it does", "Action"), rows)


def _take_out_records(operations: list[Operation]) -> tuple[list[Operation], list[list[str]]]:
    """Return the other operations, and one row for the two that each kind of record has."""
    adding = {op.path: op for op in operations if op.method == "POST"}
    others, rows = list(operations), []
    for read in operations:
        if read.summary.endswith(_READS_RECORDS):
            add = adding[read.path]
            title = read.summary.removesuffix(_READS_RECORDS)
            rows.append([f"`{read.path}`", title, f"`{read.action}`", f"`{add.action}`"])
            others.remove(read)
            others.remove(add)
    return others, rows


def _find_actions(app: Flask) -> dict[str, dict[str, Action]]:
    """Return the action that each route declares, by its path and method as OpenAPI writes them."""
    actions: dict[str, dict[str, Action]] = defaultdict(dict)
    for rule in app.url_map.iter_rules():
        path = re.sub(r"<(?:\w+:)?(\w+)>", r"{\1}", rule.rule)
        for method in rule.methods or ():
            if mark := mark_of(app.view_functions[rule.endpoint], method):
                actions[path][method.lower()] = mark.action
    return actions
