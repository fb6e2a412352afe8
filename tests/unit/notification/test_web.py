"""Notification's pages and API in every state, for those who may see them."""

from dataclasses import replace

import lxml.html
import pytest

from services.notification.domain.records import Delivery, DeliveryState, PackState
from services.notification.handlers import telling
from shared.contracts.events import QUEUES
from shared.domain.access.policy import Role
from shared.domain.errors import Refused, Unavailable
from tests.builders.notification.room import Room
from tests.builders.notification.site import FORM_TOKEN, HERE, QUEUE, Site, post


@pytest.fixture
def site(room: Room) -> Site:
    """A manager on the case, a secretariat, an administrator, and something to see."""
    for person in ("per-manager", "per-other", "per-panel", "per-admin"):
        room.hear("person.access-changed", person=person, revision=1, active=True)
    room.member("per-manager")
    return Site(room)


def test_a_manager_sees_the_deliveries_of_their_cases_and_retries(site: Site):
    """Parked first, with words; nobody else's; retry puts it back to work."""
    room, manager = site.room, site.client("per-manager", Role.MANAGER)
    assert "no correspondence that you can see" in manager.get("/").text
    room.complete("doc-1")
    page = manager.get("/").text
    assert "is waiting for 1 document" in page
    room.prove("doc-1", "ed-1")
    room.gateway.trouble = Refused("panel-refused", "no")
    for _ in range(3):
        room.turn(1)
    page = manager.get("/").text
    assert "The Panel&#39;s gateway refused the pack" in page
    assert page.index("Needs attention") < page.index("Done")
    assert "no correspondence" in site.client("per-other", Role.MANAGER).get("/").text
    [parked] = room.deliveries(state=DeliveryState.PARKED)
    post(manager, "/", f"/{parked.id}/retry")
    room.gateway.trouble = None
    room.turn(1)
    assert room.pack().state is PackState.RECEIVED
    assert "Sent" in manager.get("/").text


def test_what_waits_for_its_next_attempt_can_be_sent_now(site: Site):
    """Once an attempt has failed, the page offers another; before that there is nothing to hurry."""
    room = site.room
    room.complete()
    room.gateway.trouble = Unavailable("panel-unreachable", "no")
    assert "Try again" not in site.client("per-manager", Role.MANAGER).get("/").text
    for _ in range(5):
        room.turn(3600)
    manager = site.client("per-manager", Role.MANAGER)
    [waiting] = room.deliveries(state=DeliveryState.WAITING)
    post(manager, "/", f"/{waiting.id}/retry")
    room.gateway.trouble = None
    room.turn()
    assert room.pack().state is PackState.RECEIVED


def test_a_parked_email_says_whom_and_which_case_it_is_about(site: Site):
    """The manager can tell the administrator whose address is wrong, who goes there by a link."""
    room = site.room
    room.consumers["case.opened"] = telling.on_case_opened
    for _ in range(2):
        room.hear("case.opened", reference="CSPR-2026-0001")
    room.contact("per-1", " ")
    room.hear("request.issued", request="req-1", agency="agy-1", due_on="", people=["per-1"])
    manager, admin = (
        site.client("per-manager", Role.MANAGER), site.client("per-admin", Role.ADMINISTRATOR)
    )  # fmt: skip
    assert "Somebody" not in manager.get("/").text
    assert room.vault.openings == []
    room.turn()
    page = manager.get("/").text
    assert "To Somebody" in page
    assert "CSPR-2026-0001" in page
    assert "case-1" not in lxml.html.fromstring(page).text_content()
    assert '<a class="govuk-link" href="/people/per-1">Somebody</a>' in admin.get("/").text
    looked = [actor.id for _, actor in room.vault.openings if actor.purpose == "see-recipient"]
    assert looked == ["per-manager", "per-admin"]


def test_a_contact_that_cannot_be_opened_leaves_the_page_whole(site: Site):
    """Damage is why its e-mail is parked; the page shows it without the name, and the others."""
    room, manager = site.room, site.client("per-manager", Role.MANAGER)
    for person in ("per-1", "per-2"):
        room.contact(person, " ")
    kept = room.vault.objects
    kept["contact.per-1.1"] = replace(kept["contact.per-1.1"], sealed=bytes(64))
    room.hear(
        "request.issued", request="req-1", agency="agy-1", due_on="", people=["per-1", "per-2"]
    )
    room.turn()
    page = manager.get("/").text
    assert page.count("Needs attention") == 2
    assert page.count("To Somebody") == 1


def test_many_deliveries_of_other_cases_do_not_hide_ones_own(site: Site, monkeypatch):
    """The bound counts what a person may see, not what there is."""
    monkeypatch.setattr("services.notification.web.desk.MOST_SHOWN", 2)
    site.room.hear("document.quarantined", document="doc-1", reason="file-damaged")
    with site.room.units() as uow:
        [own] = uow.find(Delivery)
        for number in range(5):
            uow.add(replace(own, id=f"mail-{number}", case="case-2"))
        uow.commit()
    shown = site.client("per-manager", Role.MANAGER).get("/api/v1/deliveries").json
    assert [one["id"] for one in shown] == [own.id]


def test_the_secretariat_collects_a_pack(site: Site):
    """Every state of a pack has words; download and confirmation work once it is ready."""
    room, panel = site.room, site.client("per-panel", Role.PANEL)
    assert "No pack is waiting" in panel.get("/packs").text
    room.complete("doc-1")
    assert "Being put together" in panel.get("/packs").text
    pack = room.pack().id
    assert panel.get(f"/packs/{pack}/package").status_code == 409
    room.prove("doc-1", "ed-1")
    room.gateway.trouble = Refused("panel-refused", "no")
    room.turn()
    room.turn(1)
    assert "Ready to collect" in panel.get("/packs").text
    answer = panel.get(f"/packs/{pack}/package")
    assert answer.data.startswith(b"PK")
    assert f'filename="{pack}.lockgate"' in answer.headers["Content-Disposition"]
    openings = [actor.id for _, actor in room.vault.openings if actor.purpose == "collect-pack"]
    assert openings == ["per-panel"]
    post(panel, "/packs", f"/packs/{pack}/collected")
    assert "Received" in panel.get("/packs").text
    assert len(room.sent("panel.receipt-recorded")) == 1


def test_a_pack_with_a_withdrawn_annex_cannot_be_collected(site: Site):
    """Between ready and collected, a withdrawal closes the pack at once."""
    room, panel = site.room, site.client("per-panel", Role.PANEL)
    room.complete("doc-1")
    room.prove("doc-1", "ed-1")
    room.gateway.trouble = Refused("panel-refused", "no")
    room.turn()
    room.withdraw("ed-1", "doc-1")
    assert panel.get(f"/packs/{room.pack().id}/package").status_code == 409
    assert "Being put together" in panel.get("/packs").text


def test_a_pack_that_is_held_back_says_why_until_there_is_a_new_decision(site: Site):
    """The manager reads what to do; the Panel cannot take it."""
    room, manager = site.room, site.client("per-manager", Role.MANAGER)
    panel = site.client("per-panel", Role.PANEL)
    room.complete()
    room.gateway.trouble = Refused("panel-refused", "no")
    for _ in range(2):
        room.turn(1)
    room.hear("decision.blocked", decision="dec-1", version=1, places=1)
    page = manager.get("/").text
    assert "was stopped, but the Panel may have it already. Its text may identify a person" in page
    assert "sign a new decision. The Panel may have the pack already." in page
    assert "Needs attention" not in page
    page = panel.get("/packs").text
    assert "Stopped by the partnership" in page
    assert "Download" not in page
    assert panel.get(f"/packs/{room.pack().id}/package").status_code == 409
    room.clock.forward(60)
    room.complete(decision="dec-2")
    assert "was stopped" not in manager.get("/").text


def test_a_pack_that_never_was_ready_will_not_be_sent(site: Site):
    """Nobody can have it: the manager reads that, and the Panel is not asked."""
    site.room.complete("doc-1")
    site.room.hear("decision.blocked", decision="dec-1", version=1, places=1)
    page = site.client("per-manager", Role.MANAGER).get("/").text
    assert "will not be sent. Its text may identify a person" in page
    page = site.client("per-panel", Role.PANEL).get("/packs").text
    assert "Stopped by the partnership" in page
    assert "Confirm that you have the pack" not in page


def test_a_pack_that_was_downloaded_before_it_was_stopped_is_confirmed(site: Site):
    """The receipt is recorded once; the package is given out no more, confirmed or not."""
    room, panel = site.room, site.client("per-panel", Role.PANEL)
    room.complete()
    room.turn()
    package = f"/packs/{room.pack().id}/package"
    assert panel.get(package).status_code == 200
    room.hear("decision.blocked", decision="dec-1", version=1, places=1)
    token = FORM_TOKEN.search(panel.get("/packs").text)[1]
    for _ in range(2):
        answer = panel.post(
            f"/packs/{room.pack().id}/collected",
            data={"csrf_token": token},
            headers={"Origin": HERE},
        )
        assert answer.status_code == 303
    assert room.pack().state is PackState.RECEIVED
    assert len(room.sent("panel.receipt-recorded")) == 1
    assert "Download" not in panel.get("/packs").text
    assert panel.get(package).status_code == 409


def test_packs_and_dead_letters_that_are_not_there_are_not_found(site: Site):
    """The same answer as for what one may not see."""
    panel = site.client("per-panel", Role.PANEL)
    assert panel.get("/packs/pack-none/package").status_code == 404
    assert panel.get("/dead-letters").status_code == 403
    assert panel.get("/api/v1/packs").json == []


def test_an_administrator_replays_a_dead_letter_once(site: Site):
    """Shown without content, escaped, replayed on the record; what is gone is not found."""
    admin = site.client("per-admin", Role.ADMINISTRATOR)
    page = admin.get("/dead-letters").text
    assert "<script>alert" not in page
    assert "&lt;script&gt;" in page
    [shown] = admin.get("/api/v1/dead-letters").json
    assert shown["message"] == "evt-1"
    token = FORM_TOKEN.search(page)[1]
    for _ in range(2):
        answer = admin.post(
            f"/dead-letters/{QUEUE}/evt-1/replay",
            data={"csrf_token": token},
            headers={"Origin": HERE},
        )
    assert answer.status_code == 404
    [entry] = site.room.vault.logged("dead-letter-replayed")
    assert entry.facts["by"] == "per-admin"
    assert "There are none" in admin.get("/dead-letters").text
    assert QUEUE in QUEUES
