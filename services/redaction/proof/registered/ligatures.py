"""Registered names in which some character stands for joined letters: "Mar8na", "Lo>us".

A PDF writer may store any character for a ligature. Those that are known are undone in ``fold``.
"""

import re
from collections.abc import Iterator, Mapping

from services.redaction.proof.registered.needles import Needle

_JOINED = ("tti", "ffi", "ffl", "ti", "tt", "tf", "ft", "ff", "fi", "fl")
_ANY = "*"
_LEAST_LETTERS, _LONGEST = 3, 24
_STAND_IN = re.compile(
    r"[^a-z\s](?:(?<=[A-Za-z].)(?=[a-z])|(?<=[a-z].)(?<![.,;:!?)\]'\"/-])(?!\w))"
)
_BEFORE, _AFTER = re.compile(r"(?<![^\W_])[A-Za-z][a-z]*\Z"), re.compile(r"[a-z]*")


class LigatureNames:
    """The names that have joined letters, by what is left of them."""

    def __init__(self, names: Mapping[str, Needle]) -> None:
        self._forms = {
            form: needle
            for name, needle in names.items()
            if len(name) <= _LONGEST
            for form in _list_forms(name)
            if _ANY in form and len(form) - form.count(_ANY) >= _LEAST_LETTERS
        }

    def find(self, folded: str) -> Iterator[Needle]:
        """Every name that a word of this text is, if its odd characters are ligatures."""
        for odd in _STAND_IN.finditer(folded) if self._forms else ():
            at = odd.start()
            before = _BEFORE.search(folded, max(at - _LONGEST, 0), at)
            form = before[0].lower() if before else ""
            while 0 < len(form) < _LONGEST and _STAND_IN.match(folded, at):
                after = _AFTER.match(folded, at + 1)
                letters = after[0] if after else ""
                form, at = form + _ANY + letters, at + 1 + len(letters)
                if form in self._forms:
                    yield self._forms[form]


def _list_forms(name: str) -> Iterator[str]:
    """The name with each choice of its joined letters replaced."""
    if not any(letters in name for letters in _JOINED):
        yield name
        return
    yield from (name[0] + rest for rest in _list_forms(name[1:]))
    for letters in filter(name.startswith, _JOINED):
        yield from (_ANY + rest for rest in _list_forms(name[len(letters) :]))
