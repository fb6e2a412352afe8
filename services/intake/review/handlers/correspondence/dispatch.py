"""Notices to the Panel, the Department for Education, Ofsted and the NSPCC go by email.

Intake writes and seals the words; notification sends them and says what became of each.
"""

import json
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import replace
from datetime import date, datetime
from typing import Any

from services.intake.domain.cases import Case, CaseState
from services.intake.domain.deadlines.facts import ClockFact, FactKind
from services.intake.domain.dispatch import (
    UNSENT,
    Dispatch,
    DispatchState,
    Mailing,
    detail_in_words,
    written,
)
from services.intake.domain.documents.accepted import (
    Document,
    DocumentState,
    EditionNote,
    EditionState,
)
from services.intake.domain.publication import Publication
from services.intake.handlers.calling_off import OUT_OF_DATE, call_off, close_notice
from services.intake.handlers.case_records import Recording
from services.intake.handlers.deadlines import (
    REASON,
    keep_fact,
    load_facts,
    open_case_record,
    refresh,
    take_back_fact,
    timeline,
)
from services.intake.handlers.desk import SERVICE, Desk
from services.intake.review.handlers.holds import require_no_hold
from services.intake.review.handlers.start.cases import read_cleared_reference
from shared.contracts.envelope import Event, canonical
from shared.domain.errors import Conflict
from shared.domain.ids import new_id
from shared.domain.organisations.bodies import ONLY_PRACTICE, SENDING_TAKEN_BACK, SITE, Body
from shared.ports.unit_of_work import UnitOfWork
from shared.ports.vault import Actor, LogEntry, ObjectContext, Vault

__all__ = [
    "Body",
    "Dispatch",
    "DispatchState",
    "call_off",
    "dispatch",
    "dispatches_of",
    "mailings_of",
    "on_dispatch_changed",
    "stand",
    "went_another_way",
    "words_of",
]

_PURPOSE = "dispatch"


def dispatch(
    notice: str,
    bodies: Iterable[Body],
    at: Recording,
    *,
    about: str,
    details: Mapping[str, str | date | None] | None = None,
    editions: Sequence[str] = (),
    fact: FactKind | None = None,
) -> list[Dispatch]:
    """Send a notice to each body, with these editions attached; ``fact`` once all have gone.

    Raises Invalid ``notice-detail``; Conflict ``edition-not-proved``, ``copy-held`` or
    ``case-destroyed``.
    """
    uow, desk, to = at.uow, at.desk, list(dict.fromkeys(bodies))
    case = open_case_record(at.case, uow)
    _require_may_go(editions, at.case, to, uow)
    given = {name: str(value or "") for name, value in (details or {}).items()}
    subject, text = _written(notice, given, case, at)
    words = canonical({"subject": subject, "text": text, "details": given})
    mailing = new_id("ntc")
    context = ObjectContext(at.case, mailing, 1, "notice")
    desk.vault.seal(mailing, context, [words], Actor(at.by, "send-notice"))
    sealed, now = desk.vault.seal_value(at.case, _PURPOSE, words), desk.clock.now()
    shared = (at.case, mailing, about, notice)
    made = [
        Dispatch(
            f"{mailing}-{body}", *shared, body, sealed, tuple(editions), fact or "", now, at.by
        )
        for body in to
    ]
    for one in made:
        uow.add(one)
        sent = {"dispatch": one.id, "to": one.body.value, "object": mailing}
        sent_with = {**sent, "editions": list(editions)}
        uow.emit("dispatch.requested", case=at.case, aggregate=one.id, body=sent_with)
    facts = {"actor": at.by, "notice": notice, "about": about, "to": ",".join(to)}
    desk.vault.log(LogEntry(f"{mailing}.written", "notice-written", at.case, facts))
    return made


def _require_may_go(
    editions: Sequence[str], case: str, to: Sequence[Body], uow: UnitOfWork
) -> None:
    if not all(stand(editions, case, body, uow) for body in to):
        raise Conflict("edition-not-proved", "Only an approved and checked copy can be sent.")
    for body in to if editions else ():
        require_no_hold(case, "PUBLIC" if body is Body.NSPCC else "PANEL", uow, editions)


def _written(notice: str, details: Mapping[str, str], case: Case, at: Recording) -> tuple[str, str]:
    times, partnership = timeline(case.id, at.uow), at.desk.partnership
    references = {
        "Our reference": case.reference,
        "Serious incident notification": read_cleared_reference(case.id, at.uow, at.desk),
    }
    national = times.fact(FactKind.NATIONAL_REVIEW)
    sender = partnership.panel if national else partnership.name or "the safeguarding partners"
    return written(notice, details, sender=sender, references=references)


def stand(editions: Sequence[str], case: str, body: Body, uow: UnitOfWork) -> bool:
    """Whether all are proved for this body, and no document was taken back or replaced."""
    if not editions:
        return True
    notes = uow.find(
        EditionNote, id=editions, case=case, audience=body.audiences, state=EditionState.PROVED
    )
    documents = {one.document for one in notes}
    accepted = uow.count(Document, id=tuple(documents), state=DocumentState.ACCEPTED)
    return len(notes) == len(editions) and accepted == len(documents)


def dispatches_of(about: str, uow: UnitOfWork) -> list[Dispatch]:
    """Where each notice about something stands, oldest first."""
    return uow.find(Dispatch, about=about, order_by="created_at")


def words_of(dispatches: Sequence[Dispatch], desk: Desk) -> list[dict[str, Any]]:
    """``subject``, ``text`` and ``details`` of notices of one case."""
    return _open_words(dispatches, desk.vault)


def _open_words(dispatches: Sequence[Dispatch], vault: Vault) -> list[dict[str, Any]]:
    sealed = [notice.sealed for notice in dispatches]
    opened = vault.open_values(dispatches[0].case, _PURPOSE, sealed) if sealed else []
    return [json.loads(words) for words in opened]


def open_mailings(case: str, uow: UnitOfWork, vault: Vault) -> list[Mailing]:
    """Return every notice of a case with its words, oldest first. ``SITE`` is not filled in."""
    together: dict[str, list[Dispatch]] = {}
    for notice in uow.find(Dispatch, case=case, order_by="created_at"):
        together.setdefault(notice.mailing, []).append(notice)
    opened = _open_words([notices[0] for notices in together.values()], vault)
    return [
        Mailing(
            words["subject"],
            words["text"],
            sorted(notices, key=lambda notice: list(Body).index(notice.body)),
        )
        for notices, words in zip(together.values(), opened, strict=True)
    ]


def mailings_of(case: str, site: str, uow: UnitOfWork, desk: Desk) -> list[Mailing]:
    """Every notice of a case with its words, oldest first; ``site`` is this site's address."""
    return [
        replace(mailing, text=mailing.text.replace(SITE, site.rstrip("/")))
        for mailing in open_mailings(case, uow, desk.vault)
    ]


def went_another_way(dispatches: Sequence[Dispatch], when: datetime, at: Recording) -> None:
    """A person sent these; Lockgate will not."""
    for one in dispatches:
        gone = replace(one, state=DispatchState.OTHER_WAY, reason="sent-another-way", sent_at=when)
        close_notice(gone, at)
        _record_fact(gone, at.by, at.uow, at.desk)


def take_back_sending(
    dispatches: Sequence[Dispatch], at: Recording, *, is_still_owed: bool = False
) -> None:
    """These did not go another way after all. If still owed, they wait for the manager's word."""
    noted = [notice for notice in dispatches if notice.state is DispatchState.OTHER_WAY]
    for notice in noted:
        if is_still_owed and not _is_out_of_date(notice, at.uow):
            state, reason = DispatchState.STUCK, SENDING_TAKEN_BACK
        else:
            state, reason = DispatchState.STOPPED, OUT_OF_DATE
        close_notice(replace(notice, state=state, reason=reason, sent_at=None), at)
    mailings = {notice.mailing for notice in noted}
    for fact in load_facts(at.case, at.uow):
        if fact.evidence in mailings:
            take_back_fact(fact, "", by=at.by, uow=at.uow, desk=at.desk)


def on_dispatch_changed(event: Event, uow: UnitOfWork, desk: Desk) -> None:
    """``dispatch.changed``: the newest report counts, and what has gone stays gone.

    One that left while it was being called off is shown as sent, and records no fact. One that was
    only rehearsed has not gone, once the site is live.
    """
    known, state = uow.get(Dispatch, event.body["dispatch"]), DispatchState(event.body["state"])
    is_news = event.sequence > known.sequence
    if state is DispatchState.REHEARSED and not is_news:
        return
    is_live_now = event.body["reason"] == ONLY_PRACTICE or state is DispatchState.SENT
    if known.state is DispatchState.REHEARSED and is_live_now and is_news:
        known = _take_back_rehearsal(known, uow, desk)
    heard = replace(known, hashes=tuple(event.body["hashes"]) or known.hashes)
    left = state in {DispatchState.SENT, DispatchState.REHEARSED}
    if left and not known.gone:
        fact = "" if known.state is DispatchState.STOPPED else known.fact
        when = datetime.fromisoformat(event.body["at"])
        heard = replace(heard, state=state, reason="", sent_at=when, fact=fact)
        heard = replace(heard, sequence=max(event.sequence, known.sequence))
    elif known.state in UNSENT and is_news:
        heard = replace(heard, state=state, reason=event.body["reason"], sequence=event.sequence)
    uow.save(heard)
    if heard.gone and not known.gone:
        _record_fact(heard, SERVICE, uow, desk)
    elif heard.reason == ONLY_PRACTICE and _is_out_of_date(heard, uow):
        # It counted as gone, so nothing called it off at the time.
        stopped = replace(uow.get(Dispatch, heard.id), state=DispatchState.STOPPED)
        by_lockgate = Recording(heard.case, SERVICE, uow, desk)
        close_notice(replace(stopped, reason=OUT_OF_DATE), by_lockgate)


def _take_back_rehearsal(rehearsed: Dispatch, uow: UnitOfWork, desk: Desk) -> Dispatch:
    """Return the notice as unsent. The deadline that its mailing had met runs again."""
    case = uow.get(Case, rehearsed.case)
    if case.state is not CaseState.DESTROYED:
        for fact in load_facts(case.id, uow):
            if fact.evidence == rehearsed.mailing:
                take_back_fact(fact, "It was only practice.", by=SERVICE, uow=uow, desk=desk)
        refresh(case.id, "gone-live", uow=uow, desk=desk)
    return replace(rehearsed, state=DispatchState.STUCK, sent_at=None)


def _is_out_of_date(notice: Dispatch, uow: UnitOfWork) -> bool:
    """Return whether what has happened since a notice was written forbids sending it."""
    alike = uow.find(Dispatch, case=notice.case, notice=notice.notice, body=notice.body)
    if any(other.created_at > notice.created_at for other in alike):
        return True
    if notice.notice == "published":
        if not uow.count(Publication, id=notice.case, edition=notice.about, down_at=None):
            return True
    elif notice.notice == "taken-down" and uow.count(Publication, id=notice.case, down_at=None):
        return True
    try:
        _require_may_go(notice.editions, notice.case, [notice.body], uow)
        open_case_record(notice.case, uow)
    except Conflict:
        return True
    return False


def _record_fact(last: Dispatch, by: str, uow: UnitOfWork, desk: Desk) -> None:
    """The mailing's fact, if all of it has gone now."""
    case = uow.get(Case, last.case)
    if not last.fact or case.state is CaseState.DESTROYED:
        return
    uow.save(case)  # two last notices at the same moment: one must come again and see the other
    mailing = uow.find(Dispatch, case=last.case, mailing=last.mailing)
    times = [one.sent_at for one in mailing if one.sent_at and one.fact]
    if len(times) < len(mailing):
        return
    details = words_of([last], desk)[0]["details"]
    reason = detail_in_words("reason", details["reason"]) if details.get("reason") else ""
    forecast = details.get("forecast_on")
    # A mailing can go twice: in practice, and then for real.
    before = uow.count(ClockFact, case=last.case, evidence=last.mailing)
    fact = ClockFact(
        id=f"fact-{last.mailing}.{before + 1}" if before else f"fact-{last.mailing}",
        case=last.case,
        kind=FactKind(last.fact),
        happened_at=max(times),
        recorded_at=desk.clock.now(),
        recorded_by=by,
        sealed_reason=desk.seal_text(last.case, REASON, reason) if reason else None,
        evidence=last.mailing,
        forecast_on=date.fromisoformat(forecast) if forecast else None,
    )
    keep_fact(fact, uow=uow, desk=desk)
