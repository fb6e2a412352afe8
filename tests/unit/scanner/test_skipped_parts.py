"""What a real clamd leaves out of a scan is refused, or noted on the document; never just clean."""

import io
import random
import re
import zipfile
from collections.abc import Iterator
from contextlib import AbstractContextManager
from dataclasses import replace
from email.message import EmailMessage
from pathlib import Path

import pytest

from services.commands.doctor import outside
from services.commands.doctor.check import ATTENTION, OK
from services.intake.domain.documents.accepted import Document
from services.intake.domain.documents.uploads import Upload, UploadState
from services.intake.inspection.client import inspect
from shared.adapters.scanner_clamd import ClamdScanner
from shared.ports.scanner import ScanReport, ScanResult
from shared.ports.source import BytesSource
from shared.settings import load_settings
from tests.build_once import SANDBOX
from tests.builders.intake import site as intake
from tests.builders.intake.site import Site
from tests.server_processes.clamd import MARKER, Clamd
from tests.servers import started
from tests.simulators.clamd import FakeClamd

PROJECT = Path(__file__).resolve().parents[3]
SILENT = "MaxFileSize 1M\nMaxScanSize 4M\n"
"""Debian's settings, 25 times smaller."""
ALERTING = SILENT + "AlertExceedsMax yes\n"
NOTE = "antivirus-incomplete"
LARGE = b"an ordinary letter " * 70_000
"""Over MaxFileSize and under MaxScanSize."""


def documented(page: str) -> str:
    """The limits that a shipped file gives, with KiB in place of MiB."""
    text = (PROJECT / page).read_text()
    found = re.findall(r"(?:^|')((?:Stream|Max|Alert)\w+ \w+)(?=$|')", text, re.MULTILINE)
    return "".join(f"{re.sub('M$', 'K', line)}\n" for line in found)


COMPOSE = documented("deploy/compose/antivirus/clamd.conf")
RUNBOOK = documented("docs/runbooks/alerts.md")


def running(limits: str) -> AbstractContextManager[Clamd]:
    """A real clamd with these limits."""

    def clamd(folder: Path) -> Clamd:
        return Clamd(folder, limits)

    return started(clamd)


def zipped(*members: bytes, method: int = zipfile.ZIP_DEFLATED) -> bytes:
    """A ZIP file."""
    packed = io.BytesIO()
    with zipfile.ZipFile(packed, "w", method) as archive:
        for number, member in enumerate(members):
            archive.writestr(f"{number}.txt", member)
    return packed.getvalue()


def attached(data: bytes) -> bytes:
    """An email with one attachment."""
    message = EmailMessage()
    message["From"] = message["To"] = "ann@agency.example"
    message["Subject"] = "Records"
    message.set_content("Attached.")
    message.add_attachment(data, maintype="application", subtype="zip", filename="a.zip")
    return message.as_bytes()


@pytest.fixture
def site_with(tmp_path, monkeypatch) -> Iterator:
    """Builds intake as in production, around a scanner."""
    made = []

    def build(scanner) -> Site:
        monkeypatch.setattr(intake, "StubScanner", lambda: scanner)
        made.append(Site(tmp_path / "database"))
        return made[0]

    yield build
    for site in made:
        site.close()


def checked(site: Site, data: bytes, file_type: str) -> Upload:
    """An upload, once the worker has checked it."""
    site.sandbox.answer = {"file_type": file_type, "findings": []}
    upload = site.send(site.ask(site.open_case())[0], data)
    site.work()
    return site.get(Upload, upload)


@pytest.mark.server
@pytest.mark.parametrize("limits", [COMPOSE, RUNBOOK], ids=["compose", "runbook"])
def test_with_the_documented_limits_a_member_that_is_cut_is_refused(site_with, limits):
    """Wherever it lies; what was scanned to its end is found, or accepted without a note."""
    with running(limits) as clamd:
        site = site_with(ClamdScanner(clamd.address))
        hidden = zipped(LARGE * 2 + MARKER)
        for data, file_type in (
            (hidden, "zip"),
            (zipped(hidden), "zip"),
            (attached(hidden), "eml"),
        ):
            assert checked(site, data, file_type).reason == "file-too-large"
        assert checked(site, zipped(LARGE + MARKER), "zip").reason == "file-infected"
        assert site.get(Document, checked(site, zipped(LARGE), "zip").document).findings == ()


@pytest.mark.server
@pytest.mark.parametrize("limits", [SILENT, ALERTING], ids=["silent", "alerting"])
def test_an_engine_that_cuts_members_silently_is_noted_on_the_document(site_with, limits):
    """AlertExceedsMax alone does not show the cut; a short text has nothing to cut."""
    with running(limits) as clamd:
        site = site_with(ClamdScanner(clamd.address))
        archive = site.get(Document, checked(site, zipped(LARGE + MARKER), "zip").document)
        short = site.get(Document, checked(site, b"an ordinary letter", "txt").document)
    assert (archive.findings, short.findings) == ((NOTE,), ())
    details = {row.id: row.details for row in site.find_returns(archive.case).documents}
    assert "antivirus check may be incomplete" in details[archive.id]


@pytest.mark.server
@pytest.mark.parametrize(
    ("limit", "data"),
    [
        ("MaxFileSize 1M", LARGE),
        ("MaxScanSize 1M", zipped(LARGE[:600_000], LARGE[1:600_000])),
        ("MaxFiles 2", zipped(*(b"member %d" % number for number in range(5)))),
        ("MaxRecursion 2", zipped(zipped(zipped(zipped(b"deep inside"))))),
        ("MaxScanTime 1", zipped(*(random.Random(n).randbytes(20_000) for n in range(200)))),
    ],
    ids=["file-size", "scan-size", "files", "recursion", "time"],
)
def test_a_harmless_file_over_a_limit_is_too_large_and_not_infected(limit, data):
    """The agency is told to split it, not to call its IT service."""
    with running(f"AlertExceedsMax yes\n{limit}\n") as clamd:
        report = ClamdScanner(clamd.address).scan(BytesSource(data))
    assert report == ScanReport(ScanResult.TOO_LARGE, limit.split()[0])


@pytest.mark.server
@pytest.mark.parametrize(
    ("limits", "verdict"),
    [
        (SILENT, ATTENTION),
        (ALERTING, ATTENTION),
        ("MaxFileSize 2000M\nMaxScanSize 2000M\n", ATTENTION),
        ("AlertExceedsMax yes\nMaxFileSize 0\nMaxScanSize 0\n", ATTENTION),
        (COMPOSE.replace("K\n", "M\n"), OK),
        (RUNBOOK.replace("K\n", "M\n"), OK),
    ],
    ids=["silent", "alerting", "raised", "unlimited", "compose", "runbook"],
)
def test_doctor_says_whether_the_engine_reports_what_it_skips(limits, verdict):
    """Only the documented settings are ok."""
    with running(limits) as clamd:
        said = outside.antivirus_limits(replace(load_settings(), clamd_url=clamd.url))
    assert said.verdict == verdict, said


def test_an_engine_that_goes_away_before_it_told_its_limits_keeps_the_upload_waiting(
    site_with, monkeypatch, tmp_path
):
    """Not knowing what was skipped is not clean."""
    scanner = ClamdScanner(str(tmp_path / "nobody.sock"))
    scan, answers = scanner.scan, [ScanReport(ScanResult.CLEAN)]
    monkeypatch.setattr(scanner, "scan", lambda source: answers.pop() if answers else scan(source))
    assert checked(site_with(scanner), zipped(b"x"), "zip").state is UploadState.WAITING


def test_the_limits_are_not_asked_for_with_every_upload():
    """The answer is kept for a time, and asked for again after it."""
    with FakeClamd() as clamd:
        for keep_seconds, again in ((600, False), (0, True)):
            scanner = ClamdScanner(clamd.address, keep_seconds=keep_seconds)
            assert scanner.reports_skips() is False
            asked = len(clamd.received)
            assert scanner.reports_skips() is False
            assert (len(clamd.received) > asked) is again


def test_an_archive_that_the_engine_cannot_unpack_is_refused():
    """LZMA members of a ZIP file are passed over by clamd without a word."""
    packed = zipped(b"an ordinary letter", method=zipfile.ZIP_LZMA)
    for data in (packed, zipped(packed)):
        found = inspect(SANDBOX, BytesSource(data), "zip")
        assert "file-type-unsupported" in found.findings
