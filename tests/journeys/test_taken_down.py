"""A review is published, a blogger works out who it is about, and a revised version follows."""

import hashlib
from datetime import UTC, datetime, timedelta

import pytest
import requests

from services.commands.demo.stories import cast
from services.commands.demo.stories.client import wait_for
from services.commands.demo.stories.story import Story
from shared.domain.calendar import local_date
from tests.builders.intake.publications import BLOG, BY_EMAIL, CHECKS, FIRST, Publishing
from tests.builders.intake.room import POLICE
from tests.builders.journeys.own_documents import text_of
from tests.builders.journeys.publications import commissioned, proved_for_the_public, publish

REVISED = b"%PDF the revised version"
FILE = "/public/reviews/2027-1/download"


@pytest.fixture
def at(tmp_path):
    """A commissioned review."""
    made = Publishing(tmp_path)
    yield made
    made.close()


@pytest.mark.slow
def test_published_then_a_blogger_re_identifies(at):
    """A partner takes it down on a page; the revised one has the same address and the same year."""
    _, edition = at.copied()
    at.on(2027, 4, 7)
    form = {**CHECKS, "receipt": at.see_changes(edition)}
    assert at.manager.send(f"/cases/{at.case}/publication", form).status_code == 303
    at.deliver()
    assert at.public.get(FILE).data == FIRST
    assert "done on time" in at.clock_of("C10")["headline"]
    year = at.due("C12")

    at.on(2027, 6, 1)
    partner, takedown = at.browser(POLICE), f"/cases/{at.case}/takedown"
    assert takedown in partner.get(f"/cases/{at.case}/publishing").text
    assert partner.send(takedown, {**BLOG, "reason": ""}).status_code == 422
    assert partner.send(takedown, BLOG).status_code == 303
    assert at.is_gone()
    assert at.mailed("taken-down") == [("dfe", ()), ("nspcc", ()), ("ofsted", ()), ("panel", ())]
    assert "Somebody can be identified" in at.words("taken-down")
    assert "Doyle" not in at.words("taken-down")
    assert "revised version" in at.refused("publication", CHECKS)

    revised = at.prove(at.hand_in(), REVISED)
    at.adds("publication-plan", {"outcome": "report", "planned_on": "2027-06-10"})
    earlier = {"way": "outside", "sent_on": "2027-03-25"}
    assert "cannot be before Tuesday 1 June" in at.refused("publication-copies", earlier)
    at.adds("publication-copies", BY_EMAIL)
    at.deliver()
    assert "10 June 2027" in at.refused("publication", CHECKS)
    at.on(2027, 6, 10)
    at.adds("publication", CHECKS)
    (review,) = at.listed()
    assert (review["published_on"], review["revised_on"]) == ("2027-04-07", "2027-06-10")
    assert at.public.get(FILE).data == REVISED
    assert ("nspcc", (revised,)) in at.mailed("published")
    assert at.due("C12") == year == review["keep_until"] == "2028-04-07"


@pytest.mark.long
@pytest.mark.usefixtures("without_ocr")
def test_a_real_edition_is_public_until_the_register_learns_a_word_in_it(lockgate):
    """Through every service: the NSPCC gets the same bytes, and retention starts."""
    story, now = Story(lockgate.players(), lambda _: None), datetime.now(UTC)
    commissioned(story, now - timedelta(days=30))
    manager, path = story.players["manager"], f"/api/v1/cases/{story.case}"
    plan = {"outcome": "report", "planned_on": str(local_date(now + timedelta(days=1)))}
    manager.api("POST", f"{path}/publication-plan", json=plan)
    proved_for_the_public(story, "Nobody asked Tilly Doyle about the sparrowhawk in her drawing.")
    copies = {"way": "outside", "sent_on": str(local_date(now - timedelta(days=21)))}
    manager.api("POST", f"{path}/publication-copies", json=copies)
    publish(manager, story.case)

    def public(address):
        return requests.get(manager.base + address, timeout=60)

    def gone(notice):
        sent = manager.api("GET", f"{path}/correspondence")
        return [one for one in sent if one["notice"] == notice and one["sent_at"]]

    (review,) = public("/public/reviews.json").json()["reviews"]
    file = public(review["download"]).content
    assert "Nobody asked Child A about the sparrowhawk" in text_of(file)
    shown = text_of(file) + file.decode("latin-1")
    assert not [one for one in (story.case, story.reference, "Tilly") if one in shown]
    (deposit,) = wait_for("the NSPCC's copy", lambda: gone("published"))
    assert deposit["hashes"] == [hashlib.sha256(file).hexdigest()] == [review["sha256"]]
    wait_for("retention", lambda: manager.api("GET", f"/library{path}/retention").get("ended_on"))

    nickname = {"label": "Child B", "kind": "person", "names": ["Sparrowhawk"]}
    register = {**cast.REGISTER, "entries": [*cast.REGISTER["entries"], nickname]}
    changed = {"register": {**register, "case": story.case}, "base_version": 1}
    story.players["redaction-officer"].api("PUT", f"/redaction{path}/register", json=changed)
    wait_for("the takedown", lambda: public(review["download"]).status_code == 404)
    wait_for("its notices", lambda: len(gone("taken-down")) == 4)
