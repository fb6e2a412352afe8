"""Puts intake together: the front desk, cases, uploads and decisions; consumers, timers, pages."""

from functools import partial

from cryptography.hazmat.primitives.asymmetric.ed25519 import Ed25519PrivateKey

from services.intake import api, inner_api, pages, queue_names
from services.intake.api import client_description
from services.intake.domain.cases import Case, CaseState
from services.intake.domain.documents.accepted import ReleaseNote
from services.intake.domain.documents.uploads import MAX_SIZE
from services.intake.domain.records import RECORDS as OWN_RECORDS
from services.intake.earlier_data import conversions
from services.intake.front import Front
from services.intake.handlers import case_records, deadlines
from services.intake.handlers.desk import Desk, Partnership, Viewers
from services.intake.handlers.documents import checking, uploads, wrong_files
from services.intake.handlers.documents.checking import Checkers, Inspection
from services.intake.handlers.documents.twins import on_document_held, on_file_access_changed
from services.intake.handlers.doubted_children import follow_handed_children, list_offered_labels
from services.intake.handlers.requests.chronologies import on_chronology_read
from services.intake.handlers.requests.recipients import on_request_emailed
from services.intake.inspection.client import inspect
from services.intake.pages import page_answers
from services.intake.people.desk import build_front_desk
from services.intake.people.handlers import reviewer_tokens
from services.intake.people.hashing import DirectoryKey, Passwords
from services.intake.people.ports import Desk as PeopleDesk
from services.intake.people.records import RECORDS as PEOPLE_RECORDS
from services.intake.review.handlers import checked_texts, destruction, projections
from services.intake.review.handlers.correspondence.dispatch import on_dispatch_changed
from services.intake.review.handlers.decision import lapsing, marks, signing
from services.intake.review.handlers.decision.completing import (
    keep_sent_signatures,
    settle_differences,
)
from services.intake.review.handlers.duplicates.protections import copy_late_entries
from services.intake.review.handlers.information_requests.on_record import on_schedule_prepared
from services.intake.review.handlers.information_requests.requesters import announce_after_move
from services.intake.review.handlers.learning.owners import remind_owners
from services.intake.review.handlers.national_review.pool import check_pool
from services.intake.review.handlers.panel.pack_sent import on_pack_rehearsed, on_pack_sent
from services.intake.review.handlers.panel.unsent_packs import PackResumer
from services.intake.review.handlers.papers.author_lists import on_author_list_sent
from services.intake.review.handlers.publication.copies_clock import reconcile_copies
from services.intake.review.handlers.publication.publishing import (
    send_held_copies,
    take_down_withdrawn,
)
from services.intake.review.handlers.publication.questioned_copies import (
    on_edition_paused,
    on_edition_questioned,
)
from services.intake.review.handlers.second_answers import on_answer_awaited
from services.intake.review.handlers.start.waiting_referrals import remind_of_referrals
from services.intake.review.handlers.team import roles as team_roles
from services.intake.review.kinds import declared
from services.intake.staffing import PeopleStaff
from services.intake.views.read_log import log_readings, watch_readings
from shared.contracts.envelope import Event
from shared.domain.access.access_tokens import Verify
from shared.domain.calendar import Calendar
from shared.ports.clock import Clock
from shared.ports.identity_provider import IdentityProvider
from shared.ports.sandbox import Sandbox
from shared.ports.scanner import Scanner, SkippingScanner
from shared.ports.source import Source
from shared.ports.texts import CodeTexter
from shared.ports.unit_of_work import UnitOfWork, UnitOfWorkFactory
from shared.ports.vault import Vault
from shared.service import Consumer, Service, Tick
from shared.unlocking.client import unlock_all
from shared.web.app import create_app
from shared.web.destroyed_cases import close_pages
from shared.web.settings import WebSettings

NAME = "intake"
MOUNT = ""
RECORDS = (*OWN_RECORDS, *PEOPLE_RECORDS)
CLOCK_SECONDS = 60.0
SWEEP_SECONDS = 20.0
ABANDON_SECONDS = 3600.0
_KEPT_PAGES = ("/cases/<case>", "/cases/<case>/people", "/cases/<case>/publishing")
"""Of a destroyed case: what it was, who may still see that, and why its review came down."""
REFERRAL_SECONDS = 3600.0


def build(
    *,
    units: UnitOfWorkFactory,
    vault: Vault,
    sandbox: Sandbox,
    scanner: Scanner,
    clock: Clock,
    calendar: Calendar,
    signing_key: Ed25519PrivateKey,
    directory_secret: bytes,
    web: WebSettings,
    verify: Verify,
    viewers: Viewers | None = None,
    serve_inner: bool = False,
    passwords: Passwords | None = None,
    partnership: Partnership | None = None,
    texter: CodeTexter | None = None,
    identity_provider: IdentityProvider | None = None,
    uk_wide: Calendar | None = None,
    describe_storage: client_description.Describe = client_description.describe_nothing,
) -> Service:
    """The service, ready to be run.

    ``signing_key`` signs receipts and access tokens; ``directory_secret`` (32 bytes) keys the
    blind indexes of people; ``calendar`` are the published bank holidays; ``viewers`` asks the
    transparency log who opened a document, where it can be asked. ``serve_inner`` adds what
    services that run apart ask; whatever stands in front must keep it from the internet.
    ``describe_storage`` fetches storage's OpenAPI description, for the one that clients get.
    """
    people = PeopleDesk(
        uow_factory=units,
        vault=vault,
        clock=clock,
        sign=signing_key.sign,
        key=DirectoryKey(directory_secret),
        passwords=passwords or Passwords(),
        https=web.https,
        labels=lambda case, uow: list_offered_labels(case, uow, desk),
        texter=texter,
        sandbox=sandbox,
        would_lapse=lapsing.would_lapse,
        on_signatory_removed=lambda case, uow: signing.follow_removal(case, uow, desk),
    )
    staff = PeopleStaff(vault, clock)
    max_upload = min(MAX_SIZE, scanner.max_bytes or MAX_SIZE)
    desk = Desk(
        watch_readings(vault),
        clock,
        calendar,
        staff,
        signing_key,
        max_upload,
        partnership or Partnership(),
        team_roles.staff_case,
        uk_wide,
    )
    unlock = partial(unlock_all, sandbox)
    front = Front(units, desk, staff, people, viewers, unlock, sandbox)
    entrance = build_front_desk(people, identity_provider)
    names = queue_names.blueprint(people)
    answers = page_answers.PageAnswers(front)
    inner = []
    if serve_inner:
        inner = [inner_api.blueprint(people), page_answers.make_blueprint(answers)]
    application = create_app(
        NAME,
        blueprints=[
            *entrance.blueprints,
            pages.blueprint(front),
            api.blueprint(front),
            client_description.blueprint(describe_storage),
            names,
            *inner,
        ],
        access=entrance.access,
        settings=web,
        verify=verify,
        clock=clock,
        api_tokens=entrance.api_tokens,
    )
    log_readings(application, vault)
    close_pages(application, partial(_is_destroyed, units), _KEPT_PAGES)
    application.extensions[page_answers.EXTENSION] = answers
    reports_skips = scanner.reports_skips if isinstance(scanner, SkippingScanner) else None
    checkers = Checkers(scanner.scan, inspector(sandbox), reports_skips, unlock)
    return Service(
        name=NAME,
        mount=MOUNT,
        web=application,
        uow=units,
        consumers=consumers(units, desk, checkers),
        ticks=(*entrance.ticks, *ticks(units, desk, people)),
    )


def _is_destroyed(units: UnitOfWorkFactory, case: str) -> bool:
    with units() as uow:
        return uow.count(Case, id=case, state=CaseState.DESTROYED) > 0


def inspector(sandbox: Sandbox) -> checking.Inspect:
    """Inspection in the sandbox; the first refusal found is the one the agency is told."""

    def look(source: Source, ending: str) -> Inspection:
        found = inspect(sandbox, source, ending)
        # A reason that no password would lift comes first.
        refusals = sorted(found.refusals, key=lambda one: one.code == "file-encrypted")
        return Inspection(
            found.file_type, found.findings, refusals[0].code if refusals else "", found.protected
        )

    return look


def consumers(units: UnitOfWorkFactory, desk: Desk, checkers: Checkers) -> dict[str, Consumer]:
    """Event type to consumer."""

    def check(event: Event, uow: UnitOfWork) -> None:
        checking.check_upload(
            event.body["upload"],
            units=units,
            uow=uow,
            desk=desk,
            checkers=checkers,
            on_moved=announce_after_move,
        )

    def note_register(event: Event, uow: UnitOfWork) -> None:
        with follow_handed_children(event.case, uow, desk):
            checked_texts.on_people_listed(event, uow)
        if uow.count(Case, id=event.case, state=CaseState.OPEN):
            settle_differences(event.case, uow, desk)
            copy_late_entries(event.case, uow, desk)

    def note_release_opened(event: Event, uow: UnitOfWork) -> None:
        was_open_before = uow.count(ReleaseNote, id=event.body["release"]) > 0
        if was_open_before:
            reviewer_tokens.end_with_access(event, uow, desk.vault)
        projections.release_opened(event, uow)

    def note_release_recalled(event: Event, uow: UnitOfWork) -> None:
        reviewer_tokens.end_with_access(event, uow, desk.vault)
        projections.release_recalled(event, uow)

    def note_pack_sent(event: Event, uow: UnitOfWork) -> None:
        keep_sent_signatures(event, uow, desk)
        on_pack_sent(event, uow, desk)

    def note_receipt(event: Event, uow: UnitOfWork) -> None:
        keep_sent_signatures(event, uow, desk)
        projections.on_panel_receipt(event, uow, desk)

    return {
        "upload.received": check,
        "register.people-listed": note_register,
        "secrets.changed": checked_texts.on_secrets_changed,
        "answer.checked": partial(checked_texts.on_answer_checked, desk=desk),
        "schedule.listed": partial(on_schedule_prepared, desk=desk),
        "schedule.prepared": partial(on_schedule_prepared, desk=desk),
        "author-list.sent": on_author_list_sent,
        "chronology.read": on_chronology_read,
        "document.needed": projections.document_needed,
        "document.progress": projections.document_progress,
        "document.quarantined": partial(projections.tell_of_quarantine, desk=desk),
        **dict.fromkeys(
            ("copies.closed", "copies.unasked", "names.unpicked", "papers.altered"),
            projections.tell_managers,
        ),
        **dict.fromkeys(("names.awaited", "export.awaited"), on_answer_awaited),
        **dict.fromkeys(("backup.overdue", "check.failed"), projections.tell_administrators),
        "export.agreed": projections.tell_of_export,
        "keyring.away": projections.tell_administrators,
        "conversion.failed": projections.tell_of_failed_conversion,
        **dict.fromkeys(
            ("name-model.missing", "landlock.missing", "tesseract.missing"),
            projections.tell_administrators,
        ),
        "file.access-changed": partial(on_file_access_changed, desk=desk),
        "document.held": partial(on_document_held, desk=desk),
        "deletion.stopped": wrong_files.on_deletion_stopped,
        "document.deleted": partial(wrong_files.on_document_deleted, desk=desk),
        "document.proposed": projections.document_proposed,
        "document.proved": projections.document_proved,
        "edition.proved": projections.edition_proved,
        "edition.blocked": projections.edition_blocked,
        "edition.questioned": on_edition_questioned,
        "edition.paused": on_edition_paused,
        "edition.withdrawn": projections.edition_withdrawn,
        "release.opened": note_release_opened,
        "release.expiry-changed": projections.release_expiry_changed,
        "release.recalled": note_release_recalled,
        "case.destroyed": projections.case_destroyed,
        "destruction.changed": partial(destruction.on_destruction_changed, desk=desk),
        "request.emailed": on_request_emailed,
        "delivery.failed": projections.delivery_failed,
        "delivery.settled": projections.delivery_settled,
        "decision.cleared": partial(projections.on_decision_cleared, desk=desk),
        "decision.blocked": partial(projections.on_decision_blocked, desk=desk),
        "decision.marked": marks.on_text_checked,
        "dispatch.changed": partial(on_dispatch_changed, desk=desk),
        "panel.pack-rehearsed": partial(on_pack_rehearsed, desk=desk),
        "panel.pack-sent": note_pack_sent,
        "panel.receipt-recorded": note_receipt,
    }


def ticks(
    units: UnitOfWorkFactory, desk: Desk, people: PeopleDesk | None = None
) -> tuple[Tick, ...]:
    """The timers: clocks and reminders, waiting uploads, parts no longer needed."""

    def ask_again() -> None:
        with units() as uow:
            checking.ask_again(uow=uow, desk=desk)
            uow.commit()

    def sweep() -> None:
        with units() as uow:
            while uploads.sweep_parts(uow=uow, desk=desk):
                uow.commit()

    def remind() -> None:
        with units() as uow:
            case_records.remind(declared(), uow=uow, desk=desk)
            remind_owners(uow, desk)
            uow.commit()

    def settle_publications() -> None:
        take_down_withdrawn(units, desk)
        send_held_copies(units, desk)

    old = frozenset[str]()

    def abandon() -> None:
        nonlocal old
        with units() as uow:
            old = uploads.abandon_old(old, uow=uow, desk=desk)
            uow.commit()

    return (
        Tick("intake.clocks", CLOCK_SECONDS, lambda: deadlines.refresh_all(units, desk)),
        Tick("intake.ask-scanner-again", SWEEP_SECONDS, ask_again),
        Tick("intake.sweep-parts", SWEEP_SECONDS, sweep),
        Tick("intake.abandon-uploads", ABANDON_SECONDS, abandon),
        Tick("intake.resume-packs", CLOCK_SECONDS, PackResumer(units, desk).resume_packs),
        Tick("intake.reminders", CLOCK_SECONDS, remind),
        Tick("intake.take-down-withdrawn", SWEEP_SECONDS, settle_publications),
        Tick(
            "intake.remind-of-referrals",
            REFERRAL_SECONDS,
            partial(remind_of_referrals, units, desk),
        ),
        Tick("intake.reconcile-copies", SWEEP_SECONDS, lambda: reconcile_copies(units, desk)),
        Tick("intake.cover-leave", CLOCK_SECONDS, lambda: team_roles.update_cover(units, desk)),
        Tick("intake.check-pool", CLOCK_SECONDS, lambda: check_pool(units, desk)),
        *conversions.list_timers(units, desk, people),
    )
