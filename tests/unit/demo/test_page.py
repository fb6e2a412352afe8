"""The demo's page says what the run found, also when that is bad news."""

import hashlib
import json
from contextlib import nullcontext
from dataclasses import replace
from pathlib import Path

import pytest
from PIL import Image, ImageDraw

from services.commands.demo import checks, command
from services.commands.demo.checks import Verdict
from services.commands.demo.exhibits import cut_blank_space
from services.commands.demo.page import write_page
from services.commands.demo.stories.client import StoryError
from services.commands.demo.stories.story import UPLOADS, SentFile, Story
from shared.adapters.mail.none import NO_MAIL
from shared.settings import Settings, load_settings
from tests.builders.demo_page import DemoPage
from tests.builders.editions.typed import type_pages
from tests.builders.storage.reader import edition_of

MARKUP = "<script>alert(1)</script>"
SOURCE = f"Date,Event\r\n18.11.26,Tilly wrote {MARKUP}\r\n".encode()
FATHER_A, FATHER_B = "FAMILY:Father A", "FAMILY:Father B"


@pytest.fixture
def settings(tmp_path: Path) -> Settings:
    """Settings with an empty data folder."""
    return replace(load_settings(), data_dir=tmp_path / "data")


@pytest.fixture
def out(tmp_path: Path) -> Path:
    """The folder that the demo writes into."""
    return tmp_path / "out"


def make_story(**state) -> Story:
    """Return a story that has come to this state."""
    return Story({}, lambda _line: None, **state)


def make_story_with_a_record(*not_given_to: str) -> Story:
    """Return a story with one record, of which nothing was chosen for these relatives."""
    return make_story(
        documents=["doc"],
        sent_files={"doc": SentFile("police", "incidents.csv", SOURCE)},
        not_given={("doc", relative) for relative in not_given_to},
    )


def give_copy(folder: Path, name: str, content: bytes) -> None:
    """Put a copy of the record in a recipient's folder, with the certificate that names it."""
    (folder / "proofs").mkdir(parents=True)
    (folder / name).write_bytes(content)
    certificate = {"fields": {"source_sha256": hashlib.sha256(SOURCE).hexdigest()}}
    (folder / "proofs" / f"{name}.json").write_text(json.dumps(certificate))


def show(story: Story, verdicts: list[Verdict], settings: Settings, out: Path) -> DemoPage:
    """Write the page, and open it."""
    write_page(story, verdicts, [], settings, out)
    return DemoPage(out)


def test_a_leak_shows_as_a_broken_promise(settings, out):
    """The real check finds the child's name in a copy, and the top of the page says so."""
    give_copy(out / "reviewer", "document-001.csv", b"Event\r\nTilly Doyle was seen\r\n")
    story = make_story(refused="file-truncated")
    page = show(story, [checks._nothing_leaks(out), checks._unreadable(story)], settings, out)
    assert page.list_outcomes() == ["Broken", "Kept"]
    result = page.read("//*[contains(@class, 'demo-result--failed')]")
    assert result.startswith("1 of 2 checks")
    assert "Broken P1" in result


def test_a_check_that_was_not_made_is_not_shown_as_kept(settings, out):
    """Here there is no file to search, no report on the log, and no mail that could arrive."""
    story = make_story(mailed=1, rehearsed=True)
    _, log = checks._record(lambda: (0, b'{"log": null}'), story)
    panel = checks._panel(replace(settings, mail_url=NO_MAIL), story)
    page = show(story, [checks._nothing_leaks(out), log, panel], settings, out)
    assert page.list_outcomes() == ["Not checked", "Not checked", "Partly checked"]
    assert page.read("//*[@id='result']").startswith("0 of 3 checks")


@pytest.mark.parametrize(
    ("status", "is_whole", "outcome"), [(0, True, "Kept"), (1, False, "Broken")]
)
def test_the_report_of_fsck_decides_two_promises(status, is_whole, outcome):
    """They are those about lost files and about the log."""
    report = json.dumps({"log": {"ok": is_whole, "size": 12}}).encode()
    verdicts = checks._record(
        lambda: (status, report), make_story(documents=["doc"] * len(UPLOADS))
    )
    assert [verdict.outcome for verdict in verdicts] == [outcome, outcome]


def test_the_files_decide_what_a_recipient_is_said_to_have_got(settings, out):
    """A copy that is damaged, sent unchosen or absent is not shown as it was planned."""
    give_copy(out / "reviewer", "document-001.pdf", b"%PDF-1.7 cut off")
    give_copy(out / "family-one", "document-001.csv", b"Event\r\n[Child A] was seen\r\n")
    page = show(make_story_with_a_record(FATHER_A, FATHER_B), [], settings, out)
    assert page.list_amounts(1) == ["Could not be opened", "Sent in error", "Nothing", "Missing"]


def test_a_pack_that_went_by_email_is_shown(settings, out):
    """Its files are named by references, and it has no certificates. P-10 is another record."""
    give_copy(out / "reviewer", "document-001.csv", b"Event\r\n[Child A] was seen\r\n")
    listed = [{"document": "doc", "name": "document-001.csv", "title": "P-01 List of incidents"}]
    (out / "reviewer" / "manifest.json").write_text(json.dumps({"files": listed}))
    (out / "panel").mkdir()
    for name in ("CSPR-2027-0001-rapid-review", "P-01-police-return", "P-10-police-return"):
        (out / "panel" / f"{name}.pdf").write_bytes(edition_of(f"The words of {name}"))

    page = show(make_story_with_a_record(FATHER_A, FATHER_B), [], settings, out)

    assert page.list_amounts(1) == ["Redacted", "Nothing", "Nothing", "Redacted"]
    panels_share = page.read_shares(1)[-1]
    assert ("words of P-01" in panels_share, "words of P-10" in panels_share) == (True, False)
    assert "words of CSPR-2027-0001-rapid-review" in page.read("//*[@class='demo-pack']")


def test_text_from_a_document_stays_text(settings, out):
    """Markup in a source, a copy or a finding is shown as it was written."""
    give_copy(out / "reviewer", "document-001.csv", SOURCE.replace(b"Tilly", b"[Child A]"))
    page = show(
        make_story_with_a_record(), [Verdict("P7", kept=True, finding=MARKUP)], settings, out
    )
    assert page.tree.xpath("//script") == []
    assert MARKUP in page.read_source(1)
    assert MARKUP in page.read_shares(1)[0]
    assert MARKUP in page.read("//*[@class='demo-promise']")


def test_a_second_run_shows_nothing_of_the_first(settings, out):
    """An earlier pack and earlier sources go, and a file of the user's own stays."""
    show(make_story_with_a_record(), [], settings, out)
    give_copy(out / "panel", "annex-01.pdf", b"an earlier run's")
    (out / "notes.txt").write_text("mine")
    command.write_received(make_story(), settings, out)
    page = show(make_story(), [], settings, out)
    assert page.list_files() == page.list_linked_files() | {"notes.txt"}
    assert all(name.endswith(".css") for name in page.list_linked_files())


@pytest.mark.parametrize("error", [StoryError("no receipt came"), KeyboardInterrupt()])
def test_a_story_that_stops_leaves_no_earlier_success(settings, out, monkeypatch, capsys, error):
    """The page says that nothing was checked, and gives the reason if there is one."""

    def stop(_story: Story) -> None:
        raise error

    show(make_story(), [Verdict("P7", kept=True, finding="")], settings, out)
    monkeypatch.setattr(command, "_site", lambda *_: nullcontext(settings))
    monkeypatch.setattr(Story, "play", stop)
    if isinstance(error, StoryError):
        assert command.play("", out, None) == 1
        assert capsys.readouterr().out.splitlines()[-1] == (out / "index.html").as_uri()
    else:
        with pytest.raises(KeyboardInterrupt):
            command.play("", out, None)
    said = DemoPage(out).read("//main")
    assert "Not checked" in said
    assert "Kept" not in said
    assert str(error) in said


def test_cutting_blank_space_cuts_no_ink():
    """A mark at the foot of a page is still in the picture, which is much shorter."""
    page = Image.new("L", (600, 900), "white")
    ImageDraw.Draw(page).rectangle((50, 40, 300, 60), fill=0)
    ImageDraw.Draw(page).rectangle((590, 897, 599, 899), fill=0)
    cut = cut_blank_space(page)
    assert cut.height < 200
    assert cut.histogram()[0] == page.histogram()[0]


def test_a_leak_is_named_by_its_file_and_page(out):
    """The name itself is not repeated."""
    pdf = type_pages(lambda _: None, lambda page: page.drawString(40, 150, "Tilly Doyle was seen"))
    give_copy(out / "reviewer", "document-001.pdf", pdf)
    finding = checks._nothing_leaks(out).finding
    assert "reviewer/document-001.pdf on page 2 (value)" in finding
    assert "page 1" not in finding
    assert "Tilly" not in finding
