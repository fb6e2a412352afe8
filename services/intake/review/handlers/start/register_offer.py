"""Offers a case's details to its identity register, and sends redaction those that are chosen."""

import re
from collections.abc import Collection, Mapping
from dataclasses import dataclass
from datetime import date
from itertools import chain, count
from string import ascii_uppercase
from typing import Any

from services.intake.domain.case_records import MAX_LINE
from services.intake.domain.register_people import KINSHIP
from services.intake.handlers.case_records import Recording
from services.intake.review.handlers.start.case_details import (
    CaseDetails,
    PersonDetails,
    describe_person,
    load_case_details,
)
from shared.contracts.envelope import canonical
from shared.domain.ids import new_id
from shared.ports.vault import Actor, ObjectContext

_INCIDENT = "incident"
_LINE = re.compile(r"([^:,]{1,36})[:,] ?([^,;:()\d]+)(?:,(.*))?")
_NAME_FIRST = re.compile(r"([^,;:()\d]+?) ?\(([^()]{1,36})\),? ?(.*)")
_BORN = re.compile(r" ?(?:born |dob:? )?(\d\d?)[/.-](\d\d?)[/.-](\d{4})\b", re.IGNORECASE)
_ADDRESS = re.compile(r"\w.*\b[A-Z]{1,2}\d[A-Z\d]? ?\d[A-Z]{2}\b")
_SIBLING = re.compile(r"(?i)(?:half|step|foster)?[ -]?(?:brother|sister|sibling|child)(?: \w+)?")
_PARENT = re.compile(r"(?i)(?:mother|father|parent)(?: \w+)?")


@dataclass(frozen=True, slots=True)
class RegisterOffer:
    """Each person's role and details by label. ``unread`` is what gave no person or detail."""

    people: Mapping[str, tuple[str, PersonDetails]]
    incident_on: date | None
    unread: tuple[str, ...]

    @property
    def options(self) -> list[tuple[str, str]]:
        """A checkbox's value and words for each thing on offer."""
        found = []
        for label, (_role, person) in self.people.items():
            died = f", died {person.died_on:%d/%m/%Y}" if person.died_on else ""
            found.append((label, f"{label}: {describe_person(person)}{died}"))
        if self.incident_on:
            found.append((_INCIDENT, f"Day of the serious incident: {self.incident_on:%d/%m/%Y}"))
        return found


def build_register_offer(at: Recording) -> RegisterOffer:
    """The named children, and each relative who was entered as the form's hint asks."""
    return _build_offer(load_case_details(at.case, uow=at.uow, desk=at.desk))


def _build_offer(details: CaseDetails) -> RegisterOffer:
    named = [one for one in details.children if one.name]
    letters = chain(ascii_uppercase, map(str, count(1)))
    people = {f"Child {next(letters)}": ("child", one) for one in named}
    described = set(map(describe_person, named))
    unread = [line for line in details.children_text.splitlines() if line not in described]
    for line in details.family.splitlines():
        if found := _parse_relative(" ".join(line.split())):
            label, role, person, rest = found
            if rest:
                unread.append(f"{rest} (about {person.name})")
            labels = chain([label], (f"{label.removesuffix(' 1')} {n}" for n in count(2)))
            people[next(one for one in labels if one not in people)] = role, person
        else:
            unread.append(line)
    return RegisterOffer(people, details.incident_on, tuple(filter(str.strip, unread)))


def _parse_relative(line: str) -> tuple[str, str, PersonDetails, str] | None:
    """Return the label, the role, the person and the words that were not understood.

    A line is like ``Mother: Jo Bloggs, 27/3/1995, 1 High Street, AB1 2CD``, or begins
    ``Jo Bloggs (mother)``.
    """
    if len(line) <= MAX_LINE and (name_first := _NAME_FIRST.fullmatch(line)):
        line = f"{name_first[2]}: {name_first[1]}, {name_first[3]}"
    found = _LINE.fullmatch(line) if len(line) <= MAX_LINE else None
    if not found:
        return None
    kin = found[1].strip().replace("\N{RIGHT SINGLE QUOTATION MARK}", "'")
    words, rest = found[2].split(), found[3] or ""
    is_full_name = len(words) > 1 and words[0][0].isupper() and words[-1][0].isupper()
    if not (is_full_name and kin.isascii() and KINSHIP.fullmatch(kin)):
        return None
    born = _BORN.match(rest)
    try:
        born_on = date(int(born[3]), int(born[2]), int(born[1])) if born else None
    except ValueError:
        return None
    address = _ADDRESS.search(rest, born.end() if born else 0)
    person = PersonDetails(" ".join(words), born_on, address[0] if address else "")
    unread = rest[born.end() if born else 0 :].replace(person.address, "", 1).strip(" ,.;")
    if _SIBLING.fullmatch(kin):
        return "Sibling 1", "sibling", person, unread
    label = re.sub(r" [a-z]$", lambda letter: letter[0].upper(), kin.capitalize())
    return label, "parent" if _PARENT.fullmatch(kin) else "relative", person, unread


def send_to_register(chosen: Collection[str], at: Recording) -> bool:
    """Seal the chosen options as a register, for redaction to merge; False if there are none."""
    offer = build_register_offer(at)
    entries = [_build_entry(key, *one) for key, one in offer.people.items() if key in chosen]
    return send_register(entries, offer.incident_on if _INCIDENT in chosen else None, at)


def send_register(
    entries: list[dict[str, Any]], incident_on: date | None, at: Recording, *, duplicate: str = ""
) -> bool:
    """Send redaction these entries; False if there is nothing. ``duplicate`` is their own case."""
    register: dict[str, Any] = {"entries": entries}
    if duplicate:
        register["case"] = duplicate
    if incident_on:
        register[_INCIDENT] = incident_on.isoformat()
    elif not entries:
        return False
    sealed = new_id("det")
    context = ObjectContext(at.case, sealed, 1, "register")
    at.desk.vault.seal(sealed, context, [canonical(register)], Actor(at.by, "register-change"))
    body = {"object": sealed, "by": at.by}
    at.uow.emit("case.details-entered", case=at.case, aggregate=sealed, body=body)
    return True


def _build_entry(label: str, role: str, person: PersonDetails) -> dict[str, Any]:
    entry: dict[str, Any] = {"label": label, "kind": "person", "role": role, "names": [person.name]}
    if person.born_on:
        entry["dob"] = person.born_on.isoformat()
    if person.died_on:
        entry["died"] = person.died_on.isoformat()
    if person.address:
        entry["addresses"] = [person.address]
    return entry
