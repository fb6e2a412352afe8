"""Notices of secure mail and file-sharing services, which agencies send in place of the records."""

import re

LONGEST_NOTICE = 3_000
"""Characters, with headers and a disclaimer. A longer text that quotes one has more to say."""

_SECURED = r"an? (?:new )?(?:secure|protected|encrypted)(?: \w+)? (?:message|e-?mail|mail|package)"
_FILES = r"(?:an?|some|\d+) (?:secure |protected |encrypted )?(?:file|folder|document)s?"
_ARRIVED = re.compile(
    rf"(?<!if )\byou(?: have|['\u2019]ve)(?: received| been sent)? {_SECURED}"
    rf"|\bsent you (?:{_SECURED}|{_FILES})|\bshared {_FILES} with you|\b{_SECURED} is waiting"
)
_POINTS_AWAY = re.compile(
    r"https?://|\b(?:click|portal|download|(?:sign|log) ?in|(?:read|view|open) (?:it|the|your))\b"
)


def is_portal_notice(text: str) -> bool:
    """Whether a short text says that a message or files have come, and where to go for them."""
    said = " ".join(text.casefold().split())
    return bool(_ARRIVED.search(said) and _POINTS_AWAY.search(said))
