"""An application's OpenAPI description, and the parts of one that several routes share."""

from typing import Any

from flask import Flask

DESCRIBE = "lockgate.describe"
"""The key in ``app.extensions`` of the function that gives the description."""

BYTES = {"schema": {"type": "string", "format": "binary"}}
"""A body that is a file. Client generators leave out an operation whose body has no schema."""

IDEMPOTENCY_KEY = {
    "name": "Idempotency-Key",
    "in": "header",
    "required": False,
    "description": (
        "Any text of your own that names this request. If you send the request again with the "
        "same key, you get the first answer and nothing is made twice."
    ),
    "schema": {"type": "string"},
}


def read_description(app: Flask) -> dict[str, Any]:
    """Return the description that the application serves. The caller must not change it."""
    description: dict[str, Any] = app.extensions[DESCRIBE]()
    return description
