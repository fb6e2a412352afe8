"""Writes every generated page into docs/."""

from tests.builders.project import DOCS
from tests.manual.writing import GENERATORS, write_page

for name in GENERATORS:
    (DOCS / name).write_text(write_page(name), encoding="utf-8")
