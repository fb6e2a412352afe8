"""The fixed subsets of the installed faces, in which copies set a typed page's words.

``make assets`` cuts each face to a Western and to a wider European alphabet.
"""

import json
import zlib
from dataclasses import dataclass
from functools import cache

from shared.pdf.fonts import FONT_FILES

PLAIN_FACE, BOLD_FACE = "arimo-regular", "arimo-bold"
_FOLDER = FONT_FILES / "subsets"
_SMALL_ALPHABET, _LARGE_ALPHABET = "western", "european"


@dataclass(frozen=True, slots=True, eq=False)
class Subset:
    """One face in one alphabet. ``widths`` are in thousandths of the size."""

    name: str
    widths: dict[str, int]
    letters: frozenset[str]

    def measure(self, text: str) -> float:
        """Return the width of a text in ems."""
        return sum(map(self.widths.__getitem__, text)) / 1000


@cache
def list_subsets() -> tuple[str, ...]:
    """Return the names of the installed subsets; none before the assets are built."""
    return tuple(sorted(path.stem for path in _FOLDER.glob("*.ttf")))


@cache
def list_faces() -> tuple[str, ...]:
    """Return the names of their faces."""
    return tuple(dict.fromkeys(name.rpartition("-")[0] for name in list_subsets()))


@cache
def open_subset(name: str) -> Subset:
    """Return the subset of this name."""
    widths = json.loads((_FOLDER / f"{name}.json").read_bytes())
    return Subset(name, widths, frozenset(widths))


def can_set(text: str) -> bool:
    """Return whether the subsets have every letter of a text. All faces have the same."""
    return open_subset(f"{PLAIN_FACE}-{_LARGE_ALPHABET}").letters.issuperset(text)


def choose_subset(face: str, text: str) -> Subset:
    """Return the smaller subset of a face that has a text which ``can_set`` allows."""
    small = open_subset(f"{face}-{_SMALL_ALPHABET}")
    return small if small.letters.issuperset(text) else open_subset(f"{face}-{_LARGE_ALPHABET}")


def locate_face(face: str) -> str:
    """Return the path of a font file that draws all that ``can_set`` allows."""
    return str(_FOLDER / f"{face}-{_LARGE_ALPHABET}.ttf")


@dataclass(frozen=True, slots=True)
class PackedSubset:
    """A subset's font program and its table of glyph numbers, both deflated."""

    program: bytes
    program_length: int
    glyph_numbers: bytes


@cache
def pack_subset(name: str) -> PackedSubset:
    """Return what a PDF embeds of a subset."""
    program = (_FOLDER / f"{name}.ttf").read_bytes()
    glyph_numbers = (_FOLDER / f"{name}.map").read_bytes()
    return PackedSubset(zlib.compress(program, 9), len(program), zlib.compress(glyph_numbers, 9))
