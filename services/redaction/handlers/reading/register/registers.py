"""The case identity register: kept sealed, versioned, and the start of every detection."""

import hashlib
import secrets
from collections.abc import Callable, Iterator, Mapping
from dataclasses import dataclass, replace
from datetime import datetime

from services.redaction.domain.marks.decisions import fingerprint, is_given
from services.redaction.domain.names.labels import Labeller
from services.redaction.domain.names.person_labels import make_way
from services.redaction.domain.recipients.relative_names import limit_given_names
from services.redaction.domain.records import CaseRegister, Edition, Proposal
from services.redaction.domain.register.entries import (
    EntryKind,
    Register,
    check_labels,
    check_relatives,
    dump_register,
    load_register,
)
from services.redaction.domain.register.linked import LinkedRegister, copies
from services.redaction.domain.register_changes.additions import only_adds_people
from services.redaction.domain.register_changes.duplicates import copy_entries
from services.redaction.domain.register_changes.former_entries import list_moved_labels
from services.redaction.domain.register_changes.merge import merge_registers
from services.redaction.handlers.documents import labels
from services.redaction.handlers.documents.copies.withdrawals import (
    LIVE,
    _relabel_boxes,
    list_documents_with_copies,
)
from services.redaction.handlers.documents.register.searching import announce_unsearched
from services.redaction.handlers.documents.register.stored_register import (
    SALT,
    CaseSecrets,
    _open_linked_incidents,
    context,
    open_register,
    open_stored,
    own_part,
    with_linked_incidents,
)
from services.redaction.handlers.reading.register.counted_days import (
    check_counting,
    has_pack_copies,
)
from services.redaction.handlers.reading.register.relatives_labels import (
    end_labels,
    list_labels_passed_on,
)
from services.redaction.handlers.reading.register.report_names import (
    check_new_labels,
    check_report_names,
    differs_only_in_report_names,
)
from services.redaction.handlers.rules.copies.live import (
    DueCopy,
    ReadAhead,
    read_copies_ahead,
    read_until_settled,
)
from services.redaction.handlers.rules.copies.today import OpenedCase
from services.redaction.handlers.rules.reconciling import reconcile_change
from shared.contracts.envelope import Event
from shared.domain.copies.audience import Audience
from shared.domain.errors import Conflict, Invalid
from shared.ports.clock import Clock
from shared.ports.unit_of_work import UnitOfWork, UnitOfWorkFactory
from shared.ports.vault import Actor, LogEntry, ObjectContext, Vault
from shared.sealed.sealed_text import ignore_destroyed_key
from shared.web.access.projection import MembershipFact

MOST_LISTED = 300
"""As many labels as fit into an event."""
_LINKER = Actor("redaction", "link-registers")
_LISTED_AS = {"child": 0, "sibling": 1, "professional": 3}


@dataclass(frozen=True, slots=True)
class _NewVersion:
    """The next version of a case's register, of which nothing is stored yet."""

    record: CaseRegister
    """As it is to be stored, with any labels that have made way."""
    before: CaseSecrets
    register: Register
    may_take_away: bool
    """Whether it may outdate a copy otherwise than by a search for new people."""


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
    copy_registers_into(
        review, open_stored(review, vault, _LINKER), registers, event.occurred_at, uow, vault
    )


def on_details_entered(
    event: Event,
    uow: UnitOfWork,
    *,
    vault: Vault,
    clock: Clock,
    units: UnitOfWorkFactory | None = None,
) -> None:
    """Add the people and the day that a manager chose from the referral or the notification.

    Details that name a case are the entries of that duplicate.
    With ``units``, the case's copies are read before ``uow`` takes the write lock.
    """
    case, sealed, person = event.case, event.body["object"], event.body["by"]
    actor = Actor(person, "register-change")
    with ignore_destroyed_key():
        details = vault.read(sealed, ObjectContext(case, sealed, 1, "register"), actor)

        offered = load_register(details)

        def add_details(record: CaseRegister, reader: UnitOfWork) -> str | None:
            before = own_part(record, open_register(record, vault, actor).register)
            if offered.case:
                after = copy_entries(before, offered, _list_reader_labels(case, reader))
            else:
                after = merge_registers(before, offered)
            return None if after == before else dump_register(after)

        def plan(reader: UnitOfWork) -> Iterator[_NewVersion]:
            record = reader.get(CaseRegister, case)
            if text := add_details(record, reader):
                yield from _plan_change(case, text, record.version, actor, reader, vault)

        ahead = _read_ahead(case, plan, units, vault) if units else None
        record = _started(case, event.occurred_at, uow, vault)
        if text := add_details(record, uow):
            save_register(
                case,
                text,
                base_version=record.version,
                person=person,
                uow=uow,
                vault=vault,
                clock=clock,
                ahead=ahead,
            )


def _list_reader_labels(case: str, uow: UnitOfWork) -> set[str]:
    """Return the labels under which relatives read, or did. They need not be on the register."""
    members = uow.find(MembershipFact, case=case)
    audiences = {member.audience for member in members}
    audiences.update(map(str, list_readers(case, uow)))
    return {audience.partition(":")[2] for audience in audiences}


def _started(case: str, at: datetime, uow: UnitOfWork, vault: Vault) -> CaseRegister:
    if not uow.count(CaseRegister, id=case):
        uow.add(new_register(case, vault, at))
    return uow.get(CaseRegister, case)


def copy_registers_into(
    record: CaseRegister,
    before: CaseSecrets,
    changed: Mapping[str, Register],
    at: datetime,
    uow: UnitOfWork,
    vault: Vault,
    ahead: ReadAhead | None = None,
) -> None:
    """A new version of a national review's register, with these cases' entries as they are now."""
    links, version = _plan_copying(replace(record, changed_at=at), before, changed, uow, vault)
    for link in links:
        uow.save(link)
    if version:
        _put_in_force(version, _LINKER, uow, vault, ahead)


def _plan_copying(
    record: CaseRegister,
    before: CaseSecrets,
    changed: Mapping[str, Register],
    uow: UnitOfWork,
    vault: Vault,
) -> tuple[list[LinkedRegister], _NewVersion | None]:
    """Return the links to these cases as they are to be, and the review's next version, if any."""
    old = before.register.entries
    entries, start = old[: record.entries], record.entries
    taken = {one.label.casefold() for one in entries}
    links = []
    for link in uow.find(LinkedRegister, review=record.id, order_by="number"):
        theirs = old[start : start + link.entries]
        start += link.entries
        if link.case in changed:
            theirs = copies(changed[link.case].entries, link.number, taken)
            links.append(replace(link, entries=len(theirs)))
        entries += theirs
    dated = with_linked_incidents(record, changed, vault)
    has_other_days = _open_linked_incidents(dated, vault) != _open_linked_incidents(record, vault)
    if entries == old and not has_other_days and record.version:
        return links, None
    register = replace(before.register, entries=entries)
    return links, _plan_version(dated, before, register, uow, vault)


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
        relatives=(),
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
    ahead: ReadAhead | None = None,
) -> int:
    """Put a new version of the register in force and return its number.

    Every document of the case is read against it again; decisions already made stay. Editions that
    show their audience what the register now hides from it are withdrawn at once. Raises Invalid
    for a register that does not fit, Conflict ``register-stale`` when somebody else changed it
    since ``base_version``. National reviews that link the case change in the same transaction.

    A change that only adds people leaves the copies to the worker that searches for those people.
    Any other opens every document with a copy, unless ``read_ahead`` has done so: give its result
    as ``ahead``. A change of report names alone makes no new version, and has nothing read again.
    """
    record = uow.get(CaseRegister, case)
    actor = Actor(person, "register-change")
    before = open_register(record, vault, actor)
    register = _check_change(untrusted_text, record, before.register, base_version, uow, vault)
    changed = replace(record, changed_by=person, changed_at=clock.now())
    if differs_only_in_report_names(before.register, register):
        _save_report_names(changed, before.salt, register, actor, uow, vault)
        return record.version
    end_labels(case, list_labels_passed_on(case, before.register, register, uow), uow)
    version = _plan_own_version(changed, before, register, uow, vault)
    _put_in_force(version, actor, uow, vault, ahead)
    for review, theirs in _open_linking_reviews(case, uow, vault):
        copy_registers_into(review, theirs, {case: register}, changed.changed_at, uow, vault, ahead)
    return record.version + 1


def read_ahead(
    case: str,
    untrusted_text: str | bytes,
    *,
    base_version: int,
    person: str,
    units: UnitOfWorkFactory,
    vault: Vault,
) -> ReadAhead:
    """Do the long reading for ``save_register`` without the write lock. It raises as that does.

    Nothing is changed. Saving checks each copy's stamps in its own transaction, and reads again
    whatever was approved or changed in between.
    """
    actor = Actor(person, "register-change")

    def plan(reader: UnitOfWork) -> Iterator[_NewVersion]:
        return _plan_change(case, untrusted_text, base_version, actor, reader, vault)

    return _read_ahead(case, plan, units, vault)


def _read_ahead(
    case: str,
    plan: Callable[[UnitOfWork], Iterator[_NewVersion]],
    units: UnitOfWorkFactory,
    vault: Vault,
) -> ReadAhead:
    """Read the copies that the planned versions may outdate, until none has changed meanwhile."""

    def read_once(known: ReadAhead, reader: UnitOfWork) -> ReadAhead:
        reviews = [link.review for link in reader.find(LinkedRegister, case=case)]
        if not reader.count(Edition, case=[case, *reviews], state=LIVE):
            return {}
        read: dict[str, DueCopy] = {}
        for version in plan(reader):
            read |= _read_copies(version, known, reader, vault)
        return read

    return read_until_settled(read_once, units)


def _read_copies(
    version: _NewVersion, known: ReadAhead, uow: UnitOfWork, vault: Vault
) -> ReadAhead:
    record = version.record
    if not version.may_take_away:
        return {}
    labeller = labels.open_labels(record, vault)
    opened = OpenedCase(vault, version.register, record.version, version.before.salt, labeller)
    return read_copies_ahead(record, opened, known, uow)


def _plan_change(
    case: str,
    untrusted_text: str | bytes,
    base_version: int,
    actor: Actor,
    uow: UnitOfWork,
    vault: Vault,
) -> Iterator[_NewVersion]:
    """Yield the versions that saving would make: the case's, and those of national reviews."""
    record = uow.get(CaseRegister, case)
    before = open_register(record, vault, actor)
    register = _check_change(untrusted_text, record, before.register, base_version, uow, vault)
    if differs_only_in_report_names(before.register, register):
        return
    list_labels_passed_on(case, before.register, register, uow)  # It may refuse the change.
    yield _plan_own_version(record, before, register, uow, vault)
    for review, theirs in _open_linking_reviews(case, uow, vault):
        _links, version = _plan_copying(review, theirs, {case: register}, uow, vault)
        if version:
            yield version


def _check_change(
    untrusted_text: str | bytes,
    record: CaseRegister,
    before: Register,
    base_version: int,
    uow: UnitOfWork,
    vault: Vault,
) -> Register:
    register = checked_register(untrusted_text, record, before, base_version)
    check_new_labels(register, before)
    check_report_names(register, before, uow, vault)
    check_counting(record, before, register, uow)
    return register


def _open_linking_reviews(
    case: str, uow: UnitOfWork, vault: Vault
) -> Iterator[tuple[CaseRegister, CaseSecrets]]:
    """Yield the national reviews that link a case, but for destroyed ones."""
    for link in uow.find(LinkedRegister, case=case):
        review = uow.get(CaseRegister, link.review)
        if not review.is_converted:
            continue  # It must not hold this case up. Its conversion copies the register anew.
        if opened := open_surviving_register(review, vault, _LINKER):
            yield review, opened


def _plan_own_version(
    record: CaseRegister, before: CaseSecrets, register: Register, uow: UnitOfWork, vault: Vault
) -> _NewVersion:
    own = len(register.entries) - len(before.register.entries[record.entries :])
    return _plan_version(replace(record, entries=own), before, register, uow, vault)


def _plan_version(
    record: CaseRegister, before: CaseSecrets, register: Register, uow: UnitOfWork, vault: Vault
) -> _NewVersion:
    """Return the version that follows ``record``. Its register is as opening it will give it."""
    case, version, text = record.id, record.version + 1, dump_register(register)
    incidents = sorted(set(_open_linked_incidents(record, vault).values()))
    register = replace(load_register(text), linked_incidents=tuple(incidents))
    saved = replace(
        record,
        version=version,
        object=register_object(case, version, before.salt, text),
        earlier_objects=(*(record.earlier_objects or ()), record.object) if record.version else (),
        relatives=own_part(record, register).relatives,
    )
    readers = list_readers(case, uow)
    labeller = labels.open_labels(record, vault)
    may_take_away = not only_adds_people(before.register, register, labeller, readers)
    return _NewVersion(_making_way(saved, register, vault), before, register, may_take_away)


def list_readers(case: str, uow: UnitOfWork) -> list[Audience]:
    """Return those who have a live copy in a case."""
    audiences = uow.tally(Edition, ("audience",), case=case, state=LIVE)
    return [Audience.parse(audience) for (audience,) in audiences]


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
    version: _NewVersion, actor: Actor, uow: UnitOfWork, vault: Vault, ahead: ReadAhead | None
) -> None:
    record, before, register = version.record, version.before.register, version.register
    case, person = record.id, actor.id
    text = dump_register(register)
    vault.seal(record.object, context(case, record.version), [text.encode()], actor)
    uow.save(record)
    announce_people(record, register, uow)
    uow.emit("register.changed", case=case, aggregate=case, body={"version": record.version})
    announce_unsearched(case, record.version, uow)
    for box in _relabel_boxes(case, before, register, uow):
        uow.save(box)
    relabelled = _relabel_given_marks(case, before, register, uow)

    at_stake = list_documents_with_copies(case, uow) if version.may_take_away else set()
    reconcile_change(
        case, relabelled, uow, vault, record.changed_at, held_to_register=at_stake, ahead=ahead
    )
    vault.log(
        LogEntry(
            f"{record.object}.changed.{hashlib.sha256(person.encode()).hexdigest()[:8]}",
            "register-changed",
            case,
            {"by": person, "version": record.version},
        )
    )
    _log_names(record, before, register, vault)


def _relabel_given_marks(case: str, before: Register, after: Register, uow: UnitOfWork) -> set[str]:
    """Let the marks that an officer gave an entry's label follow it. Return their documents.

    No search can tell whose such words are, so this needs the register as it was.
    """
    moved = list_moved_labels(before, after)
    documents = set()
    for mark in uow.find(Proposal, case=case, label=tuple(moved)) if moved else ():
        if is_given(mark.detector, mark.entry):
            label = moved[mark.label] or labels.REMOVED
            uow.save(replace(mark, label=label, entry=mark.entry and label))
            documents.add(mark.document)
    return documents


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
    register = limit_given_names(register, before)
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


def open_surviving_register(record: CaseRegister, vault: Vault, actor: Actor) -> CaseSecrets | None:
    """Return a case's opened register, or None if the case was destroyed."""
    with ignore_destroyed_key():
        return open_register(record, vault, actor)
    return None


def announce_people(record: CaseRegister, register: Register, uow: UnitOfWork) -> None:
    """Tell intake the labels of the people on a case's own register."""
    entries = own_part(record, register).entries
    people = [entry for entry in entries if entry.kind is EntryKind.PERSON]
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
