"""The child, the family and the incident as last entered, for later forms to offer."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass, replace
from datetime import date

from services.intake.domain.case_records import CaseRecord, Values
from services.intake.domain.earlier_steps import EXISTING_CASE
from services.intake.handlers.case_records import values_of
from services.intake.handlers.desk import Desk
from services.intake.review.handlers.notification_pack import answers, children
from shared.ports.unit_of_work import UnitOfWork
from shared.text.folding import fold_case
from shared.text.words import split_words

_DUPLICATE_REFERRAL = "duplicate-referral"
_HANDED_OVER, _HANDED_OVER_ANSWER = "handed-over", "handed-over-answer"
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


def load_case_details(
    case: str, *, uow: UnitOfWork, desk: Desk, is_for_matching: bool = False
) -> CaseDetails:
    """Each part as the notification has it or, until that part is saved, as the referral does.

    What happened is also the referral's if the notification leaves it empty. The children of
    duplicate cases come after the case's own. If a duplicate is opened again, its children stay
    until this case's manager says that they do not belong. ``is_for_matching`` leaves them out
    until she says that they do, or the slip itself would make the two cases look alike.
    """
    details = _read_details(
        _load_first_answers(case, uow, desk),
        incident=answers("incident", case, uow, desk),
        around=answers("circumstances", case, uow, desk),
        notified=list(children(case, uow, desk).values()),
    )
    handed_over = _list_handed_over(case, uow, needs_answer=is_for_matching)
    for referral in values_of(handed_over, desk):
        child = _read_child(offer_from_referral("child", referral))
        if child.name and not any(_is_same_child(child, known) for known in details.children):
            lines = filter(None, (details.children_text, describe_person(child)))
            details = replace(
                details, children=(*details.children, child), children_text="\n".join(lines)
            )
    return details


def _list_handed_over(case: str, uow: UnitOfWork, *, needs_answer: bool) -> list[CaseRecord]:
    """Return the entries from duplicate cases, without those that the manager has disowned."""
    kinds = (_DUPLICATE_REFERRAL, _HANDED_OVER, _HANDED_OVER_ANSWER)
    records = uow.find(CaseRecord, case=case, record_kind=kinds, holds=True, order_by="recorded_at")
    belongs = {
        record.about: record.outcome == "yes"
        for record in records
        if record.record_kind == _HANDED_OVER_ANSWER
    }
    referrals = [record for record in records if record.record_kind == _DUPLICATE_REFERRAL]
    left = [record for record in records if record.record_kind == _HANDED_OVER]
    return referrals + [record for record in left if belongs.get(record.id, not needs_answer)]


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
    words, other_words = _split_name(child.name), _split_name(other.name)
    return bool(words and other_words) and (words <= other_words or other_words <= words)


def _split_name(name: str) -> set[str]:
    """Return the words of a name. "O'Neill" and "ONeill" are one word."""
    return set(split_words(fold_case(name).replace("'", "")))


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
