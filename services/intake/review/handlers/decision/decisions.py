"""Writing the partners' decision: every edit a version, checked for identifiers before signing."""

from dataclasses import replace
from hashlib import sha256

from services.intake.domain.deadlines.facts import WITH_THE_PANEL
from services.intake.domain.decision.decisions import (
    MAX_CORRECTION,
    Content,
    Decision,
    DecisionState,
    DecisionVersion,
    content_json,
    read_content,
    unsigned,
    version_id,
)
from services.intake.domain.decision.signed_texts import PanelCopy
from services.intake.domain.documents.accepted import OwnDocument
from services.intake.handlers.deadlines import load_facts, open_case_record
from services.intake.handlers.desk import Desk
from services.intake.review.handlers.decision.annexes import (
    check_annexes,
    current_review,
    is_approved,
)
from services.intake.review.handlers.decision.completing import complete_if_signed, draft_pack
from services.intake.review.handlers.seats import ask_to_sign, seats_of, serving, signatures_on
from services.intake.review.handlers.start.cases import sin_reference
from shared.contracts.envelope import Event
from shared.domain.copies.audience import AudienceKind
from shared.domain.document_names import RAPID_REVIEW
from shared.domain.errors import Conflict, Invalid
from shared.domain.ids import new_id
from shared.ports.unit_of_work import UnitOfWork
from shared.ports.vault import Actor, LogEntry, ObjectContext


def decision_context(version: DecisionVersion) -> ObjectContext:
    """What a version's content is bound to."""
    return ObjectContext(version.case, version.decision, version.version, "decision")


def current_decision(case: str, uow: UnitOfWork) -> Decision | None:
    """The decision being worked on or, failing that, the last completed one."""
    found = uow.find(Decision, case=case, order_by="made_at", descending=True)
    return found[0] if found else None


def save_decision(
    case: str, content: Content, *, based_on: int, by: str, uow: UnitOfWork, desk: Desk
) -> DecisionVersion:
    """Keep an edit as a new version; signatures on earlier versions no longer count.

    ``based_on`` is the version that was edited (0 for none). Raises Conflict ``decision-changed``
    when that is no longer the current one, Invalid ``annex-unknown`` for a document that is not an
    accepted one of this case, Invalid ``review-document`` for one that is not its rapid review or
    comes with a text besides, Invalid ``correction`` for one that is early, long or a new outcome.
    """
    open_case_record(case, uow)
    content = _review_first(case, content, uow)
    check_annexes(case, content.annexes, uow)
    if content.correction:
        _check_correction(case, content, uow)
    current = current_decision(case, uow)
    if current and current.state is DecisionState.COMPLETE:
        current = None
    if based_on != (current.version if current else 0):
        raise Conflict("decision-changed", "Someone has changed the decision. Read it again.")
    version = _seal_version(case, current, content, by, desk)
    _log(version, "decision-edited", by, desk)
    uow.add(version)
    _move_head(current, version, uow, is_correction=bool(content.correction))
    return version


def find_correctable(case: str, uow: UnitOfWork) -> Decision | None:
    """The last signed decision, once a pack of the case has gone to the Panel."""
    signed = uow.find(Decision, case=case, state=DecisionState.COMPLETE, order_by="made_at")
    sent = any(fact.kind in WITH_THE_PANEL for fact in load_facts(case, uow))
    return signed[-1] if signed and sent else None


def _check_correction(case: str, content: Content, uow: UnitOfWork) -> None:
    corrected = find_correctable(case, uow)
    if corrected is None:
        raise Invalid("correction", "No pack has been sent yet. Leave the correction empty.")
    if len(content.correction) > MAX_CORRECTION:
        raise Invalid("correction", f"Shorten the correction to {MAX_CORRECTION:,} characters.")
    if content.outcome is not current_version(corrected, uow).outcome:
        raise Invalid(
            "correction",
            "A correction cannot change what is decided. Leave it empty for a further decision.",
        )


def _review_first(case: str, content: Content, uow: UnitOfWork) -> Content:
    review = content.review_document
    if not review:
        return content
    known = uow.count(OwnDocument, id=review, case=case, purpose=RAPID_REVIEW)
    if not known or content.rapid_review:
        raise Invalid("review-document", "Give either this case's rapid review document or a text.")
    return replace(content, annexes=(review, *(one for one in content.annexes if one != review)))


def _seal_version(
    case: str, current: Decision | None, content: Content, by: str, desk: Desk
) -> DecisionVersion:
    data = content_json(case, content)
    digest = sha256(data).hexdigest()
    decision = current.id if current else new_id("dec")
    number = current.version + 1 if current else 1
    version = DecisionVersion(
        id=version_id(decision, number),
        decision=decision,
        case=case,
        version=number,
        # The id follows the content: a repeat after a crash lands on the same object.
        object=f"{version_id(decision, number)}.{digest[:16]}",
        content_hash=digest,
        annexes=content.annexes,
        outcome=content.outcome,
        made_by=by,
        made_at=desk.clock.now(),
        review_document=content.review_document or None,
    )
    desk.vault.seal(version.object, decision_context(version), [data], Actor(by, "write-decision"))
    return version


def _move_head(
    current: Decision | None, version: DecisionVersion, uow: UnitOfWork, *, is_correction: bool
) -> None:
    if current is None:
        uow.add(
            Decision(
                id=version.decision,
                case=version.case,
                version=version.version,
                content_hash=version.content_hash,
                state=DecisionState.DRAFT,
                made_at=version.made_at,
                is_correction=is_correction,
            )
        )
        return
    uow.save(
        replace(
            current,
            version=version.version,
            content_hash=version.content_hash,
            state=DecisionState.DRAFT,
            blocked_places=0,
            is_correction=is_correction,
        )
    )


def content_of(version: DecisionVersion, *, by: str, purpose: str, desk: Desk) -> Content:
    """Read a version's content; the opening is on the log."""
    content = desk.vault.read(version.object, decision_context(version), Actor(by, purpose))
    return read_content(content)


def prepare_decision(
    decision_id: str, version: int, *, by: str, uow: UnitOfWork, desk: Desk
) -> Decision:
    """Send the current version to be checked for identifiers; then it opens for signature.

    Raises Conflict ``decision-changed``, ``decision-not-draft`` or ``notification-unrecorded``;
    Invalid for a part that is missing and ``annex-unknown`` for an annex that was taken back.
    """
    decision = uow.get(Decision, decision_id)
    if decision.version != version:
        raise Conflict("decision-changed", "Someone has changed the decision. Read it again.")
    if decision.state not in {DecisionState.DRAFT, DecisionState.BLOCKED}:
        raise Conflict(
            "decision-not-draft", "This version was already prepared.", state=decision.state
        )
    sin_reference(decision.case, uow)
    found = uow.get(DecisionVersion, version_id(decision_id, version))
    check_annexes(found.case, found.annexes, uow)
    content_of(found, by=by, purpose="prepare-decision", desk=desk).check()
    _log(found, "decision-prepared", by, desk)
    if annexes := [annex for annex in found.annexes if annex != found.review_document]:
        body = {"annexes": annexes}
        uow.emit("annexes.chosen", case=found.case, aggregate=found.case, body=body)
    _check(decision, uow)
    return uow.get(Decision, decision_id)


def send_for_checking(
    case: str, content: Content, *, based_on: int, by: str, uow: UnitOfWork, desk: Desk
) -> bool:
    """Save and prepare a version; without a text it takes the case's rapid review document.

    What differs in nothing from the current version makes none and voids no signature. Answers
    whether anything was sent; raises as ``save_decision`` and ``prepare_decision`` do.
    """
    sin_reference(case, uow)
    if not content.rapid_review:
        others = tuple(one for one in content.annexes if one != content.review_document)
        content = replace(content, annexes=others, review_document=current_review(case, uow))
    content.check()
    digest = sha256(content_json(case, _review_first(case, content, uow))).hexdigest()
    head = current_decision(case, uow)
    if head is None or head.state is DecisionState.COMPLETE or head.content_hash != digest:
        made = save_decision(case, content, based_on=based_on, by=by, uow=uow, desk=desk)
        head = uow.get(Decision, made.decision)
    if head.state not in {DecisionState.DRAFT, DecisionState.BLOCKED}:
        return False
    prepare_decision(head.id, head.version, by=by, uow=uow, desk=desk)
    return True


def _check(decision: Decision, uow: UnitOfWork) -> None:
    uow.save(replace(decision, state=DecisionState.CHECKING, blocked_places=0, checked_fully=True))
    uow.emit(
        "decision.prepared", case=decision.case, aggregate=decision.id, body=to_check(decision, uow)
    )


def current_version(decision: Decision, uow: UnitOfWork) -> DecisionVersion:
    """The version that a decision stands at."""
    return uow.get(DecisionVersion, version_id(decision.id, decision.version))


def to_check(decision: Decision, uow: UnitOfWork) -> dict[str, str | int]:
    """What redaction needs to find the current version's text."""
    return {
        "decision": decision.id,
        "version": decision.version,
        "object": current_version(decision, uow).object,
        "content_hash": decision.content_hash,
    }


def decision_cleared(
    decision_id: str, version: int, content_hash: str, *, uow: UnitOfWork, desk: Desk
) -> None:
    """Open a checked version for signature; an older version's clearance changes nothing.

    It waits while the Panel's copy of its rapid review is not approved: partners sign what leaves.
    """
    decision = uow.get(Decision, decision_id)
    if (decision.version, decision.content_hash) != (version, content_hash):
        return
    if decision.state is not DecisionState.CHECKING:
        return
    found = uow.get(DecisionVersion, version_id(decision_id, version))
    if found.review_document and not is_approved(found.review_document, uow):
        uow.save(replace(decision, state=DecisionState.WAITING))
        return
    _log(found, "decision-opened", "intake", desk)
    uow.save(replace(decision, state=DecisionState.OPEN))
    # Signatures are there already where a version was blocked after it had opened.
    missing = {
        one.value for one in unsigned(seats_of(found.case, uow), signatures_on(decision, uow))
    }
    if not missing:
        complete_if_signed(decision_id, uow, desk)
        return
    asked = [one.person for one in serving(found.case, uow, desk) if one.seat_code in missing]
    ask_to_sign(decision, asked, uow)
    draft_pack(decision, uow, desk)


def on_document_proved(event: Event, uow: UnitOfWork) -> None:
    """``document.proved``: keep the Panel's copy, and check again a decision that waited for it."""
    body = event.body
    if body["audience"] != AudienceKind.PANEL:
        return
    copy = PanelCopy(
        body["document"], event.case, tuple(body.get("editions", ())), event.occurred_at
    )
    known = uow.find(PanelCopy, id=copy.id)
    if not known:
        uow.add(copy)
    elif known[0].told_at <= copy.told_at:
        uow.save(copy)
    # One that is being checked is asked for again too: its clearance may be passing this event.
    states = (DecisionState.WAITING, DecisionState.CHECKING)
    for decision in uow.find(Decision, case=event.case, state=states):
        if current_version(decision, uow).review_document == copy.id:
            _check(decision, uow)


def decision_blocked(
    decision_id: str, version: int, places: int, *, uow: UnitOfWork, desk: Desk
) -> None:
    """Record that identifiers were found in a version; it must be edited before signing.

    That may be after it was cleared: a name that was registered since is found then. A complete
    decision stays complete, and another must be written.
    """
    decision = uow.get(Decision, decision_id)
    unchecked = decision.state in {DecisionState.DRAFT, DecisionState.BLOCKED}
    if decision.version != version or unchecked:
        return
    found = uow.get(DecisionVersion, version_id(decision_id, version))
    _log(found, "decision-blocked", "intake", desk)
    complete = decision.state is DecisionState.COMPLETE
    state = DecisionState.COMPLETE if complete else DecisionState.BLOCKED
    uow.save(replace(decision, state=state, blocked_places=places))


def _log(version: DecisionVersion, kind: str, actor: str, desk: Desk) -> None:
    desk.vault.log(
        LogEntry(
            new_id("fact"),
            kind,
            version.case,
            {
                "actor": actor,
                "decision": version.decision,
                "version": version.version,
                "content_hash": version.content_hash,
            },
        )
    )
