"""Rows as JSON and CSV, index pages as HTML, and file names that are safe on any system."""

import codecs
import json
import re
import unicodedata
from collections.abc import Iterable, Iterator, Mapping
from pathlib import Path
from typing import Any

from jinja2 import Environment, FileSystemLoader, StrictUndefined

from services.redaction.editions.spreadsheets.table_edition import as_csv

_PAGES = Environment(
    loader=FileSystemLoader(Path(__file__).with_name("templates")),
    autoescape=True,
    undefined=StrictUndefined,
)


def encode_json(rows: Iterable[Mapping[str, Any]]) -> Iterator[bytes]:
    """An array with one object on each line."""
    yield b"["
    for number, row in enumerate(rows):
        yield (b",\n" if number else b"\n") + _dump_value(row).encode(errors="backslashreplace")
    yield b"\n]\n"


def encode_csv(rows: Iterable[Mapping[str, Any]]) -> Iterator[bytes]:
    """Rows that have the same keys, under a heading. No cell can act as a formula."""
    yield codecs.BOM_UTF8  # Excel reads any other file in the local code page
    for number, row in enumerate(rows):
        if not number:
            yield as_csv([list(row)])
        cells = ("" if one is None else one for one in row.values())
        yield as_csv([[one if isinstance(one, str) else _dump_value(one) for one in cells]])


def render_page(template: str, **values: Any) -> Iterator[bytes]:
    """A page in which every value is escaped."""
    pieces = _PAGES.get_template(template).generate(**values)
    return (piece.encode(errors="replace") for piece in pieces)


def clean_name(untrusted_name: str) -> str:
    """At most 60 ASCII letters, digits and hyphens of a name."""
    letters = unicodedata.normalize("NFKD", untrusted_name).encode("ascii", "ignore").decode()
    return re.sub("[^A-Za-z0-9]+", "-", letters)[:60].strip("-")


def _dump_value(value: Any) -> str:
    return json.dumps(value, ensure_ascii=False)
