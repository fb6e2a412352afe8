"""The commands of the runbooks."""

from __future__ import annotations

import os
import re

from tests.installations import PROJECT

PAGES = PROJECT / "docs" / "runbooks"
EVERY = os.environ.get("LOCKGATE_TEST_RUNBOOKS") == "all"
_BLOCK = re.compile(r"^ *```(\w+)\n(.*?)^ *```$", re.MULTILINE | re.DOTALL)


def blocks(page: str, kind: str = "sh") -> list[str]:
    """The blocks of a page, in order."""
    text = (PAGES / page).read_text(encoding="utf-8")
    return [block for found, block in _BLOCK.findall(text) if found == kind]
