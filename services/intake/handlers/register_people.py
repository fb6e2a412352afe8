"""Who is on a case's identity register. Redaction keeps it and says when it changed."""

import json
from collections.abc import Mapping
from datetime import date, datetime
from typing import Any

from services.intake.domain.register_people import RegisteredPerson, RegisterNote
from services.intake.handlers.desk import Desk
from shared.contracts.envelope import Event
from shared.ports.unit_of_work import UnitOfWork
from shared.ports.vault import Actor, ObjectContext


def on_people_listed(event: Event, uow: UnitOfWork) -> None:
    """``register.people-listed``: keep the newest; an older one heard late changes nothing."""
    body = event.body
    changed_at = datetime.fromisoformat(body["changed_at"])
    note = RegisterNote(
        event.case, body["version"], body["object"], tuple(body["labels"]), changed_at
    )
    known = uow.find(RegisterNote, id=note.id)
    if not known:
        uow.add(note)
    elif known[0].version < note.version:
        uow.save(note)


def read_register(note: RegisterNote, actor: Actor, desk: Desk) -> dict[str, Any]:
    """The sealed register that a note names. The opening is logged for ``actor``."""
    context = ObjectContext(note.id, "register", note.version, "register")
    return dict(json.loads(desk.vault.read(note.object, context, actor)))


def people_of(
    case: str, actor: Actor, *, uow: UnitOfWork, desk: Desk
) -> tuple[RegisteredPerson, ...]:
    """Those people with names, dates of birth and numbers. The opening is logged for ``actor``."""
    notes = uow.find(RegisterNote, id=case)
    if not notes or not notes[0].labels:
        return ()
    note = notes[0]
    register = read_register(note, actor, desk)
    entries = {entry["label"]: entry for entry in register["entries"]}
    return tuple(_person(entries[label]) for label in note.labels)


def _person(entry: Mapping[str, Any]) -> RegisteredPerson:
    return RegisteredPerson(
        label=entry["label"],
        role=entry.get("role", ""),
        names=tuple(entry.get("names", ())),
        born=date.fromisoformat(entry["dob"]) if "dob" in entry else None,
        numbers=tuple((one["type"], one["value"]) for one in entry.get("identifiers", ())),
    )
