"""PDFs as a real typesetter draws them."""

from __future__ import annotations

import typst


def typeset(markup: str) -> bytes:
    """A PDF from Typst markup."""
    return typst.compile(markup.encode())
