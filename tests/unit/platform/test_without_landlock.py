"""A kernel without Landlock: said by the doctor and at the start, and refused where it is required."""

import io
from dataclasses import replace

import pytest
from click.testing import CliRunner
from structlog.testing import capture_logs
from werkzeug.test import Client

from services.cli import cli
from services.commands.doctor import machine
from services.commands.doctor.check import BROKEN, OK
from services.hosting import composition, embedded
from services.intake.domain.documents.uploads import Upload, UploadState
from services.intake.inspection.client import inspect
from shared.adapters.sandbox import landlock, process
from shared.domain.errors import Conflict, Unavailable
from shared.ports.source import BytesSource
from shared.settings import load_settings
from tests.builders.files import photograph
from tests.builders.intake.room import START
from tests.builders.intake.site import Site
from tests.installations import fresh_settings

TEXT = b"a harmless line\n"


@pytest.fixture
def no_landlock(monkeypatch):
    """Here and in the sandbox's own process, the kernel says that it has none."""
    without = "from shared.adapters.sandbox import landlock as it; it.version = lambda: 0; "
    start = process._START.replace("from shared", f"{without}from shared", 1)
    monkeypatch.setattr(process, "_START", start)
    monkeypatch.setattr(landlock, "version", lambda: 0)


@pytest.fixture
def settings(tmp_path):
    """Those of a new installation."""
    return fresh_settings(tmp_path)


@pytest.mark.usefixtures("no_landlock")
def test_the_doctor_says_what_is_lost_and_what_to_do():
    """By a real run of the sandbox."""
    found = machine.sandbox()
    assert found.verdict == BROKEN
    assert "no Landlock" in found.finding
    assert "keys" in found.finding
    assert "LOCKGATE_REQUIRE_LANDLOCK" in found.do


def test_with_landlock_nothing_is_said(settings, monkeypatch):
    """Neither by the doctor nor at the start."""
    monkeypatch.setattr(machine, "isolation_report", lambda: {"isolated": True, "landlock": 1})
    monkeypatch.setattr(landlock, "version", lambda: 1)
    with capture_logs() as lines:
        composition.warn_without_landlock(settings)
    assert (machine.sandbox().verdict, lines) == (OK, [])


@pytest.mark.usefixtures("no_landlock")
@pytest.mark.parametrize(("required", "state"), [(False, "files-read"), (True, "files-held-back")])
def test_a_start_warns(settings, monkeypatch, required, state):
    """And says what becomes of files, before anything runs."""
    for name in ("configure", "outlive_rotation", "LogFile"):  # they would change this process
        monkeypatch.setattr(embedded, name, lambda *_a, **_k: None)
    with capture_logs() as lines, embedded.alone(settings), pytest.raises(Conflict):
        embedded.serve(replace(settings, require_landlock=required), print, print)
    said = [(one["log_level"], one["event"], one["state"]) for one in lines[:1]]
    assert said == [("warning", "landlock-missing", state)]


@pytest.mark.usefixtures("no_landlock")
def test_no_byte_is_read_where_landlock_is_required(settings):
    """The error is one of those that are tried again."""

    class Untouchable(BytesSource):
        def read_at(self, offset: int, length: int) -> bytes:
            raise AssertionError("read without Landlock")

    sandbox = composition.open_sandbox(replace(settings, require_landlock=True))
    with pytest.raises(Unavailable, match=r"sandbox-unavailable.*step=landlock"):
        inspect(sandbox, Untouchable(TEXT), "txt")


@pytest.mark.usefixtures("no_landlock")
def test_a_file_that_was_held_back_is_read_once_that_is_allowed(settings, tmp_path):
    """It is neither refused nor lost, and a practice site reads it."""
    site = Site(tmp_path / "database")
    page = f"/requests/{site.ask(site.open_case(aware_at=START))[0]}"
    site.officer().upload(f"{page}/upload", {"file": (io.BytesIO(TEXT), "note.txt")}, of=page)
    site.sandbox.run = composition.open_sandbox(replace(settings, require_landlock=True)).run
    with pytest.raises(Unavailable, match="step=landlock"):
        site.work()
    assert not site.find(Upload)[0].state.is_final
    site.sandbox.run = composition.open_sandbox(settings).run
    site._done.clear()
    site.work()
    assert [one.state for one in site.find(Upload)] == [UploadState.ACCEPTED]
    site.close()


@pytest.mark.usefixtures("no_landlock")
@pytest.mark.parametrize(
    "live",
    [
        {"panel_mailbox": "reviews@panel.example", "mail_url": "smtp://127.0.0.1:1"},
        {"vault_url": "http://127.0.0.1:1", "base_url": "https://reviews.council.example"},
        {"front_desk_url": "http://127.0.0.1:1", "base_url": "https://reviews.council.example"},
    ],
)
def test_a_live_site_requires_landlock_unless_it_is_waived(settings, monkeypatch, live):
    """On one machine and with separate services."""
    monkeypatch.delenv("LOCKGATE_REQUIRE_LANDLOCK", raising=False)
    settings = replace(settings, require_landlock=load_settings().require_landlock, **live)
    with pytest.raises(Unavailable, match="step=landlock"):
        inspect(composition.open_sandbox(settings), BytesSource(TEXT), "txt")
    waived = replace(settings, require_landlock=False)
    inspect(composition.open_sandbox(waived), BytesSource(TEXT), "txt")


@pytest.mark.usefixtures("no_landlock")
def test_redact_requires_landlock_unless_it_is_waived(tmp_path, monkeypatch):
    """It says what to do, and writes nothing."""
    monkeypatch.delenv("LOCKGATE_REQUIRE_LANDLOCK", raising=False)
    monkeypatch.chdir(tmp_path)
    (tmp_path / "people.json").write_text('{"entries": []}')
    (tmp_path / "note.txt").write_bytes(TEXT)
    words = "redact --register people.json --audience PUBLIC --out out note.txt"
    done = CliRunner().invoke(cli, words.split())
    assert done.exit_code != 0
    assert "LOCKGATE_REQUIRE_LANDLOCK=false" in done.stderr
    assert not (tmp_path / "out").exists()


@pytest.mark.usefixtures("no_landlock")
def test_a_site_with_a_logo_starts_while_its_files_wait(settings, tmp_path):
    """The logo is the only file that a start reads."""
    (logo := tmp_path / "logo.png").write_bytes(photograph())
    settings = replace(settings, require_landlock=True, partnership_logo_file=logo)
    with embedded.running(settings, lambda _site: None) as (site, _server):
        assert Client(site.wsgi()).get("/sign-in", base_url=settings.base_url).status_code == 200
