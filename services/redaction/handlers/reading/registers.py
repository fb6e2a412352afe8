"""The case identity register: kept sealed, versioned, and the start of every detection."""

from __future__ import annotations

import hashlib
import secrets
from collections.abc import Callable, Mapping
from dataclasses import replace
from datetime import datetime

from services.redaction.domain.decisions import fingerprint
from services.redaction.domain.labels import Labeller
from services.redaction.domain.linked import LinkedRegister, copies
from services.redaction.domain.person_labels import make_way
from services.redaction.domain.records import CaseRegister
from services.redaction.domain.register import (
    EntryKind,
    Register,
    check_labels,
    check_relatives,
    dump_register,
    load_register,
)
from services.redaction.domain.register_merge import merge_registers
from services.redaction.handlers.documents import labels
from services.redaction.handlers.documents.stored_register import (
    SALT,
    CaseSecrets,
    _open_linked_incidents,
    _with_linked_incidents,
    context,
    open_register,
    open_salt,
    open_stored,
    own_part,
)
from services.redaction.handlers.documents.withdrawals import (
    _relabel_boxes,
)
from services.redaction.handlers.reading._report_names import (
    check_report_names,
    differs_only_in_report_names,
)
from services.redaction.handlers.reading.counted_days import check_counting, has_pack_copies
from services.redaction.handlers.reading.relatives_labels import end_labels, list_labels_passed_on
from services.redaction.handlers.rules._copy_records import record_older_copies
from services.redaction.handlers.rules.reconciling import reconcile_case
from shared.contracts.envelope import Event
from shared.domain.errors import Conflict, Invalid
from shared.ports.clock import Clock
from shared.ports.unit_of_work import UnitOfWork, UnitOfWorkFactory
from shared.ports.vault import Actor, LogEntry, ObjectContext, Vault
from shared.sealed.sealed_text import ignore_destroyed_key

LABELS = labels.LABELS
MOST_LISTED = 300
"""As many labels as fit into an event."""
_LINKER = Actor("redaction", "link-registers")
_LISTED_AS = {"child": 0, "sibling": 1, "professional": 3}


def register_object(case: str, version: int, salt: bytes, text: str) -> str:
    """The vault id of one version of a case's register.

    It carries a keyed hash of the content: an attempt that died between sealing and commit leaves
    an object that no other content will be mistaken for.
    """
    return f"register.{case}.v{version}.{fingerprint(salt, text)[:16]}"


def on_case_opened(event: Event, uow: UnitOfWork, *, vault: Vault) -> None:
    """Start an empty register for a new case, or give one that was started its reference."""
    reference = event.body["reference"]
    for known in uow.find(CaseRegister, id=event.case):
        uow.save(replace(known, reference=reference))
        return
    started = new_register(event.case, vault, event.occurred_at)
    uow.add(replace(started, reference=reference))


def on_exact_dates_chosen(event: Event, uow: UnitOfWork, *, vault: Vault) -> None:
    """Let the Panel and the partners of a new case read dates and ages as written."""
    with ignore_destroyed_key():
        record = _started(event.case, event.occurred_at, uow, vault)
        # The event is late if it was replayed after an upgrade. Copies may count days by then.
        if not has_pack_copies(event.case, uow):
            uow.save(replace(record, exact_dates=True))


def on_case_linked(event: Event, uow: UnitOfWork, *, vault: Vault) -> None:
    """Copy the registers of a national review's cases into its own."""
    if uow.count(LinkedRegister, review=event.case):
        return
    registers = {}
    for number, case in enumerate(event.body["cases"], 1):
        record = _started(case, event.occurred_at, uow, vault)
        uow.save(record)  # a change of it meanwhile would not see the link: one of the two fails
        uow.add(LinkedRegister(f"{event.case}.{number}", event.case, case, number))
        registers[case] = open_register(record, vault, _LINKER).register
    review = _started(event.case, event.occurred_at, uow, vault)
    _copy_into(
        review, open_stored(review, vault, _LINKER), registers, event.occurred_at, uow, vault
    )


def on_details_entered(event: Event, uow: UnitOfWork, *, vault: Vault, clock: Clock) -> None:
    """Add the people and the day that a manager chose from the referral or the notification."""
    sealed, person = event.body["object"], event.body["by"]
    actor = Actor(person, "register-change")
    with ignore_destroyed_key():
        details = vault.read(sealed, ObjectContext(event.case, sealed, 1, "register"), actor)
        record = _started(event.case, event.occurred_at, uow, vault)
        before = own_part(record, open_register(record, vault, actor).register)
        after = merge_registers(before, load_register(details))
        if after != before:
            save_register(
                event.case,
                dump_register(after),
                base_version=record.version,
                person=person,
                uow=uow,
                vault=vault,
                clock=clock,
            )


def _started(case: str, at: datetime, uow: UnitOfWork, vault: Vault) -> CaseRegister:
    if not uow.count(CaseRegister, id=case):
        uow.add(new_register(case, vault, at))
    return uow.get(CaseRegister, case)


def _copy_into(
    record: CaseRegister,
    before: CaseSecrets,
    changed: Mapping[str, Register],
    at: datetime,
    uow: UnitOfWork,
    vault: Vault,
) -> None:
    """A new version of a national review's register, with these cases' entries as they are now."""
    old = before.register.entries
    entries, start = old[: record.entries], record.entries
    taken = {one.label.casefold() for one in entries}
    for link in uow.find(LinkedRegister, review=record.id, order_by="number"):
        theirs = old[start : start + link.entries]
        start += link.entries
        if link.case in changed:
            theirs = copies(changed[link.case].entries, link.number, taken)
            uow.save(replace(link, entries=len(theirs)))
        entries += theirs
    if record.version and record.sealed_linked_incidents is None:
        # An earlier release made the links, and the other cases' days have not been copied yet.
        changed = {**_open_linked(record.id, uow, vault), **changed}
    dated = _with_linked_incidents(record, changed, vault)
    has_other_days = _open_linked_incidents(dated, vault) != _open_linked_incidents(record, vault)
    if entries != old or has_other_days or not record.version:
        register = load_register(dump_register(replace(before.register, entries=entries)))
        _put_in_force(replace(dated, changed_at=at), before, register, _LINKER, uow, vault)


def _copy_older_incidents(units: UnitOfWorkFactory, vault: Vault) -> None:
    """Give the national reviews that an earlier release linked their cases' incident days.

    Their registers keep their versions, so that an upgrade alone has no document read again.
    """
    with units() as uow:
        reviews = [review for (review,) in uow.tally(LinkedRegister, ("review",))]
        waiting = uow.tally(CaseRegister, ("id",), id=reviews, sealed_linked_incidents=None)
    for (review,) in sorted(waiting):
        with ignore_destroyed_key(), units() as uow:
            # If the review is destroyed this ends the block, before any case's register is opened.
            open_salt(review, uow, vault)
            record = uow.get(CaseRegister, review)
            uow.save(_with_linked_incidents(record, _open_linked(review, uow, vault), vault))
            uow.commit()


def _open_linked(review: str, uow: UnitOfWork, vault: Vault) -> dict[str, Register]:
    """Return the registers of a national review's cases by id, but for destroyed cases."""
    registers = {}
    for link in uow.find(LinkedRegister, review=review):
        if opened := _unless_destroyed(uow.get(CaseRegister, link.case), vault, _LINKER):
            registers[link.case] = opened.register
    return registers


def on_register_changed(
    event: Event,
    _uow: UnitOfWork,
    *,
    documents: Callable[[Event], None],
    texts: Callable[[Event], None],
) -> None:
    """Read what was read before against the newest register: documents, and texts to sign.

    Each keeps what it found in transactions of its own, and neither waits until the other succeeds.
    """
    try:
        texts(event)
    finally:
        documents(event)


def new_register(case: str, vault: Vault, at: datetime) -> CaseRegister:
    """The record of a case whose register is still empty."""
    vault.create_case(case)
    return CaseRegister(
        id=case,
        version=0,
        object="",
        entries=0,
        sealed_salt=vault.seal_value(case, SALT, secrets.token_bytes(32)),
        sealed_labels=b"",
        changed_by="",
        changed_at=at,
        listed=True,
        relatives=(),
        copies_checked=True,
        rules_checked=True,
        passages_checked=True,
        dates_as_written=True,
    )


def save_register(
    case: str,
    untrusted_text: str | bytes,
    *,
    base_version: int,
    person: str,
    uow: UnitOfWork,
    vault: Vault,
    clock: Clock,
) -> int:
    """Put a new version of the register in force and return its number.

    Every document of the case is read against it again; decisions already made stay. Editions that
    show their audience what the register now hides from it are withdrawn at once. Raises Invalid
    for a register that does not fit, Conflict ``register-stale`` when somebody else changed it
    since ``base_version``. National reviews that link the case change in the same transaction.

    A change of report names alone makes no new version, and has nothing read again.
    """
    record = uow.get(CaseRegister, case)
    actor = Actor(person, "register-change")
    before = open_register(record, vault, actor)
    register = checked_register(untrusted_text, record, before.register, base_version)
    check_report_names(register, before.register, uow, vault)
    check_counting(record, before.register, register, uow)
    if differs_only_in_report_names(before.register, register):
        renamed = replace(record, changed_by=person, changed_at=clock.now())
        _save_report_names(renamed, before.salt, register, actor, uow, vault)
        return record.version
    end_labels(case, list_labels_passed_on(case, before.register, register, uow), uow)
    own = len(register.entries) - len(before.register.entries[record.entries :])
    changed = replace(record, entries=own, changed_by=person, changed_at=clock.now())
    _put_in_force(changed, before, register, actor, uow, vault)
    for link in uow.find(LinkedRegister, case=case):
        review = uow.get(CaseRegister, link.review)
        if theirs := _unless_destroyed(review, vault, _LINKER):
            _copy_into(review, theirs, {case: register}, changed.changed_at, uow, vault)
    return record.version + 1


def _save_report_names(
    record: CaseRegister,
    salt: bytes,
    register: Register,
    actor: Actor,
    uow: UnitOfWork,
    vault: Vault,
) -> None:
    """Store a register that differs only in its report names, under the version in force.

    No mark and no copy depends on those. A new version would stop the copies that are being built,
    and reading again with newer detectors could close others.
    """
    case, version, text = record.id, record.version, dump_register(register)
    name = register_object(case, version, salt, text)
    vault.seal(name, context(case, version), [text.encode()], actor)
    uow.save(replace(record, object=name))
    # The names can be changed back, so the object alone does not tell two changes apart.
    change = hashlib.sha256(f"{actor.id}|{record.revision}".encode()).hexdigest()[:16]
    facts: dict[str, str | int] = {"by": actor.id, "version": version}
    vault.log(LogEntry(f"{name}.changed.{change}", "register-changed", case, facts))


def _put_in_force(
    record: CaseRegister,
    before: CaseSecrets,
    register: Register,
    actor: Actor,
    uow: UnitOfWork,
    vault: Vault,
) -> None:
    case, person = record.id, actor.id
    record_older_copies(case, uow, vault)
    version, text = record.version + 1, dump_register(register)
    sealed = vault.seal(
        register_object(case, version, before.salt, text),
        context(case, version),
        [text.encode()],
        actor,
    )
    saved = replace(record, version=version, object=sealed.object, listed=True)
    saved = replace(saved, relatives=own_part(saved, register).relatives)
    uow.save(_making_way(saved, register, vault))
    _list_people(saved, register, uow)
    uow.emit("register.changed", case=case, aggregate=case, body={"version": version})
    for box in _relabel_boxes(case, before.register, register, uow):
        uow.save(box)
    reconcile_case(case, (), uow, vault, record.changed_at)
    vault.log(
        LogEntry(
            f"{sealed.object}.changed.{hashlib.sha256(person.encode()).hexdigest()[:8]}",
            "register-changed",
            case,
            {"by": person, "version": version},
        )
    )
    _log_names(saved, before.register, register, vault)


def checked_register(
    untrusted_text: str | bytes, record: CaseRegister, before: Register, base_version: int
) -> Register:
    """The register that would follow ``before``. Raises as ``save_register`` does."""
    register = replace(load_register(untrusted_text), case=record.id)
    if record.version != base_version:
        raise Conflict(
            "register-stale",
            "Somebody changed the register while you were editing it. Open it again.",
            version=record.version,
        )
    check_relatives(register, before)
    check_labels(register, before)
    theirs = before.entries[record.entries :]
    if not theirs:
        return register
    taken = {entry.label.casefold() for entry in theirs}
    if any(entry.label.casefold() in taken for entry in register.entries):
        raise Invalid("register-label-twice", "A linked case uses this label. Choose another.")
    return load_register(dump_register(replace(register, entries=register.entries + theirs)))


def _making_way(record: CaseRegister, register: Register, vault: Vault) -> CaseRegister:
    """The record with new labels for those whose label the register gives to somebody else."""
    before = labels.open_labels(record, vault)
    after = Labeller(before.assigned)
    make_way(after, register)
    if after.assigned == before.assigned:
        return record
    return labels.with_labels(record, after, vault)


def _log_names(record: CaseRegister, before: Register, after: Register, vault: Vault) -> None:
    """Log each relative who may read a child's name from this version on, or no longer."""
    was, now = (
        {(entry.label, str(one)) for entry in register.entries for one in entry.name_for}
        for register in (before, after)
    )
    for child, audience in sorted(was ^ now):
        kind = "child-name-shown" if (child, audience) in now else "child-name-hidden"
        facts: dict[str, str | int] = {
            "by": record.changed_by,
            "version": record.version,
            "child": child,
            "audience": audience,
        }
        digest = hashlib.sha256(repr(facts).encode()).hexdigest()[:16]
        vault.log(LogEntry(f"{record.object}.{kind}.{digest}", kind, record.id, facts))


def list_the_rest(units: UnitOfWorkFactory, vault: Vault) -> None:
    """Tell intake the people of the registers that an earlier release kept, each once."""
    with units() as uow:
        unlisted = uow.find(CaseRegister, listed=None)
    for record in unlisted:
        actor = Actor("redaction", "list-people")
        opened = _unless_destroyed(record, vault, actor) if record.version else None
        with units() as uow:
            current = uow.get(CaseRegister, record.id)
            if current.listed:
                continue
            uow.save(replace(current, listed=True))
            if opened:
                _list_people(current, opened.register, uow)
            uow.commit()


def _unless_destroyed(record: CaseRegister, vault: Vault, actor: Actor) -> CaseSecrets | None:
    with ignore_destroyed_key():
        return open_register(record, vault, actor)
    return None


def _list_people(record: CaseRegister, register: Register, uow: UnitOfWork) -> None:
    people = [one for one in own_part(record, register).entries if one.kind is EntryKind.PERSON]
    people.sort(key=lambda entry: _LISTED_AS.get(entry.role, 2))
    uow.emit(
        "register.people-listed",
        case=record.id,
        aggregate=f"{record.id}.people",
        body={
            "version": record.version,
            "object": record.object,
            "changed_at": record.changed_at.isoformat(),
            "labels": [entry.label for entry in people[:MOST_LISTED]],
        },
    )
