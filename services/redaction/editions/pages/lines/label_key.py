"""Letters for the labels that have no room where they stand, and the key at their page's foot."""

from collections.abc import Callable, Collection, Iterator
from itertools import count, product
from string import ascii_lowercase
from typing import NamedTuple

from services.redaction.editions.pages.lines.segments import Item
from services.redaction.editions.typeset.content import bracketed

FORMS = WHOLE, LETTERED = 0, 1
"""How labels are written, in the order in which that is tried."""
KEY_SIZE = 8.0  # points
KEY_HEADING = "Key:"
_LINE = 1.5  # of the size
_SPACE, _BETWEEN = 0.3, 1.5  # of the size: between words, and between entries
_MARGIN = 0.06  # of the page's width
_SHORT = len("[AB]")  # a label that is no longer would gain nothing by a letter


class KeyWord(NamedTuple):
    """A word of the key, with its left edge and base line in points from the page's bottom left."""

    text: str
    is_letter: bool
    x: float
    base: float


class LabelKey:
    """The letters of one page. A label has the same one wherever it stands on the page."""

    def __init__(self, page_text: str = "") -> None:
        # A letter that the source itself has in brackets would seem to stand for a label.
        self._unused = (letter for letter in _list_letters() if letter not in page_text)
        self._letters: dict[str, str] = {}

    def abbreviate(self, label: str) -> str:
        """Return what stands for a label where there is no room for it, such as "[a]"."""
        label = bracketed(label)
        if len(label) <= _SHORT:
            return label
        if label not in self._letters:
            self._letters[label] = next(self._unused)
        return self._letters[label]

    def write(self, item: Item, form: int) -> str:
        """Return an item's text in one of the ``FORMS``."""
        return self.abbreviate(item.text) if item.label and form != WHOLE else item.text

    def lay_out(
        self,
        written: Collection[str],
        width: float,
        size: float,
        measure: Callable[[str], float],
        marking: str = "",
    ) -> tuple[list[KeyWord], float]:
        """Return the key to the letters that were ``written``, and the height that it needs.

        It goes below the page, which grows by that height: no margin is sure to be free. The
        copy's ``marking`` goes first.
        """
        entries = [
            [letter, "=", *label.split()]
            for label, letter in self._letters.items()
            if letter in written
        ]
        if entries:
            entries.insert(0, [KEY_HEADING])
        if marking:
            entries.insert(0, [marking])
        if not entries:
            return [], 0.0
        left, right = _MARGIN * width, (1 - _MARGIN) * width
        x, base, words = left, _LINE * size, []
        for entry in entries:
            whole = sum(measure(text) + _SPACE * size for text in entry)
            for number, text in enumerate(entry):
                needed = measure(text) if number else whole
                if x > left and x + needed > right:
                    x, base = left, base + _LINE * size
                words.append(
                    KeyWord(text, is_letter=text in written and not number, x=x, base=base)
                )
                x += measure(text) + _SPACE * size
            x += _BETWEEN * size
        return words, base + _LINE * size


def _list_letters() -> Iterator[str]:
    for length in count(1):
        for letters in product(ascii_lowercase, repeat=length):
            yield f"[{''.join(letters)}]"
