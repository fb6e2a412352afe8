"""Puts services together from settings: all four in one process, or one alone.

The composition root: it alone knows every service. ``Ground`` is what each stands on: settings, who
signs, the bus and the clock. ``compose_site`` mounts the four web applications behind one origin,
with the vault and the questions between services as direct calls; ``standalone`` composes one
of them with the same builders, and asks the others over HTTP.
"""

import hashlib
import json
import threading
from collections.abc import Callable, Sequence
from contextlib import closing
from dataclasses import dataclass
from functools import partial
from pathlib import Path

from sqlalchemy import Engine
from werkzeug.middleware.dispatcher import DispatcherMiddleware

import services.intake.bootstrap as intake
import services.notification.bootstrap as notification
import services.redaction.bootstrap as redaction
import services.storage.bootstrap as storage
from services.hosting.identity import (
    BUNDLES_KEY,
    DIRECTORY_SECRET,
    DOCUMENTS_SECRET,
    FORMS_SECRET,
    LOG_KEY,
    PACKS_KEY,
    Identity,
    on_one_machine,
    rewrap_secrets,
    signing_key,
)
from services.hosting.lost_data import refuse_used_keyring
from services.hosting.safeguards import open_safeguards, requires_landlock
from services.hosting.statements import load_statements
from services.intake import queue_names
from services.intake.api.client_description import Describe, describe_nothing
from services.intake.domain.deadlines.due_dates import LocalPractice
from services.intake.handlers.desk import Partnership, Viewers, Viewing
from services.intake.pages.page_answers import get_answers
from services.intake.people.handlers import directory, reviewer_tokens
from services.intake.people.hashing import DirectoryKey, Passwords
from services.intake.people.pages.work_account import RETURN
from services.intake.people.ports import Desk as PeopleDesk
from services.intake.review.handlers.correspondence import shown_mailings
from services.intake.review.handlers.rapid_review.sections_file import load_sections
from services.notification.domain.packs import receipt_id
from services.redaction.domain.papers.publications import Publisher
from services.redaction.engine.copies.signing import signed_pdf
from services.redaction.engine.detection.detectors import make_detections
from services.redaction.engine.papers.logo import load_logo
from services.redaction.web.other_services import NOT_CONNECTED, OtherServices
from services.storage.domain.records import CaseKey, UnmovedKey
from services.storage.domain.retention import Rules
from services.storage.handlers.audit import viewings
from services.storage.handlers.reader import released
from services.storage.sealing.vault import StorageVault
from services.storage.transparency.log import Log
from services.storage.transparency.publishing import Publishing
from services.storage.transparency.snapshot_periods import record_snapshot_days
from services.storage.transparency.witnessing import Witness
from services.storage.web.releases.access import list_access
from shared.adapters.clock_system import SystemClock
from shared.adapters.database.engines import scrub
from shared.adapters.database.unit_of_work import SqlUnits, sql_unit_of_work
from shared.adapters.holidays_govuk import england_and_wales, uk_wide
from shared.adapters.migrate import migrate
from shared.adapters.panel_http import HttpPanelGateway
from shared.adapters.sandbox import landlock
from shared.adapters.sandbox.process import ProcessSandbox
from shared.adapters.texts_notify import open_texter
from shared.adapters.witness_http import ask_witness
from shared.contracts.events import SERVICES
from shared.crypto.document_keys import DocumentKey, operator_document_key, own_document_key
from shared.crypto.keys import public_key_from_pem, public_key_to_pem
from shared.crypto.notes import NoteSigner
from shared.crypto.recipients import Recipient
from shared.domain.access.policy import Target
from shared.domain.errors import Invalid
from shared.observe import trace
from shared.observe.log import logger
from shared.observe.sandbox import CountedSandbox
from shared.ports.bus import Bus
from shared.ports.case_holds import CaseStanding, FindStanding
from shared.ports.clock import Clock
from shared.ports.identity_provider import IdentityProvider
from shared.ports.keyring import Keyring
from shared.ports.keys import Keys
from shared.ports.mailings import ReadMailings, refuse_mailings
from shared.ports.page_facts import FindReturns, FindSender, Returns, ask_nobody
from shared.ports.queue_names import QueueNames, find_no_names
from shared.ports.records import Record
from shared.ports.releases import Releases, nothing_released
from shared.ports.reviewer_tokens import FindTokenHolder, TokenHolder, find_no_holder
from shared.ports.sandbox import Sandbox
from shared.ports.vault import Vault
from shared.runtime import compose
from shared.runtime.runner import Lanes, Running, run_service
from shared.service import Service
from shared.settings import Settings, read_secret
from shared.system.cores import count_cores
from shared.web.descriptions import read_description
from shared.web.settings import WebSettings

RECORDS: dict[str, Sequence[Record]] = {
    intake.NAME: intake.RECORDS,
    redaction.NAME: redaction.RECORDS,
    storage.NAME: storage.RECORDS,
    notification.NAME: notification.RECORDS,
}
LOG_ORIGIN = "lockgate/log"
_MOST_CONSUMERS = 8  # they detect and build in one interpreter, which more would only wait for


@dataclass(frozen=True, slots=True)
class Ground:
    """What every service stands on."""

    settings: Settings
    identity: Identity
    bus: Bus
    clock: Clock

    def units(self, name: str, *, migrated: bool = False) -> SqlUnits:
        """A service's own database, brought up to date unless it is ``migrated`` already."""
        engine = compose.open_database(self.settings, name)
        if not migrated:
            migrate(name, engine)
        sign = self.identity.private[name].sign
        return sql_unit_of_work(name, engine, RECORDS[name], sign, self.clock, trace.current)

    def web(self, mount: str) -> WebSettings:
        """What the front door of the service mounted there is told."""
        https = self.settings.base_url.startswith("https://")
        secret = self.identity.secret(FORMS_SECRET)
        return WebSettings(
            secret_key=hashlib.sha256(secret + mount.encode()).digest(),
            mount=mount,
            https=https,
            origin=self.settings.base_url if https else "",
            proxies=self.settings.proxies,
            rehearsal=compose.is_rehearsal(self.settings),
            contact=self.settings.contact,
            indexing=self.settings.index_published_reviews,
        )


@dataclass(frozen=True, slots=True)
class Site:
    """Everything composed: the services, the vault they share, the bus, and one web application."""

    ground: Ground
    services: tuple[Service, ...]
    vault: StorageVault
    people: PeopleDesk

    @property
    def settings(self) -> Settings:
        """The settings it was composed from."""
        return self.ground.settings

    def wsgi(self) -> DispatcherMiddleware:
        """The four applications behind one origin."""
        mounted = {service.mount: service.web for service in self.services}
        root = mounted.pop("")
        return DispatcherMiddleware(root, mounted)

    def start(self, stop: threading.Event, of_redaction: Lanes | None = None) -> list[Running]:
        """Start every relay, consumer and timer; they end when ``stop`` is set.

        ``of_redaction`` says which of redaction's queues this process works on; by default all.
        """
        self.ground.bus.declare()
        verify, clock = self.ground.identity.verify, self.ground.clock
        lanes = {redaction.NAME: of_redaction or Lanes(consumers=count_consumers())}
        run = partial(run_service, bus=self.ground.bus, verify=verify, clock=clock, stop=stop)
        return [run(service, lanes=lanes.get(service.name)) for service in self.services]


def count_consumers() -> int:
    """One more than there are cores, so that long work on every core leaves a letter its turn."""
    return min(count_cores() + 1, _MOST_CONSUMERS)


def open_sandbox(settings: Settings) -> Sandbox:
    """The sandbox in which a service reads files."""
    return CountedSandbox(ProcessSandbox(require_landlock=requires_landlock(settings)))


def warn_without_landlock(settings: Settings) -> None:
    """Log it where the kernel has no Landlock; for the start of a process that reads files."""
    if not landlock.version():
        logger().warning(
            "landlock-missing",
            state="files-held-back" if requires_landlock(settings) else "files-read",
            reason="nothing would keep a parser from reading keys: run 'lockgate doctor'",
        )


def compose_site(settings: Settings, panel: notification.Panel, clock: Clock) -> Site:
    """Open everything and put the four services together. Databases are brought up to date."""
    keys = compose.open_keys(settings)
    identity = on_one_machine(settings.under_data("keys"), keys)
    ground = Ground(settings, identity, compose.open_bus(settings, clock), clock)
    units = {name: ground.units(name) for name in SERVICES}

    def called(person: str) -> str:  # asked only once the vault, made below, is there
        with units["intake"]() as uow:
            return directory.name_of(person, uow=uow, vault=vault)

    def find_sender(document: str) -> Target:  # asked only once intake, made below, is there
        return intake_answers.find_sender(document)

    def find_returns(case: str) -> Returns:  # as ``find_sender``
        return intake_answers.find_returns(case)

    def find_standing(case: str) -> CaseStanding:  # as ``find_sender``
        return intake_answers.find_standing(case)

    def find_token_holder(untrusted_secret: str) -> TokenHolder | None:  # as ``called``
        return reviewer_tokens.find_holder(people, untrusted_secret)

    storage_service, vault = build_storage(
        ground,
        units["storage"],
        keys,
        called,
        find_returns=find_returns,
        find_sender=find_sender,
        find_standing=find_standing,
        find_token_holder=find_token_holder,
    )
    people = people_desk(ground, units["intake"], vault)
    sandbox = open_sandbox(settings)
    viewers = viewers_of(viewings.over(units["storage"]))
    describe_storage = partial(read_description, storage_service.web)
    intake_service = build_intake(
        ground, units["intake"], vault, sandbox, viewers, describe_storage=describe_storage
    )
    intake_answers = get_answers(intake_service)
    others = OtherServices(
        find_returns=intake_answers.find_returns,
        list_access=partial(list_access, units["storage"], clock, called),
    )
    together = (
        intake_service,
        build_redaction(
            ground,
            units["redaction"],
            vault,
            sandbox,
            released.over(units["storage"], clock, called),
            partial(queue_names.find_names, units["intake"], vault),
            others,
        ),
        storage_service,
        build_notification(
            ground,
            units["notification"],
            vault,
            panel,
            partial(shown_mailings.read_mailings, units["intake"], vault),
        ),
    )
    return Site(ground, together, vault, people)


def build_storage(
    ground: Ground,
    units: SqlUnits,
    keys: Keys,
    called: Callable[[str], str],
    *,
    serve_vault: bool = False,
    find_returns: FindReturns = ask_nobody,
    find_sender: FindSender = ask_nobody,
    find_standing: FindStanding = ask_nobody,
    find_token_holder: FindTokenHolder = find_no_holder,
) -> tuple[Service, StorageVault]:
    """Storage and its vault, with the directory's key made."""
    keyring = compose.open_keyring(ground.settings)
    _settle_folders(ground.settings, units, keyring)
    service, vault = storage.build(
        units=units,
        blobs=compose.open_blobs(ground.settings),
        keys=keys,
        keyring=keyring,
        clock=ground.clock,
        log_key=ground.identity.private[LOG_KEY],
        bundles_key=ground.identity.private[BUNDLES_KEY],
        log_origin=LOG_ORIGIN,
        web=ground.web(storage.MOUNT),
        verify=ground.identity.verify,
        serve_vault=serve_vault,
        scrub=partial(scrub, units.engine),
        called=called,
        find_returns=find_returns,
        find_sender=find_sender,
        find_standing=find_standing,
        find_token_holder=find_token_holder,
        publishing=_publishing(ground.settings),
        scrub_rate=ground.settings.scrub_mib_a_second << 20,
        rules=_rules(ground.settings),
        is_live=_is_storage_live(ground.settings, apart=serve_vault),
        sandbox=open_sandbox(ground.settings),
        others=partial(rewrap_secrets, ground.settings.under_data("keys"), keys),
    )
    days = ground.settings.keyring_snapshot_days
    vault.turns.write(lambda uow: record_snapshot_days(days, uow, vault.on_log))
    vault.move_keys()
    vault.tend()
    vault.create_case("directory")
    return service, vault


def _is_storage_live(settings: Settings, *, apart: bool) -> bool:
    """Apart, storage is told of no mailbox, and goes by the site's address."""
    if apart:
        return compose.is_served(settings) and not settings.rehearsal
    return compose.is_live(settings, apart=False)


def _settle_folders(settings: Settings, units: SqlUnits, keyring: Keyring) -> None:
    """Make the folders of objects and keyring before they hold anything, and never afterwards.

    Raises Conflict ``site-data-lost`` if the keyring has cases and the database has no key at all.
    """
    with units() as uow:
        is_empty, has_unmoved_keys = not uow.count(CaseKey), uow.count(UnmovedKey) > 0
    if is_empty or has_unmoved_keys:
        compose.make_own_folders(settings)
    if is_empty:
        refuse_used_keyring(keyring)
    compose.keep_folders(settings)


def storage_at_hand(settings: Settings) -> tuple[SqlUnits, Log]:
    """Storage's rows and its log, for a command at the machine; Lockgate may run meanwhile."""
    keys, clock = settings.under_data("keys"), system_clock()
    engine = compose.open_database(settings, storage.NAME)
    sign = signing_key(keys, storage.NAME).sign
    units = sql_unit_of_work(storage.NAME, engine, RECORDS[storage.NAME], sign, clock)
    return units, Log(NoteSigner(LOG_ORIGIN, signing_key(keys, LOG_KEY)), clock)


def _rules(settings: Settings) -> Rules:
    """How long this installation keeps records."""
    return Rules(
        settings.sources_from_months, settings.sources_due_months, settings.case_record_years
    )


def _publishing(settings: Settings) -> Publishing:
    """The log's public files in the data folder, and the witnesses that are set."""
    witnesses = tuple(Witness.parse(one) for one in settings.log_witnesses)
    home = settings.under_data("transparency-log")
    return Publishing(home, witnesses, ask_witness)


def build_intake(
    ground: Ground,
    units: SqlUnits,
    vault: Vault,
    sandbox: Sandbox,
    viewers: Viewers,
    *,
    serve_inner: bool = False,
    describe_storage: Describe = describe_nothing,
) -> Service:
    """Intake, which signs receipts and access tokens."""
    return intake.build(
        units=units,
        vault=vault,
        sandbox=sandbox,
        scanner=compose.open_scanner(ground.settings),
        clock=ground.clock,
        calendar=england_and_wales(),
        uk_wide=uk_wide(),
        signing_key=ground.identity.private[intake.NAME],
        directory_secret=ground.identity.secret(DIRECTORY_SECRET),
        web=ground.web(intake.MOUNT),
        verify=ground.identity.verify,
        viewers=viewers,
        serve_inner=serve_inner,
        describe_storage=describe_storage,
        identity_provider=_identity_provider(ground.settings),
        texter=open_texter(ground.settings),
        partnership=Partnership(
            ground.settings.partnership_name,
            ground.settings.partnership_area,
            ground.settings.panel_name,
            contact=ground.settings.partnership_contact,
            statements=load_statements(ground.settings),
            sections=load_sections(ground.settings.review_sections_file),
            practice=LocalPractice(
                ground.settings.panel_answer_days, ground.settings.review_check_days
            ),
        ),
    )


def _identity_provider(settings: Settings) -> IdentityProvider | None:
    if not settings.oidc_issuer:
        return None
    from shared.adapters.identity_oidc import OidcProvider  # noqa: PLC0415 - slow to import

    secret = read_secret(settings.oidc_client_secret_file)
    back = f"{settings.base_url}{RETURN}"
    return OidcProvider(settings.oidc_issuer, settings.oidc_client_id, secret, back)


def build_redaction(
    ground: Ground,
    units: SqlUnits,
    vault: Vault,
    sandbox: Sandbox,
    releases: Releases = nothing_released,
    find_names: QueueNames = find_no_names,
    others: OtherServices = NOT_CONNECTED,
) -> Service:
    """Redaction, with the name model and the operator's own recognisers."""
    settings = ground.settings
    safeguards, model = open_safeguards(settings, jobs=2)  # as many as a worker's consumers
    detect, quick = make_detections(
        settings.detectors, settings.ner_model, model if settings.ner else None
    )
    return redaction.build(
        units=units,
        vault=vault,
        sandbox=sandbox,
        clock=ground.clock,
        signing_key=ground.identity.private[redaction.NAME],
        sign_pdf=partial(signed_pdf, signer=document_key(ground.settings, ground.identity)),
        web=ground.web(redaction.MOUNT),
        verify=ground.identity.verify,
        detect=detect,
        detect_in_requests=quick,
        safeguards=safeguards,
        page_dpi=ground.settings.page_dpi,
        ocr=ground.settings.ocr,
        releases=releases,
        find_names=find_names,
        others=others,
        publisher=Publisher(
            ground.settings.partnership_name.strip(),
            ground.settings.panel_name,
            read_logo(settings),
        ),
    )


def read_logo(settings: Settings) -> bytes:
    """The partnership's logo; raises Invalid ``setting-invalid``.

    It is the operator's own file, and the start needs it, so it does not wait for Landlock.
    """
    with closing(ProcessSandbox()) as sandbox:
        return load_logo(settings.partnership_logo_file, sandbox)


def document_key(settings: Settings, identity: Identity) -> DocumentKey:
    """What PDFs are signed with: the operator's key where there is one, else our own.

    Raises Invalid ``document-key`` and ``setting-secret``.
    """
    if settings.pdf_certificate_file is None:
        return own_document_key(identity.secret(DOCUMENTS_SECRET))
    try:
        data = settings.pdf_certificate_file.read_bytes()
    except OSError as error:
        raise Invalid("document-key", "The PKCS #12 file for signing PDFs is not there.") from error
    return operator_document_key(data, read_secret(settings.pdf_certificate_password_file))


def build_notification(
    ground: Ground,
    units: SqlUnits,
    vault: Vault,
    panel: notification.Panel,
    read_mailings: ReadMailings = refuse_mailings,
) -> Service:
    """Notification, which writes to people and delivers to the Panel."""
    return notification.build(
        units=units,
        vault=vault,
        bus=ground.bus,
        clock=ground.clock,
        mail=compose.open_mail(ground.settings, ground.clock),
        site=ground.settings.base_url,
        panel=panel,
        mailboxes=compose.open_mailboxes(ground.settings, ground.clock),
        signing_key=ground.identity.private[PACKS_KEY],
        read_mailings=read_mailings,
        web=ground.web(notification.MOUNT),
        verify=ground.identity.verify,
    )


def people_desk(ground: Ground, units: SqlUnits, vault: Vault) -> PeopleDesk:
    """The front desk, for adding the first people from the command line."""
    return PeopleDesk(
        uow_factory=units,
        vault=vault,
        clock=ground.clock,
        sign=ground.identity.private[intake.NAME].sign,
        key=DirectoryKey(ground.identity.secret(DIRECTORY_SECRET)),
        passwords=Passwords(),
    )


def viewers_of(asked: viewings.Viewings) -> Viewers:
    """Who opened a document, as storage tells it, in the front desk's words."""
    return lambda case, document: tuple(Viewing(*seen) for seen in asked(case, document))


def read_panel(settings: Settings) -> notification.Panel:
    """The Panel's side: its mailbox, or what its key file says; Invalid ``panel-keys`` for none."""
    practised = _list_practice_receipts(settings)
    if settings.panel_mailbox:
        mailbox = compose.open_mailbox(settings, system_clock())
        return notification.Panel(None, None, None, mailbox, settings.panel_name, practised)
    path = settings.panel_key_file
    if path is None:
        raise Invalid("panel-keys", "Set LOCKGATE_PANEL_MAILBOX, or LOCKGATE_PANEL_KEY_FILE.")
    try:
        raw = json.loads(path.read_text(encoding="utf-8"))
        recipient = Recipient.parse(raw["recipient"])
        receipts = public_key_from_pem(raw["receipts"].encode())
    except (OSError, ValueError, KeyError, TypeError) as error:
        raise Invalid("panel-keys", "The file of the Panel's public keys is unusable.") from error
    gateway = HttpPanelGateway(settings.panel_url) if settings.panel_url else None
    return notification.Panel(recipient, receipts, gateway, None, settings.panel_name, practised)


def _list_practice_receipts(settings: Settings) -> frozenset[str]:
    """Return the ids of the receipts in the built-in receiver's folder."""
    if not compose.is_rehearsal(settings) and compose.uses_built_in_receiver(settings):
        return frozenset()  # The operator has named that receiver as the real Panel's.
    files = settings.under_data("panel-gateway").glob("packs/*/receipt.json")
    return frozenset(receipt_id(file.parent.name, file.read_bytes()) for file in files)


def write_sender_key(settings: Settings) -> Path:
    """Put the public key that packs are signed with where the Panel's receiver can read it."""
    path = settings.under_data("keys", "packs.public.pem")
    key = signing_key(settings.under_data("keys"), PACKS_KEY)
    path.write_bytes(public_key_to_pem(key.public_key()))
    return path


def system_clock() -> Clock:
    """The machine's clock."""
    return SystemClock()


def open_records(service: str, engine: Engine, clock: Clock) -> SqlUnits:
    """A service's records for an operator's command, which holds no key to send its events."""

    def refuse_to_sign(_message: bytes) -> bytes:
        raise TypeError("a command cannot send an event in a service's name")

    return sql_unit_of_work(service, engine, RECORDS[service], refuse_to_sign, clock)
