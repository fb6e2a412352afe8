"""Ends of cases, and destruction by two people: each change with its entry on the log.

Destroyed is a whole case, or its source documents alone: whatever has a key set of its own. It goes
from proposed over confirmed and destroying to destroyed; nothing but a person takes the first two
steps. A hold stops one that has not yet reached the keys.
"""

from collections.abc import Collection
from dataclasses import dataclass, replace
from datetime import date

from services.storage.domain.key_sets import case_of, is_source, is_sources, sources_of
from services.storage.domain.records import (
    CaseDestruction,
    CaseEnd,
    CaseKey,
    DestructionState,
    KeyState,
    LogLeaf,
    ObjectState,
    PublicationFact,
    StoredObject,
)
from services.storage.domain.retention import (
    PUBLISHER,
    RETENTION_OVER,
    TAKE_BACK_REASONS,
    Retention,
    Rules,
    check_destruction,
    check_end,
    check_holds,
    check_second,
    describe_impossible_end,
    list_holds,
    retention_of,
)
from services.storage.sealing.request_holds import has_open_request, require_no_open_request
from services.storage.transparency.destruction_certificate import certificate
from services.storage.transparency.log import Log, read_facts
from shared.domain.calendar import in_words
from shared.domain.errors import Conflict, Invalid
from shared.domain.ids import new_id
from shared.ports.case_holds import CaseStanding, HoldCode
from shared.ports.clock import Clock
from shared.ports.unit_of_work import UnitOfWork
from shared.ports.vault import LogEntry

_S = DestructionState


@dataclass(frozen=True, slots=True)
class Answers:
    """What intake says of a case now, and the ids of the holds that a person has answered."""

    standing: CaseStanding
    answered: Collection[str]

    def list_answered(self) -> tuple[str, ...]:
        """Return the answered ids that are holds. Only those are kept and logged."""
        return tuple(hold.id for hold in self.standing.holds if hold.id in self.answered)


def standing(case: str, rules: Rules, today: date, *, uow: UnitOfWork) -> Retention:
    """How a case stands today, from what is recorded of it."""
    ends, keys = uow.find(CaseEnd, id=case), uow.find(CaseKey, id=case)
    held = bool(keys and keys[0].held)
    return retention_of(rules, ends[0].ended_on if ends else None, today, held=held)


def record_end(end: CaseEnd, today: date, *, uow: UnitOfWork, log: Log) -> None:
    """Record when and by what a case ended; a later recording replaces it, and the log keeps both.

    Raises as ``check_end`` does.
    """
    check_end(end, today)
    known = uow.find(CaseEnd, id=end.id)
    if known and (known[0].event, known[0].ended_on) == (end.event, end.ended_on):
        return
    if known:
        uow.save(replace(end, revision=known[0].revision))
    else:
        uow.add(end)
    facts = {"actor": end.recorded_by, "event": end.event, "day": end.ended_on.isoformat()}
    log.append(uow, LogEntry(new_id("end"), "case.ended", end.id, facts))


def take_back_end(case: str, reason: str, actor: str, *, uow: UnitOfWork, log: Log) -> None:
    """Take back the end that a person recorded. One that a publication had set counts again.

    Raises Invalid ``case-end-reason``, and Conflict ``case-end-fixed`` if no person recorded one.
    """
    if reason not in TAKE_BACK_REASONS:
        raise Invalid("case-end-reason", "Choose a reason from the list.")
    known = uow.find(CaseEnd, id=case)
    if not known:
        raise Conflict("case-end-fixed", "No end of this case is recorded.")
    if known[0].recorded_by == PUBLISHER:
        raise Conflict("case-end-fixed", "Lockgate published the review, which ended the case.")
    facts = {"actor": actor, "reason": reason, "day": known[0].ended_on.isoformat()}
    log.append(uow, LogEntry(new_id("end"), "case.end-taken-back", case, facts))
    published = uow.find(LogLeaf, case=case, entry_kind="case.ended", actor=PUBLISHER)
    if published:
        day = date.fromisoformat(str(read_facts(published[0])["day"]))
        uow.save(replace(known[0], event="published", ended_on=day, recorded_by=PUBLISHER))
    else:
        uow.remove(CaseEnd, case)


def propose(
    key_set: str, reason: str, actor: str, answers: Answers, rules: Rules, today: date,
    *, uow: UnitOfWork, log: Log, clock: Clock,
) -> CaseDestruction:  # fmt: skip
    """Propose to destroy a case or its source documents.

    Raises as ``check_destruction``, ``check_holds`` and ``check_sources`` do, Conflict
    ``case-end-impossible``, and ``destruction-proposed`` when there is a proposal already, or more.
    """
    _check(key_set, reason, answers, rules, today, uow)
    known = uow.find(CaseDestruction, id=key_set)
    if known and known[0].state is not _S.WITHDRAWN:
        raise Conflict("destruction-proposed", "Somebody has proposed to destroy this already.")
    made = CaseDestruction(
        key_set, new_id("destroy"), reason, actor, clock.now(), "", None, _S.PROPOSED
    )
    made = replace(made, answered=answers.list_answered())
    if known:
        uow.save(replace(made, revision=known[0].revision))
    else:
        uow.add(made)
    _log(uow, log, made, "destruction.proposed", actor)
    return made


def withdraw(case: str, proposal: str, actor: str, *, uow: UnitOfWork, log: Log) -> None:
    """Take a proposal back, or turn it down; raises as ``confirm`` does."""
    found = _proposed(uow, case, proposal)
    uow.save(replace(found, state=_S.WITHDRAWN))
    _log(uow, log, found, "destruction.withdrawn", actor)


def end_proposals(*, uow: UnitOfWork, log: Log) -> None:
    """End every waiting proposal after a restore, which tells intake itself."""
    for found in uow.find(CaseDestruction, state=_S.PROPOSED):
        uow.save(replace(found, state=_S.WITHDRAWN))
        _append_step(uow, log, found, "destruction.stopped", "storage")


def confirm(
    case: str, proposal: str, actor: str, answers: Answers, rules: Rules, today: date,
    *, uow: UnitOfWork, log: Log, clock: Clock,
) -> str:  # fmt: skip
    """Confirm a proposal as the second person; the keys of the set that is answered go next.

    Nobody can call it back. Raises as ``propose`` does, Refused ``two-people`` for the person who
    proposed it, Conflict ``destruction-changed`` when it is not this proposal that waits.
    """
    found = _proposed(uow, case, proposal)
    check_second(found.proposed_by, actor)
    _check(found.id, found.reason, answers, rules, today, uow)
    if _is_held(found, answers.standing):
        raise Conflict(
            "destruction-changed",
            "The person who proposed this has not answered every hold that the case has now. Turn "
            "the proposal down, and have it made again.",
        )
    confirmed = replace(found, confirmed_by=actor, confirmed_at=clock.now(), state=_S.CONFIRMED)
    by_both = tuple(hold for hold in answers.list_answered() if hold in (found.answered or ()))
    confirmed = replace(confirmed, answered=by_both)
    uow.save(confirmed)
    _log(uow, log, confirmed, "destruction.confirmed", actor)
    return found.id


def find_obstacle(
    proposal: CaseDestruction, now: CaseStanding, rules: Rules, today: date, *, uow: UnitOfWork
) -> str:
    """Return why nobody can confirm a waiting proposal now, whatever she answers; else nothing."""
    answers = Answers(now, proposal.answered or ())
    try:
        _check(proposal.id, proposal.reason, answers, rules, today, uow)
    except Conflict as refusal:
        if refusal.code == "holds-unanswered":
            return (
                "A hold was recorded or changed after this was proposed. If the records must "
                "still go, it must be proposed again, with an answer to that hold."
            )
        return refusal.message
    return ""


def stop(case: str, *, uow: UnitOfWork, log: Log) -> None:
    """A hold came before the keys went: a confirmed destruction ends, and must begin anew."""
    for found in uow.find(CaseDestruction, id=_sets(case), state=_S.CONFIRMED):
        if uow.get(CaseKey, case).held or has_open_request(case, uow):
            uow.save(replace(found, state=_S.WITHDRAWN))
            _log(uow, log, found, "destruction.stopped", "storage")


def stop_if_held(key_set: str, now: CaseStanding, *, uow: UnitOfWork, log: Log) -> bool:
    """Stop a confirmed destruction under a hold that its two people have not answered."""
    for found in uow.find(CaseDestruction, id=key_set, state=_S.CONFIRMED):
        if _is_held(found, now) and uow.get(CaseKey, key_set).state is KeyState.ACTIVE:
            uow.save(replace(found, state=_S.WITHDRAWN))
            _log(uow, log, found, "destruction.stopped", "storage")
            return True
    return False


def _is_held(destruction: CaseDestruction, now: CaseStanding) -> bool:
    holds = list_holds(now, sources=is_sources(destruction.id))
    try:
        check_holds(destruction.reason, holds, destruction.answered or ())
    except Conflict:
        return True
    return False


def awaits_takedown(key_set: str, now: CaseStanding) -> bool:
    """Return whether the national bodies are still to be told. The notices need the case's keys."""
    is_public = now.has_hold(HoldCode.PUBLIC)
    return not is_sources(key_set) and (is_public or now.has_unsent_takedown)


def settle(key_set: str, *, uow: UnitOfWork, log: Log) -> None:
    """Bring a confirmed destruction in line with its keys, and certify it once they are gone."""
    found = uow.get(CaseDestruction, key_set)
    case, key = case_of(key_set), uow.get(CaseKey, key_set).state
    if found.state not in {_S.CONFIRMED, _S.DESTROYING} or key is KeyState.ACTIVE:
        return
    if key is KeyState.DESTROYED:
        signed, digest = certificate(found, uow=uow, log=log)
        uow.save(replace(found, state=_S.DESTROYED, certificate=signed))
        facts = {"actor": found.confirmed_by, "proposal": found.proposal, "sha256": digest}
        log.append(uow, LogEntry(f"certified:{key_set}", "destruction.certified", case, facts))
    elif found.state is not _S.DESTROYING:
        uow.save(replace(found, state=_S.DESTROYING))


def unfinished(*, uow: UnitOfWork) -> list[CaseDestruction]:
    """Every destruction that two people want and that is not done."""
    return uow.find(CaseDestruction, state=(_S.CONFIRMED, _S.DESTROYING))


def check_sources(case: str, uow: UnitOfWork) -> None:
    """Raise unless every source document of a case is sealed under keys of its own.

    Raises Conflict ``sources-none`` when there is none, and ``sources-sealed-together`` for those
    that an older version sealed under the case's keys.
    """
    if not uow.find(CaseKey, id=sources_of(case)):
        raise Conflict("sources-none", "There are no source documents that could be destroyed.")
    own = uow.get(CaseKey, case)
    sharing = uow.find(
        StoredObject, case=case, key_id=[own.key_id, *own.previous], state=ObjectState.STORED
    )
    if any(is_source(one.kind, one.document) for one in sharing):
        raise Conflict(
            "sources-sealed-together",
            "Some source documents share their keys with the case. Ask the administrator to "
            "encrypt the case again on the Keys page, then try again.",
        )


def _check(
    key_set: str, reason: str, answers: Answers, rules: Rules, today: date, uow: UnitOfWork
) -> None:
    case, sources = case_of(key_set), is_sources(key_set)
    uow.get(CaseKey, case)
    require_no_open_request(case, uow)
    check_destruction(reason, standing(case, rules, today, uow=uow), sources=sources)
    for end in uow.find(CaseEnd, id=case):
        if impossible := describe_impossible_end(end, answers.standing):
            raise Conflict("case-end-impossible", impossible, see=f"/cases/{case}/record")
    if sources:
        check_sources(case, uow)
    if reason == RETENTION_OVER:  # sources too: a changed register is checked against the report's
        for one in uow.find(PublicationFact, id=case):
            if today < one.keep_until:
                until = in_words(one.keep_until)
                raise Conflict("retention-not-over", f"The review must stay public until {until}.")
    check_holds(reason, list_holds(answers.standing, sources=sources), answers.answered)


def _sets(case: str) -> list[str]:
    return [case, sources_of(case)]


def _proposed(uow: UnitOfWork, case: str, proposal: str) -> CaseDestruction:
    found = uow.find(CaseDestruction, id=_sets(case))
    if not found:
        raise Invalid("destruction-missing", "Nobody has proposed to destroy this case.")
    for one in found:
        if one.state is _S.PROPOSED and one.proposal == proposal:
            return one
    raise Conflict(
        "destruction-changed", "This proposal is no longer waiting for an answer. Reload the page."
    )


def _log(uow: UnitOfWork, log: Log, one: CaseDestruction, kind: str, actor: str) -> None:
    """Put a step on the log, and tell intake, which asks for the second person."""
    _append_step(uow, log, one, kind, actor)
    case, part = case_of(one.id), "sources" if is_sources(one.id) else "case"
    state = kind.removeprefix("destruction.")
    body = {"proposal": one.proposal, "part": part, "state": state, "actor": actor}
    uow.emit("destruction.changed", case=case, aggregate=f"{case}.destruction", body=body)


def _append_step(uow: UnitOfWork, log: Log, found: CaseDestruction, kind: str, actor: str) -> None:
    facts = {"actor": actor, "proposal": found.proposal, "reason": found.reason}
    if is_sources(found.id):
        facts["part"] = "sources"
    if found.answered:
        facts["answered"] = ",".join(found.answered)
    log.append(uow, LogEntry(new_id("log"), kind, case_of(found.id), facts))
