"""Uploads that wait for a password."""

import pytest

from services.intake.domain.documents.uploads import Channel, Upload
from shared.ports.scanner import ScanReport, ScanResult
from tests.build_once import SANDBOX
from tests.builders.intake.site import StubSandbox, StubScanner
from tests.builders.protected_files import PASSWORD


@pytest.fixture(autouse=True)
def real_checks(monkeypatch):
    """The real sandbox, and a scanner that finds one word where it is not encrypted."""

    def scan(_, source):
        infected = b"Harmful" in b"".join(source.chunks())
        return ScanReport(ScanResult.INFECTED if infected else ScanResult.CLEAN)

    monkeypatch.setattr(StubSandbox, "run", SANDBOX.run)
    monkeypatch.setattr(StubScanner, "scan", scan)


def send(site, name: str, data: bytes, channel: Channel | None = Channel.PAGE) -> Upload:
    """An upload once it has been checked."""
    upload = site.send(site.ask(site.open_case())[0], data, name=name, channel=channel)
    site.work()
    return site.get(Upload, upload)


def enter(site, upload: Upload, password: str = PASSWORD, **more: str):
    """Send the password form, and let the checks run."""
    page = site.officer().send(
        f"/uploads/{upload.id}/password", {"file_password": password, **more}
    )
    site.work()
    return page
