"""Finds jargon and long ids in what a page says."""

import html
import re

RETIRED = re.compile(r"(?<![\w./-])(?:approver|bundle)s?(?![\w/@-]|\.\w)", re.IGNORECASE)
"""Second words for one thing. Pages say "second reader", and "release" or "documents"."""
_JARGON = re.compile(
    r"\bproved\b|\beditions?\b|residual risk|quarantined|found by rule|regions without words"
    r"|to release read|\b(?:doc|per|case|rel|item)-[0-9a-z]{20,}",
    re.IGNORECASE,
)


def said(page: str) -> str:
    """The words of a page, without its markup."""
    return " ".join(html.unescape(re.sub(r"<[^>]*>", " ", page)).split())


def jargon_in(page: str) -> list[str]:
    """What no reader of it should meet."""
    words = said(page)
    return _JARGON.findall(words) + RETIRED.findall(words)
