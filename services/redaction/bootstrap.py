"""Puts the redaction service together: consumers, pages and API."""

from collections.abc import Callable, Mapping
from functools import partial
from typing import cast

from cryptography.hazmat.primitives.asymmetric.ed25519 import Ed25519PrivateKey

from services.redaction.domain.chronology_records import RECORDS as CHRONOLOGY
from services.redaction.domain.closed_items import RECORDS as CLOSED_ITEMS
from services.redaction.domain.copies.file_titles import RECORDS as FILE_TITLES
from services.redaction.domain.marks.decisions import CERTAIN
from services.redaction.domain.outages import RECORDS as OUTAGES
from services.redaction.domain.outages import WATCH_SECONDS
from services.redaction.domain.papers.publications import UNNAMED, Publisher
from services.redaction.domain.recipients.choices import RECORDS as RECIPIENTS
from services.redaction.domain.recipients.name_choices import RECORDS as NAME_CHOICES
from services.redaction.domain.recipients.role_records import RECORDS as ROLES
from services.redaction.domain.schema import RECORDS as OWN_RECORDS
from services.redaction.domain.second_reading.records import RECORDS as SECOND_READING
from services.redaction.domain.spans import Detect
from services.redaction.earlier_data import conversions, waiting
from services.redaction.engine.copies import pipeline
from services.redaction.engine.copies.signing import SignPdf
from services.redaction.engine.detection.verifier_matches import DETECT
from services.redaction.handlers.approving.board import waiting_work
from services.redaction.handlers.approving.names_and_roles import role_lists
from services.redaction.handlers.approving.typed_text import answer_texts, decision_texts
from services.redaction.handlers.approving.typed_text.text_checker import Prove
from services.redaction.handlers.approving.typed_text.title_checker import TitleChecker
from services.redaction.handlers.building import case_reading, editions
from services.redaction.handlers.chronology import copies as chronology_copies
from services.redaction.handlers.chronology import files as chronology_files
from services.redaction.handlers.documents import deadlines
from services.redaction.handlers.documents.case_files import open_text
from services.redaction.handlers.documents.papers import authorship
from services.redaction.handlers.documents.papers.asked_agencies import on_agencies_listed
from services.redaction.handlers.documents.recipients import requesters
from services.redaction.handlers.documents.recipients.choices import (
    on_annexes_chosen,
    on_report_finished,
)
from services.redaction.handlers.documents.register.searching import look_at_searches
from services.redaction.handlers.reading import (
    destroyed_files,
    readings,
    rereading,
    stored_passages,
)
from services.redaction.handlers.reading.detection.verifier_readings import VerifierReadings
from services.redaction.handlers.reading.register import registers
from services.redaction.handlers.reading.safeguards import (
    NONE_REQUIRED,
    Safeguards,
    list_outages,
    read_unless_pages_wait,
    record_outages,
)
from services.redaction.handlers.reading.twins import on_document_withdrawn, on_wrong_file_decided
from services.redaction.handlers.reading.versions import ended_versions
from services.redaction.handlers.rules.catching_up import catch_up_case, catch_up_passages
from services.redaction.handlers.rules.name_changes import follow_names
from services.redaction.handlers.rules.withholding import likenesses
from services.redaction.handlers.rules.withholding.case_secrets import get_version
from services.redaction.readers.host.client import read_document
from services.redaction.readers.recognition.ppocr.files import find_models
from services.redaction.web import api, pages
from services.redaction.web.board import api as board_api
from services.redaction.web.case_table import api as table_api
from services.redaction.web.catching_up import catch_up_when_opened
from services.redaction.web.chronology import api as chronology_api
from services.redaction.web.chronology import page as chronology
from services.redaction.web.copies import file_titles
from services.redaction.web.copy_stops import stop_copies_at_once
from services.redaction.web.desk import Desk
from services.redaction.web.marks import api as workbench_api
from services.redaction.web.names import labels_api
from services.redaction.web.other_services import NOT_CONNECTED, OtherServices
from services.redaction.web.papers import check
from services.redaction.web.second_reading import api as second_reading_api
from services.redaction.web.wrong_child import close_wrong_files
from shared.contracts.envelope import Event
from shared.crypto.framing import Json
from shared.crypto.receipts import sign_receipt
from shared.domain.access.access_tokens import Verify
from shared.ports.clock import Clock
from shared.ports.messaging import Units
from shared.ports.queue_names import QueueNames, find_no_names
from shared.ports.releases import Releases, nothing_released
from shared.ports.retry import commit_with_retry
from shared.ports.sandbox import Sandbox
from shared.ports.unit_of_work import UnitOfWork, UnitOfWorkFactory
from shared.ports.vault import Vault
from shared.records import restore_holds
from shared.sealed.sealed_text import ignore_destroyed_key, is_case_destroyed
from shared.service import Consumer, Service, Tick
from shared.settings import load_settings
from shared.system.cores import count_cores
from shared.web import titles
from shared.web.access import projection
from shared.web.app import create_app
from shared.web.destroyed_cases import close_pages
from shared.web.retry import READS_FIRST
from shared.web.settings import WebSettings

NAME = "redaction"
MOUNT = "/redaction"
RECORDS = (
    *OWN_RECORDS,
    *SECOND_READING,
    *RECIPIENTS,
    *CHRONOLOGY,
    *FILE_TITLES,
    *CLOSED_ITEMS,
    *ROLES,
    *NAME_CHOICES,
    *OUTAGES,
    *projection.RECORDS,
    *restore_holds.RECORDS,
    *titles.RECORDS,
)


def build(
    *,
    units: Units,
    vault: Vault,
    sandbox: Sandbox,
    clock: Clock,
    signing_key: Ed25519PrivateKey,
    sign_pdf: SignPdf,
    web: WebSettings,
    verify: Verify,
    prove: Prove = pipeline.prove,
    detect: Detect = DETECT,
    page_dpi: int = pipeline.DPI,
    releases: Releases = nothing_released,
    ocr: bool | None = None,
    detect_in_requests: Detect | None = None,
    find_names: QueueNames = find_no_names,
    publisher: Publisher = UNNAMED,
    others: OtherServices = NOT_CONNECTED,
    safeguards: Safeguards = NONE_REQUIRED,
) -> Service:
    """The service, ready to be run. ``signing_key`` signs certificates, ``sign_pdf`` editions.

    ``releases`` asks storage what a recipient may read, for their chronology. ``ocr`` says
    whether scans are read; by default as ``ocr_available``. ``detect_in_requests`` checks a title
    while its writer waits; ``detect`` checks it again before it leaves.
    """
    desk = Desk(units=units, vault=vault, sandbox=sandbox, clock=clock, publisher=publisher)
    title_checker = TitleChecker(units, vault, detect, prove)
    workshop = editions.Workshop(
        units=units,
        vault=vault,
        sandbox=sandbox,
        clock=clock,
        sign=lambda fields: sign_receipt(signing_key, cast(Mapping[str, Json], fields)),
        sign_pdf=sign_pdf,
        prove=prove,
        dpi=page_dpi,
        check_title=title_checker.is_readable,
        check_heading=TitleChecker(units, vault, detect, prove, quotes_record=True).is_readable,
        verifier=VerifierReadings(units, vault, sandbox, page_dpi, safeguards),
        publisher=publisher,
    )
    application = create_app(
        NAME,
        blueprints=[
            pages.blueprint(desk, find_names, others),
            file_titles.blueprint(
                desk, TitleChecker(units, vault, detect_in_requests or detect, prove)
            ),
            check.blueprint(desk, detect_in_requests or detect),
            api.blueprint(desk),
            workbench_api.blueprint(desk),
            labels_api.blueprint(desk),
            second_reading_api.blueprint(desk),
            board_api.blueprint(desk),
            table_api.blueprint(desk),
            chronology.blueprint(workshop, releases),
            chronology_api.blueprint(workshop, releases),
        ],
        access=projection.ProjectedAccess(units),
        settings=web,
        verify=verify,
        clock=clock,
    )
    close_pages(application, partial(is_case_destroyed, vault=vault), kept=("/cases/<case>/board",))
    waiting.hold_requests(application, units)
    close_wrong_files(application, units)
    catch_up_when_opened(application, desk)
    stop_copies_at_once(application, units, vault)
    application.config[READS_FIRST] = True  # reading a case writes much, and for long
    application.jinja_env.globals["list_outages"] = partial(list_outages, safeguards, units, clock)
    watch = partial(record_outages, safeguards, units, clock)
    return Service(
        name=NAME,
        mount=MOUNT,
        web=application,
        uow=units,
        ticks=(
            Tick("redaction.watch-safeguards", WATCH_SECONDS, watch),
            conversions.make_timer(units, vault, clock),
        ),
        consumers=_consumers(
            units, vault, sandbox, workshop, detect, title_checker, safeguards, ocr=ocr
        ),
        admit=partial(waiting.hold_event, units=units),
        figures=(partial(look_at_searches, units, vault, clock),),
    )


def ocr_available() -> bool:
    """Whether the models are there and ``LOCKGATE_OCR`` allows; else scans wait for a person."""
    return find_models() is not None and load_settings().ocr


def _on_names_changed(
    follow_rules: Callable[[Event], None],
    check_decisions: Callable[[Event], None],
    event: Event,
    _uow: UnitOfWork,
) -> None:
    """An officer may have redacted a name that stands in the text of a pack that has not left."""
    follow_rules(event)
    with ignore_destroyed_key():
        check_decisions(event)


def _consumers(
    units: UnitOfWorkFactory,
    vault: Vault,
    sandbox: Sandbox,
    workshop: editions.Workshop,
    detect: Detect,
    title_checker: TitleChecker,
    safeguards: Safeguards,
    *,
    ocr: bool | None,
) -> dict[str, Consumer]:
    ocr = ocr_available() if ocr is None else ocr
    read = partial(read_document, sandbox, ocr=ocr, jobs=count_cores())
    read_new = partial(read_unless_pages_wait, safeguards, read)

    check_decisions = partial(
        decision_texts.check_again, units=units, vault=vault, detect=detect, prove=workshop.prove
    )

    def check_texts(event: Event) -> None:
        try:
            check_decisions(event)
        finally:
            title_checker.withdraw_failing(event.case)

    def follow_rules(event: Event, _uow: UnitOfWork | None = None) -> None:
        """What a change leaves to a worker."""
        case = event.case
        with ignore_destroyed_key():
            destroyed = destroyed_files.list_destroyed(case, units, vault)
            for item in destroyed:
                commit_with_retry(
                    partial(destroyed_files.forget_hashes, item, uow := units(), vault), uow
                )
            if destroyed:
                uow = units()
                commit_with_retry(partial(stored_passages.forget_wordings, case, uow, vault), uow)
            catch_up_case(case, units, vault, workshop.clock.now())
            if destroyed and event.type != "names.changed":
                read_text = partial(read, ocr=False)
                destroyed_files.search_surviving_copies(case, destroyed, read_text, units, vault)
            likenesses.compare_files(case, units, vault, sandbox)

    def read_again(event: Event) -> None:
        rereading.read_again(
            event,
            units=units,
            vault=vault,
            detect=detect,
            verifier=workshop.verifier,
            publisher=workshop.publisher.name,
        )
        follow_rules(event)

    def on_secrets_changed(event: Event, _uow: UnitOfWork) -> None:
        with units() as uow:
            if get_version(event.case, uow) > event.body["version"]:
                return  # a newer one follows
        try:
            follow_rules(event)
            for damaged in catch_up_passages(event.case, units, vault):
                open_text(damaged, vault)  # raises the alarm
        finally:
            check_texts(event)

    return {
        **projection.consumers(),
        "membership.granted": waiting_work.on_membership_granted,
        "membership.revoked": follow_names(
            waiting_work.follow_recipients(projection.on_membership_revoked)
        ),
        "role-hold.lifted": projection.on_role_hold_lifted,
        "work.asked": waiting_work.on_work_asked,
        "case.opened": partial(registers.on_case_opened, vault=vault),
        "case.linked": partial(registers.on_case_linked, vault=vault),
        "exact-dates.chosen": partial(registers.on_exact_dates_chosen, vault=vault),
        "agencies.listed": partial(on_agencies_listed, vault=vault),
        "case.details-entered": partial(
            registers.on_details_entered, vault=vault, clock=workshop.clock, units=units
        ),
        **dict.fromkeys(
            ("document.accepted", "reading.requested"),
            partial(
                readings.on_document_accepted,
                units=units,
                vault=vault,
                read=read_new,
                read_table=partial(read_new, hint="csv"),
                read_paper=partial(read_new, hint="paper"),
                unpack=partial(read, ocr=False),
                ocr=ocr,
                detect=detect,
                certain=CERTAIN,
                publisher=workshop.publisher.name,
                verifier=workshop.verifier,
                safeguards=safeguards,
            ),
        ),
        "report.finished": waiting_work.follow_recipients(on_report_finished),
        "document.translated": titles.on_document_translated,
        "document.named": waiting_work.follow_document(titles.on_document_named),
        "annexes.chosen": waiting_work.follow_recipients(on_annexes_chosen),
        "deadline.changed": waiting_work.follow_recipients(deadlines.on_deadline_changed),
        "requester.changed": waiting_work.follow_recipients(requesters.on_requester_changed),
        "answer.written": partial(
            answer_texts.on_answer_written,
            units=units,
            vault=vault,
            detect=detect,
            prove=workshop.prove,
        ),
        "chronology.requested": partial(
            chronology_copies.on_chronology_requested, workshop=workshop
        ),
        "services.asked": chronology_files.on_services_asked,
        "reading.chosen": follow_names(
            waiting_work.follow_recipients(case_reading.on_reading_chosen)
        ),
        "document.replaced": ended_versions.on_document_replaced,
        "document.withdrawn": partial(on_document_withdrawn, vault=vault),
        "wrong-file.decided": waiting_work.follow_recipients(
            partial(on_wrong_file_decided, vault=vault)
        ),
        "document.written": waiting_work.follow_document(authorship.on_document_written),
        "register.changed": partial(
            registers.on_register_changed,
            documents=read_again,
            texts=check_texts,
        ),
        "case.upgraded": lambda event, _uow: read_again(event),
        "roles.changed": partial(role_lists.on_roles_changed, checker=title_checker),
        "names.changed": partial(_on_names_changed, follow_rules, check_decisions),
        "sources.destroyed": follow_rules,
        "document.deleted": partial(destroyed_files.on_document_deleted, vault=vault),
        "secrets.changed": on_secrets_changed,
        "edition.approved": partial(editions.on_edition_approved, workshop=workshop),
        **dict.fromkeys(
            ("decision.prepared", "decision.passed"),
            partial(
                decision_texts.on_decision_prepared,
                units=units,
                vault=vault,
                detect=detect,
                prove=workshop.prove,
            ),
        ),
    }
