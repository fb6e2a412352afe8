"""The family that a manager enters on bringing a case in goes to the register, or she is told."""

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import replace
from typing import Any

from services.intake.domain.case_records import CaseRecord
from services.intake.domain.register_people import KINSHIP, RegisterNote
from services.intake.domain.start.earlier_steps import EXISTING_CASE
from services.intake.handlers.case_records import Recording, holding, list_versions, values_of
from services.intake.handlers.desk import service_actor
from services.intake.handlers.doubted_children import split_name
from services.intake.handlers.register_people import read_register
from services.intake.review.handlers.start.case_details import (
    _read_details,
    load_case_details,
)
from services.intake.review.handlers.start.register_offer import (
    RegisterOffer,
    _build_entry,
    _build_offer,
    send_register,
)
from shared.sealed.sealed_text import ignore_destroyed_key

_NOBODY = frozenset({"no", "none", "not", "known", "unknown", "n", "a", "or", "and", "only"})


def send_entered_people(record: CaseRecord, at: Recording) -> None:
    """Send the register what is new in these answers.

    What a correction leaves as it was is not sent again: she may have changed it in the register.
    """
    offer, *earlier = _list_offers(record, at)
    before = earlier[0] if earlier else RegisterOffer({}, None, ())
    entries = []
    for label, (role, person) in offer.people.items():
        if (role, person) in before.people.values():
            continue
        entry = _build_entry(label, role, person)
        if role == "child" and label in before.people:
            # The form has one box for the child, so a changed name is still the same child.
            # Relatives are lines of text, and pairing two lines would be a guess.
            _, child_before = before.people[label]
            entry["names"] = list(dict.fromkeys((child_before.name, person.name)))
        entries.append(entry)
    has_new_day = offer.incident_on != before.incident_on
    send_register(entries, offer.incident_on if has_new_day else None, at)


def list_not_on_register(at: Recording) -> list[str]:
    """Return a sentence for each thing that she entered and the register does not agree with."""
    with ignore_destroyed_key():
        for record in holding(EXISTING_CASE, at.case, at.uow):
            offer, *earlier = _list_offers(record, at)
            if not (offer.unread or earlier):
                return []
            entries = _load_entries(at)
            return [
                *_describe_unread(offer, entries),
                *_describe_other_births(offer, earlier, entries),
                *_describe_earlier_names(offer, earlier, entries),
            ]
    return []


def list_unread_relatives(at: Recording) -> list[str]:
    """Return a sentence for each line about the family that gave the register nobody.

    The lines are the notification's, or else the referral's. One that names nobody is left out.
    """
    with ignore_destroyed_key():
        details = load_case_details(at.case, uow=at.uow, desk=at.desk)
        offer = _build_offer(details)
        family = details.family.splitlines()
        unread = tuple(line for line in offer.unread if line in family and _may_name_somebody(line))
        if unread:
            return list(_describe_unread(replace(offer, unread=unread), _load_entries(at)))
    return []


def _may_name_somebody(line: str) -> bool:
    """Return False for a line such as "No siblings" or "Father: not known"."""
    words = split_name(line) - _NOBODY
    return any(not KINSHIP.fullmatch(word.removesuffix("s")) for word in words)


def _list_offers(record: CaseRecord, at: Recording) -> list[RegisterOffer]:
    """Return the people of each version of the answers, the newest first."""
    versions = values_of(list_versions(record, at.uow), at.desk)
    return [_build_offer(_read_details(values)) for values in versions]


def _load_entries(at: Recording) -> list[Mapping[str, Any]]:
    for note in at.uow.find(RegisterNote, id=at.case):
        return list(read_register(note, service_actor("list-people"), at.desk)["entries"])
    return []


def _describe_unread(offer: RegisterOffer, entries: Sequence[Mapping[str, Any]]) -> Iterator[str]:
    """A line counts as entered once the register has a name from it that was not read here."""
    read = {person.name for _, person in offer.people.values()}
    added = [name for entry in entries for name in entry.get("names", ()) if name not in read]
    for line in offer.unread:
        if not any(split_name(name) <= split_name(line) for name in added):
            yield f"Lockgate could not read this: {line}"


def _describe_other_births(
    offer: RegisterOffer, earlier: Sequence[RegisterOffer], entries: Sequence[Mapping[str, Any]]
) -> Iterator[str]:
    for label, (role, person) in offer.people.items():
        names = {person.name}
        if role == "child":  # the register may not have heard of a new spelling yet
            names |= {past.people[label][1].name for past in earlier if label in past.people}
        births = {entry.get("dob") for entry in entries if names & set(entry.get("names", ()))}
        births.discard(None)
        if person.born_on and births and person.born_on.isoformat() not in births:
            yield (
                f"You entered {person.born_on:%d/%m/%Y} as the date of birth of {person.name}. "
                "The register has a different date, and requests to agencies give that one."
            )


def _describe_earlier_names(
    offer: RegisterOffer, earlier: Sequence[RegisterOffer], entries: Sequence[Mapping[str, Any]]
) -> Iterator[str]:
    present = {person.name for _, person in offer.people.values()}
    past = {person.name for version in earlier for _, person in version.people.values()}
    registered = {name for entry in entries for name in entry.get("names", ())}
    for name in sorted((past - present) & registered):
        yield f"You changed or removed the name {name}. The register still has it."
