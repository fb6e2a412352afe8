"""The sentences with which a rapid review starts, made from labels, ages and chosen answers."""

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import date

from services.intake.domain.case_records import Values
from services.intake.domain.start.notification_form import age_on

_MONTHS_IN_A_YEAR = 12
_YOUNGEST_IN_YEARS = 2
_SEXES = {"male": "a boy", "female": "a girl"}
_DISABILITY = {"yes": "had a disability", "no": "had no disability"}
_PARTS = {
    "died": "died",
    "harmed": "was seriously harmed",
    "harmed-another": "seriously harmed somebody else",
}
_PLACES = {
    "family-home": "in the family home",
    "another-home": "in a home other than the family's",
    "placement": "in a placement",
    "school-or-nursery": "at a school or nursery",
    "hospital": "in a hospital",
    "public-place": "in a public place",
    "online": "online",
}
_ETHNIC_GROUPS = (
    "Arab", "Asian", "Asian British", "Bangladeshi", "Black", "Black African", "Black British",
    "Black Caribbean", "Chinese", "Gypsy or Irish Traveller", "Indian", "Mixed", "Pakistani",
    "Roma", "White", "White and Asian", "White and Black African", "White and Black Caribbean",
    "White British", "White Irish",
)  # fmt: skip
"""The answer is typed and could hold a name, so it is used only if it is exactly one of these."""


@dataclass(frozen=True, slots=True)
class LabelledPerson:
    """A child or a relative. ``notified`` are the notification's answers about a child."""

    label: str
    born_on: date | None
    died_on: date | None
    notified: Values


def describe_child(child: LabelledPerson, incident_on: date | None) -> str:
    """Return sentences such as "Child A, a boy, was 2 at the time", or nothing if none is known."""
    sex = _SEXES.get(child.notified.get("sex", ""), "")
    age = _describe_age(child, incident_on)
    sentences = []
    if sex and age:
        sentences.append(f"{child.label}, {sex}, {age} at the time.")
    elif age:
        sentences.append(f"{child.label} {age} at the time.")
    elif sex:
        sentences.append(f"{child.label} was {sex}.")
    typed_group = " ".join(child.notified.get("ethnicity", "").split()).casefold()
    traits = [f"was {group}" for group in _ETHNIC_GROUPS if group.casefold() == typed_group]
    if disability := _DISABILITY.get(child.notified.get("disability", "")):
        traits.append(disability)
    if traits:
        sentences.append(f"{child.label} {join_words(traits)}.")
    return " ".join(sentences)


def describe_family(relatives: Sequence[LabelledPerson], incident_on: date | None) -> str:
    """Return sentences that mention each relative once, with their age where it is known."""
    ages = {relative.label: _describe_age(relative, incident_on) for relative in relatives}
    with_age = [f"{label} {age}" for label, age in ages.items() if age]
    without_age = [label for label, age in ages.items() if not age]
    sentences = []
    if with_age:
        sentences.append(f"At the time, {join_words(with_age)}.")
    if without_age:
        includes = "also includes" if with_age else "includes"
        sentences.append(f"The family {includes} {join_words(without_age)}.")
    return " ".join(sentences)


def describe_incident(
    children: Sequence[LabelledPerson], incident_on: date | None, place: str
) -> str:
    """Return when and in what kind of place it happened, and what happened to each child."""
    when = f"on {incident_on.day} {incident_on:%B %Y}" if incident_on else ""
    setting = ", ".join(filter(None, (when, _PLACES.get(place))))
    sentences = [f"The incident happened {setting}."] if setting else []
    parts = {child.label: _PARTS.get(child.notified.get("part", "")) for child in children}
    sentences += [f"{label} {part}." for label, part in parts.items() if part]
    return " ".join(sentences)


def join_words(items: Sequence[str]) -> str:
    """Return a list as it is written in a sentence: "a, b and c"."""
    *others, last = items
    return f"{', '.join(others)} and {last}" if others else last


def _describe_age(person: LabelledPerson, day: date | None) -> str:
    """Return "was 2" or "was 7 months old". Days or weeks beside a date would give away a birth."""
    if day is None or person.born_on is None:
        return ""
    if person.died_on and person.died_on < day:
        return ""  # They never reached the age that they would have had.
    if person.born_on > day:
        return "was not yet born"
    years = age_on(person.born_on, day)
    if years >= _YOUNGEST_IN_YEARS:
        return f"was {years}"
    months = (day.year - person.born_on.year) * _MONTHS_IN_A_YEAR + day.month - person.born_on.month
    if day.day < person.born_on.day:
        months -= 1
    if months == 0:
        return "was less than a month old"
    return "was 1 month old" if months == 1 else f"was {months} months old"
