"""What the sections of a rapid review start with: labels, ages and the answers that were chosen.

Words that somebody typed are never pasted in. They may hold a name, an address or a birth, and
taking those out would be rewording them by a guess. The writer is shown them beside the box.
"""

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import replace
from datetime import date
from typing import Any

from services.intake.domain.case_records import Values
from services.intake.domain.rapid_review.sections import SAFETY
from services.intake.domain.rapid_review.starting_sentences import (
    LabelledPerson,
    describe_child,
    describe_family,
    describe_incident,
    join_words,
)
from services.intake.domain.register_people import RegisterNote
from services.intake.handlers.case_records import Recording
from services.intake.handlers.desk import service_actor
from services.intake.handlers.doubted_children import list_offered_labels
from services.intake.handlers.register_people import read_register
from services.intake.handlers.requests.asked_agencies import list_asked_agencies
from services.intake.review.handlers.papers.drafts import Part
from services.intake.review.handlers.start.case_details import (
    list_notified_children,
    load_case_details,
)
from services.intake.review.handlers.start.notification_pack import answers
from shared.domain.organisations.agency_kinds import describe_agencies
from shared.text.folding import fold_case
from shared.text.words import split_words

_Entry = Mapping[str, Any]
_STARTED = frozenset({"child", "family", "incident", "agencies"})
_RELATIVES = ("parent", "carer", "relative", "sibling")
_TYPED_ABOUT_A_CHILD = {
    "age": "Estimated age",
    "gender": "Gender identity",
    "ethnicity": "Ethnic group",
    "health": "Disability and health needs",
    "legal_status": "Legal status and placement",
}


def suggest_sections(at: Recording) -> dict[str, str]:
    """Return plain text by the section's key, for the sections of which something is known."""
    register = _load_register(at)
    people = register.get("entries", [])
    incident_on = _find_incident_day(register, at)
    subjects = _label_children(people, list_notified_children(at.case, at.uow, at.desk))
    relatives = [
        _label(entry, {}) for role in _RELATIVES for entry in people if entry.get("role") == role
    ]
    place = answers("incident", at.case, at.uow, at.desk).get("place", "")
    agencies = describe_agencies([agency.kind for agency in list_asked_agencies(at.case, at.uow)])
    texts = {
        "child": "\n".join(
            filter(None, (describe_child(child, incident_on) for child in subjects))
        ),
        "family": describe_family(relatives, incident_on),
        "incident": describe_incident(subjects, incident_on, place),
        "agencies": f"We asked for records from {join_words(agencies)}." if agencies else "",
    }
    return {key: text for key, text in texts.items() if text}


def offer_sections(sections: Iterable[Part], at: Recording) -> dict[str, Part]:
    """By key, the sections that nobody ever wrote, with the text that they start from.

    Nothing is saved: the text becomes part of the review only when a writer saves it.
    """
    unwritten = [part for part in sections if not part.draft and part.key in _STARTED]
    texts = suggest_sections(at) if unwritten else {}
    return {
        part.key: replace(
            part,
            text=texts[part.key],
            hint=f"{part.hint} Started from the case's details: check them.",
        )
        for part in unwritten
        if part.key in texts
    }


def list_typed_details(at: Recording) -> dict[str, str]:
    """Return, by the section's key, what was typed in the notification or the referral."""
    details = load_case_details(at.case, uow=at.uow, desk=at.desk)
    about_children = [
        f"{child['name'] or 'Not named'}. {question}: {child[field]}"
        for child in list_notified_children(at.case, at.uow, at.desk)
        for field, question in _TYPED_ABOUT_A_CHILD.items()
        if child.get(field)
    ]
    typed = {
        SAFETY: details.safety_action,
        "child": "\n".join((details.children_text, *about_children)),
        "family": details.family,
        "incident": details.incident,
        "agencies": details.agencies,
    }
    return {key: words.strip() for key, words in typed.items() if words.strip()}


def _load_register(at: Recording) -> dict[str, Any]:
    """Return the case's register, with only the people whom a form may offer."""
    notes = at.uow.find(RegisterNote, id=at.case)
    if not notes:
        return {}
    # The writer gets labels and ages, so the log must not say that she read the names.
    register = read_register(notes[0], service_actor("list-people"), at.desk)
    offered = list_offered_labels(at.case, at.uow, at.desk)
    listed = [entry for entry in register["entries"] if entry["label"] in offered]
    return {**register, "entries": listed}


def _find_incident_day(register: Mapping[str, Any], at: Recording) -> date | None:
    """Return the day of the incident, unless the notification and the register disagree on it."""
    notified_day = load_case_details(at.case, uow=at.uow, desk=at.desk).incident_on
    days = {notified_day, _parse_day(register.get("incident"))} - {None}
    return days.pop() if len(days) == 1 else None


def _label_children(people: Sequence[_Entry], notified: Sequence[Values]) -> list[LabelledPerson]:
    """Return the register's children, with the notification's answers that are surely theirs."""
    registered = [entry for entry in people if entry.get("role") == "child"]
    if not registered and len(notified) == 1:
        # A newborn may have no name to register, and an only child needs no label.
        [child] = notified
        born_on, died_on = _parse_day(child["born_on"]), _parse_day(child["died_on"])
        return [LabelledPerson("The child", born_on, died_on, child)]
    labelled = []
    for entry in registered:
        fitting = [child for child in notified if _may_be_same(entry, child)]
        rivals = [other for other in registered if fitting and _may_be_same(other, fitting[0])]
        is_sure = len(fitting) == len(rivals) == 1
        labelled.append(_label(entry, fitting[0] if is_sure else {}))
    return labelled


def _may_be_same(entry: _Entry, child: Values) -> bool:
    """Return whether the entry has the child's first and last name, and no other date of birth."""
    if entry.get("dob") and child["born_on"] and entry["dob"] != child["born_on"]:
        return False
    name = list(split_words(fold_case(child["name"])))
    registered_words = set(split_words(fold_case(" ".join(entry.get("names", ())))))
    return bool(name) and {name[0], name[-1]} <= registered_words


def _label(entry: _Entry, notified: Values) -> LabelledPerson:
    born_on = _parse_day(entry.get("dob") or notified.get("born_on"))
    died_on = _parse_day(entry.get("died") or notified.get("died_on"))
    return LabelledPerson(entry["label"], born_on, died_on, notified)


def _parse_day(value: str | None) -> date | None:
    return date.fromisoformat(value) if value else None
