"""The words in a heading, or in a name that a program gave a field."""

import re

from shared.text.folding import fold

WORD = re.compile(r"[A-Z]+(?![a-z])|[A-Z]?[a-z]+")


def words_of(cell: str) -> list[str]:
    """The words of a cell in small letters, those of "PersonBirthDate" and "birth_date" too."""
    return [word.lower() for word in WORD.findall(fold(cell).text)]
