"""The project's own source, pages and deployment files."""

import re
import shlex
import sys
from pathlib import Path

PROJECT = Path(__file__).resolve().parents[2]
CODE = sorted([*(PROJECT / "services").rglob("*.py"), *(PROJECT / "shared").rglob("*.py")])
DOCS = PROJECT / "docs"
_BLOCK = re.compile(r"^```(\w+)\n(.*?)^```$", re.MULTILINE | re.DOTALL)
_HEADING = re.compile(r"^(#+) (.+)$", re.MULTILINE)


def list_sections(page: str) -> dict[str, str]:
    """The text below each heading of a page, with that of its lower headings."""
    text = (DOCS / page).read_text(encoding="utf-8")
    # Root's prompt looks like a heading, so blocks are blanked out, with their length kept.
    prose = _BLOCK.sub(lambda block: " " * len(block[0]), text)
    sections: dict[str, str] = {}
    for heading in _HEADING.finditer(prose):
        marks, title = heading.groups()
        following = _HEADING.finditer(prose, heading.end())
        end = next((later.start() for later in following if len(later[1]) <= len(marks)), None)
        sections.setdefault(title, text[heading.end() : end])
    return sections


def section(page: str, heading: str) -> str:
    """The first section of a page whose heading begins so."""
    found = [text for title, text in list_sections(page).items() if title.startswith(heading)]
    assert found, f"{page} has no heading {heading}"
    return found[0]


def section_at(address: str) -> str:
    """The section that an address such as `docs/runbooks/alerts.md#dead-letters` names."""
    page, anchor = address.removeprefix("docs/").split("#")
    by_anchor = {
        re.sub(r"[^\w\- ]", "", title.lower()).replace(" ", "-"): text
        for title, text in list_sections(page).items()
    }
    assert anchor in by_anchor, f"{address} names no heading"
    return by_anchor[anchor]


def typed(page: str, heading: str, kind: str = "console") -> str:
    """What a section of a page has typed, without its prompts."""
    blocks = [block for found, block in _BLOCK.findall(section(page, heading)) if found == kind]
    assert blocks, f"{page} has nothing of the kind below {heading}"
    return re.sub(r"^[#$] ", "", "".join(blocks), flags=re.MULTILINE)


def resolve_command(script: str) -> str:
    """A page's commands, with this Python and this checkout as `lockgate`."""
    command = shlex.join([sys.executable, "-m", "services.cli"])
    return re.sub(r"\.venv/bin/lockgate|\Alockgate", lambda _: command, script)
