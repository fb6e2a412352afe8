"""The people of a case's identity register, as far as intake knows them."""

import re
from collections.abc import Collection, Mapping
from dataclasses import dataclass
from datetime import date, datetime

from shared.domain.errors import Invalid

_KIN = (
    r"(?:(?:maternal|paternal|foster|adoptive|birth|step|half|great|grand|ex)[ -]?)*"
    r"(?:mother|father|parent|carer|guardian|partner|sibling|brother|sister|aunt|uncle|cousin"
    r"|child|adult|relative)(?:-in-law)?"
)
KINSHIP = re.compile(rf"(?:{_KIN}['\u2019]s )?{_KIN}(?: [a-z]| \d{{1,2}})?", re.IGNORECASE)
"""A label that says only how somebody is related."""


def check_family_label(audience: str, labels: Collection[str]) -> None:
    """Raises Invalid ``audience-label`` for a relative's audience that could be a name.

    Audiences stand in events and on the log. The label must be one of the register's ``labels``,
    or say only how somebody is related, which needs no register.
    """
    kind, _, label = audience.partition(":")
    if kind == "FAMILY" and label not in labels and not KINSHIP.fullmatch(label):
        raise Invalid(
            "audience-label",
            "Use a label from the register, like FAMILY:Father A, and never a name.",
        )


@dataclass(frozen=True, slots=True)
class RegisterNote:
    """The newest register of a case; ``id`` is the case's, ``object`` the sealed register."""

    id: str
    version: int
    object: str
    labels: tuple[str, ...]
    changed_at: datetime
    handed_children: Mapping[str, str] | None = None
    """By label, the id of the record with which that entry's child came from a duplicate."""


@dataclass(frozen=True, slots=True)
class RegisteredPerson:
    """What an agency searches by. ``numbers`` are pairs of the kind of number and the number."""

    label: str
    role: str
    names: tuple[str, ...]
    born: date | None
    numbers: tuple[tuple[str, str], ...]
