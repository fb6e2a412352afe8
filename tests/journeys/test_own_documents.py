"""What the partnership writes goes through real redaction: the rapid review, and a letter."""

import io
import re
import zipfile
from collections.abc import Iterator

import pytest

from services.commands.demo.stories import cast
from services.commands.demo.stories.client import Player, wait_for
from services.commands.demo.stories.story import Story
from services.intake.domain.rapid_review.sections import SECTIONS
from tests.builders.journeys.own_documents import (
    CONTACT,
    PARTNERSHIP,
    approve,
    letter_to,
    page,
    proposed,
    sent_letter,
    submit,
    text_of,
)
from tests.installations import Lockgate, fresh_settings

pytestmark = pytest.mark.long

STRANGER = ("Priyanka Oyelaran", "Oyelaran", "41 Wharfedale Terrace", "LS29 8QJ", "07700 900313")
TYPED = (
    "A neighbour, Priyanka Oyelaran, of 41 Wharfedale Terrace, Ilkley LS29 8QJ, rang from "
    "07700 900313 because Tilly Doyle was crying."
)


@pytest.fixture(scope="module")
def story(tmp_path_factory) -> Iterator[Story]:
    """A case with its people and its register, in which Father A may read the child's name."""
    settings = fresh_settings(tmp_path_factory.mktemp("own") / "data")
    running = Lockgate(settings, {"LOCKGATE_PARTNERSHIP_NAME": PARTNERSHIP})
    try:
        made = Story(running.players(), lambda _: None)
        made.open_case()
        made.invite()
        with pytest.MonkeyPatch.context() as patch:
            patch.setitem(cast.REGISTER["entries"][0], "keep_for", ["FAMILY:Father A"])
            made.fill_register()
        yield made
    finally:
        running.stop()


def test_unregistered_details_in_a_section_do_not_reach_the_panel(story) -> None:
    """Nor can the partner who wrote them approve them, although they are an approver too."""
    manager, partner = story.players["manager"], story.players["la-partner"]
    here = f"/cases/{story.case}/rapid-review"
    role = {"person": story.people["la-partner"], "role": "redaction-approver", "audience": ""}
    manager.api("POST", f"/api/v1/cases/{story.case}/members", json=role)
    for section in SECTIONS:
        text = TYPED if section.key == "incident" else "This was considered."
        partner.submit(here, f"{here}/sections/{section.key}", text=text)
    action = {"what": "Visit Kofi at home", "owner": "Team manager", "done": "yes"}
    day = {"due-day": "19", "due-month": "11", "due-year": "2026"}
    manager.submit(here, f"/cases/{story.case}/safety-action", **action, **day)
    manager.submit(here, here)
    place, _ = proposed(story, here)
    submit(story, place)
    own = approve(partner, place, "PANEL")
    assert (own.status_code, own.json()["code"]) == (403, "own-text")
    assert approve(story.players["approver"], place, "PANEL").ok
    wait_for("the Panel's copy", lambda: "approved for the Panel" in page(manager, here))
    (link,) = re.findall(r'href="([^"]+\?as=panel)"', page(manager, here))
    read = page(manager, link)
    assert not [one for one in (*STRANGER, "Tilly", "Kofi") if one in read]
    assert [one.heading for one in SECTIONS if one.heading not in read] == []
    for words in ("A neighbour", "was crying", "Child A", "Sibling 1", "Team manager"):
        assert words in read


def read_by(player: Player) -> list[str]:
    """The words of every document that is open to a relative."""
    found = []
    for release in player.api("GET", "/library/api/v1/releases"):
        bundle = player.call("GET", f"/library/api/v1/releases/{release['id']}/bundle")
        with zipfile.ZipFile(io.BytesIO(bundle.content)) as archive:
            found += [text_of(archive.read(n)) for n in archive.namelist() if n.endswith(".pdf")]
    return found


def test_a_letter_reaches_its_relative_and_no_other_and_reads_well(story) -> None:
    """Each father reads his own name and the contact's, and the child's only if he may."""
    manager, approver = story.players["manager"], story.players["approver"]
    here = f"/cases/{story.case}/family"
    first = letter_to("Daniel Mensah")
    place = sent_letter(story, "Father A", f"{first}\nLiam Doyle has a letter too.", 1)
    for other in ("FAMILY:Father B", "PANEL"):
        assert approve(approver, place, other).json()["code"] == "wrong-recipient"
    assert approve(approver, place, "FAMILY:Father A").ok
    wait_for("the release", lambda: page(manager, here).count("Shared with them on") == 1)
    (read,) = read_by(story.players["family-one"])
    assert read.startswith(f"{PARTNERSHIP} A letter for you")
    assert " ".join(first.removeprefix(PARTNERSHIP).split()) in re.sub(
        r" Confidential( Page \d of \d)?", "", read
    )
    assert "Liam" not in read
    assert read_by(story.players["family-two"]) == []

    place = sent_letter(story, "Father B", letter_to("Liam Doyle"), 2)
    approved = approve(approver, place, "FAMILY:Father B")
    assert approved.ok, approved.text
    wait_for("the release", lambda: page(manager, here).count("Shared with them on") == 2)
    (second,) = read_by(story.players["family-two"])
    assert "Dear Liam Doyle," in second
    assert f"Helen Whitaker on {CONTACT}" in second
    assert "Tilly" not in second
    assert read_by(story.players["family-one"]) == [read]
