"""The Panel pack: complete before it leaves, leaves once, and its receipt is the Panel's."""

import io
import itertools
import json
import zipfile
from functools import partial

import pytest
from cryptography.hazmat.primitives.asymmetric.ed25519 import Ed25519PrivateKey

from services.notification.domain.records import DeliveryState, PackState
from services.notification.handlers import holding, packing, sending
from services.notification.pack.typesetting import decision_pdf, rapid_review_pdf
from shared.crypto.receipts import sign_receipt, verify_receipt
from shared.domain.errors import Conflict, Corrupt, Refused, Unavailable
from shared.ports.vault import Actor, ObjectContext
from shared.web.access.projection import PersonAccess
from tests.builders.notification.room import CASE, Room, make_room


def contents(package: bytes) -> dict[str, bytes]:
    """The files of a pack."""
    with zipfile.ZipFile(io.BytesIO(package)) as archive:
        return {name: archive.read(name) for name in archive.namelist()}


def test_a_pack_waits_for_every_annex_and_then_leaves_once(room: Room):
    """Nothing leaves while one annex is missing; afterwards exactly one pack, one event."""
    room.complete("doc-1", "doc-2")
    room.prove("doc-1", "ed-1")
    assert room.turn() == 0
    assert room.pack().state is PackState.WAITING
    room.prove("doc-2", "ed-2a", "ed-2b")
    for _ in range(4):
        room.turn(1)
    assert room.pack().state is PackState.RECEIVED
    assert room.gateway.calls == 1
    assert len(room.sent("panel.receipt-recorded")) == 1
    files = contents(room.gateway.got[room.pack().id])
    assert {"annex-01.pdf", "annex-02-1.pdf", "annex-02-2.pdf", "manifest.json"} <= set(files)
    listed = json.loads(files["manifest.json"])["files"]
    assert set(listed) == set(files) - {"manifest.json"}


def test_the_same_completion_twice_is_one_pack(room: Room):
    """A repeated event makes no second pack and no second delivery."""
    room.complete()
    room.turn()
    room.again(room.last_completed)
    room.turn(1)
    assert room.gateway.calls == 1


def test_events_in_the_wrong_order_still_make_the_pack(room: Room):
    """Proofs that are heard of before the decision count."""
    room.prove("doc-1", "ed-1")
    room.complete("doc-1")
    for _ in range(2):
        room.turn(1)
    assert room.pack().state is PackState.RECEIVED


def test_an_older_proof_that_comes_late_changes_nothing(room: Room):
    """Of two announcements of one version the later counts, in whatever order they are handled."""
    room.complete("doc-1")
    older = room.prove("doc-1", "ed-a2", "ed-b1")
    room.prove("doc-1", "ed-a2", "ed-b2")
    room.withdraw("ed-b1", "doc-1")
    room.again(older)
    for _ in range(2):
        room.turn(1)
    assert room.pack().state is PackState.RECEIVED


def test_a_withdrawal_heard_before_its_proof_keeps_the_edition_out(room: Room):
    """Whatever the order, a withdrawn edition goes into no pack."""
    room.complete("doc-1")
    room.withdraw("ed-1", "doc-1")
    room.prove("doc-1", "ed-1")
    assert room.turn() == 0
    assert room.pack().state is PackState.WAITING
    room.prove("doc-1", "ed-2")
    for _ in range(2):
        room.turn(1)
    assert room.pack().state is PackState.RECEIVED


def test_an_annex_withdrawn_while_the_gateway_is_down_does_not_leave(room: Room):
    """A ready pack goes back to waiting, is made again with the new annex, and goes as that."""
    room.complete("doc-1")
    room.hear("edition.proved", **room.edition("ed-1", "doc-1", b"%PDF first"))
    room.prove("doc-1", "ed-1")
    room.gateway.trouble = Unavailable("panel-unreachable", "down")
    room.turn()
    room.turn(1)
    assert room.pack().state is PackState.READY
    room.withdraw("ed-1", "doc-1")
    room.gateway.trouble = None
    room.turn(60)
    assert room.pack().state is PackState.WAITING
    assert room.gateway.got == {}
    with room.units() as uow:
        assert packing.annexes_awaited(room.pack(), uow) == 1
    room.hear("edition.proved", **room.edition("ed-2", "doc-1", b"%PDF second"))
    room.prove("doc-1", "ed-2")
    for _ in range(3):
        room.turn(1)
    assert room.pack().state is PackState.RECEIVED
    assert contents(room.gateway.got[room.pack().id])["annex-01.pdf"] == b"%PDF second"


def test_an_annex_withdrawn_while_the_pack_is_made_does_not_leave(room: Room):
    """What was sealed by an attempt that came too late is never taken for the pack."""
    room.complete("doc-1")
    room.prove("doc-1", "ed-1")
    seal = room.packer.vault.seal

    def meanwhile(key, place, chunks, actor):
        answer = seal(key, place, chunks, actor)
        if place.kind == "pack":
            room.vault.seal = seal
            room.withdraw("ed-1", "doc-1")
        return answer

    room.vault.seal = meanwhile
    assert room.turn() == 0
    assert room.pack().state is PackState.WAITING
    room.hear("edition.proved", **room.edition("ed-2", "doc-1", b"%PDF second"))
    room.prove("doc-1", "ed-2")
    for _ in range(3):
        room.turn(20)
    assert contents(room.gateway.got[room.pack().id])["annex-01.pdf"] == b"%PDF second"


# --- packs that must not leave --------------------------------------------------------------------
def blocked(text: str = "dec-1", version: int = 1) -> dict[str, object]:
    """The body of the answer that a text identifies somebody."""
    return {"decision": text, "version": version, "places": 2}


def cleared(text: str = "dec-1", version: int = 1) -> dict[str, object]:
    """The body of the answer that it identifies nobody."""
    return {"decision": text, "version": version, "content_hash": "0" * 64}


def test_a_pack_whose_text_identifies_somebody_by_now_never_leaves(room: Room):
    """Neither by the gateway, when that is back, nor by hand; managers are told once."""
    room.member("per-m")
    room.complete()
    room.gateway.trouble = Unavailable("panel-unreachable", "down")
    for _ in range(2):
        room.turn(1)
    assert room.pack().state is PackState.READY
    room.hear("decision.blocked", **blocked())
    room.gateway.trouble = None
    for _ in range(4):
        room.turn(600)
    assert room.gateway.got == {}
    with pytest.raises(Conflict, match="pack-held"):
        packing.sendable(room.pack().id, room.units)
    [delivery] = room.deliveries(template="panel-pack")
    assert (delivery.state, delivery.reason) == (DeliveryState.STOPPED, "decision-blocked")
    [mail] = room.mail.sent
    assert "partners must then sign the new decision" in mail.body


def test_a_pack_that_waits_for_annexes_is_held_too(room: Room):
    """When the annex comes it is not put together any more."""
    room.complete("doc-1")
    room.hear("decision.blocked", **blocked())
    room.prove("doc-1", "ed-1")
    for _ in range(2):
        room.turn(1)
    assert room.pack().state is PackState.HELD
    assert room.gateway.calls == 0
    with pytest.raises(Conflict, match="pack-held"):
        packing.collect(
            room.pack().id, person="per-panel", sign_receipt=lambda _: b"",
            units=room.units, vault=room.vault, clock=room.clock,
        )  # fmt: skip


@pytest.mark.parametrize("order", list(itertools.permutations(range(3))))
@pytest.mark.parametrize("last", ["decision.cleared", "decision.blocked"])
def test_the_last_answer_on_a_text_counts(room: Room, last: str, order: tuple[int, ...]):
    """In whatever order it, an earlier answer and the signatures are heard of."""
    answers = [("decision.blocked", blocked()), ("decision.cleared", cleared())]
    if last == "decision.blocked":
        answers.reverse()
    first, second = (room.happen(kind, **body) for kind, body in answers)
    steps = [room.complete, lambda: room.again(first), lambda: room.again(second)]
    for number in order:
        steps[number]()
    for _ in range(2):
        room.turn(1)
    left = last == "decision.cleared"
    assert room.pack().state is (PackState.RECEIVED if left else PackState.HELD)


@pytest.mark.parametrize(
    ("text", "version", "state"),
    [
        ("sig-icb", 1, PackState.HELD),
        ("sig-other", 1, PackState.RECEIVED),
        ("dec-1", 2, PackState.RECEIVED),
        ("dec-2", 1, PackState.RECEIVED),
    ],
)
def test_only_a_text_of_the_pack_holds_it(room: Room, text: str, version: int, state: PackState):
    """The reasons of a dissent are in it; those that were signed anew, and drafts, are not."""
    room.hear("decision.blocked", **blocked(text, version))
    room.complete()
    for _ in range(2):
        room.turn(1)
    assert room.pack().state is state


@pytest.mark.parametrize("signed_first", [True, False])
@pytest.mark.parametrize("how", ["withdrawn", "replaced"])
def test_a_pack_whose_annex_is_gone_is_held_and_a_new_decision_leaves(
    room: Room,
    how: str,
    signed_first: bool,  # noqa: FBT001
):
    """Managers are told to have a new decision signed, whenever the agency acted."""
    room.member("per-m")
    steps = [partial(room.complete, "doc-1", "doc-3"), partial(room.lose_annex, "doc-1", how)]
    for step in steps if signed_first else reversed(steps):
        step()
    assert [one.person for one in room.deliveries(template="annex-gone")] == ["per-m"]
    room.complete("doc-3", decision="dec-2")
    room.prove("doc-3", "ed-3")
    for _ in range(2):
        room.turn(1)
    states = {decision: pack.state for decision, pack in room.packs().items()}
    assert states == {"dec-1": PackState.HELD, "dec-2": PackState.RECEIVED}


@pytest.mark.parametrize(("later", "newest"), [(60, "dec-2"), (-60, "dec-1")])
def test_only_the_pack_of_the_newest_decision_leaves(room: Room, later: int, newest: str):
    """An earlier one that still waits is stopped, in whatever order they are heard of."""
    room.member("per-m")
    room.complete("doc-1")
    room.clock.forward(later)
    room.complete("doc-1", decision="dec-2")
    room.prove("doc-1", "ed-1")
    for _ in range(3):
        room.turn(1)
    left = [decision for decision, pack in room.packs().items() if pack.state is PackState.RECEIVED]
    assert left == [newest]
    assert room.gateway.calls == 1
    assert [one.template for one in room.deliveries(person="per-m")] == ["pack-received"]


def test_a_newer_decision_stops_a_pack_that_is_on_its_way(room: Room):
    """For good: that its text is cleared afterwards does not let it go."""
    room.complete()
    room.gateway.trouble = Unavailable("panel-unreachable", "down")
    for _ in range(2):
        room.turn(1)
    room.complete(decision="dec-2")
    [stopped] = room.deliveries(template="panel-pack")
    assert (stopped.state, stopped.reason) == (DeliveryState.STOPPED, "decision-replaced")
    room.hear("decision.cleared", **cleared())
    room.gateway.trouble = None
    for _ in range(3):
        room.turn(60)
    assert list(room.gateway.got) == [room.packs()["dec-2"].id]


def test_what_the_panel_has_is_not_held(room: Room):
    """A receipt is final."""
    room.complete("doc-1")
    room.prove("doc-1", "ed-1")
    for _ in range(2):
        room.turn(1)
    room.hear("decision.blocked", **blocked())
    room.lose_annex("doc-1", "withdrawn")
    assert room.pack().state is PackState.RECEIVED


@pytest.mark.parametrize("after_effect", [False, True])
@pytest.mark.parametrize("call", range(14))
def test_a_vault_that_fails_anywhere_leads_to_one_pack(
    room: Room,
    call: int,
    after_effect: bool,  # noqa: FBT001
):
    """Whichever call fails, before or after its effect, the pack leaves once and is receipted."""
    room.complete("doc-1")
    room.prove("doc-1", "ed-1")
    room.vault.fail_once(call, after_effect=after_effect)
    for _ in range(6):
        try:
            room.turn(200)
        except Unavailable:
            continue
    assert room.pack().state is PackState.RECEIVED
    assert len(room.gateway.got) == 1
    assert len(room.sent("panel.receipt-recorded")) == 1


def test_a_lost_answer_leads_to_the_same_receipt(room: Room):
    """The gateway took the pack and died; the next attempt gets the first receipt."""
    room.complete()
    room.gateway.lose_answer = True
    room.turn()
    with pytest.raises(ConnectionError):
        room.turn(1)
    room.turn(60)
    assert room.gateway.calls == 2
    assert len(room.gateway.got) == 1
    assert room.pack().state is PackState.RECEIVED


@pytest.mark.parametrize(
    ("trouble", "state"),
    [
        (Unavailable("panel-busy", "later"), DeliveryState.WAITING),
        (Refused("panel-refused", "no", status=409), DeliveryState.PARKED),
    ],
)
def test_a_gateway_that_is_busy_is_tried_again_and_one_that_refuses_is_not(
    room: Room, trouble: Exception, state: DeliveryState
):
    """500 and silence mean later; 409 means a person."""
    room.complete()
    room.gateway.trouble = trouble
    for _ in range(2):
        room.turn(1)
    [delivery] = room.deliveries(template="panel-pack")
    assert delivery.state is state
    assert delivery.reason == trouble.code


@pytest.mark.parametrize(
    ("lies", "code"),
    [
        ({"pack": "pack-other"}, "receipt-mismatch"),
        ({"sha256": "0" * 64}, "receipt-mismatch"),
        ({"kind": "something-else"}, "receipt-mismatch"),
        ({"received_at": "yesterday"}, "receipt-malformed"),
        ({"received_at": "2026-03-02T09:00:00"}, "receipt-malformed"),
    ],
)
def test_a_receipt_about_something_else_stops_no_clock(room: Room, lies: dict, code: str):
    """The delivery waits for a person; nothing is recorded as received."""
    room.complete()
    room.gateway.lies = lies
    for _ in range(2):
        room.turn(1)
    [delivery] = room.deliveries(template="panel-pack")
    assert (delivery.state, delivery.reason) == (DeliveryState.PARKED, code)
    assert room.pack().state is PackState.READY
    assert room.sent("panel.receipt-recorded") == []


def test_a_receipt_of_somebody_else_is_refused(room: Room):
    """Only the Panel's own key makes a receipt."""
    room.complete()
    room.turn()
    room.gateway.key = Ed25519PrivateKey.generate()
    room.turn(1)
    [delivery] = room.deliveries(template="panel-pack")
    assert (delivery.state, delivery.reason) == (DeliveryState.PARKED, "receipt-corrupt")


def test_a_decision_that_is_not_the_one_signed_is_never_packed(room: Room):
    """A differing content hash parks the assembly; other packs still leave."""
    place = ObjectContext(CASE, "dec-x", 1, "decision")
    room.vault.seal("dec-x.content", place, [b"[]"], Actor("intake", "sign"))
    room.complete(decision="dec-x")
    room.complete(decision="dec-2")
    for _ in range(3):
        room.turn(1)
    states = {decision: pack.state for decision, pack in room.packs().items()}
    assert states == {"dec-x": PackState.WAITING, "dec-2": PackState.RECEIVED}
    [parked] = room.deliveries(state=DeliveryState.PARKED, template="pack-assembly")
    assert parked.reason == "pack-content"
    opened = len(room.vault.openings)
    room.turn(1)
    assert len(room.vault.openings) == opened, "a parked pack opens nothing again and again"


def test_without_a_gateway_the_secretariat_collects_once(make_database, clock):
    """A signed-in member takes the pack; the receipt says who, and a second click changes nothing."""
    room = make_room(make_database, clock, by_gateway=False)
    key = room.gateway.key
    room.member("per-panel", "panel-secretariat")

    def collect() -> None:
        packing.collect(
            room.pack().id, person="per-panel", sign_receipt=lambda f: sign_receipt(key, f),
            units=room.units, vault=room.vault, clock=room.clock,
        )  # fmt: skip

    room.complete("doc-1")
    with pytest.raises(Conflict, match="pack-not-ready"):
        collect()
    room.prove("doc-1", "ed-1")
    room.turn()
    room.turn(1)
    assert any("/deliveries/packs" in mail.body for mail in room.mail.sent)
    collect()
    room.clock.forward(60)
    collect()
    assert len(room.sent("panel.receipt-recorded")) == 1
    pack = room.pack()
    sealed = room.vault.open(pack.receipt, packing.receipt_context(pack), Actor("test", "test"))
    fields = verify_receipt(key.public_key(), b"".join(sealed.chunks()))
    assert fields["collected_by"] == "per-panel"
    assert fields["received_at"] == pack.received_at.isoformat()


def test_a_parked_pack_that_is_stopped_waits_for_nobody(room: Room):
    """The board is told, because trying again would not help any more."""
    room.complete()
    room.gateway.trouble = Refused("panel-refused", "no")
    for _ in range(2):
        room.turn(1)
    [parked] = room.deliveries(template="panel-pack")
    assert parked.state is DeliveryState.PARKED
    room.hear("decision.blocked", **blocked())
    assert room.sent("delivery.settled") == [{"delivery": parked.id}]


def test_a_pack_that_nobody_at_the_panel_hears_of_is_told_to_the_managers(make_database, clock):
    """Without a gateway and a member on the case; who joins it afterwards is told once."""
    room = make_room(make_database, clock, by_gateway=False)
    room.member("per-manager")
    room.complete()
    room.turn()
    room.turn(1)
    assert [mail.to for mail in room.mail.sent] == ["per-manager@example.org"]
    assert "nobody there was told" in room.mail.sent[0].body
    room.member("per-panel", "panel-secretariat")
    room.member("per-reviewer", "reviewer")
    for _ in range(2):
        room.turn(1)
    assert [mail.to for mail in room.mail.sent[1:]] == ["per-panel@example.org"]
    assert "/deliveries/packs" in room.mail.sent[1].body


def test_somebody_of_the_panel_who_was_shut_out_hears_of_no_pack(make_database, clock):
    """The role stays with who left; the managers are told that nobody there was."""
    room = make_room(make_database, clock, by_gateway=False)
    room.member("per-manager")
    room.member("per-panel", "panel-secretariat")
    with room.units() as uow:
        uow.add(PersonAccess("per-panel", 1, active=False))
        uow.commit()
    room.complete()
    room.turn()
    room.turn(1)
    assert [mail.to for mail in room.mail.sent] == ["per-manager@example.org"]


def test_a_parked_pack_is_sent_again_when_a_person_says_so(room: Room):
    """After the gateway is mended, retry delivers it."""
    room.complete()
    room.gateway.trouble = Refused("panel-refused", "no")
    for _ in range(2):
        room.turn(1)
    room.gateway.trouble = None
    [parked] = room.deliveries(state=DeliveryState.PARKED)
    with room.units() as uow:
        sending.retry(parked.id, uow=uow, clock=room.clock)
        uow.commit()
    room.turn(1)
    assert room.pack().state is PackState.RECEIVED


def test_an_annex_with_other_bytes_is_never_packed(room: Room):
    """The manifest is made from what was read, and must agree with what was proved."""
    room.complete("doc-1")
    body = room.edition("ed-1", "doc-1") | {"sha256": "0" * 64}
    room.hear("edition.proved", **body)
    room.prove("doc-1", "ed-1")
    room.turn()
    assert room.pack().state is PackState.WAITING
    assert room.deliveries()[0].reason == "pack-content"


def test_documents_that_are_no_decision_are_corrupt(room: Room):
    """Content that is not in its form is an integrity error, not a crash."""
    with pytest.raises(Corrupt):
        rapid_review_pdf({"rapid_review": 3}, "SIN-1")
    with pytest.raises(Corrupt):
        decision_pdf({}, {}, "SIN-1")


def test_annexes_may_be_read_only_while_their_pack_is_ready(room: Room):
    """Not while it is put together, and no longer once it is held back."""
    room.gateway.trouble = Unavailable("panel-unreachable", "down")
    room.complete("doc-1")
    room.turn(1)
    assert room.sent("pack.readable") == []
    room.prove("doc-1", "ed-1")
    room.turn(1)
    room.lose_annex("doc-1", "withdrawn")
    assert [one["documents"] for one in room.sent("pack.readable")] == [["doc-1"], []]


@pytest.mark.parametrize("sealed", [False, True])
def test_a_pack_waits_while_only_storage_knows_that_an_annex_is_withdrawn(
    room: Room, monkeypatch, sealed
):
    """The vault is asked about each annex when the pack is made, and again when it leaves."""
    room.complete("doc-1")
    room.prove("doc-1", "ed-1")
    room.gateway.trouble = Unavailable("panel-unreachable", "down")
    for _ in range(2 if sealed else 0):
        room.turn(1)
    room.gateway.trouble, open_object = None, room.vault.open

    def refuse_copies(name, place, actor):
        if place.kind == "edition":
            raise Refused("copy-withdrawn", "This copy has been withdrawn.")
        return open_object(name, place, actor)

    monkeypatch.setattr(room.vault, "open", refuse_copies)
    for _ in range(3):
        room.turn(60)
    assert room.gateway.got == {}
    monkeypatch.undo()
    for _ in range(3):
        room.turn(3600)
    assert room.pack().state is PackState.RECEIVED


def test_a_register_that_differs_holds_a_pack_until_it_has_left(room: Room):
    """One that has left is not sent again."""
    room.complete()
    states = []
    for differs in (True, False, True, False):
        room.again(room.happen("register.compared", differs=differs))
        for _ in range(2):
            room.turn(1)
        states.append(room.pack().state)
    assert (states, room.gateway.calls) == ([PackState.HELD, *[PackState.RECEIVED] * 3], 1)


def test_a_pack_that_has_left_still_opens_when_the_register_comes_to_differ(room: Room):
    """The pack's page, its downloads and the Panel's link all refuse one with an obstacle."""
    room.complete()
    for _ in range(2):
        room.turn(1)
    room.again(room.happen("register.compared", differs=True))
    pack = room.pack()
    with room.units() as uow:
        assert (pack.state, holding.obstacle_of(pack, uow, room.vault)) == (PackState.RECEIVED, "")
