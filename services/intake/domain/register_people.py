"""The people of a case's identity register, as far as intake knows them."""

from __future__ import annotations

from dataclasses import dataclass
from datetime import date, datetime


@dataclass(frozen=True, slots=True)
class RegisterNote:
    """The newest register of a case; ``id`` is the case's, ``object`` the sealed register."""

    id: str
    version: int
    object: str
    labels: tuple[str, ...]
    changed_at: datetime


@dataclass(frozen=True, slots=True)
class RegisteredPerson:
    """What an agency searches by. ``numbers`` are pairs of the kind of number and the number."""

    label: str
    role: str
    names: tuple[str, ...]
    born: date | None
    numbers: tuple[tuple[str, str], ...]
