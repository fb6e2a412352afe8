"""Publishing a review: what must come first, going online, and coming down again."""

from dataclasses import dataclass, replace
from datetime import date

from services.intake.domain.cases import PUBLICATIONS, Case, CaseState, YearCount
from services.intake.domain.deadlines.due_dates import earliest_publication, earliest_takedown
from services.intake.domain.deadlines.facts import FactKind
from services.intake.domain.deadlines.history import CaseStep, was_done
from services.intake.domain.documents.accepted import EditionFile, WorkStage
from services.intake.domain.publication import (
    PUBLISHED_AS,
    Outcome,
    Publication,
)
from services.intake.handlers.calling_off import OUT_OF_DATE
from services.intake.handlers.case_records import Recording, holding
from services.intake.handlers.deadlines import NewFact, record_fact, timeline
from services.intake.handlers.desk import SERVICE, Desk
from services.intake.handlers.national import is_national
from services.intake.notices import send_notice
from services.intake.people.handlers.directory import names_of
from services.intake.people.handlers.restore_holds import lift_hold
from services.intake.review.handlers.correspondence.dispatch import (
    Body,
    Dispatch,
    DispatchState,
    call_off,
    dispatch,
    dispatches_of,
    words_of,
)
from services.intake.review.handlers.holds import IDENTIFIES, TAKEDOWN, find_hold
from services.intake.review.handlers.learning.recommendations_and_themes import themes
from services.intake.review.handlers.local_review.commissioned import not_commissioned
from services.intake.review.handlers.local_review.reviewers import appointed
from services.intake.review.handlers.papers.own_documents import last_good, sent_of
from services.intake.review.handlers.publication.public_reviews import (
    PUBLIC,
    find_published,
    online,
    require_may_leave,
    standing,
)
from services.intake.review.handlers.publication.questioned_copies import explain_open_question
from shared.domain.access.policy import Role
from shared.domain.calendar import in_words, local_date
from shared.ports.unit_of_work import UnitOfWork, UnitOfWorkFactory
from shared.ports.vault import Actor
from shared.records.restore_holds import ENDED_AFTER_RESTORE, HoldKind, RestoreHold
from shared.sealed.edition_pictures import is_paper_picture
from shared.service import run_for_each

PLAN = "publication-plan"
COPIES = "publication-copies"
REASONS_SENT = "reasons-sent"
EDITION_WITHDRAWN = "document-withdrawn-or-changed"
ENDED = "time-online-over"
CASE_DESTROYED = "destruction-of-the-case"
TAKEDOWN_NOTICE, _PUBLISHED_NOTICE = "taken-down", "published"

COPIED_TO = (Body.PANEL, Body.DFE, Body.OFSTED)
_TOLD_OF_TAKEDOWN = (*COPIED_TO, Body.NSPCC)


def published(case: str, uow: UnitOfWork) -> Publication | None:
    """The case's publication, also after it came down."""
    return next(iter(uow.find(Publication, id=case)), None)


def while_online(at: Recording) -> str:
    """Why what is published cannot be changed; empty if nothing is."""
    if at.uow.count(Publication, id=at.case, down_at=None):
        return "This review is published. To change it, take it down first."
    return ""


def planned(at: Recording) -> Outcome | None:
    """What the plan says will be published."""
    return next((Outcome(one.outcome) for one in holding(PLAN, at.case, at.uow)), None)


def mailing(kind: str, about: str, at: Recording) -> list[Dispatch]:
    """The notices of the record of this kind about an edition; none if one was called off."""
    records = holding(kind, at.case, at.uow, about=about)
    sent = [one for record in records for one in dispatches_of(record.id, at.uow)]
    return [] if any(one.state is DispatchState.STOPPED for one in sent) else sent


@dataclass(frozen=True, slots=True)
class Candidate:
    """The edition that the plan would publish, or in ``lacking`` why there is none."""

    edition: EditionFile | None = None
    lacking: str = ""


def candidate(at: Recording) -> Candidate:
    """The proved PUBLIC edition of the newest version of what is planned."""
    outcome = planned(at)
    if outcome is None and was_done(CaseStep.REVIEW_FINISHED, timeline(at.case, at.uow)):
        return Candidate(lacking="The review is finished. To publish it here too, make a plan.")
    if outcome is None:
        return Candidate(lacking=not_commissioned(at) or "Plan the publication first.")
    if outcome not in PUBLISHED_AS:
        return Candidate(lacking="The plan is to publish nothing. Change the plan first.")
    return _newest(outcome, at)


def is_draft(outcome: Outcome, document: str, at: Recording) -> bool:
    """Return whether the document is a report that nobody has handed in as the final one."""
    if outcome is not Outcome.REPORT:
        return False
    return not holding("draft", at.case, at.uow, about=document, outcome="final")


def _newest(outcome: Outcome, at: Recording) -> Candidate:
    called = "report" if outcome is Outcome.REPORT else "learning"
    sent = last_good(sent_of(at.case, PUBLISHED_AS[outcome], at.uow))
    if sent is None:
        return Candidate(lacking=f"Upload the {called} first.")
    if is_draft(outcome, sent.upload.document, at):
        return Candidate(
            lacking="The newest version is a draft. The reviewer must upload the final report."
        )
    files = (one.file for one in standing(at.uow, document=sent.upload.document))
    proved = [one for one in files if not is_paper_picture(one.object)]
    if not proved or sent.stage is not WorkStage.PROVED:
        return Candidate(
            lacking=f"The newest version of the {called} must first be redacted, approved for the "
            "public and checked."
        )
    if len(proved) > 1 or proved[0].file_type != "pdf":
        return Candidate(
            lacking=f"Upload the {called} as one Word or PDF file, with no attachments."
        )
    if holding(TAKEDOWN, at.case, at.uow, about=proved[0].id, outcome=IDENTIFIES):
        return Candidate(
            lacking="This version was taken down because somebody could be identified. Upload a "
            "revised version."
        )
    ended = at.uow.count(Publication, edition=proved[0].id, down_reason=ENDED_AFTER_RESTORE)
    lacking = "This version was taken down after a restore. Upload the version to publish."
    return Candidate(lacking=lacking) if ended else Candidate(proved[0])


def first_lawful_day(copies: list[Dispatch], at: Recording) -> date | None:
    """Seven working days after the last copy went; None until every body has one."""
    gone = {one.body: one.sent_at for one in copies if one.sent_at}
    if not gone.keys() >= set(COPIED_TO):
        return None
    return earliest_publication(local_date(max(gone.values())), at.desk.calendar(at.uow))


def not_publishable(at: Recording) -> str:
    """Why the review cannot be published today; empty if it can."""
    found = candidate(at)
    if found.edition is None:
        return while_online(at) or found.lacking
    return (
        while_online(at)
        or find_hold(at.case, PUBLIC, at.uow, [found.edition.id])
        or explain_open_question(found.edition.id, at.uow)
        or _copies_lacking(found.edition, at)
        or _reasons_lacking(at)
    )


def _copies_lacking(edition: EditionFile, at: Recording) -> str:
    copies = mailing(COPIES, edition.id, at)
    if not copies:
        return (
            "Send copies of this version to the Panel, the Department for Education and Ofsted "
            "first. Each new version needs new copies."
        )
    lawful = first_lawful_day(copies, at)
    if lawful is None:
        waiting = ", ".join(one.body.called for one in copies if not one.gone)
        return f"Not every copy has gone yet. Still waiting: {waiting}. See Correspondence."
    if at.desk.today() < lawful:
        return (
            "Seven working days must pass after the last copy went. The first day on which you "
            f"can publish is {in_words(lawful)}."
        )
    return ""


def _reasons_lacking(at: Recording) -> str:
    if planned(at) is Outcome.REPORT or reasons_have_gone(at):
        return ""
    return "First send the reasons for not publishing the whole report."


def reasons_have_gone(at: Recording) -> bool:
    """Whether the Panel and the Department for Education were sent reasons for not publishing."""
    mailings = (dispatches_of(one.id, at.uow) for one in holding(REASONS_SENT, at.case, at.uow))
    return any(sent and all(one.gone for one in sent) for sent in mailings)


def draft_publication(edition: str, at: Recording) -> Publication:
    """What ``publish`` would keep today."""
    uow, today = at.uow, at.desk.today()
    outcome = Outcome(holding(PLAN, at.case, uow)[0].outcome)
    if before := published(at.case, uow):
        return replace(
            before, outcome=outcome, edition=edition, revised_on=today, down_at=None, down_reason=""
        )
    national = is_national(at.case, uow)
    number = _find_next_number(today.year, uow)
    until = earliest_takedown(today, national=national)
    return Publication(at.case, number, today.year, national, outcome, edition, today, until)


def publish(edition: str, evidence: str, at: Recording) -> None:
    """Put the planned edition online and send the NSPCC the same bytes.

    Raises Conflict ``copy-unsearched`` while its document waits to be searched for a new register.
    """
    uow, today = at.uow, at.desk.today()
    for public_edition in standing(uow, id=edition):
        # Once it is online the vault lets anybody read on, so it is asked now.
        require_may_leave(public_edition, at.desk.vault, Actor(at.by, "publish"))
    uow.save(uow.get(Case, at.case))  # a hold or a second publication at this moment must conflict
    before, now = published(at.case, uow), draft_publication(edition, at)
    if before:
        uow.save(now)
    else:
        uow.add(now)
        days = {"published_on": today.isoformat(), "keep_until": now.keep_until.isoformat()}
        uow.emit("review.published", case=at.case, aggregate=f"{at.case}.publication", body=days)
    _fact(FactKind.REPUBLISHED if before else FactKind.LCSPR_PUBLISHED, evidence, at)
    details: dict[str, str | date] = {
        "outcome": now.outcome.value,
        "scope": "national" if now.national else "local",
        "path": now.path,
        "reviewer": reviewers_of(at),
        "themes": ",".join(one.code for one in themes(uow) if one.case == at.case),
        "published_on": today,
        "available_on": now.keep_until,
    }
    dispatch(
        _PUBLISHED_NOTICE, [Body.NSPCC], at, about=edition, details=details, editions=[edition]
    )


def _find_next_number(year: int, uow: UnitOfWork) -> str:
    used = [int(one.number.partition("-")[2]) for one in uow.find(Publication, year=year)]
    skipped = [one.opened for one in uow.find(YearCount, id=f"{PUBLICATIONS}-{year}")]
    return f"{year}-{max([0, *used, *skipped]) + 1}"


def reviewers_of(at: Recording) -> str:
    """The names of those who carry out the review, for the national bodies."""
    people = {one.about for one in appointed(at.case, at.uow)}
    return ", ".join(sorted(names_of(people, uow=at.uow, vault=at.desk.vault).values()))


def take_down(reason: str, evidence: str, at: Recording) -> None:
    """Stop serving the review, and tell everybody who may be passing it on."""
    call_off(at.uow.get(Publication, at.case).edition, at)  # before a lifted hold lets it leave
    was = _offline(reason, at)
    _fact(FactKind.TAKEN_DOWN, evidence, at)
    details: dict[str, str | date] = {
        "reason": reason,
        "path": was.path,
        "taken_down_on": at.desk.today(),
    }
    dispatch(TAKEDOWN_NOTICE, _TOLD_OF_TAKEDOWN, at, about=evidence, details=details)
    send_notice(
        "review-taken-down", at.case, evidence, at.uow, roles=[Role.MANAGER, Role.SIGNATORY]
    )


def send_held_copies(units: UnitOfWorkFactory, desk: Desk) -> None:
    """Send the NSPCC each review that is public again, and whose copy a hold had called off."""
    with units() as uow:
        stopped = uow.find(
            Dispatch, notice=_PUBLISHED_NOTICE, state=DispatchState.STOPPED, reason=OUT_OF_DATE
        )

    def send_copy(case: str) -> None:
        with units() as uow:
            for review in online(uow, id=case):
                _send_held_copy(review.publication.edition, Recording(case, SERVICE, uow, desk))
            uow.commit()

    run_for_each(sorted({notice.case for notice in stopped}), send_copy)


def _send_held_copy(edition: str, at: Recording) -> None:
    notices = dispatches_of(edition, at.uow)
    newest = [notice for notice in notices if notice.created_at == notices[-1].created_at]
    if not newest or any(notice.reason != OUT_OF_DATE for notice in newest):
        return
    at.uow.save(at.uow.get(Case, at.case))  # A hold or a second timer at this moment must conflict.
    details = words_of(newest, at.desk)[0]["details"]
    dispatch(
        _PUBLISHED_NOTICE, [Body.NSPCC], at, about=edition, details=details, editions=[edition]
    )


def end(at: Recording) -> None:
    """Stop serving a review whose time online is over."""
    _offline(ENDED, at)


def _offline(reason: str, at: Recording) -> Publication:
    was = at.uow.get(Publication, at.case)
    at.uow.save(replace(was, down_at=was.down_at or at.desk.clock.now(), down_reason=reason))
    for hold in at.uow.find(RestoreHold, what=HoldKind.PUBLICATION, case=at.case):
        lift_hold(hold, reopened=False, by=at.by, uow=at.uow, vault=at.desk.vault)
    return was


def _fact(kind: FactKind, evidence: str, at: Recording) -> None:
    fact = NewFact(kind, at.desk.clock.now(), evidence=evidence)
    record_fact(at.case, fact, by=at.by, uow=at.uow, desk=at.desk)


def take_down_withdrawn(units: UnitOfWorkFactory, desk: Desk) -> None:
    """Record and announce the takedown of each review whose edition no longer stands.

    Serving it has stopped by itself. A destruction takes its review down before the keys go, so
    only a backup from before it can hold a destroyed case's. No notice can be written then.
    """
    with units() as uow:
        listed = {one.id for one in uow.find(Publication, down_at=None)}
        lost = listed - {one.publication.id for one in find_published(uow)}
    for case in sorted(lost):
        with units() as uow:
            at, was = Recording(case, SERVICE, uow, desk), uow.get(Publication, case)
            if was.down_at or find_published(uow, id=case):
                continue
            if uow.get(Case, case).state is CaseState.DESTROYED:
                _offline(CASE_DESTROYED, at)
            else:
                take_down(EDITION_WITHDRAWN, f"{was.edition}.withdrawn", at)
            uow.commit()
