"""Whether letters that spell a name are the name, in a text whose gaps cannot be trusted.

Read without its gaps, ordinary English is full of names: "last evening" holds Steven, "bruises and
rashes" Sandra, "adjusting" Justin. Those are told apart by how they are written and where the words
end; whatever else spells the name is a hit.
"""

import re

_GAP = r"(?>[^\w',;:!?()\[\]]|_)*+"  # what ends a clause or a label is inside no name
_AFFIX = 2  # letters that make another word of a name: "carried", "tomorrow"
_WORD = 14  # letters of the longest word that holds one in its middle: "paediatrician"
_BEFORE, _AFTER = re.compile(r"[^\W\d_]*$"), re.compile(r"[^\W\d_]*")


def spelled_in(form: str, folded: str) -> bool:
    """Whether a form stands in the text, across gaps or inside a word, and not by chance."""
    pattern = re.compile(_GAP.join(map(re.escape, form)), re.IGNORECASE)
    at = 0
    while (hit := pattern.search(folded, at)) is not None:
        if not _by_chance(folded, hit):
            return True
        at = hit.start() + 1
    return False


def _by_chance(folded: str, hit: re.Match[str]) -> bool:
    letters = [one for one in hit[0] if one.isalnum()]
    if letters[0].isupper() and letters[1].islower():
        return False
    led = _BEFORE.search(folded, max(0, hit.start() - _WORD), hit.start())
    rest = _AFTER.match(folded, hit.end())
    before, after = (len(one[0]) if one else 0 for one in (led, rest))
    if len(letters) < len(hit[0]):  # across a gap: a name that was parted begins and ends a word
        return bool(before or after)
    if before and after:
        return min(before, after) <= _AFFIX and before + len(letters) + after <= _WORD
    return 0 < before + after <= _AFFIX
