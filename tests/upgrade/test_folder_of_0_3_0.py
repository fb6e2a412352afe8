"""A data folder in which release 0.3.0 played its whole story opens with nothing lost.

The release is taken from the repository's history. All checks are in one test, so that the folder
is built once however the tests are shared out.
"""

from datetime import date, timedelta
from pathlib import Path
from typing import Any

import lxml.html
import pytest

from services.commands.demo.stories.client import Player, wait_for
from services.commands.demo.stories.people import PLAYERS
from services.commands.demo.stories.review_story import ReviewStory
from services.redaction.domain.second_reading.residual import ABOUT_SENTENCES
from tests.builders.intake.case_start import boxes
from tests.builders.upgrade.old_site import OldSite
from tests.builders.upgrade.snapshot import find_losses, read_answer

RELEASE = "c3768a0e"
WIDENER, LEAVER, DEPUTY = "housing-officer", "school-officer", "police-officer"


def parse_page(player: Player, path: str) -> lxml.html.HtmlElement:
    """A page as this person's browser gets it."""
    answer = player.browser().get(player.base + path, timeout=60)
    answer.raise_for_status()
    return lxml.html.fromstring(answer.text)


def set_roles(story: ReviewStory, key: str, roles: str) -> None:
    """The administrator gives somebody this one role everywhere, or none."""
    administrator = story.players["administrator"]
    (name,) = (one.job for one in PLAYERS if one.key == key)
    (page,) = parse_page(administrator, "/people").xpath(f"//th/a[.='{name}']/@href")
    administrator.submit(page, f"{page}/roles", **({"roles": roles} if roles else {}))


def enter_deputy(story: ReviewStory, by: str, key: str, colleague: str, days: range) -> None:
    """A manager enters a deputy for days that count from today."""
    manager = story.players[by]
    option = f"//option[starts-with(., 'Deputy for {colleague}')]/@value"
    (place,) = parse_page(manager, "/team").xpath(option)
    first, last = (date.today() + timedelta(one) for one in (days[0], days[-1]))  # noqa: DTZ011
    leave = {**boxes("from", first), **boxes("until", last)}
    manager.submit("/team", "/team", email=story.players[key].email, place=place, **leave)


def keep_team(story: ReviewStory) -> None:
    """A standing team with a manager who then loses the role, and two deputies who are agreed."""
    manager = story.players["manager"]
    manager.submit("/team", f"/cases/{story.case}/team/adopt")
    for key in (WIDENER, LEAVER):
        set_roles(story, key, "partnership-manager")
        story.players[key].api("POST", "/api/v1/cases", json={})
    manager.submit("/team", "/team", email=story.players[LEAVER].email, place="partnership-manager")
    set_roles(story, LEAVER, "")
    enter_deputy(story, "manager", WIDENER, "Partnership business manager", range(200, 207))
    enter_deputy(story, WIDENER, DEPUTY, "Second reader", range(-1, 7))
    agreed = parse_page(manager, "/team").xpath("//input[@name='agree']/@value")
    manager.submit("/team", "/team", agree=agreed)


def can_read_register(story: ReviewStory, key: str) -> bool:
    """Whether this person is given the register of the story's case."""
    return read_answer(story.players[key], story._redaction("register")) is not None


def check_team(story: ReviewStory) -> None:
    """The deputy who widened his days waits, the other stands in, and the former manager is off."""
    manager = story.players["manager"]
    assert can_read_register(story, DEPUTY)
    page = parse_page(manager, "/team")
    (waiting,) = page.xpath("//li[input[@name='agree']]")
    assert story.players[WIDENER].email in waiting.text_content()
    (left,) = page.xpath("//h2[.='No longer on the team']/following-sibling::dl/div")
    assert story.players[LEAVER].email in left.text_content()
    case = f"/api/v1/cases/{manager.api('POST', '/api/v1/cases', json={})['id']}"
    readers = [key for key in (WIDENER, LEAVER, DEPUTY) if read_answer(story.players[key], case)]
    assert readers == [DEPUTY]


def decide_rows(story: ReviewStory) -> None:
    """The officer takes out every row that holds no Keep, and the second reader confirms one."""
    officer, table = story.players["redaction-officer"], story._redaction("table")
    assert parse_page(officer, f"/redaction/cases/{story.case}/people").xpath("//tbody/tr")
    rows = [one for one in officer.api("GET", table) if not one["kept"]]
    for row in rows:
        sent = {"key": row["id"], "op": "take-out", "row": row["id"], "version": row["version"]}
        officer.api("POST", f"{table}/changes", json=sent)
    row = officer.api("GET", f"{table}/rows/{rows[0]['id']}")
    sent = {"key": "confirmed", "op": "agree", "row": row["id"], "version": row["version"]}
    story.players["approver"].api("POST", f"{table}/confirmations", json=sent)


def check_board(story: ReviewStory, before: dict[tuple[str, str], Any]) -> None:
    """What was released is finished, with its decisions, its copies and its answers."""
    approver = story.players["approver"]
    assert parse_page(approver, f"/redaction/cases/{story.case}/board").xpath("//tbody/tr")
    released = 0
    for row in approver.api("GET", story._redaction("board"))["documents"]:
        path = f"/redaction/api/v1/documents/{row['id']}"
        was = next(answer for (_, its), answer in before.items() if its == path)
        whom = sorted({one["audience"] for one in was["editions"] if one["state"] == "proved"})
        if whom:
            assert (row["stage"], row["released"], row["waiting"]) == ("finished", whom, [])
            assert not list(find_losses(was, approver.api("GET", path)))
            risks = approver.api("GET", f"{path}/risks", params={"audience": whom})["risks"]
            # That release did not ask about each sentence of a relative's paper; a new approval would.
            asked = [(one["kind"], who) for one in risks for who in one["open_for"]]
            assert all(kind in ABOUT_SENTENCES and "FAMILY:" in who for kind, who in asked), asked
            released += 1
    assert released > 2


@pytest.mark.slow
@pytest.mark.long
@pytest.mark.parametrize("ocr", [False, True], ids=["without-ocr", "ocr"])
def test_the_whole_story_of_the_third_release_opens_with_nothing_lost(
    ocr, request: pytest.FixtureRequest, tmp_path: Path
) -> None:
    """Users read what they read, its export verifies, and only the team's doubtful places close."""
    if not ocr:
        request.getfixturevalue("without_ocr")
    site = OldSite("0.3.0", RELEASE, tmp_path)
    with site.play_whole_story() as story:
        keep_team(story)
        site.remember_what_users_read()
        enter_deputy(story, WIDENER, WIDENER, "Partnership business manager", range(-1, 3000))
        wait_for("the deputy to let himself in", lambda: can_read_register(story, WIDENER))

    with site.upgrade():
        wait_for("the deputy to be taken off", lambda: not can_read_register(story, WIDENER))
        site.check_users_read_the_same()
        decide_rows(story)
        check_board(story, site.answers)
        site.check_pages_copies_and_export()
        check_team(story)
    site.check_old_copy_closes()
