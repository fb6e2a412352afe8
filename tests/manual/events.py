"""The tables of docs/events.md: each event with its comment, its body and its queues."""

import ast
import inspect
from itertools import takewhile

from shared.contracts import events
from tests.manual.markdown import list_as_code, unwrap, write_table

SOURCE = "`shared/contracts/events.py`"


def read_parts() -> dict[str, object]:
    """Return what the template can use."""
    meanings = _read_comments()
    newest = [spec for spec in events.specs() if spec.version == events.latest_version(spec.type)]
    tables = {}
    for service in events.SERVICES:
        # In the order of the source, where a comment may speak of the event before it.
        sent = [spec for spec in newest if spec.producer == service]
        rows = [
            (
                f"`{spec.type}`",
                meanings[spec.type],
                list_as_code(spec.schema.fields),
                list_as_code(spec.queues),
            )
            for spec in sent
        ]
        tables[service] = write_table(("Event", "Meaning", "Body", "Queues"), rows)
    return {"sent_by": tables, "unordered": list_as_code(sorted(events.UNORDERED))}


def _read_comments() -> dict[str, str]:
    """Return the comment above each event. Raises LookupError if an event has none."""
    source = inspect.getsource(events)
    lines = source.splitlines()
    comments = {}
    for statement in ast.parse(source).body:
        above = takewhile(_is_comment, reversed(lines[: statement.lineno - 1]))
        comment = " ".join(line.removeprefix("# ") for line in reversed(list(above)))
        for event_type in _list_declared(statement):
            if not comment:
                raise LookupError(f"Write a comment above the event {event_type}.")
            comments[event_type] = unwrap(comment)
    return comments


def _is_comment(line: str) -> bool:
    return line.startswith("# ") and not line.startswith("# ---")


def _list_declared(statement: ast.stmt) -> list[str]:
    match statement:
        case ast.Expr(value=ast.Call(func=ast.Name(id="_event"), args=[event_type, *_])):
            return [ast.literal_eval(event_type)]
        case ast.For(iter=event_types):  # several events that have the same body
            return list(ast.literal_eval(event_types))
    return []
