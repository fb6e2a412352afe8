"""The group "ready for real records": what a trial can do without and a partnership cannot."""

import re
from collections.abc import Iterator
from dataclasses import replace
from functools import partial
from pathlib import Path

from services.commands.doctor import identity_provider, machine, name_model, notify, recovery
from services.commands.doctor.check import ATTENTION, BROKEN, OK, Check, tried
from services.commands.doctor.snapshots import check_snapshots
from services.hosting.statements import load_statements
from shared.domain.email_addresses import is_address
from shared.domain.errors import Invalid
from shared.runtime.compose import is_live
from shared.settings import Settings, variable

GROUP = "ready for real records"
_RESERVED = (
    ".example", ".invalid", ".localhost", ".test", ".example.com", ".example.net", ".example.org",
)  # fmt: skip
"""The domains that RFC 2606 keeps from real use."""
_MAILBOXES = {
    "dfe_mailbox": "the Department for Education",
    "ofsted_mailbox": "Ofsted",
    "nspcc_mailbox": "the NSPCC",
}


def check_readiness(settings: Settings, service: str, backups: Path | None) -> list[Check]:
    """The group's checks of the whole installation, or of the settings that ``service`` reads."""
    if not service and settings.vault_url:
        service = "storage"  # the operator of separate services is given storage's settings
    live = is_live(settings, apart=bool(service))
    by_service = {
        "intake": _check_intake(settings, live=live),
        "redaction": _check_redaction(settings),
        "storage": _check_storage(settings, backups),
        "notification": _check_notification(settings, live=live),
    }
    found = [_check_given(settings, "contact", "no page tells relatives or the public whom to ask")]
    if not live:
        do = "before real records, follow docs/runbooks/install.md#go-live-checklist"
        found.insert(0, Check("trial", ATTENTION, "these are the settings of a trial", do))
    for name in (service,) if service else by_service:
        found += by_service[name]
    return [replace(one, group=GROUP) for one in found]


def _check_intake(settings: Settings, *, live: bool) -> Iterator[Check]:
    unnamed = "packs and letters do not say which partnership sent them"
    yield _check_given(settings, "partnership_name", unnamed, BROKEN if live else ATTENTION)
    yield _check_given(settings, "partnership_area", "the pack's cover names no area")
    yield _check_given(settings, "partnership_contact", "the pack's cover names nobody to ask")
    for name in ("privacy_notice", "accessibility_statement", "cookie_notice"):
        yield _check_given(settings, name, "its page has only the facts about Lockgate itself")
    try:
        load_statements(settings)
    except Invalid as error:
        yield Check("notices", BROKEN, error.message, "correct it, or Lockgate will not start")
    if settings.oidc_issuer:
        look = partial(identity_provider.check_provider, settings)
        yield tried(identity_provider.NAME, look, identity_provider.MEND)
    yield tried(notify.NAME, partial(notify.check_template, settings), notify.MEND)


def _check_redaction(settings: Settings) -> Iterator[Check]:
    yield machine.heic()
    yield tried(name_model.NAME, partial(name_model.check_name_model, settings), name_model.MEND)
    if not settings.ner_model:
        return
    name = "NER model's revision"
    if Path(settings.ner_model).is_dir() or re.search(r"@[0-9a-f]{7,40}$", settings.ner_model):
        yield Check(name, OK, "pinned")
    else:
        found = "not pinned; a restart can change the model that proposes redactions"
        do = "set LOCKGATE_NER_MODEL to NAME@COMMIT, or to a folder: docs/python.md"
        yield Check(name, ATTENTION, found, do)


def _check_storage(settings: Settings, backups: Path | None) -> Iterator[Check]:
    yield recovery.check_mirrors(settings)
    yield check_snapshots(settings)
    yield recovery.check_recovery_key(settings)
    yield recovery.check_newest_backup(settings, backups)


def _check_notification(settings: Settings, *, live: bool) -> Iterator[Check]:
    serious = BROKEN if live else ATTENTION
    yield _check_address(settings, "mail_from", "sender", "mail may be dropped as spam", serious)
    if settings.panel_mailbox:
        lost = "no pack reaches the Panel"
        yield _check_address(settings, "panel_mailbox", "mailbox of the Panel", lost, serious)
    for setting, body in _MAILBOXES.items():
        by_hand = "the manager must send its notices and copies another way"
        yield _check_address(settings, setting, f"mailbox of {body}", by_hand, ATTENTION)


def _check_given(settings: Settings, setting: str, harm: str, verdict: str = ATTENTION) -> Check:
    name = setting.replace("_", " ")
    if getattr(settings, setting).strip():
        return Check(name, OK, "is set")
    return Check(name, verdict, f"none is set; {harm}", f"set {variable(setting)}")


def _check_address(settings: Settings, setting: str, name: str, harm: str, verdict: str) -> Check:
    address = getattr(settings, setting)
    domain = address.rpartition("@")[2].lower()
    if is_address(address) and not f".{domain}".endswith(_RESERVED):
        return Check(name, OK, address)
    found = f"{address} is not a real address" if address else "none is set"
    return Check(name, verdict, f"{found}; {harm}", f"set {variable(setting)}")
