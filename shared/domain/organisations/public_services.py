"""Services that may hold records of a child: the kind of agency each is, and what it is called."""

import re
from collections.abc import Iterable
from typing import NamedTuple


class PublicService(NamedTuple):
    """``words`` mention it in lower-case text. An agency of ``kind`` answers for it.

    Where that kind has many services, the agency's name must hold ``named`` or those words.
    """

    called: str
    kind: str
    words: re.Pattern[str]
    named: str = ""


def _service(called: str, kind: str, words: str, named: str = "") -> PublicService:
    return PublicService(called, kind, re.compile(rf"\b(?:{words})\b"), named)


SERVICES = {
    "social-care": _service(
        "Children's social care", "local-authority", "social (?:care|work(?:er)?|services)|mash"
    ),
    "police": _service("Police", "police", "police"),
    "education": _service("School or nursery", "education", "school|nursery|college|childminder"),
    "probation": _service("Probation", "probation", "probation"),
    "housing": _service("Housing", "housing", "housing|landlord"),
    "gp": _service("GP", "health", "gp", "surgery|practice|medical|health centre"),
    "hospital": _service(
        "Hospital", "health", "hospitals?|a&e|emergency department|midwife", "infirmary|acute"
    ),
    "health-visiting": _service(
        "Health visiting", "health", "health visit(?:or|ing)", "community|0.19"
    ),
    "ambulance": _service("Ambulance service", "health", "ambulance|paramedics?", "ambulance"),
    "mental-health": _service("Mental health services", "health", "camhs|mental health", "mental"),
    "addiction": _service(
        "Drug and alcohol services",
        "",
        "(?:drug|alcohol|substance misuse) (?:service|team)",
        "drug",
    ),
    "domestic-abuse": _service("Domestic abuse services", "", "idva|refuge", "domestic|women"),
    "cafcass": _service("Cafcass", "", "cafcass", "cafcass"),
}
"""By a code that may stand in events."""


def answered_for(agencies: Iterable[tuple[str, str]]) -> list[str]:
    """The codes of the services that agencies answer for, each given by kind and name."""
    known = [(kind, name.lower()) for kind, name in agencies]
    return [
        code
        for code, service in SERVICES.items()
        if any(
            bool(service.words.search(name) or re.search(service.named, name))
            if service.named
            else kind == service.kind
            for kind, name in known
        )
    ]
