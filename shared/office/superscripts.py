"""Raised text on one line with the rest: the mark of a note is no part of the word beside it.

Joined to a postcode or a surname it would hide that from detection, and joined to a number it would
make another. A power says that it is one ("10^9"); the ending of "12th" stays where it is.
"""

import re

_UP, _DOWN = "\ufdd2", "\ufdd3"  # no characters: Unicode keeps them for a program's own use
_OWN = "\ufdd0-\ufdef"  # other such signs, as around what is crossed out
_GOES_ON = re.compile(f"{_DOWN}([{_OWN}]*?){_UP}")
_RAISED = re.compile(f"{_UP}([^{_UP}{_DOWN}]*){_DOWN}")
_SIGNS = re.compile(f"[{_OWN}]")
NOTE = re.compile(r"\d.*|(?:[a-z]|[ivx]{2,4})(?:,.*|\)|\s*)", re.DOTALL)
EXPONENT = re.compile(r"[-\u2212\u2013]?\d{1,2}\s*")
TEN = re.compile(r"(?:\A|[\s(<>=\u2264\u2265*\u00d7]|(?<![A-Za-z])x)10\Z")
LENGTH = re.compile(r"(?:[\d/]|\d )[ckm]?m\Z")
_REACH = 24  # characters before raised text that say what it is


def raised(text: str) -> str:
    """A piece of text known as raised, until ``levelled`` is given the whole paragraph."""
    return f"{_UP}{text.replace(_UP, '').replace(_DOWN, '')}{_DOWN}" if text else text


def levelled(text: str) -> str:
    """The text with what was raised apart from its neighbours, or as a power."""
    if _UP not in text:
        return text
    whole = _GOES_ON.sub(r"\1", text)

    def written(found: re.Match[str]) -> str:
        start, end = found.span()
        before = _SIGNS.sub("", whole[max(start - _REACH, 0) : start])
        after = _SIGNS.sub("", whole[end : end + _REACH])[:1]
        mark = _SIGNS.sub("", found[1])
        if mark in {"o", "0"} and after in {"C", "F"} and before.rstrip()[-1:].isdigit():
            return found[1].replace(mark, "\u00b0")
        if _is_power(before, mark):
            return f"^{found[1]}"
        if not NOTE.fullmatch(mark) or (mark == "c" and before.endswith("M")):
            return found[1]
        left = " " if before[-1:].strip() else ""
        return left + found[1] + (" " if after.isalnum() and mark[-1].strip() else "")

    return _RAISED.sub(written, whole)


def _is_power(before: str, mark: str) -> bool:
    if TEN.search(before):
        return bool(EXPONENT.fullmatch(mark))
    return mark.strip() in {"2", "3"} and bool(LENGTH.search(before))
