"""Word lists: short ones written as running text, long ones loaded from ``word_lists/data/*.txt``.

A data file opens with ``# Source:`` and ``# Licence:``. A line that begins with ``#`` is a comment,
and ``[name]`` opens a section. A section holds words parted by white space, phrases parted by ``|``
or a line's end, or one ``key: value`` a line.
"""

from pathlib import Path

DATA = Path(__file__).parent / "word_lists" / "data"


def words(text: str) -> frozenset[str]:
    """The set of the words in ``text``."""
    return frozenset(text.split())


class WordFile:
    """The sections of one data file, by their names."""

    def __init__(self, name: str) -> None:
        self._sections: dict[str, list[str]] = {}
        section: list[str] | None = None
        for line in (DATA / f"{name}.txt").read_text(encoding="utf-8").splitlines():
            if not line or line[0] == "#":
                continue
            if line[0] == "[":
                section = self._sections.setdefault(line.strip("[] "), [])
            elif section is None:
                message = f"{name}.txt: put a [section] line before the first word"
                raise ValueError(message)
            else:
                section.append(line)

    def lines(self, *sections: str) -> list[str]:
        """The lines of these sections, or of all if none is named."""
        return [line for name in sections or self._sections for line in self._sections[name]]

    def words(self, *sections: str) -> frozenset[str]:
        """Their words."""
        return words(" ".join(self.lines(*sections)))

    def phrases(self, *sections: str) -> frozenset[str]:
        """Their phrases."""
        return frozenset(map(str.strip, "|".join(self.lines(*sections)).split("|")))

    def pairs(self, section: str) -> list[tuple[str, str]]:
        """The keys and values of a section, in their order."""
        split = (line.split(":", 1) for line in self.lines(section))
        return [(key, value.strip()) for key, value in split]

    def words_by_key(self, section: str) -> dict[str, frozenset[str]]:
        """The words after each key; a key may have several lines."""
        found: dict[str, frozenset[str]] = {}
        for key, value in self.pairs(section):
            found[key] = words(value).union(found.get(key, ()))
        return found
