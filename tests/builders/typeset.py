"""PDFs as a real typesetter draws them."""

import typst


def typeset(markup: str) -> bytes:
    """A PDF from Typst markup."""
    return typst.compile(markup.encode())
