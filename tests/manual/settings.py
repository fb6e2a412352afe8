"""The rows of docs/settings.md: each setting's variable, default and docstring."""

import os
from functools import partial
from unittest.mock import patch

from shared.settings import Settings, load_settings, variable
from tests.manual.docstrings import read_attribute_docstrings
from tests.manual.markdown import Entries, unwrap, write_table

SOURCE = "the docstrings in `shared/settings.py`"


def read_parts() -> dict[str, object]:
    """Return what the template can use."""
    with patch.dict(os.environ, clear=True):
        defaults = load_settings()
    rows = {}
    for name, docstring in read_attribute_docstrings(Settings).items():
        meaning, _, explained = docstring.partition("\n\nDefault: ")
        default = unwrap(explained).removesuffix(".") or _show_value(getattr(defaults, name))
        rows[name] = (f"`{variable(name)}`", default, unwrap(meaning))
    return {"table": Entries(rows, partial(write_table, ("Variable", "Default", "Meaning")))}


def _show_value(value: object) -> str:
    if isinstance(value, bool):
        return "`true`" if value else "`false`"
    if value in (None, "", ()):
        return "none"
    return f"`{value}`"
