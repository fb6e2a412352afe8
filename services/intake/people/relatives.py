"""What the front desk keeps of a relative's choices: their advocate, and whether emails may go."""

from dataclasses import dataclass


@dataclass(frozen=True, slots=True)
class Advocate:
    """A guest who reads what one ``relative`` reads; ``id`` is the guest's.

    ``chosen`` is the record of the relative's wish. The advocate's ``membership`` ends with theirs.
    """

    id: str
    case: str
    relative: str
    membership: str
    chosen: str


@dataclass(frozen=True, slots=True)
class EmailChoice:
    """Whether a relative is emailed about a case; ``id`` is ``<case>/<person>``."""

    id: str
    case: str
    wanted: bool
    number: int
