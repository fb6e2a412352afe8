"""The project's own source, pages and deployment files."""

from __future__ import annotations

import re
import shlex
import sys
from pathlib import Path

PROJECT = Path(__file__).resolve().parents[2]
CODE = sorted([*(PROJECT / "services").rglob("*.py"), *(PROJECT / "shared").rglob("*.py")])
DOCS = PROJECT / "docs"
_BLOCK = re.compile(r"^```(\w+)\n(.*?)^```$", re.MULTILINE | re.DOTALL)


def typed(page: str, heading: str, kind: str = "console") -> str:
    """What a section of a page has typed, without its prompts."""
    section = (DOCS / page).read_text(encoding="utf-8").partition(f"\n## {heading}")[2]
    section = section.partition("\n## ")[0]
    blocks = [block for found, block in _BLOCK.findall(section) if found == kind]
    assert blocks, f"{page} has nothing of the kind below {heading}"
    return re.sub(r"^[#$] ", "", "".join(blocks), flags=re.MULTILINE)


def resolve_command(script: str) -> str:
    """A page's commands, with this Python and this checkout as `lockgate`."""
    command = shlex.join([sys.executable, "-m", "services.cli"])
    return re.sub(r"\.venv/bin/lockgate|\Alockgate", lambda _: command, script)
