"""The machine itself: Python, the sandbox, text recognition, room, the calendar's end."""

import ctypes
import io
import shutil
import subprocess
import sys
from collections.abc import Iterator
from pathlib import Path

from PIL import Image, ImageDraw

from services.commands.doctor.check import ATTENTION, BROKEN, OK, Check
from services.redaction.detectors.plugged import plug_in
from services.redaction.engine.detection.ner_model import load_ner_model
from services.redaction.readers.host import recognition_pool
from services.redaction.readers.host.client import read_document
from services.redaction.readers.images import heif
from shared.adapters.clock_system import SystemClock
from shared.adapters.holidays_govuk import health
from shared.adapters.sandbox.isolation import can_read
from shared.adapters.sandbox.process import ProcessSandbox, isolation_report
from shared.domain.errors import LockgateError
from shared.ports.source import BytesSource
from shared.runtime.compose import root_file
from shared.settings import Settings, describe, variable

_LITTLE, _LEAST = 0.10, 0.02
_GIB = 1 << 30
_PRIVATE = (
    "data_dir", "database_password_file", "bus_password_file", "blobs_secret_key_file",
    "keys_secret_file", "root_passphrase_file", "keyring_secret_key_file", "mail_password_file",
    "mail_token_file", "pdf_certificate_file", "pdf_certificate_password_file",
    "oidc_client_secret_file", "notify_key_file", "mail_client_secret_file",
)  # fmt: skip
_PROBE_WORDS = "Seen at school"
_HEIC_PROBE = Path(__file__).with_name("probe.heic")
"""A white square of 64 pixels, made by ``tests.builders.formats.heic``."""
_LIBHEIF_FOR_IOS_18 = (1, 18)
LEAST_ROOM = _GIB // 4
"""Bytes; with less free the disk counts as full."""


def settings_in_force(settings: Settings) -> Iterator[Check]:
    """Every setting that has a value; there are no secrets in them."""
    for name, value in sorted(describe(settings).items()):
        if value:
            yield Check(name, OK, value)


def root_passphrase(settings: Settings) -> Iterator[Check]:
    """Something to say only where the root key lies in a file that opens without one."""
    in_a_file = not settings.keys_url or settings.keys_url.startswith("file:")
    if settings.root_passphrase_file is None and in_a_file:
        yield Check(
            "root key's passphrase",
            ATTENTION,
            "none is given; the root key file opens without one",
            "set LOCKGATE_ROOT_PASSPHRASE_FILE with `lockgate keys set-passphrase`, or use a "
            "key server: docs/formats/root-keys.md",
        )


def python() -> Check:
    """The interpreter."""
    return Check("python", OK, sys.version.split()[0])


def sandbox(*, requires_landlock: bool = False) -> Check:
    """Whether untrusted files can be parsed on this machine at all: a real run is made."""
    report = isolation_report()
    name, runbook = "sandbox", "docs/runbooks/alerts.md#the-sandbox-is-unavailable"
    if not report.get("isolated"):
        return Check(name, BROKEN, f"cannot be isolated at step {report.get('step')}", runbook)
    if report.get("landlock") == 0:
        found = "this kernel has no Landlock: "
        if requires_landlock:
            found += "no file is read, and uploads wait"
        else:
            found += (
                "a parser that a file has taken over can read all that Lockgate's user can, keys "
                "and documents too"
            )
        do = (
            "use a kernel with Landlock; LOCKGATE_REQUIRE_LANDLOCK says whether files wait until "
            "then: docs/runbooks/alerts.md#without-landlock"
        )
        return Check(name, BROKEN, found, do)
    return Check(name, OK, "untrusted files are parsed without network, confined")


def sandbox_reach(settings: Settings) -> Iterator[Check]:
    """Something to say only where data or a secret lies where the sandbox may read."""
    places = {name: getattr(settings, name) for name in _PRIVATE}
    for name, place in {**places, "keys_url": root_file(settings)}.items():
        if place is not None and can_read(place):
            yield Check(
                "sandbox's reach",
                BROKEN,
                f"{variable(name)} lies among programs and libraries, which a parser may read",
                "move it out of /usr, /opt and the virtual environment, for example to /var/lib",
            )


def scan_reader(settings: Settings) -> Check:
    """Whether a picture of two words is read, by way of the sandbox as every scan is."""
    name = "scans"
    if not settings.ocr:
        return Check(name, ATTENTION, "every scanned page waits for a person", "unset LOCKGATE_OCR")
    picture, file = Image.new("L", (600, 200), "white"), io.BytesIO()
    ImageDraw.Draw(picture).text((40, 80), _PROBE_WORDS, "black", font_size=32)
    picture.save(file, "PNG", dpi=(200, 200))
    read = read_document(ProcessSandbox(), BytesSource(file.getvalue()), ocr=True).reading
    recognition_pool.close()  # a web container has no room for it beside the name model
    if read.text == _PROBE_WORDS:
        return Check(name, OK, "pages that are pictures are read by machine")
    found = "the models cannot run, or are not the pinned ones; scans wait for a person"
    return Check(name, BROKEN, found, "install Lockgate's locked requirements again")


def text_recognition(*, is_required: bool = False) -> Check:
    """Whether the verifier has tesseract with English as its second engine, asked of itself."""
    name = "text recognition"
    program = shutil.which("tesseract")
    if program is None and is_required:
        found = "tesseract is not installed; new PDFs and pictures wait for it"
        return Check(name, BROKEN, found, "install tesseract-ocr")
    if program is None:
        found = "tesseract is not installed; one engine both reads and verifies scans"
        return Check(name, ATTENTION, found, "install tesseract-ocr")
    listed = subprocess.run(  # noqa: S603 - a program of this machine, fixed arguments
        [program, "--list-langs"], capture_output=True, text=True, check=False, timeout=30
    )
    if "eng" in listed.stdout.split():
        return Check(name, OK, "the verifier reads scans with a second engine, tesseract")
    found = "tesseract does not know English"
    return Check(name, BROKEN, found, "install tesseract-ocr-eng")


def older_formats() -> Check:
    """Whether LibreOffice converts a file here, by a real run in the sandbox."""
    name = "older office files"
    try:
        read_document(ProcessSandbox(), BytesSource(rb"{\rtf1 A line.}"), ocr=False)
    except LockgateError as error:
        found = f"doc, rtf, xls, ppt and OpenDocument files are held back ({error.code})"
        do = "install libreoffice-writer, libreoffice-calc and libreoffice-impress"
        if error.code in {"libreoffice-unconfined", "sandbox-unavailable"}:
            do = "LibreOffice needs the sandbox with Landlock, and a tmpfs at /dev/shm"
        return Check(name, ATTENTION, found, do)
    return Check(name, OK, "converted by LibreOffice in the sandbox")


def heic() -> Check:
    """Whether libheif decodes a picture in the sandbox, and is new enough for recent iPhones."""
    name = "HEIC pictures"
    try:
        version = _read_libheif_version()
    except OSError:
        found = "libheif is not installed; such pictures are held back"
        return Check(name, ATTENTION, found, "install libheif1")
    library = f"libheif {version[0]}.{version[1]}"
    try:
        read_document(ProcessSandbox(), BytesSource(_HEIC_PROBE.read_bytes()), ocr=False)
    except LockgateError as error:
        found = f"{library} does not decode a test picture; all are held back ({error.code})"
        do = "docs/runbooks/alerts.md#the-sandbox-is-unavailable"
        if error.code == "heic-unavailable":
            do = "install libheif-plugin-libde265"
        return Check(name, ATTENTION, found, do)
    if version < _LIBHEIF_FOR_IOS_18:
        found = f"{library} cannot read many pictures of iOS 18 and later; those are held back"
        do = "install libheif1 1.18 or newer (Debian 12: from backports), or ask senders for JPEG"
        return Check(name, ATTENTION, found, do)
    return Check(name, OK, f"{library} decoded a test picture in the sandbox")


def _read_libheif_version() -> tuple[int, int]:
    library = ctypes.CDLL(heif.LIBRARY)
    return library.heif_get_version_number_major(), library.heif_get_version_number_minor()


def room(settings: Settings) -> Check:
    """Room on the disk of the data folder."""
    name = "disk"
    folder = settings.data_dir
    while not folder.exists():
        folder = folder.parent
    try:
        disk = shutil.disk_usage(folder)
    except OSError:
        return Check(name, BROKEN, "the data folder cannot be looked at", "mend its rights")
    share = disk.free / max(1, disk.total)
    found = f"{disk.free / _GIB:.1f} GiB free, {share:.0%}"
    if share < _LEAST or disk.free < LEAST_ROOM:
        return Check(name, BROKEN, found, "docs/runbooks/alerts.md#the-disk-is-full")
    if share < _LITTLE:
        return Check(name, ATTENTION, found, "docs/runbooks/alerts.md#the-disk-is-full")
    return Check(name, OK, found)


def holidays() -> Check:
    """How far ahead the bank holidays are known that statutory clocks count by."""
    known = health(SystemClock().now().date())
    found = f"known until {known.known_until.isoformat()}"
    if known.healthy:
        return Check("bank holidays", OK, found)
    verdict = ATTENTION if known.days_left > 0 else BROKEN
    return Check("bank holidays", verdict, found, "install a newer Lockgate")


def recognisers(settings: Settings) -> str:
    """How many of the operator's own recognisers there are; raises what making them raises."""
    return f"{len(plug_in(settings.detectors))} plugged in"


def ner_model(settings: Settings) -> str:
    """That the model for text without capitals loads and finds a name; raises if not."""
    load_ner_model(settings.ner_model)
    return "loaded"
