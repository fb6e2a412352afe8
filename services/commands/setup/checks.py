"""Whether a site could run with some answers. Nothing is written or stopped here."""

import errno
import ipaddress
import os
import ssl
import stat
import sys
from collections.abc import Iterator, Mapping
from contextlib import contextmanager, nullcontext
from dataclasses import fields, replace
from datetime import UTC, datetime
from pathlib import Path
from typing import NoReturn
from urllib.parse import unquote, urlsplit

from cryptography import x509

from services.commands.packages.keeping import read_public
from services.commands.setup.answers import PILOT
from services.commands.setup.machine import USER, acting_as_site, has_user, name_backups
from services.hosting import composition
from services.hosting.statements import load_statements
from services.intake.review.handlers.rapid_review.sections_file import load_sections
from shared.adapters.mail.smime import read_certificate
from shared.crypto.document_keys import operator_document_key
from shared.domain.errors import Conflict, Invalid, LockgateError, Unavailable
from shared.files.durable import data_folder
from shared.files.listing import list_matches
from shared.files.mounts import find_share_server, is_unmounted
from shared.runtime import compose
from shared.settings import Settings, read_secret, variable

_HIDDEN_FROM_UNITS = ("/home", "/root", "/run/user", "/tmp", "/var/tmp")  # noqa: S108 - not used
"""``ProtectHome`` and ``PrivateTmp`` hide these."""


def check_python(built: Path) -> None:
    """Raise Invalid ``setup-machine`` if the site's units could not run this Python.

    ``built`` is the folder that was built with it, and that would be used again unless removed.
    """
    folder = Path(sys.base_prefix)
    if _is_hidden_from_units(folder) or _is_hidden_from_units(folder.resolve()):
        advice = "Install it in /opt or /usr/local"
    elif not _can_everybody_enter(folder / "lib"):
        advice = "Install it so that every user can read it"
    else:
        return
    raise Invalid(
        "setup-machine",
        f"The site could not run the Python in {folder}. {advice}. Then remove {built}, "
        "and build Lockgate again. Nothing has been changed.",
    )


def _is_hidden_from_units(path: Path) -> bool:
    return any(path.is_relative_to(hidden) for hidden in _HIDDEN_FROM_UNITS)


def _can_everybody_enter(folder: Path) -> bool:
    """Judged by the folders' modes, because before the first setup the site has no user."""
    way_there = (folder, *folder.parents)
    return all(step.stat().st_mode & stat.S_IXOTH for step in way_there)


def check_answers(variables: Mapping[str, str], settings: Settings) -> None:
    """Raise Invalid, or what the first start would raise, for an answer that cannot be used."""
    if variables["CERTIFICATE"]:
        host = str(urlsplit(settings.base_url).hostname)
        _check_certificate(Path(variables["CERTIFICATE"]), Path(variables["CERTIFICATE_KEY"]), host)
    _check_ports(settings)
    settings = _without_files_to_be_made(settings, variables["SITE"])
    _check_files_can_be_read(settings)
    _open_what_a_start_opens(settings)
    for folder in (settings.data_dir, name_backups(variables["SITE"]), *_list_mirrors(settings)):
        if is_unmounted(folder):
            raise _wrong(f"The disk or share for {folder} is not mounted.")


def has_site(site: str) -> bool:
    """Return whether the site has been made on this machine, wherever its root key is kept."""
    return Path("/var/lib", site, "keys", "log.pem").exists()


def check_root_key(site: str, settings: Settings) -> None:
    """Raise unless the site's root key opens, or there has never been one."""
    key_file = compose.root_file(settings)
    if key_file is None:
        return
    if not key_file.exists():
        if _is_missing_key_lost(site, settings):
            raise Conflict(
                "root-key-lost",
                f"There is no root key at {key_file}, but there are keys or backups of an earlier "
                "site. Mount its disk, or run 'lockgate setup --restore': docs/runbooks/restore.md",
            )
        return
    passphrase = Path("/etc", site, "root.passphrase")
    if not passphrase.exists():
        raise _wrong(f"There is a root key, but no {passphrase}. Put your copy back.")
    # A site that runs with an overwritten passphrase would not start again.
    if has_user():
        with acting_as_site():
            compose.root_files(settings).load()


def _is_missing_key_lost(site: str, settings: Settings) -> bool:
    """Ask as the start will, but open no store: root would own the folders that were made."""
    is_shared = has_user() and any(map(find_share_server, compose.list_keyring_folders(settings)))

    def ask() -> bool:
        # Root has seen that there is no key. The site's user may not be let in to look yet.
        return compose.is_root_key_lost(
            settings, has_root=lambda: False, backups=name_backups(site), opens_stores=False
        )

    try:
        if ask():
            return True
    except Unavailable as error:
        if not (is_shared and error.facts.get("errno") == errno.EACCES):
            raise
    if is_shared:
        with acting_as_site():  # a share may show root nothing
            return ask()
    return False


def has_mirrored_keys(settings: Settings) -> bool:
    """Return whether a copy of the keyring may hold keys. A bucket is left to the restore."""
    urls = (settings.keyring_url, *settings.keyring_mirrors)
    if any(url and not url.startswith("file:") for url in urls):
        return True
    return any(map(_list_key_sets, (settings.under_data("keyring"), *_list_mirrors(settings))))


def count_pilot_cases() -> int:
    """Return how many cases the pilot on this machine can still read."""
    names = _list_key_sets(Path("/var/lib", PILOT, "keyring"))
    names |= _list_key_sets(Path(f"/srv/{PILOT}-mirror"))
    return len({name.removesuffix("-sources") for name in names if name.startswith("case-")})


def check_pilot_is_empty() -> None:
    """Raise Conflict ``pilot-has-cases``: once the site is live, no page leads to them."""
    if count := count_pilot_cases():
        raise Conflict(
            "pilot-has-cases",
            f"The pilot still holds {count} case{'s' if count > 1 else ''}. Before you go live, "
            "have its manager destroy each under Retention, with a second person to confirm: "
            "docs/guides/manager.md#retention-and-destruction\n"
            "Or, if its pages no longer show them all, destroy "
            f"the whole pilot: systemctl stop lockgate; rm -r /var/lib/{PILOT} /srv/{PILOT}-*",
        )


def _list_key_sets(keyring: Path) -> set[str]:
    """Return the cases with a key in a keyring's folder. Opening it as a store could change it."""
    is_shared = has_user() and find_share_server(keyring) is not None
    with data_folder(), acting_as_site() if is_shared else nullcontext():  # root may be kept out
        keys = list_matches(keyring, "cases/*/keys/*")
    return {key.parents[1].name for key in keys}


def _list_mirrors(settings: Settings) -> list[Path]:
    addresses = map(urlsplit, (settings.keyring_url, *settings.keyring_mirrors))
    return [Path(unquote(address.path)) for address in addresses if address.scheme == "file"]


def _wrong(why: str) -> Invalid:
    return Invalid("setup-answer", why)


# --- the site's certificate -----------------------------------------------------------------------
def _check_certificate(file: Path, key: Path, host: str) -> None:
    try:
        certificate = x509.load_pem_x509_certificates(file.read_bytes())[0]
    except ValueError as error:
        if b"PRIVATE KEY" in file.read_bytes():
            raise _wrong(f"{file} is a key, not a certificate. Are the two swapped?") from error
        raise _wrong(
            f"The certificate {file} is not in PEM form. If it is DER, convert it: "
            f"openssl x509 -inform DER -in {file} -out site.pem"
        ) from error

    def refuse_passphrase() -> NoReturn:
        raise _wrong(
            f"{key} has a passphrase, which nginx cannot ask for. Remove it: "
            f"openssl pkey -in {key} -out site.key"
        )

    try:
        # nginx loads the pair with the same library.
        ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER).load_cert_chain(file, key, refuse_passphrase)
    except ssl.SSLError as error:
        if "TOO_" in (error.reason or ""):
            raise _wrong(f"The certificate {file} is too weak. Get a new one.") from error
        raise _wrong(
            f"{key} is not the key of the first certificate in {file}. Give that key in PEM form, "
            "and put the site's own certificate before those of its authorities."
        ) from error
    begins, ends = certificate.not_valid_before_utc, certificate.not_valid_after_utc
    if not begins <= datetime.now(UTC) <= ends:
        raise _wrong(
            f"The certificate {file} is valid from {begins:%Y-%m-%d} to {ends:%Y-%m-%d}, and not "
            "now. Renew it, or correct this machine's clock."
        )
    if not _is_for_host(certificate, host):
        raise _wrong(f"The certificate {file} is not for {host}. Correct one of the two.")


def _is_for_host(certificate: x509.Certificate, host: str) -> bool:
    """Browsers go by the alternative names alone."""
    try:
        names = certificate.extensions.get_extension_for_class(x509.SubjectAlternativeName).value
    except x509.ExtensionNotFound:
        return False
    try:
        return ipaddress.ip_address(host) in names.get_values_for_type(x509.IPAddress)
    except ValueError:
        known = {name.lower() for name in names.get_values_for_type(x509.DNSName)}
        return host in known or f"*.{host.partition('.')[2]}" in known


# --- the other settings ---------------------------------------------------------------------------
def _check_ports(settings: Settings) -> None:
    own = {settings.port, settings.manage_port}
    of_nginx = {80, urlsplit(settings.base_url).port or 443}
    if own & of_nginx or settings.port == settings.manage_port:
        raise _wrong(
            "The answers port and manage_port are behind nginx. They must differ from each other, "
            "from 80 and from the port of the site's address."
        )


def _without_files_to_be_made(settings: Settings, site: str) -> Settings:
    """Setup makes the passphrase, and the recovery key and authority in its own folder."""
    settings = replace(settings, root_passphrase_file=None)
    if settings.backup_recovery_key_file == Path("/etc", site, "recovery.key.public"):
        settings = replace(settings, backup_recovery_key_file=None)
    if settings.inner_ca_file == Path("/etc", site, "authority.pem"):
        settings = replace(settings, inner_ca_file=None)
    return settings


def _check_files_can_be_read(settings: Settings) -> None:
    for field in fields(settings):
        file = getattr(settings, field.name)
        if not field.name.endswith("_file") or file is None:
            continue
        name = variable(field.name)
        if not file.is_absolute() or not file.is_file():
            raise _wrong(f"{name} must be the full path of a file. {file} is not.")
        if _is_hidden_from_units(file.resolve()):
            raise _wrong(f"{name}: the site cannot see {file.parent}. Move the file to /etc.")
        # Before the first setup there is no user to give a file to, and no site to stop.
        if has_user():
            with acting_as_site():
                is_readable = os.access(file, os.R_OK, effective_ids=True)
            if not is_readable:
                raise _wrong(f"{name}: the user {USER} cannot read {file}. Give it the right.")


def _open_what_a_start_opens(settings: Settings) -> None:
    clock = composition.system_clock()
    compose.open_scanner(settings)
    compose.open_mailboxes(settings, clock)
    compose.open_mail(settings, clock)
    load_statements(settings)
    load_sections(settings.review_sections_file)
    composition.read_logo(settings)
    if file := settings.panel_key_file:
        with _naming("panel_key_file"):
            composition.read_panel(settings)
    if file := settings.panel_certificate_file:
        with _naming("panel_certificate_file"):
            read_certificate(file, clock.now())
    if file := settings.backup_recovery_key_file:
        with _naming("backup_recovery_key_file"):
            read_public(file)
    if file := settings.pdf_certificate_file:
        with _naming("pdf_certificate_file"):
            password = read_secret(settings.pdf_certificate_password_file)
            operator_document_key(file.read_bytes(), password)


@contextmanager
def _naming(setting: str) -> Iterator[None]:
    try:
        yield
    except LockgateError as error:
        raise _wrong(f"{variable(setting)}: {error.message}") from error
