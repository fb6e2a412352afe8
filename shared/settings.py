"""Settings: read once from the environment, frozen, and refused when one is not known.

Everything has a default for one machine. URLs choose the adapters (``shared.runtime.compose``).
Secrets are never in a variable or a URL: a variable that ends in ``_FILE`` names the file that
holds one, and only that path is kept here.
"""

from __future__ import annotations

import os
import re
import sys
from collections.abc import Callable
from dataclasses import dataclass, fields
from pathlib import Path
from typing import Any
from urllib.parse import urlsplit

from environs import Env, EnvError

from shared.domain.errors import Invalid

PREFIX = "LOCKGATE_"
TEST_PREFIX = "LOCKGATE_TEST_"
BENCH_PREFIX = "LOCKGATE_BENCH_"
WEB_THREADS = 32
PANEL_NAME = "Child Safeguarding Practice Review Panel"
PANEL_ANSWER_DAYS, REVIEW_CHECK_DAYS, _MOST_WORKING_DAYS = 15, 20, 130
_MODELS_DIR = Path(sys.prefix, "share", "lockgate", "models")
_PORT = 8080
_MAIL_MEGABYTES, _MOST_MAIL_MEGABYTES = 20, 150
_HIGHEST_PORT = 65535
_FASTEST_SCRUB = 10_000
_MOST_YEARS = 150
_PAGE_DPI = (150, 300)
_LEAST_THREADS, _MOST_THREADS = 4, 512
_USUAL_PORTS = {"http": ":80", "https": ":443"}
_FACTORY = re.compile(r"[A-Za-z_][\w.]*:[A-Za-z_]\w*")


@dataclass(frozen=True, slots=True)
class Settings:
    """Every setting. An empty URL means the default for one machine, inside ``data_dir``."""

    data_dir: Path
    """Where everything lies that has no URL of its own."""
    database_url: str
    """``sqlite:///FOLDER`` or ``postgresql+psycopg://USER@HOST/NAME``."""
    database_password_file: Path | None
    """Password of the database user."""
    bus_url: str
    """``amqps://USER@HOST/VHOST``, or a database URL for queue tables there."""
    bus_password_file: Path | None
    """Password of the broker user."""
    bus_ca_file: Path | None
    """Certificates to trust for ``amqps`` instead of the machine's."""
    blobs_url: str
    """``file:///FOLDER`` or ``s3+https://HOST/BUCKET?region=REGION``."""
    blobs_access_key: str
    """Access key id of the object store."""
    blobs_secret_key_file: Path | None
    """Secret key of the object store."""
    keys_url: str
    """``file:///PATH``, ``vault+https://HOST/transit/keys/NAME`` or ``pkcs11:…``: the root key."""
    keys_secret_file: Path | None
    """Token of the key server, or PIN of the module."""
    root_passphrase_file: Path | None
    """Passphrase that protects the root key file."""
    backup_recovery_key_file: Path | None
    """Public key that every backup is also sealed to; its private half lies offline."""
    keyring_url: str
    """``file:///FOLDER`` or ``s3+https://HOST/BUCKET?region=REGION`` of the wrapped case keys."""
    keyring_mirrors: tuple[str, ...]
    """URLs of further live copies of the keyring, with commas between."""
    keyring_access_key: str
    """Access key id of the keyring's buckets; empty: the object store's."""
    keyring_secret_key_file: Path | None
    """Secret key of the keyring's buckets; none: the object store's."""
    mail_url: str
    """``file:///FOLDER``, ``smtps://HOST``, ``smtp+starttls://USER@HOST`` or ``smtp://HOST``."""
    mail_password_file: Path | None
    """Password of the mail user."""
    mail_from: str
    """The address that mail comes from."""
    clamd_url: str
    """``tcp://HOST:PORT`` or ``unix:///PATH`` of clamd; empty: no antivirus engine."""
    panel_url: str
    """Where the Panel's gateway stands; empty: the Panel collects after signing in."""
    panel_key_file: Path | None
    """The Panel's public keys."""
    base_url: str
    """The address people use; it stands in e-mails and is what forms must come from."""
    host: str
    """The address to listen on."""
    port: int
    """The port to listen on."""
    manage_port: int
    """Port of health and figures of a service that runs apart; 0: none."""
    vault_url: str
    """Where storage answers other services, for one that runs apart."""
    front_desk_url: str
    """Where intake answers other services, for one that runs apart."""
    inner_ca_file: Path | None
    """Certificates to trust between services instead of the machine's."""
    proxies: int
    """Reverse proxies in front whose forwarded headers are believed."""
    detectors: tuple[str, ...]
    """Factories of further detectors, ``module:callable``, in order."""
    page_dpi: int
    """Dots an inch of rebuilt pages: 150, or 300 where small print matters more than size."""
    pdf_certificate_file: Path | None
    """PKCS #12 file to sign PDFs with; none: a key and certificate of our own."""
    pdf_certificate_password_file: Path | None
    """Password of that file."""
    log_witnesses: tuple[str, ...]
    """Witnesses of the transparency log, ``name+id+key@url``, each with a cosignature key."""
    log_entries_public: bool
    """Whether anybody may read the transparency log's entries; its hashes are always public."""
    scrub_mib_a_second: int
    """How fast stored objects are read again in the background; 0 never reads them."""
    sources_from_months: int
    """Months after a case ended from which agencies' documents may be destroyed."""
    sources_due_months: int
    """Months after a case ended when agencies' documents are due for destruction."""
    case_record_years: int
    """Years after a case ended when the whole case is due for destruction."""
    otlp_url: str
    """Where an OpenTelemetry collector takes spans, OTLP over HTTP; empty: they go nowhere."""
    log_json: bool
    """One JSON object a line instead of text for people."""
    # Later settings stand last and have defaults: programs make a ``Settings`` without them.
    mail_token_file: Path | None = None
    """OAuth access token of the mail user, read anew for each message; instead of a password."""
    blobs_use_role: bool = False
    """Whether buckets are reached with the temporary credentials of the machine's or pod's role."""
    web_threads: int = WEB_THREADS
    """Requests that one process answers at once; uploads and downloads get only some of them."""
    require_landlock: bool = False
    """Whether no file is read on a kernel that has no Landlock."""
    partnership_name: str = ""
    """The safeguarding partnership whose installation this is."""
    partnership_area: str = ""
    """The local authority area that it covers."""
    panel_name: str = PANEL_NAME
    """What the body that gets rapid reviews is called."""
    panel_mailbox: str = ""
    """The address that packs are e-mailed to, instead of a gateway or collection."""
    panel_certificate_file: Path | None = None
    """The S/MIME certificate of that mailbox; none: TLS alone protects the e-mail."""
    panel_mail_megabytes: int = _MAIL_MEGABYTES
    """The largest e-mail to the Panel; a larger pack is fetched with a link and a code."""
    rehearsal: bool = False
    """Whether something stands in for the Panel, so that every page and e-mail must say so."""
    review_sections_file: Path | None = None
    """TOML file with the partnership's own sections of the rapid review; none: ours."""
    oidc_issuer: str = ""
    """The OpenID Connect provider at which staff may sign in; empty: passwords only."""
    oidc_client_id: str = ""
    """What Lockgate is called there."""
    oidc_client_secret_file: Path | None = None
    """Secret of that client."""
    notify_url: str = ""
    """Where GOV.UK Notify's API stands; empty: codes are only read out by telephone."""
    notify_template: str = ""
    """Id of Notify's text message template, whose one placeholder is ``((code))``."""
    notify_key_file: Path | None = None
    """API key of the Notify service."""
    ner_model: str = ""
    """A model for text without capitals: a name on huggingface.co, or a folder; empty: none."""
    panel_answer_days: int = PANEL_ANSWER_DAYS
    """Working days after which the Panel's answer is expected (C8)."""
    review_check_days: int = REVIEW_CHECK_DAYS
    """Working days between checks of a review's progress and quality (C16)."""
    dfe_mailbox: str = ""
    """Where the Department for Education takes notices; empty: a person sends them."""
    ofsted_mailbox: str = ""
    """The same for Ofsted."""
    nspcc_mailbox: str = ""
    """The same for the NSPCC's repository."""
    partnership_contact: str = ""
    """The partnership's email address and telephone number, for the cover of the pack."""
    contact: str = ""
    """How anybody reaches the people who run this site; every page shows it, to the public too."""
    privacy_notice: str = ""
    """The partnership's own privacy notice: an ``https://`` address, ``file:///PATH`` or text."""
    accessibility_statement: str = ""
    """The same for its accessibility statement."""
    cookie_notice: str = ""
    """The same for its cookie notice."""
    index_published_reviews: bool = False
    """Whether search engines may list published reviews."""
    ocr: bool = True
    """Whether scanned pages are read by machine; otherwise each waits for a person."""
    ner: bool = True
    """Whether the name model works beside the rules, once it has been fetched."""
    models_dir: Path = _MODELS_DIR
    """Where the name model is; by default in the Python environment, where every user finds it."""
    partnership_logo_file: Path | None = None
    """A picture of the partnership's logo, for its reports and letters."""
    cores: int = 0
    """Files and pages to work on at once; 0: by the limits. ``shared.system.cores`` reads it."""
    mail_token_url: str = ""
    """The OAuth token endpoint at which Lockgate gets Microsoft 365's token for mail."""
    mail_client_id: str = ""
    """What Lockgate is called there."""
    mail_client_secret_file: Path | None = None
    """Secret of that client."""

    def under_data(self, *names: str) -> Path:
        """A path inside the data folder."""
        return self.data_dir.joinpath(*names)

    @property
    def inner_ca(self) -> str | None:
        """``inner_ca_file`` as HTTP clients take it."""
        return str(self.inner_ca_file) if self.inner_ca_file else None


def variable(name: str) -> str:
    """The environment variable of a setting."""
    return PREFIX + name.upper()


def load_settings(*, port: int | None = None) -> Settings:
    """The settings of this process; with ``port``, as if LOCKGATE_PORT named that one.

    Raises Invalid ``setting-unknown`` for a variable nobody reads, ``setting-invalid`` for a value
    that cannot be used, ``setting-secret`` for a URL with a password in it. The message names the
    variable, never its value.
    """
    _refuse_unknown()
    env = Env(prefix=PREFIX)
    given = {name: _read(env, name, read) for name, read in _READERS.items()}
    given["port"] = port or given["port"]
    if not given["base_url"]:
        # The port of one service apart is not the site's: a proxy stands in front of them all.
        apart = given["vault_url"] or given["front_desk_url"]
        given["base_url"] = f"http://127.0.0.1:{_PORT if apart else given['port'] or _PORT}"
    return Settings(**given)


def describe(settings: Settings) -> dict[str, str]:
    """Every setting by variable name, as it may be shown: there are no secrets in it."""
    return {variable(f.name): _shown(getattr(settings, f.name)) for f in fields(Settings)}


def _shown(value: object) -> str:
    return ", ".join(value) if isinstance(value, tuple) else str(value or "")


def read_secret(path: Path | None) -> str:
    """The secret in a file, without its last line end; empty without a file.

    Raises Invalid ``setting-secret`` for a file that cannot be read or is empty.
    """
    if path is None:
        return ""
    try:
        secret = path.read_text(encoding="utf-8").rstrip("\r\n")
    except (OSError, UnicodeDecodeError) as error:
        raise Invalid("setting-secret", "A file that holds a secret cannot be read.") from error
    if not secret:
        raise Invalid("setting-secret", "A file that holds a secret is empty.")
    return secret


def is_credential(path: Path) -> bool:
    """Whether systemd handed the file to this process, for its user alone (``LoadCredential``)."""
    folder = os.environ.get("CREDENTIALS_DIRECTORY", "")
    return bool(folder) and path.parent == Path(folder)


def _refuse_unknown() -> None:
    known = {variable(name) for name in _READERS}
    for name in sorted(os.environ):
        others = name.startswith((TEST_PREFIX, BENCH_PREFIX)) or not name.startswith(PREFIX)
        if not others and name not in known:
            raise Invalid("setting-unknown", f"{name[:80]} is not a setting of Lockgate.")


def _read(env: Env, name: str, read: Callable[[Env, str], Any]) -> Any:
    try:
        return read(env, name.upper())
    except (EnvError, ValueError) as error:
        raise Invalid("setting-invalid", f"{variable(name)} cannot be used as it is.") from error


def _url(default: str, *, required_host: bool = False) -> Callable[[Env, str], str]:
    def read(env: Env, name: str) -> str:
        url: str = env.str(name, default)
        return _checked(url, name, required_host=required_host) if url else url

    return read


def _urls(env: Env, name: str) -> tuple[str, ...]:
    return tuple(_checked(url, name) for url in _listed(env, name))


def _checked(url: str, name: str, *, required_host: bool = False) -> str:
    parts = urlsplit(url)
    if parts.password:
        raise Invalid(
            "setting-secret", f"{PREFIX}{name} holds a password; give it in a file instead."
        )
    if not parts.scheme or (required_host and not parts.hostname):
        said = f"{PREFIX}{name} cannot be used as it is, because it is not a full address."
        raise Invalid("setting-invalid", f"{said} {advise_on_address(name.lower())}")
    return url


def advise_on_address(name: str) -> str:
    """Return a sentence on how the address in a setting is written."""
    if name in ("blobs_url", "keyring_url", "keyring_mirrors"):
        return "Write a folder as file:///FULL/PATH, and a bucket as s3+https://HOST/BUCKET."
    return "See docs/settings.md for its form."


def _text(default: str) -> Callable[[Env, str], str]:
    return lambda env, name: str(env.str(name, default))


def _file(env: Env, name: str) -> Path | None:
    value: str = env.str(name, "")
    return Path(value) if value else None


def _folder(env: Env, name: str) -> Path:
    return Path(env.str(name, "./lockgate-data")).resolve()


def _models_folder(env: Env, name: str) -> Path:
    return Path(env.str(name, "") or _MODELS_DIR).resolve()


def _listed(env: Env, name: str) -> tuple[str, ...]:
    return tuple(one.strip() for one in str(env.str(name, "")).split(",") if one.strip())


def _factories(env: Env, name: str) -> tuple[str, ...]:
    factories = _listed(env, name)
    if not all(_FACTORY.fullmatch(one) for one in factories):
        raise ValueError(name)
    return factories


def _bounded(default: int, most: int, least: int = 0) -> Callable[[Env, str], int]:
    def read(env: Env, name: str) -> int:
        number: int = env.int(name, default)
        if not least <= number <= most:
            raise ValueError(name)
        return number

    return read


def _count(env: Env, name: str) -> int:
    count: int = env.int(name, 0)
    if count < 0:
        raise ValueError(name)
    return count


def _page_dpi(env: Env, name: str) -> int:
    dpi: int = env.int(name, 150)
    if dpi not in _PAGE_DPI:
        raise ValueError(name)
    return dpi


def _flag(*, default: bool) -> Callable[[Env, str], bool]:
    return lambda env, name: bool(env.bool(name, default))


def _base_url(env: Env, name: str) -> str:
    """The address as browsers write it in ``Origin``: small letters, no port that is the usual."""
    if env.str(name, None) is None:
        return ""
    parts = urlsplit(_url("", required_host=True)(env, name).rstrip("/"))
    if parts.scheme not in _USUAL_PORTS:
        raise ValueError(name)
    host = parts.netloc.lower().removesuffix(_USUAL_PORTS[parts.scheme])
    return parts._replace(netloc=host).geturl()


_READERS: dict[str, Callable[[Env, str], Any]] = {
    "data_dir": _folder,
    "database_url": _url(""),
    "database_password_file": _file,
    "bus_url": _url(""),
    "bus_password_file": _file,
    "bus_ca_file": _file,
    "blobs_url": _url(""),
    "blobs_access_key": _text(""),
    "blobs_secret_key_file": _file,
    "keys_url": _url(""),
    "keys_secret_file": _file,
    "root_passphrase_file": _file,
    "backup_recovery_key_file": _file,
    "keyring_url": _url(""),
    "keyring_mirrors": _urls,
    "keyring_access_key": _text(""),
    "keyring_secret_key_file": _file,
    "mail_url": _url(""),
    "mail_password_file": _file,
    "mail_from": _text("lockgate@localhost"),
    "clamd_url": _url(""),
    "panel_url": _url("", required_host=True),
    "panel_key_file": _file,
    "base_url": _base_url,
    "host": _text("127.0.0.1"),
    "port": _bounded(_PORT, _HIGHEST_PORT),
    "manage_port": _bounded(0, _HIGHEST_PORT),
    "vault_url": _url("", required_host=True),
    "front_desk_url": _url("", required_host=True),
    "inner_ca_file": _file,
    "proxies": _count,
    "detectors": _factories,
    "ner_model": _text(""),
    "ner": _flag(default=True),
    "models_dir": _models_folder,
    "page_dpi": _page_dpi,
    "ocr": _flag(default=True),
    "pdf_certificate_file": _file,
    "pdf_certificate_password_file": _file,
    "log_witnesses": _listed,
    "log_entries_public": _flag(default=False),  # accepted, and without effect
    "scrub_mib_a_second": _bounded(16, _FASTEST_SCRUB),
    "sources_from_months": _bounded(6, _MOST_YEARS * 12),
    "sources_due_months": _bounded(12, _MOST_YEARS * 12),
    "case_record_years": _bounded(35, _MOST_YEARS),
    "otlp_url": _url("", required_host=True),
    "log_json": _flag(default=False),
    "mail_token_file": _file,
    "mail_token_url": _url("", required_host=True),
    "mail_client_id": _text(""),
    "mail_client_secret_file": _file,
    "cores": _count,
    "blobs_use_role": _flag(default=False),
    "web_threads": _bounded(WEB_THREADS, _MOST_THREADS, _LEAST_THREADS),
    "require_landlock": _flag(default=False),
    "partnership_name": _text(""),
    "partnership_area": _text(""),
    "partnership_contact": _text(""),
    "partnership_logo_file": _file,
    "contact": _text(""),
    "privacy_notice": _text(""),
    "accessibility_statement": _text(""),
    "cookie_notice": _text(""),
    "index_published_reviews": _flag(default=False),
    "panel_name": _text(PANEL_NAME),
    "notify_url": _url("", required_host=True),
    "notify_template": _text(""),
    "notify_key_file": _file,
    "panel_mailbox": _text(""),
    "dfe_mailbox": _text(""),
    "ofsted_mailbox": _text(""),
    "nspcc_mailbox": _text(""),
    "panel_certificate_file": _file,
    "panel_mail_megabytes": _bounded(_MAIL_MEGABYTES, _MOST_MAIL_MEGABYTES),
    "rehearsal": _flag(default=False),
    "review_sections_file": _file,
    "panel_answer_days": _bounded(PANEL_ANSWER_DAYS, _MOST_WORKING_DAYS, 1),
    "review_check_days": _bounded(REVIEW_CHECK_DAYS, _MOST_WORKING_DAYS, 1),
    "oidc_issuer": _url("", required_host=True),
    "oidc_client_id": _text(""),
    "oidc_client_secret_file": _file,
}
