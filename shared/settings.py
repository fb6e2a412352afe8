"""Settings: read once from the environment, frozen, and refused when one is not known.

Everything has a default for one machine. URLs choose the adapters (``shared.runtime.compose``).
Secrets are never in a variable or a URL: a variable that ends in ``_FILE`` names the file that
holds one, and only that path is kept here.
"""

import os
import re
import sys
from collections.abc import Callable, Iterable
from dataclasses import dataclass, fields
from pathlib import Path
from typing import Any
from urllib.parse import urlsplit

from environs import Env, EnvError

from shared.domain.email_addresses import straighten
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
MOST_SNAPSHOT_DAYS = 3650
_HIGHEST_PORT = 65535
_FASTEST_SCRUB = 10_000
_MOST_YEARS = 150
_PAGE_DPI = (150, 300)
_LEAST_THREADS, _MOST_THREADS = 4, 512
_USUAL_PORTS = {"http": ":80", "https": ":443"}
_FACTORY = re.compile(r"[A-Za-z_][\w.]*:[A-Za-z_]\w*")


@dataclass(frozen=True, slots=True)
class Settings:
    """Every setting. An empty URL means the default for one machine, inside ``data_dir``.

    ``make docs`` copies the text under each setting to docs/settings.md, so write it for an
    administrator, with links that start from docs/. A last paragraph that begins "Default:"
    explains a default whose value alone would say too little.
    """

    data_dir: Path
    """The data folder. It holds everything that has no address of its own in another setting:
    databases, stored files, keys, mail and logs.

    Default: ``./lockgate-data``.
    """
    database_url: str
    """``sqlite:///FOLDER`` or ``postgresql+psycopg://USER@HOST/NAME``. Each service has its own
    SQLite file, or its own PostgreSQL schema. With a standby, write
    ``postgresql+psycopg://USER@/NAME?host=HOST,HOST&port=5432,5432&target_session_attrs=read-write``.

    Default: SQLite files in the folder ``databases``.
    """
    database_password_file: Path | None
    """The file that holds the database user's password."""
    bus_url: str
    """RabbitMQ's address, ``amqps://USER@HOST/VHOST``, or ``amqp://`` on a private network. For a
    cluster, write ``amqps://USER@HOST:5671,HOST:5671/VHOST``. You can also give a database's
    address, to keep the queues in tables there.

    Default: tables in the same database.
    """
    bus_password_file: Path | None
    """The file that holds the RabbitMQ user's password."""
    bus_ca_file: Path | None
    """The file of certificate authorities to trust for ``amqps``.

    Default: the system's authorities.
    """
    blobs_url: str
    """Where the encrypted files are kept: ``file:///FOLDER`` or
    ``s3+https://HOST/BUCKET?region=REGION``. Use ``s3+http://`` only on a private network. An AWS
    host name needs no ``region``. A [bucket](runbooks/deployments.md#s3) must already exist.
    Lockgate makes a folder at its first start, but
    [refuses to start](runbooks/alerts.md#lockgate-does-not-start) if that folder later goes
    missing.

    Default: the folder ``blobs``.
    """
    blobs_access_key: str
    """The id of the access key for the object store."""
    blobs_secret_key_file: Path | None
    """The file that holds the secret key for the object store."""
    keys_url: str
    """Where the [root key](formats/root-keys.md) is kept. For a file, write ``file:///PATH``. For
    Vault or OpenBao, write ``vault+https://HOST:8200/transit/keys/NAME``, with ``?namespace=NS`` if
    you need one. For a hardware security module, write
    ``pkcs11:token=TOKEN;object=LABEL?module-path=/PATH.so``.

    Default: the file ``keys/root.key``.
    """
    keys_secret_file: Path | None
    """The file that holds the key server's token, or the hardware module's PIN. Lockgate renews a
    token by itself, and reads its file again for each request.
    """
    root_passphrase_file: Path | None
    """The file that holds the passphrase of the root key's file. It must stay readable while
    Lockgate runs. After the first start,
    [change the passphrase](runbooks/keys.md#changing-the-passphrase) only with
    ``lockgate keys set-passphrase``.
    """
    backup_recovery_key_file: Path | None
    """The public file of the [recovery key](formats/backup.md#recovery-key), such as
    ``recovery.key.public``, which ``lockgate recipient-key make`` writes. Every backup is also
    encrypted to this key. Keep its private file offline.
    """
    keyring_url: str
    """Where the keyring, which holds the cases' keys, is kept: ``file:///FOLDER`` or
    ``s3+https://HOST/BUCKET?region=REGION``. Follow
    [the keyring's rules](formats/keyring.md#rules-for-operators).

    Default: the folder ``keyring``.
    """
    keyring_mirrors: tuple[str, ...]
    """The addresses of live copies of the keyring, separated by commas. Have at least one
    [on another machine](runbooks/install.md#the-keyrings-mirror). See
    [adding a mirror](runbooks/keys.md#replacing-a-copy-of-the-keyring).
    """
    keyring_snapshot_days: int
    """For how many days [the mirror's snapshots](runbooks/install.md#snapshots-of-the-mirror), or
    its bucket's old versions, last. 0 means that there are none. At most 3650.
    """
    keyring_access_key: str
    """The id of the access key for the keyring's buckets.

    Default: that of the object store.
    """
    keyring_secret_key_file: Path | None
    """The file that holds the secret key for the keyring's buckets.

    Default: that of the object store.
    """
    mail_url: str
    """The mail server: ``smtps://HOST`` or ``smtp+starttls://USER@HOST``. Use ``smtp://HOST`` only
    for a relay on the same machine or a private network. ``file:///FOLDER`` writes emails to a
    folder instead of sending them. ``none:`` discards them, as a pilot does.

    Default: the folder ``mail``.
    """
    mail_password_file: Path | None
    """The file that holds the mail user's password."""
    mail_from: str
    """The address that emails come from."""
    clamd_url: str
    """The address of the antivirus engine, clamd: ``tcp://HOST:PORT`` or ``unix:///PATH``.

    Default: none, so uploads are not scanned.
    """
    panel_url: str
    """The address of the Panel's gateway. You must also set the key file. See
    [which certificates are trusted](runbooks/alerts.md#certificates).
    """
    panel_key_file: Path | None
    """The file of [the Panel's public keys](formats/panel-pack.md)."""
    base_url: str
    """The site's public address, which Lockgate puts in emails. If it begins with ``https://``,
    Lockgate accepts forms only from that address, and ties its cookies to it.

    Default: ``http://127.0.0.1:8080``. On one machine, its port follows ``LOCKGATE_PORT``.
    """
    host: str
    """The IP address to listen on."""
    port: int
    """The port to listen on. With ``0``, Lockgate takes a free port and prints it."""
    manage_port: int
    """The management port, which answers ``/live``, ``/ready`` and ``/metrics``. Never expose it to
    the internet.

    Default: ``0``, for none.
    """
    vault_url: str
    """Storage's internal address, which the other three services need. It has nothing to do with
    HashiCorp Vault.
    """
    front_desk_url: str
    """Intake's internal address, which storage and notification need."""
    inner_ca_file: Path | None
    """The file of certificate authorities to trust when one service calls another.

    Default: the system's authorities.
    """
    proxies: int
    """How many reverse proxies are in front of Lockgate. It trusts that many proxies'
    ``X-Forwarded-*`` headers.
    """
    detectors: tuple[str, ...]
    """[Your own recognisers](python.md#bring-your-own-recogniser), in the order in which they run.
    Write each as ``module:callable``, and separate them with commas.
    """
    page_dpi: int
    """The resolution of pages that are rebuilt from pictures: ``150`` or ``300``. Choose ``300``
    for small print. It is slower, and makes larger files.
    """
    pdf_certificate_file: Path | None
    """A PKCS #12 file with the key and certificates that Lockgate signs PDFs with. The key must be
    RSA of at least 2,048 bits, or on a NIST curve.

    Default: a self-signed certificate.
    """
    pdf_certificate_password_file: Path | None
    """The file that holds the password of ``LOCKGATE_PDF_CERTIFICATE_FILE``."""
    log_witnesses: tuple[str, ...]
    """The witnesses that countersign the transparency log's checkpoints, separated by commas. Write
    each as ``name+id+key@url``, which is how ``lockgate witness`` prints it.
    """
    scrub_mib_a_second: int
    """How fast the [background check of stored files](runbooks/alerts.md#fsck-reports-a-problem)
    reads, in MiB a second. ``0`` turns the check off.
    """
    sources_from_months: int
    """The number of months after which agencies' documents may be destroyed."""
    sources_due_months: int
    """The number of months after which agencies' documents are shown as due for destruction."""
    case_record_years: int
    """The number of years, up to 150, after which the whole case is shown as due for destruction.
    """
    otlp_url: str
    """The OTLP/HTTP address of an OpenTelemetry collector for [traces](metrics.md#traces), such as
    ``http://collector:4318``. Lockgate adds ``/v1/traces`` to it.
    """
    log_json: bool
    """With ``true``, the application log has one JSON object on each line."""
    # Later settings stand last and have defaults: programs make a ``Settings`` without them.
    mail_token_file: Path | None = None
    """The file that holds an OAuth access token for the mail user (XOAUTH2), to use instead of a
    password. Lockgate reads it again for each email.
    """
    blobs_use_role: bool = False
    """With ``true``, Lockgate reaches its buckets with the temporary credentials of the machine's
    or pod's [AWS role](runbooks/deployments.md#s3). You cannot set both this and an access key.
    """
    web_threads: int = WEB_THREADS
    """How many requests one process answers at once, from 4 to 512. Uploads and downloads may use
    half of them: see [slow clients](runbooks/alerts.md#slow-clients).
    """
    require_landlock: bool | None = None
    """Whether Lockgate refuses to read files on a kernel that
    [lacks Landlock](runbooks/alerts.md#without-landlock).

    Default: ``true``, but ``false`` on a practice site.
    """
    partnership_name: str = ""
    """The partnership's name, which appears on the Panel's pack, on reports and on letters. With
    separate services, give it to both intake and redaction.
    """
    partnership_area: str = ""
    """The local authority area that the partnership covers."""
    panel_name: str = PANEL_NAME
    """The name of the body that receives rapid reviews."""
    panel_mailbox: str = ""
    """The address that [packs are emailed to](formats/panel-pack.md#by-email), only over verified
    TLS. The Panel's notices and copies of published reviews go there too.
    """
    panel_certificate_file: Path | None = None
    """The S/MIME certificate of the Panel's mailbox: an RSA certificate, as PEM or DER. If you set
    it, the email is encrypted to it. Lockgate reads it again for each pack.
    """
    panel_mail_megabytes: int = _MAIL_MEGABYTES
    """The size of the largest email to the Panel, once encoded, up to 150. For a larger pack, the
    Panel gets a link, and downloads the pack with a code. With ``0``, it always gets a link.
    """
    rehearsal: bool = False
    """With ``true``, this is a practice site: every page and email says that nothing goes to the
    Panel. Lockgate turns this on by itself when it uses the built-in receiver, or when the Panel's
    mailbox is set but mail goes to a folder. If separate services use a stand-in for the Panel, set
    it for all four.
    """
    review_sections_file: Path | None = None
    """A file with [the partnership's own headings](formats/review-sections.md) for the rapid
    review.

    Default: thirteen built-in sections.
    """
    oidc_issuer: str = ""
    """The OpenID Connect provider for [single sign-on](guides/administrator.md#single-sign-on).

    Default: none, so staff use passwords.
    """
    oidc_client_id: str = ""
    """Lockgate's client id at that provider."""
    oidc_client_secret_file: Path | None = None
    """The file that holds that client's secret."""
    notify_url: str = ""
    """Notify's address, ``https://api.notifications.service.gov.uk``."""
    notify_template: str = ""
    """The id of a text message template whose only placeholder is ``((code))``. For example:
    "((code)) is your code. It works for 15 minutes. Do not share it."
    """
    notify_key_file: Path | None = None
    """The file that holds the API key of your Notify service."""
    ner_model: str = ""
    """A further model, for [text without capitals](python.md#text-without-capitals). Give a folder,
    or ``NAME`` or ``NAME@REVISION`` of a model on huggingface.co. Lockgate must be installed with
    the extra ``ner``.
    """
    panel_answer_days: int = PANEL_ANSWER_DAYS
    """The number of working days, from 1 to 130, after which the Panel's answer is expected.
    Lockgate never counts the answer as late.
    """
    review_check_days: int = REVIEW_CHECK_DAYS
    """The number of working days, from 1 to 130, between checks of a review's progress and quality.
    """
    dfe_mailbox: str = ""
    """The address at which the Department for Education takes notices and copies. They go only over
    verified TLS, and within the size that ``LOCKGATE_PANEL_MAIL_MEGABYTES`` allows. If there is no
    address, Lockgate asks the manager to send them another way. Nothing is sent from a practice
    site, or while mail goes to a folder.
    """
    ofsted_mailbox: str = ""
    """Ofsted's address, which is used in the same way as ``LOCKGATE_DFE_MAILBOX``."""
    nspcc_mailbox: str = ""
    """The address of the NSPCC's repository of published reviews, which is used in the same way as
    ``LOCKGATE_DFE_MAILBOX``.
    """
    partnership_contact: str = ""
    """The partnership's email address and telephone number, for the cover of the pack."""
    contact: str = ""
    """How to reach the people who run the site, such as a team's email address and telephone
    number. Every page shows it, including to the public and to anybody who opens a relative's link.
    With separate services, give it to all four.
    """
    privacy_notice: str = ""
    """The partnership's own privacy notice, which intake shows at ``/privacy``, above the facts
    about Lockgate. Give an ``https://`` address, ``file:///PATH`` for a UTF-8 text file, or the
    text itself. Text is shown as typed, and never as HTML. See
    [what to put in it](guides/data-protection.md#notices).
    """
    accessibility_statement: str = ""
    """The partnership's accessibility statement, shown at ``/accessibility``. Give it in the same
    way as the privacy notice.
    """
    cookie_notice: str = ""
    """The partnership's cookie notice, shown at ``/cookies``. Give it in the same way as the
    privacy notice.
    """
    index_published_reviews: bool = False
    """With ``true``, search engines may list published reviews."""
    ocr: bool = True
    """With ``false``, Lockgate does not recognise the text in scans, so every scanned page waits
    for a person.
    """
    require_tesseract: bool = True
    """With ``false``, a live site and ``lockgate redact`` copy scans
    [without tesseract](runbooks/alerts.md#a-safeguard-is-missing), so that one engine both reads
    and verifies them.
    """
    ner: bool = True
    """With ``false``, Lockgate finds names by its rules alone, without the
    [name model](measurements.md#the-name-model), and misses more of them.
    """
    models_dir: Path = _MODELS_DIR
    """The folder in which ``lockgate models fetch`` installs the name model, and in which Lockgate
    looks for it.

    Default: ``share/lockgate/models`` in the Python environment.
    """
    partnership_logo_file: Path | None = None
    """The partnership's logo for reports and letters: a PNG or JPEG file of at most 10 MB.
    Redaction reads it when it starts.
    """
    cores: int = 0  # shared.system.cores reads the variable itself
    """How many files and pages Lockgate works on at once.

    Default: as the machine's [limits](measurements.md#capacity) allow.
    """
    mail_token_url: str = ""
    """The address at which Lockgate fetches the mail user's OAuth token by itself, as it must for
    [Microsoft 365](guides/administrator.md#mail).
    """
    mail_client_id: str = ""
    """The application id with which Lockgate fetches the token."""
    mail_client_secret_file: Path | None = None
    """The file that holds that application's client secret."""
    backup_days: int = 0
    """How many days of backups ``lockgate backup nightly`` keeps when it
    [prunes](runbooks/restore.md#backups). Setup gives a new site ``30``.

    Default: ``0``, so nothing is pruned.
    """

    @property
    def waives_landlock(self) -> bool:
        """Whether the operator has chosen to read files without Landlock."""
        return self.require_landlock is False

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


def read_variables(names: Iterable[str]) -> dict[str, str]:
    """Return those of the variables that this process was given, as they were written."""
    return {name: os.environ[name] for name in names if name in os.environ}


def list_unknown_variables(names: Iterable[str]) -> list[str]:
    """Return those of the names that begin like a setting, and are none in this release."""
    known = {variable(name) for name in _READERS}
    return sorted(
        name
        for name in set(names) - known
        if name.startswith(PREFIX) and not name.startswith((TEST_PREFIX, BENCH_PREFIX))
    )


def _refuse_unknown() -> None:
    if unknown := list_unknown_variables(os.environ):
        raise Invalid(
            "setting-unknown",
            f"{unknown[0][:80]} is not a setting of Lockgate. Correct its spelling, or remove it.",
        )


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


def _email(default: str) -> Callable[[Env, str], str]:
    return lambda env, name: straighten(env.str(name, default))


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
    "backup_days": _count,
    "keyring_url": _url(""),
    "keyring_mirrors": _urls,
    "keyring_snapshot_days": _bounded(0, MOST_SNAPSHOT_DAYS),
    "keyring_access_key": _text(""),
    "keyring_secret_key_file": _file,
    "mail_url": _url(""),
    "mail_password_file": _file,
    "mail_from": _email("lockgate@localhost"),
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
    "require_landlock": lambda env, name: env.bool(name, None),
    "require_tesseract": _flag(default=True),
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
    "panel_mailbox": _email(""),
    "dfe_mailbox": _email(""),
    "ofsted_mailbox": _email(""),
    "nspcc_mailbox": _email(""),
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
