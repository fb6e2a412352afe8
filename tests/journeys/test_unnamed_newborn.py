"""A newborn is found after a concealed pregnancy, and identified three weeks later."""

import pytest

from services.redaction.domain.records import EditionState
from tests.builders.intake.case_start import THRESHOLD, boxes, referred
from tests.builders.intake.room import START
from tests.builders.intake.site import Site
from tests.builders.journeys.own_documents import words_of
from tests.builders.redaction.room import CASE, OFFICER
from tests.builders.redaction.site import make_site

pytestmark = pytest.mark.slow

NOTE = b"The baby was seen on the ward. Written on the blanket was Juniper, in pen.\n"


def test_an_unnamed_newborn_is_notified_and_named_later(tmp_path, request):
    """Nothing waits for a name, and the name moves no clock."""
    site = Site(tmp_path)
    request.addfinalizer(site.close)
    manager = referred(site)
    manager.sends("facts/aware", boxes("happened", START))
    manager.sends("threshold", {**THRESHOLD, "met": "yes"})
    manager.sends("notification-kind", {"kind": "serious-harm"})
    manager.sends("incident", boxes("happened_on", START.date()))
    manager.sends("child", {"part": "harmed", "age": "A few hours old"})
    child = manager.pack()["Child 1"]
    assert (child["values"]["name"], child["values"]["age"]) == ("Not named", "A few hours old")
    assert not {"name", "born_on", "age"} & set(child["gaps"])
    manager.notifies()
    assert "Due Monday 21 December 2026" in manager.clocks()["C5"]["headline"]

    site.clock.move(weeks=3)
    clocks = manager.clocks()
    (unnamed,) = manager.browser.api("GET", f"/cases/{manager.case}/child").json
    named = {"part": "harmed", "name": "Juniper Doyle", **boxes("born_on", START.date())}
    manager.sends("child", named | {"replaces": unnamed["id"]})
    pack = manager.pack()
    assert [pack["Child 1"]["values"][key] for key in ("name", "age")] == [named["name"], "Under 1"]
    assert "Child 2" not in pack
    assert manager.clocks() == clocks


def test_the_name_on_the_register_has_documents_read_again(make_database, clock):
    """The copy that kept the name as a mere word is withdrawn, and the next says Child A."""
    site = make_site(make_database, clock, really_prove=True)
    child = {"label": "Child A", "kind": "person", "role": "child"}
    site.open_case({"case": CASE, "entries": [child]})
    site.accept("doc-1", NOTE)
    for one in site.proposals("doc-1"):
        kept = {"proposals": [one.id], "state": "rejected"}
        officer_sends(site, "POST", "/documents/doc-1/decisions", kept)
    site.through("doc-1", "REVIEWER")
    (first,) = site.editions("doc-1", EditionState.PROVED)
    assert "blanket was Juniper" in words_of(site.opened(first))

    clock.forward(21 * 24 * 3600)
    register = {"case": CASE, "entries": [child | {"names": ["Juniper Doyle", "Juniper"]}]}
    officer_sends(site, "PUT", f"/cases/{CASE}/register", {"base_version": 1, "register": register})
    site.work()
    assert [one["edition"] for one in site.sent("edition.withdrawn")] == [first.id]
    site.through("doc-1", "REVIEWER")
    (second,) = site.editions("doc-1", EditionState.PROVED)
    assert "blanket was [Child A]" in words_of(site.opened(second))


def officer_sends(site, method, path, body):
    """A call of the redaction officer that is taken."""
    headers = {"Authorization": f"Bearer {site.token(OFFICER)}"}
    answer = site.app.test_client().open(
        f"/api/v1{path}", method=method, json=body, headers=headers
    )
    assert answer.status_code == 200, answer.text
