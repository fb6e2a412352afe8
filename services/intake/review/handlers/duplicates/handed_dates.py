"""The dates of awareness and notification that a case takes from its duplicates."""

from collections.abc import Collection
from dataclasses import replace
from datetime import datetime

from services.intake.domain.deadlines.facts import WITH_THE_PANEL, ClockFact, FactKind, Timeline
from services.intake.handlers import text_checks
from services.intake.handlers.case_records import Recording, holding
from services.intake.handlers.deadlines import NewFact, open_reference, record_fact, timeline
from services.intake.handlers.doubted_children import COPIED_REFERRAL
from services.intake.handlers.handed_questions import QUESTION
from services.intake.review.handlers.duplicates.referrals import describe_hand_over
from services.intake.review.handlers.start.notification_pack import answers
from services.intake.review.handlers.start.referrals import REFERRAL
from shared.domain.typed_text import SIN_REFERENCE
from shared.sealed.sealed_text import ignore_destroyed_key


def hand_over_dates(duplicate: Recording, continuing: Recording) -> None:
    """Hand over awareness and the notification, if they are earlier and the pack has not gone."""
    times = timeline(duplicate.case, duplicate.uow)
    _hand_over(times, (FactKind.AWARE, FactKind.SIN_SENT), duplicate, continuing)


def hand_over_again(kind: FactKind, continuing: Recording) -> None:
    """Give a case the earliest date of this kind among the duplicates that still stand.

    A wrong duplicate's earlier date may have kept a true one's from being handed over.
    """
    copies = holding(COPIED_REFERRAL, continuing.case, continuing.uow)
    for case in dict.fromkeys(copy.about.partition(".")[0] for copy in copies):
        duplicate = replace(continuing, case=case)
        with ignore_destroyed_key():
            _hand_over(_load_undoubted_times(duplicate), (kind,), duplicate, continuing)


def _load_undoubted_times(duplicate: Recording) -> Timeline:
    """Return a duplicate's facts, without those from cases that were reopened since it closed."""
    closed = timeline(duplicate.case, duplicate.uow).fact(FactKind.CASE_CLOSED)
    doubted = {
        question.about.partition(".")[2]
        for question in holding(QUESTION, duplicate.case, duplicate.uow)
        if closed and question.recorded_at >= closed.recorded_at
    }
    facts = duplicate.uow.find(ClockFact, case=duplicate.case)
    return Timeline.of(fact for fact in facts if fact.id not in doubted)


def _hand_over(
    times: Timeline, kinds: Collection[FactKind], duplicate: Recording, continuing: Recording
) -> None:
    case, by, uow, desk = continuing.case, continuing.by, continuing.uow, continuing.desk
    before = timeline(case, uow)
    for fact in _list_dates(times, before, duplicate):
        known = before.fact(fact.kind)
        is_earlier = known is None or fact.happened_at < known.happened_at
        aware = timeline(case, uow).fact(FactKind.AWARE)
        is_in_order = fact.kind is FactKind.AWARE or (
            aware is not None and aware.happened_at <= fact.happened_at
        )
        if fact.kind in kinds and is_earlier and is_in_order:
            record_fact(case, fact, by=by, uow=uow, desk=desk)
            if fact.evidence:
                text_checks.submit_text(
                    SIN_REFERENCE, case, case, fact.evidence, by=by, uow=uow, desk=desk
                )


def _list_dates(own: Timeline, other: Timeline, duplicate: Recording) -> list[NewFact]:
    uow, desk = duplicate.uow, duplicate.desk
    reason = describe_hand_over(duplicate.reference)
    dates = []
    if aware := own.fact(FactKind.AWARE):
        dates.append(NewFact(FactKind.AWARE, aware.happened_at, reason))
    elif told := answers(REFERRAL.name, duplicate.case, uow, desk).get("aware_at"):
        dates.append(NewFact(FactKind.AWARE, datetime.fromisoformat(told), reason))
    sent = own.fact(FactKind.SIN_SENT)
    if sent and not (own.withdrawal() or other.first(WITH_THE_PANEL)):
        reference = open_reference(sent, desk).evidence
        dates.append(NewFact(sent.kind, sent.happened_at, reason, reference))
    return dates
