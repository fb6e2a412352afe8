"""Opening a duplicate again takes its referral out of every case that was given a copy."""

from collections.abc import Iterator, Sequence
from dataclasses import replace
from datetime import datetime

from services.intake.domain.case_records import CaseRecord, Field, FieldType
from services.intake.domain.cases import Case, CaseState
from services.intake.domain.deadlines.facts import ClockFact
from services.intake.handlers.case_records import Kind, Recording, add_record, holding, values_of
from services.intake.handlers.deadlines import REASON, load_facts
from services.intake.handlers.doubted_children import follow_handed_children
from services.intake.notices import send_notice
from services.intake.people.handlers import directory
from services.intake.people.records import CaseMembership
from services.intake.review.handlers.duplicates.handed_over import ask_about_child, ask_about_date
from services.intake.review.handlers.duplicates.protections import COPY
from services.intake.review.handlers.duplicates.referrals import (
    DUPLICATE_REFERRAL,
    describe_hand_over,
)
from services.intake.review.handlers.start.case_details import (
    PersonDetails,
    _is_same_child,
    _load_first_answers,
    _read_child,
    offer_from_referral,
)
from services.intake.review.handlers.start.notification_pack import answers
from services.intake.review.handlers.start.referrals import DUPLICATE
from shared.domain.access.policy import TABLE, Action, Role

REFERRAL_TAKEN_BACK = Kind(
    "referral-taken-back",
    "Who may have read the copied referral",
    "A duplicate was opened again, so Lockgate removed its referral from the other case. These "
    "people could read it there, and could download it with that case's record. If any of them "
    "should not have, record a data breach. A child or a date that was handed over stays in the "
    "other case until its manager has answered for it. Holds and register entries that were "
    "copied stay there until she removes them.",
    (
        Field("duplicate", "The referral of"),
        Field("holder", "Was copied to"),
        Field("copied_at", "Copied on", FieldType.INSTANT),
        Field("readers", "Who may have read it", FieldType.TEXT),
    ),
    stands="Lockgate made this entry.",
    writes=Action.CASE_MANAGE,
    reads=Action.CASE_MANAGE,
    many=True,
    barred=lambda _: "These entries are made when a duplicate is opened again.",
)


def take_back_referral(reopening: CaseRecord, duplicate: Recording) -> None:
    """Remove the copies of a case's referral, and note in both cases who may have read them.

    Children and dates stay where they were handed over, each with a question for that case's
    manager. Nothing happens to a case that was never closed as a duplicate.
    """
    inherited = holding(DUPLICATE_REFERRAL.name, duplicate.case, duplicate.uow)
    origins = {duplicate.case, *map(_find_origin, inherited)}
    giver, dates = duplicate, None
    for holder in _follow_closings(duplicate):
        passed_on = _list_handed_dates(giver, holder, dates)
        # A date comes straight from a duplicate's duplicate when a wrong one is taken back.
        direct = [
            fact
            for origin in sorted(origins - {giver.case})
            for fact in _list_handed_dates(replace(duplicate, case=origin), holder, None)
        ]
        dates = passed_on + direct
        entries = holder.uow.find(
            CaseRecord,
            case=holder.case,
            record_kind=DUPLICATE_REFERRAL.name,
            order_by="recorded_at",
        )
        if copies := [entry for entry in entries if _find_origin(entry) in origins]:
            _note_readers(copies[0].recorded_at, reopening, duplicate, holder)
            _remove_copies(copies, dates, duplicate, holder)
        giver = holder


def _find_origin(entry: CaseRecord) -> str:
    """Return the case whose referral or child an entry copies."""
    return entry.about.partition(".")[0]


def _follow_closings(duplicate: Recording) -> Iterator[Recording]:
    """Yield the case into which this was last closed, the one into which that was, and so on."""
    case, seen = duplicate.case, {duplicate.case}
    while case := answers(DUPLICATE, case, duplicate.uow, duplicate.desk).get("of", ""):
        if case in seen or duplicate.uow.get(Case, case).state is not CaseState.OPEN:
            return
        seen.add(case)
        yield replace(duplicate, case=case, changes="")


def _list_handed_dates(
    giver: Recording, holder: Recording, passed_on: Sequence[ClockFact] | None
) -> list[ClockFact]:
    """Return the dates that ``holder`` has from ``giver``.

    If the giver stands between the duplicate and the holder, only those count that it ``passed_on``
    from the duplicate.
    """
    reason = describe_hand_over(giver.reference)
    facts = [fact for fact in load_facts(holder.case, holder.uow) if fact.sealed_reason]
    handed = [
        fact
        for fact in facts
        if holder.desk.open_text(holder.case, REASON, fact.sealed_reason) == reason
    ]
    if passed_on is None:
        return handed
    of_duplicate = {(fact.kind, fact.happened_at) for fact in passed_on}
    return [fact for fact in handed if (fact.kind, fact.happened_at) in of_duplicate]


def _remove_copies(
    copies: Sequence[CaseRecord],
    dates: Sequence[ClockFact],
    duplicate: Recording,
    holder: Recording,
) -> None:
    # The copies are deleted, because every page and export also shows a record that was replaced.
    # The referral itself is still in its own case.
    # A child whom the holder's register had before is its own, and there is nothing to ask.
    copied = _read_children([copy for copy in copies if copy.outcome != "yes"], holder)
    children: list[PersonDetails] = []
    with follow_handed_children(holder.case, holder.uow, holder.desk):
        for copy in copies:
            holder.uow.remove(CaseRecord, copy.id)
        known = _list_own_children(copies[0].recorded_at, holder)
        for child in copied:
            if not any(_is_same_child(child, other) for other in (*known, *children)):
                children.append(child)
                ask_about_child(child, duplicate, holder)
    for fact in dates:
        ask_about_date(fact, duplicate, holder)
    if children or dates or holding(COPY, duplicate.case, duplicate.uow):
        send_notice(
            "duplicate-reopened", holder.case, copies[0].id, holder.uow, roles=[Role.MANAGER]
        )


def _read_children(entries: Sequence[CaseRecord], holder: Recording) -> list[PersonDetails]:
    referrals = values_of(entries, holder.desk)
    children = [_read_child(offer_from_referral("child", referral)) for referral in referrals]
    return [child for child in children if child.name]


def _list_own_children(copied_at: datetime, holder: Recording) -> list[PersonDetails]:
    """Return the children whom a case would have without the duplicate.

    A child who was added to the notification after ``copied_at`` does not count: the manager was
    told to add the duplicate's children.
    """
    case, uow, desk = holder.case, holder.uow, holder.desk
    notified = uow.find(CaseRecord, case=case, record_kind="child")
    earlier = [record for record in notified if record.recorded_at < copied_at]
    return [
        _read_child(offer_from_referral("child", _load_first_answers(case, uow, desk))),
        *map(_read_child, values_of(earlier, desk)),
        *_read_children(holding(DUPLICATE_REFERRAL.name, case, uow), holder),
    ]


def _note_readers(
    copied_at: datetime, reopening: CaseRecord, duplicate: Recording, holder: Recording
) -> None:
    roles = tuple(role.value for role, _ in TABLE[DUPLICATE_REFERRAL.reads])
    members = holder.uow.find(CaseMembership, case=holder.case, role=roles)
    readers = {
        member.person
        for member in members
        if member.revoked_at is None or member.revoked_at >= copied_at
    }
    names = directory.names_of(readers, uow=holder.uow, vault=holder.desk.vault)
    values = {
        "duplicate": duplicate.reference,
        "holder": holder.reference,
        "copied_at": copied_at.isoformat(),
        "readers": "\n".join(sorted(names.values())),
    }
    kind = replace(REFERRAL_TAKEN_BACK, barred=None, about=lambda *_: reopening.id)
    add_record(kind, values, duplicate)
    add_record(kind, values, holder)


def find_readers_page(reopening: CaseRecord, duplicate: Recording) -> str:
    """Return the page that says who may have read the referral, if this reopening removed one."""
    name = REFERRAL_TAKEN_BACK.name
    return f"/{name}" if holding(name, duplicate.case, duplicate.uow, about=reopening.id) else ""
