"""Marked words in what partners sign, and the second reader who passes a false alarm."""

from collections.abc import Collection, Sequence
from dataclasses import dataclass, replace

from services.intake.domain.decision.decisions import (
    Decision,
    DecisionState,
    DecisionVersion,
    Signature,
    SignatureState,
    texts_of,
    version_id,
)
from services.intake.domain.decision.signed_texts import TextMarks
from services.intake.handlers.deadlines import open_case_record
from services.intake.handlers.desk import Desk, service_actor
from services.intake.handlers.text_checks import select_for_second_reader
from services.intake.notices import send_notice
from services.intake.people.handlers import directory
from services.intake.review.handlers.decision.completing import reason_of
from services.intake.review.handlers.decision.decisions import (
    content_of,
    current_decision,
    current_version,
    to_check,
)
from services.intake.review.handlers.decision.held_names import (
    find_held_texts,
    list_writers,
    pass_held_words,
    read_held_text,
)
from services.intake.review.handlers.decision.signing import reasons_to_check
from services.intake.review.handlers.seats import last_signatures, signatures_on
from shared.contracts.envelope import Event
from shared.contracts.marks import Mark
from shared.domain.access.policy import Role
from shared.domain.copies.audience import AudienceKind
from shared.domain.errors import Conflict, Invalid, Refused
from shared.domain.ids import new_id
from shared.ports.unit_of_work import UnitOfWork
from shared.ports.vault import Actor, LogEntry


@dataclass(frozen=True, slots=True)
class Doubt:
    """Marked words that a second reader may pass, in a decision, a dissent or other typed text."""

    text: str
    mark: Mark
    before: str
    words: str
    after: str
    audience: str = AudienceKind.PANEL.value

    @property
    def id(self) -> str:
        """What a second reader names to pass them."""
        return f"{self.text}:{self.mark}"


def on_text_checked(event: Event, uow: UnitOfWork) -> None:
    """``decision.marked`` or ``decision.cleared``: the last answer on a text counts."""
    body = event.body
    dissents = uow.find(Signature, id=body["decision"])
    key = dissents[0].id if dissents else version_id(body["decision"], body["version"])
    heard = TextMarks(key, event.case, tuple(body.get("marks", ())), event.sequence)
    known = uow.find(TextMarks, id=key)
    if known and known[0].sequence > heard.sequence:
        return
    (uow.save if known else uow.add)(heard)
    decision = uow.get(Decision, dissents[0].decision if dissents else body["decision"])
    if decision.version != body["version"] or not (heard.marks or (known and known[0].marks)):
        return
    if decision.state is DecisionState.COMPLETE:
        places = sum(map(len, marks_on(decision, uow).values()))
        uow.save(replace(decision, blocked_places=places))
    elif not heard.marks and (not dissents or key in find_dissents(decision, uow)):
        # Of two passes in a row, the answer to the first has blocked the text again.
        _await_answer(decision, dissents[0] if dissents else None, uow)


def _await_answer(decision: Decision, dissent: Signature | None, uow: UnitOfWork) -> None:
    """Let a blocked text be cleared by redaction's next answer."""
    if dissent is None and decision.state is DecisionState.BLOCKED:
        decision = replace(decision, state=DecisionState.CHECKING, blocked_places=0)
    if dissent and dissent.state is SignatureState.BLOCKED:
        uow.save(replace(dissent, state=SignatureState.CHECKING))
    uow.save(decision)  # an edit or a signature at the same time is told to try again


def marks_on(decision: Decision, uow: UnitOfWork) -> dict[str, list[Mark]]:
    """The marks on the current version and on each seat's last dissent, by the id of either."""
    texts = [version_id(decision.id, decision.version), *find_dissents(decision, uow)]
    found = uow.find(TextMarks, id=texts)
    return {one.id: [Mark.parse(mark) for mark in one.marks] for one in found if one.marks}


def find_dissents(decision: Decision, uow: UnitOfWork) -> dict[str, Signature]:
    """Return, by id, the standing signatures that dissent from a decision."""
    last = last_signatures(signatures_on(decision, uow))
    return {signature.id: signature for signature in last.values() if signature.dissents}


def has_doubts(case: str, uow: UnitOfWork) -> bool:
    """Whether a second reader could pass anything now."""
    decision = current_decision(case, uow)
    marks = marks_on(decision, uow).values() if decision and not decision.receipt else ()
    return any(one.passable for some in marks for one in some) or bool(find_held_texts(case, uow))


def doubts_of(case: str, *, by: str, uow: UnitOfWork, desk: Desk) -> list[Doubt]:
    """What a second reader may pass now; opening the texts is on the log."""
    decision, doubts = current_decision(case, uow), []
    for key, held in find_held_texts(case, uow).items():
        text, marks = read_held_text(key, held, by, desk), select_for_second_reader(held.found)
        doubts += [Doubt(key, one, *one.in_context(text), held.audience) for one in marks]
    if decision is None or decision.receipt:
        return doubts
    dissents = find_dissents(decision, uow)
    for key, marks in marks_on(decision, uow).items():
        passable = [one for one in marks if one.passable]
        if not passable:
            continue
        if key in dissents:
            texts = {"reason": reason_of(dissents[key], Actor(by, "second-reading"), desk)}
        else:
            version = current_version(decision, uow)
            texts = texts_of(content_of(version, by=by, purpose="second-reading", desk=desk))
        doubts += [Doubt(key, one, *one.in_context(texts[one.field])) for one in passable]
    return doubts


def ask_second_reader(case: str, *, by: str, uow: UnitOfWork, desk: Desk) -> None:
    """Tell the case's redaction approvers; raises Conflict ``nothing-to-pass``, ``no-approver``."""
    open_case_record(case, uow)
    decision = current_decision(case, uow)
    if decision is None or not has_doubts(case, uow):
        raise Conflict(
            "nothing-to-pass", "There are no highlighted words for a second reader to check."
        )
    approvers = directory.members_of(case, uow=uow, role=Role.REDACTION_APPROVER)
    if all(one.person == by for one in approvers):
        raise Conflict(
            "no-approver", "The manager must first add another second reader to this case."
        )
    facts = {"actor": by, "decision": decision.id}
    desk.vault.log(LogEntry(new_id("fact"), "second-reader-asked", case, facts))
    send_notice("words-to-read", case, decision.id, uow, roles=(Role.REDACTION_APPROVER,))


def pass_words(case: str, chosen: Collection[str], *, by: str, uow: UnitOfWork, desk: Desk) -> None:
    """Put on the log that these doubts identify nobody, and have their texts checked again.

    Raises Invalid ``words-unchosen``; Conflict ``decision-changed`` for what is no doubt now, as a
    value of the register never is; Refused ``own-words`` for somebody who wrote the text.
    """
    open_case_record(case, uow)
    if not chosen:
        raise Invalid("words-unchosen", "Select the words that do not identify anybody.")
    doubts = [one for one in doubts_of(case, by=by, uow=uow, desk=desk) if one.id in chosen]
    decision = current_decision(case, uow)
    if len(doubts) < len(set(chosen)):
        raise Conflict("decision-changed", "Someone has changed the text. Read it again.")
    dissents, held = find_dissents(decision, uow) if decision else {}, find_held_texts(case, uow)
    texts = sorted({one.text for one in doubts})
    authors = [one.made_by for one in uow.find(DecisionVersion, case=case)]
    writers = {key: list_writers(one, uow, desk) for key, one in held.items()}
    writers |= {key: [one.person] for key, one in dissents.items()}
    if any(by in writers.get(key, authors) for key in texts):
        raise Refused("own-words", "You wrote this text. Another second reader must read it.")
    for key in texts:
        marks = [str(one.mark) for one in doubts if one.text == key]
        if key in held:
            pass_held_words(held[key], marks, by, uow, desk)
        elif decision:
            _pass(decision, dissents.get(key), marks, by, uow, desk)


def _pass(
    decision: Decision,
    dissent: Signature | None,
    marks: Sequence[str],
    by: str,
    uow: UnitOfWork,
    desk: Desk,
) -> None:
    text = describe_check(decision, dissent, uow, desk)
    facts = {"actor": by, "marks": ",".join(marks), **text}
    desk.vault.log(LogEntry(new_id("fact"), "decision-words-passed", decision.case, facts))
    head = uow.get(Decision, decision.id)
    kept = uow.get(TextMarks, dissent.id if dissent else version_id(head.id, head.version))
    if head.state is not DecisionState.COMPLETE:  # whose count follows redaction's answer
        uow.save(replace(kept, marks=tuple(one for one in kept.marks if one not in marks)))
    _await_answer(head, dissent, uow)
    body = {**text, "person": by, "marks": list(marks)}
    uow.emit("decision.passed", case=decision.case, aggregate=str(text["decision"]), body=body)


def describe_check(
    decision: Decision, dissent: Signature | None, uow: UnitOfWork, desk: Desk
) -> dict[str, str | int]:
    """Return the event's body that has a decision's words checked, or a dissent's reasons."""
    if dissent is None:
        return to_check(decision, uow)
    return reasons_to_check(dissent, reason_of(dissent, service_actor("check-decision"), desk))
