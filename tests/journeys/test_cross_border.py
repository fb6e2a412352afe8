"""A child is harmed in one area and lives in another: two care boards and two forces sign."""

from functools import partial

import pytest

from services.intake.domain.decision.decisions import DecisionState
from tests.builders.intake.decisions import Deciding
from tests.builders.intake.room import ICB, LA, POLICE
from tests.builders.intake.site import Site
from tests.plain_words import said

pytestmark = pytest.mark.slow

FURTHER = {
    "icb-2": ("icb", "NHS Westshire", "Chief Nurse"),
    "police-2": ("police", "Westshire Police", "Detective Superintendent"),
}


def test_cross_border(tmp_path, request, make_database):
    """Three signatures are not enough; the pack names all five seats, before and after signing."""
    site = Site(tmp_path / "intake")
    request.addfinalizer(site.close)
    at = Deciding(site, make_database)
    seats, signatories = f"/cases/{at.case}/seats", f"/cases/{at.case}/signatories"
    send = partial(at.manager.send, of=f"/cases/{at.case}/people")
    assert send(seats, {"partner": "icb", "body": ""}).status_code == 422
    send(seats, {"seat": "icb", "body-icb": "NHS Eastshire"})
    review = at.approved_review()
    at.send()
    for seat, (partner, body, post) in FURTHER.items():
        site.add_person(f"per-{seat}")
        send(seats, {"partner": partner, "body": body})
        send(signatories, {"person": f"per-{seat}", "seat": seat, "post": post})
        assert site.events("decision.opened-for-signature")[-1].body["people"] == [f"per-{seat}"]
    at.settle()  # bodies and posts reach the cover once they are checked
    drafted = at.for_the_pack("pack.drafted")
    assert (drafted["signatures"], len(drafted["cover"]["seats"])) == ([], 5)

    for person in (LA, ICB, POLICE):
        assert at.sign(person).status_code == 303
    assert at.manager.api("GET", at.page).json["missing"] == list(FURTHER)
    assert "Police (Westshire Police)" in said(at.manager.get(f"/cases/{at.case}").text)
    assert "Sign for: Integrated care board (NHS Westshire)" in at.reads("per-icb-2")
    at.sign("per-icb-2")
    assert site.events("decision.completed") == []
    at.sign("per-police-2")
    assert at.decision.state is DecisionState.COMPLETE

    pack = at.for_the_pack()
    assert [(one["seat"], one["body"], one["post"]) for one in pack["signatures"]] == [
        ("la", "Local authority", ""),
        ("icb", "Integrated care board (NHS Eastshire)", ""),
        ("police", "Police", ""),
        ("icb-2", "Integrated care board (NHS Westshire)", "Chief Nurse"),
        ("police-2", "Police (Westshire Police)", "Detective Superintendent"),
    ]
    cover = pack["cover"]
    assert cover["seats"] == drafted["cover"]["seats"]
    assert cover["seats"][2]["name"] == "Name of per-icb-2"
    assert (cover["case_reference"], cover["annexes"]) == (
        "CSPR-2026-0001",
        {review: "R-01 Rapid review"},
    )
    assert dict(cover["dates"])["Rapid review due"] == "2026-12-21"

    assert len(at.manager.api("GET", seats).json) == 5
    sent = {"partner": "la", "body": "Northshire Council"}
    assert at.manager.api("POST", seats, json=sent).json[1]["seat"] == "la-2"
    assert "Northshire" not in at.reads(), "a seat that came later is no part of what was signed"
    named = at.manager.api("POST", f"{seats}/name", json={"seat": "la", "body": "Eastshire"}).json
    assert named[0]["body"] == "Eastshire"
    assert len(at.manager.api("POST", f"{seats}/remove", json={"seat": "la-2"}).json) == 5
