"""From settings to adapters: the only place that maps a URL scheme to an adapter.

A bootstrap calls these; nobody else asks which mode Lockgate runs in. A scheme that is not known is
Invalid ``setting-scheme``.
"""

import time
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from dataclasses import replace
from functools import partial
from pathlib import Path
from urllib.parse import parse_qs, quote, unquote, urlsplit

from sqlalchemy import Engine, make_url

from shared.adapters.blobs.folder import FolderBlobs
from shared.adapters.blobs.s3 import S3Blobs, S3Place
from shared.adapters.blobs.s3_role import RoleCredentials
from shared.adapters.bus.rabbit import RabbitBus
from shared.adapters.bus.rabbit_nodes import Limits, Nodes
from shared.adapters.bus.rabbit_rights import excess_and_lack
from shared.adapters.bus.sql import ROOM, SqlBus
from shared.adapters.database.engines import open_engine
from shared.adapters.keyring.blobs import BlobKeyring
from shared.adapters.keyring.outages import WatchedCopy
from shared.adapters.keyring.snapshot_bucket import SnapshotBucket
from shared.adapters.keyring.stores import (
    ErasableBlobs,
    ErasableFolder,
    ErasableS3,
    has_trace_of_a_case,
)
from shared.adapters.keys.file import FileKeys, RootFiles, read_passphrase
from shared.adapters.keys.pkcs11 import ModuleKeys, ModulePlace
from shared.adapters.keys.transit import TransitKeys, TransitPlace
from shared.adapters.mail.folder import FolderMail
from shared.adapters.mail.microsoft_token import MailToken
from shared.adapters.mail.none import NO_MAIL, DiscardedMail
from shared.adapters.mail.smime import read_certificate
from shared.adapters.mail.smtp import SmtpMail, smtp_place
from shared.adapters.scanner_clamd import ClamdScanner, clamd_address
from shared.adapters.scanner_none import NoScanner
from shared.adapters.spans_otlp import OtlpSpans
from shared.domain.email_addresses import is_address
from shared.domain.errors import Conflict, Invalid, Unavailable
from shared.domain.loopback import is_loopback
from shared.domain.organisations.bodies import Body
from shared.files.durable import advice, data_folder, keep_first
from shared.files.listing import is_there, list_matches
from shared.files.mounts import is_below_share
from shared.observe.trace import hand_to
from shared.ports.blobs import Blobs
from shared.ports.bus import Bus
from shared.ports.clock import Clock
from shared.ports.keys import Keys
from shared.ports.mail import MailSender
from shared.ports.panel import Mailbox, Mailboxes
from shared.ports.scanner import Scanner
from shared.settings import Settings, advise_on_address, read_secret

_IN_USE = "stores-in-use"
"""A file in the data folder: the folders of objects and keyring were made, and hold something."""


def database_url(settings: Settings) -> str:
    """The database's URL with its password, for an engine only; never to be shown."""
    url = settings.database_url or f"sqlite:///{settings.under_data('databases')}"
    password = read_secret(settings.database_password_file)
    if not password:
        return url
    return make_url(url).set(password=password).render_as_string(hide_password=False)


def open_database(settings: Settings, service: str) -> Engine:
    """The engine of one service's own room."""
    return open_engine(database_url(settings), service)


def open_bus(settings: Settings, clock: Clock) -> Bus:
    """The bus: queue tables beside the services' own, or a broker."""
    scheme = urlsplit(settings.bus_url).scheme
    if scheme in ("", "sqlite", "postgresql+psycopg"):
        return SqlBus(open_engine(settings.bus_url or database_url(settings), ROOM), clock)
    if scheme in ("amqp", "amqps"):
        ca = str(settings.bus_ca_file) if settings.bus_ca_file else None
        return RabbitBus(_with_password(settings), clock, ca=ca)
    raise _unknown("bus_url")


def bus_rights(settings: Settings, service: str) -> tuple[list[str], list[str]] | None:
    """What the broker's user may too much and too little for a service; None without a broker."""
    if urlsplit(settings.bus_url).scheme not in ("amqp", "amqps"):
        return None
    ca = str(settings.bus_ca_file) if settings.bus_ca_file else None
    return excess_and_lack(Nodes(_with_password(settings), Limits(), ca), service)


def _with_password(settings: Settings) -> str:
    """The broker's URL with its password; its path is left as it stands, for ``%2F`` is a name."""
    password = read_secret(settings.bus_password_file)
    if not password:
        return settings.bus_url
    parts = urlsplit(settings.bus_url)
    user, _, place = parts.netloc.rpartition("@")
    return parts._replace(netloc=f"{user}:{quote(password, safe='')}@{place}").geturl()


def open_blobs(settings: Settings) -> Blobs:
    """The object store: a folder or a bucket."""
    parts = urlsplit(settings.blobs_url)
    if parts.scheme in ("", "file"):
        place = _path(settings.blobs_url, settings.under_data("blobs"))
        return FolderBlobs(place, time.time(), make=is_before_first_start(settings))
    if parts.scheme in ("s3+https", "s3+http"):
        return _bucket(S3Blobs, settings.blobs_url, settings)
    raise _unknown("blobs_url")


def make_buckets(settings: Settings) -> int:
    """Make the buckets and folders of objects and keyring that are not there; how many there are.

    For whoever sets an installation up: a service never makes a bucket or a mirror, and no folder
    once there is a case, because an empty one where a full one was expected must not go unnoticed.
    """
    stores = [open_blobs(settings), *keyring_stores(settings)]
    for store in stores:
        if isinstance(store, S3Blobs):
            store.make_bucket()
        elif isinstance(store, FolderBlobs):
            store.make()
    return len(stores)


def make_own_folders(settings: Settings) -> None:
    """Make the folder of objects, and the keyring's if it is in the data folder."""
    copies = zip(_list_keyring_urls(settings), keyring_stores(settings), strict=True)
    own_copies = [store for url, store in copies if _is_in_data_folder(url, settings)]
    for store in (open_blobs(settings), *own_copies):
        if isinstance(store, FolderBlobs):
            store.make()


def keep_folders(settings: Settings) -> None:
    """From now on no opened store makes its folder: one that is not there is a disk that is away.

    Raises Unavailable ``data-folder-unavailable``.
    """
    if is_before_first_start(settings):
        with data_folder():
            keep_first(settings.under_data(_IN_USE), b"")


def is_before_first_start(settings: Settings) -> bool:
    """Return whether no start has used this data folder; raises as ``keep_folders`` does."""
    with data_folder():
        return not is_there(settings.under_data(_IN_USE))


def _bucket[Bucket: S3Blobs](
    kind: type[Bucket],
    url: str,
    settings: Settings,
    access_key: str = "",
    secret_key_file: Path | None = None,
) -> Bucket:
    """A bucket, reached with the key that is given, or else as the object store is."""
    if settings.blobs_use_role and (settings.blobs_access_key or settings.blobs_secret_key_file):
        raise Invalid(
            "setting-invalid", "Set LOCKGATE_BLOBS_USE_ROLE or the object store's key, not both."
        )
    place = _s3_place(
        url,
        access_key or settings.blobs_access_key,
        secret_key_file or settings.blobs_secret_key_file,
    )
    if settings.blobs_use_role and not access_key:
        place = replace(place, credentials=RoleCredentials(place.region))
    try:
        return kind(place)
    except ValueError as error:
        raise Invalid(
            "setting-invalid",
            "The host or region of a bucket cannot be. At AWS: s3.REGION.amazonaws.com/BUCKET.",
        ) from error


def _s3_place(url: str, access_key: str, secret_key_file: Path | None) -> S3Place:
    parts = urlsplit(url)
    bucket = parts.path.strip("/")
    if not parts.hostname or not bucket or "/" in bucket:
        raise Invalid("setting-invalid", "The URL of a bucket must name a host and one bucket.")
    host = parts.hostname if parts.port is None else f"{parts.hostname}:{parts.port}"
    return S3Place(
        endpoint=host,
        bucket=bucket,
        access_key=access_key,
        secret_key=read_secret(secret_key_file),
        secure=parts.scheme == "s3+https",
        region=parse_qs(parts.query).get("region", [""])[0],
    )


def open_keyring(settings: Settings, *, fills_new_mirrors: bool = False) -> BlobKeyring:
    """The wrapped case keys, in one copy or more.

    Raises Invalid ``keyring-place`` when a copy lies in the object store, with the databases, or
    where another copy lies: what is backed up must not hold it.
    """
    backed_up = [
        _place(settings.blobs_url, settings.under_data("blobs")),
        _place(settings.database_url, settings.under_data("databases")),
    ]
    urls = _list_keyring_urls(settings)
    places = [_place(url, settings.under_data("keyring")) for url in urls]
    for number, place in enumerate(places):
        if any(_share(place, other) for other in (*backed_up, *places[:number])):
            raise Invalid(
                "keyring-place",
                "Each copy of the keyring needs a place of its own, apart from what is backed up.",
            )
    copies: list[ErasableBlobs] = []
    for url, store in zip(urls, keyring_stores(settings), strict=True):
        # If the data folder's disk is slow, so is everything else, and there is nothing to gain.
        is_watched = len(urls) > 1 and not _is_in_data_folder(url, settings)
        copies.append(WatchedCopy(store, copies) if is_watched else store)
    return BlobKeyring(*copies, fills_new_mirrors=fills_new_mirrors)


def _list_keyring_urls(settings: Settings) -> tuple[str, ...]:
    return (settings.keyring_url, *settings.keyring_mirrors)


def _is_in_data_folder(keyring_url: str, settings: Settings) -> bool:
    if urlsplit(keyring_url).scheme not in ("", "file"):
        return False
    return _path(keyring_url, settings.under_data("keyring")).is_relative_to(settings.data_dir)


def keyring_stores(settings: Settings) -> list[ErasableBlobs]:
    """The folder or bucket of each copy of the keyring, the primary first."""
    primary = _keyring_store(settings.keyring_url, settings, "keyring_url")
    mirrors = [_keyring_store(url, settings, "keyring_mirrors") for url in settings.keyring_mirrors]
    return [primary, *mirrors]


def list_keyring_folders(settings: Settings) -> list[Path]:
    """Return the folder of each copy of the keyring that is in one. It need not be there."""
    urls = _list_keyring_urls(settings)
    default = settings.under_data("keyring")
    return [_path(url, default) for url in urls if urlsplit(url).scheme in ("", "file")]


def _keyring_store(url: str, settings: Settings, setting: str) -> ErasableBlobs:
    scheme = urlsplit(url).scheme
    if scheme in ("", "file"):
        place = _path(url, settings.under_data("keyring"))
        # Anywhere else, an empty folder may be the mount point of the real copy.
        may_make = _is_in_data_folder(url, settings) and is_before_first_start(settings)
        return ErasableFolder(place, time.time(), make=may_make)
    if scheme in ("s3+https", "s3+http"):
        key, secret = settings.keyring_access_key, settings.keyring_secret_key_file
        if setting == "keyring_mirrors" and settings.keyring_snapshot_days:
            return _bucket(SnapshotBucket, url, settings, key, secret)
        return _bucket(ErasableS3, url, settings, key, secret)
    raise _unknown(setting)


def _place(url: str, default: Path) -> str:
    """Where a URL leads, so that two can be compared; ends in a slash."""
    parts = urlsplit(url)
    if parts.scheme in ("s3+https", "s3+http"):
        return f"{parts.netloc}{parts.path.rstrip('/')}/"
    if parts.scheme in ("", "file", "sqlite"):
        path = _path(f"file://{parts.path}", default) if url else default
        # Following links on a share would wait for its server.
        return f"{path if is_below_share(path) else path.resolve()}/"
    return f"{url}/"


def _share(one: str, other: str) -> bool:
    return one.startswith(other) or other.startswith(one)


def open_keys(settings: Settings) -> Keys:
    """The root of the key hierarchy, made at the first start.

    Raises Conflict ``root-key-lost`` if ``is_root_key_lost`` says so.
    """
    scheme = urlsplit(settings.keys_url).scheme
    if scheme in ("", "file"):
        _refuse_lost_root_file(settings)
        return FileKeys.load_or_create(
            _root_path(settings), read_passphrase(settings.root_passphrase_file)
        )
    if scheme in ("vault+https", "vault+http"):
        transit = TransitKeys(
            TransitPlace.parse(settings.keys_url), partial(_keys_secret, settings)
        )
        transit.check()
        transit.keep_token()
        return transit
    if scheme == "pkcs11":
        place = ModulePlace.parse(settings.keys_url)
        beside = [settings.keys_secret_file.parent] if settings.keys_secret_file else []
        module = ModuleKeys(place, partial(_keys_secret, settings), [settings.data_dir, *beside])
        _refuse_lost_root(settings, module.has_root)
        module.create()
        return module
    raise _unknown("keys_url")


def is_root_key_lost(
    settings: Settings,
    has_root: Callable[[], bool],
    *,
    backups: Path | None = None,
    opens_stores: bool = True,
) -> bool:
    """Return whether there is no root key, although a key, tombstone or backup shows there was one.

    A new root key would open nothing old, and put its own keys and backups among the old.
    ``backups`` is their folder, for a caller that knows it. Without ``opens_stores`` nothing is
    written, and no bucket is asked.

    Raises Unavailable if a copy of the keyring does not answer, and as ``open_keyring`` does.
    """
    if has_root():
        return False
    was_backed_up = backups is not None and has_backups(backups)
    was_used = was_backed_up or _has_keyring_been_used(settings, opens_stores=opens_stores)
    # Asked again, because another process may have made the first keys meanwhile.
    return was_used and not has_root()


def has_backups(folder: Path) -> bool:
    """Return whether a folder holds a backup. Raises Unavailable if it cannot be read."""
    try:
        return bool(list_matches(folder, "backups/*"))
    except OSError as error:
        said = f"The backups' folder cannot be read. {advice(error)}"
        raise Unavailable("blob-unavailable", said, errno=error.errno) from error


def _has_keyring_been_used(settings: Settings, *, opens_stores: bool) -> bool:
    if not opens_stores:
        return any(map(has_trace_of_a_case, list_keyring_folders(settings)))
    keyring = open_keyring(settings)
    if keyring.cases() or keyring.graves():
        return True
    for name, error in keyring.find_unlisted().items():
        raise Unavailable(
            "keyring-unavailable",
            f"There is no root key, and {name} of the keyring cannot show that the site is new. "
            f"{error.message} If the site has had cases, see docs/runbooks/restore.md",
            copy=name,
        ) from error
    return False


def _refuse_lost_root_file(settings: Settings) -> None:
    if file := root_file(settings):
        with data_folder():
            _refuse_lost_root(settings, partial(is_there, file))


def _refuse_lost_root(settings: Settings, has_root: Callable[[], bool]) -> None:
    if is_root_key_lost(settings, has_root):
        raise Conflict(
            "root-key-lost",
            "There is no root key, but the keyring or its mirror holds the keys of a site. Mount "
            "the data's disk, put the root key back, or run 'lockgate setup --restore': "
            "docs/runbooks/restore.md",
        )


def _keys_secret(settings: Settings) -> str:
    return read_secret(settings.keys_secret_file)


def root_file(settings: Settings) -> Path | None:
    """The file of the root key, which need not be there; None where it is in no file."""
    if urlsplit(settings.keys_url).scheme not in ("", "file"):
        return None
    return _path(settings.keys_url, settings.under_data("keys", "root.key"))


def root_files(settings: Settings) -> RootFiles:
    """The files of the root key; Invalid ``root-key-elsewhere`` where it is in none."""
    if urlsplit(settings.keys_url).scheme not in ("", "file"):
        raise Invalid("root-key-elsewhere", "The root key is not in a file: it cannot be read.")
    return RootFiles(_root_path(settings), read_passphrase(settings.root_passphrase_file), None)


def _root_path(settings: Settings) -> Path:
    path = _path(settings.keys_url, settings.under_data("keys", "root.key"))
    path.parent.mkdir(parents=True, exist_ok=True, mode=0o700)
    return path


def find_mail_folder(settings: Settings) -> Path | None:
    """Return the folder that emails are written to, or None if they go elsewhere."""
    if urlsplit(settings.mail_url).scheme not in ("", "file"):
        return None
    return _path(settings.mail_url, settings.under_data("mail"))


def open_mail(settings: Settings, clock: Clock) -> MailSender:
    """Where e-mail goes: a folder or the next hop. Raises Invalid ``setting-invalid``."""
    if settings.mail_url != NO_MAIL and not is_address(settings.mail_from):
        raise Invalid("setting-invalid", "LOCKGATE_MAIL_FROM must be one email address.")
    folder = find_mail_folder(settings)
    if folder is not None:
        return FolderMail(folder, settings.mail_from, clock)
    if urlsplit(settings.mail_url).scheme in ("smtp", "smtps", "smtp+starttls"):
        password = read_secret(settings.mail_password_file)
        place = smtp_place(settings.mail_url, password, settings.mail_token_file)
        if settings.mail_token_url:
            token = MailToken(
                settings.mail_token_url, settings.mail_client_id, settings.mail_client_secret_file
            )
            place = replace(place, fetch_token=token.fetch)
        return SmtpMail(place, settings.mail_from, clock)
    if settings.mail_url == NO_MAIL:
        return DiscardedMail()
    raise _unknown("mail_url")


def open_mailbox(settings: Settings, clock: Clock) -> Mailbox:
    """The Panel's mailbox. Its certificate is read for each message, so that it can be renewed.

    Raises Invalid ``setting-invalid``.
    """
    if not is_address(settings.panel_mailbox):
        raise Invalid("setting-invalid", "LOCKGATE_PANEL_MAILBOX must be one email address.")
    if settings.rehearsal and not _mail_stays(settings):
        raise Invalid(
            "setting-invalid",
            "Packs would go to LOCKGATE_PANEL_MAILBOX, so this is no rehearsal. Take that or "
            "LOCKGATE_REHEARSAL away.",
        )
    file = settings.panel_certificate_file
    certificate = (lambda: read_certificate(file, clock.now())) if file else None
    return Mailbox(settings.panel_mailbox, settings.panel_mail_megabytes * 10**6, certificate)


def open_mailboxes(settings: Settings, clock: Clock) -> Mailboxes:
    """The mailboxes of the national bodies that have one; raises Invalid ``setting-invalid``."""
    most = settings.panel_mail_megabytes * 10**6
    found = {Body.PANEL: open_mailbox(settings, clock)} if settings.panel_mailbox else {}
    for body, address in (
        (Body.DFE, settings.dfe_mailbox),
        (Body.OFSTED, settings.ofsted_mailbox),
        (Body.NSPCC, settings.nspcc_mailbox),
    ):
        if not address:
            continue
        if not is_address(address):
            name = f"LOCKGATE_{body.name}_MAILBOX"
            raise Invalid("setting-invalid", f"{name} must be one email address.")
        found[body] = Mailbox(address, most)
    return Mailboxes(found, most, in_folder=_mail_stays(settings))


def is_rehearsal(settings: Settings) -> bool:
    """Whether something stands in for the Panel: a receiver of our own, or the mail folder."""
    return settings.rehearsal or (bool(settings.panel_mailbox) and _mail_stays(settings))


def is_live(settings: Settings, *, apart: bool) -> bool:
    """Return whether what the site sends can reach the Panel or another national body.

    Apart, only notification knows the Panel, and it has a key file even in a trial. There, a site
    that is no rehearsal counts as live unless its address is this machine's loopback.
    """
    if is_rehearsal(settings):
        return False
    others = settings.dfe_mailbox or settings.ofsted_mailbox or settings.nspcc_mailbox
    if apart:
        has_real_panel = bool(settings.panel_mailbox) or is_served(settings)
    elif settings.panel_mailbox or settings.panel_key_file:
        has_real_panel = not uses_built_in_receiver(settings)
    else:
        return False  # It starts a receiver of its own, which makes it a rehearsal.
    return has_real_panel or (bool(others) and not _mail_stays(settings))


def is_served(settings: Settings) -> bool:
    """Return whether the site's address is one that other machines can use."""
    return not is_loopback(urlsplit(settings.base_url).hostname or "")


def uses_built_in_receiver(settings: Settings) -> bool:
    """Return whether packs go to the receiver that keeps them in the data folder."""
    if settings.panel_mailbox:
        return False
    keys = settings.panel_key_file
    return keys is None or keys.resolve().parent == settings.under_data("panel-gateway").resolve()


def _mail_stays(settings: Settings) -> bool:
    return settings.mail_url == NO_MAIL or urlsplit(settings.mail_url).scheme in ("", "file")


def open_scanner(settings: Settings) -> Scanner:
    """The antivirus engine, or one that says that there is none."""
    if not settings.clamd_url:
        return NoScanner()
    return ClamdScanner(clamd_address(settings.clamd_url))


@contextmanager
def traced(settings: Settings, name: str) -> Iterator[None]:
    """Send the process's spans to the collector that is set, under ``name``, during the block."""
    if not settings.otlp_url:
        yield
        return
    spans = OtlpSpans(settings.otlp_url, f"lockgate-{name}", settings.inner_ca)
    stop = hand_to(spans)
    try:
        yield
    finally:
        stop()
        spans.close()


def _path(url: str, default: Path) -> Path:
    if not url:
        return default
    parts = urlsplit(url)
    if parts.netloc or not parts.path.startswith("/"):
        raise Invalid("setting-invalid", "A file URL has three slashes and a full path.")
    return Path(unquote(parts.path))


def _unknown(name: str) -> Invalid:
    said = f"LOCKGATE_{name.upper()} begins with a scheme that is not known."
    return Invalid("setting-scheme", f"{said} {advise_on_address(name)}")
