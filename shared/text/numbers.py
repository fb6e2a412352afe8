"""Numbers that are written in words."""

import re

# Alternatives for a regular expression.
ONES = "one|two|three|four|five|six|seven|eight|nine"
TEENS = "ten|eleven|twelve|thirteen|fourteen|fifteen|sixteen|seventeen|eighteen|nineteen"
TENS = "twenty|thirty|forty|fifty|sixty|seventy|eighty|ninety"

_BELOW_TWENTY = {word: number for number, word in enumerate(f"zero|{ONES}|{TEENS}".split("|"))}
_TENS = {word: 10 * number for number, word in enumerate(TENS.split("|"), 2)}
_FIRST_TO_TWENTIETH = (
    "first", "second", "third", "fourth", "fifth", "sixth", "seventh", "eighth", "ninth", "tenth",
    "eleventh", "twelfth", "thirteenth", "fourteenth", "fifteenth", "sixteenth", "seventeenth",
    "eighteenth", "nineteenth", "twentieth",
)  # fmt: skip
ORDINAL_WORDS = {
    **{word: number for number, word in enumerate(_FIRST_TO_TWENTIETH, 1)},
    **{f"twenty {word}": number for number, word in enumerate(_FIRST_TO_TWENTIETH[:9], 21)},
    "thirtieth": 30,
    "thirty first": 31,
}
"""The days of a month."""
ORDINAL = "|".join(
    word.replace(" ", r"[ \n-]") for word in sorted(ORDINAL_WORDS, key=len, reverse=True)
)
"""The same as alternatives for a regular expression, the longest first."""
_CENTURIES = range(10, 22)


def read_ordinal(written: str) -> int:
    """Return the number of a word that ``ORDINAL`` matched."""
    return ORDINAL_WORDS[" ".join(written.lower().replace("-", " ").split())]


def number_words(text: str) -> int | None:
    """Return the number that words spell, or None if any word is no number.

    Years are read as they are said: "two thousand and nineteen", "nineteen eighty four".
    """
    words = [word for word in re.split(r"[\s\-]+", text.lower()) if word not in {"", "and"}]
    if not words:
        return None
    thousands = 0
    groups: list[int] = []
    for word in words:
        if word == "thousand":
            thousands = (thousands + sum(groups) or 1) * 1000
            groups = []
        elif word == "hundred" and groups:
            groups[-1] *= 100
        elif word in _TENS:
            groups.append(_TENS[word])
        elif word not in _BELOW_TWENTY:
            return None
        elif groups and groups[-1] in _TENS.values() and _BELOW_TWENTY[word] in range(10):
            groups[-1] += _BELOW_TWENTY[word]  # "eighty four"
        else:
            groups.append(_BELOW_TWENTY[word])
    match groups:
        case [century, year] if not thousands and century in _CENTURIES:
            return century * 100 + year
    return thousands + sum(groups)
