"""Puts each page together from its template and from what its module reads in the code."""

import re
from pathlib import Path

from jinja2 import StrictUndefined, Template

from tests.manual import commands, events, metrics, roles, routes, settings
from tests.manual.markdown import Entries, make_anchor

GENERATORS = {
    "settings.md": settings,
    "commands.md": commands,
    "routes.md": routes,
    "events.md": events,
    "metrics.md": metrics,
    "roles.md": roles,
}
"""Each module has ``SOURCE``, which tells a reader where to edit, and ``read_parts()``."""
TEMPLATES = Path(__file__).with_name("pages")
_CONTENTS = "\0contents"


def write_page(name: str) -> str:
    """Return a page as the code and its template now give it."""
    generator = GENERATORS[name]
    parts = generator.read_parts()
    template = Template((TEMPLATES / name).read_text(encoding="utf-8"), undefined=StrictUndefined)
    text = template.render(parts, contents=_CONTENTS)

    for part in parts.values():
        if isinstance(part, Entries) and part.unplaced:
            raise LookupError(f"Name these in tests/manual/pages/{name}: {list(part.unplaced)}")

    notice = (
        f"*`make docs` generates this page from {generator.SOURCE} and from "
        f"`tests/manual/pages/{name}`. Edit those, and not this page.*"
    )
    text = text.replace(_CONTENTS, _list_contents(text))
    return f"{text.strip()}\n\n---\n\n{notice}\n"


def _list_contents(body: str) -> str:
    headings = re.findall(r"^## (.+)$", body, re.MULTILINE)
    return "\n".join(f"- [{heading}](#{make_anchor(heading)})" for heading in headings)
