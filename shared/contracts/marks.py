"""Where a text that partners sign identifies somebody: offsets and a code, never the words."""

from dataclasses import dataclass

REGISTERED = "register"
"""The category of a value that stands in the case's register; nobody can pass it."""
LIKE_REGISTERED = "like-register"
"""Words that may be a value of the register, such as a name that is misspelt."""
WITHHELD = "withheld"
"""Words that the case withholds from the reader, or took out everywhere; nobody can pass them."""
LIKE_WITHHELD = "like-withheld"
"""Words that may retell a withheld passage."""
PROFESSIONAL = "professional"
"""Hidden words that may be a professional's name, body or number: a second reader can pass them."""
HIDDEN_SINCE = "hidden-since"
"""Words that were hidden after the partners were asked to sign: a second reader can pass them."""
MAX_MARKS = 500
_CONTEXT = 200


@dataclass(frozen=True, slots=True, order=True)
class Mark:
    """Characters ``start`` to ``end`` of one text of a JSON document.

    ``field`` is the way to that text, such as ``rationale`` or ``answers-0-reason``. An empty range
    stands for something in the text that cannot be placed.
    """

    field: str
    start: int
    end: int
    category: str

    @classmethod
    def parse(cls, text: str) -> Mark:
        """Read what ``str`` wrote; raises ValueError for anything else."""
        field, start, end, category = text.split(".")
        return cls(field, int(start), int(end), category)

    @property
    def passable(self) -> bool:
        """Whether a second reader may call it a false alarm."""
        return self.category not in {REGISTERED, WITHHELD}

    @property
    def needs_second_reader(self) -> bool:
        """Whether the case hides the words, so that no manager can pass them alone."""
        return self.category in {PROFESSIONAL, HIDDEN_SINCE}

    @property
    def passable_by_manager(self) -> bool:
        """Whether it is only a doubt, which a manager can pass alone."""
        return self.passable and not self.needs_second_reader

    def in_context(self, text: str) -> tuple[str, str, str]:
        """What stands before the marked words in their paragraph, the words, and what follows."""
        before = text[max(0, self.start - _CONTEXT) : self.start].rpartition("\n")[2]
        after = text[self.end : self.end + _CONTEXT].partition("\n")[0]
        return before, text[self.start : self.end], after.rstrip("\r")

    def __str__(self) -> str:
        return f"{self.field}.{self.start}.{self.end}.{self.category}"
