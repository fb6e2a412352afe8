"""Names and postcodes of the register that are dictated: "B, R, A, double N", "Whiskey Foxtrot".

Letters with nothing but white space between them are not dictated. They may be a table's cells.
"""

import re
from collections.abc import Iterator

from services.redaction.proof.fold import word_set
from services.redaction.proof.registered.needles import Needle, Needles

_ALPHABET = word_set(
    """alfa alpha bravo charlie delta echo foxtrot golf hotel india juliet juliett kilo lima mike
    november oscar papa quebec romeo sierra tango uniform victor whiskey whisky xray x-ray yankee
    zulu zed"""
)
_COUNTED = """zero one two three four five six seven eight nine ten eleven twelve thirteen fourteen
    fifteen sixteen seventeen eighteen nineteen""".split()
_MEANS = {word: word[0] for word in _ALPHABET} | {"oh": "0", "nought": "0"}
_MEANS |= {word: str(number) for number, word in enumerate(_COUNTED)}
_ONE = (
    rf"(?:double[ -])?(?:{'|'.join(sorted(_MEANS, key=len, reverse=True))}"
    r"|[a-z] (?:for|as in) [a-z]+|[a-z]|\d\d?)(?![^\W_])"
)
_DICTATED = re.compile(rf"\b(?<!\w'){_ONE}(?:(?:(?: ?[,.-])? ?\n?)(?<![^\W_]){_ONE}){{3,}}")
_EACH = re.compile(_ONE)
_UNSPOKEN = re.compile(r"\w(?:\s+\w)*")


def find_dictated(needles: Needles, folded: str) -> Iterator[Needle]:
    """Yield the names and postcodes that a folded text dictates."""
    for run in _DICTATED.finditer(folded.lower()):
        if _UNSPOKEN.fullmatch(run[0]):
            continue
        said = "".join(map(_read, _EACH.findall(run[0])))
        for form, needle in needles.digits.items():
            if needle.kind == "address" and form in said:
                yield needle
        yield from (needle for form, needle in needles.glued.items() if needles.stands(form, said))
        # A short name occurs among other letters by chance, so it counts only as all of them.
        known = needles.phrases.get(said, ())
        yield from (needle for form, needle in known if needle.kind == "name" and form == (said,))


def _read(said: str) -> str:
    """Return the character that is said, or the two."""
    single = re.sub(r"\Adouble[ -]", "", said)
    meant = single if single.isdigit() else _MEANS.get(single, single[0])
    return meant if single == said else meant * 2
