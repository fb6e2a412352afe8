"""What a case takes over from its duplicate: the referral, and the children whom it lacks.

They are sealed again under the case that continues, so they outlast the duplicate's destruction.
"""

from dataclasses import replace
from string import ascii_uppercase

from services.intake.domain.case_records import YES_NO, Field, FieldType, Values
from services.intake.handlers.case_records import Kind, Recording, add_record, holding, values_of
from services.intake.handlers.doubted_children import (
    COPIED_REFERRAL,
    list_handed_children,
    read_handed_child,
)
from services.intake.review.handlers.duplicates.register_children import (
    is_among,
    join_children,
    list_children_before_copy,
    list_registered_children,
)
from services.intake.review.handlers.start.case_details import (
    PersonDetails,
    _is_same_child,
    _load_first_answers,
    load_case_details,
)
from services.intake.review.handlers.start.referrals import REFERRAL
from services.intake.review.handlers.start.register_offer import _build_entry, send_register
from shared.domain.access.policy import Action

DUPLICATE_REFERRAL = Kind(
    COPIED_REFERRAL,
    "Referrals and children from duplicate cases",
    "These came from cases that were closed as duplicates of this one. A child who was not on "
    "this case has been added to the register. Add the child to the notification too.",
    (
        Field("duplicate", "The case that was closed"),
        *(replace(field, missing="") for field in REFERRAL.fields),
        Field(
            "own",
            "Was the child on this case's register already?",
            FieldType.CHOICE,
            options=YES_NO,
        ),
    ),
    outcome="own",
    stands="Lockgate made this entry.",
    writes=Action.CASE_MANAGE,
    reads=Action.DECISION_SEE,
    barred=lambda _: "These entries are made when a duplicate is closed. They cannot be changed.",
)


def hand_over_referral(duplicate: Recording, continuing: Recording) -> None:
    """Copy the duplicate's referral and children to the other case, and register new children."""
    uow, desk = duplicate.uow, duplicate.desk
    children = load_case_details(duplicate.case, uow=uow, desk=desk).children
    known = load_case_details(continuing.case, uow=uow, desk=desk).children
    new_children = [
        child
        for child in children
        if child.name and not any(_is_same_child(child, other) for other in known)
    ]
    # Reopening must also ask about the children whom only the duplicate's register has.
    children = join_children(children, list_registered_children(duplicate))
    own = _list_own_registered_children(duplicate, continuing)
    for about, values in _list_entries(duplicate, children).items():
        # This is noted now, because later the register cannot tell whom this closing added.
        child = read_handed_child(values)
        is_own = is_among(PersonDetails(child.name, child.born_on), own)
        _add_entry(about, {**values, "own": "yes" if is_own else ""}, continuing)
    # The register gives each of them the next free label.
    entries = [
        _build_entry(f"Child {_letter(len(known) + place)}", "child", child)
        for place, child in enumerate(new_children)
    ]
    send_register(entries, None, continuing)


def _list_own_registered_children(
    duplicate: Recording, continuing: Recording
) -> list[PersonDetails]:
    """Return the children on the continuing case's register whom no duplicate put there."""
    case, uow, desk = continuing.case, continuing.uow, continuing.desk
    found_here = {entry.id for entry in holding(COPIED_REFERRAL, case, uow, outcome="yes")}
    handed = [
        PersonDetails(child.name, child.born_on)
        for child in list_handed_children(case, uow, desk)
        if child.record not in found_here
    ]
    children = list_children_before_copy(duplicate, continuing)
    return [child for child in children if not is_among(child, handed)]


def describe_hand_over(reference: str) -> str:
    """Return the reason that a handed-over date has. It is how such a date is found again."""
    return f"Handed over from {reference}, a duplicate"


def _letter(place: int) -> str:
    """Return A for the first child and B for the second, and a number once the letters run out."""
    return ascii_uppercase[place] if place < len(ascii_uppercase) else str(place + 1)


def _list_entries(duplicate: Recording, children: tuple[PersonDetails, ...]) -> dict[str, Values]:
    """Return what is to be copied. The keys are the same if the duplicate is closed again."""
    uow, desk = duplicate.uow, duplicate.desk
    inherited = holding(COPIED_REFERRAL, duplicate.case, uow)
    entries: dict[str, Values] = {
        record.about: values
        for record, values in zip(inherited, values_of(inherited, desk), strict=True)
    }
    if referral := _load_first_answers(duplicate.case, uow, desk):
        entries[duplicate.case] = {**referral, "duplicate": duplicate.reference}
    named = {values.get("child_name") for values in entries.values()}
    for place, child in enumerate(children):
        if child.name and child.name not in named:
            entries[f"{duplicate.case}.{place}"] = {
                "duplicate": duplicate.reference,
                "child_name": child.name,
                "child_born_on": child.born_on.isoformat() if child.born_on else "",
                "child_address": child.address,
            }
    # Even an empty entry shows where the duplicate went, if it is opened again.
    if not any(about.startswith(duplicate.case) for about in entries):
        entries[duplicate.case] = {"duplicate": duplicate.reference}
    return entries


def _add_entry(about: str, values: Values, continuing: Recording) -> None:
    kind = replace(DUPLICATE_REFERRAL, barred=None, about=lambda *_: about)
    add_record(kind, values, continuing)
