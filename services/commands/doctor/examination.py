"""Which checks are made, in the order an operator would mend what they find."""

from collections.abc import Iterator
from functools import partial
from pathlib import Path

from services.commands.doctor import (
    bus,
    conversions,
    database,
    key_server,
    machine,
    outside,
    searches,
    store,
    time,
)
from services.commands.doctor.certificates import check_certificates
from services.commands.doctor.check import OK, Check, tried
from services.commands.doctor.readiness import check_readiness
from services.commands.doctor.site import check_signatures, check_site
from services.hosting.safeguards import list_required
from shared.contracts.events import QUEUES, SERVICES
from shared.domain.errors import Invalid
from shared.domain.safeguards import Safeguard
from shared.runtime.runner import queues_of
from shared.settings import Settings

_READS_FILES = ("intake", "redaction", "storage")


def examine(settings: Settings, service: str = "", backups: Path | None = None) -> list[Check]:
    """Every check for a whole installation, or for ``service``, which runs apart.

    ``backups`` is the folder in which to look for the newest backup.
    Raises Invalid ``service-unknown``.
    """
    if service and service not in SERVICES:
        raise Invalid("service-unknown", f"Choose one of {', '.join(SERVICES)}.")
    return [
        machine.python(),
        *machine.settings_in_force(settings),
        *(machine.root_passphrase(settings) if _of("storage", service) else ()),
        machine.room(settings),
        *check_site(settings, service),
        *_reading(settings, service),
        *_standing(settings, service),
        tried("clock", partial(time.clock, settings, service or SERVICES[0]), time.MEND),
        *check_certificates(settings),
        *(_apart(settings, service) if service else ()),
        *_of_storage(settings, service),
        *_outside(settings, service),
        *check_readiness(settings, service, backups),
    ]


def _of(wanted: str, service: str) -> bool:
    return not service or service == wanted


def _reading(settings: Settings, service: str) -> Iterator[Check]:
    required = list_required(settings)
    if not service or service in _READS_FILES:
        yield machine.sandbox(requires_landlock=Safeguard.LANDLOCK in required)
        yield from machine.sandbox_reach(settings)
    if _of("redaction", service):
        yield tried(
            "scans",
            partial(machine.scan_reader, settings),
            "docs/runbooks/alerts.md#the-sandbox-is-unavailable",
        )
        yield machine.text_recognition(is_required=Safeguard.TESSERACT in required)
        yield machine.older_formats()
        if settings.detectors:
            do = "docs/python.md#bring-your-own-recogniser"
            yield tried("detectors", partial(machine.recognisers, settings), do)
        if settings.ner_model:
            do = "docs/python.md#text-without-capitals"
            yield tried("NER model", partial(machine.ner_model, settings), do)
    if _of("intake", service):
        yield machine.holidays()


def _standing(settings: Settings, service: str) -> Iterator[Check]:
    for name in (service,) if service else SERVICES:
        look = partial(database.answers, settings, name)
        tables = tried(f"database of {name}", look, database.MEND)
        yield tables
        if name == "redaction" and tables.verdict == OK:
            look_for_late = partial(searches.check_searches, settings, service)
            yield tried(searches.NAME, look_for_late, searches.MEND)
            look_for_waiting = partial(conversions.check_conversions, settings)
            yield tried(conversions.NAME, look_for_waiting, conversions.MEND)
    queues = queues_of(service) if service else QUEUES
    yield tried("bus", partial(bus.answers, settings, queues), bus.MEND)


def _apart(settings: Settings, service: str) -> Iterator[Check]:
    keys = tried(
        "keys of the service",
        partial(outside.own_keys, settings, service),
        "lockgate prepare, and carry its folder over: "
        "docs/runbooks/deployments.md#the-services-keys",
    )
    yield keys
    rights = partial(database.sees_only_its_own, settings, service)
    yield tried(f"database rights of {service}", rights, database.MEND)
    rights = partial(bus.may_do_only_its_own, settings, service)
    yield tried(f"bus rights of {service}", rights, bus.MEND)
    if service == "storage":
        do = "start intake, and check LOCKGATE_FRONT_DESK_URL"
        yield tried("front desk", partial(outside.front_desk, settings), do)
    else:
        do = "start storage, and check LOCKGATE_VAULT_URL and the clock"
        yield tried("vault", partial(outside.vault, settings, service), do)


def _of_storage(settings: Settings, service: str) -> Iterator[Check]:
    if not _of("storage", service):
        return
    do = "start the object store, and check its address, key and bucket"
    yield tried("objects", partial(store.objects, settings), do)
    yield tried("object lock", partial(store.lock, settings), do)
    yield tried("object lifecycle", partial(store.lifecycle, settings), do)
    if key_server.is_used(settings):
        yield tried(key_server.NAME, partial(key_server.token, settings), key_server.MEND)
    do = "docs/runbooks/keys.md#the-root-key-is-lost"
    yield tried("root key", partial(store.root_key, settings), do)
    do = "docs/runbooks/keys.md#rotating-keys"
    yield tried("keyring", partial(store.keyring, settings), do)
    do = "docs/runbooks/alerts.md#the-log-does-not-verify"
    yield tried("log witnesses", partial(store.witnesses, settings), do)


def _outside(settings: Settings, service: str) -> Iterator[Check]:
    if settings.proxies and _of("intake", service):
        yield outside.try_public_address(settings)
    if _of("intake", service):
        do = "docs/runbooks/alerts.md#the-antivirus-is-down"
        engine = tried("antivirus", partial(outside.antivirus, settings), do)
        yield engine
        if engine.verdict == OK:
            yield tried("antivirus limits", partial(outside.antivirus_limits, settings), do)
            yield check_signatures(settings)
    if _of("notification", service):
        do = "docs/runbooks/alerts.md#a-delivery-is-parked"
        yield tried("mail", partial(outside.mail, settings), do)
        if settings.mail_url.startswith("smtp") and not settings.panel_mailbox:
            yield tried("mail for packs", partial(outside.try_mail_for_packs, settings), do)
        if settings.panel_mailbox:
            yield tried("panel", partial(outside.mailbox, settings), do)
        elif settings.panel_key_file is None and not service:  # apart it would not start
            yield outside.no_panel()
        elif settings.panel_url:
            yield tried("panel", partial(outside.panel, settings), do)
