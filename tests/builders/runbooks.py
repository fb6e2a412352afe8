"""The commands of the runbooks."""

import os
import re

from tests.builders.project import section
from tests.installations import PROJECT

PAGES = PROJECT / "docs" / "runbooks"
EVERY = os.environ.get("LOCKGATE_TEST_RUNBOOKS") == "all"
_BLOCK = re.compile(r"^ *```(\w+)\n(.*?)^ *```$", re.MULTILINE | re.DOTALL)


def blocks(page: str, kind: str = "sh", heading: str = "") -> list[str]:
    """The blocks of a page, or of one of its sections, in order."""
    # The first section is that of the page's title, which holds all the others.
    text = section(f"runbooks/{page}", heading)
    return [block for found, block in _BLOCK.findall(text) if found == kind]
