"""What holds a case. Sharing, publishing and destroying all ask ``list_holds``.

Holds are derived from the records that stand, and never kept. Storage alone has a copy, of those
on the family and of open requests, because it decides in a transaction of its own.
"""

from collections.abc import Sequence
from datetime import datetime
from enum import Enum, auto

from services.intake.domain.case_records import TAKEN_BACK, CaseRecord
from services.intake.domain.cases import Case
from services.intake.domain.deadlines.clocks import is_over
from services.intake.domain.deadlines.facts import (
    INFORMATION_REQUEST_FACTS,
    ClockFact,
    FactKind,
    drop_taken_back,
)
from services.intake.domain.deadlines.history import CaseStep, was_done
from services.intake.domain.deadlines.information_clocks import reckon_requests
from services.intake.domain.documents.accepted import EditionNote, EditionState, OwnDocument
from services.intake.domain.publication import Publication
from services.intake.domain.start.earlier_steps import CONFIRMATION
from services.intake.handlers.calling_off import call_off
from services.intake.handlers.case_records import Recording, holding, unanswered, values_of
from services.intake.handlers.deadlines import timeline
from services.intake.handlers.desk import Desk
from services.intake.people.records import CaseMembership
from shared.domain.access.policy import Role
from shared.domain.calendar import in_words, local_date
from shared.domain.copies.audience import Audience, AudienceKind
from shared.domain.document_names import REQUEST_ANSWER
from shared.domain.errors import Conflict
from shared.ports.case_holds import CaseHold, HoldCode
from shared.ports.unit_of_work import UnitOfWork
from shared.records.restore_holds import HoldKind, find_held, is_destruction_held

PROCEEDINGS, CONCLUDED = "proceedings", "concluded"
FAMILY, PUBLICATION, BOTH, NOTHING = "family", "publication", "both", "nothing"
"""What proceedings hold back. Whichever it is, they hold destruction until they have concluded."""
PROCEEDINGS_TYPES = {
    "criminal": "Criminal investigation or trial",
    "inquest": "Inquest",
    "family-court": "Family court",
    "other": "Another investigation or review",
}
NOT_TOLD, MAY_BE_TOLD = "family-not-told", "family-may-be-told"
TAKEDOWN = "takedown"
IDENTIFIES = "somebody-can-be-identified"

_RESTORED = (
    "Lockgate was restored from a backup, so publication is paused. The manager checks what can "
    "reopen, from Today."
)
_HOLDS_UNCONFIRMED = (
    "Lockgate was restored from a backup, and may have forgotten a legal hold. Nothing can be "
    "destroyed until the manager has answered everything for this case under Check what can "
    "reopen, from Today."
)
_UNCONFIRMED = (
    "The decision to review was taken outside Lockgate. A safeguarding partner must confirm it "
    "first, from the case's page."
)
_TAKEN_BACK = (
    "The decision to review was taken back. The partners must first sign a decision to commission "
    "a review."
)
_TAKEN_DOWN = (
    "One of the documents was taken down from the public page because somebody could be "
    "identified. Upload a revised version, or have it left out."
)
_REQUEST_OPEN = (
    "A subject access or freedom of information request is open. Nothing can be destroyed until "
    "the manager has closed it."
)
_LIFTED_UNDER_PROCEEDINGS = "The manager lifts the hold under Parallel proceedings."
_RUNNING = (FactKind.SIN_SENT, FactKind.LCSPR_DECIDED, FactKind.NATIONAL_REVIEW)


class Act(Enum):
    """What a hold can stop."""

    SHARE_WITH_FAMILY = auto()
    ANSWER_SUBJECT_ACCESS = auto()
    PUBLISH = auto()
    DESTROY = auto()


def list_holds(
    case: str, act: Act, uow: UnitOfWork, *, audience: str = "", desk: Desk | None = None
) -> list[CaseHold]:
    """Return what stands in the way of an act on this case now.

    Sharing is with the relative whose ``audience`` is given, or else with the family as a whole.
    Destruction needs a ``desk``, because whether proceedings have concluded is sealed.
    """
    match act:
        case Act.SHARE_WITH_FAMILY:
            return _hold_by_proceedings(case, FAMILY, uow) + _hold_untold(case, audience, uow)
        case Act.ANSWER_SUBJECT_ACCESS:
            # The answer has a deadline in law, which a wish to tell him later does not move.
            return _hold_by_proceedings(case, FAMILY, uow)
        case Act.PUBLISH:
            return _hold_publication(case, uow)
        case Act.DESTROY:
            if desk is None:
                raise ValueError("What holds a destruction cannot be said without a desk.")
            holds = _hold_until_concluded(case, uow, desk) + _hold_by_review(case, uow)
            if _has_open_request(case, uow, desk):
                holds.append(_make_hold(HoldCode.INFORMATION_REQUEST, _REQUEST_OPEN))
            if is_destruction_held(case, uow):
                holds.append(_make_hold(HoldCode.RESTORED, _HOLDS_UNCONFIRMED))
            return holds


def list_holding_records(case: str, uow: UnitOfWork) -> list[CaseRecord]:
    """Return the records from which holds come: proceedings, and who is not told yet.

    Proceedings that have concluded are among them, because that answer is sealed.
    """
    return holding(PROCEEDINGS, case, uow) + list_not_told(case, uow)


def list_not_told(case: str, uow: UnitOfWork, audience: str | None = None) -> list[CaseRecord]:
    """Return the reasons for not telling that were not lifted; all, or those on one audience."""
    records = unanswered(NOT_TOLD, MAY_BE_TOLD, case, uow)
    if audience is None or not records:
        return records
    # Ended memberships count, or a new link for the same relative would be a way round.
    people = {member.person for member in uow.find(CaseMembership, case=case, audience=audience)}
    return [record for record in records if not record.about or record.about in people]


def _hold_by_proceedings(case: str, what: str, uow: UnitOfWork) -> list[CaseHold]:
    held = "anything new for the family" if what == FAMILY else "publication"
    words = f"Parallel proceedings hold back {held}. {_LIFTED_UNDER_PROCEEDINGS}"
    records = holding(PROCEEDINGS, case, uow, outcome=(what, BOTH))
    return [CaseHold(record.id, HoldCode.PROCEEDINGS, words) for record in records]


def _hold_untold(case: str, audience: str, uow: UnitOfWork) -> list[CaseHold]:
    holds = []
    for record in list_not_told(case, uow, audience or AudienceKind.FAMILY):
        who = Audience.parse(audience).called if record.about else "The family"
        words = (
            f"{who} is not to be told yet, so nothing new reaches them but an answer to subject "
            "access. The manager lifts the hold under Tell the family."
        )
        holds.append(CaseHold(record.id, HoldCode.NOT_TOLD, words))
    return holds


def _hold_publication(case: str, uow: UnitOfWork) -> list[CaseHold]:
    holds = []
    if find_held(HoldKind.PUBLICATION, uow, case=case):
        holds.append(_make_hold(HoldCode.RESTORED, _RESTORED))
    holds += _hold_by_proceedings(case, PUBLICATION, uow)
    if _is_plan_without_decision(case, uow):
        holds.append(_make_hold(HoldCode.UNDECIDED, _TAKEN_BACK))
    elif find_unconfirmed_decision(case, uow):
        holds.append(_make_hold(HoldCode.UNDECIDED, _UNCONFIRMED))
    return holds


def _hold_until_concluded(case: str, uow: UnitOfWork, desk: Desk) -> list[CaseHold]:
    holds, records = [], holding(PROCEEDINGS, case, uow)
    for record, values in zip(records, values_of(records, desk), strict=True):
        if values["status"] == CONCLUDED:
            continue
        words = (
            f"{PROCEEDINGS_TYPES[values['type']]}: these proceedings have not ended. They were "
            f"last recorded on {in_words(local_date(record.recorded_at))}."
        )
        holds.append(CaseHold(record.id, HoldCode.PROCEEDINGS, words))
    return holds


def _has_open_request(case: str, uow: UnitOfWork, desk: Desk) -> bool:
    facts = uow.find(ClockFact, case=case)
    clocks = reckon_requests(facts, desk.today(), desk.calendar(uow), desk.uk_wide)
    return any(not clock.stopped_on for clock in clocks)


def _hold_by_review(case: str, uow: UnitOfWork) -> list[CaseHold]:
    holds, times = [], timeline(case, uow)
    # A review is not finished if publication is planned again, after a takedown or a refusal.
    decided = times.last((FactKind.NOT_PUBLISHED, FactKind.PUBLICATION_PLANNED))
    stays_unpublished = decided is not None and decided.kind is FactKind.NOT_PUBLISHED
    is_finished = stays_unpublished or not times.awaits_publication()
    if not is_over(times) and not is_finished:
        if times.first(_RUNNING):
            words = "The review is still running: it is not finished, and the case is not closed."
            holds.append(_make_hold(HoldCode.REVIEW_RUNNING, words))
        else:
            holds.append(_make_hold(HoldCode.CASE_OPEN, "The case is still open."))
    for publication in uow.find(Publication, id=case, down_at=None):
        words = (
            "The review is published, and the law keeps it public until at least "
            f"{in_words(publication.keep_until)}. Destroying the case takes it down, and the "
            "national bodies are told."
        )
        holds.append(_make_hold(HoldCode.PUBLIC, words))
    return holds


def _make_hold(code: HoldCode, words: str) -> CaseHold:
    """Return a hold that comes from no record. A case has at most one with each code."""
    return CaseHold(code.value, code, words)


def find_hold(
    case: str,
    audience: str,
    uow: UnitOfWork,
    editions: Sequence[str] = (),
    *,
    answers_request: bool = False,
) -> str:
    """Why these editions, or any, may not go to an audience now, and what to do; else empty.

    The words are for staff. A letter that answers a request may go to the public by itself under
    any hold, so that the request can be refused in time.
    """
    kind = audience.partition(":")[0]
    if kind == AudienceKind.FAMILY:
        act = Act.ANSWER_SUBJECT_ACCESS if answers_request else Act.SHARE_WITH_FAMILY
    elif kind != AudienceKind.PUBLIC or _are_answer_letters(editions, uow):
        return ""
    elif editions and holding(TAKEDOWN, case, uow, about=editions, outcome=IDENTIFIES):
        return _TAKEN_DOWN
    else:
        act = Act.PUBLISH
    holds = list_holds(case, act, uow, audience=audience)
    return holds[0].words if holds else ""


def require_no_relative_loses(document: str, uow: UnitOfWork) -> None:
    """Raise Conflict ``copy-held`` if a new version would take an own paper from a held relative.

    A replaced version closes at once, since nothing checks it against the register any more. The
    new one could not reach him, and a document that vanishes tells him that something is afoot.
    """
    paper = uow.get(OwnDocument, document)
    act = Act.ANSWER_SUBJECT_ACCESS if paper.purpose == REQUEST_ANSWER else Act.SHARE_WITH_FAMILY
    members = uow.find(CaseMembership, case=paper.case, role=Role.FAMILY.value, revoked_at=None)
    relatives = tuple({member.audience for member in members})
    copies = uow.find(EditionNote, document=document, audience=relatives, state=EditionState.PROVED)
    for copy in copies:
        holds = list_holds(paper.case, act, uow, audience=copy.audience)
        # A copy that was approved during the hold only waits, so he never had it.
        if holds and copy.told_at <= _find_held_since(holds, paper.case, uow):
            raise Conflict(
                "copy-held",
                f"{Audience.parse(copy.audience).called} would lose the version that was approved "
                "for them, and a hold keeps the new one from them. Send it once the manager has "
                "lifted the hold. If it cannot wait, the manager must first withdraw the earlier "
                "version, which they may notice",
            )


def _find_held_since(holds: Sequence[CaseHold], case: str, uow: UnitOfWork) -> datetime:
    """Return a time since which these holds have certainly stood without a break."""
    records = uow.find(CaseRecord, id=[hold.id for hold in holds])
    first = min(record.recorded_at for record in records)
    # Taking back a lifting restores an old hold, and he got what was approved meanwhile.
    return max([first, *(record.recorded_at for record in holding(TAKEN_BACK, case, uow))])


def describe_family_holds(case: str, uow: UnitOfWork) -> list[str]:
    """Return a sentence for each hold on what any relative gets."""
    if not list_holding_records(case, uow):
        return []
    members = uow.find(CaseMembership, case=case, role=Role.FAMILY.value)
    sentences = [
        hold.words
        for audience in sorted({"", *(member.audience for member in members)})
        for hold in list_holds(case, Act.SHARE_WITH_FAMILY, uow, audience=audience)
    ]
    return list(dict.fromkeys(sentences))


def announce_holds(at: Recording) -> None:
    """Bring what follows from holds into line with the records that stand. Safe to repeat.

    It sends nothing. A copy for the NSPCC that was held is sent by ``send_held_copies``.
    """
    announce_family_holds(at.case, at.uow)
    announce_request_hold(at)
    for publication in at.uow.find(Publication, id=at.case):
        if list_holds(at.case, Act.PUBLISH, at.uow):
            call_off(publication.edition, at)


def announce_family_holds(case: str, uow: UnitOfWork) -> None:
    """Tell storage which relatives' releases nothing new may join."""
    uow.save(uow.get(Case, case))  # Of two changes at once, one must come again and see the other.
    not_told = {record.about for record in list_not_told(case, uow)}
    body: dict[str, bool | list[str]] = {"held": bool(_hold_by_proceedings(case, FAMILY, uow))}
    if not_told:
        body |= {"nobody_told": "" in not_told, "not_told": sorted(not_told - {""})}
    # Each of the two says all that holds now. They share an aggregate, so the newest counts.
    event = "family.not-told" if not_told else "family-hold.changed"
    uow.emit(event, case=case, aggregate=f"{case}.family-hold", body=body)


def announce_request_hold(at: Recording) -> None:
    """Tell storage whether a request for information is open, if the case ever had one."""
    facts = at.uow.find(ClockFact, case=at.case)
    if not any(fact.kind in INFORMATION_REQUEST_FACTS for fact in facts):
        return
    body = {"held": _has_open_request(at.case, at.uow, at.desk)}
    aggregate = f"{at.case}.request-hold"
    at.uow.emit("request-hold.changed", case=at.case, aggregate=aggregate, body=body)


def _is_plan_without_decision(case: str, uow: UnitOfWork) -> bool:
    """Return whether publication was planned on a decision that has since been taken back."""
    facts = uow.find(ClockFact, case=case)
    standing = {fact.kind for fact in drop_taken_back(facts)}
    taken_back = {fact.kind for fact in facts} - standing
    return FactKind.PUBLICATION_PLANNED in standing and FactKind.LCSPR_DECIDED in taken_back


def find_unconfirmed_decision(case: str, uow: UnitOfWork) -> ClockFact | None:
    """The decision to review, while only a manager's word says that the partners took it."""
    facts = (one for one in timeline(case, uow).holding if one.kind is FactKind.LCSPR_DECIDED)
    fact = next((one for one in facts if one.is_from_elsewhere), None)
    return None if fact and holding(CONFIRMATION, case, uow, about=fact.id) else fact


def _is_confirmation_awaited(case: str, uow: UnitOfWork) -> bool:
    """Return whether pages should ask for it. A review that was finished elsewhere needs none."""
    is_finished = was_done(CaseStep.REVIEW_FINISHED, timeline(case, uow))
    return not is_finished and find_unconfirmed_decision(case, uow) is not None


def require_no_hold(case: str, audience: str, uow: UnitOfWork, editions: Sequence[str]) -> None:
    """Raises Conflict ``copy-held`` with the words of ``find_hold``."""
    if held := find_hold(case, audience, uow, editions):
        raise Conflict("copy-held", held)


def _are_answer_letters(editions: Sequence[str], uow: UnitOfWork) -> bool:
    documents = {one.document for one in uow.find(EditionNote, id=editions)} if editions else ()
    return bool(documents) and len(documents) == uow.count(
        OwnDocument, id=tuple(documents), purpose=REQUEST_ANSWER
    )
