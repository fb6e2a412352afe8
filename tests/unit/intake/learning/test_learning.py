"""The briefing, recommendations and their owners, and themes."""

from datetime import date

import pytest

from services.intake.domain.deadlines.facts import FactKind
from services.intake.review.handlers.learning.briefing import HEADINGS
from services.intake.review.handlers.learning.recommendations_and_themes import (
    State,
    Theme,
    recommendations,
    themes,
)
from services.intake.review.kinds.learning import LINE_LENGTH
from services.redaction.domain.reading.model import BlockKind
from services.redaction.editions.pdfs.joining import page_count
from services.redaction.editions.typeset.text_edition import build_text_edition
from tests.builders.editions.making import ReadingBuilder, replace_all
from tests.builders.intake.reviews import Review
from tests.builders.intake.room import LA, MANAGER
from tests.builders.intake.writers import said, standing, word_of

WORDS = {
    "what": "Agree one way to share worries.",
    "for_children": "Children get help sooner.",
    "due": "2027-01-20",
    "measure": "An audit of ten cases.",
}
DONE = {"state": "done", "evidence": "The audit is done.", "impact": "Help comes in a day."}


@pytest.fixture
def site(tmp_path):
    """Intake, with a review that is commissioned."""
    made = Review(tmp_path)
    yield made
    made.close()


def test_a_briefing_is_one_page_and_enters_as_a_document(site) -> None:
    """A longer one is refused with what was typed still in the form."""
    briefing = {
        "happened": "Child A was hurt.",
        "learned": "Worries were not shared.",
        "to_do": "Ask.",
    }
    assert "Write the briefing first" in site.refused("briefing", None)
    long = site.manager.send(
        f"/cases/{site.case}/learning-briefing", briefing | {"learned": "Too long. " * 300}
    )
    assert "A briefing must fit on one page" in long.text
    assert "Child A was hurt." in long.text
    site.adds("learning-briefing", briefing, LA)
    assert site.manager.send(f"/cases/{site.case}/briefing", {}).status_code == 303
    words = [
        one.text for one in word_of(site, standing(site, site.case, "learning-briefing")).paragraphs
    ]
    assert set(briefing.values()) <= set(words)
    site.adds("learning-briefing", briefing | {"to_do": "Ask twice."})
    assert "This version is not sent yet" in site.manager.get(f"/cases/{site.case}/briefing").text


@pytest.mark.parametrize("length", [LINE_LENGTH, 2 * LINE_LENGTH, 5 * LINE_LENGTH])
def test_the_longest_briefing_is_typeset_on_one_page(site, length) -> None:
    """In capitals, with a label for a name, and with paragraphs that fill their lines."""
    paragraph = ("TILLY WAS SEEN BY A NURSE WHO HAD WORRIES ABOUT HOME. " * 9)[:length]
    longest = dict.fromkeys(HEADINGS, paragraph)
    for more in (paragraph, paragraph[:LINE_LENGTH]):
        while True:
            longer = longest | {"learned": f"{longest['learned']}\n{more}"}
            if site.call("POST", "learning-briefing", longer, MANAGER).status_code != 201:
                break
            longest = longer
    assert "A briefing must fit on one page" in site.refused("learning-briefing", longer)
    built = ReadingBuilder()
    for name, heading in HEADINGS.items():
        built.add(BlockKind.HEADING, heading, level=1)
        for line in longest[name].splitlines():
            built.add(BlockKind.PARAGRAPH, line)
    reading = built.done()
    labels = replace_all(reading.text, {"TILLY": "Child A"})
    assert page_count(build_text_edition(reading, labels, title="Learning briefing")) == 1


def test_an_owner_sees_and_updates_their_own_and_nothing_of_the_case(site) -> None:
    """Neither unchecked words, nor what the manager wrote on it, nor another's."""
    owner, other = site.officer(0), site.officer(1)
    made = site.adds("recommendation", WORDS | {"owner": owner.person})
    here = f"/recommendations/{made}"
    assert WORDS["what"] not in owner.get("/recommendations").text + owner.get(here).text
    assert owner.api("POST", here, json=DONE).json["code"] == "recommendation-not-open"
    assert "for: Its owner." in site.manager.get(f"/cases/{site.case}/recommendation").text
    site.clear_texts()
    site.adds("recommendation-progress", {"to": made, "state": "open", "evidence": "Tilly is safe"})
    seen = owner.get("/recommendations").text + owner.get(here).text
    seen += owner.api("GET", "/recommendations").text
    assert seen.count(WORDS["what"]) == 3
    assert not [one for one in (site.case, "CSPR-", "Tilly") if one in seen]
    assert owner.get(f"/cases/{site.case}/recommendation").status_code == 404
    assert other.api("GET", "/recommendations").json == []
    assert {other.get(here).status_code, other.api("POST", here, json=DONE).status_code} == {404}
    assert owner.api("POST", here, json=DONE | {"state": "dropped"}).status_code in {400, 422}
    wrong = owner.send(here, DONE | {"impact": ""})
    assert "Enter what difference" in wrong.text
    assert DONE["evidence"] in wrong.text
    assert owner.send(here, DONE).status_code == 303
    assert DONE["impact"] in said(site.manager.get(f"/cases/{site.case}/recommendation"))
    assert site.told("recommendation-updated")[-1] == [MANAGER]

    site.clock.move(days=3)
    assert owner.api("POST", here, json=DONE).json["state"] == "done"
    site.adds("recommendation", WORDS | {"owner": other.person, "replaces": made})
    assert owner.api("GET", "/recommendations").json == []
    assert owner.api("POST", here, json=DONE).status_code == 404
    with site.units() as uow:
        (found,) = recommendations(uow)
    assert (found.state, found.done_on) == (State.DONE, date(2026, 11, 30))


def test_an_owner_is_reminded_once_also_after_the_case_is_closed(site) -> None:
    """And can still report; of one that is done nobody is reminded."""
    owner = site.officer()
    done, waiting = (site.adds("recommendation", WORDS | {"owner": owner.person}) for _ in range(2))
    site.clear_texts()
    site.fact(FactKind.CASE_CLOSED)
    assert owner.api("POST", f"/recommendations/{done}", json=DONE).status_code == 201
    site.remind(days=43)
    assert site.notices("recommendation-due") == []
    site.remind(days=1)
    site.remind(days=8)
    (reminder,) = site.notices("recommendation-due")
    assert (reminder["about"], reminder["people"]) == (waiting, [owner.person])
    assert "Overdue" in owner.get("/recommendations").text


def test_themes_come_from_one_list_and_the_last_choice_counts(site) -> None:
    """They are counted without the case's key."""
    assert "Choose from the answers" in site.refused("themes", {"themes": ["Tilly"]})
    site.adds("themes", {"themes": ["babies"]})
    site.adds("themes", {"themes": ["neglect", "fathers"]}, LA)
    with site.units() as uow:
        assert themes(uow) == [Theme(site.case, "neglect"), Theme(site.case, "fathers")]
