"""The children on the registers of a duplicate and of the case that continues."""

from collections.abc import Iterable
from dataclasses import replace
from datetime import date

from services.intake.domain.case_records import CaseRecord, Values
from services.intake.domain.register_people import RegisterNote
from services.intake.handlers.case_records import Recording, values_of
from services.intake.handlers.desk import service_actor
from services.intake.handlers.doubted_children import list_doubted_labels
from services.intake.handlers.register_people import people_of, read_register
from services.intake.review.handlers.duplicates.protections import COPY
from services.intake.review.handlers.start.case_details import PersonDetails, _is_same_child


def list_registered_children(at: Recording) -> list[PersonDetails]:
    """Return the register's children, without those who may belong to another case."""
    doubted = list_doubted_labels(at.case, at.uow, at.desk)
    return [
        PersonDetails(person.names[0], person.born)
        for person in people_of(at.case, service_actor("list-people"), uow=at.uow, desk=at.desk)
        if person.role == "child" and person.names and person.label not in doubted
    ]


def join_children(
    named: tuple[PersonDetails, ...], registered: list[PersonDetails]
) -> tuple[PersonDetails, ...]:
    """Return the ``named`` children, and then those whom only the register has."""
    others = [child for child in registered if not is_among(child, named)]
    return (*named, *others)


def is_among(child: PersonDetails, children: Iterable[PersonDetails]) -> bool:
    """Return whether one of these children is the same child."""
    return any(_is_same_child(child, other) for other in children)


def identify_register(values: Values, at: Recording) -> str:
    """Return the version and the object of the register that a copy is about to add to."""
    notes = at.uow.find(RegisterNote, id=values["of"])
    return f"{notes[0].version}.{notes[0].object}" if notes else ""


def list_children_before_copy(duplicate: Recording, continuing: Recording) -> list[PersonDetails]:
    """Return the continuing case's registered children, without those that the duplicate gave it.

    After a copy, both registers have the duplicate's children, even if it is the wrong case.
    """
    children = list_registered_children(continuing)
    copies = duplicate.uow.find(
        CaseRecord, case=duplicate.case, record_kind=COPY, order_by="recorded_at"
    )
    for copy, values in zip(copies, values_of(copies, duplicate.desk), strict=True):
        if values["of"] == continuing.case:
            earlier = _read_earlier_children(copy, continuing)
            return [child for child in children if is_among(child, earlier)]
    return children


def _read_earlier_children(copy: CaseRecord, continuing: Recording) -> list[PersonDetails]:
    version, _, sealed = copy.about.partition(".")
    if not sealed:
        return []
    note = replace(
        continuing.uow.get(RegisterNote, continuing.case), version=int(version), object=sealed
    )
    children = []
    for entry in read_register(note, service_actor("list-people"), continuing.desk)["entries"]:
        if entry.get("role") == "child":
            born_on = date.fromisoformat(entry["dob"]) if "dob" in entry else None
            children += [PersonDetails(name, born_on) for name in entry.get("names", ())]
    return children
