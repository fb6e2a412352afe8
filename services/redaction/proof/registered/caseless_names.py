"""Names in scripts without capitals, where a name need not be a word by itself.

Chinese and Thai have no spaces, Arabic joins "and" or "to" to the front of a name, and South Asian
languages join case endings to its end.
"""

import re
from collections.abc import Iterator

_CHINESE = "[\u3041-\u9fff]"
_UNSPACED = "[\u0e01-\u0e4e\u3041-\u9fff]"
_ARABIC = "[\u0621-\u064a\u0671-\u06d3]"
_SOUTH_ASIAN = "[\u0900-\u0963\u0970-\u0dff]"
_DISTINCT = 4  # letters; a shorter name is part of too many words


def list_patterns(folded_name: str) -> Iterator[tuple[str, str]]:
    """Each part of a name in such a script, with a regular expression for it in folded text."""
    if folded_name.isascii():
        return
    parts, whole = folded_name.split(), "".join(folded_name.split())
    if re.fullmatch(f"{_CHINESE}{{2,4}}", whole):
        parts += [whole, whole[-2:]]  # the given name comes last
    for part in parts:
        distinct = len(part) >= _DISTINCT
        if re.fullmatch(f"{_CHINESE}{{2,}}|{_UNSPACED}{{3,}}", part):
            yield part, r"\s*".join(part)
        elif re.fullmatch(f"{_ARABIC}{{3,}}", part):
            joined = "[\u0648\u0641]?[\u0628\u0644\u0643]?" if distinct else "\u0648?"
            yield part, f"(?<!{_ARABIC}){joined}{part}(?!{_ARABIC})"
        elif re.fullmatch(f"{_SOUTH_ASIAN}{{3,}}", part):
            yield part, f"(?<!{_SOUTH_ASIAN}){part}" + ("" if distinct else f"(?!{_SOUTH_ASIAN})")
