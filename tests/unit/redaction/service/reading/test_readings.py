"""From acceptance to proposals: any order, any crash, any number of versions."""

import itertools
from collections.abc import Callable
from dataclasses import replace
from functools import partial

import pytest

from services.redaction.domain.records import (
    CaseRegister,
    Edition,
    EditionState,
    ProposalState,
    Region,
    Review,
    ReviewState,
)
from services.redaction.domain.spans import BY_HAND, Category, Reason, Span
from services.redaction.handlers.reading import readings
from services.redaction.web.desk import Desk
from shared.adapters.database.unit_of_work import SqlUnitOfWork
from shared.domain.errors import Conflict, Corrupt, Invalid, Unavailable
from shared.domain.ids import new_id
from tests.builders.redaction.room import (
    CASE,
    OFFICER,
    REGISTER,
    Room,
    fake_detect,
    make_room,
    paragraphs,
    worded_pages,
)

pytestmark = pytest.mark.slow

OPEN, TAKEN, KEPT = ProposalState.OPEN, ProposalState.ACCEPTED, ProposalState.REJECTED
TEXT = b"Amelia lives with Becky.\nAunt Carol came to Larch Grove."


def test_a_document_is_read_and_proposed_once(room: Room):
    """The same acceptance twice reads once and proposes once."""
    event = room.accept("doc-1", TEXT)
    room.again(event)
    assert room.read.reads == 1
    assert room.review("doc-1").state is ReviewState.PROPOSED
    assert [one.label for one in room.proposals("doc-1")] == ["Child A", "Mother", "Person"]
    assert room.sent("document.proposed") == [{"document": "doc-1", "version": 1, "proposals": 3}]


def test_a_database_that_is_away_for_a_moment_stops_no_reading(room: Room, monkeypatch):
    """How far a reading has come may stay unsaid; the reading itself goes on."""
    emit = SqlUnitOfWork.emit

    def away(uow, event_type, **more):
        if event_type == "document.progress":
            raise Unavailable("database-unavailable", "The database does not answer.")
        return emit(uow, event_type, **more)

    monkeypatch.setattr(SqlUnitOfWork, "emit", away)
    room.accept("doc-1", TEXT)
    assert room.read.reads == 1
    assert room.review("doc-1").state is ReviewState.PROPOSED


def test_the_length_of_a_long_file_is_told_after_its_first_page(room: Room, monkeypatch):
    """Ten scanned pages take a while, and until then the queue could not say how many there are."""
    read = type(room.read).__call__

    def read_pages(self, source, *, on_progress, on_attachment):
        for page in range(1, 26):
            on_progress(page, 25)
        return read(self, source, on_progress=lambda *_: None, on_attachment=on_attachment)

    monkeypatch.setattr(type(room.read), "__call__", read_pages)
    room.accept("doc-1", TEXT)
    told = [(one["done"], one["total"]) for one in room.sent("document.progress")]
    assert told == [(1, 25), (10, 25), (20, 25), (25, 25)]


def test_no_value_is_kept_in_clear(room: Room):
    """Neither the database nor events nor the log hold a word of the document."""
    room.accept("doc-1", TEXT)
    with room.units.engine.connect() as connection:
        rows = [
            repr(tuple(row))
            for table in room.units.tables.metadata.sorted_tables
            for row in connection.execute(table.select())
        ]
    everything = " ".join(rows).encode() + room.vault.everything_stored()
    for word in (b"Amelia", b"Becky", b"Carol", b"Larch"):
        assert word not in everything
    assert b"doc-1" in everything, "the positive control"


@pytest.mark.parametrize("after_effect", [False, True])
@pytest.mark.parametrize("call", range(12))
def test_a_vault_that_fails_anywhere_leads_to_one_result(make_database, clock, call, after_effect):
    """Whichever call fails, before or after its effect, the next attempt ends the same."""
    room = make_room(make_database, clock)
    room.open_case()
    room.read.inside[TEXT] = [b"Amelia again"]
    event = room.accepted("doc-1", TEXT)
    room.vault.fail_once(call, after_effect=after_effect)
    for _ in range(3):
        try:
            room.again(event)
        except Unavailable:
            continue
    assert room.review("doc-1").state is ReviewState.PROPOSED
    assert [item.path for item in room.items("doc-1")] == ["0", "0.1"]
    assert len(room.proposals("doc-1")) == 4


def test_a_file_that_cannot_be_read_quarantines_the_document(room: Room):
    """With its reason; nothing is proposed."""
    room.read.readings[b"bad"] = "file-encrypted"
    room.accept("doc-1", b"bad")
    assert room.review("doc-1").state is ReviewState.QUARANTINED
    assert room.sent("document.quarantined") == [{"document": "doc-1", "reason": "file-encrypted"}]


def test_a_part_that_cannot_be_read_is_held_back_alone(room: Room):
    """The rest of the document goes on, and the part's reason is kept."""
    room.read.inside[TEXT] = [b"bad", b"good Amelia"]
    room.read.readings[b"bad"] = "file-encrypted"
    room.accept("doc-1", TEXT)
    items = room.items("doc-1")
    assert [(one.path, one.state) for one in items] == [
        ("0", "read"), ("0.1", "quarantined"), ("0.2", "read"),
    ]  # fmt: skip
    room.through("doc-1", "PANEL")
    [proved] = room.sent("document.proved")
    assert len(proved["editions"]) == 2


@pytest.mark.parametrize("parts", [[], [b"bad"]])
def test_a_container_with_nothing_readable_is_quarantined(room: Room, parts: list[bytes]):
    """Nothing to share is said at once, so that no pack waits for it for ever."""
    room.read.readings[b"zip"] = paragraphs("")
    room.read.readings[b"bad"] = "file-damaged"
    room.read.inside[b"zip"] = parts
    room.accept("doc-1", b"zip")
    review = room.review("doc-1")
    assert review.state is ReviewState.QUARANTINED
    assert review.reason == ("file-damaged" if parts else "file-empty")


def test_files_too_deep_do_not_hide_their_neighbours(room: Room):
    """What lies too deep is held back by itself; everything else is read."""
    chain = [b"zip", b"l1", b"l2", b"l3", b"l4", b"l5 Amelia"]
    for outer, inner in itertools.pairwise(chain):
        room.read.inside[outer] = [inner]
    room.read.inside[b"zip"] = [b"l1", b"neighbour Amelia"]
    room.read.inside[b"l1"] = [b"l2", b"other Becky"]
    room.accept("doc-1", b"zip")
    found = {one.path: one.state for one in room.items("doc-1")}
    assert found["0.1.1.1.1.1"] == "quarantined"
    assert found["0.2"] == found["0.1.2"] == found["0.1.1.1.1"] == "read"
    assert len(room.proposals("doc-1")) == 2


def test_too_many_files_are_all_listed(room: Room, monkeypatch):
    """Beyond the bound each file is listed as held back; none disappears."""
    monkeypatch.setattr("services.redaction.handlers.reading.file_tree.MAX_ITEMS", 3)
    room.read.inside[b"zip"] = [b"file %d" % number for number in range(6)]
    room.accept("doc-1", b"zip")
    states = [one.state for one in room.items("doc-1")]
    assert len(states) == 7
    assert states.count("quarantined") == 4


def test_files_that_hold_too_much_together_are_held_back(room: Room, monkeypatch):
    """What does not fit beside the files before it is named; a smaller one after it still fits."""
    monkeypatch.setattr("services.redaction.handlers.reading.file_tree.MAX_BLOCKS", 4)
    room.read.inside[b"zip"] = [b"Amelia\ncame", b"Becky\nwent", b"Amelia"]
    room.accept("doc-1", b"zip")
    held = [(one.path, one.reason) for one in room.items("doc-1") if one.state == "quarantined"]
    assert held == [("0.2", "file-too-large")]
    assert len(room.proposals("doc-1")) == 2


def test_a_document_withdrawn_before_it_is_heard_of_stays_closed(room: Room):
    """Facts overtake work: the later acceptance only has it unpacked, to find its twins."""
    room.withdraw("doc-1")
    room.accept("doc-1", TEXT)
    assert room.review("doc-1").state is ReviewState.WITHDRAWN
    assert room.items("doc-1") == []
    assert room.sent("document.proposed") == []


def test_a_document_withdrawn_while_it_is_read_stays_closed(room: Room):
    """Its reading ends without effect and without further progress."""
    room.read.meanwhile = lambda: room.withdraw("doc-1")
    room.accept("doc-1", TEXT)
    assert room.review("doc-1").state is ReviewState.WITHDRAWN
    assert room.items("doc-1") == []
    assert room.sent("document.progress") == []


def test_a_version_that_comes_while_the_one_before_is_read_wins(room: Room):
    """Two workers: the older reading has no effect on the newer review."""
    newer = room.accepted("doc-1", b"Becky only", version=2)
    room.read.meanwhile = lambda: room.again(newer)
    room.accept("doc-1", TEXT)
    review = room.review("doc-1")
    assert (review.version, review.state) == (2, ReviewState.PROPOSED)
    assert [item.version for item in room.items("doc-1")] == [2]
    assert len(room.proposals("doc-1")) == 1


def test_a_newer_version_still_being_read_is_not_settled_by_the_older(room: Room):
    """The older reading ends while the newer waits: nothing is mixed."""

    def renew() -> None:
        event = room.accepted("doc-1", b"Becky only", version=2)
        room.vault.broken = True  # the newer attempt dies after it began
        with pytest.raises(Unavailable):
            room.again(event)
        room.vault.broken = False
        room.pending = event

    room.read.meanwhile = renew
    room.accept("doc-1", TEXT)
    assert room.review("doc-1").state is ReviewState.WAITING
    room.again(room.pending)
    assert len(room.proposals("doc-1")) == 1


def test_an_old_version_heard_late_changes_nothing(room: Room):
    """Version 1 after version 2."""
    room.accept("doc-1", TEXT, version=2)
    room.accept("doc-1", b"old Amelia", version=1)
    assert room.review("doc-1").version == 2
    assert len(room.proposals("doc-1")) == 3


def test_decisions_carry_forward_to_a_new_version(room: Room):
    """The same mention keeps its decision, with who made it; what is new is open."""
    room.accept("doc-1", TEXT)
    room.decide_all("doc-1")
    room.accept("doc-1", TEXT + b"\nAunt Joan too.", version=2)
    assert room.states("doc-1") == [TAKEN, TAKEN, TAKEN, OPEN]
    assert room.proposals("doc-1")[0].decided_by == OFFICER


def test_words_added_by_hand_carry_forward(room: Room):
    """No detector proposes them again, so they must not come back with the next version."""
    room.accept("doc-1", TEXT)
    assert room.add_words("doc-1", "larch  GROVE") == 1
    room.accept(
        "doc-1", b"They moved from Larch\nGrove. Aunt Carol came to Larch Grove.", version=2
    )
    taken = [one for one in room.proposals("doc-1") if one.detector == "person"]
    assert [one.state for one in taken] == [TAKEN, TAKEN]


@pytest.mark.parametrize("version", [1, 2], ids=["proposed-before", "found-since"])
def test_what_a_person_said_of_words_holds_where_a_rule_finds_them_too(room: Room, version: int):
    """A rule's finding of some kinds may be read by some recipients, a person's by none."""

    def finding(text: str, register) -> list:
        at = text.index("Larch Grove")
        place = Span(at, at + 11, Category.PLACE, "place", Reason.QUASI_ID, "places", 0.6)
        return [*fake_detect(text, register), place]

    by_rule = partial(
        readings.on_document_accepted,
        units=room.units, vault=room.vault, read=room.read, detect=finding,
    )  # fmt: skip
    if version == 1:
        room.consumers["document.accepted"] = by_rule
    room.accept("doc-1", TEXT)
    assert room.add_words("doc-1", "Larch Grove") == 1
    room.consumers["document.accepted"] = by_rule
    room.accept("doc-1", TEXT, version=2)
    [place] = [one for one in room.proposals("doc-1") if one.category == Category.PLACE]
    assert (place.detector, place.label, place.state) == (BY_HAND, "Place 1", TAKEN)


def test_decisions_carry_to_the_document_that_replaces_another(room: Room):
    """A replacement has another id; decisions and hand-added words follow, the old one closes."""
    room.accept("doc-1", TEXT)
    room.add_words("doc-1", "Larch Grove")
    room.through("doc-1")
    room.accept("doc-2", TEXT, version=2, replaces="doc-1")
    assert room.states("doc-2") == [TAKEN] * 4
    assert room.review("doc-1").state is ReviewState.SUPERSEDED
    assert room.editions("doc-1", EditionState.PROVED) == []
    assert len(room.sent("edition.withdrawn")) == 1


def test_a_replaced_document_heard_of_late_is_not_opened(room: Room):
    """The replacement came first: the old document is closed from the start."""
    room.accept("doc-2", TEXT, version=2, replaces="doc-1")
    room.accept("doc-1", b"old Amelia")
    assert room.review("doc-1").state is ReviewState.SUPERSEDED
    assert room.read.reads == 1


def test_a_withdrawn_document_stays_withdrawn_when_replaced(room: Room):
    """The stronger closing wins."""
    room.accept("doc-1", TEXT)
    room.withdraw("doc-1")
    room.accept("doc-2", TEXT, version=2, replaces="doc-1")
    assert room.review("doc-1").state is ReviewState.WITHDRAWN


def test_a_kept_name_of_the_register_is_asked_about_again_in_new_surroundings(room: Room):
    """A rejection holds for the same mention only; doubt goes to the person."""
    room.accept("doc-1", b"Amelia is the name of a boat in this letter, and it sails every summer.")
    [one] = room.proposals("doc-1")
    room.act(Desk.decide_marks, "doc-1", [one.id], KEPT)
    before = b"Amelia is the name of a boat in this letter, and it sails every summer."
    room.accept("doc-1", before + b"\nFar away, little Amelia cried.", version=2)
    assert room.states("doc-1") == [KEPT, OPEN]


def test_boxes_carry_to_a_new_version_where_the_page_is_the_same(room: Room):
    """On page 1 every word stands where it stood; page 2 says something else and asks again."""
    room.read.readings[b"scan one"] = worded_pages("Amelia sleeps", "Becky calls")
    room.read.readings[b"scan two"] = worded_pages("Amelia sleeps", "Becky shouts")
    room.accept("doc-1", b"scan one")
    [item] = room.items("doc-1")
    room.draw("doc-1", item.id, page=1)
    room.draw("doc-1", item.id, page=2)
    room.accept("doc-1", b"scan two", version=2)
    [item] = room.items("doc-1")
    with room.units() as uow:
        [box] = uow.find(Region, item=item.id)
    assert (box.page, box.drawn_by) == (1, OFFICER)
    assert item.warnings == ("draw-the-box-again-on-page-2",)


def test_boxes_on_pages_without_words_are_asked_for_again(room: Room):
    """Nothing says that a page of pixels is the same page."""
    room.read.readings[b"scan one"] = paragraphs("Amelia", pages=1)
    room.read.readings[b"scan two"] = paragraphs("Amelia", pages=1)
    room.accept("doc-1", b"scan one")
    room.draw("doc-1", room.items("doc-1")[0].id)
    room.accept("doc-1", b"scan two", version=2)
    assert "draw-the-box-again-on-page-1" in room.items("doc-1")[0].warnings


# --- the register changes -------------------------------------------------------------------------


def test_a_new_name_opens_a_submitted_document_and_withdraws_what_shows_it(room: Room):
    """A name that comes onto the register is proposed, and editions made without it are recalled."""
    room.accept("doc-1", TEXT)
    room.through("doc-1")
    assert len(room.editions("doc-1", EditionState.PROVED)) == 1
    room.add_name("School 1", "Larch Grove")
    room.work()
    review = room.review("doc-1")
    assert review.state is ReviewState.PROPOSED
    assert review.submitted_by == ""
    assert sorted(room.states("doc-1")) == [TAKEN, TAKEN, TAKEN, OPEN]
    assert room.editions("doc-1", EditionState.PROVED) == []
    assert [one["reason"] for one in room.sent("edition.withdrawn")] == ["register-changed"]


def test_a_kept_name_that_is_registered_later_withdraws_what_shows_it(room: Room):
    """Carol was nobody's name when she was kept; now she is, and the edition shows her."""
    room.accept("doc-1", TEXT)
    [carol] = [one for one in room.proposals("doc-1") if one.label == "Person"]
    room.act(Desk.decide_marks, "doc-1", [carol.id], KEPT)
    room.through("doc-1")
    told = len(room.sent("document.proposed"))
    room.add_name("Aunt 1", "Carol")
    room.work()
    assert room.states("doc-1") == [TAKEN, TAKEN, OPEN]
    assert room.editions("doc-1", EditionState.PROVED) == []
    assert len(room.sent("edition.withdrawn")) == 1
    assert len(room.sent("document.proposed")) == told + 1


def test_what_is_no_longer_kept_for_somebody_is_withdrawn_from_them(room: Room):
    """At once, where the entry is mentioned and from nobody else; the approver is told."""
    child, mother = REGISTER["entries"]
    room.register({"entries": [{**child, "keep_for": ["FAMILY:Mother"]}, mother]})
    room.accept("doc-1", TEXT)
    room.accept("doc-2", b"Becky came.")
    for document in ("doc-1", "doc-2"):
        room.through(document, "FAMILY:Mother", "REVIEWER")
    told = len(room.sent("review.submitted"))
    room.register(REGISTER)
    left = {(one.document, one.audience) for one in proved(room, "doc-1", "doc-2")}
    assert left == {("doc-1", "REVIEWER"), ("doc-2", "FAMILY:Mother"), ("doc-2", "REVIEWER")}
    [gone] = room.sent("edition.withdrawn")
    assert (gone["audience"], gone["reason"]) == ("FAMILY:Mother", "register-changed")
    assert [one["document"] for one in room.sent("review.submitted")[told:]] == ["doc-1"]
    room.work()
    room.answer("doc-1", "FAMILY:Mother")
    room.approve("doc-1", "FAMILY:Mother")
    room.work()
    assert len(proved(room, "doc-1", "doc-2")) == 4


def test_a_name_that_is_now_somebody_elses_withdraws_what_shows_the_old_label(room: Room):
    """Becky was taken for the mother and is the aunt: nothing is to decide, the approver is told."""
    room.accept("doc-1", TEXT)
    room.accept("doc-2", b"Amelia came.")
    for document in ("doc-1", "doc-2"):
        room.through(document)
    told = len(room.sent("review.submitted"))
    proposed = len(room.sent("document.proposed"))
    child, mother = REGISTER["entries"]
    aunt = {"label": "Aunt 1", "kind": "person", "names": ["Becky"]}
    room.register({"entries": [child, {**mother, "names": ["Rebecca"]}, aunt]})
    room.work()
    assert [one.document for one in proved(room, "doc-1", "doc-2")] == ["doc-2"]
    assert [one["reason"] for one in room.sent("edition.withdrawn")] == ["register-changed"]
    assert [one["document"] for one in room.sent("review.submitted")[told:]] == ["doc-1"]
    assert len(room.sent("document.proposed")) == proposed
    room.approve("doc-1")
    room.work()
    assert len(proved(room, "doc-1", "doc-2")) == 2
    assert "Aunt 1" in {one.label for one in room.proposals("doc-1")}


def detect_days(text: str, register) -> list[Span]:
    """What the room's detector finds, and one day."""
    at = text.find("4 March 2026")
    day = Span(at, at + 12, Category.DATE, "date", Reason.QUASI_ID, "date", 0.9)
    return fake_detect(text, register) + ([day] if at >= 0 else [])


@pytest.mark.parametrize(
    ("before", "after", "gone"),
    [
        ({}, {"dates": {"PANEL": "season"}}, {"PANEL"}),
        ({}, {"dates": {"REVIEWER": "month"}}, {"REVIEWER"}),
        ({"incident": "2026-03-01"}, {"incident": "2026-03-02"}, {"PANEL"}),
        ({"incident": "2026-03-01"}, {}, {"PANEL"}),
        ({}, {"incident": "2026-03-01"}, set()),
        ({"dates": {"PANEL": "season"}}, {}, set()),
    ],
)
def test_dates_that_are_too_fine_or_counted_wrongly_are_withdrawn(room: Room, before, after, gone):
    """At once, from whom it concerns and where there are dates; coarser ones may stay."""
    room.register({**REGISTER, **before})
    read = room.consumers["document.accepted"]
    room.consumers["document.accepted"] = partial(read, detect=detect_days)
    for document, text in (("doc-1", b"Becky came on 4 March 2026."), ("doc-2", b"Becky came.")):
        room.accept(document, text)
        room.through(document, "PANEL", "REVIEWER")
    told = len(room.sent("review.submitted"))
    room.register({**REGISTER, **after})
    left = {(one.document, one.audience) for one in proved(room, "doc-1", "doc-2")}
    whole = {(f"doc-{n}", audience) for n in (1, 2) for audience in ("PANEL", "REVIEWER")}
    assert whole - left == {("doc-1", audience) for audience in gone}
    assert len(room.sent("review.submitted")) == told + bool(gone)


def proved(room: Room, *documents: str) -> list[Edition]:
    """The editions that may be read."""
    return [one for name in documents for one in room.editions(name, EditionState.PROVED)]


def look_with(room: Room, detect: Callable[..., list]) -> None:
    """Have documents read against a changed register by another detector."""
    known = room.consumers["register.changed"]
    documents = partial(known.keywords["documents"], detect=detect)
    room.consumers["register.changed"] = partial(known, documents=documents)


def test_nobody_waits_while_documents_are_read_again(room: Room):
    """No transaction is open while a text is looked through, whichever document it is of."""

    def looking(text: str, register) -> list:
        room.review("doc-1")  # refused while another one is open
        return fake_detect(text, register)

    room.accept("doc-1", TEXT)
    room.accept("doc-2", TEXT)
    look_with(room, looking)
    room.add_name("School 1", "Larch Grove")
    room.work()
    assert [room.review(one).register_version for one in ("doc-1", "doc-2")] == [2, 2]


@pytest.mark.parametrize("error", [Invalid, Corrupt])
def test_a_file_that_cannot_be_read_again_is_held_back_alone(room: Room, error: type[Exception]):
    """Everything else goes on, and the next change of the register brings the file back."""

    def failing(text: str, register) -> list:
        if "again" in text:
            raise error("plug-in-nonsense", "failed")
        return fake_detect(text, register)

    room.read.inside[TEXT] = [b"Amelia again"]
    for document, text in (("doc-1", TEXT), ("doc-2", b"Becky and nobody else")):
        room.accept(document, text)
        room.through(document)
    look_with(room, failing)
    room.add_name("Sibling", "Nobody Here")
    room.work()
    assert [one.reason for one in room.items("doc-1")] == ["", "plug-in-nonsense"]
    assert room.editions("doc-1", EditionState.PROVED) == []
    assert len(room.editions("doc-2", EditionState.PROVED)) == 1
    room.submit("doc-1")
    assert len(room.approve("doc-1")) == 1

    look_with(room, fake_detect)
    room.add_name("Sibling", "Somebody Else")
    room.work()
    assert [one.state for one in room.items("doc-1")] == ["read", "read"]
    assert room.review("doc-1").state is ReviewState.PROPOSED
    assert room.states("doc-1") == [TAKEN] * 4


def test_a_recogniser_that_fails_for_a_while_is_asked_again(room: Room):
    """Its files are held back meanwhile, and come back without another change of the register."""

    def failing(text: str, register) -> list:
        if "again" in text:
            raise Invalid("plug-in-failed", "failed")
        return fake_detect(text, register)

    for document, text in (("doc-1", b"Amelia again"), ("doc-2", TEXT)):
        room.accept(document, text)
        room.through(document)
    room.add_name("School 1", "Larch Grove")
    event = room.event("register.changed", version=2)
    look_with(room, failing)
    for _ in range(2):
        with pytest.raises(Unavailable, match="plug-in-failed"):
            room.again(event)
        assert [one.state for one in room.items("doc-1")] == ["quarantined"]
        assert [room.review(one).register_version for one in ("doc-1", "doc-2")] == [1, 2]
    assert room.editions("doc-1", EditionState.PROVED) == []
    look_with(room, fake_detect)
    room.again(event)
    assert [one.state for one in room.items("doc-1")] == ["read"]
    assert room.states("doc-1") == [TAKEN]
    assert room.review("doc-1").register_version == 2


def test_attachments_do_not_leave_without_the_main_file(room: Room):
    """Held back when it is read again, it keeps the document from being submitted and approved."""

    def failing(text: str, register) -> list:
        if text == TEXT.decode():
            raise Invalid("plug-in-nonsense", "failed")
        return fake_detect(text, register)

    room.read.inside[TEXT] = [b"Amelia again"]
    room.accept("doc-1", TEXT)
    room.through("doc-1")
    look_with(room, failing)
    room.add_name("Sibling", "Nobody Here")
    room.work()
    assert [one.state for one in room.items("doc-1")] == ["quarantined", "read"]
    with pytest.raises(Conflict, match="main-file-held-back"):
        room.submit("doc-1")
    with room.units() as uow:
        uow.save(replace(uow.get(Review, "doc-1"), state=ReviewState.SUBMITTED))
        uow.commit()
    with pytest.raises(Conflict, match="main-file-held-back"):
        room.approve("doc-1")


def test_a_register_change_without_anything_new_leaves_a_submitted_document_alone(room: Room):
    """Nothing to decide: it stays with the approver, its editions stay, nobody is mailed."""
    room.accept("doc-1", TEXT)
    room.through("doc-1")
    told = len(room.sent("document.proposed"))
    room.add_name("Sibling", "Nobody Here")
    room.work()
    assert room.review("doc-1").state is ReviewState.SUBMITTED
    assert room.review("doc-1").register_version == 2
    assert len(room.editions("doc-1", EditionState.PROVED)) == 1
    assert len(room.sent("document.proposed")) == told
    room.approve("doc-1", "PANEL")
    room.work()
    assert len(room.editions("doc-1", EditionState.PROVED)) == 2


def test_what_was_taken_out_stays_taken_out_when_an_entry_goes(room: Room):
    """Removing an entry never puts a value back by itself."""
    room.accept("doc-1", TEXT)
    room.decide_all("doc-1")
    mothers = {mark.id for mark in room.proposals("doc-1") if mark.label == "Mother"}
    room.register({"case": CASE, "entries": REGISTER["entries"][:1]})
    room.work()
    marks = {mark.id: mark for mark in room.proposals("doc-1")}
    assert {(marks[key].label, marks[key].state) for key in mothers} == {("Person", TAKEN)}


def test_hand_added_words_survive_a_register_change(room: Room):
    """They are not the register's to take away."""
    room.accept("doc-1", TEXT)
    room.add_words("doc-1", "Larch Grove")
    room.add_name("Sibling", "Nobody Here")
    room.work()
    assert [one.state for one in room.proposals("doc-1") if one.detector == "person"] == [TAKEN]


def test_a_register_change_while_a_document_is_read_is_not_missed(room: Room):
    """The event may have gone by: the document is read against the newest register all the same."""

    def change() -> None:
        room.add_name("School 1", "Larch Grove")
        room.work()  # another worker handles it now: this document is not proposed yet

    original = room.vault.open

    def after_register_was_opened(key, place, actor):
        source = original(key, place, actor)
        if place.kind == "register":
            room.vault.open = original
            change()
        return source

    room.vault.open = after_register_was_opened
    room.accept("doc-1", TEXT)
    assert room.review("doc-1").register_version == 1
    room.work()
    assert room.review("doc-1").register_version == 2
    assert "School 1" in {one.label for one in room.proposals("doc-1")}


def test_who_joins_late_is_told_of_documents_that_wait_for_them(room: Room):
    """Officers of what is to be decided, second readers of what is to be approved, once each."""

    def join(*roles: str) -> list[str]:
        before = len(room.sent("review.waiting"))
        for role in roles:
            key = new_id("mem")
            room.hear("membership.granted", membership=key, person=f"per-{role}", role=role,
                      agency="", audience="")  # fmt: skip
        return [one["person"] for one in room.sent("review.waiting")[before:]]

    roles = ("redaction-officer", "redaction-approver", "partnership-manager")
    assert join(*roles) == []
    room.accept("doc-1", TEXT)
    room.accept("doc-2", TEXT)
    assert join(*roles) == []
    assert join("reviewer") == ["per-redaction-officer"] * 2
    assert join(*roles) == ["per-redaction-officer"]
    for document in ("doc-1", "doc-2"):
        room.decide_all(document)
        room.submit(document)
    assert join(*roles) == ["per-redaction-approver"]
    room.approve("doc-1")
    assert join(*roles) == ["per-redaction-approver"]
    room.approve("doc-2")
    assert join(*roles) == []


def test_a_case_heard_of_by_its_document_first_has_a_register(make_database, clock):
    """Work may overtake facts: the register begins with whichever comes first."""
    room = make_room(make_database, clock)
    room.vault.create_case(CASE)
    room.accept("doc-1", TEXT)
    room.hear("case.opened", reference="CSPR-1")
    with room.units() as uow:
        assert [one.reference for one in uow.find(CaseRegister)] == ["CSPR-1"]
    assert [one.label for one in room.proposals("doc-1")] == ["Person"]


def test_a_document_that_a_detector_cannot_finish_is_held_back(room: Room):
    """A plug-in that fails on one file quarantines it; the document goes on without that file."""

    def failing(text: str, register) -> list:
        if "again" in text:
            raise Invalid("plug-in-failed", "failed")
        return fake_detect(text, register)

    room.consumers["document.accepted"] = partial(
        readings.on_document_accepted,
        units=room.units, vault=room.vault, read=room.read, detect=failing,
    )  # fmt: skip
    room.read.inside[TEXT] = [b"Amelia again"]
    room.accept("doc-1", TEXT)
    assert room.review("doc-1").state is ReviewState.PROPOSED
    held = [(item.path, item.state, item.reason, item.reading) for item in room.items("doc-1")][1]
    assert held == ("0.1", "quarantined", "plug-in-failed", "")
    room.accept("doc-2", b"Amelia again")
    assert room.review("doc-2").state is ReviewState.QUARANTINED
    assert room.review("doc-2").reason == "plug-in-failed"
    assert room.proposals("doc-2") == []


def test_a_relative_whom_nothing_could_be_released_to_is_refused(room: Room):
    """The register says so when it is saved, not when a document is to be approved for them."""
    father = {"label": "Father (step)", "kind": "person", "role": "parent", "names": ["Tom"]}
    with pytest.raises(Invalid, match=r"entries\[2\]\.label"):
        room.register({**REGISTER, "entries": [*REGISTER["entries"], father]})
