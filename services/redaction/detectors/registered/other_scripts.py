"""Where a name may begin and end in scripts that do not set it apart with spaces."""

import re

_UNSPACED = re.compile("[\u0e01-\u0e4e\u3041-\u9fff]")  # Thai, kana and Chinese
_CHINESE_NAME = re.compile("[\u3041-\u9fff]{2,4}")
_SOUTH_ASIAN = re.compile("[\u0900-\u0dff]")
_ARABIC_AND = re.compile(r"\b\u0648\Z")
_ARABIC_PREFIX = re.compile(r"\b[\u0648\u0641]?[\u0628\u0644\u0643]?\Z")  # and, so; by, to, like
_DISTINCT = 4  # letters; a shorter name is part of too many words


def is_joined_name(text: str, start: int, end: int) -> bool:
    """Whether the letters that touch a name are ones that its script writes without a space."""
    before, name, after = text[start - 1 : start], text[start:end], text[end : end + 1]
    if (before + name + after).isascii() or len(name) == 1:
        return False
    if _UNSPACED.match(name):
        return True
    distinct = len(name) >= _DISTINCT
    prefix = (_ARABIC_PREFIX if distinct else _ARABIC_AND).search(text, max(start - 2, 0), start)
    begins = not before.isalnum() or _UNSPACED.match(before) or (prefix and prefix[0])
    ends = not after.isalnum() or _UNSPACED.match(after) or (distinct and _SOUTH_ASIAN.match(after))
    return bool(begins and ends)


def list_chinese_forms(name: str) -> list[str]:
    """A Chinese name without spaces, and the given name that it ends in; none for other names."""
    whole = "".join(name.split())
    return [whole, whole[-2:]] if _CHINESE_NAME.fullmatch(whole) else []
