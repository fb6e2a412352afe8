"""The child, the family and the incident as last entered, for later forms to offer."""

from collections.abc import Sequence
from dataclasses import dataclass, replace
from datetime import date

from services.intake.domain.case_records import Values
from services.intake.domain.start.earlier_steps import EXISTING_CASE
from services.intake.handlers.desk import Desk, service_actor
from services.intake.handlers.doubted_children import HandedChild, list_handed_children, split_name
from services.intake.handlers.register_people import people_of
from services.intake.review.handlers.start.notification_pack import answers, children
from shared.ports.unit_of_work import UnitOfWork

_FROM_REFERRAL = {
    "child": {"name": "child_name", "born_on": "child_born_on", "address": "child_address"},
    "incident": {"happened_on": "happened_on", "description": "what"},
    "circumstances": {
        "parents": "parents",
        "siblings": "siblings",
        "agencies": "agencies",
        "action": "safety",
    },
}
"""By kind of record and field, the referral's question that asks the same."""


@dataclass(frozen=True, slots=True)
class PersonDetails:
    """A child or a relative. Whatever is not known is empty."""

    name: str
    born_on: date | None = None
    address: str = ""
    died_on: date | None = None


@dataclass(frozen=True, slots=True)
class CaseDetails:
    """Unchecked text with real names: show it only to those with ``Action.DECISION_SEE``."""

    children: tuple[PersonDetails, ...]
    children_text: str
    """A line for each child; until one is on the notification, also the referral's own words."""
    family: str
    incident_on: date | None
    incident: str
    why_referred: str
    safety_action: str
    agencies: str


def offer_from_referral(kind: str, referral: Values) -> dict[str, str]:
    """The referral's answers under the field names of another kind of record."""
    asked = _FROM_REFERRAL.get(kind, {})
    return {name: referral[source] for name, source in asked.items() if referral.get(source)}


def load_case_details(case: str, *, uow: UnitOfWork, desk: Desk) -> CaseDetails:
    """Each part as the notification has it or, until that part is saved, as the referral does.

    What happened is also the referral's if the notification leaves it empty. The children of
    duplicate cases come after the case's own. If a duplicate is opened again, its children are
    left out until this case's manager says that they belong, even if the notification has them.
    """
    handed = list_handed_children(case, uow, desk)
    details = _read_details(
        _load_first_answers(case, uow, desk),
        incident=answers("incident", case, uow, desk),
        around=answers("circumstances", case, uow, desk),
        notified=_leave_out_doubted(list(children(case, uow, desk).values()), handed),
    )
    for handed_child in handed:
        child = PersonDetails(handed_child.name, handed_child.born_on, handed_child.address)
        is_known = any(_is_same_child(child, known) for known in details.children)
        if handed_child.belongs == "yes" and not is_known:
            lines = filter(None, (details.children_text, describe_person(child)))
            details = replace(
                details, children=(*details.children, child), children_text="\n".join(lines)
            )
    return details


def list_notified_children(case: str, uow: UnitOfWork, desk: Desk) -> list[Values]:
    """Return the notification's children, without those who are unanswered or disowned."""
    notified = list(children(case, uow, desk).values())
    return _leave_out_doubted(notified, list_handed_children(case, uow, desk))


def _leave_out_doubted(notified: Sequence[Values], handed: Sequence[HandedChild]) -> list[Values]:
    doubted = [child for child in handed if child.belongs != "yes"]
    return [
        values
        for values, person in zip(notified, map(_read_child, notified), strict=True)
        if not any(child.fits([person.name], person.born_on) for child in doubted)
    ]


def has_own_register(case: str, uow: UnitOfWork, desk: Desk) -> bool:
    """Return whether the register has somebody whom no duplicate put there.

    A duplicate's child is enough if the case knows her as its own, or names no other child.
    """
    referred = _read_child(offer_from_referral("child", _load_first_answers(case, uow, desk)))
    notified = map(_read_child, list_notified_children(case, uow, desk))
    first_child = next((child for child in (referred, *notified) if child.name), None)
    others = [
        child
        for child in list_handed_children(case, uow, desk)
        if child.belongs != "yes"
        or (
            first_child
            and not _is_same_child(first_child, PersonDetails(child.name, child.born_on))
        )
    ]
    people = people_of(case, service_actor("list-people"), uow=uow, desk=desk) if others else ()
    return not others or any(
        not any(child.is_registered_as(person) for child in others) for person in people
    )


def _load_first_answers(case: str, uow: UnitOfWork, desk: Desk) -> Values:
    """Return the referral or, without one, what was entered on bringing the case in."""
    return answers("referral", case, uow, desk) or answers(EXISTING_CASE, case, uow, desk)


def _read_details(
    referral: Values,
    *,
    incident: Values | None = None,
    around: Values | None = None,
    notified: Sequence[Values] = (),
) -> CaseDetails:
    incident = incident or offer_from_referral("incident", referral)
    around = around or offer_from_referral("circumstances", referral)
    entered = notified or [offer_from_referral("child", referral)]
    people = tuple(_read_child(child) for child in entered if child)
    lines = [*map(describe_person, people), "" if notified else referral.get("children", "")]
    return CaseDetails(
        children=people,
        children_text="\n".join(filter(None, lines)),
        family="\n".join(filter(None, map(around.get, ("parents", "siblings", "household")))),
        incident_on=_parse_day(incident.get("happened_on")),
        incident=incident.get("description") or referral.get("what", ""),
        why_referred=referral.get("why", ""),
        safety_action=around.get("action", ""),
        agencies=around.get("agencies", ""),
    )


def _is_same_child(child: PersonDetails, other: PersonDetails) -> bool:
    """Return whether one name is the other, or part of it, and no birth date tells them apart."""
    if child.born_on and other.born_on and child.born_on != other.born_on:
        return False
    words, other_words = split_name(child.name), split_name(other.name)
    return bool(words and other_words) and (words <= other_words or other_words <= words)


def _read_child(child: Values) -> PersonDetails:
    return PersonDetails(
        name=child.get("name", ""),
        born_on=_parse_day(child.get("born_on")),
        address=child.get("address", ""),
        died_on=_parse_day(child.get("died_on")),
    )


def describe_person(person: PersonDetails) -> str:
    """Name, date of birth and address in one line."""
    born = f"born {person.born_on:%d/%m/%Y}" if person.born_on else ""
    return ", ".join(filter(None, (person.name, born, person.address)))


def _parse_day(value: str | None) -> date | None:
    return date.fromisoformat(value) if value else None
