"""A practice site's pack says what it is, and reaches the real Panel only on the manager's word."""

from dataclasses import replace

import pytest

from services.commands.integrity.audit import _receivers
from services.hosting.composition import read_panel
from services.notification.handlers.packing import receipt_context
from shared.domain.access.policy import Role
from shared.ports.vault import Actor
from shared.settings import load_settings
from tests.builders.notification.mailbox import ADDRESS, PDF, MailSite, pages
from tests.builders.notification.room import CASE, Room
from tests.builders.notification.site import post

MARK = "This pack comes from a practice site"
PAGE = f"/cases/{CASE}/pack"
NOT_WITH_THE_PANEL = "The Panel does not have this pack"


def list_covers(room: Room) -> list[str]:
    """The first page of each pack that was emailed."""
    files = [file for mail in room.mail.sent if mail.to == ADDRESS for file in mail.attachments]
    return [pages(file.data)[0] for file in files if file.name == PDF]


def ask(site: MailSite, path: str, person: str = "per-manager", *roles: Role) -> int:
    """The status with which the API answers a POST."""
    token = site.client(person, *roles).get_cookie("lockgate-access").value
    headers = {"Authorization": f"Bearer {token}"}
    return site.app.test_client().post(f"/api/v1{path}", headers=headers).status_code


def go_live(room: Room) -> MailSite:
    """Rehearse a pack, and start the service again with a real mailbox."""
    MailSite(room, room.mail, rehearsal=True).people().sign()
    live = MailSite(room, room.mail)
    live.turn()
    return live


def test_a_practice_site_marks_the_first_page(room: Room):
    """The emailed pack and the manager's own copy both say it."""
    site = MailSite(room, room.mail, rehearsal=True).people()
    site.sign()
    [cover] = list_covers(room)
    assert MARK in cover
    assert MARK in pages(site.client("per-manager").get(f"{PAGE}/files/0").data)[0]
    assert room.sent("panel.pack-rehearsed") == []


def test_a_rehearsed_pack_waits_for_the_manager_and_then_goes_unmarked(room: Room):
    """Intake hears once that it was practice, and a second press sends nothing."""
    live = go_live(room)
    events = room.sent()
    assert len(list_covers(room)) == len([body for body in events if "at" in body]) == 1
    assert [body["documents"] for body in events if "documents" in body][-1] == []
    manager = live.client("per-manager")
    assert NOT_WITH_THE_PANEL in manager.get(PAGE).text
    assert f"{PAGE}/send" not in live.client("per-partner").get(PAGE).text
    post(manager, PAGE, f"{PAGE}/send")
    live.turn()
    assert [MARK in cover for cover in list_covers(room)] == [True, False]
    assert "It was emailed" in manager.get(PAGE).text
    assert (room.pack().rehearsed, len(room.sent("panel.pack-sent"))) == (False, 1)
    assert ask(live, f"{PAGE}/send") == 409


def test_the_real_secretariat_cannot_take_a_rehearsed_pack(room: Room):
    """It can neither download it nor confirm that it has it."""
    live = go_live(room)
    secretariat = live.client("per-other", Role.PANEL)
    pack = room.pack().id
    assert "Confirm that you have" not in secretariat.get("/packs").text
    assert secretariat.get(f"/packs/{pack}/package").status_code == 409
    assert ask(live, f"/packs/{pack}/collected", "per-other", Role.PANEL) == 409


def test_a_pack_that_was_waiting_leaves_on_her_word_without_the_mark(room: Room):
    """It was sealed on the practice site, whose mail was failing."""
    practice = MailSite(room, room.mail, rehearsal=True).people()
    practice.approve("doc-r")
    practice.approve("doc-h")
    practice.announce()
    practice.turn(1)
    assert room.pack().state == "ready"
    live = MailSite(room, room.mail)
    live.turn()
    assert list_covers(room) == []
    assert len(room.sent("panel.pack-rehearsed")) == 1
    assert ask(live, f"{PAGE}/send") == 204
    live.turn()
    assert [MARK in cover for cover in list_covers(room)] == [False]


def test_a_rehearsed_pack_that_has_lost_an_annex_is_not_sent(room: Room):
    """The manager's word lifts no obstacle."""
    live = go_live(room)
    room.lose_annex("doc-h", "withdrawn")
    assert ask(live, f"{PAGE}/send") == 409
    assert room.pack().state == "rehearsed"


def test_a_rehearsed_pack_can_go_another_way(room: Room):
    """The manager's download has no mark, and her record ends the wait."""
    manager = go_live(room).client("per-manager")
    assert MARK not in pages(manager.get(f"{PAGE}/files/0").data)[0]
    sent_at = room.clock.now().isoformat()
    room.hear("panel.pack-noted", decision="dec-1", version=1, acknowledged=False, at=sent_at)
    assert "it went another way" in manager.get(PAGE).text
    assert not room.pack().rehearsed


@pytest.mark.parametrize("was_practice", [True, False])
def test_a_pack_of_the_first_release_is_known_by_its_receipt(room: Room, tmp_path, was_practice):
    """That release kept no note of a rehearsal, and its packs had no mark."""
    room.complete()
    room.turn()
    room.turn()
    received = room.pack()
    assert (received.state, received.rehearsed) == ("received", False)
    kept = room.vault.read(received.receipt, receipt_context(received), Actor("test", "read"))
    receipt = kept if was_practice else b"another receipt"
    folder = tmp_path / "panel-gateway" / "packs" / received.id
    folder.mkdir(parents=True)
    (folder / "receipt.json").write_bytes(receipt)
    panel = read_panel(replace(load_settings(), data_dir=tmp_path, panel_mailbox=ADDRESS))
    MailSite(room, room.mail, practice_receipts=panel.practice_receipts).turn()
    assert room.pack().state == ("rehearsed" if was_practice else "received")


def test_an_unmarked_rehearsal_is_sealed_anew_for_the_real_receiver(room: Room):
    """Up to 0.6.0 its object did not say what it was for, and had another receiver's key."""
    room.complete()
    room.turn()
    room.turn()
    made = room.pack()
    rehearsed = replace(made, object=made.object.removesuffix(".real"), rehearsed=True)
    with room.units() as uow:
        uow.save(rehearsed)
        uow.commit()
    live = MailSite(room, room.mail).people()
    live.turn()
    post(live.client("per-manager"), PAGE, f"{PAGE}/send")
    room.turn()
    room.turn()
    real = room.pack()
    assert (real.state, real.rehearsed, room.gateway.calls) == ("received", False, 2)
    assert real.object != rehearsed.object


def test_fsck_looks_for_emails_in_the_folder_only_while_they_go_there(tmp_path):
    """After a site gets a mail server, the folder holds only what was written before."""
    (tmp_path / "mail").mkdir()
    (tmp_path / "mail" / "old.eml").write_text("Message-ID: <mail-1@example.org>\n\nHello")
    practising = replace(load_settings(), data_dir=tmp_path, mail_url="")
    live = replace(practising, mail_url="smtp://127.0.0.1:2525")

    assert _receivers(practising).mail == {"mail-1": 1}
    assert _receivers(replace(live, mail_url=f"file://{tmp_path}/mail")).mail == {"mail-1": 1}
    assert _receivers(replace(live, mail_url=f"file://{tmp_path}/mail/")).mail == {"mail-1": 1}
    assert _receivers(replace(live, mail_url=f"file://{tmp_path}/other")).mail is None
    assert _receivers(live).mail is None


@pytest.mark.parametrize("is_note_heard_late", [False, True])
def test_a_pack_that_did_not_go_another_way_waits_for_the_manager(room: Room, is_note_heard_late):
    """Taking the record back sends nothing, in whatever order the two events come."""
    site = MailSite(room, room.mail).people()
    site.announce()
    about = {"decision": "dec-1", "version": 1}
    noted = room.happen(
        "panel.pack-noted", **about, acknowledged=False, at=room.clock.now().isoformat()
    )
    taken_back = room.happen("panel.note-taken-back", **about, sent_at=None, acknowledged_at=None)
    for event in (taken_back, noted) if is_note_heard_late else (noted, taken_back):
        room.again(event)
    site.approve("doc-r")
    site.approve("doc-h")
    site.turn()
    assert list_covers(room) == []
    assert NOT_WITH_THE_PANEL in site.client("per-manager").get(PAGE).text
    assert ask(site, f"{PAGE}/send") == 204
    site.turn()
    assert len(list_covers(room)) == 1


def test_a_pack_that_went_another_way_before_it_was_complete_is_never_sent(room: Room):
    """It was on hold when the manager posted it."""
    site = MailSite(room, room.mail).people()
    site.approve("doc-r")
    site.approve("doc-h")
    site.announce(sent_at=room.clock.now().isoformat())
    site.turn()
    assert list_covers(room) == []
    assert "it went another way" in site.client("per-manager").get(PAGE).text
