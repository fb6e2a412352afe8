"""Puts storage together: the vault, the log, releases, consumers, timers, pages and API."""

from collections.abc import Callable
from functools import partial

from cryptography.hazmat.primitives.asymmetric.ed25519 import Ed25519PrivateKey
from flask import Blueprint

from services.storage.domain.citations import RECORDS as CITATION_RECORDS
from services.storage.domain.reader_records import RECORDS as READER_RECORDS
from services.storage.domain.records import RECORDS as OWN_RECORDS
from services.storage.domain.retention import Rules
from services.storage.domain.role_records import RECORDS as ROLE_RECORDS
from services.storage.earlier_data import conversions
from services.storage.handlers import facts
from services.storage.handlers.audit import viewings
from services.storage.handlers.reader import released
from services.storage.handlers.reader.label_key import on_roles_changed
from services.storage.handlers.reader.questions import on_question_told
from services.storage.handlers.releases import advocate_limits
from services.storage.handlers.releases.conversions import on_conversion_told
from services.storage.handlers.releases.copy_waits import (
    on_copies_searched,
    on_copies_unsearched,
    on_edition_paused,
)
from services.storage.handlers.releases.family_holds import (
    on_family_hold_changed,
    on_health_hold_changed,
)
from services.storage.handlers.releases.packs import on_pack_readable
from services.storage.handlers.releases.restore_holds import on_hold_decided
from services.storage.handlers.retention.deletion import on_deletion_agreed
from services.storage.handlers.retention.duplicates import on_duplicate_closed
from services.storage.handlers.retention.publications import on_review_published
from services.storage.handlers.search_index import Indexer
from services.storage.maintenance.key_jobs import KeyJobs, nothing_else
from services.storage.maintenance.keyring_watch import KeyringWatch
from services.storage.maintenance.old_root_keys import retire_kept_roots
from services.storage.maintenance.routines import RoutineWatch
from services.storage.maintenance.scrubbing import RATE, Scrubber
from services.storage.maintenance.scrubbing import SECONDS as SCRUB_SECONDS
from services.storage.sealing.custody import no_scrub
from services.storage.sealing.request_holds import on_request_hold_changed
from services.storage.sealing.vault import StorageVault
from services.storage.transparency.log import Log
from services.storage.transparency.publishing import Publisher, Publishing
from services.storage.web import api, export_pages, pages, vault_api
from services.storage.web.audit import public_log, seen_pages
from services.storage.web.audit.seen_desk import SeenDesk
from services.storage.web.desk import Desk
from services.storage.web.downloads.packaging import Packaging
from services.storage.web.maintenance import key_api, key_pages, scrub_pages
from services.storage.web.maintenance.key_desk import KeyDesk
from services.storage.web.reader import contact
from services.storage.web.releases import access, package_api, package_pages
from services.storage.web.retention import api as retention_api
from services.storage.web.retention import pages as retention_pages
from services.storage.web.retention.desk import RetentionDesk
from shared.crypto.notes import NoteSigner
from shared.domain.access.access_tokens import Verify
from shared.ports.blobs import Blobs
from shared.ports.case_holds import FindStanding
from shared.ports.clock import Clock
from shared.ports.keyring import Keyring
from shared.ports.keys import Keys
from shared.ports.page_facts import FindReturns, FindSender, ask_nobody
from shared.ports.reviewer_tokens import FindTokenHolder, find_no_holder
from shared.ports.sandbox import Sandbox
from shared.ports.unit_of_work import UnitOfWorkFactory
from shared.records import chronologies, restore_holds
from shared.service import Consumer, Service, Tick
from shared.web import titles
from shared.web.access import projection
from shared.web.app import create_app
from shared.web.destroyed_cases import close_pages
from shared.web.settings import WebSettings

NAME = "storage"
MOUNT = "/library"
RECORDS = (
    *OWN_RECORDS,
    *READER_RECORDS,
    *CITATION_RECORDS,
    *ROLE_RECORDS,
    *projection.RECORDS,
    *titles.RECORDS,
    *chronologies.RECORDS,
    *restore_holds.RECORDS,
)
EXPIRY_SECONDS = 60.0
TENDING_SECONDS = 3600.0
WATCHING_SECONDS = 60.0
ROUTINES_SECONDS = 900.0
KEY_JOBS_SECONDS = 5.0
INDEXING = "storage.index"
INDEXING_SECONDS = 5.0
PUBLISHING_SECONDS = 10.0
_KEPT_PAGES = (
    "/cases/<case>/retention",
    "/cases/<case>/destruction/certificate",
    "/cases/<case>/destruction/sources/certificate",
    "/cases/<case>/export",
    "/cases/<case>/seen",
)
"""Of a destroyed case: what shows that it was destroyed, and who had read it."""


def build(
    *,
    units: UnitOfWorkFactory,
    blobs: Blobs,
    keys: Keys,
    keyring: Keyring,
    clock: Clock,
    log_key: Ed25519PrivateKey,
    bundles_key: Ed25519PrivateKey,
    log_origin: str,
    web: WebSettings,
    verify: Verify,
    serve_vault: bool = False,
    called: Callable[[str], str] = str,
    scrub: Callable[[], None] = no_scrub,
    publishing: Publishing | None = None,
    scrub_rate: int = RATE,
    others: Callable[[], None] = nothing_else,
    rules: Rules | None = None,
    sandbox: Sandbox | None = None,
    find_returns: FindReturns = ask_nobody,
    find_sender: FindSender = ask_nobody,
    find_standing: FindStanding = ask_nobody,
    find_token_holder: FindTokenHolder = find_no_holder,
    is_live: bool = False,
) -> tuple[Service, StorageVault]:
    """The service, ready to be run, and the vault for the others.

    ``log_key`` signs the log's checkpoints under ``log_origin`` (``lockgate.example/log``), which
    must never change for a log that exists. ``bundles_key`` signs packages. ``serve_vault`` adds
    the vault's own routes, for services that run apart; whatever stands in front must keep them
    from the internet. ``called`` tells what a person is called on pages; without it they are
    shown by their ids. ``scrub`` leaves nothing of deleted rows in the database's journal. Call
    the vault's ``move_keys`` and ``tend`` before anything is served. ``publishing`` says where
    the log's public files lie and who is asked to witness them; without it there are none.
    ``others`` wraps anew what else hangs on the root key, when that is rotated. ``scrub_rate``
    is how many stored bytes a second are read again in the background; with 0 none are.
    ``rules`` say how long records are kept. In ``sandbox`` released files are taken apart for
    reading in a browser; without one they are only downloaded. ``find_sender`` asks intake whose a
    document is, and ``find_returns`` when a report is due. That is also passed on for a redaction
    service that runs apart.
    ``find_token_holder`` asks intake whose a reviewer's token is, and ``find_standing`` what holds
    a case. Without that, nothing is destroyed. A site that ``is_live`` expects nightly backups.
    """
    log = Log(NoteSigner(log_origin, log_key), clock)
    vault = StorageVault(units, blobs, keys, keyring, log, clock, scrub=scrub)
    desk = Desk(units, vault, log, clock, Packaging(vault, clock, bundles_key), sandbox)
    retention_desk = RetentionDesk(vault, rules or Rules(), find_standing)
    seen = SeenDesk(units, vault, log, clock)
    scrubber = Scrubber(vault.turns, blobs, vault.ring, log, clock, rate=scrub_rate)
    key_jobs = KeyJobs(vault, others=others)
    routines = RoutineWatch(vault.turns, clock, is_live=is_live)
    key_desk = KeyDesk(vault, key_jobs, desk.cases)
    publisher = Publisher(units, log, clock, publishing) if publishing else None
    blueprints: list[Blueprint] = [
        pages.blueprint(desk, called, publisher, find_returns),
        api.blueprint(desk, seen),
        contact.blueprint(units),
        package_pages.blueprint(desk),
        package_api.blueprint(desk),
        seen_pages.blueprint(seen, called, find_sender),
        key_pages.blueprint(key_desk),
        key_api.keys_blueprint(key_desk),
        scrub_pages.blueprint(scrubber),
        retention_pages.blueprint(retention_desk),
        export_pages.blueprint(retention_desk),
        retention_api.blueprint(retention_desk),
    ]
    if serve_vault:
        blueprints.append(
            vault_api.blueprint(vault, viewings.over(units), released.over(units, clock, called))
        )
        list_access = partial(access.list_access, units, clock, called)
        blueprints.append(access.make_blueprint(list_access, find_returns))
    if publisher:
        blueprints.append(public_log.blueprint(publisher))
    application = create_app(
        NAME,
        blueprints=blueprints,
        access=projection.ProjectedAccess(units),
        settings=web,
        verify=verify,
        clock=clock,
        find_token_holder=find_token_holder,
    )
    close_pages(application, retention_desk.is_destroyed, _KEPT_PAGES)
    service = Service(
        name=NAME,
        mount=MOUNT,
        web=application,
        uow=units,
        consumers={
            **consumers(log, clock, vault),
            **conversions.list_consumers(vault),
        },
        ticks=(
            Tick("storage.expire-releases", EXPIRY_SECONDS, desk.expire),
            Tick("storage.finish-destructions", EXPIRY_SECONDS, vault.finish_destructions),
            Tick("storage.finish-destroying-cases", EXPIRY_SECONDS, retention_desk.finish),
            Tick("storage.tend-keyring", TENDING_SECONDS, vault.tend),
            Tick("storage.retire-root-keys", TENDING_SECONDS, partial(retire_kept_roots, vault)),
            Tick("storage.watch-keyring", WATCHING_SECONDS, KeyringWatch(vault).tick),
            Tick("storage.watch-routines", ROUTINES_SECONDS, routines.tick),
            Tick("storage.key-jobs", KEY_JOBS_SECONDS, key_jobs.work),
            *((Tick("storage.scrub", SCRUB_SECONDS, scrubber.tick),) if scrub_rate else ()),
            *publishing_ticks(publisher),
            *((make_indexing_tick(units, vault, sandbox),) if sandbox else ()),
        ),
    )
    return service, vault


def make_indexing_tick(units: UnitOfWorkFactory, vault: StorageVault, sandbox: Sandbox) -> Tick:
    """The timer that reads released editions into the search index."""
    return Tick(INDEXING, INDEXING_SECONDS, Indexer(units, vault, sandbox).tick)


def publishing_ticks(publisher: Publisher | None) -> tuple[Tick, ...]:
    """The timer that keeps the public files in step with the log."""
    if publisher is None:
        return ()
    return (Tick("storage.publish-log", PUBLISHING_SECONDS, publisher.publish),)


def consumers(log: Log, clock: Clock, vault: StorageVault | None = None) -> dict[str, Consumer]:
    """Event type to consumer."""
    settling = {
        "membership.granted": facts.on_membership_granted,
        "membership.revoked": facts.on_membership_revoked,
        "document.replaced": facts.on_document_withdrawn,
        "document.withdrawn": facts.on_document_withdrawn,
        "edition.withdrawn": facts.on_edition_withdrawn,
        "pack.readable": on_pack_readable,
        "copies.searched": on_copies_searched,
        "edition.paused": on_edition_paused,
        "family-hold.changed": on_family_hold_changed,
        "family.not-told": on_family_hold_changed,
        "health-hold.changed": on_health_hold_changed,
    }
    return {
        **projection.consumers(),
        **{name: partial(consumer, log=log, clock=clock) for name, consumer in settling.items()},
        "edition.proved": partial(facts.on_edition_proved, log=log, clock=clock, vault=vault),
        "advocate.admitted": advocate_limits.on_advocate_admitted,
        "request-hold.changed": partial(on_request_hold_changed, log=log),
        "duplicate.closed": partial(on_duplicate_closed, log=log),
        "deletion.agreed": partial(on_deletion_agreed, log=log),
        "case.opened": facts.on_case_opened,
        "copies.unsearched": on_copies_unsearched,
        **dict.fromkeys(("conversion.failed", "conversion.finished"), on_conversion_told),
        "file.access-changed": facts.on_file_access_changed,
        "review.published": partial(on_review_published, log=log),
        "restore-hold.decided": partial(on_hold_decided, log=log),
        **dict.fromkeys(("roles.changed", "roles.listed"), on_roles_changed),
        "document.translated": titles.on_document_translated,
        "document.named": titles.on_document_named,
        **dict.fromkeys(("question.asked", "question.answered"), on_question_told),
        "chronology.read": chronologies.on_chronology_read,
    }
