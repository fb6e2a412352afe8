"""What somebody asks of the chronology, as a form or the API gives it."""

from collections.abc import Mapping
from datetime import date

from services.redaction.chronology.merged import Filter
from services.redaction.handlers.chronology.views import Chronology

FIELDS = ("agency", "person", "from", "to", "words", "episode")
ANY_EPISODE = "any"
LONGEST = 200


def filter_of(
    typed: Mapping[str, str], chronology: Chronology, episodes: Mapping[str, int]
) -> tuple[Filter, dict[str, str]]:
    """The filter, and what is wrong with each field; a wrong field filters nothing."""
    asked = {name: typed.get(name, "").strip() for name in FIELDS}
    errors = {}
    days: dict[str, date] = {}
    for name, end in (("from", 0), ("to", 1)):
        if read := asked[name] and chronology.dating.read(asked[name]):
            days[name] = read[end]
        elif asked[name]:
            errors[name] = f"Enter a date like {chronology.dating.example}"
    if days.get("to", date.max) < days.get("from", date.min):
        errors["to"] = "The end of the period must not be before its start"
        days = {}
    if asked["person"] and asked["person"] not in chronology.people:
        errors["person"] = "Choose a person from the list"
    if len(asked["words"]) > LONGEST:
        errors["words"] = f"Enter {LONGEST} characters or fewer"
    keys = {key for key, one in episodes.items() if asked["episode"] in {ANY_EPISODE, str(one)}}
    made = Filter(
        agency=asked["agency"],
        person=chronology.people.get(asked["person"], ()),
        first=days.get("from"),
        last=days.get("to"),
        words="" if "words" in errors else asked["words"],
        keys=keys if asked["episode"] else None,
    )
    return made, errors
