"""The names that editions write for emoji: "[emoji: rose]" does not name a child called Rose.

Only Unicode's own names are passed over, whole, in lower case and inside their brackets.
"""

import re
from functools import cache

_NAMED = re.compile(r"[\[({|] ?emoji:([^\[\]A-Z)}|]{1,90})[\])}|]")  # as OCR reads brackets


def drop_emoji_names(text: str) -> str:
    """The text with a space for each emoji's name, as it has for the emoji itself."""
    if "emoji:" not in text:
        return text
    return _NAMED.sub(lambda hit: " " if _keep_letters(hit[1]) in _list_names() else hit[0], text)


def _keep_letters(name: str) -> str:
    return "".join(filter(str.isalnum, name))


@cache
def _list_names() -> frozenset[str]:
    from emoji import EMOJI_DATA  # noqa: PLC0415 - seldom needed, and slow to load

    return frozenset(
        ("flagof" if "\U0001f1e6" <= sign[0] <= "\U0001f1ff" or "\U000e007f" in sign else "")
        + _keep_letters(facts["en"].lower())
        for sign, facts in EMOJI_DATA.items()
    )
