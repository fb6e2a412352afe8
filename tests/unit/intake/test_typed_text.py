"""Typed text reaches others only through the check, with the real detectors, and rests sealed."""

import json
from dataclasses import replace

import pytest

from services.intake.domain.cases import Case
from services.intake.domain.deadlines.facts import ClockFact, FactKind
from services.intake.domain.decision.decisions import CaseSeat, Seat
from services.intake.domain.national import PoolReviewer
from services.intake.domain.text_checks import TextCheck
from services.intake.handlers.deadlines import NewFact, record_fact
from services.redaction import bootstrap
from services.redaction.handlers.reading.register import registers
from shared.domain.access.policy import Role
from shared.domain.errors import Invalid
from shared.ports.vault import Actor, ObjectContext
from tests.builders.intake.decisions import marked
from tests.builders.intake.messages import Scene
from tests.builders.intake.national import DECIDED, MEMBER, PANEL, TERMS, made, with_the_panel
from tests.builders.intake.room import ICB, LA, MANAGER, POLICE, START

NAMED = "4471-Tilly-Doyle"
LATER = {"label": "Child C", "kind": "person", "names": ["Orrin Quillfeather"]}


@pytest.fixture
def scene(site, make_database):
    """A case with the story's register, and somebody of the Panel."""
    site.add_person(PANEL, (Role.PANEL.value,))
    return Scene(site, make_database("redaction", bootstrap.RECORDS))


def run_tick(scene, name):
    """One of intake's timers runs, and both services do what follows."""
    next(one for one in scene.site.service.ticks if one.name == f"intake.{name}").run()
    scene.work()


def read_cover(scene):
    """The cover of the pack, once everybody has signed."""
    site = scene.site
    site.appoint_all(scene.case)
    version = site.open_for_signature(scene.case)
    for person in (LA, ICB, POLICE):
        site.sign(version, person)
    body = site.events("decision.completed")[0].body
    context = ObjectContext(scene.case, body["decision"], body["version"], "receipt")
    return json.loads(site.vault.read(body["signatures"], context, Actor(MANAGER, "test")))["cover"]


def list_public(scene):
    """The names on the public list of reviewers."""
    listed = scene.site.app.test_client().get("/public/reviewers.json").json["reviewers"]
    return [one["name"] for one in listed]


def test_a_national_review_shows_no_case_the_child_of_another(scene):
    """Not in theme, reasons or terms. The writer is shown the words, and a correction goes."""
    site, panel = scene.site, scene.site.browser(PANEL, Role.PANEL)
    other = with_the_panel(site)
    site.notify(scene.case)
    with site.unit() as uow:
        sent = NewFact(FactKind.PANEL_SENT, site.clock.now())
        record_fact(scene.case, sent, by=MANAGER, **site.ports(uow))
    typed = DECIDED | {"theme": "Children like Tilly Doyle"}
    review = made(panel, "/national-reviews", cases=[other, scene.case], **typed)["id"]
    with scene.units() as uow:
        registers.on_case_linked(site.events("case.linked")[0], uow, vault=site.vault)
        uow.commit()
    terms = f"/cases/{review}/terms-of-reference"
    made(panel, terms, **TERMS | {"questions": "Who saw Tilly Doyle?"})

    def read():
        partner, path = site.browser(LA), f"/cases/{other}/national"
        return partner.get(path).text + partner.api("GET", path).text

    assert "Tilly" not in read()
    scene.work()
    assert "Tilly" not in read()
    assert marked(panel.get(f"/cases/{review}/terms").text) == {"Tilly Doyle"}
    made(panel, terms, **TERMS)
    made(panel, f"/cases/{review}/national-decision", **DECIDED)
    scene.work()
    assert (TERMS["questions"] in read(), DECIDED["reasons"] in read()) == (True, True)


def test_a_name_in_a_reference_seat_or_key_is_neither_stored_nor_sent(scene):
    """Not in the database, events, log or cover; the manager reads it and is told."""
    site, manager = scene.site, scene.site.browser(MANAGER, Role.MANAGER)
    site.notify(scene.case, NAMED)
    for seat, body in ((Seat.ICB, "Board of Tilly Doyle"), (Seat.POLICE, "Northshire Police")):
        manager.api("POST", f"/cases/{scene.case}/seats/name", json={"seat": seat, "body": body})
    assert manager.api("POST", "/cases", json={}, headers={"Idempotency-Key": NAMED}).json["id"]
    scene.work()
    cover = json.dumps(read_cover(scene))
    assert ("Tilly" in cover, "Northshire Police" in cover) == (False, True)
    assert b"Tilly" not in site.database()
    assert "Tilly" not in repr([site.events(), site.vault.entries])
    page = manager.get(f"/cases/{scene.case}").text
    recorded = manager.get(f"/cases/{scene.case}/record").text
    assert (NAMED in recorded, "Record the notification again" in page) == (True, True)
    held = manager.api("GET", f"/cases/{scene.case}/held-texts").json
    assert {(one["kind"], one["passable"]) for one in held} == {
        ("sin-reference", False),
        ("seat-body", False),
    }


def test_a_reference_is_held_back_once_the_register_learns_its_name(scene):
    """And its correction reaches the cover."""
    scene.site.notify(scene.case, "4471-Orrin-Quillfeather")
    scene.work()
    assert "Held back" not in scene.manager.get(f"/cases/{scene.case}").text
    scene.register(LATER)
    scene.work()
    assert "Held back" in scene.manager.get(f"/cases/{scene.case}").text
    scene.site.clock.move(minutes=1)
    scene.site.notify(scene.case, "SIN-2026-4471")
    scene.work()
    assert read_cover(scene)["sin_reference"] == "SIN-2026-4471"


def test_a_signed_decision_waits_for_the_first_check_of_its_cover(scene):
    """No signature is refused, and the pack does not go without its reference."""
    site = scene.site
    site.notify(scene.case)
    site.appoint_all(scene.case)
    version = site.open_for_signature(scene.case)
    for person in (LA, ICB, POLICE):
        site.sign(version, person)
    assert site.events("decision.completed") == []
    scene.work()
    assert len(site.events("decision.completed")) == 1


def test_no_label_or_audience_holds_a_name(scene):
    """Whoever's label it is."""
    scene.site.add_person("per-aunt")
    member = {"person": "per-aunt", "role": "family", "audience": "FAMILY:Tilly Doyle"}
    refused = scene.manager.api("POST", f"/cases/{scene.case}/members", json=member)
    assert refused.json.get("code") == "audience-label"
    with pytest.raises(Invalid, match="name of somebody on the register"):
        scene.register(LATER | {"label": "Friend of Tilly"})


def test_the_pool_lists_nobody_of_a_case_and_does_not_say_which_case(scene):
    """A shared surname is no reason; a name that is registered later is."""
    panel = scene.site.browser(PANEL, Role.PANEL)
    for name, expertise in (
        ("Rhea Viewer", "The case of Tilly Doyle"),
        ("Honor Doyle", "Neglect"),
        ("Orrin Quillfeather", "Health"),
    ):
        made(panel, "/reviewer-pool", **MEMBER | {"name": name, "expertise": expertise})
    assert list_public(scene) == []
    scene.work()
    assert list_public(scene) == ["Honor Doyle", "Orrin Quillfeather"]
    told = panel.get("/reviewer-pool").text + panel.api("GET", "/reviewer-pool").text
    assert ("Held back" in told, scene.case in told, "CSPR-" in told) == (True, False, False)
    assert b"Tilly" not in scene.site.database()
    scene.register(LATER)
    scene.work()
    assert list_public(scene) == ["Honor Doyle"]


def test_text_stored_in_clear_and_unchecked_is_sealed_and_checked(scene):
    """The rows are as a migrated database has them. Nothing is lost."""
    site, case = scene.site, scene.case
    site.notify(case)
    with site.unit() as uow:
        (sent,) = (one for one in uow.find(ClockFact) if one.kind is FactKind.SIN_SENT)
        uow.save(replace(sent, evidence=NAMED, sealed_reference=None))
        uow.save(replace(uow.get(Case, case), idempotency_key=NAMED, texts_submitted=False))
        uow.add(CaseSeat(f"{case}.icb", case, Seat.ICB, body="Northshire Board"))
        for number, name in enumerate(("Tilly Doyle", "Rhea Viewer")):
            uow.add(PoolReviewer(f"pool-{number}", name, "Law", START.date(), None, PANEL, START))
        for check in uow.find(TextCheck):
            uow.remove(TextCheck, check.id)
    run_tick(scene, "submit-stored-texts")
    run_tick(scene, "check-pool")
    rows = repr([site.find(kind) for kind in (Case, ClockFact, CaseSeat, PoolReviewer)])
    assert ("Tilly" in rows, "Northshire" in rows) == (False, False)
    assert list_public(scene) == ["Rhea Viewer"]
    again = {"json": {}, "headers": {"Idempotency-Key": NAMED}}
    assert site.browser(MANAGER, Role.MANAGER).api("POST", "/cases", **again).json["id"] == case
    assert NAMED in scene.manager.get(f"/cases/{case}/record").text
    cover = json.dumps(read_cover(scene))
    assert ("Tilly" in cover, "Northshire Board" in cover) == (False, True)


def test_a_doubtful_match_holds_a_reference_until_a_manager_allows_it(scene):
    """It may be the child's name, misspelt."""
    manager = scene.site.browser(MANAGER, Role.MANAGER)
    scene.register(LATER)
    scene.site.notify(scene.case, "4471-Orin")
    scene.work()
    [held] = manager.api("GET", f"/cases/{scene.case}/held-texts").json
    assert (held["kind"], held["passable"]) == ("sin-reference", True)
    with scene.site.unit() as uow:
        [check] = uow.find(TextCheck, typed="sin-reference")
    manager.api("POST", f"/cases/{scene.case}/passed-words", json={"check": check.id})
    scene.work()
    assert read_cover(scene)["sin_reference"] == "4471-Orin"


@pytest.mark.parametrize("label", ["Aunt of Quilfeather", "Carer 07700 900419"])
def test_a_label_that_is_like_a_registered_value_is_refused(scene, label):
    """Everybody reads a label."""
    scene.register(LATER | {"phones": ["07700 900419"]})
    with pytest.raises(Invalid) as refused:
        scene.register(
            LATER | {"phones": ["07700 900419"]},
            {"label": label, "kind": "person", "names": ["Ada Vane"]},
        )
    assert refused.value.code == "register-label-names"
