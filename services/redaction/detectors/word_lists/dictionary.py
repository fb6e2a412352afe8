"""British words that are no name: the dictionary that ``make assets`` installs.

It only ever spares a weak guess. Where it is not installed, those guesses are proposed.
"""

from functools import cache
from importlib.resources import files

_FILE = files("shared") / "word_files" / "words.txt"


@cache
def load_words() -> frozenset[str]:
    """The words in small letters, without those that it also has as a person's or place's name."""
    return frozenset(_FILE.read_text(encoding="utf-8").split() if _FILE.is_file() else ())


def is_regular_verb(low: str) -> bool:
    """Whether a word is a form of one that the dictionary has with "-ed" and with "-ing"."""
    known = load_words()
    stems = {low.removesuffix(ending) for ending in ("e", "s", "es", "ed", "ing")}
    return low in known and any({f"{stem}ed", f"{stem}ing"} <= known for stem in stems)
