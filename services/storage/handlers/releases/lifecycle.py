"""Releases: opened, extended, recalled and ended, each with its entry on the log.

A release and the log entry that speaks of it are committed together, so nothing can be read of
which the log does not know. ``settle`` brings a case's releases in line with the facts; it may be
run at any time and any number of times.
"""

from collections.abc import Sequence
from dataclasses import replace
from datetime import datetime
from functools import cache, partial

from services.storage.domain.reader_records import FamilyHold, PackFact
from services.storage.domain.records import (
    CaseKey,
    DocumentFact,
    EditionFact,
    ItemState,
    KeyState,
    Release,
    ReleaseItem,
    ReleaseState,
)
from services.storage.domain.releases import (
    BY_OFFICE,
    MANAGER_REASONS,
    MEMBERSHIP_REVOKED,
    STORAGE,
    audience_of,
    check_expiry,
    default_expiry,
    is_readable,
    item_name,
    releasable,
)
from services.storage.handlers import search_index
from services.storage.handlers.releases import advocate_limits
from services.storage.handlers.releases.health_holds import leave_out_health_records
from services.storage.sealing import case_keys
from services.storage.sealing.copy_waits import find_waits
from services.storage.transparency.log import Log
from services.storage.transparency.release_entries import log_release, recall_one
from shared.domain.copies.audience import AudienceKind
from shared.domain.document_names import FAMILY_LETTER, REQUEST_ANSWER
from shared.domain.errors import Conflict, Invalid
from shared.domain.ids import new_id
from shared.ports.clock import Clock
from shared.ports.unit_of_work import UnitOfWork
from shared.web.access.projection import MembershipFact
from shared.web.titles import titles_of


def settle(
    case: str, *, uow: UnitOfWork, log: Log, clock: Clock, only: str = "", document: str = ""
) -> None:
    """Open, extend, cut down or recall every release of a case as the facts demand.

    ``only`` names the one audience whose editions changed, and ``document`` the one document. The
    releases of a destroyed case were recalled with it, and stay so.
    """
    if not uow.find(CaseKey, id=case, state=KeyState.ACTIVE):
        return
    recipients = {
        (fact.person, audience)
        for fact in uow.find(MembershipFact, case=case, revoked=False)
        if (audience := audience_of(fact.role, fact.audience))
    }
    releases = {(one.person, one.audience): one for one in uow.find(Release, case=case)}
    for key, release in releases.items():
        if key not in recipients and release.state is not ReleaseState.RECALLED:
            recall_one(release, MEMBERSHIP_REVOKED, STORAGE, uow, log)
    recipients = {(person, one) for person, one in recipients if only in {"", one}}
    list_wanted = cache(partial(_wanted, case, uow=uow))
    for person, audience in sorted(recipients):
        own = releases.get((person, audience))
        # One that is opened, or opened again, gets all that there is.
        about = document if own and own.state is not ReleaseState.RECALLED else ""
        wanted = list_wanted(audience, document=about)
        allowed = _unless_held(case, audience, own, wanted, uow, clock.now(), about)
        _settle_one(case, person, audience, own, allowed, uow, log, clock, about)


def _find_items(release: Release, document: str, uow: UnitOfWork) -> list[ReleaseItem]:
    """A release's items in any state; only those of one ``document``, if that is named."""
    if not document:
        return uow.find(ReleaseItem, release=release.id)
    return [one for one in uow.find(ReleaseItem, document=document) if one.release == release.id]


def is_family(audience: str) -> bool:
    """Whether an audience is one relative."""
    return audience.partition(":")[0] == AudienceKind.FAMILY


def _unless_held(
    case: str,
    audience: str,
    release: Release | None,
    wanted: list[EditionFact],
    uow: UnitOfWork,
    now: datetime,
    document: str = "",
) -> list[EditionFact]:
    """What no hold or pause keeps from a recipient.

    A copy that waits joins no release. Under a hold on the family, relatives get no more.
    """
    waits = find_waits([edition.id for edition in wanted], uow)
    waiting = {edition for edition, wait in waits.items() if wait.stops_sending}
    if not waiting and not is_family(audience):
        return wanted
    every = _find_items(release, document, uow) if release else []
    items = [one for one in every if one.state is ItemState.ACTIVE]
    had = {item.edition for item in items}
    wanted = [edition for edition in wanted if edition.id in had or edition.id not in waiting]
    if not is_family(audience):
        return wanted
    wanted = leave_out_health_records(case, audience, wanted, items, uow, now)
    for hold in uow.find(FamilyHold, id=case):
        if hold.held:
            return [edition for edition in wanted if edition.id in had]
        if _is_not_told(hold, audience, uow):
            allowed = had | _find_answers(wanted, uow)
            return [edition for edition in wanted if edition.id in allowed]
    return wanted


def _is_not_told(hold: FamilyHold, audience: str, uow: UnitOfWork) -> bool:
    """Return whether anybody who has or had this place in the family is not to be told yet.

    So the hold covers his advocate too, and a new link that is made for him.
    """
    if hold.nobody_told:
        return True
    people = hold.not_told or ()
    return bool(
        people and uow.count(MembershipFact, case=hold.id, audience=audience, person=people)
    )


def _find_answers(editions: Sequence[EditionFact], uow: UnitOfWork) -> set[str]:
    """Return the ids of those that answer a subject access request, which has its own deadline."""
    titles = titles_of({edition.document for edition in editions}, uow)
    answers = set()
    for edition in editions:
        title = titles[edition.document]
        # Any copy that is approved during his request counts as made for it. But the letter that
        # tells him of the review is the very thing that is held, and so is what may yet be one.
        may_be_letter = title.purpose == FAMILY_LETTER or not title.reference
        if title.purpose == REQUEST_ANSWER or (edition.answers_request and not may_be_letter):
            answers.add(edition.id)
    return answers


def _wanted(case: str, audience: str, uow: UnitOfWork, document: str = "") -> list[EditionFact]:
    """What a release for this audience holds now, in all or of one ``document``."""
    if document:  # asked by the document alone, so that its index is used
        its = uow.find(EditionFact, document=document)
        found = [one for one in its if (one.case, one.audience) == (case, audience)]
        gone = uow.find(DocumentFact, id=document, case=case)
    else:
        found = uow.find(EditionFact, case=case, audience=audience)
        gone = uow.find(DocumentFact, case=case)
    editions = releasable(found, frozenset(fact.id for fact in gone))
    if audience != AudienceKind.PANEL:
        return editions
    packed = {document for pack in uow.find(PackFact, case=case) for document in pack.documents}
    return [one for one in editions if one.document in packed]


def _settle_one(
    case: str,
    person: str,
    audience: str,
    release: Release | None,
    wanted: Sequence[EditionFact],
    uow: UnitOfWork,
    log: Log,
    clock: Clock,
    document: str,
) -> None:
    now = clock.now()
    if release is None:
        if not wanted:
            return
        release = Release(
            new_id("rel"), case, audience, person, ReleaseState.OPEN, now, default_expiry(now)
        )
        uow.add(release)
        _open(release, wanted, STORAGE, uow, log, clock)
    elif release.state is not ReleaseState.RECALLED:
        if _set_items(release, wanted, uow, log, now, document) and not is_readable(release, now):
            _say_late(release, uow)
    elif release.recall_reason == MEMBERSHIP_REVOKED and wanted:
        _open(_again(release, default_expiry(now), uow), wanted, STORAGE, uow, log, clock)


def _again(release: Release, expires_at: datetime, uow: UnitOfWork) -> Release:
    """The release, open once more."""
    opened = replace(release, state=ReleaseState.OPEN, recall_reason="", expires_at=expires_at)
    uow.save(opened)
    return replace(opened, revision=release.revision + 1)


def _open(
    release: Release,
    wanted: Sequence[EditionFact],
    actor: str,
    uow: UnitOfWork,
    log: Log,
    clock: Clock,
) -> None:
    facts = {"expires_at": release.expires_at.isoformat()}
    log_release(release, "release.opened", actor, facts, uow, log)
    _set_items(release, wanted, uow, log, clock.now())
    say_open(release, len(wanted), uow)


def say_open(release: Release, items: int, uow: UnitOfWork) -> None:
    """Have its recipient told that documents are ready, unless they read by their office."""
    if release.audience in BY_OFFICE.values():
        return
    source = advocate_limits.find_relative_access(release, uow)
    until = min(release.expires_at, source.until) if source else release.expires_at
    uow.emit(
        "release.opened",
        case=release.case,
        aggregate=release.id,
        body={
            "release": release.id,
            "audience": release.audience,
            "person": release.person,
            "items": items,
            "expires_at": until.isoformat(),
        },
    )


def _say_late(release: Release, uow: UnitOfWork) -> None:
    if release.audience in BY_OFFICE.values():
        return
    uow.emit(
        "release.joined-late",
        case=release.case,
        aggregate=release.id,
        body={"release": release.id, "audience": release.audience, "person": release.person},
    )


def _set_items(
    release: Release,
    wanted: Sequence[EditionFact],
    uow: UnitOfWork,
    log: Log,
    now: datetime,
    document: str = "",
) -> bool:
    """Give a release these editions and no others (of a ``document``); whether any joined."""
    items = _find_items(release, document, uow)
    kept = {edition.id for edition in wanted}
    # What left with one pack may be in the next, and a hold on a health record can be lifted.
    may_return = release.audience == AudienceKind.PANEL or is_family(release.audience)
    for item in items:
        if item.state is ItemState.ACTIVE and item.edition not in kept:
            uow.save(replace(item, state=ItemState.WITHDRAWN))
            _log_item(release, item, "release.item-removed", uow, log)
            search_index.forget(item.edition, uow)
        elif item.state is not ItemState.ACTIVE and item.edition in kept and may_return:
            uow.save(replace(item, state=ItemState.ACTIVE))
            _log_item(release, item, "release.item-added", uow, log)
            search_index.queue(item.edition, item.case, uow)
    known = {item.edition for item in items}
    joining = [edition for edition in wanted if edition.id not in known]
    latest = partial(uow.find, ReleaseItem, order_by="number", descending=True, limit=1)
    last = sum(item.number for item in latest(release=release.id)) if joining else 0
    for number, edition in enumerate(joining, start=last + 1):
        item = _item(release, edition, number, now)
        uow.add(item)
        _log_item(release, item, "release.item-added", uow, log)
        search_index.queue(edition.id, edition.case, uow)
    return bool(joining)


def _item(release: Release, edition: EditionFact, number: int, now: datetime) -> ReleaseItem:
    return ReleaseItem(
        id=new_id("item"),
        release=release.id,
        case=release.case,
        edition=edition.id,
        document=edition.document,
        version=edition.version,
        object=edition.object,
        certificate=edition.certificate,
        sha256=edition.sha256,
        file_type=edition.file_type,
        name=item_name(number, edition.file_type),
        number=number,
        state=ItemState.ACTIVE,
        added_at=now,
    )


def recall(release_id: str, reason: str, actor: str, *, uow: UnitOfWork, log: Log) -> None:
    """Stop all reading of a release from the next request on; a second call does nothing.

    Raises Invalid ``recall-reason`` or ``release-missing``.
    """
    if reason not in MANAGER_REASONS:
        raise Invalid("recall-reason", "Choose a reason from the list.")
    release = uow.get(Release, release_id)
    if release.state is not ReleaseState.RECALLED:
        recall_one(release, reason, actor, uow, log)


def change_expiry(
    release_id: str, expires_at: datetime, actor: str, *, uow: UnitOfWork, log: Log, clock: Clock
) -> None:
    """Set when a release ends; one that has ended opens again, and its recipient is told.

    Raises Invalid ``release-expiry``, Conflict ``release-recalled``.
    """
    now = clock.now()
    check_expiry(now, expires_at)
    release = uow.get(Release, release_id)
    if release.state is ReleaseState.RECALLED:
        raise Conflict("release-recalled", "This person's access was removed. Restore it first.")
    changed = replace(release, state=ReleaseState.OPEN, expires_at=expires_at)
    uow.save(changed)
    facts = {"expires_at": expires_at.isoformat()}
    log_release(release, "release.expiry-changed", actor, facts, uow, log)
    if is_readable(release, now):
        body = {"release": release.id, **facts}
        uow.emit("release.expiry-changed", case=release.case, aggregate=release.id, body=body)
    else:
        items = uow.count(ReleaseItem, release=release.id, state=ItemState.ACTIVE)
        say_open(changed, items, uow)


def reopen(
    release_id: str, expires_at: datetime, actor: str, *, uow: UnitOfWork, log: Log, clock: Clock
) -> None:
    """Open a recalled release again, with what may be read now.

    Raises Invalid ``release-expiry``, Conflict ``release-not-recalled``, Conflict
    ``recipient-gone`` when the person no longer has that place in the case, and Refused
    ``case-key-destroyed``.
    """
    check_expiry(clock.now(), expires_at)
    release = uow.get(Release, release_id)
    case_keys.active(uow, release.case)
    if release.state is not ReleaseState.RECALLED:
        raise Conflict("release-not-recalled", "You can only restore access that was removed.")
    if not _is_recipient(release, uow):
        raise Conflict(
            "recipient-gone",
            "This person no longer has this role on the case. Add them to the case first.",
        )
    case, audience = release.case, release.audience
    wanted = _unless_held(case, audience, release, _wanted(case, audience, uow), uow, clock.now())
    _open(_again(release, expires_at, uow), wanted, actor, uow, log, clock)


def _is_recipient(release: Release, uow: UnitOfWork) -> bool:
    held = uow.find(MembershipFact, case=release.case, person=release.person, revoked=False)
    return any(audience_of(fact.role, fact.audience) == release.audience for fact in held)


def expire(*, uow: UnitOfWork, log: Log, clock: Clock) -> int:
    """Mark every release whose time is over, and say how many; reading stopped by itself."""
    now = clock.now()
    over = [one for one in uow.find(Release, state=ReleaseState.OPEN) if one.expires_at <= now]
    for release in over:
        uow.save(replace(release, state=ReleaseState.EXPIRED))
        facts = {"expires_at": release.expires_at.isoformat()}
        log_release(release, "release.expired", STORAGE, facts, uow, log)
    return len(over)


def _log_item(release: Release, item: ReleaseItem, kind: str, uow: UnitOfWork, log: Log) -> None:
    facts = {"document": item.document, "edition": item.edition, "object": item.object}
    log_release(release, kind, STORAGE, facts | {"sha256": item.sha256}, uow, log)
