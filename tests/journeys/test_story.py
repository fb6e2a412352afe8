"""The whole story, over HTTP, with real files: on one machine and with services apart."""

from pathlib import Path

import pytest

from services.commands.demo.checks import check_promises, scan
from services.commands.demo.command import write_received
from services.commands.demo.page import write_page
from services.commands.demo.stories.story import Story
from tests.builders.demo_page import DemoPage
from tests.installations import KINDS, Apart
from tests.journeys.recalls import seconds_to_recall
from tests.journeys.watching import (
    assert_each_upload_is_one_trace,
    assert_figures_are_shown,
    assert_reading_gives_way,
)

pytestmark = pytest.mark.slow

# The gate's demo plays the same story on one machine.
INSTALLATIONS = [
    pytest.param(kind, marks=() if kind == "apart" else pytest.mark.long) for kind in KINDS
]


@pytest.mark.usefixtures("with_model")
@pytest.mark.parametrize("installation", INSTALLATIONS, indirect=True)
def test_the_story_keeps_every_promise(installation, collector, tmp_path: Path) -> None:
    """From the agencies' uploads to the Panel's receipt, and every promise checked on the result.

    Services apart tell one trace of each upload, and show every figure that is watched.
    """
    story = Story(installation.players(), lambda _line: None)
    story.play()
    installation.gather()
    out = tmp_path / "received"
    write_received(story, installation.settings, out)
    verdicts = check_promises(
        story, installation.settings, out, lambda _line: None, installation.account
    )
    broken = [verdict for verdict in verdicts if not verdict.kept]
    assert not broken, broken
    assert len({verdict.promise[:2] for verdict in verdicts}) == 7
    assert len({verdict.promise.split()[0] for verdict in verdicts}) == len(verdicts)
    write_page(story, verdicts, [], installation.settings, out)
    assert_the_page_shows_the_run(DemoPage(out), story)
    assert any(seconds_to_recall(story) < 1.0 for _ in range(7))  # the machine may be busy at first
    if isinstance(installation, Apart):
        assert_figures_are_shown(installation)
        assert_reading_gives_way(installation)
        assert_each_upload_is_one_trace(collector)


def assert_the_page_shows_the_run(page: DemoPage, story: Story) -> None:
    """Every file is within reach, and each source stands beside its own copies."""
    assert page.list_linked_files() == page.list_files()
    assert story.reference in page.read("//main")
    assert len(page.list_outcomes()) == 9
    assert set(page.list_outcomes()) <= {"Kept", "Partly checked"}

    scan_amount = "Withheld" if story.unread else "Redacted"
    not_for_fathers = ["Redacted", "Nothing", "Nothing", "Redacted"]
    # The reviewer, Father A, Father B and the Panel. The last record leads with the fathers.
    assert [page.list_amounts(record) for record in range(1, 9)] == [
        ["Redacted", "A part", "Nothing", "Redacted"],
        [scan_amount, "Nothing", "Nothing", scan_amount],
        *[not_for_fathers] * 5,
        ["A part", "A part", "Redacted", "Redacted"],
    ]
    assert page.read_each("//main/h2")[:2] == [
        "The rapid review for the Panel",
        "The reviewer\u2019s copies",
    ]
    assert "Child A was taken to hospital" in page.read("//*[@class='demo-pack']")
    letter_a, letter_b = page.read_each("//*[@class='demo-letter']")
    assert "The police are also looking into what happened" in letter_b
    assert ("Dear Mr Mensah" in letter_a, "Dear Mr Doyle" in letter_b) == (True, True)
    contacts_a, contacts_b, *_ = page.read_shares(8)
    assert ("Kofi" in contacts_a, "Tilly" in contacts_a) == (True, False)
    assert ("Kofi" in contacts_b, "Tilly" in contacts_b) == (False, True)
    assert "left alone" not in contacts_a + contacts_b
    assert "Tilly was taken to hospital" in page.read_source(1)
    reviewer, father_a, father_b, _panel = page.read_shares(1)
    assert "[Child A] was taken to hospital" in reviewer
    assert ("Corporation Street" in father_a, "Corporation Street" in father_b) == (True, False)
    assert "88 per cent" in page.read_shares(5)[0]  # the email's attachment


@pytest.mark.long
@pytest.mark.usefixtures("without_ocr", "with_model")
@pytest.mark.parametrize("installation", ["apart"], indirect=True)
def test_the_story_keeps_them_without_ocr(installation, collector, tmp_path: Path) -> None:
    """The scan is withheld, and all else is the same."""
    test_the_story_keeps_every_promise(installation, collector, tmp_path)


def test_the_scan_of_the_data_folder_can_find(tmp_path: Path) -> None:
    """The scan finds a register value in any case, spacing and encoding."""
    for number, written in enumerate((b"TILLY  grace-Doyle", "Tilly Grace Doyle".encode("utf-16"))):
        (tmp_path / f"file-{number}").write_bytes(b"\0\0" + written + b"\0")
    found = {path.name for path, _ in scan(sorted(tmp_path.iterdir()), [b"tillygracedoyle"])}
    assert found == {"file-0", "file-1"}
