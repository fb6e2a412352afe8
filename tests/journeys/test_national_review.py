"""The Panel's own user takes a national review to publication, through every service."""

from dataclasses import replace
from datetime import UTC, datetime, timedelta

import pytest
import requests

from services.commands.demo.stories import cast
from services.commands.demo.stories.client import wait_for
from services.commands.demo.stories.story import Story
from shared.domain.calendar import local_date
from tests.builders.journeys.own_documents import page, text_of
from tests.builders.journeys.publications import proved_for_the_public, publish


def national_review_of_one_case(lockgate) -> tuple[Story, Story]:
    """A case whose pack has gone, and its national review as a story that the Panel manages."""
    local, now = Story(lockgate.players(), lambda _: None), datetime.now(UTC)
    for step in (local.open_case, local.invite, local.fill_register):
        step()
    sent = {"sent_at": datetime.now(UTC).isoformat(), "way": "email"}
    local.players["manager"].api("POST", f"/api/v1/cases/{local.case}/pack-sent", json=sent)
    panel = local.players["panel"]
    decided = {
        "cases": [local.case],
        "criteria": ["legislation"],
        "reasons": "The guidance may need to change.",
        "decided_on": str(local_date(now - timedelta(days=30))),
    }
    made = panel.api("POST", "/api/v1/national-reviews", json=decided)
    national = replace(local, players={**local.players, "manager": panel}, case=made["id"])
    national.grant("redaction-officer", "redaction-officer")
    national.grant("approver", "redaction-approver")
    return local, national


@pytest.mark.long
@pytest.mark.usefixtures("without_ocr")
def test_a_national_report_names_no_linked_child_and_comes_down_when_their_register_grows(lockgate):
    """It stays for three years; the Panel never reads the linked register."""
    local, national = national_review_of_one_case(lockgate)
    panel, path = national.players["manager"], f"/api/v1/cases/{national.case}"
    today = local_date(datetime.now(UTC))
    plan = {"outcome": "report", "planned_on": str(today + timedelta(days=1))}
    panel.api("POST", f"{path}/publication-plan", json=plan)
    proved_for_the_public(national, "Nobody asked Tilly Doyle why she was called sparrowhawk.")
    copies = {"way": "outside", "sent_on": str(today - timedelta(days=21))}
    panel.api("POST", f"{path}/publication-copies", json=copies)
    publish(panel, national.case)

    def public(address):
        return requests.get(panel.base + address, timeout=60)

    (review,) = public("/public/reviews.json").json()["reviews"]
    assert int(review["keep_until"][:4]) == int(review["published_on"][:4]) + 3
    words = text_of(public(review["download"]).content)
    assert ("Case 1 - Child 1" in words, "Tilly" in words) == (True, False)
    assert "Tilly" not in page(panel, f"/redaction/cases/{national.case}/register")
    register = f"/redaction/api/v1/cases/{local.case}/register"
    assert panel.attempt("GET", register).status_code in {403, 404}

    nickname = {"label": "Child B", "kind": "person", "names": ["Sparrowhawk"]}
    grown = {**cast.REGISTER, "entries": [*cast.REGISTER["entries"], nickname]}
    local.players["manager"].api("PUT", register, json={"register": grown, "base_version": 1})
    wait_for("the takedown", lambda: public(review["download"]).status_code == 404)
