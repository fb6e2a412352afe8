"""A live site's work waits for a missing safeguard, and people are told why."""

import json
import shutil
from dataclasses import replace
from types import SimpleNamespace

import pytest
from click.testing import CliRunner

from services.cli import cli
from services.commands.doctor.check import BROKEN
from services.commands.doctor.name_model import check_name_model
from services.commands.models.fetching import fetch_model
from services.hosting import composition
from services.notification.domain.templates import render
from services.redaction.domain.records import ReviewState
from services.redaction.ner.installed import find_installed
from shared.contracts.envelope import Event
from shared.domain.access.policy import Role
from shared.domain.errors import Unavailable
from shared.domain.safeguards import Safeguard, SafeguardMissing
from tests.builders import files
from tests.builders.intake.site import Site as IntakeSite
from tests.builders.redaction import site as sites
from tests.builders.redaction.room import CASE, REGISTER

pytestmark = pytest.mark.slow

NOTE = b"The teacher saw okafor."
LIVE = {"panel_mailbox": "reviews@panel.example", "mail_url": "smtp://127.0.0.1:1"}


@pytest.fixture
def open_site(make_database, clock, monkeypatch):
    """Return a function that opens redaction, with the detection that the settings compose."""

    def open_with(settings):
        ground = SimpleNamespace(
            settings=settings,
            clock=clock,
            identity=SimpleNamespace(private={"redaction": None}, verify=None),
            web=lambda _mount: None,
        )
        with monkeypatch.context() as patch:
            patch.setattr(composition, "document_key", lambda *_: None)
            patch.setattr(composition.redaction, "build", dict)
            composed = composition.build_redaction(ground, None, None, None)
        chosen = {name: composed[name] for name in composed.keys() & {"detect", "safeguards"}}
        build = sites.build
        monkeypatch.setattr(sites, "build", lambda **given: build(**given, **chosen))
        site = sites.make_site(make_database, clock)
        site.open_case()
        return site

    return open_with


def watch(site):
    """Run the timer, and return the types of all that it has sent so far."""
    next(tick for tick in site.service.ticks if tick.name == "redaction.watch-safeguards").run()
    return [event["type"] for event in site._outbox() if event["type"].endswith(".missing")]


def test_a_live_sites_document_waits_and_is_read_when_the_model_comes(
    open_site, tiny, settings, tmp_path
):
    """With no restart; meanwhile the officer, the administrators and ``doctor`` are told."""
    live = replace(settings, **LIVE)
    site = open_site(live)
    event = site.accepted("doc-1", NOTE, 1, "")
    with pytest.raises(Unavailable, match="name-model-missing"):
        site.again(event)
    assert site.review("doc-1").state is ReviewState.WAITING
    assert check_name_model(live).verdict == BROKEN
    assert watch(site) == watch(site) == ["name-model.missing"]
    for page in ("/", f"/cases/{CASE}/board"):
        assert "the model that finds names" in site.browser(sites.OFFICER).get(page)

    fetch_model(tiny, tmp_path / "source", settings.models_dir)
    site.again(event)
    assert [NOTE[mark.start : mark.end] for mark in site.proposals("doc-1")] == [b"okafor"]
    site.clock.forward(60)
    assert watch(site) == ["name-model.missing"]
    assert "the model that finds names" not in site.browser(sites.OFFICER).get("/")


@pytest.mark.parametrize(
    "spoil", [lambda graph: graph.unlink(), lambda graph: graph.write_text("")]
)
def test_a_search_waits_for_a_model_that_was_lost_since_the_start(
    open_site, tiny, settings, tmp_path, spoil
):
    """No file is held back, so nobody need approve anything again."""
    fetch_model(tiny, tmp_path / "source", settings.models_dir)
    site = open_site(replace(settings, **LIVE))
    site.accept("doc-1", NOTE)
    spoil(find_installed(settings.models_dir).graph)
    version = site.register(REGISTER)
    event = site.event("case.upgraded", version=version)
    with pytest.raises(SafeguardMissing):
        site.again(event)
    assert [item.state for item in site.items("doc-1")] == ["read"]
    assert site.review("doc-1").register_version < version

    fetch_model(tiny, tmp_path / "source", settings.models_dir)
    site.again(event)
    assert site.review("doc-1").register_version == version


def test_a_practice_site_reads_without_the_model_and_says_so(open_site, settings):
    """Nobody is emailed."""
    site = open_site(settings)
    site.accept("doc-1", NOTE)
    assert "without the name model" in site.browser(sites.OFFICER).get("/documents/doc-1")
    assert watch(site) == []


def test_a_live_sites_scan_waits_for_tesseract(open_site, settings, tmp_path, monkeypatch):
    """Text is read meanwhile, and the administrators are reminded after a day."""
    path = str(shutil.which("tesseract") or "").removesuffix("/tesseract")
    monkeypatch.setenv("PATH", str(tmp_path))
    site = open_site(replace(settings, ner=False, require_tesseract=True, **LIVE))
    event = site.accepted("doc-1", files.picture_file(["The nurse saw Amelia at home"]), 1, "")
    with pytest.raises(Unavailable, match="tesseract-missing"):
        site.again(event)
    site.accept("doc-2", NOTE)
    assert site.review("doc-2").state is ReviewState.PROPOSED
    for _ in range(24 * 15):
        assert watch(site) == ["tesseract.missing"]
        site.clock.forward(4 * 60)
    assert watch(site) == ["tesseract.missing"] * 2

    if path:
        monkeypatch.setenv("PATH", path)
        site.again(event)
        assert [item.unread_pages for item in site.items("doc-1")] == [()]


def test_redact_holds_a_scan_back_without_tesseract(tmp_path, monkeypatch):
    """It says what to install."""
    monkeypatch.delenv("LOCKGATE_REQUIRE_TESSERACT", raising=False)
    monkeypatch.setenv("PATH", str(tmp_path))
    monkeypatch.chdir(tmp_path)
    (tmp_path / "people.json").write_text('{"entries": []}')
    (tmp_path / "scan.png").write_bytes(files.picture_file(["The nurse saw the child at home"]))
    words = "redact --register people.json --audience PUBLIC --out out scan.png"
    done = CliRunner().invoke(cli, words.split())
    (row,) = json.loads((tmp_path / "out" / "report.json").read_text())
    assert (row["reason"], row["output"]) == ("tesseract-missing", [])
    assert (done.exit_code, "tesseract-ocr" in done.output) == (3, True)


def test_administrators_are_emailed_what_is_missing(tmp_path):
    """Each email says what to run."""
    site = IntakeSite(tmp_path / "database")
    site.add_person("per-admin", (Role.ADMINISTRATOR.value,))
    for safeguard in Safeguard:
        now = site.clock.now()
        event = Event("evt-1", f"{safeguard}.missing", 1, "redaction", now, "", safeguard, 1, {})
        with site.units() as uow:
            site.service.consumers[event.type](event, uow)
            uow.commit()
        sent = site.events("account.changed")[-1].body
        subject, email = render(sent["notice"], site="https://lockgate.example")
        assert safeguard.replace("-", " ") in subject.lower()
        assert ("per-admin" in sent["people"], "lockgate doctor" in email) == (True, True)
    site.close()
